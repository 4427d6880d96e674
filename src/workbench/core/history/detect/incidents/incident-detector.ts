/** The interface of an incident detector, and the updates that it receives. */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type ClusterChange,
  isCandidate,
  isSilentLeader,
  isUnreachable,
} from "#viewer/core/cluster/index.ts";
import { type Origin, followsLeader } from "#viewer/core/protocol/index.ts";
import type { MemberRoles } from "./members.ts";

/** The cluster after all changes of one instant. */
export interface ClusterUpdate {
  readonly seq: number;
  readonly at: Instant;
  /** The time of the last record before this update. The earlier state held until then. */
  readonly confirmedAt: Instant;
  readonly origin: Origin | undefined;
  readonly members: MemberRoles;
  readonly changes: readonly ClusterChange[];
}

/** A vote request or its reply. */
export interface SeenVote {
  readonly at: Instant;
  readonly source: string;
  readonly target: string;
  readonly isAnswer: boolean;
  /** When the message arrives; undefined if it was lost or refused. */
  readonly arrivesAt: Instant | undefined;
}

/** A leadership transfer: the leader `source` asked `target` to take over. */
export interface Transfer {
  readonly at: Instant;
  readonly source: string;
  readonly target: string;
}

/**
 * How long after a transfer request a change of leader is attributed to it. A leader that hands
 * over steps down within an election timeout, or not at all.
 */
export const TRANSFER_MS = 10_000;

/** A transfer belongs to one reign, so it lapses when the node that asked for it wins again. */
export function hasLapsed({ source }: Transfer, { changes }: ClusterUpdate): boolean {
  return changes.some(
    ({ before, after }) =>
      before?.uuid === source &&
      after?.role === "leader" &&
      (followsLeader(before.role) || isCandidate(before)),
  );
}

export interface TimeSpan {
  readonly begin: Instant;
  readonly end: Instant;
}

/** A long pause on one connection, through which an outage goes on. */
export interface Pause extends TimeSpan {
  /** The source had nothing to send. Otherwise it, or the page, may have been frozen. */
  readonly wasWaiting: boolean;
  /** The newest term that any member had reported before it. */
  readonly term: number;
}

export interface IncidentDetector<Found> {
  update(moment: ClusterUpdate): void;
  vote?(vote: SeenVote): void;
  transfer?(transfer: Transfer): void;
  /**
   * Called when time has passed without a change in the cluster. Returns true if that alone may
   * have begun or changed an ongoing incident.
   */
  advance?(now: Instant): boolean | void;
  /** Carries the ongoing incidents through a pause. A detector without this method is reset. */
  pause?(pause: Pause): void;
  /** The incidents that are not final yet. One that has an end is waiting for a late report. */
  readonly ongoing: readonly Found[];
  /** Forgets the ongoing incidents. Called when their end can no longer be seen. */
  reset(): void;
}

/** The longest delay with which a polling source reports a role that messages already show. */
export const LATE_ROLE_MS = 1_000;

/**
 * Whether a follower's role has just become unknown although the node is reachable. That happens
 * when it starts to send a leader's messages: it has won an election between two polls, and its own
 * report is about to say so.
 */
export function awaitsRole({ before, after }: ClusterChange): boolean {
  if (!followsLeader(before?.role) || before.isStale || after?.role !== "unknown") return false;
  return after.inferred.absence === undefined && !after.isInactive && !isUnreachable(after);
}

/** Until when the regular calls of a leader went on, if it is lost in this update. */
export function lastCallOf(uuid: string, { changes }: ClusterUpdate): Instant | undefined {
  return changes.find((each) => each.lastCallAt && uuidOfChange(each) === uuid)?.lastCallAt;
}

/** Whether this change finds a listed leader silent that has never been heard. */
export function wasNeverHeard({ before, after }: ClusterChange): boolean {
  return before?.role === "leader" && after?.inferred.isUnheard === true && isSilentLeader(after);
}

export function uuidOfChange({ before, after }: ClusterChange): string {
  return after?.uuid ?? before?.uuid ?? "";
}
