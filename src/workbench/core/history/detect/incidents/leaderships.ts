/** Records who led from when to when. A leader that is cut off or has no majority doesn't count. */
import { type Instant, instant, extended } from "#viewer/core/base/index.ts";
import {
  type ClusterUpdate,
  LATE_ROLE_MS,
  awaitsRole,
  lastCallOf,
  uuidOfChange,
  wasNeverHeard,
} from "./incident-detector.ts";
import {
  type ClusterChange,
  type ClusterNode,
  type HigherTerm,
  isSilentLeader,
  isUnreachable,
  seesOnlyMinority,
  silentSince,
  isDoubted,
} from "#viewer/core/cluster/index.ts";
import { STAGGER_MS, originTraits, followsLeader } from "#viewer/core/protocol/index.ts";

export interface Leadership {
  readonly uuid: string;
  readonly term?: number;
  readonly begin: Instant;
  /** Absent while it is ongoing. */
  readonly end?: Instant;
  /** The node may have led earlier. */
  readonly beganUnseen?: true;
  /** The node may have led longer: the source lost sight of it. */
  readonly cutOff?: true;
  /** The leadership may have ended earlier: the source noticed late that the leader was gone. */
  readonly endedUnseen?: true;
  /** The node led before, and has had no other role or term since: nobody elected it now. */
  readonly hasReturned?: true;
  /** This is the same reign as the last one, which the source had only lost sight of. */
  readonly continues?: true;
  /** The node was reported as down at its end, and nothing was missed before the next leader. */
  readonly wentDown?: true;
  /** The node was taken for silent before the end, but only its calls had ended. */
  readonly hadRested?: true;
  /** A list ended it, and the node has not been heard since. Or it proved `silent` from `end` on. */
  readonly demotion?: "unheard" | "silent";
  /** The reply with a higher term that ended it. */
  readonly deposedBy?: HigherTerm;
}

/** The most leaderships in memory; the oldest is dropped first. */
export const LEADERSHIPS_LIMIT = 10_000;

/** Whether a node's role is hearsay from a member that may only have lost sight of it. */
function mayLeadOn(
  node: ClusterNode | undefined,
  { viewingMember }: ClusterUpdate["members"],
): boolean {
  if (node?.inferred.hearsay !== undefined) return node.inferred.hearsay.kind !== "heard";
  return node !== undefined && viewingMember !== undefined && viewingMember !== node.uuid;
}

export class Leaderships {
  /** How many leaderships began with an election, or were seen for the first time. */
  elected = 0;
  readonly #ended: Leadership[] = [];
  readonly #open = new Map<string, Leadership>();
  /**
   * The nodes that have led and were not seen to step down, each with its term. If one is seen
   * leading that term again, it was only out of sight, and has won no new election.
   */
  readonly #unresigned = new Map<string, number | undefined>();
  /** The nodes that claimed to lead when they were first seen, and have had no majority yet. */
  readonly #foundClaiming = new Set<string>();
  /** The last follower that sent a leader's messages before it reported that role, and when. */
  #awaited: { readonly uuid: string | undefined; readonly at: Instant } | undefined;
  /** The last demoted leader that ended its silence, and when. */
  #heard: { readonly uuid: string; readonly at: Instant } | undefined;
  /** Whether the source was lost or silent just before this update. */
  #wasBlind = false;
  #list: readonly Leadership[] | undefined;

  /** All leaderships, sorted by `end`. Ongoing ones come last. It is the same list until an update. */
  get list(): readonly Leadership[] {
    this.#list ??= [...this.#ended, ...this.#open.values()];
    return this.#list;
  }

  get count(): number {
    return this.#ended.length + this.#open.size;
  }

  get leaders(): readonly string[] {
    return [...this.#open.keys()];
  }

  update(update: ClusterUpdate): void {
    const { members, changes } = update;
    this.#list = undefined;
    for (const change of changes) this.#noteRole(change, members);
    const awaited = changes.find(awaitsRole);
    if (awaited !== undefined) this.#awaited = { uuid: awaited.after?.uuid, at: awaited.at };

    const hasMajority = members.assessment.majority !== "no" && !seesOnlyMinority(members.counts);
    const canLead = hasMajority || members.isFollowersView;
    for (const leadership of this.#open.values()) this.#review(leadership, update, canLead);
    for (const change of changes) {
      if (leavesLastLeaderBehind(change)) this.#confirmEnd(uuidOfChange(change));
      if (change.ledUntil !== undefined) this.#prolong(uuidOfChange(change), change.ledUntil);
      this.#noteDemotion(change);
    }

    for (const uuid of canLead ? members.leaders : []) {
      if (!this.#open.has(uuid) && !this.#isOldClaim(uuid, update)) this.#begin(uuid, update);
    }

    this.#wasBlind = false;
  }

  /** A leader that asks for votes has ended its reign, even if that was out of one daemon's sight. */
  noteCandidate(uuid: string): void {
    if (!this.#open.has(uuid)) this.#unresigned.delete(uuid);
  }

  /** Ends all leaderships because the connection was lost, or silent. */
  cutOff(at: Instant): void {
    this.#list = undefined;
    const last = this.#ended.pop();
    if (last !== undefined) {
      const { wentDown: _, ...rest } = last;
      this.#ended.push(rest);
    }
    for (const leadership of this.#open.values()) {
      this.#end({ ...leadership, end: instant(Math.max(at, leadership.begin)), cutOff: true });
    }
    this.#wasBlind = true;
  }

  /** Notes a node that is seen to step down, or that claims to lead when it is first seen. */
  #noteRole({ before, after }: ClusterChange, members: ClusterUpdate["members"]): void {
    if (after?.role === "leader") {
      if ((before?.role ?? "unknown") === "unknown") this.#foundClaiming.add(after.uuid);
      return;
    }

    const uuid = before?.uuid ?? "";
    this.#foundClaiming.delete(uuid);
    if (after?.role !== "unknown" && !mayLeadOn(after, members)) this.#unresigned.delete(uuid);
  }

  /** Ends an ongoing leadership if it is over, and fills in its term once that is reported. */
  #review(leadership: Leadership, update: ClusterUpdate, canLead: boolean): void {
    const { uuid } = leadership;
    const { members } = update;
    const end = instant(Math.max(leadership.begin, lastCallOf(uuid, update) ?? update.at));
    const node = members.get(uuid);
    const term = node?.raft?.term;
    if (this.#wasOnlyListed(leadership, update)) {
      this.#open.delete(uuid);
    } else if (node?.inferred.hearsay !== undefined) {
      this.#end({
        ...leadership,
        end: instant(Math.max(leadership.begin, node.inferred.hearsay.since)),
        ...(node.inferred.hearsay.kind !== "heard" && { cutOff: true }),
      });
    } else if (node?.isInactive === true) {
      this.#end(
        extended(leadership, {
          end,
          wentDown: true,
          ...(node.isFirstSight && end === update.at && { endedUnseen: true }),
        }),
      );
    } else if (node?.inferred.deposedBy !== undefined && !members.leaders.has(uuid)) {
      this.#end({
        ...leadership,
        end: instant(Math.max(leadership.begin, node.inferred.deposedBy.at)),
        deposedBy: node.inferred.deposedBy,
      });
    } else if (node?.inferred.absence !== undefined) {
      // A silence that nothing dates is counted from now, or from the rival's win.
      const { since } = node.inferred.absence;
      const rivals = [...this.#open.values()].filter((each) => each !== leadership);
      const isUndated = since === update.at || rivals.some(({ begin }) => begin === since);

      this.#end({
        ...leadership,
        end: instant(Math.max(leadership.begin, since)),
        cutOff: true,
        ...(isUndated && { endedUnseen: true }),
      });
    } else if (!members.leaders.has(uuid)) {
      this.#end(extended(leadership, node?.role === "unknown" ? { end, cutOff: true } : { end }));
    } else if (!canLead) {
      // If only another node's view says that the majority is gone, the leader may lead on unseen:
      // that node may be the one that is cut off.
      const isHearsay = (members.exporter ?? uuid) !== uuid || seesOnlyMinority(members.counts);
      this.#end({ ...leadership, end, ...(isHearsay && { cutOff: true }) });
    } else if (term !== undefined && leadership.term === undefined) {
      this.#open.set(uuid, { ...leadership, term });
      this.#unresigned.set(uuid, term);
    } else if (term !== undefined && term !== leadership.term) {
      this.#end({ ...leadership, end });
    }
  }

  /** Whether it was found beside its successor, and proves to have been silent all along. */
  #wasOnlyListed({ uuid, begin, beganUnseen }: Leadership, { changes }: ClusterUpdate): boolean {
    if (!beganUnseen || !changes.some((each) => each.after?.uuid === uuid && wasNeverHeard(each))) {
      return false;
    }
    return [...this.#open.values()].some((each) => each.uuid !== uuid && each.begin === begin);
  }

  #begin(uuid: string, update: ClusterUpdate): void {
    const { at, members } = update;
    const lastTerm = this.#unresigned.get(uuid);
    const term = members.get(uuid)?.raft?.term ?? lastTerm;
    const hasReturned =
      (this.#unresigned.has(uuid) && term === (lastTerm ?? term)) || this.#hasThawed(uuid, update);
    const continues = hasReturned && this.#continuesLast(uuid, update);
    const beganUnseen = this.#mayHaveLedEarlier(uuid, hasReturned, update);

    this.#open.set(uuid, {
      uuid,
      ...(continues && { continues }),
      ...(term !== undefined && { term }),
      begin: at,
      ...(beganUnseen && { beganUnseen }),
      ...(hasReturned && { hasReturned }),
    });

    // A successor ends the reigns that were only out of sight.
    for (const other of this.#unresigned.keys()) {
      if (mayLeadOn(members.get(other), members)) this.#unresigned.delete(other);
    }

    this.#unresigned.set(uuid, term);
    this.#foundClaiming.delete(uuid);
    if (!hasReturned) this.elected += 1;
  }

  /** A silent leader that a list has demoted knows nothing of that, and wakes up beside its successor. */
  #hasThawed(uuid: string, { at, changes }: ClusterUpdate): boolean {
    const before = findNodeBefore(uuid, changes);
    if (!followsLeader(before?.role) || this.#open.size === 0) return false;
    if (before.isInactive) return !before.raft && this.#ended.some((each) => each.uuid === uuid);

    const hasJustSent = this.#heard?.uuid === uuid && at - this.#heard.at <= LATE_ROLE_MS;
    return hasJustSent || silentSince(before) !== undefined;
  }

  /** Whether a leader that has returned led all along, and the source had only lost sight of it. */
  #continuesLast(uuid: string, { members, changes, origin }: ClusterUpdate): boolean {
    const previous = this.#ended.at(-1);
    if (previous?.uuid !== uuid) return false;

    const node = members.get(uuid);
    const isFromLocalViews =
      members.viewingMember !== undefined ||
      members.exporter === uuid ||
      node?.inferred.view !== undefined;
    if (isFromLocalViews) return true;

    // Nobody is elected twice in a term, so its own report of the same term proves one reign.
    // A bridge asks the members, and passes their reports on.
    const { hasMemberReports, isBridge } = originTraits(origin);
    const term = node?.raft?.term;
    const isSameTerm = term !== undefined && term === this.#unresigned.get(uuid);
    if (!isSameTerm || !(hasMemberReports || isBridge) || this.#wasBlind) return false;

    return (
      previous.cutOff === true || findNodeBefore(uuid, changes)?.inferred.absence !== undefined
    );
  }

  /** Whether a new leader may have led before this update, without being seen to. */
  #mayHaveLedEarlier(
    uuid: string,
    hasReturned: boolean,
    { at, changes, origin }: ClusterUpdate,
  ): boolean {
    if (hasReturned && this.#wasBlind) return true;
    if (findNodeBefore(uuid, changes)?.isStale === true) return true;

    // A node that claimed to lead when first seen, and only now has a majority, wasn't elected now.
    const promotion = findPromotion(uuid, changes);
    if (promotion === undefined) return !hasReturned && this.#foundClaiming.has(uuid);

    const { before, after } = promotion;
    // In merged local views, a role without a term was only another member's word.
    const wasHearsay =
      origin?.witnesses !== undefined && !before?.raft && after?.raft !== undefined;
    const wasUnknown =
      before === undefined ||
      before.role === "unknown" ||
      after?.isFirstSight === true ||
      wasHearsay;
    return wasUnknown && !this.#wasInSight(uuid, before, at);
  }

  /** Whether we would have seen this node lead, although its role was unknown. */
  #wasInSight(uuid: string, before: ClusterNode | undefined, at: Instant): boolean {
    // A deposed leader has no known role, but goes on reporting.
    if (before?.inferred.deposedBy !== undefined && !isUnreachable(before)) return true;
    return this.#awaited?.uuid === uuid && at - this.#awaited.at <= LATE_ROLE_MS;
  }

  /**
   * Whether a claim to lead is out of date: the node has led this term before, and its successor
   * leads by now. It begins no second reign.
   */
  #isOldClaim(uuid: string, { members }: ClusterUpdate): boolean {
    const termOf = (each: string): number | undefined => members.get(each)?.raft?.term;
    const term = termOf(uuid);
    if (term === undefined) return false;
    const isSucceeded = [...members.leaders].some((each) => (termOf(each) ?? 0) > term);
    return isSucceeded && this.#ended.findLast((each) => each.uuid === uuid)?.term === term;
  }

  /**
   * Marks the end of the last leadership as certain, now that the majority is known to have gone on
   * without that leader.
   */
  #confirmEnd(uuid: string): void {
    const last = this.#ended.at(-1);
    if (last?.uuid !== uuid) return;
    const { cutOff: _, ...rest } = last;
    this.#ended[this.#ended.length - 1] = rest;
  }

  /** Takes back the early end of a leadership whose leader only seemed silent. */
  #prolong(uuid: string, end: Instant): void {
    const index = this.#ended.findLastIndex((each) => each.uuid === uuid);
    const last = this.#ended[index];
    if (last === undefined) return;
    const { cutOff: _cutOff, endedUnseen: _unseen, ...rest } = last;
    this.#ended[index] = { ...rest, end, hadRested: true };
  }

  /** Notes what has become known of a leader that is listed as a follower. */
  #noteDemotion({ at, before, after }: ClusterChange): void {
    if (!before || !after || after.isInactive || isSilentLeader(after)) return;
    if (!(before.inferred.isUnheard ?? after.inferred.isUnheard)) return;
    if (before.role === "leader" && after.role === "leader") return;
    if (silentSince(before) !== undefined && !after.inferred.isUnheard) {
      this.#heard = { uuid: after.uuid, at };
    }

    const index = this.#ended.findLastIndex(({ uuid }) => uuid === after.uuid);
    const last = this.#ended[index];
    if (last === undefined || last.demotion === "silent") return;

    const since =
      followsLeader(before.role) && !before.inferred.hearsay ? silentSince(after) : undefined;
    if (since !== undefined) {
      const { hadRested: _, ...rest } = last;
      this.#ended[index] = {
        ...rest,
        end: instant(Math.max(last.begin, since)),
        demotion: "silent",
      };
    } else {
      const { demotion: _, ...rest } = last;
      this.#ended[index] = after.inferred.isUnheard ? { ...rest, demotion: "unheard" } : rest;
    }
  }

  #end(leadership: Leadership): void {
    this.#open.delete(leadership.uuid);
    if (this.#open.size > 0 && wasMomentaryReturn(leadership)) return;

    this.#ended.push(leadership);
    if (this.#ended.length > LEADERSHIPS_LIMIT) this.#ended.shift();
  }
}

/**
 * Whether a leader came back only to give way, as after a freeze. Without a term, only that shows
 * that its claim was out of date.
 */
function wasMomentaryReturn({ hasReturned, term, begin, end = begin }: Leadership): boolean {
  return hasReturned === true && term === undefined && end - begin < STAGGER_MS;
}

/** Whether this change shows that the majority has gone on without the last leader. */
function leavesLastLeaderBehind({ before, after }: ClusterChange): boolean {
  const wasLast =
    before !== undefined && (before.inferred.absence?.isLastLeader === true || isDoubted(before));
  return wasLast && after?.inferred.absence?.isLeftBehind === true;
}

/** Finds the change in which a leader got its role. There is none if it had the role already. */
function findPromotion(uuid: string, changes: readonly ClusterChange[]): ClusterChange | undefined {
  return changes.findLast(({ before, after }) => after?.uuid === uuid && before?.role !== "leader");
}

/** Finds a leader as it was before it got its role, or else before its first change. */
function findNodeBefore(uuid: string, changes: readonly ClusterChange[]): ClusterNode | undefined {
  const change = findPromotion(uuid, changes) ?? changes.find(({ after }) => after?.uuid === uuid);
  return change?.before;
}
