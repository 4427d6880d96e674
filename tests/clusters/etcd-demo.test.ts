/** `demo --etcd` with real processes: what it reports, what it refuses, and what it leaves behind. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createDemoClient } from "../../server/diagnosis/bridge/etcd/demo-client.ts";
import { openEtcdCluster } from "../../server/real-etcd/etcd-cluster.ts";
import type { Message } from "../../src/core/stream/protocol/index.ts";
import { freeFolder } from "./support/servers.ts";

function demo(folder: string, ...words: readonly string[]) {
  const flags = ["demo", "--port=0", "--export-port=0", "--json", ...words];
  const env = { ...process.env, TMPDIR: folder, ETCD_NAME: "other" };
  const child = spawn(process.execPath, ["dist/server/cli.js", ...flags], { env });
  onTestFinished(() => void child.kill("SIGKILL"));
  return child;
}

function runs(pid: number): boolean {
  const stat = `/proc/${pid}/stat`;
  return existsSync(stat) && !readFileSync(stat, "utf8").includes(") Z ");
}

it("follows a lost write, a freeze, a kill and bytes that it can't decode", async () => {
  const messages: Message[] = [];
  const opened = await openEtcdCluster({
    etcd: "etcd",
    size: 3,
    pace: { heartbeatMs: 100, electionMs: 1_000 },
    connect: createDemoClient,
    onMessage: (message) => messages.push(message),
  });
  if (!opened.ok) throw new Error(opened.error);
  const cluster = opened.value;
  onTestFinished(() => cluster.close());
  const old = cluster.leader!;
  const shown = () => cluster.state().nodes.find(({ uuid }) => uuid === old.uuid);
  const labels = () => shown()?.raft?.lastEntries?.map(({ label }) => label);
  expect((await old.client!.put("x", "kept")).ok).toBe(true);
  cluster.split([old]);
  void old.client!.put("x", "lost");
  await expect.poll(labels).toContain("x = lost");
  await expect.poll(() => cluster.leader !== undefined && cluster.leader !== old).toBe(true);
  cluster.heal();
  await expect.poll(labels).not.toContain("x = lost");
  expect(labels()).toContain("x = kept");

  process.kill(old.process!.pid!, "SIGSTOP");
  await expect.poll(() => shown()?.state).toBe("inactive|frozen");
  messages.length = 0;
  const outcomes = () =>
    messages.flatMap((each) =>
      each.type === "event" && each.target === old.uuid ? [each.outcome] : [],
    );
  await expect.poll(outcomes).toContain("refused");
  expect(outcomes()).not.toContain(undefined);
  process.kill(old.process!.pid!, "SIGKILL");
  await expect.poll(() => shown()?.state).toBe("inactive");
  cluster.restart(old);
  await expect.poll(() => old.isServing).toBe(true);

  const headers = { "X-Server-From": cluster.members.find((each) => each !== old)!.uuid };
  const answer = await fetch(`${old.place.advertisedUrl}/raft`, {
    method: "POST",
    headers,
    body: "no protobuf",
  });
  // Only etcd itself names its cluster.
  expect(answer.headers.has("X-Etcd-Cluster-ID")).toBe(true);
  expect(cluster.state().origin?.warning).toContain("incomplete");
});

it.concurrent.for(["SIGINT", "SIGKILL"] as const)(
  "leaves nothing after %s, not even a frozen member",
  async (signal, { expect, onTestFinished: finished }) => {
    const flags = ["demo", "--etcd", "--nodes=3", "--port=0", "--export-port=0", "--json"];
    const env = { ...process.env, ETCD_NAME: "other" };
    const child = spawn(process.execPath, ["dist/server/cli.js", ...flags], { env });
    finished(() => void child.kill("SIGKILL"));
    const [line] = (await once(child.stdout, "data")) as [Buffer];
    const { members } = JSON.parse(String(line)) as {
      members: { pid: number; dataFolder: string }[];
    };
    const pids = members.map(({ pid }) => pid);
    expect(pids.filter(runs)).toHaveLength(3);
    process.kill(pids[0]!, "SIGSTOP");
    child.kill(signal);
    expect((await once(child, "exit"))[0]).toBe(signal === "SIGINT" ? 0 : null);
    await expect.poll(() => existsSync(join(members[0]!.dataFolder, ".."))).toBe(false);
    await expect.poll(() => pids.filter(runs)).toEqual([]);
  },
);

const fake = (version: string, words: string): string =>
  `#!/bin/sh\n[ "$1" = --version ] && echo "etcd Version: ${version}" && exit\necho "${words}" >&2`;

it.each([
  [undefined, /^There is no .*install etcd 3\.4 or later/],
  [fake("3.3.25", ""), /3\.3\.25, which is too old/],
  [fake("3.5.0", "bad luck"), /^etcd-\d didn't start \("bad luck"\)/],
  [fake("3.5.0", "write wal: no space left on device"), /too full.*TMPDIR/],
])("says in one sentence why etcd won't do: %#", async (script, sentence) => {
  const folder = await freeFolder();
  const path = join(await freeFolder(), "etcd");
  if (script !== undefined) writeFileSync(path, script, { mode: 0o755 });
  const child = demo(folder, "--etcd", path, "--nodes=2");
  const said = child.stderr.toArray();
  expect((await once(child, "close"))[0]).toBe(1);
  expect((await said).join("").trim().split("\n")).toEqual([expect.stringMatching(sentence)]);
  expect(readdirSync(folder)).toEqual([]);
});
