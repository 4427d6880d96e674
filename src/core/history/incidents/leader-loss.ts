/** Remembers how the last leader was lost, also while it is not known whether another leads. */
import { type Instant, since } from "../../base/index.ts";
import { isIsolated, isUnreachable } from "../../stream/cluster/index.ts";
import type { LeaderLoss, LeaderlessIncident } from "./incident.ts";
import { type ClusterUpdate, TRANSFER_MS, type Transfer } from "./incident-detector.ts";

export type Beginning = Pick<LeaderlessIncident, "lost" | "beganUnseen" | "isMidStream">;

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

  /** `leader`: the one before this update. */
  update(leader: string | undefined, update: ClusterUpdate): void {
    const { at, members } = update;
    if (members.counts.members > 0) this.#firstAt ??= at;
    if (leader === undefined) return;
    const lost = members.leaders.has(leader) ? undefined : lossOf(leader, update, this.transfer);
    this.#last = lost && { lost, at };
  }

  /** A loss explains one incident. */
  take(at: Instant): LeaderLoss | undefined {
    const last = this.#last;
    this.#last = undefined;
    if (last === undefined || since(last.at, at) > EXPLAINS_MS) return undefined;
    return last.at === at ? last.lost : { ...last.lost, at: last.at };
  }

  /** How a time without a leader began, which is known from this update on. */
  takeBeginning({ at, confirmedAt, changes, members }: ClusterUpdate): Beginning {
    const lost = this.take(at);
    if (lost !== undefined) {
      const wasFrozen = members.exporter !== undefined && since(confirmedAt, at) > NOTICES_MS;
      return { lost, ...((lost.at !== undefined || wasFrozen) && { beganUnseen: true }) };
    }
    if (since(this.#firstAt ?? at, at) > FIRST_REPORTS_MS)
      return { beganUnseen: true, isMidStream: true };
    // A cluster in term 0 has only just begun.
    return changes.every(({ after }) => after?.raft?.term === 0) ? {} : { beganUnseen: true };
  }

  reset(): void {
    this.transfer = this.#last = undefined;
  }
}

function lossOf(
  uuid: string,
  { at, members, changes }: ClusterUpdate,
  transfer: Transfer | undefined,
): LeaderLoss | undefined {
  const node = members.get(uuid);
  if (node === undefined) return { uuid, how: "left" };
  if (node.isInactive) return { uuid, how: "went inactive" };
  if (isIsolated(node)) return { uuid, how: "was cut off" };
  if (isUnreachable(node)) return { uuid, how: "stopped answering" };
  if (node.role === "unknown") return undefined;
  const isTransfer = transfer?.source === uuid && since(transfer.at, at) <= TRANSFER_MS;
  const change = changes.find(({ before, after }) => before !== undefined && after?.uuid === uuid);
  const term = node.raft?.term ?? 0;
  return {
    uuid,
    how: "stepped down",
    ...(isTransfer && { transferredTo: transfer.target, askedAt: transfer.at }),
    ...(term > (change?.before?.raft?.term ?? Infinity) && { higherTerm: term }),
  };
}
