/**
 * Decides which of a stream's changes of leader count as churn. Churn is a leader that loses its
 * place although everybody is up and in reach, as with slow disks or a short election timeout.
 *
 * So a change doesn't count if one of these explains it:
 *
 * - The leader handed over.
 * - A member went away or came back at about that time: it stopped, froze, was cut off or left. It
 *   need not be the leader. Without the others a leader steps down, and one that returns with a
 *   higher term deposes it.
 * - The old leader can't follow its successor: it stays silent, doesn't answer, or stores nothing.
 *   One that is back as soon as it is replaced has only stalled, which is how churn looks.
 *
 * A source may notice the cause only after the win. So each change counts at once, and is taken
 * back if its explanation comes within `REVIEW_MS`.
 */
import type { StreamFinding } from "../../problems/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  type KnownNodes,
  isIsolated,
  isLeading,
  isUnreachable,
} from "../../stream/cluster/index.ts";
import { type EventMessage, type Origin, originTraits } from "../../stream/protocol/index.ts";
import { TRANSFER_MS } from "../detect/incidents/incident-detector.ts";
import { Churn, type LeaderChange } from "../detect/findings/churn.ts";
import type { Detector, Moment } from "../detect/findings/findings.ts";

/**
 * In a source that polls, a change of leader this quick counts as a handover. Such sources don't
 * show the handover's own message.
 */
export const HANDOVER_MS = 500;
/** For this long after a member goes away or comes back, the leader's fall is put down to that. */
const AFTERMATH_MS = 10_000;
/** A source notices within this time that a member has gone. A stall is over sooner, too. */
const NOTICED_MS = 5_000;
/** What shows only in replies and indexes takes longer to find. */
const REVIEW_MS = 15_000;
/**
 * The most recent changes, and findings of each detector, that are searched for an explanation.
 * More changes than this within `REVIEW_MS` are churn, whatever else is wrong.
 */
const REVIEWED_LIMIT = 64;

interface Leader {
  readonly uuid: string;
  readonly term: number | undefined;
  /** When it stopped leading. */
  lostAt?: number;
  /** Until this instant, a successor's win counts as a handover from this leader. */
  handsOverUntil?: number;
  /** The first member that was in a later term while this one led, with its newest term. */
  rival?: { readonly uuid: string; readonly since: number; term: number };
}

interface RecentChange extends LeaderChange {
  /** When the former leader stopped leading. */
  readonly lostAt: number;
}

export class LeaderChanges extends Churn implements Detector {
  readonly #witnesses: readonly Detector[];
  #leader: Leader | undefined;
  /** The changes that may yet be explained, oldest first. */
  #recent: readonly RecentChange[] = [];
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
   * `witnesses` are the detectors whose findings can explain a change: those that find a member out
   * of reach or behind. Their `scan` must be called before this detector's.
   */
  constructor(witnesses: readonly Detector[]) {
    super();
    this.#witnesses = witnesses;
  }

  /** Counts a gap in the stream as a disturbance: a member may have frozen or failed unseen. */
  forget(_since: number, until: number): void {
    this.#disturbedAt = until;
  }

  onChange({ at, before, after }: ClusterChange, cluster: KnownNodes): void {
    // Simulations have no churn: their users cause failures and elections on purpose.
    if (originTraits(cluster.origin).isSimulation) return;
    if (before?.isDescribed && isAway(before) !== isAway(after)) {
      this.#onDisturbance(at);
      // Excuse this member's loss of the lead. Nothing was heard of it since it led, so it may have
      // been away all that time.
      if (before.role === "leader" || before.absence !== undefined)
        this.#excuse(({ former }) => former === before.uuid, at, REVIEW_MS);
    }
    if (after === undefined) return;
    const led = before !== undefined && isLeading(before);
    if (isLeading(after)) {
      const isReElected =
        after.uuid === this.#leader?.uuid && after.raft?.term !== this.#leader.term;
      if (!led || isReElected) this.#onLeader(after, at, cluster);
      return;
    }
    if (led && !originTraits(cluster.origin).isDirect)
      this.#onHandover(after.uuid, at, HANDOVER_MS);
    this.#onOther(after, at);
  }

  onSent({ source, details }: EventMessage, at: number): void {
    if (details === "timeout-now") this.#onHandover(source, at, TRANSFER_MS);
  }

  scan({ cluster, at }: Moment): void {
    if (this.#isNewCluster(cluster)) this.#forgetCluster(cluster);
    const misses = missesOf(cluster.origin);
    if (misses !== this.#misses) this.#onDisturbance(at);
    this.#misses = misses;
    if (this.#recent.length > 0) {
      this.#recent = this.#recent.filter(({ begin }) => at - begin <= REVIEW_MS);
      const found = this.#witnesses.flatMap(({ findings }) => findings.slice(-REVIEWED_LIMIT));
      const isExplained = (change: RecentChange): boolean =>
        staysSilent(change, cluster, at) || found.some((each) => isAboutFormer(each, change));
      this.#excuse(isExplained, at, REVIEW_MS);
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
    const { lostAt = at, handsOverUntil = -Infinity, rival } = last;
    if (at <= handsOverUntil || isAway(nodes.get(last.uuid))) return;
    if (this.#disturbedAt >= lostAt - AFTERMATH_MS) return;
    // Don't count it if a rival was in a later term long before the leader fell. In reach, the
    // rival would have deposed the leader at once, so it must have been cut off.
    if (rival && lostAt - rival.since >= NOTICED_MS && rival.term <= (term ?? 0)) return;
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
    if (uuid === leader.uuid) leader.lostAt ??= at;
    else if (term > (leader.term ?? Infinity)) {
      leader.rival ??= { uuid, since: at, term };
      if (leader.rival.uuid === uuid) leader.rival.term = term;
    }
  }

  /**
   * Notes a handover by this leader. It explains a win within `withinMs`, even one reported
   * earlier.
   */
  #onHandover(uuid: string, at: number, withinMs: number): void {
    const leader = this.#leader;
    if (leader?.uuid === uuid)
      leader.handsOverUntil = Math.max(leader.handsOverUntil ?? at, at + withinMs);
    else this.#excuse(({ former }) => former === uuid, at, Math.min(withinMs, NOTICED_MS));
  }

  #onDisturbance(at: number): void {
    this.#disturbedAt = at;
    this.#excuse(() => true, at, NOTICED_MS);
  }

  /** Takes back the changes of the last `withinMs` that are explained. */
  #excuse(isExplained: (change: RecentChange) => boolean, at: number, withinMs: number): void {
    const excused = this.#recent.filter((each) => at - each.begin <= withinMs && isExplained(each));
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
 * stalled; `staysSilent` judges that later.
 */
function isAway(node: ClusterNode | undefined): boolean {
  if (node === undefined || node.isInactive || isIsolated(node)) return true;
  return isUnreachable(node) && !node.flags.includes("silent");
}

function missesOf(origin: Origin | undefined): string {
  const links = origin?.reach?.flatMap(({ from, misses }) => misses.map((to) => `${from} ${to}`));
  return links?.toSorted().join("\n") ?? "";
}

function staysSilent({ former, begin }: RecentChange, { nodes }: KnownNodes, at: number): boolean {
  return at - begin >= NOTICED_MS && nodes.get(former)?.absence !== undefined;
}

/**
 * Whether the finding explains the change: at about that time the former leader was out of reach or
 * behind, or too few members answered it.
 */
function isAboutFormer(finding: StreamFinding, { former, begin, lostAt }: RecentChange): boolean {
  const { kind, members, others = [], from, until = Infinity } = finding;
  const concerned = kind === "no-majority" ? others : members;
  return concerned.includes(former) && from <= begin + NOTICED_MS && until >= lostAt - NOTICED_MS;
}
