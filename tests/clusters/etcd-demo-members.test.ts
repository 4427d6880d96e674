/** Members of `demo --etcd` that keep it from being called healthy, though its messages look sound. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import protobuf from "protobufjs/light.js";
import { callEtcd } from "../support/bridge/call-etcd.ts";
import { createDemoClient } from "#server/diagnosis/bridge/etcd/demo-client.ts";
import { openEtcdCluster } from "#server/real-etcd/etcd-cluster.ts";
import { transactionOf } from "#server/real-etcd/serial-numbers.ts";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { verdictAt } from "../support/verdicts.ts";
import { cutOff, etcdctl } from "./support/demo-cluster.ts";
import { freePorts } from "./support/free-ports.ts";

async function openCluster(onMessage: (message: Message) => void = () => {}) {
  const pace = { heartbeatMs: 100, electionMs: 1_000 };
  const opened = await openEtcdCluster({
    etcd: "etcd",
    size: 3,
    pace,
    connect: createDemoClient,
    onMessage,
  });
  if (!opened.ok) throw new Error(opened.error);

  onTestFinished(() => opened.value.close());
  return opened.value;
}

/** Opens a cluster, and judges its stream from then on, since "healthy" needs its replies. */
async function watchCluster() {
  const messages: Message[] = [];
  const lines: { type: "frame"; at: Instant; text: string }[] = [];
  const add = (message: Message): void => {
    messages.push(message);
    lines.push({ type: "frame", at: instant(performance.now()), text: encode(message) });
  };

  const cluster = await openCluster(add);
  lines.length = 0;
  add(cluster.state());
  return { cluster, messages, verdict: () => verdictAt(lines) };
}

it("doubts the cluster while a restarted member runs and serves no clients", async () => {
  const cluster = await openCluster();
  const member = cluster.members[0]!;
  await cluster.crash(member);
  cutOff(cluster, member);
  cluster.restart(member);
  await expect.poll(() => cluster.state().origin?.doubt).toBe("etcd-1 serves no clients yet");
  cluster.cut([]);
  await expect.poll(() => cluster.state().origin?.doubt).toBeUndefined();
  expect(member.isServing).toBe(true);
});

it("tells etcd's quota alarm, and a removed leader, as what they are", async () => {
  const { cluster, messages, verdict } = await watchCluster();
  const leader = cluster.leader!;

  // etcdctl can't raise an alarm. This is an AlarmRequest: ACTIVATE, the member's id, NOSPACE.
  const id = BigInt(`0x${leader.uuid}`).toString();
  const alarm = new protobuf.Writer().uint32(8).int32(1).uint32(16).uint64(id).uint32(24).int32(1);

  await callEtcd(leader.place.clientUrl, "Maintenance/Alarm", Buffer.from(alarm.finish()), 30_000);
  await expect.poll(() => verdict()?.sentence).toContain("the database is over its quota");
  const write = transactionOf({ id: 1, first: 1, serial: 1, key: "x", value: "1" });
  expect(await leader.client?.write(write)).toMatchObject({
    error: { kind: "refused", reason: "database space exceeded" },
  });
  await etcdctl(leader, ["alarm", "disarm"]);
  await expect.poll(() => verdict()?.state).toBe("healthy");

  messages.length = 0;
  const isRemoved = async (): Promise<boolean> => {
    // The member may end before it answers.
    await etcdctl(leader, ["member", "remove", leader.uuid]).catch(() => undefined);
    return !cluster.members.includes(leader);
  };

  await expect.poll(isRemoved, { interval: 500 }).toBe(true);
  await expect.poll(() => leader.condition).toBe("down");
  expect(JSON.stringify(messages)).not.toMatch(/inactive|warning|dropped/);
});

it("calls no cluster healthy with a member that it can't see, until that is removed", async () => {
  const { cluster, verdict } = await watchCluster();
  const endpoints = `--endpoints=${cluster.members[0]!.place.clientUrl}`;
  const env = { ...process.env, ETCDCTL_API: "3" };
  const member = (...words: readonly string[]) =>
    promisify(execFile)("etcdctl", [endpoints, "member", ...words], { env });
  const ends = () => cluster.state().nodes.flatMap(({ raft }) => raft?.lastLogIndex ?? []);

  // etcd refuses a change until its members have been connected for 5 s.
  const [port] = await freePorts(1);
  const add = () => member("add", "extra", `--peer-urls=http://127.0.0.1:${port}`);
  await expect.poll(add, { interval: 1_000 }).toBeDefined();
  await expect.poll(() => verdict()?.sentence).toMatch(/^Health not confirmed: .* did not start/);
  expect(ends()).toEqual([]);

  const stranger = cluster.state().nodes.at(-1)!.uuid;
  await expect.poll(() => member("remove", stranger), { interval: 1_000 }).toBeDefined();
  await expect.poll(() => verdict()?.state).toBe("healthy");
  expect(ends()).toHaveLength(3);
});
