/** Collects the partitions and cut links that a source reports in `origin.cuts`. */
import { isSameList } from "#viewer/core/base/index.ts";
import {
  type StreamFinding,
  changeBetween,
  changeBy,
  separatesMore,
} from "../../../problems/index.ts";
import { type KnownCut, type KnownNodes, isLinkCut } from "#viewer/core/cluster/index.ts";
import { type Sides, REVISION_MS } from "#viewer/core/protocol/index.ts";
import {
  canBePartitioned,
  commitText,
  cutNetworkOf,
  reportedPartition,
} from "../../../stream/partitions/index.ts";
import { type Detector, FINDING_DEFAULTS, Findings, type Moment } from "./findings.ts";
import { linkKey } from "./unreachable.ts";

const PARTITION = "split";

type Cut = StreamFinding<"unreachable">;

export class ReportedCuts extends Findings<"unreachable"> implements Detector {
  /** Since when messages were missed, until the source has listed its cuts again. */
  #blindSince: number | undefined;
  #cuts: KnownNodes["cuts"];
  #scannedAt = -Infinity;
  /** The last findings, and the cuts and nodes that they follow from. */
  #known: { from: readonly unknown[]; found: ReadonlyMap<string, Cut> } | undefined;

  forget(since: number): void {
    this.#blindSince ??= since;
  }

  scan({ cluster, at }: Moment): void {
    const { cuts, nodes } = cluster;
    // The scan follows each report while a finding is open, but only a `state` changes the cuts.
    if (cuts === this.#cuts && at - this.#scannedAt < REVISION_MS) return;

    const blindSince = this.#blindSince;
    this.#blindSince = undefined;
    this.#cuts = cuts;
    this.#scannedAt = at;
    if (!cuts?.length && !this.hasOpen) return;

    const found = canBePartitioned(cluster) ? this.#findingsOf(cluster) : new Map<string, Cut>();
    for (const [key, open] of this.open) {
      const next = found.get(key);
      const isCutAnew = (next?.from ?? 0) > (blindSince ?? Infinity);
      if (next && !isCutAnew && isSamePartition(open.sides, next.sides)) {
        this.put(key, { ...open, remark: next.remark });
        continue;
      }

      // Links are cut one by one, so what lasted only a moment was a part of one action.
      if (at - open.from < REVISION_MS) this.retract(key);
      // A cut has not healed if it is now a part of a partition, or if one of its ends has left.
      const ends = open.sides ?? [open.members, open.others ?? []];

      const mayLast =
        blindSince !== undefined ||
        cuts === undefined ||
        ends.some((side) => !side.some((uuid) => nodes.has(uuid))) ||
        open.links?.some(({ from, to }) => isLinkCut(cluster, from, to)) ||
        (next?.sides && !separatesMore(ends, next.sides));

      const until = blindSince ?? at;
      const ended = changeBetween(until, Infinity);
      this.end(key, until, { remark: undefined, ...(mayLast && { ended }) });
    }

    for (const [key, cut] of found) if (!this.open.has(key)) this.#begin(key, cut);
  }

  #findingsOf(cluster: KnownNodes): ReadonlyMap<string, Cut> {
    const from = [cluster.cuts, ...cluster.nodes.values()];
    if (this.#known === undefined || !isSameList(this.#known.from, from)) {
      this.#known = { from, found: findingsOf(cluster) };
    }
    return this.#known.found;
  }

  #begin(key: string, cut: Cut): void {
    const index = this.ended.findLastIndex(({ sides }) => sides !== undefined);
    const { until = 0, from = 0, began, sides } = this.ended[index] ?? {};
    if (cut.sides && this.#scannedAt - until < REVISION_MS && isSamePartition(sides, cut.sides)) {
      this.ended.splice(index, 1);
      this.put(key, { ...cut, from, began });
      return;
    }

    // What is left of a partition is told from that partition's end on.
    const isOlder = cut.from < until - REVISION_MS;
    const bound = isOlder && { began: changeBy(until) };
    this.put(key, { ...cut, from: Math.max(cut.from, until), ...bound });
  }
}

function findingsOf(cluster: KnownNodes): ReadonlyMap<string, Cut> {
  const { sides: unsorted, last, single } = cutNetworkOf(cluster);
  const leads = (uuid: string): boolean => cluster.nodes.get(uuid)?.role === "leader";
  const found = new Map<string, Cut>();
  if (last !== undefined) {
    // The last side is the one that the others are cut off from: the largest, or else the leader's.
    const listed = [...cluster.nodes.keys()];
    const sides = unsorted
      .map((side) => listed.filter((uuid) => side.includes(uuid)))
      .toSorted((a, b) => a.length - b.length || Number(a.some(leads)) - Number(b.some(leads)));
    const partition = reportedPartition(cluster);
    const remark = (partition && commitText(partition, cluster)) || undefined;
    const members = sides.slice(0, -1).flat();
    found.set(PARTITION, { ...findingSince(last), effect: "no-vote", sides, members, remark });
  }

  for (const cut of single) {
    const { from, to } = cut;
    const key = linkKey(from, to);
    if (found.has(key) && !leads(from)) continue;
    const link = { members: [to], others: [from], links: [{ from, to }] };
    found.set(key, { ...findingSince(cut), ...link, effect: "risk", isReportedCut: true });
  }

  return found;
}

function findingSince({ at, beganUnseen }: KnownCut): Omit<Cut, "members"> {
  return { ...FINDING_DEFAULTS, kind: "unreachable", from: at, began: changeBy(at, !beganUnseen) };
}

function isSamePartition(a: Sides = [], b: Sides = []): boolean {
  return a.length === b.length && !separatesMore(a, b) && !separatesMore(b, a);
}
