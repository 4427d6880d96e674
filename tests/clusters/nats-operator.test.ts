/** A stream of an account in NATS' operator mode, where accounts have a name and an id. */
import { expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { NatsCluster } from "./support/nats.ts";
import { operatorAccounts } from "./support/nats-operator.ts";
import { leadsAlone } from "./support/nats-picture.ts";
import { watchThroughBridge } from "./support/picture.ts";

it("finds a stream in operator mode by its account's name or id, or by itself", async () => {
  const accounts = operatorAccounts("orders-team");
  const nats = await NatsCluster.start({ accounts });
  await nats.addStream(requireValue(nats.nodes[0], "three servers"), "ORDERS");
  const leader = await nats.streamLeader("ORDERS");
  const urls = nats.nodes.map(({ url }) => url);
  for (const account of [["--account", "orders-team"], ["--account", accounts.id], []]) {
    const picture = await watchThroughBridge(["nats", ...urls, "--stream", "ORDERS", ...account]);
    await picture.until(`its leader, ${account.join(" ")}`, leadsAlone(leader));
    const roles = (): string[] => [...picture.now().nodes.values()].map(({ role }) => role);
    await expect.poll(() => roles().toSorted()).toEqual(["follower", "follower", "leader"]);
    expect(picture.stderr).toEqual([]);
  }

  const other = watchThroughBridge(["nats", ...urls, "--stream", "ORDERS", "--account", "other"]);
  await expect(other).rejects.toThrow("it holds no replica of the stream ORDERS");
});
