/** A stream of an account in NATS' operator mode, where accounts have a name and an id. */
import { expect, it } from "vitest";
import { requireValue } from "../src/core/base/index.ts";
import { NatsCluster } from "./testing/nats.ts";
import { operatorAccounts } from "./testing/nats-operator.ts";
import { leadsAlone } from "./testing/nats-picture.ts";
import { watchThroughBridge } from "./testing/picture.ts";
import { eventually } from "./testing/servers.ts";
import type { NatsAccounts } from "./testing/nats-accounts.ts";

/**
 * About one such cluster in twenty never finds room for a stream, or has a server that doesn't list
 * its replica: start another.
 */
async function clusterWithStream(accounts: NatsAccounts, attempts = 4): Promise<NatsCluster> {
  const nats = await NatsCluster.start({ accounts });
  try {
    await nats.addStream(requireValue(nats.nodes[0], "three servers"), "ORDERS");
    for (const { url } of nats.nodes) {
      const isListed = async (): Promise<true | undefined> => {
        const answer = await fetch(`${url}/jsz?acc=${accounts.id}&streams=1`);
        return (await answer.text()).includes('"ORDERS"') || undefined;
      };
      await eventually(`the stream at ${url}`, isListed, 5_000);
    }
    return nats;
  } catch (error) {
    if (attempts === 1) throw error;
    return clusterWithStream(accounts, attempts - 1);
  }
}

it("finds a stream in operator mode by its account's name or id, or by itself", async () => {
  const accounts = operatorAccounts("orders-team");
  const nats = await clusterWithStream(accounts);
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
