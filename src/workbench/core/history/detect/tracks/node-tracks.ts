/** Each node's status and term over time, who led, and the times without a connection. */
import { type Instant, compareNames, entryOf } from "#viewer/core/base/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  type NodeStatus,
  isCutOff,
  nameOf,
  statusOf,
  isMember,
} from "#viewer/core/cluster/index.ts";
import { Track } from "./track.ts";

/**
 * The rank of each status on the timeline. If several share a pixel, the lowest number is drawn.
 */
const PRIORITIES: Readonly<Record<Exclude<NodeStatus, "ghost">, number>> = {
  leader: 0,
  inactive: 1,
  candidate: 2,
  "pre-candidate": 3,
  unknown: 4,
  follower: 5,
};

/**
 * The statuses in that order. A track stores a status as its index in this list, called its code.
 */
export const STATUS_BY_PRIORITY = (Object.keys(PRIORITIES) as (keyof typeof PRIORITIES)[]).toSorted(
  (a, b) => PRIORITIES[a] - PRIORITIES[b],
);
/** The code of a node that is not in the cluster. */
export const ABSENT: number = STATUS_BY_PRIORITY.length;
/** The code of a node that only events have named, and that takes no part in Raft. */
export const GHOST = ABSENT + 1;
/** Added to the code of a node that is cut off. */
export const CUT_OFF = GHOST + 1;
/** The codes of the `leadership` track. If several share a pixel, the lowest is drawn. */
export const LEADERS = { none: 2, one: 1, several: 0 } as const;

const LEADER = STATUS_BY_PRIORITY.indexOf("leader");
const UNKNOWN = STATUS_BY_PRIORITY.indexOf("unknown");

/** The code of the status alone. */
export function withoutCutOff(code: number): number {
  return code % CUT_OFF;
}

export function isMemberCode(code: number): boolean {
  return code >= 0 && withoutCutOff(code) < ABSENT;
}

export function statusCodeOf(node: ClusterNode | undefined): number {
  if (node === undefined) return ABSENT;
  const status = statusOf(node);
  if (status === "ghost") return isMember(node) ? UNKNOWN : GHOST;
  return STATUS_BY_PRIORITY.indexOf(status) + (isCutOff(node) ? CUT_OFF : 0);
}

export interface NodeTrack {
  readonly uuid: string;
  /** The node's latest name, safe to display. */
  name: string;
  /** The node's status over time. While it leads, the segment's fact is its term. */
  readonly track: Track<number | undefined>;
  /** The terms that it reported, in any role. */
  readonly terms: Track<number>;
  /** Its last claim to lead, however short it was. */
  lastClaim?: { readonly term: number | undefined };
}

/** A time without a connection. */
export interface ObservationGap {
  readonly begin: Instant;
  /** Absent while it lasts. */
  readonly end?: Instant;
}

export class NodeTracks {
  readonly nodes = new Map<string, NodeTrack>();
  /** How many nodes led over time. While exactly one does, the segment's fact is its uuid. */
  readonly leadership = new Track<string | undefined>();
  gaps: readonly ObservationGap[] = [];
  /** Grows with every change. */
  version = 0;
  /** Whether any node has reported a term. */
  hasTerms = false;
  #byName: readonly NodeTrack[] | undefined;

  get byName(): readonly NodeTrack[] {
    this.#byName ??= [...this.nodes.values()].toSorted(
      (a, b) => compareNames(a.name, b.name) || (a.uuid < b.uuid ? -1 : 1),
    );
    return this.#byName;
  }

  /** The last term that the node had reported by then. */
  termAt(uuid: string, at: number): number | undefined {
    const terms = this.nodes.get(uuid)?.terms;
    return terms?.factOf(terms.indexAt(at));
  }

  change({ at, before, after }: ClusterChange): void {
    const node = after ?? before;
    if (node === undefined) return;

    const { uuid } = node;
    const known = entryOf(this.nodes, uuid, (): NodeTrack => ({
      uuid,
      name: "",
      track: new Track(),
      terms: new Track(),
    }));
    if (known.name === "" || before?.commonName !== after?.commonName) this.rename(node);
    const { track, terms } = known;
    const reported = after?.raft?.term;
    if (reported !== undefined) {
      terms.add(at, 0, reported);
      this.hasTerms = true;
    }

    if (after?.role === "leader") known.lastClaim = { term: reported };
    this.version += 1;

    // A term alone does not confirm the role that the node had on an earlier connection.
    if (before?.isDescribed === true && after?.isStale === true) return;
    const code = statusCodeOf(after);
    const term = withoutCutOff(code) === LEADER ? reported : undefined;
    const last = track.length - 1;

    // A leader's term may arrive after its role.
    if (track.codeOf(last) === code && track.factOf(last) === undefined) {
      track.replaceLastFact(term);
    } else {
      track.add(at, code, term);
    }
  }

  rename(node: ClusterNode): void {
    const known = this.nodes.get(node.uuid);
    if (known === undefined || known.name === nameOf(node)) return;
    // Keep the name of a removed member, even if a late message brings it back as a nameless ghost.
    if (!node.isDescribed && known.name !== "") return;
    known.name = nameOf(node);
    this.#byName = undefined;
    this.version += 1;
  }

  setLeaders(at: Instant, [sole, second]: readonly string[]): void {
    if (sole === undefined && this.leadership.length === 0) return;
    if (sole === undefined) {
      this.leadership.add(at, LEADERS.none, undefined);
    } else if (second === undefined) {
      this.leadership.add(at, LEADERS.one, sole, this.#leadsInOtherTerm(sole, at));
    } else {
      this.leadership.add(at, LEADERS.several, undefined);
    }
    this.version += 1;
  }

  /**
   * Whether a leader has another term than when the segment before began, as after a gap in which it
   * was elected again or the cluster restarted.
   */
  #leadsInOtherTerm(uuid: string, at: Instant): boolean {
    const track = this.nodes.get(uuid)?.track;
    const began = this.leadership.beginOf(this.leadership.lastBefore(at, 0));
    const [before, now] = [began, at].map((each) => track?.factOf(track.indexAt(each)));
    return before !== undefined && now !== undefined && before !== now;
  }

  /**
   * Marks all members as unknown while the source was silent, and restores their statuses after it.
   */
  silence(begin: Instant, end: Instant): void {
    const last = [...this.nodes.values()].map(({ track }) => {
      const index = track.length - 1;
      return { track, code: track.codeOf(index), term: track.factOf(index) };
    });
    // Begin 1 ms after the last message, so that its changes are not overwritten.
    this.#markUnknown(Math.min(end, begin + 1) as Instant);
    for (const { track, code, term } of last) track.add(end, code, term);
  }

  /**
   * Begins or ends a gap. On a new connection, every member is unknown until it is reported again.
   */
  connection(at: Instant, isOpen: boolean): void {
    const last = this.gaps.at(-1);
    const isBlind = last !== undefined && last.end === undefined;
    if (isOpen) this.#markUnknown(at);
    if (isOpen && isBlind) {
      this.gaps = [...this.gaps.slice(0, -1), { ...last, end: at }];
    } else if (!isOpen && !isBlind) {
      this.gaps = [...this.gaps, { begin: at }];
    }
    this.version += 1;
  }

  forgetBefore(from: Instant): void {
    this.leadership.forgetBefore(from);
    this.gaps = this.gaps.filter(({ end = Infinity }) => end > from);

    for (const { uuid, track, terms } of this.nodes.values()) {
      track.forgetBefore(from);
      terms.forgetBefore(from);
      if (track.length > 1 || track.codeOf(0) !== ABSENT) continue;
      this.nodes.delete(uuid);
      this.#byName = undefined;
    }

    this.version += 1;
  }

  #markUnknown(at: Instant): void {
    for (const { track } of this.nodes.values()) {
      const last = track.length - 1;
      if (isMemberCode(track.codeOf(last))) {
        track.add(Math.max(at, track.beginOf(last)), UNKNOWN, undefined);
      }
    }
    this.setLeaders(at, []);
  }
}
