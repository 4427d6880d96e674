/** `raftglass bridge nats` beside a real cluster: is the picture right, and soon enough? */
import { describe, expect, it } from "vitest";
import { peerOf } from "#server/diagnosis/bridge/nats/nats-responses.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { type Cluster, assess } from "#viewer/core/cluster/index.ts";
import {
  follows,
  isInactive,
  isLost,
  leads,
  leadsAlone,
  refuses,
  untilLeaderShown,
} from "./support/nats-picture.ts";
import { type WatchedNats, expectTruthOfNats } from "./support/nats-truth.ts";
import { NatsCluster, type NatsNode } from "./support/nats.ts";
import { WITHIN_MS, expectSeenWithin, printDelays, watchThroughBridge } from "./support/picture.ts";
import { sleep } from "./support/servers.ts";
import { IS_TIMED } from "./support/timed.ts";

interface Led extends WatchedNats {
  readonly leader: NatsNode;
  readonly followers: readonly NatsNode[];
}

/** Three servers, and a bridge with the addresses of all. */
async function watched(): Promise<Led> {
  const nats = await NatsCluster.start();
  const leader = await nats.leader();
  const followers = nats.nodes.filter((node) => node !== leader);
  const picture = await watchThroughBridge(["nats", ...nats.nodes.map(({ url }) => url)]);
  await picture.until(
    "its leader and followers",
    (cluster) => leads(leader)(cluster) && followers.every((node) => follows(node)(cluster)),
  );
  return { nats, picture, leader, followers, since: Date.now() };
}

/** A frozen process answers nobody: that it does not is known after 0.75 s. */
const SILENCE_MS = 750;

describe("the picture of JetStream's meta group", () => {
  it("shows all members, with the ids and names that NATS gives them", async () => {
    const { nats, picture, leader } = await watched();
    const { nodes, origin } = picture.now();

    // The leader's own word on the others, beside what we make of names.
    const answer = await fetch(`${leader.url}/jsz?raft=1`);
    const { meta_cluster: meta } = (await answer.json()) as {
      readonly meta_cluster: {
        readonly peer: string;
        readonly replicas: readonly { readonly name: string; readonly peer: string }[];
      };
    };

    const members = [{ name: leader.name, peer: meta.peer }, ...meta.replicas];
    expect([...nodes.keys()].toSorted()).toEqual(members.map(({ peer }) => peer).toSorted());

    for (const { name, peer } of members) {
      const node = requireValue(
        nats.nodes.find((each) => each.name === name),
        "its name is known",
      );
      const addr = `nats://127.0.0.1:${node.clientPort}`;
      expect(nodes.get(peer)).toMatchObject({ commonName: name, addr, isInactive: false });
      expect(nodes.get(peer)?.role).toBe(node === leader ? "leader" : "follower");
    }

    expect(origin).toMatchObject({ kind: "nats", name: "C1" });
    expect(origin?.version).toMatch(/^2\.\d+\.\d+/);
  });

  it("loses its leader to kill -9, elects another, and gets the first one back", async () => {
    const watching = await watched();
    const { nats, picture, leader } = watching;
    const killedAt = await nats.kill(leader);
    const gone = await picture.until("unreachable", isLost(leader), killedAt);
    expectSeenWithin(gone, WITHIN_MS);

    // The others have no connection to it any more, which is asked every second.
    const down = await picture.until("inactive", isInactive(leader), killedAt);
    expectSeenWithin(down, 1_000 + 2 * WITHIN_MS);

    // A question that was on its way is cut off; the next one finds nobody.
    await picture.until("the reason", refuses(leader), killedAt);
    await untilLeaderShown(picture, () => nats.leader());
    const backAt = await nats.restart(leader);
    const back = await picture.until("active", isInactive(leader, false), backAt);
    expectSeenWithin(back, WITHIN_MS);
    await picture.until("a follower", follows(leader));
    printDelays("nats, kill -9 of the leader", await expectTruthOfNats(watching));
  });

  it("shows a frozen leader as inactive, another elected, the thawed one following", async () => {
    const watching = await watched();
    const { nats, picture, leader } = watching;
    const frozenAt = nats.freeze(leader);
    const silence = await picture.until("unreachable", isLost(leader), frozenAt);
    expectSeenWithin(silence, SILENCE_MS + WITHIN_MS);
    expect(picture.node(peerOf(leader.name))?.otherWords).toContain("no answer in time");
    await untilLeaderShown(picture, () => nats.leader());
    await picture.until("inactive, by the word of the next", isInactive(leader));
    const thawedAt = nats.thaw(leader);
    const back = await picture.until("active", (cluster) => !isLost(leader)(cluster), thawedAt);
    expectSeenWithin(back, WITHIN_MS);
    await picture.until("a follower", follows(leader));
    printDelays("nats, SIGSTOP of the leader", await expectTruthOfNats(watching));
  });

  it("shows nobody to lead without a quorum, and a leader when it returns", async () => {
    const watching = await watched();
    const { nats, picture, leader, followers } = watching;
    await Promise.all(followers.map((node) => nats.kill(node)));
    const lostAt = Date.now();

    const says =
      (remark: string) =>
      ({ nodes }: Cluster): boolean => {
        const node = nodes.get(peerOf(leader.name));
        return node?.role === "unknown" && node.otherWords.join() === remark;
      };

    // Newer servers say more: that it stands for election.
    const gaveItUp = (cluster: Cluster): boolean =>
      cluster.nodes.get(peerOf(leader.name))?.role === "candidate" ||
      says("it knows no leader")(cluster);
    const doubted = "it claims to lead, but has not heard from a majority for 5 s";
    expectSeenWithin(await picture.until(doubted, says(doubted), lostAt), 5_000 + 2 * WITHIN_MS);
    expect(assess(picture.now())).toMatchObject({ claimants: [], majority: "no" });

    // NATS lets it lead on until it has missed the others for long.
    const gaveUp = await picture.until("gave up", gaveItUp, lostAt);
    console.log(`nats, a leader without a quorum led on for ${gaveUp} ms`);
    await Promise.all(followers.map((node) => nats.restart(node)));
    await untilLeaderShown(picture, () => nats.leader());
    const everybody = (cluster: Cluster): boolean =>
      nats.nodes.every((node) => isInactive(node, false)(cluster));
    await picture.until("everybody answers", everybody);
    printDelays("nats, loss of the quorum", await expectTruthOfNats(watching));
  });

  it("shows a leadership that was given up", async () => {
    const watching = await watched();
    const { nats, picture } = watching;
    for (let move = 0; move < 3; move += 1) {
      const leader = await nats.settled();
      const askedAt = Date.now();
      await nats.stepDown(leader);
      await untilLeaderShown(picture, async () => {
        const now = await nats.leader();
        return (nats.views(now).at(-1)?.at ?? 0) >= askedAt ? now : undefined;
      });
      // Long enough that a timed run judges how soon each leadership was shown.
      await sleep(1_000);
    }

    printDelays("nats, leaders that step down", await expectTruthOfNats(watching));
  });

  it("tells what the leader hears of the others, and what its routes carry", async () => {
    const { picture, leader, followers } = await watched();
    const from = peerOf(leader.name);

    const hasEvent = (details: string, source: string, target: string): boolean =>
      picture.events.some(
        ({ event }) =>
          event.details === details && event.source === source && event.target === target,
      );

    await picture.until("heartbeats and bytes, in both directions", () =>
      followers.every(({ name }) => {
        const to = peerOf(name);
        return (
          hasEvent("heartbeat", from, to) &&
          hasEvent("heartbeat-reply", to, from) &&
          hasEvent("route-traffic", from, to) &&
          hasEvent("route-traffic", to, from)
        );
      }),
    );

    for (const { event } of picture.events) expect(event.payload).toMatchObject({ derived: true });
  });
});

describe("a bridge with the URL of one server", () => {
  it("shows what the leader says of the others, and invents no role for them", async () => {
    const nats = await NatsCluster.start();
    const leader = await nats.leader();
    const picture = await watchThroughBridge(["nats", leader.url]);
    await picture.until("all members", ({ nodes }) => nodes.size === 3, 0);

    for (const { name } of nats.nodes.filter((node) => node !== leader)) {
      const node = picture.node(peerOf(name));
      expect(node).toMatchObject({ commonName: name, role: "unknown", isInactive: false });
      expect(node?.otherWords).toEqual(["not asked: no working URL was given for it"]);
    }

    const lost = requireValue(
      nats.nodes.find((node) => node !== leader),
      "two followers",
    );

    const killedAt = await nats.kill(lost);
    const missed = await picture.until("inactive", isInactive(lost), killedAt);

    // The leader had heard of it no more than a second before.
    if (IS_TIMED) expect(missed).toBeGreaterThan(3_500);
    expectSeenWithin(missed, 5_000 + WITHIN_MS);
    expect(picture.node(peerOf(lost.name))?.otherWords).toEqual([
      `${leader.name} has not heard from it for 5 s`,
    ]);
  });

  it("shows the leader that a follower names, says who says so, and takes it back", async () => {
    const nats = await NatsCluster.start();
    const leader = await nats.leader();

    const follower = requireValue(
      nats.nodes.find((node) => node !== leader),
      "three servers",
    );

    const picture = await watchThroughBridge(["nats", follower.url]);
    await picture.until("the named leader", leads(leader), 0);

    // From 2.11 on the follower also says when it heard it last, so that it is not "unreachable".
    const words = picture.node(peerOf(leader.name))?.otherWords;
    expect(assess(picture.now()).spare).toBeUndefined();
    expect(words).toEqual([`not asked; ${follower.name} says that it leads`]);
    const killedAt = await nats.kill(leader);
    const next = await nats.leader();
    const moved = await picture.until("the next leader alone", leadsAlone(next), killedAt);
    console.log(`nats, a leader known from hearsay alone was replaced after ${moved} ms`);
  });
});
