import { expect, it } from "vitest";
import { fail, ok } from "#viewer/core/base/index.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { TOO_LARGE } from "../client/failure.ts";
import { type StreamGroup, peerOf, readJsz } from "./nats-responses.ts";
import type { NatsServerStatus } from "./server-status.ts";
import { leaderlessIn } from "./stream-leaders.ts";
import { createStreamWatch } from "./stream-watch.ts";

const NAMES = ["n1", "n2", "n3"];

/** What `own` lists of a stream. It heard from the other `names` `ago` milliseconds ago. */
function listOf(own: string, leader: string, ago = 100, names = NAMES) {
  const replicas = names
    .filter((name) => name !== own)
    .map((name) => ({ id: peerOf(name), name, isOffline: false, contact: { at: 0, ago } }));
  const about = { account: "A", accountName: "A", name: "S", raftGroup: "", lastMessage: 0 };
  const stream: StreamGroup = { ...about, clusterName: "C", leader, replicas };
  return { id: peerOf(own), url: own, streams: [stream] };
}

it.each([
  ["a leader that hears the others", [listOf("n1", "n1"), listOf("n2", "")], undefined],
  ["a leader that we can't ask, heard by another", [listOf("n2", "n1")], undefined],
  ["a single replica", [listOf("n1", "n1", 0, [])], undefined],
  ["a leader that hears nobody", [listOf("n1", "n1", 6_000)], true],
  ["a leader that has stepped down", [listOf("n1", ""), listOf("n2", "n1")], true],
  ["a server that has just started", [listOf("n1", "n1", 0, []), listOf("n2", "")], true],
  ["one replica of three without a leader", [listOf("n2", "")], false],
])("%s", (_, lists, isCertain) => {
  expect(leaderlessIn(lists, new Set()).get("A S")?.isCertain).toBe(isCertain);
});

it.each([
  [true, undefined],
  [false, true],
])("a stream grows from one replica to three, and the new ones are pending: %s", (pending, is) => {
  const replicas = ["n2", "n3"].map((name) => ({ name, current: false, active: 0, pending }));
  const stream = { name: "S", cluster: { name: "C", leader: "n1", replicas } };
  const account = { name: "A", stream_detail: [stream] };
  const read = readJsz(JSON.stringify({ server_id: "N1", account_details: [account] }));
  if (!read.ok) throw new Error(read.error.text);
  const lists = [{ id: peerOf("n1"), url: "n1", streams: read.value.streams }, listOf("n2", "")];
  expect(leaderlessIn(lists, new Set()).get("A S")?.isCertain).toBe(is);
});

it("a replica whose peers are down has no leader, whomever it names", () => {
  const down = new Set(["n1", "n3"].map(peerOf));
  expect(leaderlessIn([listOf("n2", "n1")], down).get("A S")?.isCertain).toBe(true);
});

function watched(bytes: number) {
  const clock = createManualClock();
  const cluster = { leader: "n1", metaLeader: "n1", read: 0 };

  const servers = NAMES.map((name) => ({
    url: name,
    failure: () => undefined,
    status: () =>
      ({ identity: { serverId: name }, leader: cluster.metaLeader }) as NatsServerStatus,
    overview: () => ({ serverId: name, isDisabled: false, streams: [], streamCount: 1 }),
    listStreams() {
      if (name === "n1") cluster.read += bytes;
      const list = { ...listOf(name, cluster.leader), bytes };
      return Promise.resolve(bytes === Infinity ? fail(TOO_LARGE) : ok(list));
    },
  }));

  const watch = createStreamWatch(servers, clock);
  const after = async (seconds: number) => {
    for (let second = 0; second < seconds; second += 1) {
      await watch.poll(new Set());
      clock.advance(1_000);
    }
    return watch.facts();
  };

  return { cluster, after };
}

it("a stream without a leader is a problem after 3 s, and until it has one", async () => {
  const { cluster, after } = watched(1_000);
  cluster.leader = "";
  const unchecked = "a stream had no leader when it was last listed";
  expect(await after(3)).toEqual({ symptoms: [], unchecked });
  const groups = { names: ["A > S"], total: 1 };
  expect((await after(1)).symptoms).toMatchObject([{ effect: "no-leader", groups }]);
  cluster.leader = "n2";
  expect(await after(1)).toEqual({ symptoms: [] });
});

it("a long list is read rarely, which is said, but at once when the servers change", async () => {
  const { cluster, after } = watched(2_000_000);
  expect((await after(50)).warning).toBe("Streams are checked only every 100 s.");
  expect(cluster.read).toBe(2_000_000);
  Object.assign(cluster, { leader: "", metaLeader: "n2" });
  expect((await after(5)).symptoms).toHaveLength(1);
});

it("servers that keep changing are not read more than the budget allows", async () => {
  const { cluster, after } = watched(2_000_000);
  for (let change = 0; change < 360; change += 1) {
    cluster.metaLeader = `n${change}`;
    await after(10);
  }
  expect(cluster.read / 3_600).toBeLessThan(50_000);
});

it("says that a list which is too long was not checked", async () => {
  const { warning } = await watched(Infinity).after(1);
  expect(warning).toBe("A server's streams can't be checked: its response is too large.");
});
