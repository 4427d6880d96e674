/** `raftglass bridge etcd` beside a real cluster: is the picture right, and soon enough? */
import { describe, expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import { EtcdCluster, type EtcdNode } from "./support/etcd.ts";
import {
  type Holds,
  WITHIN_MS,
  expectSeenWithin,
  watchThroughBridge,
  printDelays,
} from "./support/picture.ts";
import { sleep } from "./support/servers.ts";
import { type WatchedEtcd, expectTruth, recordAnswers } from "./support/etcd-truth.ts";
import { expectAnswer } from "./support/status.ts";

interface Led extends WatchedEtcd {
  readonly leader: EtcdNode;
  readonly followers: readonly EtcdNode[];
}

/** Three members, and a bridge with the address of one. */
async function watched(words: readonly string[] = []): Promise<Led> {
  const etcd = await EtcdCluster.start({ words });
  const leader = await etcd.leader();
  const followers = etcd.nodes.filter((node) => node !== leader);

  const picture = await watchThroughBridge([
    "etcd",
    requireValue(etcd.nodes[1], "three members").clientUrl,
  ]);

  await picture.until(
    "its leader and followers",
    (cluster) =>
      led(leader)(cluster) &&
      followers.every(({ id }) => cluster.nodes.get(id)?.role === "follower"),
  );

  return { etcd, picture, answers: recordAnswers(etcd), leader, followers, since: Date.now() };
}

function led({ id }: EtcdNode): (cluster: Cluster) => boolean {
  return ({ nodes }) => nodes.get(id)?.role === "leader" && !isInactive(id, nodes);
}

function isInactive(id: string, nodes: Cluster["nodes"]): boolean {
  return nodes.get(id)?.isInactive === true;
}

/** The text of its state matches. */
function reads({ id }: EtcdNode, words: RegExp): Holds {
  return (_, texts) => words.test(texts.get(id) ?? "");
}

/** Whether it runs is not known at first; then the others have lost contact with it. */
const NO_ANSWER = /unreachable|inactive/;

function active({ id }: EtcdNode): (cluster: Cluster) => boolean {
  return ({ nodes }) => nodes.get(id)?.isInactive === false;
}

function another(leader: EtcdNode): (cluster: Cluster) => boolean {
  return ({ nodes }) =>
    [...nodes.values()].some(
      ({ uuid, role, isInactive }) => role === "leader" && !isInactive && uuid !== leader.id,
    );
}

/** A frozen process answers nobody: that it does not is known after 0.75 s. */
const SILENCE_MS = 750;

/** A heartbeat is due every 100 ms. */
const LATE_MS = 500;

describe("the picture of an etcd cluster", () => {
  it("shows all members, found from one, with the ids and names that etcd gives them", async () => {
    const { etcd, picture, leader } = await watched();
    const { nodes, origin } = picture.now();
    expect([...nodes.keys()].toSorted()).toEqual(etcd.nodes.map(({ id }) => id).toSorted());

    for (const { id, name, clientUrl } of etcd.nodes) {
      expect(nodes.get(id)).toMatchObject({ commonName: name, addr: clientUrl, isInactive: false });
      expect(nodes.get(id)?.role).toBe(id === leader.id ? "leader" : "follower");
    }

    expect(origin?.kind).toBe("etcd");
    expect(origin?.version).toMatch(/^3\.\d+\.\d+/);
    await expectAnswer([leader.clientUrl], 0, /^Healthy: n\d .* 3 of 3 voters up/);
  });

  it("loses its leader to kill -9, elects another, and gets the first one back", async () => {
    const watching = await watched();
    const { etcd, picture, leader } = watching;
    const killedAt = await etcd.kill(leader);
    const silence = await picture.until("no answer", reads(leader, NO_ANSWER), killedAt);
    expectSeenWithin(silence, WITHIN_MS);

    // A question that was on its way is cut off; the next one finds nobody.
    const isDown = reads(leader, /^inactive\|connection refused$/);
    const known = await picture.until("the word of the others", isDown, killedAt);
    console.log(`kill -9 of the leader: known to be down after ${known} ms`);
    await picture.until("another leader", another(leader), killedAt);
    const backAt = await etcd.restart(leader);
    expectSeenWithin(await picture.until("active", active(leader), backAt), WITHIN_MS);
    printDelays("kill -9 of the leader", (await expectTruth(watching)).delays);
  });

  it("gives a frozen leader up, shows another elected, the thawed one following", async () => {
    const watching = await watched();
    const { etcd, picture, leader } = watching;
    const frozenAt = etcd.freeze(leader);
    const silence = await picture.until("no answer", reads(leader, NO_ANSWER), frozenAt);
    expectSeenWithin(silence, SILENCE_MS + WITHIN_MS);
    await picture.until("another leader", another(leader), frozenAt);

    // Its connections stay open. In 3.4 the others give it up after 5 s, from 3.5 on they don't.
    const isGivenUp = reads(leader, /^(inactive|unreachable)\|no answer in time$/);
    await picture.until("their word", isGivenUp, frozenAt);
    const urls = etcd.nodes.map(({ clientUrl }) => clientUrl);
    await expectAnswer(urls, 4, new RegExp(`leads, but ${leader.name} is unreachable`));
    const thawedAt = etcd.thaw(leader);
    expectSeenWithin(await picture.until("active", active(leader), thawedAt), WITHIN_MS);
    await picture.until("a follower", ({ nodes }) => nodes.get(leader.id)?.role === "follower");
    printDelays("SIGSTOP of the leader", (await expectTruth(watching)).delays);
  });

  it("shows terms and candidates rise without a quorum, and a leader when it returns", async () => {
    const watching = await watched();
    const { etcd, picture, leader, followers } = watching;
    await Promise.all(followers.map((node) => etcd.kill(node)));
    await picture.until("nobody leads", ({ nodes }) => nodes.get(leader.id)?.role !== "leader");
    const term = picture.node(leader.id)?.raft?.term ?? 0;

    await picture.until("three elections in vain", ({ nodes }) => {
      const alone = nodes.get(leader.id);
      // From 3.5 on it asks first whether it would be elected, and its term stays.
      if (alone?.role === "pre-candidate") return true;
      return alone?.role === "candidate" && (alone.raft?.term ?? 0) >= term + 3;
    });

    await expectAnswer([leader.clientUrl], 4, /No leader.* connection refused/);
    await expectAnswer(
      followers.map(({ clientUrl }) => clientUrl),
      3,
      /^Can't tell/,
    );

    const [first, second] = followers;
    await Promise.all(
      [first, second].map((node) => etcd.restart(requireValue(node, "two followers"))),
    );
    const everybody = (cluster: Cluster): boolean =>
      etcd.nodes.every((node) => active(node)(cluster));
    await picture.until("everybody answers", everybody);
    printDelays("loss of the quorum", (await expectTruth(watching)).delays);
  });

  it("shows a leadership that was moved, with the votes for it", async () => {
    const watching = await watched();
    const { etcd, picture, leader, followers } = watching;
    let from = leader;
    let to = requireValue(followers[0], "two followers");
    for (let move = 0; move < 4; move += 1) {
      await etcd.ctl("move-leader", to.id, "--endpoints", from.clientUrl);
      const movedAt = Date.now();
      expectSeenWithin(await picture.until("the new leader", led(to), movedAt), WITHIN_MS);
      await sleep(WITHIN_MS);
      [from, to] = [to, from];
    }

    printDelays("move-leader", (await expectTruth(watching)).delays);
  });

  it("shows a learner that is added, starts, is promoted, and is removed", async () => {
    const watching = await watched();
    const { etcd, picture } = watching;
    const late = await etcd.plan("late");
    let saidAt = await etcd.change("add", "late", "--learner", `--peer-urls=${late.peerUrl}`);
    await etcd.learnIds();
    const isThere = ({ nodes }: Cluster): boolean => nodes.has(late.id);
    expectSeenWithin(await picture.until("the new member", isThere, saidAt), WITHIN_MS);
    expect(picture.node(late.id)).toMatchObject({ addr: late.peerUrl });
    const isAwaited = reads(late, /^inactive\|learner\|it has not joined yet$/);
    await picture.until("the word of the leader", isAwaited);

    etcd.launch(late, "existing", etcd.nodes);
    saidAt = await etcd.answering(late);
    const isNamed = ({ nodes }: Cluster): boolean => nodes.get(late.id)?.commonName === "late";
    await picture.until("its name", (cluster) => isNamed(cluster) && active(late)(cluster), saidAt);
    await expect.poll(() => picture.node(late.id)?.flags).toEqual(["learner"]);

    const byLearner = watchThroughBridge(["etcd", late.clientUrl]);
    await expect(byLearner).rejects.toThrow("Give the URL of a voting member.");

    saidAt = await etcd.change("promote", late.id);
    const isVoter = ({ nodes }: Cluster): boolean => nodes.get(late.id)?.flags.length === 0;
    expectSeenWithin(await picture.until("a voter", isVoter, saidAt), WITHIN_MS);

    saidAt = await etcd.change("remove", late.id);
    const isGone = ({ nodes }: Cluster): boolean => !nodes.has(late.id);
    expectSeenWithin(await picture.until("gone", isGone, saidAt), WITHIN_MS);
    late.down.push({ from: saidAt, to: Infinity, how: "killed" });
    await expectTruth(watching);
  });

  it("counts the heartbeats that a slow leader sends too late", async () => {
    // On a busy machine a pause lasts longer than planned, and must still cause no election.
    const { etcd, picture, leader } = await watched(["--election-timeout", "5000"]);
    const late = ({ nodes }: Cluster): number => nodes.get(leader.id)?.raft?.lateHeartbeats ?? -1;
    await picture.until("a first count", (cluster) => late(cluster) >= 0);
    const before = late(picture.now());
    const isCounted = (): boolean => late(picture.now()) > before;

    // etcd misses some: between two heartbeats, nothing is late. Each pause is too short for an
    // election, for another leader would have counted none.
    for (let pauses = 0; pauses < 10 && !isCounted(); pauses += 1) {
      etcd.freeze(leader);
      await sleep(LATE_MS);
      etcd.thaw(leader);
      await sleep(1_500);
    }

    await picture.until("late heartbeats", isCounted);
  });

  it("tells what the leader replicates, and the bytes that its counters count", async () => {
    const { etcd, picture, leader, followers } = await watched();
    await etcd.ctl("put", "greeting", "hello");

    const hasEvent = (details: string, source: string, target: string): boolean =>
      picture.events.some(
        ({ event }) =>
          event.details === details && event.source === source && event.target === target,
      );

    await picture.until("entries and heartbeats, in both directions", () =>
      followers.every(
        ({ id }) =>
          hasEvent("append-entries", leader.id, id) &&
          hasEvent("append-entries-reply", id, leader.id) &&
          hasEvent("heartbeat", leader.id, id) &&
          hasEvent("heartbeat-reply", id, leader.id),
      ),
    );

    for (const { event } of picture.events) expect(event.payload).toMatchObject({ derived: true });

    const body = JSON.stringify({ action: "ACTIVATE", memberID: "1", alarm: "NOSPACE" });
    await fetch(`${leader.clientUrl}/v3/maintenance/alarm`, { method: "POST", body });
    await expect.poll(() => etcd.ctl("alarm", "list")).toContain("NOSPACE");
    await expectAnswer([leader.clientUrl], 4, /writes fail.* alarm:NOSPACE/);
  });
});
