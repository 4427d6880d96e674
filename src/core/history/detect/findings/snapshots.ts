/** Collects the snapshots that members are sent. They are no problems, but the history tells them. */
import type { Instant } from "../../../base/index.ts";
import type { ClusterChange, KnownNodes } from "../../../stream/cluster/index.ts";
import type { EventMessage } from "../../../stream/protocol/index.ts";
import { wholeNumber } from "../../../stream/observer/index.ts";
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
  #nodes: KnownNodes["nodes"] | undefined;

  onSent(
    { source: leader, target: uuid, details, payload, ts, outcome = "delivered" }: EventMessage,
    at: Instant,
  ): void {
    if (details !== "install-snapshot" || outcome !== "delivered") return;
    const index = wholeNumber(payload?.["lastIncludedIndex"]);
    const node = this.#nodes?.get(uuid);
    const lastIndex = node?.raft?.lastLogIndex ?? 0;
    if (!index || node === undefined || node.absence !== undefined || lastIndex >= index) return;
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

  onChange({ at, after }: ClusterChange): void {
    const { lastLogIndex, snapshotIndex } = after?.raft ?? {};
    const transfer = after && this.#transfers.get(after.uuid);
    if (transfer === undefined) return;
    const {
      progress,
      incident: { index },
    } = transfer;
    // Entries that were on their way may have got there first.
    const isOvertaken = (lastLogIndex ?? 0) >= index && (snapshotIndex ?? index) !== index;
    if (isOvertaken || after?.isInactive || after?.absence) progress.interrupt();
    else if (lastLogIndex !== undefined) progress.onEnd(lastLogIndex, snapshotIndex, at);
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
