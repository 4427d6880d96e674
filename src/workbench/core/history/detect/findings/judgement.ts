/** What the parts of the health rule look at, and what each of them may answer. */
import { type StreamFinding, changeBy } from "../../../problems/index.ts";
import type { ClusterNode, KnownNodes } from "#viewer/core/cluster/index.ts";
import type {
  ContactTable,
  MessageTime,
  FailureDetector,
} from "../../../stream/failure-detector/index.ts";
import type { LocalView } from "../../../stream/local-view/index.ts";
import type { Doubt } from "./doubts.ts";
import type { Ledger } from "./ledger.ts";
import { FINDING_DEFAULTS } from "./findings.ts";

export type ReplicationFinding = StreamFinding<
  "unreachable" | "behind" | "no-majority" | "no-commit" | "cannot-forward"
>;

/** What the health rule sees in one scan: a cluster with a leader, at one moment. */
export interface Scan {
  readonly cluster: KnownNodes;
  readonly ledger: Ledger;
  readonly leader: ClusterNode;
  /** Since when this leader has been watched in this term. */
  readonly since: MessageTime;
  readonly now: MessageTime;
  readonly contacts: Pick<ContactTable, "of">;
  readonly failureDetector: FailureDetector;
  /** Set if the stream is one daemon's own view. */
  readonly localView: LocalView | undefined;
}

/** An entry that a member stores under another term than the leader does, as happens in pfsd. */
export interface Relabelled {
  readonly index: number;
  /**
   * Whether ids prove that both have the same entry. If not, that is inferred from the member
   * having stored it in this leader's term.
   */
  readonly hasSameId: boolean;
}

/**
 * The answer to one question, such as whether a member keeps up. With no field set, it is a yes.
 */
export interface Judgement {
  /** The problem, if the evidence proves one. */
  readonly finding?: ReplicationFinding;
  /** Set if evidence that this stream usually has is missing. */
  readonly doubt?: Doubt;
  /** Set if this stream never has the evidence to answer the question. */
  readonly isUnchecked?: true;
  /** The member's log was seen to have what was committed long enough ago. */
  readonly keepsUp?: true;
  /** The member still lacks this many entries, but gains fast enough. */
  readonly catchingUp?: number;
  /** The member keeps the leader's last entry under another term. */
  readonly relabelled?: Relabelled;
}

export const PROVEN: Judgement = {};
export const UNCHECKED: Judgement = { isUnchecked: true };

/**
 * How long a leader may take to resume calling a member that is back. After failed calls,
 * hashicorp/raft pauses for up to 10.24 s.
 */
export const RESUME_MS = 12_000;

export function newestOf(
  first: MessageTime,
  ...others: readonly (MessageTime | undefined)[]
): MessageTime {
  return others.reduce<MessageTime>((a, b) => (b !== undefined && b.at > a.at ? b : a), first);
}

/** The finding that a member has not answered its leader since this instant. */
export function silenceOf(
  member: string,
  leader: string,
  from: number,
  isExact: boolean,
  lastSign?: number,
): ReplicationFinding {
  return {
    kind: "unreachable",
    ...FINDING_DEFAULTS,
    detail: "no replies",
    members: [member],
    others: [leader],
    from,
    links: [{ from: leader, to: member }],
    lastSigns: lastSign === undefined ? [] : [{ member, at: lastSign }],
    began: changeBy(from, isExact),
  };
}
