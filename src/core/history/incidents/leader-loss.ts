/** How a leader was lost: remembered while it is not known whether another leads, and in words. */
import { type Instant, since } from "../../base/index.ts";
import { isIsolated, isUnreachable, seesOnlyMinority } from "../../stream/cluster/index.ts";
import type { HigherTerm } from "../../stream/protocol/index.ts";
import type { NameOfUuid, RankedStep, SentenceContext } from "./incident.ts";
import { type ClusterUpdate, TRANSFER_MS, type Transfer } from "./incident-detector.ts";
import type { NodeLoss } from "./members.ts";
import { lossText, unreportedCause } from "./phrases.ts";

export interface LeaderLoss extends NodeLoss {
  /** Present if that was before the incident began. */
  readonly at?: Instant;
  /** The leader asked this node to take over, and when. */
  readonly transferredTo?: string;
  readonly askedAt?: Instant;
  /** The leader reported a higher term when it stepped down. */
  readonly higherTerm?: number;
  readonly deposedBy?: HigherTerm;
}

/** How a time without a leader began. */
export interface Beginning {
  /** Absent if no leader was seen before. */
  readonly lost?: LeaderLoss;
  readonly beganUnseen?: true;
  /** No loss was seen, though Raftglass was watching before. */
  readonly isMidStream?: true;
}

/** An older loss explains nothing: others may have led since. */
const EXPLAINS_MS = 60_000;
/** pfsd misses its leader sooner. A node that was silent for longer may have stood still. */
const NOTICES_MS = 7_000;
/** The first reports of all nodes arrive within this time. */
const FIRST_REPORTS_MS = 1_000;

export class LastLoss {
  transfer: Transfer | undefined;
  #last: { readonly lost: LeaderLoss; readonly at: Instant } | undefined;
  #firstAt: Instant | undefined;
  /** The last time in which the leader had only a minority in sight. */
  #minority: { readonly from: Instant; readonly until?: Instant } | undefined;

  /** `leader`: the one before this update. */
  update(leader: string | undefined, update: ClusterUpdate): void {
    const { at, members } = update;
    if (members.counts.members > 0) this.#firstAt ??= at;
    if (leader === undefined) return;
    const lost = members.leaders.has(leader) ? undefined : lossOf(leader, update, this.transfer);
    const { from, until = at } = this.#minority ?? {};
    // The old leader learns only now that the others have long replaced it.
    const wasApart =
      (lost?.how === "stepped down" || lost?.how === "was deposed") &&
      from !== undefined &&
      since(until, at) <= NOTICES_MS;
    this.#last = lost && {
      lost: wasApart ? { uuid: leader, how: "lost contact with the majority", at: from } : lost,
      at,
    };
    if (lost !== undefined) this.#minority = undefined;
    else if (seesOnlyMinority(members.counts))
      this.#minority = { from: until === at ? (from ?? at) : at };
    else if (from !== undefined) this.#minority = { from, until };
  }

  /** A loss explains one incident. */
  take(at: Instant): LeaderLoss | undefined {
    const last = this.#last;
    this.#last = undefined;
    if (last === undefined || since(last.at, at) > EXPLAINS_MS) return undefined;
    return last.at === at ? last.lost : { at: last.at, ...last.lost };
  }

  /** How a time without a leader began, which is known from this update on. */
  takeBeginning({ at, confirmedAt, changes, members }: ClusterUpdate): Beginning {
    const lost = this.take(at);
    // A leader's silence shows only after a timeout.
    if (lost?.how === "stopped answering") return { lost: { at, ...lost }, beganUnseen: true };
    // A leader that went out of sight may have led on.
    if (lost !== undefined && lost.how !== "went out of sight") {
      const wasFrozen = members.exporter !== undefined && since(confirmedAt, at) > NOTICES_MS;
      const isLate = wasFrozen || members.get(lost.uuid)?.isFirstSight === true;
      return { lost, ...((lost.at !== undefined || isLate) && { beganUnseen: true }) };
    }
    if (since(this.#firstAt ?? at, at) > FIRST_REPORTS_MS)
      return { beganUnseen: true, isMidStream: true };
    // A cluster in term 0 has only just begun.
    return changes.every(({ after }) => after?.raft?.term === 0) ? {} : { beganUnseen: true };
  }

  reset(): void {
    this.transfer = undefined;
    this.#last = undefined;
    this.#minority = undefined;
  }
}

export function lossOf(
  uuid: string,
  { at, members, changes }: ClusterUpdate,
  transfer: Transfer | undefined,
): LeaderLoss | undefined {
  const node = members.get(uuid);
  if (node === undefined) return { uuid, how: "left" };
  if (node.isInactive) return { uuid, how: "went inactive" };
  if (isIsolated(node)) return { uuid, how: "was cut off" };
  if (isUnreachable(node)) return { uuid, how: "stopped answering" };
  const isTransfer = transfer?.source === uuid && since(transfer.at, at) <= TRANSFER_MS;
  if (node.deposedBy && !isTransfer) return { uuid, how: "was deposed", deposedBy: node.deposedBy };
  if (node.role === "unknown")
    return { uuid, how: node.absence ? "fell silent" : "went out of sight" };
  const change = changes.find(({ before, after }) => before !== undefined && after?.uuid === uuid);
  const term = node.raft?.term ?? 0;
  // Beside a still newer term, or after a time unseen, it is not known which term deposed it.
  const isCause =
    term > (change?.before?.raft?.term ?? Infinity) &&
    node.isFirstSight !== true &&
    [...members.nodes.values()].every(({ raft }) => (raft?.term ?? 0) <= term);
  return {
    uuid,
    how: "stepped down",
    ...(isTransfer && { transferredTo: transfer.target, askedAt: transfer.at }),
    ...(isCause && { higherTerm: term }),
  };
}

/** What happened to a leader or another voter. */
export const LOSS_TEXTS: Readonly<Record<NodeLoss["how"], string>> = {
  "went inactive": "went down",
  "was cut off": "was cut off",
  "stepped down": "stepped down",
  "stopped answering": "stopped answering",
  "fell silent": "fell silent",
  "went out of sight": "was no longer known to lead",
  "lost contact with the majority": "lost contact with the majority",
  "was deposed": "was deposed by a higher term",
  left: "left the cluster",
};

const LOSS_STEPS = {
  "went inactive": { status: "inactive", does: "goes down" },
  "was cut off": { status: "leader", does: "is cut off" },
  "stopped answering": { status: "unknown", does: "does not answer" },
  "fell silent": { status: "unknown", does: "falls silent" },
  "lost contact with the majority": { status: "leader", does: "loses contact with the majority" },
  "was deposed": { status: "unknown", does: "is deposed by a higher term" },
  left: { status: "unknown", does: "leaves the cluster" },
} as const;

export function deposalText({ uuid, term }: HigherTerm, nameOf: NameOfUuid): string {
  return `${nameOf(uuid)} answered it with the higher term ${term}`;
}

/** “a, the leader, went down.” */
export function lossSummary(
  { uuid, how, transferredTo, deposedBy }: LeaderLoss,
  nameOf: NameOfUuid,
): string {
  if (deposedBy)
    return `${nameOf(uuid)}, the leader, was deposed: ${deposalText(deposedBy, nameOf)}.`;
  if (how === "went out of sight") return `${nameOf(uuid)} ${LOSS_TEXTS[how]}.`;
  return transferredTo === undefined
    ? `${nameOf(uuid)}, the leader, ${LOSS_TEXTS[how]}.`
    : `${nameOf(uuid)} handed the lead to ${nameOf(transferredTo)}.`;
}

export function lossSentence(lost: LeaderLoss, story: SentenceContext): string {
  const { nameOf } = story;
  const name = nameOf(lost.uuid);
  switch (lost.how) {
    case "went inactive":
      return `${name} went down while it was leader.`;
    case "stopped answering":
    case "was deposed":
    case "fell silent":
    case "went out of sight":
    case "lost contact with the majority":
      return lossSummary(lost, nameOf);
    case "left":
      return `${name} left the cluster while it was leader.`;
    case "was cut off":
      return `${name}, the leader, was cut off${lossText(lost.uuid, story)}.`;
    case "stepped down":
      break;
  }
  if (lost.transferredTo !== undefined) {
    return `${name} asked ${nameOf(lost.transferredTo)} to take over, and stepped down.`;
  }
  const { at = story.group.begin } = lost;
  return lost.higherTerm === undefined
    ? `${name}, the leader, stepped down. ${unreportedCause(lost.uuid, at, story)}`
    : `${name}, the leader, stepped down for the higher term ${lost.higherTerm}.`;
}

export function lossSteps(lost: LeaderLoss, at: Instant, nameOf: NameOfUuid): RankedStep[] {
  const { uuid: node, how, transferredTo, askedAt, higherTerm } = lost;
  const name = nameOf(node);
  if (how === "went out of sight") return [];
  if (how !== "stepped down") {
    const { status, does } = LOSS_STEPS[how];
    return [{ at, status, text: `${name}, the leader, ${does}`, rank: 3, node }];
  }
  const term = higherTerm === undefined ? "" : ` for term ${higherTerm}`;
  const steps: RankedStep[] = [
    { at, status: "follower", text: `${name}, the leader, steps down${term}`, rank: 2, node },
  ];
  if (transferredTo !== undefined && askedAt !== undefined) {
    const text = `${name} asks ${nameOf(transferredTo)} to take over`;
    steps.unshift({ at: askedAt, status: "leader", text, rank: 3, node });
  }
  return steps;
}
