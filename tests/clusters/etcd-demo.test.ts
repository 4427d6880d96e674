/** `demo --etcd` with real processes: what it reports, what it refuses, and what it leaves behind. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, readdirSync, readlinkSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { createDemoClient } from "#server/diagnosis/bridge/etcd/demo-client.ts";
import { openEtcdCluster } from "#server/real-etcd/etcd-cluster.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { cutOff, put } from "./support/demo-cluster.ts";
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

function childrenOf(pid: number): readonly number[] {
  return readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim().split(" ").map(Number);
}

/** The process and those of its children that `killall node` would hit. The children come first. */
function nodeProcessesOf(pid: number): readonly number[] {
  const family = [...childrenOf(pid), pid];
  return family.filter((each) => readlinkSync(`/proc/${each}/exe`) === process.execPath);
}

it("follows a lost write, a freeze, and a kill, and ignores stray requests", async () => {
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

  // Advice calls this address the peer port.
  expect(`http://${shown()?.addr}`).toBe(old.place.advertisedUrl);
  expect(await put(old, "x", "kept")).toBe(true);
  await put(old, "password", "correct horse");
  await put(old, "/app/api_key", 'ab"cd, ef');
  await expect
    .poll(labels)
    .toEqual(expect.arrayContaining(["password = ***", "/app/api_key = ***"]));
  cutOff(cluster, old);
  void put(old, "x", "lost");
  await expect.poll(labels).toContain("x = lost");
  await expect.poll(() => cluster.leader !== undefined && cluster.leader !== old).toBe(true);
  cluster.cut([]);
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

  const other = cluster.members.find((each) => each !== old)!;
  const post = (body: string, headers = {}) =>
    fetch(`${old.place.advertisedUrl}/raft`, {
      method: "POST",
      headers: { "X-Server-From": other.uuid, ...headers },
      body,
    });

  const refusal = await post("no protobuf");
  expect(refusal.status).toBe(412);

  const ofCluster = {
    "X-Server-Version": cluster.program.version,
    "X-Etcd-Cluster-ID": refusal.headers.get("X-Etcd-Cluster-ID"),
  };

  expect((await post("no protobuf", ofCluster)).status).toBe(400);
  const heartbeatOfTerm127 = String.fromCodePoint(1 * 8, 8, 4 * 8, 127);
  expect((await post(heartbeatOfTerm127)).status).toBe(412);
  expect(JSON.stringify(messages)).not.toContain('"term":127');

  const ask = async (path: string, headers: string): Promise<string> => {
    const socket = connect(Number(new URL(old.place.advertisedUrl).port), "127.0.0.1");
    socket.write(`GET ${path} HTTP/1.1\r\nConnection: close\r\n${headers}\r\n\r\n`);
    return (await socket.toArray()).join("");
  };

  for (const header of ["Trailer: X", "Expect: 100-continue", "Upgrade: h2c"]) {
    expect(await ask("/version", `Host: localhost\r\n${header}`)).toContain("etcdserver");
  }

  expect(await ask("/members", "Host: 127.0.0.1")).toContain("etcd-1");
  expect(await ask("/members", "Host: other.example")).toMatch(/^HTTP\/1.1 403 /);
  expect(old.place.peerUrl, "etcd itself has no peer port").toMatch(/^unix:/);

  expect(cluster.state().origin?.warning).toBeUndefined();
});

it.concurrent.for(["SIGINT", "SIGKILL"] as const)(
  "leaves nothing after %s to every node process, not even a frozen member",
  async (signal, { expect, onTestFinished: finished }) => {
    const flags = ["demo", "--etcd", "--nodes=3", "--port=0", "--export-port=0", "--json"];
    const env = { ...process.env, ETCD_NAME: "other", RAFTGLASS_ETCD_PASSWORD: "hunter2" };
    const child = spawn(process.execPath, ["dist/server/cli.js", ...flags], { env });
    finished(() => void child.kill("SIGKILL"));
    const [line] = (await once(child.stdout, "data")) as [Buffer];
    const { members } = JSON.parse(String(line)) as {
      members: { pid: number; dataFolder: string }[];
    };
    const pids = members.map(({ pid }) => pid);
    expect(pids.filter(runs)).toHaveLength(3);
    expect(readFileSync(`/proc/${pids[0]}/environ`, "utf8").includes("hunter2")).toBe(false);
    process.kill(pids[0]!, "SIGSTOP");
    for (const pid of nodeProcessesOf(child.pid!)) process.kill(pid, signal);
    expect((await once(child, "exit"))[0]).toBe(signal === "SIGINT" ? 0 : null);
    await expect.poll(() => existsSync(join(members[0]!.dataFolder, ".."))).toBe(false);
    await expect.poll(() => pids.filter(runs)).toEqual([]);
  },
);

it("leaves no member running if the watchdog is killed too", async () => {
  const child = demo(await freeFolder(), "--etcd", "--nodes=1");
  const [line] = (await once(child.stdout, "data")) as [Buffer];
  const { members } = JSON.parse(String(line)) as { members: [{ pid: number }] };
  const [{ pid }] = members;
  onTestFinished(() => {
    if (runs(pid)) process.kill(pid, "SIGKILL");
  });
  const watchdogs = childrenOf(child.pid!).filter((each) => each !== pid);
  expect(watchdogs).toHaveLength(1);

  // A member that runs might end by itself, when it next writes to its closed log.
  process.kill(pid, "SIGSTOP");
  process.kill(watchdogs[0]!, "SIGKILL");
  child.kill("SIGKILL");
  await expect.poll(() => runs(pid)).toBe(false);
});

it.each([["--etcd"], ["--speed=4"]])("demo %s says whom its script has crashed", async (option) => {
  const child = demo(await freeFolder(), option, "--nodes=1");
  const [line] = (await once(child.stdout, "data")) as [Buffer];
  const { exporter } = JSON.parse(String(line)) as { exporter: string };
  const socket = new WebSocket(exporter);
  onTestFinished(() => socket.terminate());
  let stream = "";
  socket.on("message", (frame: Buffer) => {
    stream += String(frame);
  });
  await expect.poll(() => stream).toContain('"inactive');
  expect(stream).toContain('"inactive|crashed by the demo’s script"');
});

it("says once that the disk is full, however many members that ends", async () => {
  const etcd = join(await freeFolder(), "etcd");
  const script = `#!/bin/sh\ntrap 'echo no space left on device >&2; exit' TERM\netcd "$@" & wait`;
  writeFileSync(etcd, script, { mode: 0o755 });
  const warnings: string[] = [];

  const opened = await openEtcdCluster({
    etcd,
    size: 2,
    pace: { heartbeatMs: 100, electionMs: 1_000 },
    connect: createDemoClient,
    onWarning: (sentence) => warnings.push(sentence),
  });
  if (!opened.ok) throw new Error(opened.error);

  const { members } = opened.value;
  onTestFinished(() => opened.value.close());
  for (const member of members) process.kill(member.process!.pid!, "SIGTERM");
  await expect.poll(() => members.map(({ condition }) => condition)).toEqual(["down", "down"]);
  expect(warnings).toEqual([expect.stringMatching(/too full.*TMPDIR/)]);
});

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

it.each([
  [["--etcd", "--nodes=10"], 2, /--nodes is a number from 1 to 9/],
  [["--etcd", "--seed=2"], 2, /--etcd.* cannot be used with .*--seed/],
  [["--etcd", "--speed=2"], 2, /--etcd.* cannot be used with .*--speed/],
  [["--etcd", "etcd-of-nobody"], 1, /^etcd-of-nobody is not on the PATH: install/],
  [["--etcd", process.execPath], 1, /doesn't answer --version as etcd does: install/],
])("refuses %j by name", async (words, code, sentence) => {
  const child = demo(await freeFolder(), ...words);
  const said = child.stderr.toArray();
  expect((await once(child, "close"))[0]).toBe(code);
  expect((await said).join("")).toMatch(sentence);
});
