/** What the stream of `demo --etcd` says of requests and values, held against etcd's own state. */
import { type TestContext, it } from "vitest";
import { createDemoClient } from "#server/diagnosis/bridge/etcd/demo-client.ts";
import { GOING_AWAY } from "#server/exporter/close-codes.ts";
import { createAccessGuard } from "#server/http/access-guard.ts";
import { openEtcdDemo } from "#server/real-etcd/etcd-demo.ts";
import type { Member } from "#server/real-etcd/member.ts";
import type { ClientRequest, DemoCommand, NodeReport } from "#viewer/core/protocol/index.ts";
import { DiskFollower } from "../verification/faults/etcd-disk-follower.ts";
import { etcdctl } from "./support/demo-cluster.ts";

const HOST = "127.0.0.1";

/** Starts a demo, and writes x = 1. */
async function openDemo({ expect, onTestFinished }: TestContext) {
  const nodes = new Map<string, NodeReport>();
  const requests = new Map<number, ClientRequest>();

  const opened = await openEtcdDemo({
    etcd: "etcd",
    size: 3,
    pace: { heartbeatMs: 200, electionMs: 2_000 },
    script: "none",
    connect: createDemoClient,
    guard: createAccessGuard({ host: HOST, hosts: [], origins: [] }),
    listenOn: { host: HOST, port: 0, portOption: "--port" },
    onMessage(message) {
      if (message.type !== "nodechange" || message.node.state === undefined) return;
      nodes.set(message.node.uuid, message.node);
      for (const request of message.node.requests ?? []) requests.set(request.id, request);
    },
  });
  if (!opened.ok) throw new Error(opened.error);

  onTestFinished(() => opened.value.close(GOING_AWAY, "the test is over"));
  const { cluster, demo } = opened.value;

  /** Presses as soon as that is possible, and returns the id of the newest request. */
  const press = async (command: DemoCommand): Promise<number> => {
    await expect.poll(() => demo!.perform(command)).toMatchObject({ isDone: true });
    return requests.size;
  };

  const until = (id: number, facts: Partial<ClientRequest>) =>
    expect.poll(() => requests.get(id)).toMatchObject(facts);
  const shown = ({ uuid }: Member) => nodes.get(uuid);

  const untilAllHold = (stored: string | undefined) =>
    expect
      .poll(() => cluster.members.map((member) => shown(member)?.raft?.stored))
      .toEqual(cluster.members.map(() => stored));

  await until(await press({ action: "write" }), { answer: "ok", outcome: "committed" });
  await untilAllHold("x = 1");
  return { cluster, demo: demo!, requests, press, until, shown, untilAllHold };
}

/** The value of x, and how many puts it has had. */
async function realX(member: Member): Promise<readonly [value: string, puts: number]> {
  const json = await etcdctl(member, ["get", "x", "--consistency=s", "--write-out=json"]);
  const { kvs } = JSON.parse(json) as { kvs: [{ value: string; version: number }] };
  return [atob(kvs[0].value), kvs[0].version];
}

it.concurrent("tells a stale read, and a write that is lost", async (context) => {
  const { expect } = context;
  const { cluster, requests, press, until, shown, untilAllHold } = await openDemo(context);
  const old = cluster.leader!;
  const member = old.uuid;
  const lost = await press({ action: "split-and-write" });
  await expect.poll(() => old.state.role).not.toBe("leader");
  const read = await press({ action: "read", member });
  const unlogged = await press({ action: "write", member });
  await until(await press({ action: "write" }), { value: "4", answer: "ok" });

  await until(await press({ action: "local-read", member }), {
    value: "1",
    outcome: "stale",
    latest: "4",
  });

  expect([shown(old)?.raft?.stored, await realX(old)]).toEqual(["x = 1", ["1", 1]]);
  await until(read, { answer: "none", obstacle: "no-majority" });
  await until(unlogged, { answer: "none", outcome: "unlogged" });
  await until(lost, { answer: "none", obstacle: "no-majority", outcome: "uncommitted" });
  const { index, term } = requests.get(lost)!;
  const disk = new DiskFollower(member, old.place.dataFolder).readNew();
  expect(disk.findLast((record) => "index" in record)).toMatchObject({ index, term });

  await press({ action: "heal" });
  await until(lost, { answer: "none", outcome: "lost" });
  await untilAllHold("x = 4");
  expect(await realX(old)).toEqual(["4", 2]);
  await until(await press({ action: "local-read", member }), { value: "4", outcome: "current" });
  expect(cluster.state().nodes.flatMap((node) => node.requests ?? [])).toContainEqual(
    requests.get(lost),
  );
});

it.concurrent("tells a write that commits after all, and its retries", async (context) => {
  const { expect } = context;
  const { cluster, requests, press, until, shown } = await openDemo(context);
  const request = await press({ action: "crash-and-write" });
  await until(request, { answer: "none", obstacle: "no-majority", outcome: "uncommitted" });
  const down = cluster.members.find(({ isDown }) => isDown)!;
  expect(shown(down)?.raft).toBeUndefined();

  await until(await press({ action: "read", member: down.uuid }), {
    answer: "refused",
    obstacle: "down",
  });

  await press({ action: "restart" });
  await until(request, { answer: "none", outcome: "committed" });
  const leader = cluster.leader!;
  await expect.poll(() => realX(leader)).toEqual(["2", 2]);
  const { index, term } = requests.get(request)!;

  expect(shown(leader)?.raft?.lastEntries).toContainEqual({
    index,
    term,
    kind: "write",
    label: "x = 2",
  });

  await until(await press({ action: "write" }), { answer: "ok" });
  await until(await press({ action: "retry", request }), {
    retryOf: request,
    serial: request,
    answer: "ok",
    outcome: "skipped",
  });

  expect(await realX(leader)).toEqual(["3", 3]);
  await until(await press({ action: "retry-as-new", request }), {
    answer: "ok",
    outcome: "repeated",
  });

  expect(await realX(leader)).toEqual(["2", 4]);
  await until(request, { serial: request });
  await etcdctl(leader, ["del", "", "--prefix"]);
  await until(await press({ action: "retry", request }), { outcome: "repeated", forgotten: true });
});

it.concurrent("follows what others write, a handover and a freeze", async (context) => {
  const { expect } = context;
  const { cluster, demo, press, until, shown, untilAllHold } = await openDemo(context);
  const leader = cluster.leader!;
  await etcdctl(leader, ["txn"], 'value("x") = "0"\n\nput x A\n\nput x B\n\n');
  await expect(etcdctl(leader, ["put", "x", "99", "--lease=1234"])).rejects.toThrow("lease");
  await untilAllHold("x = B");
  expect(shown(leader)?.raft?.lastEntries?.map(({ label }) => label)).toContain(
    "txn: either x = A or x = B",
  );
  await etcdctl(leader, ["del", "x"]);
  await untilAllHold(undefined);

  const follower = cluster.members.find((each) => each !== leader)!;
  await until(await press({ action: "write", member: follower.uuid }), {
    answer: "ok",
    term: leader.state.term,
  });

  await until(await press({ action: "read", member: follower.uuid }), {
    value: "2",
    outcome: "current",
  });

  await press({ action: "lead", member: follower.uuid });
  await expect.poll(() => shown(follower)?.state).toBe("leader");
  const member = leader.uuid;
  await press({ action: "freeze", member });
  expect(shown(leader)?.state).toBe("inactive|frozen");

  await until(await press({ action: "local-read", member }), {
    answer: "none",
    obstacle: "frozen",
  });

  await press({ action: "thaw", member });
  await untilAllHold("x = 2");
  await press({ action: "crash", member });
  expect(demo.perform({ action: "restart", member }).isDone).toBe(true);
  await expect.poll(() => leader.isDown).toBe(false);
  await untilAllHold("x = 2");
});

it.concurrent("keeps a member up that restarts while cut off, and says that it is starting", async (context) => {
  const { cluster, press, until } = await openDemo(context);
  const follower = cluster.members.find((each) => each !== cluster.leader)!;
  const member = follower.uuid;
  for (const action of ["cut-off", "crash", "restart"] as const) await press({ action, member });
  await context.expect.poll(() => follower.state.role).toMatch(/candidate/);
  const conditions = new Set<string>();
  const watching = setInterval(() => conditions.add(follower.condition), 50);
  context.onTestFinished(() => clearInterval(watching));
  await until(await press({ action: "local-read", member }), { obstacle: "starting" });
  context.expect([...conditions]).toEqual(["up"]);
});
