/** Finds the members that are out of reach, alone or as one side of a partition. */
import { changeBetween, changeBy } from "../../problems/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  type Cluster,
  hasSameStatus,
  isUnreachable,
  isTakingPart,
  seesOnlyMinority,
} from "../../stream/cluster/index.ts";
import type { Instant } from "../../base/index.ts";
import {
  SPLIT_NODES_LIMIT,
  areOnOtherSides,
  commitText,
  splitAt,
} from "../../stream/splits/index.ts";
import type { EventLog } from "../../stream/event-log/index.ts";
import type { Observer } from "../../stream/observer/index.ts";
import { type EventMessage, isReply, originTraits } from "../../stream/protocol/index.ts";
import { type Detector, Findings, type Moment, FINDING_DEFAULTS } from "./findings.ts";

const LATE_LIMIT = 10_000;
/**
 * How long a link must stay cut before it is a finding. Exporters lose and regain their peers one
 * by one, so a partition looks like a few cut links as it begins and ends.
 */
export const LINK_MS = 2_500;
/** The search for a partition reads the event log, so it runs only once in this time. */
const SEARCH_MS = 1_000;
const SPLIT = "split";

/** Collects the times in which a member was frozen or cut off, as far as the source can tell. */
export class UnreachableMembers extends Findings<"unreachable"> implements Detector {
  /** The crashes that may have happened long before they were reported, each as "instant uuid". */
  readonly lateDeaths = new Set<string>();
  /** The restarts that may have happened long before they were reported, each as "instant uuid". */
  readonly lateReturns = new Set<string>();
  /** The uuid of the member whose exporter we watch. It may be the one that is cut off. */
  #viewer: string | undefined;

  onChange({ at, before, after, isPast }: ClusterChange): void {
    const uuid = (after ?? before)?.uuid ?? "";
    const isLate = after?.isFirstSight === true && after.changedAt === at;
    if (isLate && after.isInactive && this.lateDeaths.size < LATE_LIMIT)
      this.lateDeaths.add(`${at} ${uuid}`);
    const isBack = before?.isInactive === true && after?.isInactive === false;
    if (isPast && isBack && this.lateReturns.size < LATE_LIMIT)
      this.lateReturns.add(`${at} ${uuid}`);
    if (after?.isExporter === true) this.#viewer = uuid;
    if (after === undefined || !isUnreachable(after) || after.isInactive)
      return this.end(uuid, at, isPast && { ended: changeBy(at) });
    if (this.open.has(uuid) || after.absence === undefined) return;
    const { since: from, isLastLeader } = after.absence;
    const isSilent = after.flags.includes("silent");
    const wasSeen = before?.isStale === false;
    this.put(uuid, {
      ...FINDING_DEFAULTS,
      kind: "unreachable",
      // This is only a risk: the member may still vote, on the other side of a partition.
      effect: "risk",
      detail: isSilent ? "no messages" : "no reports",
      members: [uuid],
      // A first `state` may name its exporter only after this node.
      // Among merged witnesses it is we who miss the member, not the watched one.
      others: wasSeen && !after.view && this.#viewer !== undefined ? [this.#viewer] : [],
      from,
      began: changeBy(from, wasSeen && !isLate),
      wasLeader: isLastLeader,
      ...(isSilent && { lastSigns: [{ member: uuid, at: from }] }),
    });
  }
}

/** Collects the times in which the watched member reached too few others for a majority. */
export class MinorityViews extends Findings<"no-majority"> implements Detector {
  #since: number | undefined;

  scan({ cluster: { counts, nodes }, at }: Moment): void {
    const viewer = seesOnlyMinority(counts) && [...nodes.values()].find((node) => node.isExporter);
    this.#since = viewer ? (this.#since ?? at) : undefined;
    const from = this.#since;
    if (!viewer || from === undefined) return this.end("", at);
    if (at - from < LINK_MS) return;
    const about = { members: [], others: [viewer.uuid], from, began: changeBy(from) };
    this.put("", {
      ...FINDING_DEFAULTS,
      kind: "no-majority",
      effect: "risk",
      detail: "out of reach",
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
    if (this.#since.size === 0 || outcome !== "delivered" || !isReply(details)) return;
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
    // Whom a leader misses among witnesses is a matter for the health rule.
    for (const { from, misses } of (origin?.witnesses ? undefined : origin?.reach) ?? []) {
      // A leader's links aren't judged in an exporter's replayed past, which leaves out the
      // replies.
      const leads = roleOf(from) === "leader" && origin?.abridged !== true;
      for (const to of leads || follows(from) ? misses.filter(follows) : []) {
        // Skip the links across a partition: `Splits` reports those as one problem.
        if (areOnOtherSides(origin, from, to)) continue;
        const key = linkKey(from, to);
        const begin = this.#since.get(key) ?? at;
        since.set(key, begin);
        if (leads) this.#ofLeaders.add(key);
        if (this.open.has(key) || at - begin < LINK_MS) continue;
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

function linkKey(a: string, b: string): string {
  return JSON.stringify([a, b].toSorted());
}

/** Collects the partitions that the graph would show, as findings. */
export class Splits extends Findings<"unreachable"> implements Detector {
  readonly #observer: Observer;
  readonly #eventLog: EventLog;
  #searchAt = -Infinity;
  /** When the open partition was first found. */
  #foundAt = 0;
  /** Since when members have been cut off that the open finding doesn't name yet. */
  #grownAt: number | undefined;

  constructor(observer: Observer, eventLog: EventLog) {
    super();
    this.#observer = observer;
    this.#eventLog = eventLog;
  }

  onChange({ at, before, after }: ClusterChange): void {
    if (this.hasOpen && before && after && !hasSameStatus(before, after)) this.#searchAt = at;
  }

  scan({ cluster: { origin, nodes }, at }: Moment): void {
    // The search is throttled unless the exporters say whom they reach, which makes it cheap.
    const hasReach = origin?.reach !== undefined;
    if (nodes.size > SPLIT_NODES_LIMIT || (at < this.#searchAt && !hasReach)) return;
    this.#searchAt = hasReach ? at : SEARCH_MS * (Math.floor(at / SEARCH_MS) + 1);
    this.search(this.#observer.cluster, at);
  }

  /** Looks for a partition now, however recent the last search is. */
  search(cluster: Cluster, at: Instant): void {
    // Log files show too few messages to find a partition in.
    if (originTraits(cluster.origin).isLogs) return;
    const open = this.open.get(SPLIT);
    const split = splitAt(this.#eventLog, cluster, at, open === undefined);
    // A split ends on evidence: when a member that was apart takes part again, or stops.
    const apart = open?.members.flatMap((uuid) => cluster.nodes.get(uuid) ?? []) ?? [];
    const isOut = (node: ClusterNode): boolean => !node.isInactive && isTakingPart(node) !== "yes";
    if (split === undefined && apart.length > 0 && apart.every(isOut)) return;
    // Keep the partition open just after an exporter's replayed past: live messages need a moment
    // to confirm it.
    const isUnconfirmed = at - (cluster.abridgedUntil ?? -Infinity) < LINK_MS;
    if (split === undefined && isUnconfirmed && cluster.origin?.reach !== undefined) return;
    const sorted = split?.sides.toSorted((a, b) => a.voters - b.voters) ?? [];
    const listed = split ? [...cluster.nodes.keys()] : [];
    const sides = sorted.map(({ members }) => listed.filter((uuid) => members.includes(uuid)));
    const members = sides.slice(0, -1).flat();
    // Members that are cut off later begin a new finding, since they were fine until then. That
    // waits for `LINK_MS`, because members seem to change sides for a moment while a partition
    // heals.
    const overlaps = open?.members.some((uuid) => members.includes(uuid)) === true;
    const hasGrown =
      overlaps &&
      at - this.#foundAt > 2 * LINK_MS &&
      members.some((uuid) => !open.members.includes(uuid));
    this.#grownAt = hasGrown ? (this.#grownAt ?? at) : undefined;
    if (this.#grownAt !== undefined && at - this.#grownAt < LINK_MS) return;
    const same = overlaps && !hasGrown ? open : undefined;
    if (same === undefined) {
      // Mark the end as unknown if another partition takes this one's place, or if only the
      // replayed past that showed it is over. Neither shows that it has healed.
      const known = open?.sides?.flat().flatMap((uuid) => cluster.nodes.get(uuid) ?? []) ?? [];
      const mayLast = split !== undefined || (isUnconfirmed && known.some(isOut));
      const until = this.#grownAt ?? at;
      // In or just after a replayed past, the partition may have healed earlier than it shows.
      const isLate = isUnconfirmed || cluster.origin?.abridged === true;
      const ended = mayLast ? changeBetween(until, Infinity) : isLate && changeBy(until);
      this.end(SPLIT, until, { remark: undefined, ...(ended && { ended }) });
      this.#foundAt = at;
      this.#grownAt = undefined;
    }
    // Keep the finding as it is if the sides have only lost a member that stopped or fell silent.
    if (split === undefined || sides.flat().length < (same?.sides?.flat().length ?? 0)) return;
    const from = same?.from ?? Math.max(split.since, this.ended.at(-1)?.until ?? 0);
    this.put(SPLIT, {
      ...FINDING_DEFAULTS,
      kind: "unreachable",
      members,
      sides,
      effect: sorted.at(-1)?.standing === undefined ? "risk" : "no-vote",
      from,
      began: same ? same.began : changeBy(from, !split.beganUnseen),
      remark: commitText(split, cluster) || undefined,
      confidence: ["reported", "losses", "reach"].includes(split.evidence) ? "proven" : "probable",
    });
  }

  readonly wasSplitOff = (uuid: string, at: Instant): boolean =>
    this.findings.some(
      ({ members, effect, from, until = Infinity }) =>
        effect === "no-vote" && members.includes(uuid) && from <= at && at <= until,
    );
}
