/** Derives the events that must have happened between two polls. Each one names its evidence. */
import type { EventMessage } from "#viewer/core/protocol/index.ts";
import type { ClusterFacts, MemberFacts, TrafficCounters } from "./cluster-facts.ts";
import { deriveVotes } from "./derive-votes.ts";
import { derivedEvent, increaseOf, membersById } from "./derived-event.ts";

/**
 * The events in the order in which they must have happened. A vote request from an unknown sender
 * has an empty `source`.
 */
export function deriveEvents(before: ClusterFacts, now: ClusterFacts): readonly EventMessage[] {
  const leaders = findSteadyLeaders(before, now);
  const events = [
    ...deriveVotes(before, now),
    ...leaders.flatMap(({ leader, was }) => {
      if (leader.progress !== undefined) return sentBy(leader, was, now.at);
      // With `contact`, `deriveContact` reports the same entries.
      return leader.contact === undefined ? receivedFrom(leader, before, now) : [];
    }),
    ...leaders.flatMap(({ leader, was }) => deriveContact(leader, was, now.at)),
    ...deriveTraffic(before, now),
  ];
  if (events.length === 0) return events;

  // Counters still name members that have left.
  const known = new Set(["", ...now.members.map(({ id }) => id)]);
  return events.filter(
    ({ source, target }) => known.has(source) && known.has(target) && source !== target,
  );
}

/**
 * The members that led in the same term at both polls. A new leader is skipped, because its
 * progress also rises as it learns what the others already have.
 */
function findSteadyLeaders(before: ClusterFacts, now: ClusterFacts) {
  const earlier = membersById(before.members);
  return now.members.flatMap((leader) => {
    const was = earlier.get(leader.id);
    const isSame = was?.role === "leader" && leader.role === "leader" && was.term === leader.term;
    return isSame ? [{ leader, was }] : [];
  });
}

/**
 * Derives an append for each follower whose log grew, since only the leader can cause that. No
 * reply is derived, because it may not have arrived.
 */
function receivedFrom(
  { id: source, term }: MemberFacts,
  before: ClusterFacts,
  now: ClusterFacts,
): readonly EventMessage[] {
  if (term === undefined) return [];
  const earlier = membersById(before.members);

  return now.members.flatMap((member) => {
    const { id: target, lastLogIndex: lastIndex } = member;
    const was = earlier.get(target);
    const isFollowing = [member, was].every(
      (facts) => facts?.role === "follower" && facts.term === term && facts.silent === undefined,
    );
    const entries = increaseOf(was?.lastLogIndex, lastIndex);
    if (!isFollowing || entries === 0) return [];

    const fields = { term, entries, lastIndex };
    const from = "the member's log grew, which takes entries or a snapshot from the leader";
    return [derivedEvent({ source, target, details: "append-entries", from, ts: now.at, fields })];
  });
}

function sentBy(leader: MemberFacts, was: MemberFacts, ts: number): readonly EventMessage[] {
  const { id: source, term } = leader;
  return [...(leader.progress ?? [])].flatMap(([target, { match }]) => {
    const entries = increaseOf(was.progress?.get(target)?.match, match);
    if (target === source || entries === 0) return [];
    const common = { from: "what the leader knows of the member's log (match)", ts };
    const sent = { source, target, fields: { term, entries, lastIndex: match } };
    const reply = { source: target, target: source, fields: { term, matchIndex: match } };
    return [
      derivedEvent({ ...common, ...sent, details: "append-entries" }),
      derivedEvent({ ...common, ...reply, details: "append-entries-reply" }),
    ];
  });
}

/** Each new contact means a heartbeat and its reply, or entries if something was written. */
function deriveContact(leader: MemberFacts, was: MemberFacts, ts: number): readonly EventMessage[] {
  if (leader.silent !== undefined) return [];
  return [...(leader.contact ?? [])].flatMap(([id, { at, writes }]) => {
    const last = was.contact?.get(id);
    if (increaseOf(last?.at, at) === 0) return [];

    // `sentBy` reports these entries, with their number.
    if (increaseOf(was.progress?.get(id)?.match, leader.progress?.get(id)?.match) > 0) return [];
    const details = increaseOf(last?.writes, writes) > 0 ? "append-entries" : "heartbeat";
    const from = "when the leader last heard from the member";
    const { term } = leader;
    const common = { from, ts, fields: term === undefined ? {} : { term } };

    return [
      derivedEvent({ ...common, source: leader.id, target: id, details }),
      derivedEvent({ ...common, source: id, target: leader.id, details: `${details}-reply` }),
    ];
  });
}

/** Derives messages between a leader and the others from its counters of bytes and snapshots. */
function deriveTraffic(before: ClusterFacts, now: ClusterFacts): readonly EventMessage[] {
  const earlier = membersById(before.members);
  return now.members.flatMap((leader) => {
    const last = earlier.get(leader.id)?.traffic;
    const read = leader.traffic;
    if (leader.role !== "leader" || leader.silent !== undefined) return [];
    if (read === undefined || last === undefined || read.at <= last.at) return [];

    const counted = { leader, last, read };
    return [
      ...snapshots(counted),
      ...bytesOf(counted, "sentBytes"),
      ...bytesOf(counted, "receivedBytes"),
    ];
  });
}

interface CounterReadings {
  readonly leader: MemberFacts;
  readonly last: TrafficCounters;
  readonly read: TrafficCounters;
}

/**
 * The event name for all traffic of a connection, where heartbeats and entries can't be told apart.
 */
const ROUTE = "route-traffic";

function bytesOf(
  { leader, last, read }: CounterReadings,
  counter: "sentBytes" | "receivedBytes",
): readonly EventMessage[] {
  const isSent = counter === "sentBytes";
  const isRoute = read.includesOtherTraffic === true;
  const from = `the leader's counter of bytes${isRoute ? " for the whole route" : ""}`;

  return [...(read[counter] ?? [])].flatMap(([id, count]) => {
    const bytes = increaseOf(last[counter]?.get(id), count);
    if (bytes === 0) return [];
    const entries = increaseOf(last.progress?.get(id)?.match, read.progress?.get(id)?.match);
    const kind = `${entries > 0 ? "append-entries" : "heartbeat"}${isSent ? "" : "-reply"}`;
    const [source, target] = isSent ? [leader.id, id] : [id, leader.id];
    const fields = { bytes, withinMs: read.at - last.at };
    const details = isRoute ? ROUTE : kind;
    return [derivedEvent({ source, target, details, from, ts: read.at, fields })];
  });
}

function snapshots({ leader, last, read }: CounterReadings): readonly EventMessage[] {
  return [...(read.snapshotsSent ?? [])].flatMap(([id, count]) => {
    // The counter appears with the first snapshot.
    const number = increaseOf(last.snapshotsSent?.get(id) ?? 0, count);
    const ends = { source: leader.id, target: id, details: "install-snapshot" };
    const from = "the leader's counter of snapshots";
    if (number === 0) return [];
    return [derivedEvent({ ...ends, from, ts: read.at, fields: { snapshots: number } })];
  });
}
