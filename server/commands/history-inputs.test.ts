import { once } from "node:events";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { startRefusingServer } from "#tests/support/server/refusing-server.ts";
import { runCommand, startCommand, unwrapped } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { keepAlive } from "#tests/support/core/messages.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { toldHandover, toldWin } from "#tests/support/core/wins.ts";

const ETCD = fileURLToPath(new URL("../../tests/fixtures/logs/etcd-3.5-json", import.meta.url));
const HEADER = `{"format":"raftglass-recording","version":1,"start":${Date.UTC(2026, 0, 5, 10)}}\n`;

type History = Record<"leaders" | "elections", readonly Record<string, unknown>[]>;

const node = (uuid: string, state: string, term: number) => ({ uuid, state, raft: { term } });
const state = (...nodes: readonly object[]) => ({ type: "state", data: { nodes } });
const change = (...report: Parameters<typeof node>) => ({
  type: "nodechange",
  data: { action: "update", node: node(...report) },
});
const event = (source: string, target: string, details: string, payload = {}) => ({
  type: "event",
  data: { source, target, details, payload },
});
const LED = state(node("a", "leader", 1), node("b", "follower", 1), node("c", "follower", 1));
const CRASH = [
  LED,
  change("a", "inactive", 1),
  change("b", "candidate", 2),
  event("c", "b", "request-vote-reply", { term: 2, granted: true }),
  change("b", "leader", 2),
];
const DEGRADED =
  "b leads, but a is down. With 2 of 3 voters, the cluster tolerates no more failures.";
const REASON = "a went down while it was leader.";

/** One a second. A text is a change of the connection. */
function linesOf(messages: readonly (object | string)[]): string {
  const lines = messages.map((each, index) => [
    index === 0 ? 0 : 1_000,
    ...(typeof each === "string" ? ["g", each] : ["f", JSON.stringify(each)]),
  ]);
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}

const piped = (input: string | Buffer, ...words: readonly string[]) =>
  runCommand(["history", "-", ...words], { input: Readable.from([input]) });

async function jsonOf(input: string | Buffer): Promise<History> {
  return JSON.parse((await piped(input, "--json")).out) as History;
}

describe("a recording", () => {
  const text = HEADER + linesOf(CRASH);
  const second = (count: number): string =>
    new Date(Date.UTC(2026, 0, 5, 10, 0, count)).toISOString();

  it("has no leader while there is no majority, and no election when it is back", async () => {
    const down = [change("b", "inactive", 1), change("c", "inactive", 1), change("a", "leader", 1)];
    const { leaders, elections } = await jsonOf(
      HEADER + linesOf([LED, ...down, change("b", "follower", 1)]),
    );
    expect(leaders).toEqual([
      { name: "a", term: 1, from: second(0), until: second(2), firstSeen: true },
      { name: "a", term: 1, from: second(4) },
    ]);
    expect(elections).toEqual([]);
  });

  it("lets status list what a calm verdict left unchecked", async () => {
    const statusOf = async (messages: readonly object[]): Promise<unknown> => {
      const input = Readable.from([HEADER + linesOf(messages)]);
      return JSON.parse((await runCommand(["status", "-", "--json"], { input })).out);
    };

    const calls = ["b", "c"].map((to) => event("a", to, "heartbeat"));
    const replies = ["b", "c"].map((from) => event(from, "a", "heartbeat-reply"));
    const rounds = (round: readonly object[]) => [LED, ...Array.from({ length: 20 }, () => round)];

    expect(await statusOf(rounds(calls))).toMatchObject({
      verdict: "unknown",
      unchecked: ["majority", "replies", "logs", "commits"],
    });

    expect(await statusOf(rounds([...calls, ...replies]))).toMatchObject({
      verdict: "healthy",
      unchecked: ["logs", "commits"],
    });

    expect(await statusOf(CRASH)).not.toHaveProperty("unchecked");
  });

  it("does not know who led during a long silence", async () => {
    const beat = event("a", "b", "heartbeat");
    const late = `${JSON.stringify([600_000, "f", JSON.stringify(beat)])}\n`;
    const { leaders } = await jsonOf(
      HEADER + linesOf([LED, JSON.parse(encode(keepAlive("a"))), beat, beat, beat]) + late,
    );
    expect(leaders).toEqual([
      { name: "a", term: 1, from: second(0), until: second(4), firstSeen: true, lastSeen: true },
      { name: "a", term: 1, from: second(604), firstSeen: true },
    ]);
  });

  it.each([
    ["plain", text],
    ["gzip", gzipSync(text)],
    ["UTF-16", Buffer.from(`\u{feff}${text}`, "utf16le")],
  ])("gives leaders and elections: %s", async (_form, input) => {
    const at = (second: number): string => `2026-01-05T10:00:0${second}.000Z`;
    expect(await jsonOf(input)).toEqual({
      status: {
        state: "degraded",
        leaders: ["b"],
        since: at(1),
        at: at(4),
        sentence: DEGRADED,
      },
      problems: [
        {
          kind: "unreachable",
          members: ["a"],
          from: at(1),
          count: 1,
          confidence: "proven",
          beganUnseen: true,
          sentence: "a, then the leader, has been down since 10:00:01 or earlier.",
          next: { check: "On a, see if the server is running.", command: "ss -ltnp" },
          evidence: [],
        },
      ],
      members: [{ name: "a" }, { name: "b" }, { name: "c" }],
      leaders: [
        { name: "a", term: 1, from: at(0), until: at(1), firstSeen: true },
        { name: "b", term: 2, from: at(4) },
      ],
      elections: [
        {
          at: at(2),
          term: 2,
          candidates: ["b"],
          votes: [{ from: "c", for: "b", granted: true }],
          winner: "b",
          reason: REASON,
          confidence: "proven",
        },
      ],
      unread: 0,
    });
  });

  it("gets no time of day that it does not have", async () => {
    const { out, err } = await piped(JSON.stringify(CRASH, undefined, 2));
    expect(err).toContain("100 ms apart");

    expect(out.split("\n")).toEqual([
      DEGRADED,
      "The last message came at 0.4 s; the recording has no time of day.",
      "",
      "Why:",
      "  a, then the leader, has been down since 0.1 s or earlier.",
      "",
      "Members:       last sign of life",
      "  a  down",
      "  b  leader    0.4 s",
      "  c  follower  0.4 s",
      "",
      "Check next:",
      "  On a, see if the server is running.",
      "    ss -ltnp",
      "",
      "History:",
      `  0.100 s  ${REASON}`,
      `           ${toldWin("b", { term: 2, voters: ["c"] })}.`,
      "           The leader may have been lost before this time.",
      "",
      "Leaders:",
      "  a, term 1: 0.000 s or earlier to 0.100 s or earlier",
      "  b, term 2: 0.400 s to the last message",
      "",
      "Its messages have no times: they are shown 100 ms apart.",
    ]);
  });

  it("calls a node by its latest name", async () => {
    const renamed = {
      type: "nodechange",
      data: { action: "update", node: { uuid: "a", commonName: "alpha" } },
    };
    expect((await jsonOf(linesOf([LED, renamed]))).leaders).toMatchObject([{ name: "alpha" }]);
  });

  it("claims nothing about the time without a connection", async () => {
    const { leaders, elections } = await jsonOf(
      linesOf([LED, "lost", "open", change("b", "leader", 5)]),
    );
    expect(leaders).toEqual([
      { name: "a", term: 1, fromMs: 0, untilMs: 1_000, firstSeen: true, lastSeen: true },
      { name: "b", term: 5, fromMs: 3_000, firstSeen: true },
    ]);
    expect(elections).toEqual([]);
  });

  const down = node("a", "inactive", 1);
  const next = node("b", "leader", 2);
  const third = node("c", "follower", 2);
  const BETWEEN_POLLS = `proven: ${REASON}`;

  it.each([
    ["a leader that comes back", [change("a", "inactive", 1), change("a", "leader", 1)], []],
    ["a crash between two polls", [state(down, next, third)], [BETWEEN_POLLS]],
    ["the same with the winner listed first", [state(next, down, third)], [BETWEEN_POLLS]],
    [
      "a new term of the same leader",
      [change("a", "leader", 2)],
      ["unknown: The cause is unknown."],
    ],
    [
      "a transfer",
      [event("a", "b", "timeout-now"), change("b", "leader", 2), change("a", "follower", 2)],
      [`proven: ${toldHandover("a", "b")}.`],
    ],
    [
      "an election without a winner",
      CRASH.slice(1, 3),
      ["proven: a went down while it was leader. Whether there is a new one is not known."],
    ],
  ])("explains %s", async (_what, messages, expected) => {
    const { elections } = await jsonOf(linesOf([LED, ...messages]));
    expect(elections.map(({ confidence, reason }) => [confidence, reason].join(": "))).toEqual(
      expected,
    );
  });

  it("is read up to 10,000 leaders, where the state is last known", { tags: "long" }, async () => {
    const terms = Array.from({ length: 10_050 }, (_, index) => change("a", "leader", index + 1));
    const input = HEADER + linesOf([LED, change("c", "inactive", 1), ...terms]);
    const { status, problems, leaders } = JSON.parse((await piped(input, "--json")).out) as Record<
      "status",
      object
    > &
      Record<"problems" | "leaders", readonly Record<string, unknown>[]>;

    expect(status).toMatchObject({
      state: "unknown",
      leaders: [],
      sentence:
        "Reading stopped at 12:46:41 UTC on 2026-01-05, at the limit of 10,000 leaders. " +
        "Last known: a led. What came later is not known.",
    });

    expect(problems.map(({ until }) => until)).toContain("2026-01-05T12:46:41.000Z");
    expect(problems.filter(({ until }) => until === undefined)).toEqual([]);
    expect(leaders.at(-1)).toMatchObject({ term: 10_000, lastSeen: true });
  });

  it.each([
    ["markers", '[0,"m","here"]\n'.repeat(10_001), "Only the first 10,000 markers and gaps"],
    ["a batch", linesOf([Array.from({ length: 200_000 }, () => 0)]), "The batch has 200000"],
  ])("has the limit on %s named by history and status", async (_, lines, named) => {
    const file = join(await folderOf({ "run.ndjson": linesOf([LED]) + lines }), "run.ndjson");
    for (const command of ["history", "status"]) {
      expect(unwrapped((await runCommand([command, file])).out)).toContain(named);
    }
  });

  it("has today's count of voters while there is no majority", async () => {
    const added = ["d", "e"].map((uuid) => change(uuid, "inactive", 1));
    const lost = [change("b", "inactive", 1), change("c", "inactive", 1)];
    const { out } = await piped(linesOf([LED, ...lost, ...added]));

    expect(unwrapped(out)).toContain("A leader needs 3 of the 5 voters");
  });

  it("that -o packs has the elections of its logs", async () => {
    const file = join(await folderOf({}), "run.ndjson.gz");
    const logs = JSON.parse(
      (await runCommand(["history", ETCD, "--json", "-o", file])).out.replaceAll(
        JSON.stringify(join(ETCD, "/")).slice(1, -1),
        "",
      ),
    ) as History;

    const { elections } = await jsonOf(gunzipSync(readFileSync(file)));
    expect(elections.map(({ winner }) => winner)).toEqual(["etcd-a", "etcd-b"]);
    expect(elections[1]).toHaveProperty("evidence.0.file", "etcd-a.log");
    expect(logs.elections).toMatchObject(elections);
  });
});

describe("an exporter", () => {
  async function exporter(then: (viewer: WebSocket) => void, messages = CRASH): Promise<string> {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    onTestFinished(() => server.close());
    server.on("connection", (viewer) => {
      for (const message of messages) viewer.send(JSON.stringify(message));
      then(viewer);
    });
    await once(server, "listening");
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  it("gives the same history as the recording that -o makes of it", async () => {
    const file = join(await folderOf({}), "run.ndjson");
    const { out } = await runCommand([
      "history",
      await exporter((viewer) => viewer.close(1000)),
      "-o",
      file,
    ]);
    expect(out).toContain(`${toldWin("b", { term: 2, voters: ["c"] })}.`);
    expect((await runCommand(["history", file])).out).toBe(out);
  });

  it("gives its history after Ctrl-C", async () => {
    const address = await exporter((viewer) => viewer.once("pong", () => running.stop()).ping());
    const running = startCommand(["history", `ws://${address}`, "--for", "600"]);
    expect(await running.code).toBe(0);
    expect(running.out.at(-1)).toMatch(/b, term 2: .* to the last message/);
  });

  it("is an error if it refuses, or is silent until --for is over", async () => {
    const refused = await runCommand(["history", (await startRefusingServer(403)).url]);
    expect([refused.code, refused.err]).toEqual([1, expect.stringContaining("HTTP 403")]);
    const silent = await runCommand(["history", await exporter(() => {}, []), "--for", "0.2"]);
    expect([silent.code, silent.err]).toEqual([1, expect.stringContaining("No message came")]);
  });
});

describe("logs", () => {
  it.each([
    ["a.log.xz", Buffer.from("fd377a585a000004e6d6b446", "hex")],
    ["a.log.gz", Buffer.from("1f8b0800000000000003ffffffffffff", "hex")],
  ])("are read without %s, which is named", async (name, bytes) => {
    const folder = await folderOf({});
    cpSync(ETCD, folder, { recursive: true });
    writeFileSync(join(folder, name), bytes);
    const { code, out, err } = await runCommand(["history", folder]);
    expect([code, out]).toEqual([0, expect.stringContaining("etcd-b, term 3")]);
    expect(unwrapped(out)).toContain(`${name} was skipped.`);
    expect(err).toContain(`${name} was skipped.`);
    expect((await runCommand(["history", join(folder, name)])).code).toBe(1);
  });

  it("list their groups if --group names none of them", async () => {
    const line = (term: number, region: number): string =>
      `[2026/01/05 10:00:0${term}.000 +00:00] [INFO] [raft.rs:1177] ` +
      `["became leader at term ${term}"] [raft_id=5] [region_id=${region}]\n`;
    const text = line(1, 2) + line(2, 4) + line(3, 4);
    const { code, out, err } = await piped(text, "--group", "nope");
    expect([code, out]).toEqual([1, ""]);
    expect(err).toContain('no group "nope". They have "region 4", "region 2".');
    expect((await piped(text, "--group", "region 2")).out).toContain("term 1: 10:00:01.000");
    expect((await runCommand(["history", ETCD, "--group", "nope"])).err).toContain("no groups");
    expect((await piped(linesOf(CRASH), "--group", "nope")).err).toContain("Only logs");
  });
});
