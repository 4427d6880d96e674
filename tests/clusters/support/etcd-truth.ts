/** Compares a picture with etcd's own logs: roles over time, terms, leaders and votes. */
import { Worker } from "node:worker_threads";
import { expect, onTestFinished } from "vitest";
import { isLeading } from "#viewer/core/cluster/index.ts";
import type { EtcdCluster, EtcdNode } from "./etcd.ts";
import type { LoggedVote, Became, RaftLog } from "./etcd-log.ts";
import { NOTICED_MS, type Picture, WITHIN_MS, expectSeenWithin, firstWhere } from "./picture.ts";
import { sleep } from "./servers.ts";
import { IS_TIMED } from "./timed.ts";

export interface TruthReport {
  /** How long after etcd's word each role and term was in the picture, in milliseconds. */
  readonly delays: readonly number[];
}

/** A cluster, what a viewer saw of it, and what it said itself. */
export interface WatchedEtcd {
  readonly etcd: EtcdCluster;
  readonly picture: Picture;
  readonly answers: EtcdAnswers;
  /** When the watching began: what was logged before was not to be seen. */
  readonly since: number;
}

/**
 * Everything that etcd logged from `since` to now. Fails where the picture says otherwise, or says
 * nothing of what lasted long enough to be seen.
 */
export async function expectTruth({
  etcd: cluster,
  picture,
  answers,
  since,
}: WatchedEtcd): Promise<TruthReport> {
  // What was logged just now is to be seen, too.
  await sleep(NOTICED_MS + WITHIN_MS);
  const until = Date.now();
  const log = cluster.log(since);
  const delays: number[] = [];
  for (const node of cluster.nodes) {
    const own = log.became.filter(({ id }) => id === node.id);
    for (const [index, word] of own.entries()) {
      const end = Math.min(own[index + 1]?.at ?? until, until);
      const delay = delayOf(node, { word, end }, picture, answers);
      if (delay !== undefined) delays.push(delay);
    }
  }

  const couldBeSeen = seenIn(cluster, log, until);
  const requests = ballotsOf(picture, "request-vote");
  expectSame("votes that were asked for", requests, log.requests.map(ballotWord), couldBeSeen);
  const votes = ballotsOf(picture, "request-vote-reply");
  expectSame("votes that were given", votes, log.votes.map(ballotWord), couldBeSeen);
  const leaders = log.became.filter(({ role }) => role === "leader");
  expectSame("who led in which term", leadersOf(picture), leaders.map(leaderWord), couldBeSeen);
  expect(picture.refused).toEqual([]);

  return { delays };
}

/** One thing that was logged, by whom and when. */
interface LoggedEvent {
  readonly at: number;
  readonly id: string;
  readonly term: number;
  readonly text: string;
}

function ballotWord(ballot: LoggedVote): LoggedEvent {
  return { at: ballot.at, id: ballot.from, term: ballot.term, text: ballotText(ballot) };
}

function leaderWord({ at, id, term }: Became): LoggedEvent {
  return { at, id, term, text: leaderText({ id, term }) };
}

/** The page shows what etcd logged: nothing else, nothing twice, and all that could be seen. */
function expectSame(
  what: string,
  reported: readonly string[],
  logged: readonly LoggedEvent[],
  couldBeSeen: (word: LoggedEvent) => boolean,
): void {
  const all = new Set(logged.map(({ text }) => text));
  const untrue = reported.filter((text) => !all.has(text));
  const missing = logged.filter((word) => couldBeSeen(word) && !reported.includes(word.text));
  const twice = reported.filter((text, index) => reported.indexOf(text) !== index);
  const nothing = { untrue: [], missing: [], twice: [] };
  expect({ untrue, missing: missing.map(({ text }) => text), twice }, what).toEqual(nothing);
}

/** Did whoever logged it stay in that term long enough, and answer meanwhile? */
function seenIn(
  { nodes }: EtcdCluster,
  { became }: RaftLog,
  until: number,
): (word: LoggedEvent) => boolean {
  return ({ at, id, term }) => {
    const next = became.find((word) => word.id === id && word.term > term && word.at >= at);
    const end = Math.min(next?.at ?? until, until);
    const down = nodes.find((node) => node.id === id)?.down ?? [];
    return end - at > NOTICED_MS && !down.some((span) => span.from < end && span.to > at);
  };
}

function ballotsOf({ events }: Picture, details: string): readonly string[] {
  return events
    .filter(({ event }) => event.details === details && event.source !== "")
    .map(({ event: { source, target, payload } }) =>
      ballotText({ from: source, to: target, term: Number(payload?.["term"]) }),
    );
}

/** What etcd's members answered when they were asked as often as can be. */
export interface EtcdAnswers {
  /** When that member said first, no earlier than `since`, that it has that role in that term. */
  readonly at: (word: Pick<Became, "id" | "role" | "term">, since: number) => number | undefined;
}

const STATES = {
  leader: "StateLeader",
  candidate: "StateCandidate",
  follower: "StateFollower",
} as const;

/** Polls until the test is over. That is expensive, and only a timed run needs the answers. */
export function recordAnswers({ nodes }: EtcdCluster): EtcdAnswers {
  if (!IS_TIMED) return { at: () => undefined };
  const replies: { readonly at: number; readonly said: string }[] = [];
  const workerData = nodes.map(({ clientUrl }) => clientUrl);
  const worker = new Worker(new URL("etcd-word.mjs", import.meta.url), { workerData });
  worker.on("message", (word: { readonly at: number; readonly said: string }) => {
    replies.push(word);
  });
  onTestFinished(async () => {
    await worker.terminate();
  });

  return {
    at: ({ id, role, term }, since) =>
      replies.find(({ at, said }) => at >= since && said === `${id} ${STATES[role]} ${term}`)?.at,
  };
}

/** Undefined where it did not last, or nobody could have seen it. */
function delayOf(
  node: EtcdNode,
  { word, end }: { readonly word: Became; readonly end: number },
  picture: Picture,
  spoken: EtcdAnswers,
): number | undefined {
  const { id, role, term } = word;
  // A busy disk can hold a member up between its log and its first answer.
  const saidAt = spoken.at(word, word.at);
  const at = saidAt !== undefined && saidAt < end ? saidAt : word.at;
  const isSeen = end - at > NOTICED_MS && !node.down.some(({ from, to }) => from < end && to > at);
  if (!isSeen) return undefined;

  const seenAt = firstWhere(
    picture.states,
    ({ nodes }) => nodes.get(id)?.role === role && nodes.get(id)?.raft?.term === term,
    word.at,
  );

  const delay = Math.max(0, (seenAt ?? Infinity) - at);
  const what =
    `${node.name} became ${role} at term ${term}, which lasted ${end - word.at} ms, ` +
    `and was said ${at - word.at} ms after it was logged`;
  expectSeenWithin(delay, WITHIN_MS, what);

  return delay;
}

function ballotText({ from, to, term }: Omit<LoggedVote, "at">): string {
  return `${from} to ${to} in ${term}`;
}

function leaderText({ id, term }: { readonly id: string; readonly term: number }): string {
  return `${id} in ${term}`;
}

/** Beside those that led when the picture began. */
function leadersOf({ states }: Picture): readonly string[] {
  const led = states.map(({ cluster }) =>
    [...cluster.nodes.values()]
      .filter(isLeading)
      .map(({ uuid, raft }) => leaderText({ id: uuid, term: raft?.term ?? 0 })),
  );
  const first = new Set(led.find((leaders) => leaders.length > 0));
  return [...new Set(led.flat())].filter((leader) => !first.has(leader));
}
