/** The types of alarm: incidents that somebody should look at now. *Observed*, as incidents are. */
import type { Instant } from "../../base/index.ts";

export type AlarmType =
  | "no-leader"
  | "two-leaders"
  /** A node keeps going down, or leaders keep changing. */
  | "churn"
  | "quorum-at-risk"
  | "quorum-lost"
  | "connection-lost";

export interface Alarm {
  /** Identifies the alarm: there can be several of one type, for different nodes. */
  readonly key: string;
  readonly type: AlarmType;
  /** When the problem began; the alarm is raised later. */
  readonly begin: Instant;
  readonly raisedAt: Instant;
  /** Absent while it is active. */
  readonly end?: Instant;
  /** Nobody saw the real end. */
  readonly cutOff?: true;
  /** Nothing confirms it: the source is quiet, the connection is lost, or it is no longer known. */
  readonly isUnconfirmed?: true;
  readonly uuids: readonly string[];
  /** For a quorum: the active voters, all voters, and how many more may fail. */
  readonly active?: number;
  readonly voters?: number;
  /** What the active voters are, if not simply “up”: “connected”. */
  readonly activeAs?: string | undefined;
  readonly spare?: number;
  /** The node that reports it, if it is just one: it may itself be cut off. */
  readonly exporter?: string;
  /** For churn: the number of outages or elections. */
  readonly times?: number;
}

/** The most ended alarms in memory; the oldest is dropped first. */
export const ALARMS_LIMIT = 200;

/** The most urgent first: without a majority no leader can be elected. */
const BY_URGENCY: readonly AlarmType[] = [
  "quorum-lost",
  "no-leader",
  "two-leaders",
  "connection-lost",
  "quorum-at-risk",
  "churn",
];

/** Sorts the most urgent first; alarms that are equally urgent keep their order. */
export function compareUrgency(a: Alarm, b: Alarm): number {
  const byType = BY_URGENCY.indexOf(a.type) - BY_URGENCY.indexOf(b.type);
  return byType || (a.spare ?? 0) - (b.spare ?? 0);
}

/** True if something fails or can't be observed. Other alarms are warnings. */
export function isUrgent({ type, spare }: Alarm): boolean {
  return type !== "churn" && !(type === "quorum-at-risk" && spare !== 0);
}
