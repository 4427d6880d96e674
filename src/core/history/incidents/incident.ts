/** The types of incident. All are *observed*: computed from messages, not reported. */
import type { Duration, Instant } from "../../base/index.ts";

interface IncidentBase {
  /** The sequence number of its first record in the timeline. */
  readonly seq: number;
  readonly begin: Instant;
  /** Absent while it is ongoing. */
  readonly end?: Instant;
  /** Its real end is unknown: the connection was lost or silent, or the stream ended. */
  readonly cutOff?: true;
  /** It may have begun earlier. */
  readonly beganUnseen?: true;
}

export interface Candidacy {
  readonly uuid: string;
  readonly at: Instant;
  /** The term that the node reported when it became a candidate. */
  readonly term?: number;
}

/** How a node stopped taking part, or leading. */
export interface NodeLoss {
  readonly uuid: string;
  readonly how: "went inactive" | "was cut off" | "stepped down" | "left" | "stopped answering";
}

export interface LeaderLoss extends NodeLoss {
  /** Present if that was before the incident began. */
  readonly at?: Instant;
  /** The leader asked this node to take over, and when. */
  readonly transferredTo?: string;
  readonly askedAt?: Instant;
  /** It reported a higher term when it stepped down. */
  readonly higherTerm?: number;
}

/** No leader: from the loss of one (or from the first message) to the next election won. */
export interface LeaderlessIncident extends IncidentBase {
  readonly type: "leaderless";
  /** Absent if no leader was seen before. */
  readonly lost?: LeaderLoss;
  /** No loss was seen, though Raftglass was watching before. */
  readonly isMidStream?: true;
  /** In order; a node may be a candidate several times. */
  readonly candidacies: readonly Candidacy[];
  /**
   * The fewest rounds that explain the candidacies: two of one node belong to different rounds, and
   * each term that the nodes report began with one.
   */
  readonly rounds: number;
  readonly winner?: string;
  /** The winner was down or cut off until it was seen to lead. */
  readonly hasReturned?: true;
  /** The node that reports this, if it is just one: others may have a leader. */
  readonly exporter?: string;
  /** Vote requests, and replies that arrived, as seen. */
  readonly votesAsked: number;
  readonly votesAnswered: number;
}

/** Another node leads; for how long none did is not known. It ends when it begins. */
export interface LeaderChangeIncident extends IncidentBase {
  readonly type: "leader-change";
  readonly lost: LeaderLoss;
  readonly winner: string;
}

/** Several nodes claim to lead. In different terms Raft allows that for a moment. */
export interface TwoLeadersIncident extends IncidentBase {
  readonly type: "two-leaders";
  /** In the order in which they became leaders. */
  readonly leaders: readonly string[];
  /** The first of them led before, was away, and still claimed to lead when it came back. */
  readonly hasReturned?: true;
  /** The first leader asked this node to take over. */
  readonly transferredTo?: string;
  /** The term, if all of them claim the same one. */
  readonly sameTerm?: number;
  /** The one that still leads after it. */
  readonly remaining?: string;
}

/** Only one more node may fail, or none; or the majority is lost. */
export interface QuorumIncident extends IncidentBase {
  readonly type: "quorum-at-risk" | "quorum-lost";
  /** How many more nodes may fail: 1 or 0. 0 without a majority. */
  readonly spare: number;
  /** The fewest active voters, and the number of voters. */
  readonly active: number;
  readonly voters: number;
  /** The active voters when it ended; absent if that is not known. */
  readonly activeAfter?: number;
  /** The voters that were down or cut off then; at most `LOST_LIMIT`. */
  readonly lost: readonly NodeLoss[];
  /** The voters of which that was not known; at most `LOST_LIMIT`, absent if none. */
  readonly unknown?: readonly string[];
  /** The node that reports this, if it is just one: it may itself be cut off. */
  readonly exporter?: string;
}

/** A node that keeps going down. */
export interface FlappingIncident extends IncidentBase {
  readonly type: "flapping";
  readonly uuid: string;
  /** How often it went inactive. */
  readonly times: number;
}

export type Incident =
  | LeaderlessIncident
  | LeaderChangeIncident
  | TwoLeadersIncident
  | QuorumIncident
  | FlappingIncident
  /** Nobody knows what happened meanwhile: there was no connection. */
  | (IncidentBase & { readonly type: "gap" });

export function incidentDuration({ begin, end }: Incident, now: Instant): Duration {
  return Math.max(0, (end ?? now) - begin) as Duration;
}

/** A source may need so long to learn that a leader which stopped answering is down. */
const JUST_LOST_MS = 6_000;

/** Otherwise the winner may have led all the time, and is only seen again. */
export function wasElected(incident: LeaderlessIncident): boolean {
  const { begin, winner, lost, beganUnseen, hasReturned, candidacies } = incident;
  if (winner === undefined || winner === lost?.uuid) return false;
  const wasWatched = beganUnseen !== true || begin - (lost?.at ?? -Infinity) <= JUST_LOST_MS;
  return (wasWatched && hasReturned !== true) || candidacies.some(({ uuid }) => uuid === winner);
}
