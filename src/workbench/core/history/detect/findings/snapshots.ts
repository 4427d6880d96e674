/** Collects the snapshots that members are sent. They are no problems, but the history tells them. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { ClusterChange, KnownNodes } from "#viewer/core/cluster/index.ts";
import type { EventMessage } from "#viewer/core/protocol/index.ts";
import { wholeNumber } from "../../../stream/journal/index.ts";
import type { SnapshotIncident } from "../incidents/index.ts";
import { MemberSnapshots } from "../replicated-log/snapshots.ts";
import { type Detector, Findings, type Moment } from "./findings.ts";

/** The most snapshots in memory; the oldest is dropped first. */
const SNAPSHOTS_LIMIT = 1_000;

interface Transfer {
  readonly progress: MemberSnapshots;
  readonly incident: SnapshotIncident;
}

export class Snapshots extends Findings<never> implements Detector {
  /** It is the same list until something changes. */
  list: readonly SnapshotIncident[] = [];
  readonly #transfers = new Map<string, Transfer>();
  /** By member, the last entry that it was sent, and whether it has accepted any entries since. */
  readonly #offers = new Map<string, { readonly index: number; isAccepted: boolean }>();
  #nodes: KnownNodes["nodes"] | undefined;

  onSent(message: EventMessage, at: Instant): void {
    const { details, outcome = "delivered" } = message;
    if (outcome !== "delivered") return;
    if (details === "install-snapshot") {
      this.#onSnapshot(message, at);
    } else if (details === "append-entries") {
      this.#onEntries(message);
    } else if (details === "append-entries-reply") {
      this.#onReply(message);
    }
  }

  #onEntries({ target, payload }: EventMessage): void {
    const previous = wholeNumber(payload?.["prevLogIndex"]);
    const count = wholeNumber(payload?.["entryCount"]);
    if (previous === undefined || !count || !this.#nodes?.has(target)) return;
    this.#offers.set(target, { index: previous + count, isAccepted: false });
  }

  #onReply({ source, payload }: EventMessage): void {
    const offer = this.#offers.get(source);
    if (offer !== undefined) offer.isAccepted = payload?.["success"] === true;
  }

  #onSnapshot({ source: leader, target: uuid, payload, ts }: EventMessage, at: Instant): void {
    const index = wholeNumber(payload?.["lastIncludedIndex"]);
    const node = this.#nodes?.get(uuid);
    const lastIndex = node?.raft?.lastLogIndex ?? 0;
    if (!index || node === undefined || node.inferred.absence || lastIndex >= index) return;

    // A member that was frozen works off the entries that have queued up, and may need no snapshot.
    const offer = this.#offers.get(uuid);
    if (offer?.isAccepted && offer.index >= index) return;

    const { progress = new MemberSnapshots(), incident: old } = this.#transfers.get(uuid) ?? {};
    const stage = payload?.["done"] === false ? "part" : "whole";
    progress.onSent({ type: "snapshot", at, ts, leader, member: uuid, index, stage }, lastIndex);
    if (old?.leader === leader && old.index === index) return;

    const incident: SnapshotIncident = {
      type: "snapshot",
      uuid,
      leader,
      index,
      begin: at,
      isInstalled: false,
    };

    this.#transfers.set(uuid, { progress, incident });
    this.#replace(old, incident);
  }

  onChange({ at, before, after }: ClusterChange): void {
    if (before && (after === undefined || after.isInactive)) this.#offers.delete(before.uuid);
    const { lastLogIndex, snapshotIndex } = after?.raft ?? {};
    const transfer = after && this.#transfers.get(after.uuid);
    if (transfer === undefined) return;

    const {
      progress,
      incident: { index },
    } = transfer;

    // Entries that were on their way may have got there first.
    const isOvertaken = (lastLogIndex ?? 0) >= index && (snapshotIndex ?? index) !== index;
    if (isOvertaken || after?.isInactive || after?.inferred.absence) {
      progress.interrupt();
    } else if (lastLogIndex !== undefined) {
      progress.onEnd(lastLogIndex, snapshotIndex, at);
    }
  }

  scan({ cluster, at }: Moment): void {
    this.#nodes = cluster.nodes;
    for (const [uuid, { progress, incident }] of this.#transfers) {
      const sent = progress.newestAt(at);
      if (sent !== undefined && sent.installedAt === undefined) continue;
      this.#transfers.delete(uuid);
      this.#replace(incident, {
        ...incident,
        end: sent?.installedAt ?? at,
        isInstalled: sent !== undefined,
      });
    }
  }

  #replace(old: SnapshotIncident | undefined, next: SnapshotIncident): void {
    this.list = [...this.list.filter((each) => each !== old), next].slice(-SNAPSHOTS_LIMIT);
  }
}
