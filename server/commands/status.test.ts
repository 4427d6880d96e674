import { join } from "node:path";
import { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { answerAs } from "#tests/support/bridge/fake-nats.ts";
import { fakeServer } from "#tests/support/bridge/fake-server.ts";
import { NAMES, fakes } from "#tests/support/bridge/nats-group-fixture.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { visibleNamesIn } from "#tests/support/server/visible-names.ts";

const CASES = fileURLToPath(new URL("../../tests/scoreboard/corpus/inference", import.meta.url));
const piped = (text: string, ...words: string[]) =>
  runCommand(["status", "-", ...words], { input: Readable.from([Buffer.from(text)]) });
const fatal = (error: string): string =>
  JSON.stringify({
    level: "fatal",
    ts: "2026-03-09T10:00:45.000Z",
    caller: "etcdserver/raft.go:243",
    msg: "failed to save Raft hard state and entries",
    error,
  });

describe("the status of logs", () => {
  it("has the cause, its line, one step and what is not known", { tags: "long" }, async () => {
    const { code, out, err } = await piped(fatal("input/output error"));
    expect([code, err]).toEqual([4, ""]);
    expect(out).toMatch(/^This member crashed.*\n {2}stdin:1 .*\nNext: .* dmesg -T\n.*not known/s);
  });

  it("gives the step that its command belongs to, for a peer known only by address", async () => {
    const lines = [
      "10:00:00.000Z [DEBUG] storage.raft: failed to contact: server-id=0c1d2e3f time=9.5s",
      '10:00:02.000Z [ERROR] storage.raft: failed to heartbeat to: peer=store-2.rack-seventeen:8201 error="dial tcp 192.0.2.2:8201: connect: no route to host"',
    ].map((line) => `2026-03-09T${line}\n`);
    const { out } = await piped(lines.join(""));
    expect(out).toMatch(
      /^Next: From this member, try the peer port[^]* nc -vz .*192\.0\.2\.2 8201$/m,
    );
  });

  it("can't tell, and blames no warning, before the first election is due", async () => {
    const lines = [
      '[INFO]  nomad.raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:s1 Address:192.0.2.1:4647}]"',
      '[INFO]  nomad.raft: entering follower state: follower="Node at 192.0.2.1:4647 [Follower]"',
      "[WARN]  client: failed to fingerprint a kernel feature",
    ].map((line) => `2026-03-09T10:00:00.000Z ${line}`);
    const { code, out } = await piped(["==> Starting Nomad agent...", ...lines, ""].join("\n"));
    expect([code, out]).toEqual([3, expect.stringMatching(/^No leader yet/)]);
    expect(out).not.toContain("fingerprint");
  });

  it.each([[[]], [["--json"]], [["--markdown", "--verbatim"]]])(
    "has no secret or escape: %j",
    async (words) => {
      const { out } = await piped(fatal("\u001b[2J https://me:hunter22@host"), ...words);
      expect(out).toContain("crashed");
      for (const text of ["hunter22", "\u001b"]) expect(out).not.toContain(text);
    },
  );

  it("counts the problems that it has no room for, and the unrelated files", async () => {
    const logs = [1, 2, 3, 4, 5].map((n) => {
      const name = `store-${n}.rack-seventeen.north.internal.example.org`;
      const start = {
        level: "info",
        ts: "2026-03-09T10:00:40.000Z",
        caller: "embed/etcd.go:1",
        msg: "starting an etcd server",
        name,
      };
      return [`${n}.log`, `${JSON.stringify(start)}\n${fatal("input/output error")}\n`] as const;
    });

    const others = { "chart.html": "<!DOCTYPE html><html></html>", "plan.edn": "", "6.log": "" };
    const folder = await folderOf({ ...Object.fromEntries(logs), ...others });
    const { out } = await runCommand(["status", folder]);
    expect(out).toContain("Also: 4 more problems");
    expect(out).toContain("Next: On store-1…, look for disk errors");
    expect(out).toMatch(/6\.log\s+was\s+skipped/);
    const { err } = await runCommand(["history", folder]);
    expect(err).toMatch(/^\S+6\.log was skipped.*\n2 unrelated files were skipped\.\s*$/);
  });

  it.each([[[]], [["--json"]], [["--markdown"]]])(
    "names a file that it leaves out: %j",
    async (words) => {
      const quiet = '{"level":"info","ts":"2026-03-12T10:00:00.000Z","msg":"compacted"}\n';
      const folder = await folderOf({ "old.log": fatal("input/output error"), "new.log": quiet });
      const { out } = await runCommand(["status", folder, ...words]);
      expect(out).toMatch(/Left out \S*new\.log, which has no known event/);
      if (words.includes("--markdown")) expect(out).toContain("Left out new.log");
    },
  );

  it("can't be told without a line of Raft, also in JSON", async () => {
    const { code, out } = await piped("hello\n", "--json");
    expect(code).toBe(3);
    expect(JSON.parse(out)).toMatchObject({ verdict: "unknown", status: { state: "unknown" } });
  });

  it.for(visibleNamesIn(CASES))(
    "is that of history, and short: %s",
    { tags: "long" },
    async (name) => {
      const run = (command: string, ...words: string[]) =>
        runCommand([command, join(CASES, name), ...words]);
      const history = await run("history", "--json");
      const { status, problems } = JSON.parse(history.out) as Record<string, { state?: string }>;
      expect(JSON.parse((await run("status", "--json")).out)).toMatchObject({ status, problems });
      const { code, out, err } = await run("status");
      expect([code === 0, err]).toEqual([status?.state === "healthy", ""]);
      expect(out.match(/.{1,80}/g)?.length).toBeLessThanOrEqual(12);
    },
  );
});

describe("the status of an address", () => {
  it("is that of the system that answers there", { tags: "long" }, async () => {
    const hosts = (await fakes()).map(({ url }) => new URL(url).host);
    const { code, out } = await runCommand(["status", ...hosts]);
    expect([code, out]).toEqual([0, expect.stringMatching(/^Healthy: n1 .* 3 of 3/)]);
  });

  it("has a problem that a bridge would still hold back", async () => {
    const servers = await fakes();
    answerAs(servers[0], { leader: "n1", names: NAMES, ago: 60_000, heard: ["n2"] });
    const { code, out } = await runCommand([
      "status",
      ...servers.map(({ url }) => url),
      "--for=0.1",
    ]);
    expect([code, out]).toEqual([4, expect.stringContaining("n3 is cut off from n1 and n2")]);
  });

  it("is not healthy while a member is unseen, nor is its recording", async () => {
    const file = join(await folderOf({}), "look.ndjson");
    const [, follower] = await fakes();
    const { code, out } = await runCommand(["status", follower.url, "--for=0.1", "-o", file]);
    expect([code, out]).toEqual([3, expect.stringContaining("Found only 2 of 3 members")]);
    expect((await runCommand(["history", file])).out).toMatch(/^Health not confirmed: n1 leads/);
  });

  it("can't be told of another server, and repeats no password", async () => {
    const { url } = await fakeServer();
    const other = await runCommand(["status", url]);
    expect([other.code, other.out]).toEqual([3, expect.stringContaining("another kind")]);
    const { out, err } = await runCommand(["status", url.replace("//", "//me:hunter22@")]);
    expect(out + err).not.toContain("hunter22");
  });

  it("is that of an exporter at any port", { tags: "long" }, async () => {
    const state = '{"type":"state","data":{"nodes":[{"uuid":"a","state":"leader"}]}}';
    const file = join(await folderOf({ "a.ndjson": `[0,${state}]\n[100,[]]\n` }), "a.ndjson");
    const playing = startCommand(["play", file, "--export-port", "0", "--loop", "--no-token"]);
    const { host } = new URL(addressIn(await playing.firstOutput, "ws"));
    const { code, out, err } = await runCommand(["status", host, "--for=2"]);
    expect([code, err]).toEqual([3, ""]);
    expect(out).toContain("a has led");
  });
});

it("has room to say what an open port doesn't prove, in a split", async () => {
  const states = ["leader", "follower", "follower", "follower|isolated", "follower|isolated"];
  const nodes = states.map((state, at) => ({ uuid: `etcd-${at + 1}`, state }));
  const { out } = await piped(`${JSON.stringify({ type: "state", data: { nodes } })}\n`);
  expect(out.replaceAll("\n", " ")).toMatch(/doesn't prove that messages pass\. +nc -vz/);
});

it("takes piped messages for an exporter's, whatever its kind", async () => {
  const nodes = ["leader", "follower", "follower"].map((state, at) => ({ uuid: `n${at}`, state }));
  const data = { nodes, origin: { kind: "etcd", name: "c1" } };
  const { code, out } = await piped(`${JSON.stringify({ type: "state", data })}\n`);
  expect([code, out.includes("Healthy")]).toEqual([3, false]);
});

describe("a source's own words in the status", () => {
  const nodes = ["leader", "follower", "follower"].map((state, at) => ({ uuid: `n${at}`, state }));
  const statusWith = async (origin: object): Promise<string> => {
    const { out } = await piped(`${JSON.stringify({ type: "state", data: { nodes, origin } })}\n`);
    return out.replaceAll("\n", " ");
  };

  it.each([
    [{ warning: "The picture is incomplete." }, " answers it. The picture is incomplete. "],
    [{ warning: "NTP is not checked" }, " answers it. NTP is not checked. "],
    [{ warning: "n1 has given up." }, " answers it. But n1 has given up. "],
    [{ doubt: "N1 serves no clients yet" }, "n0 leads, but N1 serves no clients yet. "],
    [{ doubt: "The disks were not checked." }, "n0 leads. The disks were not checked. "],
  ])("keep their case, and only a clause follows “but”: %j", async (origin, words) => {
    expect(await statusWith(origin)).toContain(words);
  });
});
