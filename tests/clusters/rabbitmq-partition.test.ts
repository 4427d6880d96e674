/** A RabbitMQ node that is cut off from the others: nobody is shown to lead who does not. */
import { describe, expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { assess } from "#viewer/core/cluster/index.ts";
import { type Picture, watchThroughBridge } from "./support/picture.ts";
import { allActive, isCutOff, ledBy, runs, untilNewLeader } from "./support/rabbitmq-picture.ts";
import type { RabbitNode } from "./support/rabbitmq-node.ts";
import { RabbitCluster, passwordFile } from "./support/rabbitmq.ts";
import { expectAnswer } from "./support/status.ts";

const DIVIDED = "the cluster was partitioned, and its records may differ";

/** Only a member's own figures show that it runs while it is cut off; a new queue has none yet. */
async function untilAllReport(picture: Picture, leader: RabbitNode): Promise<void> {
  await picture.until(
    "its leader, and figures of all members",
    (cluster) =>
      ledBy(leader)(cluster) &&
      [...cluster.nodes.values()].every(({ raft }) => raft?.commitIndex !== undefined),
  );
}

describe("a node that is cut off from the others and runs", () => {
  it("is isolated whichever node is asked, and is no false leader when it returns", async () => {
    const rabbit = await RabbitCluster.start();
    await rabbit.declare(rabbit.queue, "quorum");
    const words = ["--queue", rabbit.queue, "--password-file", await passwordFile()];
    const leader = rabbit.leader();
    const others = rabbit.nodes.filter((node) => node !== leader);

    // One bridge asks the node that will be cut off, one asks another, one asks them all.
    const ways = [[leader], others.slice(0, 1), rabbit.nodes];
    const pictures = await Promise.all(
      ways.map((nodes) =>
        watchThroughBridge(["rabbitmq", ...nodes.map(({ url }) => url), ...words]),
      ),
    );
    for (const picture of pictures) await untilAllReport(picture, leader);
    const asked = [...rabbit.nodes.map(({ url }) => url), ...words];
    await expectAnswer(asked, 0, /^Healthy: .* 3 of 3 voters up/);
    const cutAt = Date.now();
    await rabbit.cutOff(leader);

    for (const picture of pictures) {
      await picture.until(
        "the old leader is isolated, and the others run",
        (cluster) => isCutOff(leader)(cluster) && others.every((node) => runs(node)(cluster)),
      );
      expect(assess(picture.now()).leadership).not.toBe("none");
      expect(assess(picture.now()).majority).toBe("yes");
    }

    await expectAnswer(asked, 4, new RegExp(`${leader.name} (is|has been) cut off from`));

    await rabbit.reconnect(leader);
    const picture = requireValue(pictures[0], "the bridge that asks the old leader");

    // From 4.2 on Raft keeps the records, too, so that they agree again.
    if (Number.parseFloat(picture.now().origin?.version ?? "") >= 4.2) {
      await untilNewLeader(rabbit, picture, cutAt);
      await picture.until("everybody is back", allActive);
      return;
    }

    await picture.until("no node is shown as leader", ({ nodes }) =>
      [...nodes.values()].every(
        ({ role, otherWords }) => role === "unknown" && otherWords.includes(DIVIDED),
      ),
    );
  });
});

it("a leader that hears nobody ends up isolated, and another leads", async () => {
  const rabbit = await RabbitCluster.start({ config: ["net_ticktime = 8"] });
  await rabbit.declare(rabbit.queue, "quorum");
  const words = ["--queue", rabbit.queue, "--password-file", await passwordFile()];

  const picture = await watchThroughBridge([
    "rabbitmq",
    ...rabbit.nodes.map(({ url }) => url),
    ...words,
  ]);

  const leader = rabbit.leader();
  await untilAllReport(picture, leader);
  const cutAt = Date.now();
  await rabbit.deafen(leader);
  await picture.until("the old leader is isolated", isCutOff(leader));
  await untilNewLeader(rabbit, picture, cutAt);
  await expect.poll(() => assess(picture.now()).spare).toBe(0);

  // The other two reached each other all the time.
  expect(picture.states.map(({ cluster }) => assess(cluster).majority)).not.toContain("no");
});
