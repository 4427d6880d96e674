import { describe, expect, it, onTestFinished } from "vitest";
import { fakeServer } from "#tests/support/bridge/fake-server.ts";
import { QUEUE_OF } from "#tests/support/bridge/rabbitmq-recorded-fixture.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { createManagementApi } from "./management-api.ts";
import { type QueueView, createQueueClient } from "./queue-client.ts";
import { compareViews } from "./cluster-view.ts";

const NAME = { vhost: "/", queue: "orders" };
const QUEUE = "/api/queues/%2F/orders?disable_stats=true";

describe("what the cluster tells", () => {
  it("comes from the next URL while the first is held up, and no old word undoes it", async () => {
    const slow = await fakeServer();
    const quick = await fakeServer();
    const clock = createManualClock();
    const apis = [slow, quick].map(({ url }) => createManagementApi(url, { name: NAME, tls: {} }));
    const members = ["r1@localhost"];
    const first = { members, online: new Set(members), askedAt: 0, answeredAt: 0 };
    const queueClient = createQueueClient([apis[0]!, apis[1]!], first, clock);
    onTestFinished(queueClient.close);
    slow.answers.set(QUEUE, () => "never");
    quick.answers.set(QUEUE, () => ({ json: QUEUE_OF.leaderless }));

    // The second one is asked too, to compare what both say.
    const late = queueClient.poll();
    expect(late).toHaveLength(2);
    await late[1];
    clock.advance(749);
    expect(queueClient.poll()).toEqual([]);
    clock.advance(1);
    await Promise.all(queueClient.poll());
    expect(queueClient.status()).toMatchObject({ askedAt: 750, members: { length: 3 } });
    expect(queueClient.failure()).toBeUndefined();
    expect([slow.mostOpen, quick.mostOpen]).toEqual([1, 1]);

    // The first one breaks off; the second one goes on to tell.
    await slow.close();
    await Promise.all(late);
    expect(queueClient.status().askedAt).toBe(750);
    expect(queueClient.failure()).toBeUndefined();
    await quick.close();
    await Promise.all(queueClient.poll());
    expect(queueClient.failure()).toBeDefined();
  });

  it("is not taken from another cluster that answers at a URL", async () => {
    const gone = await fakeServer();
    const other = await fakeServer();
    other.answers.set(QUEUE, () => ({ json: QUEUE_OF.led.replaceAll("@localhost", "@other") }));
    const apis = [gone, other].map(({ url }) => createManagementApi(url, { name: NAME, tls: {} }));
    const members = ["r1@localhost"];
    const first = { members, online: new Set(members), askedAt: 0, answeredAt: 0 };
    const clock = createManualClock();
    const queueClient = createQueueClient([apis[0]!, apis[1]!], first, clock);
    onTestFinished(queueClient.close);
    await gone.close();
    await Promise.all(queueClient.poll());
    await Promise.all(queueClient.poll());
    expect(queueClient.status()).toBe(first);
    expect(queueClient.failure()?.text).toBe("connection refused");
    clock.advance(4_999);
    await Promise.all(queueClient.poll());
    expect(other.asked).toHaveLength(1);
  });

  it("is not asked for at every round when it is refused", async () => {
    const server = await fakeServer();
    const clock = createManualClock();
    const members = ["r1@localhost"];
    const first = { members, online: new Set(members), askedAt: 0, answeredAt: 0 };

    const queueClient = createQueueClient(
      [createManagementApi(server.url, { name: NAME, tls: {} })],
      first,
      clock,
    );

    onTestFinished(queueClient.close);
    await Promise.all(queueClient.poll());
    expect(queueClient.failure()?.text).toBe("there is no such queue");
    clock.advance(1_999);
    expect(queueClient.poll()).toEqual([]);
    clock.advance(1);
    server.answers.set(QUEUE, () => ({ json: QUEUE_OF.led }));
    await Promise.all(queueClient.poll());
    expect(queueClient.status().leader).toBe("r1@localhost");
    expect(queueClient.failure()).toBeUndefined();
  });

  it("holds for ten seconds when every URL is held up, and then no more", async () => {
    const slow = await fakeServer();
    slow.answers.set(QUEUE, () => "never");
    const clock = createManualClock();
    const members = ["r1@localhost"];
    const first = { members, online: new Set(members), askedAt: 0, answeredAt: 0 };

    const queueClient = createQueueClient(
      [createManagementApi(slow.url, { name: NAME, tls: {} })],
      first,
      clock,
    );

    onTestFinished(queueClient.close);
    const asked = queueClient.poll();
    clock.advance(10_000);
    expect(queueClient.failure()).toBeUndefined();
    clock.advance(1);
    expect(queueClient.failure()?.text).toBe("no answer in time");
    await slow.close();
    await Promise.all(asked);
  });

  it("is compared with what the other nodes tell, every second", async () => {
    const near = await fakeServer();
    const far = await fakeServer();
    near.answers.set(QUEUE, () => ({ json: QUEUE_OF.led }));
    far.answers.set(QUEUE, () => ({ json: QUEUE_OF.leaderless }));
    const apis = [near, far].map(({ url }) => createManagementApi(url, { name: NAME, tls: {} }));
    const members = ["r1@localhost"];
    const first = { members, online: new Set(members), askedAt: 0, answeredAt: 0 };
    const clock = createManualClock();
    const queueClient = createQueueClient([apis[0]!, apis[1]!], first, clock);
    onTestFinished(queueClient.close);

    for (let round = 0; round < 20; round += 1) {
      await Promise.all(queueClient.poll());
      clock.advance(100);
    }

    expect([near.asked.length, far.asked.length]).toEqual([20, 2]);
    expect(queueClient.status().leader).toBe("r1@localhost");
    const [own, other] = queueClient.views();
    expect([own.leader, other?.leader]).toEqual(["r1@localhost", undefined]);
    expect([...(other?.lostSince ?? [])]).toEqual([["r1@localhost", 0]]);
  });
});

const MEMBERS = ["a", "b", "c"];

function view(
  leader: string | undefined,
  online: string,
  more: Partial<QueueView> = {},
): QueueView {
  const lost = MEMBERS.filter((node) => !online.includes(node));
  return {
    members: MEMBERS,
    ...(leader !== undefined && { leader }),
    online: new Set(online),
    lostSince: new Map(lost.map((node) => [node, 5_000])),
    leaderSince: 0,
    askedAt: 10_000,
    answeredAt: 10_000,
    ...more,
  };
}

const allRun = (): boolean => true;
const noneRuns = (): boolean => false;

it("believes the side with a majority, and tells who is cut off from it", () => {
  // a led before the cut, and still does in its own view.
  const compared = compareViews([view("a", "a"), view("b", "bc")], allRun);
  expect(compared.view.leader).toBe("b");
  expect(compared).toMatchObject({ hasMajority: true, isDisputed: false });
  expect([...compared.isolated]).toEqual(["a"]);
});

it("knows no leader from a node that reaches no majority", () => {
  expect(compareViews([view("a", "a")], noneRuns)).toMatchObject({ hasMajority: false });
  expect(compareViews([view("a", "a")], noneRuns).isolated.size).toBe(0);
  expect([...compareViews([view("a", "a")], allRun).isolated]).toEqual(["a"]);
});

it("lets two views that disagree for long be disputed, and a new leader's record spread", () => {
  expect(compareViews([view("a", "ac"), view("b", "bc")], noneRuns).isDisputed).toBe(true);
  const elected = view("b", "bc", { leaderSince: 9_900 });
  expect(compareViews([elected, view("a", "bc")], noneRuns).isDisputed).toBe(false);
});

it("takes three of four members for a majority, but not two", () => {
  const members = [...MEMBERS, "d"];
  expect(compareViews([view("a", "abc", { members })], allRun).hasMajority).toBe(true);
  expect(compareViews([view("a", "ab", { members })], allRun).hasMajority).toBe(false);
});
