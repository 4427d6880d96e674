/** Members of a real etcd that run, but can't be reached by us or by each other. */
import { describe, expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { describeSituation, assessSituation } from "#workbench/core/stream/analysis/index.ts";
import { leadersOf } from "#viewer/core/cluster/index.ts";
import { EtcdCluster, type EtcdNode } from "./support/etcd.ts";
import { type Holds, type Picture, watchThroughBridge } from "./support/picture.ts";
import { expectAnswer } from "./support/status.ts";

interface Watched {
  readonly etcd: EtcdCluster;
  readonly leader: EtcdNode;
  readonly followers: readonly [EtcdNode, EtcdNode];
  readonly picture: Picture;
}

/** The bridge gets a follower's address, and finds the others at the addresses that have gates. */
async function watched(): Promise<Watched> {
  // Heartbeats pass through this process, which a busy machine holds up for a second at times.
  const etcd = await EtcdCluster.start({ isGated: true, words: ["--election-timeout", "2500"] });
  const leader = await etcd.leader();
  const [first, second] = etcd.nodes.filter((node) => node !== leader);
  const followers = [requireValue(first, "three members"), requireValue(second, "three")] as const;
  const picture = await watchThroughBridge(["etcd", followers[0].clientUrl]);
  await picture.until("its leader", reads(leader, /^leader$/));

  // A fault must not begin before the bridge has reached every member and read the counters.
  const whole = `${leader.name} leads, 3 of 3 voters up · tolerates 1 failure`;
  for (const node of followers) await picture.until("a follower", reads(node, /^follower$/));
  await expect.poll(() => healthIn(picture)).toBe(whole);
  return { etcd, leader, followers, picture };
}

/** The text of its state matches. */
function reads({ id }: EtcdNode, words: RegExp): Holds {
  return (_, texts) => words.test(texts.get(id) ?? "");
}

/** What the page's line of health says now. */
function healthIn(picture: Picture): string {
  const { headline, quorum } = describeSituation(assessSituation(picture.now()));
  return `${headline}, ${quorum}`;
}

function wasInactive({ states }: Picture, node: EtcdNode): boolean {
  return states.some(({ cluster, texts }) => reads(node, /inactive/)(cluster, texts));
}

describe("a member whose port for clients is closed to us", () => {
  it("still leads by the word of the others, and nothing else is ever claimed", async () => {
    const { leader, picture } = await watched();
    const known = picture.states.length - 1;
    await requireValue(leader.gate, "gated").close();
    const says = /^leader\|unreachable\|connection refused, but n\d and n\d say it leads$/;
    await picture.until("their word", reads(leader, says));
    const saidAt = Date.now();

    // Their contacts are read again and again in the meantime.
    await picture.until("8 s more", () => (picture.states.at(-1)?.at ?? 0) > saidAt + 8_000);
    for (const { cluster } of picture.states.slice(known)) {
      expect(leadersOf(cluster).map(({ uuid }) => uuid)).toEqual([leader.id]);
    }

    expect(wasInactive(picture, leader)).toBe(false);
    // Only the leader could say that both followers' replies arrive.
    await expect.poll(() => healthIn(picture)).toBe(`${leader.name} leads, 3 of 3 voters up`);
    await requireValue(leader.gate, "gated").open();
    await picture.until("its own word", reads(leader, /^leader$/));
  });

  it("runs as a follower if the leader is in contact with it", async () => {
    const { leader, followers, picture } = await watched();
    const [, closed] = followers;
    await requireValue(closed.gate, "gated").close();
    const inContact = new RegExp(
      `^running\\|connection refused, but .*${leader.name}.* in contact with it$`,
    );
    await picture.until("their contact", reads(closed, inContact));
    expect(wasInactive(picture, closed)).toBe(false);
    await expect
      .poll(() => healthIn(picture))
      .toBe(`${leader.name} leads, 3 of 3 voters up · tolerates 1 failure`);
  });
});

it("a member that hears nothing of the others stands for ever, and is isolated", async () => {
  const { etcd, leader, followers, picture } = await watched();
  const [, deaf] = followers;
  const before = picture.node(leader.id)?.raft?.term ?? 0;
  etcd.deafen(deaf);
  await picture.until("isolated", reads(deaf, /^candidate(\|pre-vote)?\|isolated$/));

  // From 3.5 on it asks first whether it would be elected, and its term stays.
  const isAsking = (): boolean => picture.node(deaf.id)?.role === "pre-candidate";
  const term = (): number => picture.node(deaf.id)?.raft?.term ?? 0;
  await picture.until("more terms", () => isAsking() || term() > before + 2);
  await picture.until("the leader as before", reads(leader, /^leader$/));
  expect(picture.node(leader.id)?.raft?.term).toBe(before);

  // It runs, but counts as little as one that is down.
  const voters = "2 of 3 voters connected · tolerates no more failures";
  await expect.poll(() => healthIn(picture)).toBe(`${leader.name} leads, ${voters}`);
});

it("a follower that nobody hears is isolated, and counts as lost", async () => {
  const { etcd, leader, followers, picture } = await watched();
  const [, unheard] = followers;
  etcd.mute(unheard);
  await picture.until("isolated", reads(unheard, /\|isolated/));
  await picture.until("the leader as before", reads(leader, /^leader$/));
  const voters = "2 of 3 voters connected · tolerates no more failures";
  await expect.poll(() => healthIn(picture)).toBe(`${leader.name} leads, ${voters}`);
  etcd.divide([unheard]);

  await expectAnswer(
    [leader.clientUrl],
    4,
    new RegExp(`${unheard.name} is cut off from n. and n.`),
  );
});

it("a member that hears nothing and refuses us does not count as up", async () => {
  const { etcd, leader, followers, picture } = await watched();
  const [, deaf] = followers;
  await requireValue(deaf.gate, "gated").close();
  await picture.until("their contact", reads(deaf, /in contact with it$/));
  etcd.deafen(deaf);
  await picture.until("no more of it", reads(deaf, /^(unreachable|inactive)\|connection refused$/));
  await expect.poll(() => healthIn(picture)).toMatch(new RegExp(`^${leader.name} leads, 2 of 3 `));
});
