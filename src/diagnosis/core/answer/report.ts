/** What logs or a recording tell of a cluster, before it is put in words. */
import type { LogHistory, LogStatus, MemberEvent, LogOutline } from "../logs/index.ts";
import type {
  Explanation,
  LastSign,
  Problem,
  ReportedHealth,
} from "../../../core/stream/protocol/index.ts";
import type { AnswerClock } from "./answer-clock.ts";

/** Its fields may be getters, which a spread does not copy. */
export type Place = Explanation["evidence"][number];

export type Vote = Readonly<{ from: string; for: string; granted: boolean }>;

/** Members go by their names. */
export interface ReportElection extends Pick<Explanation, "at" | "confidence" | "evidence"> {
  /** When the leader was lost, if the reason tells of that. */
  readonly causedAt?: number;
  readonly term?: number | undefined;
  readonly candidates: readonly string[];
  readonly votes: readonly Vote[];
  readonly winner?: string | undefined;
  readonly reason: string;
  readonly cause?: string | undefined;
  readonly tries?: Explanation["tries"] | undefined;
  readonly culprit?: string | undefined;
}

interface ReportLeader {
  readonly name: string;
  readonly term?: number | undefined;
  readonly from: number;
  /** The latest time at which it may have led; absent while it leads. */
  readonly until?: number | undefined;
  /** It may have stopped leading before `until`. */
  readonly endedUnseen?: boolean | undefined;
  /** It may have led earlier. */
  readonly beganUnseen?: boolean | undefined;
  /** It may have led after `until`. */
  readonly mayHaveLedOn?: boolean | undefined;
  /** The source lost sight of it in between, so it may have been elected again unseen. */
  readonly wasOutOfSight?: boolean | undefined;
  /** After the term: “ (in its own one-member cluster)”. */
  readonly remark?: string;
  /** “10:00:01.206 to the end of the logs”. There may be very many, so it is worded on demand. */
  readonly span: () => string;
}

export interface ReportEvent {
  readonly type: MemberEvent["type"] | "snapshot" | "stepped-down";
  readonly at: number;
  /** Its words, if the page has the same. */
  readonly sentence?: string;
  readonly name: string;
  readonly until?: number | undefined;
  /** A restart that followed a shutdown at `at`. */
  readonly wasShutDown?: boolean;
  /** It led until it was removed. */
  readonly wasLeader?: boolean;
  readonly evidence: readonly Place[];
}

export interface ReportProblem extends Problem {
  /** The time in which, as its sentence says, nothing could be committed. */
  readonly stall?: { readonly from: number; readonly until: number };
}

export interface Report extends LogStatus {
  /** The system, as the source names it: “etcd”. */
  readonly system: string | undefined;
  readonly isOfLogs: boolean;
  readonly clock: AnswerClock;
  /** The times that the source speaks of. The status is that of the end. */
  readonly begin: number;
  readonly end: number;
  readonly nameOf: (uuid: string) => string;
  /** Members go by their uuids in these two. */
  readonly problems: readonly ReportProblem[];
  readonly lastSigns: readonly LastSign[];
  /** These are sorted by time. */
  readonly elections: readonly ReportElection[];
  readonly attempts: LogHistory["attempts"];
  readonly leaders: readonly ReportLeader[];
  /** The changes that a problem of churn counts, unless the source counted them itself. */
  readonly leaderChanges?: readonly { readonly begin: number; readonly uuid: string }[];
  readonly events: readonly ReportEvent[];
  /** The sentence that goes with “Healthy” if the stream lacks evidence of replication. */
  readonly unchecked?: string | undefined;
  /** Sentences on members that lack entries without being a problem, such as one that catches up. */
  readonly progress?: readonly string[];
  /** What a reader should know about the input. */
  readonly notes: readonly string[];
  /** In a recording of logs, their last status, with instants for times. */
  readonly keptStatus?: ReportedHealth;
  /** Only where the logs themselves are at hand. Their members' names are their uuids. */
  readonly logs?: LogHistory;
  /** The leaderships of the logs from which `leaders` were made. */
  readonly leaderships?: LogHistory["leaders"];
  readonly outline?: LogOutline;
}
