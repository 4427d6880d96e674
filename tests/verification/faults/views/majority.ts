/** Whether the watched streams show that a majority answers the leader, as exit code 0 requires. */
import { keptStep } from "./steps.ts";
import type { Second } from "./view-run.ts";
import type { Watch } from "./watches.ts";

/** Replies that are this old still justify a 0, and those that are this new demand it. */
const LATELY_MS = { may: 10_000, must: 2_500 };

/** The leader's own stream has messages of a majority that can only be replies, up to now. */
export function showsMajority(watch: Watch, { at, leader: name }: Second): boolean {
  const leader = watch.hosts.find((host) => host.name === name);
  if (leader === undefined) return false;

  const reign = watch.run.reigns.findLast((each) => each.name === name && each.from <= at);
  const until = at * 1_000;
  const from = Math.max(watch.from, (reign?.from ?? 0) * 1_000);
  const lately = { from: until - LATELY_MS.must, until };

  return isMajorityWith(
    leader.name,
    watch,
    (member) =>
      keptStep(member, leader, { from, until }) &&
      leader.timesOf(member, leader.name, lately).length > 0,
  );
}

/** Shortly before the watch's `end`, a stream has a new commit, or a majority's messages to the leader. */
export function mayShowMajority(leader: string, watch: Watch, end: number): boolean {
  const lately = { from: watch.from + end - LATELY_MS.may, until: watch.from + end };
  const commitAt = (at: number): number =>
    Math.max(
      0,
      ...watch.hosts.flatMap((host) => host.nodesAt(at).map(({ raft }) => raft?.commitIndex ?? 0)),
    );
  if (commitAt(lately.until) > commitAt(Math.max(watch.from, lately.from))) return true;

  return isMajorityWith(leader, watch, (member) =>
    watch.hosts.some((host) => host.timesOf(member, leader, lately).length > 0),
  );
}

function isMajorityWith(
  leader: string,
  { run }: Watch,
  answers: (member: string) => boolean,
): boolean {
  const counted = run.hosts.filter(({ name }) => name === leader || answers(name));
  return 2 * counted.length > run.hosts.length;
}
