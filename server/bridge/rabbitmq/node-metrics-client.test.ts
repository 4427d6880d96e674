import { describe, expect, it, onTestFinished } from "vitest";
import { createManualClock } from "../../../tests/support/server/manual-clock.ts";
import { fakeServer } from "../../../tests/support/bridge/fake-server.ts";
import { createNodeMetricsClient } from "./node-metrics-client.ts";
import { METRICS } from "../../../tests/support/bridge/rabbitmq-recorded-fixture.ts";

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
