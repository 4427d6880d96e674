/** What the watched streams could and could not show at one second. Every excuse rests on this. */
import type { HostRecord, Span } from "./host-record.ts";
import { keptStep } from "./steps.ts";
import { type Second, victimsOf } from "./view-run.ts";
import { type Watch, isLate } from "./watches.ts";

export interface Evidence {
  /** The leader is watched, or every host is. */
  readonly seesAll: boolean;
  /** Nothing has arrived anywhere, so the streams look like a simple mock's. */
  readonly isTakenAtWord: boolean;
  readonly hasNoEvents: boolean;
  /** No watched stream has had an event for 5 s, so the answer is of that earlier time. */
  readonly isQuiet: boolean;
  /** Each watched host calls itself a follower, and names a leader. */
  readonly claimsToFollow: boolean;
  /** Only followers are watched, and one still has a leader on its side of any cut. */
  readonly hasItsLeader: boolean;
  /** Only followers are watched, and one calls a member `inactive` that can't deny it. */
  readonly hasHearsay: boolean;
  /** The members that take no part, and those of them of which no watched stream shows that. */
  readonly out: readonly string[];
  readonly hidden: readonly string[];
  /** Those called `leader` by their own stream or, if that is not watched, by another. */
  readonly calledLeader: readonly string[];
}

/** Traffic is regular if each half of the last 5 s has some. */
const HALF_MS = 2_500;

export function evidenceAt(watch: Watch, second: Second): Evidence {
  const { run, hosts } = watch;
  const { leader, claimToLead, takePart, running } = second;
  const now = second.at * 1_000;
  const soFar = { from: watch.from, until: now };
  const members = run.hosts.map(({ name }) => name);
  const hostOf = (member: string): HostRecord | undefined =>
    hosts.find(({ name }) => name === member);
  const sideOf = (member: string): boolean =>
    victimsOf("cut", run.schedule, second.at).includes(member);
  const live = hosts.filter(({ name }) => running.includes(name));
  const seesAll = hosts.length === members.length || hosts.some(({ name }) => name === leader);
  const out = members.filter((member) => !(leader ? takePart : running).includes(member));
  const isCalled = (member: string, word: string): boolean =>
    hostOf(member)?.calls(member, word, now) ?? hosts.some((host) => host.calls(member, word, now));
  const follows = ({ name }: HostRecord): boolean =>
    !claimToLead.includes(name) &&
    claimToLead.some((claimant) => sideOf(claimant) === sideOf(name));

  return {
    seesAll,
    isTakenAtWord: !hosts.some((host) => host.hasArrivals(soFar)),
    hasNoEvents: !hosts.some((host) => host.hasEvents(soFar)),
    isQuiet: !hosts.some((host) => host.hasEvents({ from: now - 2 * HALF_MS, until: now })),
    claimsToFollow: hosts.every(
      (host) =>
        host.calls(host.name, "follower", now) &&
        members.some((member) => host.calls(member, "leader", now)),
    ),
    hasItsLeader: !seesAll && live.some(follows),
    hasHearsay: !seesAll && members.some((member) => isCalled(member, "inactive")),
    out,
    hidden: out.filter(
      (member) => !othersShow(member, live, second) && !showsItself(hostOf(member), watch, second),
    ),
    calledLeader: members.filter((member) => isCalled(member, "leader")),
  };
}

/**
 * Whether a sound cluster could have sent the same: the members that are `out` are only not heard,
 * and nothing that has reached the leader in this reign need be an answer.
 */
export function couldBeSound(out: readonly string[], watch: Watch, second: Second): boolean {
  const { run, hosts } = watch;
  const hostOf = (member: string | null): HostRecord | undefined =>
    hosts.find(({ name }) => name === member);
  const leader = hostOf(second.leader);
  if (leader === undefined || out.length === 0) return false;

  const reign = run.reigns.findLast(({ name, from }) => name === leader.name && from <= second.at);
  const span = { from: Math.max(watch.from, (reign?.from ?? 0) * 1_000), until: second.at * 1_000 };
  const isSaid = (member: string): boolean =>
    leader.calls(member, "inactive", span.until) || showsItself(hostOf(member), watch, second);

  return !out.some(isSaid) && !run.hosts.some(({ name }) => keptStep(name, leader, span));
}

/** The member is called `inactive`, or the leader keeps hearing others and not it. */
function othersShow(member: string, live: readonly HostRecord[], second: Second): boolean {
  const now = second.at * 1_000;
  const leader = live.find(({ name }) => name === second.leader);
  if (leader === undefined) return live.some((host) => host.calls(member, "inactive", now));
  return (
    leader.calls(member, "inactive", now) || isRegular(now, (span) => leader.hasArrivals(span))
  );
}

/** Its own stream says that it follows nobody, has closed, or is quiet while others go on. */
function showsItself(own: HostRecord | undefined, watch: Watch, second: Second): boolean {
  if (own === undefined) return false;
  const now = second.at * 1_000;
  const runs = second.running.includes(own.name);

  // A late viewer never learns whose exporter it is that doesn't answer.
  if (!runs && isLate(watch)) return false;
  // A deposed leader's claim shows nothing, unless a rival's side is watched too.
  if (watch.hosts.length === 1 && own.calls(own.name, "leader", now)) return false;
  if (!own.calls(own.name, "follower", now)) return true;

  const reportsArrivals = own.hasArrivals({ from: watch.from, until: now });
  return watch.hosts
    .filter(
      ({ name }) => second.takePart.includes(name) && (reportsArrivals || name !== second.leader),
    )
    .some((host) => isRegular(now, (span) => host.hasRaftEvents(span)));
}

function isRegular(now: number, hasSome: (span: Span) => boolean): boolean {
  return [now - HALF_MS, now].every((until) => hasSome({ from: until - HALF_MS, until }));
}
