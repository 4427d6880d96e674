/** `raftglass bridge nats` where servers are lost: who runs, who is down, who is cut off? */
import { describe, expect, it } from "vitest";
import { peerOf } from "#server/diagnosis/bridge/nats/nats-responses.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import {
  type YesNoUnknown,
  type Cluster,
  assess,
  isIsolated,
  isLeading,
  isTakingPart,
} from "#viewer/core/cluster/index.ts";
import { NatsCluster, type NatsNode } from "./support/nats.ts";
import { expectSeenWithin, watchThroughBridge } from "./support/picture.ts";
import { createRouteProxy } from "./support/route-proxy.ts";
import { freePorts } from "./support/free-ports.ts";
import { expectAnswer } from "./support/status.ts";

const namesOf = (nodes: readonly NatsNode[]): string => nodes.map(({ name }) => name).join();

/** Names of the members of which that is said, and of the leaders. */
function membersBy({ nodes }: Cluster, takesPart: YesNoUnknown): string {
  const found = [...nodes.values()].filter((node) => isTakingPart(node) === takesPart);
  return found.map(({ commonName }) => commonName).join();
}

function leadersIn({ nodes }: Cluster): string {
  return [...nodes.values()]
    .filter((node) => isLeading(node) && !isIsolated(node))
    .map(({ commonName }) => commonName)
    .join();
}

describe("five servers, of which three are killed", () => {
  it("are two that run, three that are down, and no majority", async () => {
    const nats = await NatsCluster.start({ size: 5 });
    const leader = await nats.leader();
    const urls = nats.nodes.map(({ url }) => url);
    const picture = await watchThroughBridge(["nats", ...urls]);

    await picture.until(
      "all run",
      (cluster) => membersBy(cluster, "yes") === namesOf(nats.nodes),
      0,
    );

    await expect.poll(() => assess(picture.now()).spare).toBe(2);
    await expectAnswer(urls, 0, /^Healthy: .* 5 of 5 voters up/);

    const others = nats.nodes.filter((node) => node !== leader);
    const killed = nats.nodes.filter((node) => [leader, others[0], others[1]].includes(node));
    const alive = nats.nodes.filter((node) => !killed.includes(node));
    const killedAt = Date.now();
    await Promise.all(killed.map((node) => nats.kill(node)));

    const known = await picture.until(
      "three are down",
      (cluster) => membersBy(cluster, "no") === namesOf(killed),
      killedAt,
    );

    console.log(`nats, three of five killed: known after ${known} ms`);
    await expect.poll(() => membersBy(picture.now(), "yes")).toBe(namesOf(alive));
    expect(assess(picture.now()).majority).toBe("no");

    // Who sees them only now, and names the two alone, may say "not known", but nothing false.
    const later = await watchThroughBridge(["nats", ...alive.map(({ url }) => url)]);
    await later.until("two that run", (cluster) => membersBy(cluster, "yes") === namesOf(alive), 0);
    expect(later.now().counts.voters).toBe(5);
    expect(assess(later.now()).majority).not.toBe("yes");
    await expectAnswer(urls, 4, /No leader/);
  });
});

describe("a server that is cut off from the others and runs", () => {
  it("is isolated, as a follower and as a leader", async () => {
    const proxy = createRouteProxy();
    const nats = await NatsCluster.start({ proxy });
    const urls = nats.nodes.map(({ url }) => url);
    const picture = await watchThroughBridge(["nats", ...urls]);
    const leader = await nats.leader();
    await picture.until("its leader", (cluster) => leadersIn(cluster) === leader.name, 0);

    const follower = requireValue(
      nats.nodes.find((node) => node !== leader),
      "three servers",
    );

    const isCutOff =
      ({ name }: NatsNode) =>
      ({ nodes }: Cluster): boolean => {
        const node = nodes.get(peerOf(name));
        return node !== undefined && isIsolated(node);
      };

    const cutAt = Date.now();
    proxy.cutOff(follower.name);
    const known = await picture.until("the follower is isolated", isCutOff(follower), cutAt);
    console.log(`nats, a follower that is cut off: isolated after ${known} ms`);
    expectSeenWithin(known, 6_500);
    expect(leadersIn(picture.now())).toBe(leader.name);
    expect(membersBy(picture.now(), "no")).toBe(follower.name);
    await expectAnswer(urls, 4, new RegExp(`${follower.name} is cut off from n. and n.`));
    proxy.reconnect();

    await picture.until(
      "all take part",
      (cluster) => membersBy(cluster, "yes") === namesOf(nats.nodes),
    );

    // The follower may have come back with a higher term, which forces an election.
    const last = await nats.settled();
    const { name } = last;
    const lostAt = Date.now();
    proxy.cutOff(name);
    const lost = await picture.until("the leader is isolated", isCutOff(last), lostAt);

    const next = await picture.until(
      "another leads alone",
      (cluster) => leadersIn(cluster) !== "" && !leadersIn(cluster).includes(name),
      lostAt,
    );

    console.log(`nats, a leader that is cut off: isolated after ${lost} ms, next after ${next} ms`);
    proxy.reconnect();

    await picture.until(
      "all take part",
      (cluster) => membersBy(cluster, "yes") === namesOf(nats.nodes),
    );
  });
});

describe("a leader that is cut off in one direction", () => {
  async function watched() {
    const proxy = createRouteProxy();
    const nats = await NatsCluster.start({ proxy });
    const picture = await watchThroughBridge(["nats", ...nats.nodes.map(({ url }) => url)]);
    const { name } = await nats.leader();
    await picture.until("its leader", (cluster) => leadersIn(cluster) === name, 0);
    return { proxy, picture, name };
  }

  it("is replaced and counts as lost if nobody hears it", async () => {
    const { proxy, picture, name } = await watched();
    proxy.mute(name);

    await picture.until(
      "another leads, and may lose nobody",
      (cluster) =>
        !["", name].includes(leadersIn(cluster)) &&
        membersBy(cluster, "no") === name &&
        assess(cluster).spare === 0,
    );

    expect(picture.now().nodes.get(peerOf(name))?.isInactive).toBe(false);
  });

  it("leads nobody if it hears nobody, though the others still follow it", async () => {
    const { proxy, picture, name } = await watched();
    const cutAt = Date.now();
    proxy.deafen(name);
    const known = await picture.until(
      "it is isolated, and nobody leads",
      (cluster) => membersBy(cluster, "no") === name && leadersIn(cluster) === "",
      cutAt,
    );
    expectSeenWithin(known, 6_500);
  });
});

describe("a server whose monitoring can't be reached", () => {
  it("runs by the word of the leader, and is down once it is killed", async () => {
    const nats = await NatsCluster.start();
    const leader = await nats.leader();

    const hidden = requireValue(
      nats.nodes.find((node) => node !== leader),
      "three servers",
    );

    const [closed = 0] = await freePorts(1);
    const urls = nats.nodes.map((node) =>
      node === hidden ? `http://127.0.0.1:${closed}` : node.url,
    );
    const picture = await watchThroughBridge(["nats", ...urls]);

    await picture.until(
      "all run",
      (cluster) => membersBy(cluster, "yes") === namesOf(nats.nodes),
      0,
    );

    await expect.poll(() => assess(picture.now()).spare).toBe(1);
    await nats.kill(hidden);
    await picture.until("it is down", (cluster) => membersBy(cluster, "no") === hidden.name);
  });
});
