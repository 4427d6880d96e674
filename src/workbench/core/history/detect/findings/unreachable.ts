/** Finds the members that are out of reach and the links that are cut. `partitions.ts` finds whole groups. */
import { changeBetween, changeBy } from "../../../problems/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  type KnownNodes,
  isLeading,
  isUnreachable,
  isTakingPart,
  seesOnlyMinority,
} from "#viewer/core/cluster/index.ts";
import type { Instant } from "#viewer/core/base/index.ts";
import { PARTITION_NODES_LIMIT, areOnOtherSides } from "../../../stream/partitions/index.ts";
import {
  type EventMessage,
  STAGGER_MS,
  readsAsReply,
  originTraits,
} from "#viewer/core/protocol/index.ts";
import { type Detector, Findings, type Moment, FINDING_DEFAULTS } from "./findings.ts";

/** Collects the times in which a member was frozen or cut off, as far as the source can tell. */
export class UnreachableMembers extends Findings<"unreachable"> implements Detector {
  /** The uuid of the member whose exporter we watch. It may be the one that is cut off. */
  #viewer: string | undefined;

  onChange({ at, before, after, isPast }: ClusterChange, { counts, nodes }: KnownNodes): void {
    const uuid = (after ?? before)?.uuid ?? "";
    const isLate = after?.isFirstSight === true && after.changedAt === at;
    if (after?.isExporter === true && uuid !== this.#viewer) this.#watch(uuid, at);
    this.#followReign(before, after);

    // A member that turns out to be down, or of which nothing is known any more, has not returned.
    if (
      after &&
      (after.isInactive || (!isUnreachable(after) && isTakingPart(after) === "unknown"))
    ) {
      return this.end(uuid, at, { ended: changeBetween(at, Infinity) });
    }

    if (after === undefined || !isUnreachable(after)) {
      return this.end(uuid, at, isPast && { ended: changeBy(at) });
    }

    if (this.open.has(uuid) || after.inferred.absence === undefined) return;
    const { since: from, isLastLeader } = after.inferred.absence;
    const isSilent = after.flags.includes("silent");
    const wasSeen = before?.isStale === false;
    const leaders = [...nodes.values()].filter(
      (node) => isLeading(node) || node.inferred.absence?.isLastLeader,
    );

    this.put(uuid, {
      ...FINDING_DEFAULTS,
      kind: "unreachable",
      // This is only a risk: the member may still vote, on the other side of a partition.
      effect: "risk",
      detail: isSilent ? "no messages" : "no reports",
      members: [uuid],
      // A first `state` may name its exporter only after this node.
      // In merged local views it is we who miss the member, not the watched one.
      others: wasSeen && !after.inferred.view && this.#viewer !== undefined ? [this.#viewer] : [],
      from,
      began: changeBy(from, wasSeen && !isLate),
      // One that has a successor only claimed to lead.
      wasLeader: isLastLeader && counts.leaders === 0,
      ledBy: leaders.map((leader) => leader.uuid),
      ...(isSilent && { lastSigns: [{ member: uuid, at: from }] }),
    });
  }

  /** Strikes a leader that is seen to lose its role from the open findings. */
  #followReign(before: ClusterNode | undefined, after: ClusterNode | undefined): void {
    if (before?.role !== "leader" || after?.role === "leader" || after?.inferred.absence) return;
    for (const [uuid, finding] of this.open) {
      this.put(uuid, {
        ...finding,
        ledBy: (finding.ledBy ?? []).filter((each) => each !== before.uuid),
      });
    }
  }

  /** A `state` may name a new exporter only after the members that this one misses. */
  #watch(viewer: string, at: Instant): void {
    this.#viewer = viewer;
    for (const [uuid, finding] of this.open) {
      if (finding.from === at && finding.others?.length === 1) {
        this.put(uuid, { ...finding, others: [viewer] });
      }
    }
  }
}

/** Collects the times in which the watched member, or its leader, reached too few for a majority. */
export class MinorityViews extends Findings<"no-majority"> implements Detector {
  #subject = "";
  #since = 0;

  /** Nothing is claimed of a time in which the source itself was away. */
  forget(at: number): void {
    this.end("", at, { ended: changeBetween(at, Infinity) });
    this.#subject = "";
  }

  scan({ cluster: { counts, nodes, origin }, at }: Moment): void {
    const all = seesOnlyMinority(counts) ? [...nodes.values()] : [];
    const watched = all.find((node) => node.isExporter);

    // If the leader reports, so do its calls: a member that answered it would not be missing.
    const showsCalls = originTraits(origin).includesPeerReports && !origin?.abridged;
    const viewer =
      watched && (all.find((node) => showsCalls && isLeading(node) && node.raft) ?? watched);

    // Another watched member, or another role of it, makes another finding.
    const subject = viewer ? `${viewer.role === "leader"} ${viewer.uuid}` : "";
    if (subject !== this.#subject) {
      // Members that are back in reach may not follow that leader any more.
      const mayLast = viewer !== undefined || this.open.get("")?.detail === "out of reach";
      this.end("", at, mayLast ? { ended: changeBetween(at, Infinity) } : {});
      this.#subject = subject;
      this.#since = at;
    }

    const from = this.#since;
    if (!viewer || at - from < STAGGER_MS) return;

    const about = { members: [], others: [viewer.uuid], from, began: changeBy(from) };
    this.put("", {
      ...FINDING_DEFAULTS,
      kind: "no-majority",
      effect: "risk",
      detail: viewer.role === "leader" ? "out of reach" : "out of sight",
      voters: counts.voters,
      ...about,
    });
  }
}

/**
 * Collects the links that exporters report as cut. Between followers Raft sends nothing, so only
 * exporters notice. A leader's link counts while the stream shows no reply that crosses it.
 */
export class CutLinks extends Findings<"unreachable"> implements Detector {
  /** For each cut link, by `linkKey`: since when nothing is known to have crossed it. */
  #since = new Map<string, number>();
  /** The keys of the cut links that have a leader at one end. */
  readonly #ofLeaders = new Set<string>();

  onSent({ source, target, details, outcome = "delivered" }: EventMessage, at: Instant): void {
    if (this.#since.size === 0 || outcome !== "delivered" || !readsAsReply(details)) return;
    const key = linkKey(source, target);
    if (!this.#ofLeaders.has(key)) return;
    this.#since.set(key, at);
    this.end(key, at);
  }

  scan({ cluster: { origin, nodes }, at }: Moment): void {
    const roleOf = (uuid: string): string | undefined => {
      const node = nodes.get(uuid);
      return node !== undefined && isTakingPart(node) === "yes" ? node.role : undefined;
    };

    const follows = (uuid: string): boolean => (roleOf(uuid) ?? "leader") !== "leader";
    const since = new Map<string, number>();
    this.#ofLeaders.clear();

    // Whom a leader misses in merged local views is a matter for the health rule.
    for (const { from, misses } of (origin?.witnesses ? undefined : origin?.reach) ?? []) {
      // A leader's links aren't judged in an exporter's replayed past, which leaves out the
      // replies.
      const leads = roleOf(from) === "leader" && origin?.abridged !== true;
      for (const to of leads || follows(from) ? misses.filter(follows) : []) {
        // Skip the links across a partition: `PartitionDetector` reports those as one problem.
        if (areOnOtherSides(origin, from, to)) continue;
        const key = linkKey(from, to);
        const begin = this.#since.get(key) ?? at;
        since.set(key, begin);
        if (leads) this.#ofLeaders.add(key);

        // A partition looks like a few cut links as it begins and ends.
        if (this.open.has(key) || at - begin < STAGGER_MS) continue;
        this.put(key, {
          ...FINDING_DEFAULTS,
          kind: "unreachable",
          effect: "risk",
          ...(leads && { detail: "reported" }),
          members: [to],
          others: [from],
          links: [{ from, to }],
          from: begin,
          began: changeBy(begin),
        });
      }
    }

    for (const key of this.open.keys()) if (!since.has(key)) this.end(key, at);
    this.#since = since;
  }
}

/**
 * Collects the links on which a simulation loses every message, while both ends take part. It is for
 * those that list no cuts: the playground, and older recordings of the demo.
 */
export class LosingLinks extends Findings<"unreachable"> implements Detector {
  /** By sender and receiver: when the first and the last of the losses in a row were. */
  readonly #losses = new Map<string, { from: string; to: string; first: number; last: number }>();
  #isSimulation = false;

  onSent({ source: from, target: to, outcome }: EventMessage, at: Instant): void {
    if (!this.#isSimulation || (outcome !== "dropped" && this.#losses.size === 0)) return;
    const key = JSON.stringify([from, to]);
    if (outcome === "dropped") {
      this.#losses.set(key, { from, to, first: this.#losses.get(key)?.first ?? at, last: at });
    } else {
      this.#stop(key);
    }
  }

  scan({ cluster: { origin, nodes }, at }: Moment): void {
    this.#isSimulation =
      originTraits(origin).isSimulation &&
      origin?.cuts === undefined &&
      nodes.size <= PARTITION_NODES_LIMIT;

    for (const [key, { from, to, first, last }] of this.#losses) {
      const areUp = [nodes.get(from), nodes.get(to)].every(
        (node) => node && isTakingPart(node) === "yes",
      );
      if (!areUp || at - last > STAGGER_MS / 2) {
        this.#stop(key);
      } else if (last - first >= STAGGER_MS) {
        const link = { members: [to], others: [from], links: [{ from, to }] };
        this.put(key, {
          ...FINDING_DEFAULTS,
          ...link,
          kind: "unreachable",
          effect: "risk",
          from: first,
          began: changeBy(first),
        });
      }
    }
  }

  #stop(key: string): void {
    const last = this.#losses.get(key)?.last ?? 0;
    this.end(key, last, { ended: changeBetween(last, Infinity) });
    this.#losses.delete(key);
  }
}

export function linkKey(a: string, b: string): string {
  return JSON.stringify([a, b].toSorted());
}
