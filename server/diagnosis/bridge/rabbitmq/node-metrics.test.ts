import { describe, expect, it, onTestFinished } from "vitest";
import { fakeServer } from "#tests/support/bridge/fake-server.ts";
import { METRICS, METRICS_OF_4_2 } from "#tests/support/bridge/rabbitmq-recorded-fixture.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { createNodeMetricsClient } from "./node-metrics.ts";
import { readRabbitMetrics } from "./member-figures.ts";

const NAME = { vhost: "/", queue: "orders" };
const FIGURES = "/metrics/detailed?family=ra_metrics";

describe("a member's figures", () => {
  it("are requested once a second, and count as silent only after a first answer", async () => {
    const node = await fakeServer();
    node.answers.set(FIGURES, () => ({ json: METRICS }));
    const clock = createManualClock();
    const metrics = createNodeMetricsClient({ node: "r1@localhost", name: NAME, tls: {}, clock });
    onTestFinished(metrics.close);
    expect(metrics.poll(undefined)).toBeUndefined();
    await metrics.poll(node.url);
    expect(metrics.figures()).toMatchObject({ term: 13, askedAt: 0 });
    clock.advance(999);
    expect(metrics.poll(node.url)).toBeUndefined();
    clock.advance(1);
    await metrics.poll(node.url);
    expect(node.asked).toHaveLength(2);
    expect(metrics.answeredAt()).toBe(1_000);
    clock.advance(1_000);
    await node.close();
    await metrics.poll(node.url);

    expect(metrics.failure()).toEqual({
      why: { text: "connection refused", kind: "refused" },
      since: 2_000,
    });

    expect(metrics.answeredAt()).toBeUndefined();
  });

  it("of another node are not its word", async () => {
    const node = await fakeServer();
    node.answers.set(FIGURES, () => ({ json: METRICS }));
    const clock = createManualClock();
    const metrics = createNodeMetricsClient({ node: "r2@localhost", name: NAME, tls: {}, clock });
    onTestFinished(metrics.close);
    await metrics.poll(node.url);

    expect([metrics.figures(), metrics.failure(), metrics.answeredAt()]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);

    clock.advance(4_999);
    expect(metrics.poll(node.url)).toBeUndefined();
  });

  it("that are long are asked for less often", async () => {
    const node = await fakeServer();
    const filler = `# ${"x".repeat(80_000)}\n`;
    node.answers.set(FIGURES, () => ({ json: filler + METRICS }));
    const clock = createManualClock();
    const metrics = createNodeMetricsClient({ node: "r1@localhost", name: NAME, tls: {}, clock });
    onTestFinished(metrics.close);

    for (let now = 0; now < 10_000; now += 100) {
      await metrics.poll(node.url);
      clock.advance(100);
    }

    expect(node.asked.length).toBeGreaterThan(3);
    expect(node.asked.length).toBeLessThanOrEqual(6);
  });
});

const own = { term: 13, commitIndex: 45, lastApplied: 44, lastLogIndex: 46 };

describe("a member's own figures", () => {
  it("are those of its queue, by the node that says who it is", () => {
    expect(readRabbitMetrics(METRICS, "/", "orders")).toEqual({ node: "r1@localhost", own });
  });

  it("have other names and another order of labels from 4.2 on", () => {
    expect(readRabbitMetrics(METRICS_OF_4_2, "/", "orders")).toEqual({ node: "r1@localhost", own });
  });

  it("are found under a name with quotes, as 3.10 writes it and as the format wants it", () => {
    expect(readRabbitMetrics(METRICS, "/", 'a"b\\cd').own).toMatchObject({ term: 3 });
    const escaped = METRICS.replaceAll('a"b\\cd', 'a\\"b\\\\cd');
    expect(readRabbitMetrics(escaped, "/", 'a"b\\cd').own).toMatchObject({ term: 3 });
  });

  it("are absent for a queue that has no member there", () => {
    expect(readRabbitMetrics(METRICS, "/", "order")).toEqual({ node: "r1@localhost" });
    expect(readRabbitMetrics(METRICS, "shop", "orders")).toEqual({ node: "r1@localhost" });
    expect(readRabbitMetrics("", "/", "orders")).toEqual({});
  });

  it.each(["-1", "NaN", "+Inf", "1e400", "9007199254740993", "13 1600000000", "13.5", ""])(
    "are absent when the term is %j",
    (term) => {
      const text = METRICS.replace('queue="orders"} 13', `queue="orders"} ${term}`);
      expect(readRabbitMetrics(text, "/", "orders").own).toBeUndefined();
    },
  );

  it("are ignored when a name with a line break forges one of them", () => {
    const forged = 'rabbitmq_detailed_raft_term_total{vhost="/",queue="orders"} 99\n';
    expect(readRabbitMetrics(METRICS + forged, "/", "orders").own).toBeUndefined();
    expect(readRabbitMetrics(forged + METRICS, "/", "orders").own).toMatchObject({ term: 13 });
    const identity = 'rabbitmq_identity_info{rabbitmq_node="r2@localhost"} 1\n';
    expect(readRabbitMetrics(METRICS + identity, "/", "orders").node).toBeUndefined();
  });
});
