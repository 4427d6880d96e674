/** `raftglass bridge rabbitmq` beside a real cluster: is the picture right, and soon enough? */
import { writeFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { type Cluster, assess, isLeading } from "#viewer/core/cluster/index.ts";
import { certificates } from "./support/certificates.ts";
import {
  type Picture,
  expectSeenWithin,
  watchThroughBridge,
  printDelays,
} from "./support/picture.ts";
import { allActive, inactive, isLost, ledBy, untilNewLeader } from "./support/rabbitmq-picture.ts";
import type { RabbitNode } from "./support/rabbitmq-node.ts";
import type { QueueMemberStatus } from "./support/rabbitmq-status.ts";
import { RabbitCluster, passwordFile } from "./support/rabbitmq.ts";
import { freePorts } from "./support/free-ports.ts";
import { eventually } from "./support/servers.ts";

/** Who leads and who is online is right no later than this after RabbitMQ's own word. */
const WITHIN_MS = 750;
/** A frozen node: its figures are asked for once a second, and silence is 0.75 s long. */
const SILENCE_MS = 1_000 + 750;
/** Terms and indexes are written down every five seconds, and read once a second. */
const FIGURES_MS = 8_000;
/** RabbitMQ's record of who leads waits for a frozen node, and some time after it has thawed. */
const RECORD_MS = 10_000;

interface Watched {
  readonly rabbit: RabbitCluster;
  readonly picture: Picture;
}

/** What each member says when it is asked at its own node, once all of them say the same. */
function agreedStatus(
  rabbit: RabbitCluster,
  by: RabbitNode,
): Promise<readonly QueueMemberStatus[]> {
  return eventually("members that agree", async () => {
    const answers = await rabbit.status(by);
    // One that has just come back says what it knew when it went, until the leader has spoken.
    const words = answers.map(({ term, commitIndex, lastLogIndex }) =>
      [term, commitIndex, lastLogIndex].join(),
    );
    return new Set(words).size === 1 ? answers : undefined;
  });
}

function showsStatus(status: readonly QueueMemberStatus[]): (cluster: Cluster) => boolean {
  return ({ nodes }) =>
    status.every(({ node, role, term, commitIndex, lastLogIndex }) => {
      const shown = nodes.get(node);
      const { raft } = shown ?? {};
      const own = [raft?.term, raft?.commitIndex, raft?.lastLogIndex];
      return shown?.role === role && own.join() === [term, commitIndex, lastLogIndex].join();
    });
}

/**
 * The picture agrees with the members; gives the delay. The queue appends entries of its own when a
 * node or a channel comes or goes, which outdates a status, so the members are asked again.
 */
async function expectStatus({ rabbit, picture }: Watched, by: RabbitNode): Promise<number> {
  let last = { text: "", since: 0 };
  return eventually("a picture that agrees with the members", async () => {
    const status = await agreedStatus(rabbit, by);
    const text = JSON.stringify(status);
    if (text !== last.text) last = { text, since: Date.now() };
    return picture
      .until(text, showsStatus(status), last.since, FIGURES_MS)
      .catch((error: unknown) => {
        console.log(String(error));
        return undefined;
      });
  });
}

async function killAndReturn(watched: Watched, leader: RabbitNode): Promise<readonly number[]> {
  const { rabbit, picture } = watched;
  const killedAt = await rabbit.kill(leader);
  const gone = await picture.until("it is inactive", inactive(leader), killedAt);
  expectSeenWithin(gone, WITHIN_MS);
  const led = await untilNewLeader(rabbit, picture, killedAt);
  expectSeenWithin(led, WITHIN_MS);
  await picture.until("why", () =>
    Boolean(picture.node(leader.name)?.otherWords.includes("connection refused")),
  );
  await rabbit.restart(leader);
  await picture.until("everybody is back", allActive);

  return [gone, led];
}

async function moveLeadership(
  { rabbit, picture }: Watched,
  to: RabbitNode,
): Promise<readonly number[]> {
  const movedAt = Date.now();
  await rabbit.transfer(rabbit.leader(), to);
  const next = await rabbit.leadsAfter(movedAt);
  expect(next.node).toBe(to.name);
  const led = await picture.until("the other leads", ledBy(to), next.at);
  expectSeenWithin(led, WITHIN_MS);
  return [led];
}

async function freezeAndThaw({ rabbit, picture }: Watched): Promise<readonly number[]> {
  const frozen = rabbit.leader();
  const frozenAt = rabbit.freeze(frozen);
  const silence = await picture.until("it is unreachable", isLost(frozen), frozenAt);
  expectSeenWithin(silence, SILENCE_MS + WITHIN_MS);
  await expect.poll(() => picture.node(frozen.name)?.otherWords).toContain("no answer in time");
  await picture.until("no node is shown as leader", ({ nodes }) =>
    [...nodes.values()].every((node) => node.isInactive || node.role === "unknown"),
  );
  await rabbit.leadsAfter(frozenAt);
  const thawedAt = rabbit.thaw(frozen);
  const back = await picture.until("it is active", allActive, thawedAt);
  expectSeenWithin(back, WITHIN_MS + SILENCE_MS);
  const led = await picture.until("who leads", (cluster) => ledBy(rabbit.leader())(cluster));
  expectSeenWithin(led, RECORD_MS);

  return [silence, back, led];
}

async function loseQuorum({ rabbit, picture }: Watched): Promise<readonly number[]> {
  const leader = rabbit.leader();
  const [other, left] = rabbit.nodes.filter((node) => node !== leader) as [RabbitNode, RabbitNode];
  const killedAt = Date.now();
  await Promise.all([leader, other].map((node) => rabbit.kill(node)));

  // Both may be the ones that are asked: then nobody says that they are down.
  const alone = (cluster: Cluster): boolean =>
    cluster.nodes.get(left.name)?.role === "unknown" &&
    [leader, other].every((node) => isLost(node)(cluster));
  const seen = await picture.until("one without a leader", alone, killedAt);
  expectSeenWithin(seen, 2 * WITHIN_MS);
  const returnsAt = Date.now();
  await Promise.all([leader, other].map((node) => rabbit.restart(node)));
  const led = await untilNewLeader(rabbit, picture, returnsAt);
  await picture.until("everybody is back", allActive);

  return [seen, led];
}

/** No leader was shown that had not begun to lead, and none with another's term. */
function expectNoLie({ rabbit, picture }: Watched): void {
  const led = rabbit.led();
  const terms = new Set(led.map(({ node, term }) => `${node} in ${term}`));
  const shown = new Set<string>();
  for (const { at, cluster } of picture.states) {
    const leaders = [...cluster.nodes.values()].filter(isLeading);
    expect(leaders.length).toBeLessThanOrEqual(1);
    for (const { uuid, raft } of leaders) {
      expect(led.some((word) => word.node === uuid && word.at <= at + 1)).toBe(true);
      if (raft?.term !== undefined) shown.add(`${uuid} in ${raft.term}`);
    }
  }

  expect([...shown].filter((word) => !terms.has(word))).toEqual([]);
  expect(shown.size).toBeGreaterThanOrEqual(3);
  expect(picture.refused).toEqual([]);
}

/** A leader whose ports are closed to us still leads, as the others report. They stay closed. */
async function closeLeaderPorts(rabbit: RabbitCluster, words: readonly string[]): Promise<void> {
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

  await all.until(
    "it still leads, and one more may fail",
    (cluster) => ledBy(leader)(cluster) && allActive(cluster) && assess(cluster).spare === 1,
  );

  // Nobody else was named who could say more.
  expect(assess(alone.now())).toMatchObject({ leadership: "unknown", spare: undefined });
  const later = [...all.states, ...alone.states].filter(({ at }) => at > closedAt);
  for (const { cluster } of later) {
    expect(inactive(leader)(cluster)).toBe(false);
    expect(assess(cluster).leadership).not.toBe("none");
    expect(assess(cluster).majority).not.toBe("no");
  }
}

describe("the picture of a quorum queue", () => {
  // One test, because starting a cluster is what costs processor time.
  it("follows a crash, a move, a freeze, a lost quorum and closed ports", async () => {
    const rabbit = await RabbitCluster.start();
    const [first, second] = rabbit.nodes as [RabbitNode, RabbitNode];
    await rabbit.declare(rabbit.queue, "quorum");
    const words = ["--queue", rabbit.queue, "--password-file", await passwordFile()];
    const picture = await watchThroughBridge(["rabbitmq", first.url, second.url, ...words]);
    const watched = { rabbit, picture };

    await picture.until(
      "its leader and all members",
      (cluster) => ledBy(rabbit.leader())(cluster) && allActive(cluster),
    );

    const { nodes, origin } = picture.now();
    expect([...nodes.keys()]).toEqual(rabbit.nodes.map(({ name }) => name));

    for (const { name, clientUrl } of rabbit.nodes) {
      expect(nodes.get(name)).toMatchObject({
        commonName: name,
        addr: clientUrl,
        isInactive: false,
      });
      expect(nodes.get(name)?.otherWords).toEqual(["role reported by the cluster"]);
    }

    expect(origin).toMatchObject({ kind: "rabbitmq", name: "orders" });
    expect(origin?.version).toMatch(/^\d+\.\d+\.\d+/);

    await expectStatus(watched, first);
    await rabbit.publish(20);
    expectSeenWithin(await expectStatus(watched, first), FIGURES_MS);
    const appended = picture.events.filter(({ event }) => event.details === "append-entries");
    expect(new Set(appended.map(({ event }) => event.target)).size).toBe(2);
    for (const { event } of picture.events) expect(event.payload).toMatchObject({ derived: true });

    printDelays("kill -9 of the leader", await killAndReturn(watched, rabbit.leader()));
    expectSeenWithin(await expectStatus(watched, first), FIGURES_MS);

    const to = requireValue(
      rabbit.nodes.find((node) => node !== rabbit.leader()),
      "three nodes",
    );

    printDelays("a leadership moved", await moveLeadership(watched, to));
    printDelays("SIGSTOP of the leader", await freezeAndThaw(watched));
    printDelays("loss of the quorum", await loseQuorum(watched));
    printDelays("terms and indexes", [await expectStatus(watched, first)]);
    expectNoLie(watched);

    await closeLeaderPorts(rabbit, words);
  });

  it("works over TLS, and refuses wrong users, missing queues and classic ones", async () => {
    const { ca, server } = await certificates();
    const [port = 0] = await freePorts(1);

    const config = [
      `management.ssl.port = ${port}`,
      "management.ssl.ip = 127.0.0.1",
      `management.ssl.cacertfile = ${ca}`,
      `management.ssl.certfile = ${server.cert}`,
      `management.ssl.keyfile = ${server.key}`,
    ];

    const rabbit = await RabbitCluster.start({ size: 1, config });
    await rabbit.declare(rabbit.queue, "quorum");
    await rabbit.declare("old", "classic");
    const { name, url } = requireValue(rabbit.nodes[0], "one node");
    const secure = `https://127.0.0.1:${port}`;
    const file = await passwordFile();
    const proof = ["--password-file", file];
    const words = ["rabbitmq", secure, "--cacert", ca, "--queue", rabbit.queue, ...proof];
    const picture = await watchThroughBridge(words);
    await picture.until("its term", ({ nodes }) => nodes.get(name)?.raft?.term !== undefined);
    expect(picture.node(name)).toMatchObject({ role: "leader", isInactive: false });

    const refused = async (...more: readonly string[]): Promise<string> => {
      // Unlike running the command to its end, this also returns if the bridge starts after all.
      const outcome = await watchThroughBridge(["rabbitmq", ...more]).then(() => "started", String);
      expect(outcome).toContain("the bridge ended with 1");
      return outcome;
    };

    const queue = ["--queue", rabbit.queue];
    expect(await refused(secure, ...queue, ...proof)).toContain("its certificate is not trusted");
    const plain = await refused(secure.replace("https", "http"), ...queue);
    expect(plain).toMatch(/it does not speak HTTP|connection lost/);
    expect(await refused(url, ...queue)).toContain("it requires a user name and password");
    expect(await refused(url, "--queue", "old", ...proof)).toContain("it is a classic queue");
    expect(await refused(url, "--queue", "no", ...proof)).toContain('it has no queue "no" in');
    const elsewhere = await refused(url, ...queue, "--vhost", "shop", ...proof);
    expect(elsewhere).toContain('it has no queue "orders" in the virtual host "shop"');
    await writeFile(file, "guest:guess\n");
    expect(await refused(url, ...queue, ...proof)).toContain("it rejected the user: Login failed");
    const amqp = requireValue(rabbit.nodes[0], "one node").clientUrl.replace("amqp", "http");
    expect(await refused(amqp, ...queue)).toMatch(/it does not speak HTTP|connection lost/);
  });
});
