/** The Raft group of a JetStream stream beside what the servers log. */
import { describe, expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { NatsCluster, type NatsNode } from "./support/nats.ts";
import { ACCOUNT } from "./support/nats-accounts.ts";
import { follows, leads, leadsAlone, untilLeaderShown } from "./support/nats-picture.ts";
import { WITHIN_MS, expectSeenWithin, watchThroughBridge, printDelays } from "./support/picture.ts";

describe("the picture of a stream's group", () => {
  it("shows its leader, killed, frozen and moved, as the servers log it", async () => {
    const nats = await NatsCluster.start();
    const [any] = nats.nodes;
    await nats.addStream(requireValue(any, "three servers"), "ORDERS");
    const urls = nats.nodes.map(({ url }) => url);
    const picture = await watchThroughBridge(["nats", ...urls, "--stream", "ORDERS"]);
    expect(picture.now().origin).toMatchObject({ kind: "nats", name: "C1 > ORDERS" });
    const since = Date.now();
    const leader = await nats.streamLeader("ORDERS");
    await picture.until("its leader", leadsAlone(leader));
    expect(picture.now().nodes.size).toBe(3);

    await nats.ask(leader, "ORDERS.new", { number: 1 });
    await picture.until("an entry that went to both others", () => {
      const entries = picture.events.filter(({ event }) => event.details === "append-entries");
      return new Set(entries.map(({ event }) => event.target)).size === 2;
    });

    const after = async (what: string, was: NatsNode): Promise<NatsNode> => {
      await picture.until(what, (cluster) => !leads(was)(cluster));
      return untilLeaderShown(picture, async () => {
        const now = await nats.streamLeader("ORDERS");
        return now === was ? undefined : now;
      });
    };

    await nats.ask(leader, "$JS.API.STREAM.LEADER.STEPDOWN.ORDERS");
    const second = await after("it steps down", leader);
    await nats.kill(second);
    const third = await after("it is killed", second);
    await nats.restart(second);
    await picture.until("back", follows(second));
    nats.freeze(third);
    await after("it is frozen", third);
    nats.thaw(third);
    await picture.until("thawed", follows(third));

    const delays = nats.streamsLed("ORDERS").flatMap(({ at, name }) => {
      const led = requireValue(
        nats.nodes.find((node) => node.name === name),
        "a server of ours",
      );
      const seen = picture.states.find(
        (belief) => belief.at >= at - WITHIN_MS && leads(led)(belief.cluster),
      );
      return at < since ? [] : [Math.max(0, (seen?.at ?? Infinity) - at)];
    });

    expect(delays.length).toBeGreaterThanOrEqual(3);
    for (const delay of delays) expectSeenWithin(delay, WITHIN_MS);
    printDelays(`nats, leaders of a stream of ${ACCOUNT}`, delays);
  });
});
