/** The parts of a history that say what was so with links, members and voters, and when. */
import type { Basis, ProblemKind, When } from "../../diagnosis/index.ts";
import type { LinkFault } from "../../stream/protocol/index.ts";
import type { LogMember } from "../place/members/members.ts";
import type { LinePlace } from "../read/log-reader.ts";
import type { TimedSign } from "../read/records/sign-record.ts";

export interface Period {
  readonly from: number;
  /** Infinite while it lasts. */
  readonly until: number;
}

/** A time in which `by` could not reach `peer`. */
export interface Link extends Period {
  readonly by: string;
  readonly peer: string;
  readonly began: When;
  /** Where no line shows the end. */
  readonly ended: When | undefined;
  /** The last error that says more than that a connection was closed. */
  readonly fault: LinkFault | undefined;
  readonly signs: readonly TimedSign[];
}

/** A sign, with whom it happened to and who else is involved. */
export interface BlamedSign extends TimedSign {
  readonly member: string | undefined;
  readonly other: string | undefined;
  /** The member is the one that rejects the other. */
  readonly isTurned?: boolean;
}

export interface Condition {
  readonly kind: ProblemKind;
  /** Absent if it is the whole cluster's, or no line says whose. */
  readonly member: string | undefined;
  readonly from: number;
  readonly began: When;
  /** Infinite while it lasts. */
  readonly until: number;
  /** Of its last line. */
  readonly lastAt: number;
  /** If followed logs say no more until then, it has ended with its last line. */
  readonly fadesAt: number;
  /** That of its strongest line. */
  readonly basis: Basis;
  readonly lines: readonly [BlamedSign, ...BlamedSign[]];
}

/** The voters from `at` on. */
export interface Voters {
  readonly at: number;
  readonly names: readonly string[];
  readonly count: number;
  /** Otherwise there may be more, and whatever follows from their number is only inferred. */
  readonly isWhole: boolean;
}

export interface LeaderlessView {
  readonly member: LogMember;
  readonly from: number;
  /** Its log shows that it had a leader until `from`. Otherwise this may have begun earlier. */
  isSeen: boolean;
  /** When it last said so. */
  lastAt: number;
  /** Infinite while it lasts. */
  until: number;
  /** The leader whose heartbeats it stopped getting. */
  lostLeader: LogMember | undefined;
  /** It led, and gave up because too few answered. */
  readonly hasSteppedDown: boolean;
}

export interface Attempt {
  readonly at: number;
  readonly candidate: string;
  term: number | undefined;
  /** How far its candidate's own lines show that it got. `hearsay`: only ballots show it. */
  stage: "pre-vote" | "vote" | "hearsay";
  /** `lost`: it failed, but its election did not, because a rival won it. */
  outcome: "won" | "lost" | "failed" | "open";
  /** Its fields may be getters. */
  readonly place: LinePlace;
}

export interface NamedLeader extends LinePlace {
  /** `announced`: by gossip, without a term. `works`: only a leader writes such a line. */
  readonly how: "announced" | "followed" | "works" | "stepped down";
  /** As the line has it, so it may be hostile. */
  readonly name: string;
  readonly by: string;
  readonly at: number;
  /** From then on, the line says nothing of who leads. */
  readonly until: number;
}
