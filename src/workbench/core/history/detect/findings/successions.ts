/**
 * Follows a stream's changes of leader, and what happens around them. It decides nothing: it asks
 * the `Excuses` that it is given. A source may notice a cause only after the win, so a change
 * counts as churn at once, and is taken back if news within `LATE_EXCUSE_MS` excuses it.
 */
import type { StreamFinding } from "../../../problems/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  type KnownNodes,
  isIsolated,
  isLeading,
  isUnreachable,
} from "#viewer/core/cluster/index.ts";
import { type EventMessage, type Origin, originTraits } from "#viewer/core/protocol/index.ts";
import { Churn, type LeaderChange } from "./churn.ts";
import type { Detector, Moment } from "./findings.ts";

/** What shows only in replies and indexes takes this long to find. */
const LATE_EXCUSE_MS = 15_000;
/**
 * The most recent changes, and findings of each detector, that are searched for an explanation.
 * More changes than this within `LATE_EXCUSE_MS` are churn, whatever else is wrong.
 */
const REVIEWED_LIMIT = 64;

interface Leader {
  readonly uuid: string;
  readonly term: number | undefined;
  /** When it stopped leading. */
  lostAt?: number;
  /** When it last asked another member to take over. */
  askedAt?: number;
  /** When a source that polls last showed it giving up the lead. */
  polledOutAt?: number;
  /** The first member that was in a later term while this one led, with its newest term. */
  rival?: { readonly uuid: string; readonly since: number; term: number };
}

export interface Succession extends LeaderChange {
  /** When the former leader stopped leading. */
  readonly lostAt: number;
}

/** What is known at the moment when another member begins to lead. */
export interface Win {
  readonly at: number;
  readonly term: number | undefined;
  readonly former: Readonly<Leader>;
  readonly lostAt: number;
  readonly isFormerAway: boolean;
  /** When a member last went away or came back. */
  readonly disturbedAt: number;
}

/** What is observed after a win. A disturbance has its member as it was before, if it is about one. */
export type News = { readonly at: number } & (
  | { readonly type: "asked" | "polled out"; readonly uuid: string }
  | { readonly type: "disturbance"; readonly member: ClusterNode | undefined }
  | {
      readonly type: "scan";
      readonly nodes: KnownNodes["nodes"];
      readonly findings: readonly StreamFinding[];
    }
);

export interface Excuses {
  atWin(win: Win): boolean;
  later(change: Succession, news: News): boolean;
}

export class Successions extends Churn implements Detector {
  readonly #excuses: Excuses;
  readonly #detectors: readonly Detector[];
  #leader: Leader | undefined;
  /** The changes that may yet be explained, oldest first. */
  #recent: readonly Succession[] = [];
  /** When a member last went away or came back. */
  #disturbedAt = -Infinity;
  /** The links that exporters reported as cut at the last scan, as one text for comparing. */
  #misses = "";
  /**
   * The new and the former leader of the last change that counted. If both are gone, another
   * cluster has taken this one's place.
   */
  #members: readonly string[] = [];

  /**
   * The findings of `detectors` are passed on as news. They are those that find a member out
   * of reach or behind. Their `scan` must be called before this detector's.
   */
  constructor(excuses: Excuses, detectors: readonly Detector[]) {
    super();
    this.#excuses = excuses;
    this.#detectors = detectors;
  }

  /** Counts a gap in the stream as a disturbance: a member may have frozen or failed unseen. */
  forget(_since: number, until: number): void {
    this.#disturbedAt = until;
  }

  onChange({ at, before, after }: ClusterChange, cluster: KnownNodes): void {
    // Simulations have no churn: their users cause failures and elections on purpose.
    if (originTraits(cluster.origin).isSimulation) return;
    if (before?.isDescribed && isAway(before) !== isAway(after)) this.#onDisturbance(at, before);
    if (after === undefined) return;

    const led = before !== undefined && isLeading(before);
    if (isLeading(after)) {
      const isReElected =
        after.uuid === this.#leader?.uuid && after.raft?.term !== this.#leader.term;
      if (!led || isReElected) this.#onLeader(after, at, cluster);
      return;
    }

    if (led && !originTraits(cluster.origin).isDirect) {
      this.#onHandover("polled out", after.uuid, at);
    }

    this.#onOther(after, at);
  }

  onSent({ source, details }: EventMessage, at: number): void {
    if (details === "timeout-now") this.#onHandover("asked", source, at);
  }

  scan({ cluster, at }: Moment): void {
    if (this.#isNewCluster(cluster)) this.#forgetCluster(cluster);
    const misses = missesOf(cluster.origin);
    if (misses !== this.#misses) this.#onDisturbance(at);
    this.#misses = misses;

    if (this.#recent.length > 0) {
      this.#recent = this.#recent.filter(({ begin }) => at - begin <= LATE_EXCUSE_MS);
      const found = this.#detectors.flatMap(({ findings }) => findings.slice(-REVIEWED_LIMIT));
      this.#reconsider({ type: "scan", at, nodes: cluster.nodes, findings: found });
    }

    this.advance(at);
  }

  /** Handles a node that begins to lead, and counts the change of leader unless it is explained. */
  #onLeader({ uuid, raft }: ClusterNode, at: number, { nodes }: KnownNodes): void {
    const last = this.#leader;
    const term = raft?.term;

    // Ignore a leader of an older term that comes back and has yet to step down.
    if (uuid !== last?.uuid && (term ?? Infinity) < (last?.term ?? 0)) return;
    this.#leader = { uuid, term };
    if (last === undefined || last.uuid === uuid) return;

    const { lostAt = at } = last;
    const isFormerAway = isAway(nodes.get(last.uuid));

    const win: Win = {
      at,
      term,
      former: last,
      lostAt,
      isFormerAway,
      disturbedAt: this.#disturbedAt,
    };
    if (this.#excuses.atWin(win)) return;

    const change = { begin: at, uuid, former: last.uuid, lostAt };
    this.#recent = [...this.#recent.slice(1 - REVIEWED_LIMIT), change];
    this.#members = [uuid, last.uuid];
    this.add(change);
  }

  /** Handles a change of a node that doesn't lead: it may be the fallen leader, or a rival. */
  #onOther({ uuid, raft }: ClusterNode, at: number): void {
    const leader = this.#leader;
    const term = raft?.term ?? 0;
    if (leader === undefined) return;
    if (uuid === leader.uuid) {
      leader.lostAt ??= at;
    } else if (term > (leader.term ?? Infinity)) {
      leader.rival ??= { uuid, since: at, term };
      if (leader.rival.uuid === uuid) leader.rival.term = term;
    }
  }

  /** Notes a sign that this member gives up the lead. Its successor may be known already. */
  #onHandover(type: "asked" | "polled out", uuid: string, at: number): void {
    const leader = this.#leader;
    if (leader?.uuid !== uuid) {
      this.#reconsider({ type, uuid, at });
    } else if (type === "asked") {
      leader.askedAt = Math.max(leader.askedAt ?? at, at);
    } else {
      leader.polledOutAt = Math.max(leader.polledOutAt ?? at, at);
    }
  }

  #onDisturbance(at: number, member?: ClusterNode): void {
    this.#disturbedAt = at;
    this.#reconsider({ type: "disturbance", at, member });
  }

  /** Takes back the recent changes that this news excuses. */
  #reconsider(news: News): void {
    const excused = this.#recent.filter(
      (each) => news.at - each.begin <= LATE_EXCUSE_MS && this.#excuses.later(each, news),
    );
    if (excused.length === 0) return;
    this.#recent = this.#recent.filter((each) => !excused.includes(each));
    this.remove(excused);
  }

  /**
   * Whether another cluster has replaced this one: the last two leaders are no longer members, or
   * all terms have gone back, which never happens in one cluster.
   */
  #isNewCluster({ nodes }: KnownNodes): boolean {
    const { uuid = "", term = 0 } = this.#leader ?? {};
    if (this.#members.length > 0 && !this.#members.some((each) => nodes.has(each))) return true;
    if ((nodes.get(uuid)?.raft?.term ?? 0) >= term) return false;
    const terms = [...nodes.values()].flatMap(({ raft }) => raft?.term ?? []);
    return terms.length > 0 && terms.every((each) => each < term);
  }

  #forgetCluster({ nodes }: KnownNodes): void {
    const leader = [...nodes.values()].find(isLeading);
    this.#leader = leader && { uuid: leader.uuid, term: leader.raft?.term };
    this.#recent = [];
    this.#members = [];
    this.startAnew();
  }
}

/**
 * Whether the node has left, is down or is out of reach. A node that is only silent may just have
 * stalled.
 */
function isAway(node: ClusterNode | undefined): boolean {
  if (node === undefined || node.isInactive || isIsolated(node)) return true;
  return isUnreachable(node) && !node.flags.includes("silent");
}

function missesOf(origin: Origin | undefined): string {
  const links = origin?.reach?.flatMap(({ from, misses }) => misses.map((to) => `${from} ${to}`));
  return links?.toSorted().join("\n") ?? "";
}
