import { describe, expect, it, onTestFinished } from "vitest";
import { fakeServer } from "#tests/support/bridge/fake-server.ts";
import { METRICS_OF_4_2, QUEUE_OF } from "#tests/support/bridge/rabbitmq-recorded-fixture.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { createFactsReporter, nodeOf, stateMessageOf } from "../bridge-messages.ts";
import type { ClusterFacts } from "../cluster-facts.ts";
import { createDoubtWatch } from "../short-look.ts";
import { createManagementApi } from "./management-api.ts";
import { createRabbitCluster } from "./rabbit-cluster.ts";

const NODES = ["r1@localhost", "r2@localhost", "r3@localhost"];
const ORIGIN = { kind: "rabbitmq" };

/** A member's last and committed index, or what its node lacks. */
type Figures = readonly [written: number, committed: number] | "no queue" | "no plugin";
const IDLE: Figures = [40, 40];

function metricsOf(node: string, figures: Exclude<Figures, "no plugin">): string {
  const text = METRICS_OF_4_2.replace("r1@localhost", node);
  if (figures === "no queue") return text.replaceAll('"orders"', '"other"');
  return text.replace("} 46", `} ${figures[0]}`).replace("} 45", `} ${figures[1]}`);
}

/** Polls once a second a cluster whose three nodes are online, and which names r1 as leader. */
async function watch(version: string, seconds: number, at: (second: number) => readonly Figures[]) {
  const clock = createManualClock();
  const server = await fakeServer();
  server.answers.set("/api/queues/%2F/orders?disable_stats=true", () => ({ json: QUEUE_OF.led }));
  let second = 0;
  const addresses = new Map<string, { metrics: string }>();
  for (const [index, node] of NODES.entries()) {
    const { url, answers } = await fakeServer();
    addresses.set(node, { metrics: url });
    answers.set("/metrics/detailed?family=ra_metrics", () => {
      const figures = at(second)[index]!;
      if (figures === "no plugin") return { status: 404, json: "" };
      return { json: metricsOf(node, figures) };
    });
  }

  const common = { name: { vhost: "/", queue: "orders" }, tls: {} };
  const cluster = createRabbitCluster({
    ...common,
    apis: [createManagementApi(server.url, common)],
    first: { members: NODES, online: new Set(NODES), askedAt: 0, answeredAt: 0 },
    overview: { version, addresses },
    hasStatisticsOff: false,
    clock,
    wallClock: () => 1_000 * second,
  });

  onTestFinished(cluster.close);
  await Promise.all(cluster.poll());
  let facts: ClusterFacts = cluster.facts();
  const reporter = createFactsReporter(facts, ORIGIN, true);
  let sentDoubt = stateMessageOf(facts, ORIGIN).origin?.doubt;
  while (second < seconds) {
    second += 1;
    clock.advance(1_000);
    await Promise.all(cluster.poll());
    facts = cluster.facts();
    for (const message of reporter.messagesFor(facts, second === seconds)) {
      if (message.type === "state") sentDoubt = message.origin?.doubt;
    }
  }

  return {
    states: facts.members.map((member) => nodeOf(member).state),
    kinds: reporter.problems().flatMap(({ kind, until }) => (until === undefined ? kind : [])),
    doubt: createDoubtWatch()(facts),
    sentDoubt,
  };
}

const STOPPED = "inactive|the queue is not running on this node";
const HEALTHY = { kinds: [], doubt: undefined, sentDoubt: undefined };

describe("where `online` lists only nodes", () => {
  it("a queue whose members all have figures is healthy", async () => {
    expect(await watch("4.2.5", 6, () => [IDLE, IDLE, IDLE])).toMatchObject(HEALTHY);
  });

  it("a queue that runs on one node of three has lost its majority", async () => {
    const { states, kinds } = await watch("4.2.5", 6, () => [[43, 40], "no queue", "no queue"]);
    expect(states.slice(1)).toEqual([STOPPED, STOPPED]);
    expect(kinds).toContain("no-majority");
  });

  it("a leader whose figures have gone does not lead", async () => {
    const { states } = await watch("3.13.7", 8, (at) => [at < 2 ? IDLE : "no queue", IDLE, IDLE]);
    expect(states.slice(0, 2)).toEqual([STOPPED, "running|no leader reported by the cluster"]);
  });

  it("a member is in doubt, and not down, until its first figures are due", async () => {
    const starting = (at: number): Figures[] => [IDLE, IDLE, at < 5 ? "no queue" : IDLE];
    const doubt = "no Prometheus metrics show that the queue runs on r3@localhost";
    expect(await watch("3.13.7", 4, starting)).toMatchObject({ kinds: [], doubt });
    expect(await watch("3.13.7", 6, starting)).toMatchObject(HEALTHY);
  });

  it.each(["no plugin", "no queue"] as const)("%s anywhere confirms nothing", async (lack) => {
    const { kinds, doubt, sentDoubt } = await watch("4.0.9", 7, () => [lack, lack, lack]);
    expect(kinds).toEqual([]);
    expect(doubt).toMatch(/^only the nodes were checked/);
    expect(sentDoubt).toBe(doubt);
  });
});

it("up to 3.12, a member that is online runs, also without figures", async () => {
  expect(await watch("3.12.14", 7, () => [IDLE, "no queue", "no plugin"])).toMatchObject(HEALTHY);
});

describe("entries that wait in the leader's log", () => {
  const stuck = (): Figures[] => [[43, 40], IDLE, IDLE];

  it("are a doubt at first, and a problem after 10 s", async () => {
    const doubt = "a member reports lastLogIndex: 43, commitIndex: 40";
    expect(await watch("4.2.5", 9, stuck)).toMatchObject({ kinds: [], doubt });
    expect((await watch("4.2.5", 10, stuck)).kinds).toEqual(["no-commit"]);
  });

  it("are no problem once they are committed", async () => {
    const mended = (at: number): Figures[] => (at < 12 ? stuck() : NODES.map(() => [43, 43]));
    expect(await watch("4.2.5", 13, mended)).toMatchObject(HEALTHY);
  });

  it("are normal in a busy queue, whose figures move every 5 s", async () => {
    const busy = (at: number): Figures[] => {
      const committed = 40 + 10 * Math.floor(at / 5);
      return NODES.map(() => [committed + 3, committed]);
    };
    expect(await watch("3.10.8", 14, busy)).toMatchObject(HEALTHY);
  });
});
