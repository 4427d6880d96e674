/** How a leader was lost, and the type of the rule that decides it as the leader's role ends. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { HigherTerm } from "#viewer/core/cluster/index.ts";
import type { ClusterUpdate } from "./incident-detector.ts";
import type { NodeLoss } from "./members.ts";

export interface LeaderLoss extends NodeLoss {
  /** When the leader was lost; set only if that was before the incident began. */
  readonly at?: Instant;
  /** Until when its regular calls went on, which dates a loss that may have been reported late. */
  readonly lastCallAt?: Instant;
  /** The node that the leader asked to take over, at `askedAt`. */
  readonly transferredTo?: string;
  readonly askedAt?: Instant;
  /** The higher term that the leader reported when it stepped down. */
  readonly higherTerm?: number;
  readonly deposedBy?: HigherTerm;
  /** It `stopped answering`, and a peer reported it as inactive. The words follow that report. */
  readonly isReportedDown?: true;
  /** Set if it may have been lost before `at`. */
  readonly isLate?: true;
  /** Set if `how` is only inferred from the messages. */
  readonly isProbable?: true;
}

/** What was observed as a leader's role ended. */
export interface RoleEnd {
  readonly lost: LeaderLoss;
  /** The latest period in which only a minority was in reach. */
  readonly minority: { readonly from: Instant; readonly until: Instant } | undefined;
  readonly update: ClusterUpdate;
}

/** It is asked at once, because an earlier loss may make an incident where the roles show none. */
export type LossRule = (end: RoleEnd) => LeaderLoss | undefined;
