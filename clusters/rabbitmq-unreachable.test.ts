/** A node of a real RabbitMQ that runs, but can't be reached by us. */
import { expect, it } from "vitest";
import { assess } from "../src/core/stream/cluster/index.ts";
import { watchThroughBridge } from "./testing/picture.ts";
import { allActive, inactive, isLost, ledBy } from "./testing/rabbitmq-picture.ts";
import { RabbitCluster, passwordFile } from "./testing/rabbitmq.ts";

it("a leader whose ports are closed to us leads by the others' word", async () => {
  const rabbit = await RabbitCluster.start();
  await rabbit.declare(rabbit.queue, "quorum");
  const words = ["--queue", rabbit.queue, "--password-file", await passwordFile()];
  const leader = rabbit.leader();
  const all = await watchThroughBridge([
    "rabbitmq",
    ...rabbit.nodes.map(({ url }) => url),
    ...words,
  ]);
  const alone = await watchThroughBridge(["rabbitmq", leader.url, ...words]);
  for (const picture of [all, alone]) {
    await picture.until(
      "its term",
      ({ nodes }) => nodes.get(leader.name)?.raft?.term !== undefined,
    );
  }
  const closedAt = Date.now();
  await rabbit.closeHttpPorts(leader);
  await alone.until("nothing is known of it", isLost(leader));
  const lostAt = Date.now();
  await all.until("8 s more", () => (all.states.at(-1)?.at ?? 0) > lostAt + 8_000);

  expect([ledBy(leader)(all.now()), allActive(all.now())]).toEqual([true, true]);
  expect(assess(all.now()).spare).toBe(1);
  // Nobody else was named who could say more.
  expect(assess(alone.now())).toMatchObject({ leadership: "unknown", spare: undefined });
  const later = [...all.states, ...alone.states].filter(({ at }) => at > closedAt);
  for (const { cluster } of later) {
    expect(inactive(leader)(cluster)).toBe(false);
    expect(assess(cluster).leadership).not.toBe("none");
    expect(assess(cluster).majority).not.toBe("no");
  }
});
