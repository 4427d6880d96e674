/**
 * Collects the partitions as findings. A partition is its sides: a member that stops changes nothing,
 * and other sides make another partition. Members seem to change sides for a moment while a cut
 * begins or heals, so a change counts only once it has lasted.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import {
  type StreamFinding,
  type When,
  changeBetween,
  changeBy,
  separatesMore,
} from "../../../problems/index.ts";
import {
  type Cluster,
  type ClusterChange,
  hasSameStatus,
  isCutOff,
  isTakingPart,
  isUnreachable,
} from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { SILENCE_MS } from "../../../stream/merge/exporter-stream.ts";
import type { StreamState } from "../../../stream/stream-state/index.ts";
import {
  type EventMessage,
  type Sides,
  LATE_REPORT_MS,
  REACTION_MS,
  STAGGER_MS,
  originTraits,
} from "#viewer/core/protocol/index.ts";
import {
  PARTITION_NODES_LIMIT,
  commitText,
  sidesByReach,
  partitionAt,
} from "../../../stream/partitions/index.ts";
import type { Partition } from "#viewer/core/picture/overlays/index.ts";
import { type Detector, FINDING_DEFAULTS, Findings, type Moment } from "./findings.ts";
import { PartitionSightings } from "./partition-sightings.ts";

/** The search for a partition reads the event log, so it runs only once in this time. */
const SEARCH_MS = 1_000;
/** Reports come one by one, so for this long they may seem to show sides that never were. */
const FLICKER_MS = 500;
const PARTITION = "split";

type PartitionFinding = StreamFinding<"unreachable">;

export class PartitionDetector extends Findings<"unreachable"> implements Detector {
  readonly sightings = new PartitionSightings(SEARCH_MS);
  /** Whether the exporters have ever said whom they reach. */
  knowsReach = false;
  readonly #streamState: StreamState;
  readonly #eventLog: EventLog;
  #searchAt = -Infinity;
  /** The sides that the last search saw, if any, and since when the searches have seen them. */
  #lastSeen: { readonly sides: Sides; readonly from: number } = { sides: [], from: 0 };
  /** When the open partition was first found. */
  #foundAt = 0;
  /** When the exporters last knew of a cut link, and still found all members connected. */
  #connectedAt = -Infinity;
  /** Since when the exporters have known of any cut; infinite while they know of none. */
  #cutSince = Infinity;
  /** Since when the searches have not confirmed it. */
  #doubtedAt: number | undefined;
  /** When each member was last seen again, after it was down or long out of sight. */
  readonly #backAt = new Map<string, number>();
  /** Since when the source has called each member cut off. */
  readonly #cutOffAt = new Map<string, number>();
  /** In merged local views, when each member last sent a message or took a new role. */
  readonly #ranAt = new Map<string, number>();
  /** When two sides last joined, or a member left. */
  #changedAt = 0;

  constructor(streamState: StreamState, eventLog: EventLog) {
    super();
    this.#streamState = streamState;
    this.#eventLog = eventLog;
  }

  onChange({ at, before, after }: ClusterChange): void {
    if (this.hasOpen && before && after && !hasSameStatus(before, after)) this.#searchAt = at;
    if (after === undefined || !isCutOff(after)) {
      this.#cutOffAt.delete(before?.uuid ?? "");
    } else if (before === undefined || !isCutOff(before)) {
      this.#cutOffAt.set(after.uuid, at);
    }

    if (before === undefined) return;
    if (after === undefined) {
      this.#ranAt.delete(before.uuid);
      this.#backAt.delete(before.uuid);
      this.#changedAt = at;
      return;
    }

    if (after.role !== before.role && after.role !== "unknown" && this.#ranAt.has(after.uuid)) {
      this.#ranAt.set(after.uuid, at);
    }

    const isLongGone =
      isUnreachable(before) && at - (before.inferred.absence?.since ?? at) > 2 * STAGGER_MS;
    if (before.isInactive || isLongGone) this.#backAt.set(before.uuid, at);
  }

  onSent({ source }: EventMessage, at: Instant): void {
    if (this.#streamState.known.origin?.witnesses?.own.includes(source)) {
      this.#ranAt.set(source, at);
    }
  }

  scan({ cluster: { origin, nodes, counts }, at }: Moment): void {
    // A simulation says who is cut off.
    if (!this.hasOpen && counts.membersDown === 0 && originTraits(origin).isSimulation) return;
    // The search is throttled unless the exporters say whom they reach, which makes it cheap.
    const hasReach = origin?.reach !== undefined;
    this.knowsReach ||= hasReach;
    this.#cutSince = hasReach ? Math.min(this.#cutSince, at) : Infinity;
    if (nodes.size > PARTITION_NODES_LIMIT || (at < this.#searchAt && !hasReach)) return;
    this.#searchAt = hasReach ? at : SEARCH_MS * (Math.floor(at / SEARCH_MS) + 1);
    this.search(this.#streamState.cluster, at);
  }

  /** Looks for a partition now, however recent the last search is. */
  search(cluster: Cluster, at: Instant): void {
    // Log files show too few messages to find a partition in.
    if (originTraits(cluster.origin).isLogs) return;
    const open = this.open.get(PARTITION);

    // `ReportedCuts` has the partitions of a source that lists its cuts.
    const partition = cluster.cuts
      ? undefined
      : partitionAt(this.#eventLog, cluster, at, open === undefined);
    if (sidesByReach(cluster.origin).length === 1) this.#connectedAt = at;

    if (
      partition === undefined ||
      (partition.evidence !== "reach" && at - this.#connectedAt < STAGGER_MS)
    ) {
      this.#noteSeen([], at);
      this.sightings.note([], at);
      if (open === undefined) {
        this.#retractIfOnlyLink(cluster, at);
      } else {
        this.#reviewEnd(open, cluster, at);
      }
      return;
    }

    const seen = findingOf(partition, cluster, at);
    const sides = partition.sides.map(({ members }) => members);
    if (separatesMore(this.#lastSeen.sides, sides)) this.#changedAt = at;
    this.#noteSeen(sides, at);

    if (open === undefined) {
      this.#begin(seen, at);
    } else {
      this.#compare(open, seen, cluster, at);
    }

    this.sightings.note(
      isPartitionShown(partition, this.open.get(PARTITION)?.sides) ? sides : [],
      at,
    );
  }

  /** Ends the open partition, because nobody will look whether it lasts after `at`. */
  cutOff(at: Instant): void {
    this.#close(at, changeBetween(at, Infinity));
  }

  #noteSeen(sides: Sides, at: Instant): void {
    const isNew = JSON.stringify(sides) !== JSON.stringify(this.#lastSeen.sides);
    if (isNew) this.#lastSeen = { sides, from: at };
  }

  /**
   * In merged local views, the links between followers show only in a round of vote requests, which a
   * stream may leave out. If the next round arrives, and the leader still misses that member, only
   * the leader's link is known to have failed.
   */
  #retractIfOnlyLink({ origin, nodes }: Cluster, at: Instant): void {
    const { from = 0, until = Infinity, members = [] } = this.ended.at(-1) ?? {};
    if (origin?.witnesses === undefined || at - until < STAGGER_MS) return;

    const missed = origin.reach?.flatMap(({ misses }) => misses) ?? [];
    const [connected] = sidesByReach(origin);
    const missesOnlyLeader = (uuid: string): boolean =>
      missed.includes(uuid) &&
      connected?.has(uuid) === true &&
      nodes.get(uuid)?.role === "candidate";
    const isOneRound = this.#cutSince <= from && until - from <= REACTION_MS;
    if (!isOneRound || !members.every(missesOnlyLeader)) return;

    this.ended.pop();
    this.version += 1;
  }

  /** Until when every side was seen to run. One that has fallen silent may be frozen, and in reach. */
  #allRanAt(sides: Sides): number {
    return Math.min(
      ...sides.map((side) => Math.max(...side.map((uuid) => this.#ranAt.get(uuid) ?? Infinity))),
    );
  }

  #begin(seen: PartitionFinding, at: Instant): void {
    if (at - this.#allRanAt(seen.sides ?? []) > 2 * STAGGER_MS) return;
    const last = this.ended.at(-1);
    const { sides = [], until = 0 } = last ?? {};
    const stayedCutOff = (uuid: string): boolean => (this.#cutOffAt.get(uuid) ?? Infinity) < until;

    // The evidence of a partition may lapse for a moment, or while the source reports the cut.
    if (
      last !== undefined &&
      (at - until < STAGGER_MS || seen.members.every(stayedCutOff)) &&
      JSON.stringify(sides) === JSON.stringify(seen.sides)
    ) {
      this.ended.pop();
      this.put(PARTITION, { ...seen, from: last.from, began: last.began });
      return;
    }

    // Silence shows a cut only while both ends are seen to run, and have had time to meet.
    const backAt = (seen.sides ?? []).flat().map((uuid) => this.#backAt.get(uuid) ?? 0);
    const from = Math.max(seen.from, until, this.#changedAt, ...backAt);
    if (seen.confidence === "probable" && from > seen.from && at - from < 2 * STAGGER_MS) return;

    this.#foundAt = this.#lastSeen.from;
    this.#doubtedAt = undefined;
    // If the exporters already knew of a cut, these sides may be as old as that.
    const isExact = from === seen.from && from <= this.#cutSince;
    this.put(PARTITION, isExact ? seen : { ...seen, from, began: changeBy(from) });
  }

  #compare(
    open: PartitionFinding,
    seen: PartitionFinding,
    { nodes, origin }: Cluster,
    at: Instant,
  ): void {
    const before = open.sides ?? [];
    const now = seen.sides ?? [];
    const hasNewCut = separatesMore(now, before);
    const missing = before.flat().filter((uuid) => !now.flat().includes(uuid));

    // A member that is out of sight, unlike one that is down, may have changed sides.
    const hasHealed =
      separatesMore(before, now) ||
      (origin?.reach !== undefined &&
        missing.some((uuid) => nodes.get(uuid)?.inferred.absence !== undefined));
    if (at - this.#foundAt < FLICKER_MS && hasHealed) return this.#begin(seen, at);

    // The sides of one cut may come to light one by one.
    const isSettling =
      !hasHealed && (at - this.#foundAt <= STAGGER_MS || seen.from - open.from <= STAGGER_MS / 2);
    if (isSettling || (!hasNewCut && !hasHealed)) {
      this.#doubtedAt = undefined;
      const confidence = open.confidence === "proven" ? "proven" : seen.confidence;
      const isWhole = missing.length === 0;

      this.put(
        PARTITION,
        isWhole
          ? { ...seen, from: open.from, began: open.began, confidence }
          : { ...open, remark: seen.remark },
      );

      return;
    }

    this.#doubtedAt ??= at;
    // A source that itself says who is cut off is believed sooner than the messages are.
    const isReported = hasHealed && [...nodes.values()].some(isCutOff);
    if (at - this.#doubtedAt < (isReported ? FLICKER_MS : STAGGER_MS)) return;

    const until = hasNewCut
      ? Math.max(open.from, Math.min(seen.from, this.#doubtedAt))
      : this.#doubtedAt;
    this.#close(until, changeBetween(until, Infinity));
    this.#begin(seen, at);
  }

  /** A partition has healed once its sides take part again. Without local views, its end is unknown. */
  #reviewEnd(
    { sides = [], members }: PartitionFinding,
    { nodes, origin, counts, abridgedUntil }: Cluster,
    at: Instant,
  ): void {
    const runningIn = (side: readonly string[]) =>
      side
        .flatMap((uuid) => nodes.get(uuid) ?? [])
        .filter((node) => isCutOff(node) || isTakingPart(node) === "yes");

    const apart = members
      .flatMap((uuid) => nodes.get(uuid) ?? [])
      .filter(({ role, isInactive }) => role !== "unknown" && !isInactive);

    // The source still says that they run, and don't take part.
    if (apart.length > 0 && apart.every((node) => isTakingPart(node) !== "yes")) {
      this.#doubtedAt = undefined;
      return;
    }

    const until = this.#doubtedAt ?? at;
    if (at - until >= STAGGER_MS) return this.#close(until, changeBetween(until, Infinity));

    // Live messages need a moment to confirm what an exporter's past has shown.
    const isAfterPast = at - (abridgedUntil ?? -Infinity) < STAGGER_MS;
    if (isAfterPast && origin?.reach !== undefined) return;

    // When the first message crosses, the members have had no time to answer their leader. Wait a
    // moment for the exporters' word, or each member's silence would become a problem of its own.
    const isHealing = at - until < LATE_REPORT_MS && sidesByReach(origin).length > 1;
    if (!isHealing && sides.every((side) => runningIn(side).length > 0)) {
      // Merged local views show who is apart only while somebody leads.
      const mayLast =
        origin?.witnesses === undefined
          ? origin?.reach !== undefined && sides.flat().length !== counts.membersUp
          : origin.reach !== undefined || counts.leaders === 0;

      const isLate = isAfterPast || origin?.abridged;
      this.#close(
        until,
        mayLast ? changeBetween(until, Infinity) : isLate ? changeBy(until) : undefined,
      );
    } else if (isAfterPast) {
      this.#close(until, changeBetween(until, Infinity));
    } else {
      this.#doubtedAt = until;
    }
  }

  #close(until: number, ended: When | undefined): void {
    // Members notice a change one by one, so sides that were seen only for a moment may never have
    // been.
    const { from = 0, sides = [] } = this.open.get(PARTITION) ?? {};
    const ranAt = this.#allRanAt(sides);
    if (until - from < STAGGER_MS || ranAt < from - FLICKER_MS) this.retract(PARTITION);
    const last = until - ranAt > 2 * STAGGER_MS ? Math.max(ranAt, from + STAGGER_MS) : until;
    const end = last === until ? ended : changeBetween(last, Infinity);
    this.end(PARTITION, last, { remark: undefined, ...(end && { ended: end }) });
    this.#doubtedAt = undefined;
  }
}

/**
 * Exporters' reports lag, and may suggest sides that never were. So those are shown only once a card
 * has `told` them, which takes under half a second.
 */
export function isPartitionShown({ evidence, sides }: Partition, told: Sides | undefined): boolean {
  if (evidence !== "reach") return true;
  const seen = sides.map(({ members }) => members);
  return told !== undefined && !separatesMore(seen, told);
}

function findingOf(partition: Partition, cluster: Cluster, at: Instant): PartitionFinding {
  const leadersIn = (members: readonly string[]): number =>
    members.filter((uuid) => cluster.nodes.get(uuid)?.role === "leader").length;

  // The last side is the one that the others are cut off from: the largest, or else the leader's.
  const sorted = partition.sides.toSorted(
    (a, b) => a.voters - b.voters || leadersIn(a.members) - leadersIn(b.members),
  );
  const listed = [...cluster.nodes.keys()];
  const sides: Sides = sorted.map(({ members }) => listed.filter((uuid) => members.includes(uuid)));

  // Followers send each other nothing, so the last message across may be much older than the cut.
  const from =
    partition.evidence === "reach" && at - partition.since > 2 * STAGGER_MS
      ? at - SILENCE_MS
      : partition.since;

  return {
    kind: "unreachable",
    ...FINDING_DEFAULTS,
    members: sides.slice(0, -1).flat(),
    sides,
    effect: sorted.at(-1)?.share === undefined ? "risk" : "no-vote",
    from,
    began: changeBy(from, !partition.beganUnseen && from === partition.since),
    remark: commitText(partition, cluster) || undefined,
    confidence: ["reported", "losses", "reach"].includes(partition.evidence)
      ? "proven"
      : "probable",
  };
}
