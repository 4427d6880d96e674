/**
 * Works out from several local views who follows each leader, and who is *apart* from it: up, but
 * out of contact. The result is the merged stream's `origin.reach`, in which the detectors find
 * silent members and partitions.
 *
 * For example, a leads and b follows it, while c has been a candidate for some seconds. The
 * leader's entry is `{ from: a, hears: [a, b], misses: [c] }`. If c's stream shows that it still
 * runs, c gets an entry too, with the members that it may reach. Those are its side of the
 * partition.
 */
import { type Reach, STAGGER_MS, followsLeader } from "#viewer/core/protocol/index.ts";
import type { LocalView } from "./local-view.ts";

export interface Leader {
  readonly uuid: string;
  readonly since: number;
  /** Absent if only its followers' exporters are connected. */
  readonly view: LocalView | undefined;
}

/** Libraries call a peer inactive for a moment while they renew its connection. */
const RENEWAL_MS = 1_000;

export class LeaderReach {
  /** Since when each member has been missed by every leader. */
  #apartSince = new Map<string, number>();

  /** Undefined while no leader misses any of `members`, which are those that are up. */
  reachAt(
    at: number,
    leaders: readonly Leader[],
    views: readonly LocalView[],
    members: readonly string[],
  ): readonly Reach[] | undefined {
    const ofLeaders = leaders.map((leader): Reach => {
      const others = members.filter((uuid) => uuid !== leader.uuid);
      const misses = others.filter((uuid) => isMissed(uuid, leader, views, at));
      const followers = others.filter(
        (uuid) => !misses.includes(uuid) && follows(uuid, leader, views, at),
      );

      // A member that follows another leader is not apart from this one while its messages arrive.
      const reached = views.filter(
        (each) =>
          (each.followed ?? leader.uuid) !== leader.uuid &&
          others.includes(each.own) &&
          at - each.heardAt(leader.uuid) < STAGGER_MS,
      );

      return {
        from: leader.uuid,
        hears: [leader.uuid, ...followers, ...reached.map(({ own }) => own)],
        misses,
      };
    });

    const missed = views.filter(
      ({ own }) => ofLeaders.length > 0 && ofLeaders.every(({ misses }) => misses.includes(own)),
    );
    this.#apartSince = new Map(missed.map(({ own }) => [own, this.#apartSince.get(own) ?? at]));
    if (ofLeaders.every(({ misses }) => misses.length === 0)) return undefined;

    // A member that is missed may be frozen. It is a side of a partition only if it is seen to run.
    const ledSince = Math.min(...leaders.map(({ since }) => since));
    const apart = missed.filter((each) => isSeenToRun(each, ledSince, at));
    const running = [...ofLeaders.flatMap(({ hears }) => hears), ...apart.map(({ own }) => own)];

    const sides = apart.map((view): Reach => {
      const hears = running.filter((uuid) => this.#mayReach(view, uuid, views, leaders));
      return { from: view.own, hears, misses: [] };
    });

    return [...ofLeaders, ...sides];
  }

  /** Whether a member that is apart may still reach another. Only evidence separates the two. */
  #mayReach(
    view: LocalView,
    uuid: string,
    views: readonly LocalView[],
    leaders: readonly Leader[],
  ): boolean {
    const { own } = view;
    if (uuid === own || view.reportsInactive(uuid)) return uuid === own;

    const other = views.find((each) => each.own === uuid);
    if (other?.reportsInactive(own)) return false;
    if (!views.some(({ hasRegularArrivals }) => hasRegularArrivals)) return true;

    const contactAt = Math.max(view.heardAt(uuid), other?.heardAt(own) ?? -Infinity);
    const since = (this.#apartSince.get(own) ?? 0) - STAGGER_MS;

    // A follower has tried nobody but its leader.
    if (view.followed !== undefined || contactAt > since) return true;
    if (other !== undefined && this.#apartSince.has(uuid)) {
      return !hasExchanged(view, uuid, since) || !hasExchanged(other, own, since);
    }

    // Nor has one that has lost its leader, until it is seen to call another follower in vain. Where no
    // stream shows what is sent, only a candidate is known to have called.
    if (!views.some(({ hasSent }) => hasSent)) {
      return followsLeader(view.role) && !leaders.some((leader) => leader.uuid === uuid);
    }
    return views.every((each) => each.role === "leader" || !hasExchanged(view, each.own, since));
  }
}

/** Whether the view's daemon has sent a message to this member, or got one from it. */
function hasExchanged({ peers }: LocalView, uuid: string, since: number): boolean {
  return (peers.get(uuid)?.exchanges.lastAt ?? -Infinity) > since;
}

/** A member that has been quiet since before the last election may have frozen, whatever its role. */
function isSeenToRun(view: LocalView, ledSince: number, at: number): boolean {
  const { role, followed, lastActiveAt, hasSent } = view;
  if ((!followsLeader(role) && !hasSent) || at - lastActiveAt < STAGGER_MS) return true;
  return followed === undefined && lastActiveAt >= ledSince;
}

/** Whether the member follows this leader: it says so, or else messages pass between the two. */
function follows(uuid: string, leader: Leader, views: readonly LocalView[], at: number): boolean {
  const member = views.find(({ own }) => own === uuid);
  if (
    member?.peers.get(leader.uuid)?.exchanges.hasStopped(at, STAGGER_MS) &&
    member.hasRegularArrivals
  ) {
    return false;
  }

  if (member?.followed !== undefined || member?.role === "leader") {
    return member.followed === leader.uuid;
  }

  return leader.view?.hears(uuid, at) === true || member?.hears(leader.uuid, at) === true;
}

/** Whether the leader's stream or the member's own shows that the member doesn't take part. */
function isMissed(uuid: string, leader: Leader, views: readonly LocalView[], at: number): boolean {
  const member = views.find(({ own }) => own === uuid);
  const leadersReport = leader.view?.peers.get(uuid);

  // A new leader's `inactive` may date from its time as a follower.
  const isOutdated = at - Math.max(leader.since, leadersReport?.heardAt ?? 0) < STAGGER_MS;
  if (
    leadersReport?.state.isInactive &&
    !isOutdated &&
    at - leadersReport.changedAt >= RENEWAL_MS
  ) {
    return true;
  }

  if (leader.view?.failureDetector.statusOf(uuid, leader.uuid).kind === "unresponsive") return true;
  if (member === undefined) return false;

  return (
    hasLeft(member, leader, at) ||
    (!leader.view?.hears(uuid, at) && isLeftOut(member, leader, views))
  );
}

/** Whether a member says itself that it doesn't follow this leader. */
function hasLeft(member: LocalView, leader: Leader, at: number): boolean {
  const peer = member.peers.get(leader.uuid);
  if (peer === undefined || member.followed === leader.uuid) return false;
  const namesNoLeader = followsLeader(member.role) && member.followed === undefined;
  if (namesNoLeader && (!member.namesLeaders || member.hears(leader.uuid, at))) return false;
  const leftAt = peer.arrivals.hasStopped(at, STAGGER_MS) ? peer.arrivals.lastAt : peer.leftAt;
  return at - Math.max(leftAt, leader.since, member.firstAt) >= STAGGER_MS;
}

/** Whether the leader is missing from a member's stream, while other streams show that it goes on. */
function isLeftOut(
  member: LocalView,
  { uuid, since, view }: Leader,
  views: readonly LocalView[],
): boolean {
  const peer = member.peers.get(uuid);
  if (peer === undefined) return false;

  // A member that begins to follow has heard the leader, even if its stream leaves that message out.
  const joinedAt = member.followed === uuid ? peer.changedAt : member.firstAt;
  const lastAt = Math.max(peer.exchanges.lastAt, since, joinedAt);

  // Another follower may pass on clients' requests. Expect only what this one used to send too.
  const intervals = views
    .flatMap((each) => (each.followed === uuid && each.peers.get(uuid)) || [])
    .flatMap(({ arrivals, sent }) =>
      arrivals.usualInterval === undefined ? sent.sharedWith(peer.sent) : arrivals,
    );

  // What the leader sends is no measure for a stream that shows only what its own member sends.
  if (view !== undefined && peer.arrivals.usualInterval !== undefined) intervals.push(view.traffic);
  const timeoutMs = Math.max(...intervals.map((each) => each.timeoutMs()));

  return intervals.some(
    (each) =>
      each.usualInterval !== undefined &&
      each.lastAt - Math.max(lastAt, each.steadySince) >= timeoutMs,
  );
}
