import { execFileSync } from "node:child_process";
import { Readable } from "node:stream";
import { readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { runCommand } from "#tests/support/server/run-command.ts";
import { toldWin } from "#tests/support/core/wins.ts";

const SAMPLES = fileURLToPath(new URL("../../tests/fixtures/logs/", import.meta.url));

interface History {
  readonly members: readonly { name: string; clockOffsetMs?: number; clockErrorMs?: number }[];
  readonly leaders: readonly { name: string; term?: number; from: string; until?: string }[];
  readonly elections: readonly {
    at: string;
    term?: number;
    candidates: readonly string[];
    votes: readonly { from: string; for: string; granted: boolean }[];
    winner?: string;
    reason: string;
    confidence: string;
    evidence: readonly { file: string; line: number }[];
  }[];
  readonly unread: number;
}

async function historyOf(...words: readonly string[]): Promise<History> {
  const { code, out, err } = await runCommand(["history", "--json", ...words]);
  expect(err).toBe("");
  expect(code).toBe(0);
  return JSON.parse(out) as History;
}

const clock = (time: string | undefined): string => (time ?? "").slice(11, 23);

/** Who led, in which term, from and until when. */
function leadersIn({ leaders }: History): readonly string[] {
  return leaders.map(({ name, term, from, until }) =>
    [name, term ?? "?", clock(from), clock(until)].join(" ").trim(),
  );
}

describe("an archive", () => {
  it("tells the same as the files in it", async () => {
    const folder = await mkdtemp(join(tmpdir(), "raftglass-"));
    onTestFinished(() => rm(folder, { recursive: true, maxRetries: 5 }));
    const archive = join(folder, "must-gather.tar.gz");
    execFileSync("tar", ["-czf", archive, "-C", SAMPLES, "etcd-3.5-json"]);
    const packed = await historyOf(archive);
    const plain = await historyOf(`${SAMPLES}etcd-3.5-json`);
    expect(packed.leaders).toEqual(plain.leaders);
    expect(packed.elections[1]?.evidence[0]?.file).toMatch(/must-gather.*etcd-3.5-json\/etcd-/);
  });
});

describe("one story in every format", () => {
  const exact = (a: string, b: string): readonly string[] => [
    `${a} 2 10:00:01.206 10:00:08.400`,
    `${b} 3 10:00:08.407`,
  ];

  const seconds = (a: string, b: string): readonly string[] => [
    `${a} 2 10:00:01.000 10:00:08.000`,
    `${b} 3 10:00:08.000`,
  ];

  it.each<[string, readonly string[]]>([
    ["etcd-3.3-capnslog", exact("etcd-a", "etcd-b")],
    ["etcd-3.3-journald-short", seconds("node-a", "node-b")],
    ["etcd-3.4-default", seconds("etcd-a", "etcd-b")],
    ["etcd-3.4-json", exact("etcd-a", "etcd-b")],
    ["etcd-3.5-json", exact("etcd-a", "etcd-b")],
    ["etcd-cri-var-log-pods", exact("etcd-a", "etcd-b")],
    ["etcd-docker-json-file", exact("etcd-a", "etcd-b")],
    ["etcd-journald-json", exact("node-a", "node-b")],
    ["k3s-journald-short", exact("node-a", "node-b")],
    ["merged/kubectl-logs-l-component-etcd-prefix.txt", exact("etcd-node-a", "etcd-node-b")],
    ["merged/time-zones-a-utc-b-+0100.txt", exact("a1000000000000a1", "b2000000000000b2")],
    ["consul", exact("id-a", "id-b")],
    ["consul-json", exact("server-a", "server-b")],
    ["nomad", exact("id-a", "id-b")],
    ["vault", exact("id-a", "id-b")],
    ["rqlite", seconds("id-a", "id-b")],
    ["nats", ["n-a ? 10:00:01.200 10:00:08.390", "n-b ? 10:00:08.410"]],
    ["rabbitmq", ["rabbit@b 3 10:00:08.410"]],
  ])("%s", async (sample, leaders) => {
    const history = await historyOf(join(SAMPLES, sample));
    expect(leadersIn(history)).toEqual(leaders);
    expect(history.unread).toBe(0);
    // Clocks that may be right count as right.
    for (const { clockOffsetMs = 0 } of history.members) expect(clockOffsetMs).toBe(0);
  });
});

it("says why the second leader was elected, who voted, and which lines say so", async () => {
  const { elections } = await historyOf(join(SAMPLES, "etcd-3.5-json"));
  const [first, second] = elections;
  expect(first).toMatchObject({ winner: "etcd-a", confidence: "proven" });

  expect(second).toMatchObject({
    term: 3,
    candidates: ["etcd-b"],
    votes: [
      { from: "etcd-b", for: "etcd-b", granted: true },
      { from: "etcd-c", for: "etcd-b", granted: true },
    ],
    winner: "etcd-b",
    confidence: "probable",
    evidence: [{ line: 11 }, { line: 12 }],
  });

  expect(second?.reason).toMatch(/^etcd-a probably stopped \(.+\)\.$/);
});

it("does not claim that a member led on while its log breaks off", async () => {
  const { leaders } = await historyOf(join(SAMPLES, "etcd-3.5-gzip"));
  expect(leaders[0]).toMatchObject({
    until: "2026-01-05T10:00:01.206Z",
    untilLatest: "2026-01-05T10:00:20.000Z",
  });
});

describe("files as people save them", () => {
  const folderOf = async (): Promise<string> => {
    const folder = await mkdtemp(join(tmpdir(), "raftglass-logs-"));
    onTestFinished(() => rm(folder, { recursive: true, maxRetries: 5 }));
    return folder;
  };

  const names = ["etcd-a.log", "etcd-b.log", "etcd-c.log"];
  const sample = (name: string): string =>
    readFileSync(join(SAMPLES, "etcd-3.5-json", name), "utf8");

  it.each<[string, (text: string) => Buffer]>([
    ["with Windows' line ends", (text) => Buffer.from(text.replaceAll("\n", "\r\n"))],
    ["in UTF-16 with its mark", (text) => Buffer.from(`\uFEFF${text}`, "utf16le")],
    ["in UTF-8 with a mark", (text) => Buffer.from(`\uFEFF${text}`)],
    ["packed with gzip", (text) => gzipSync(text)],
    [
      "in another time zone",
      (text) =>
        Buffer.from(
          text.replaceAll(/"ts":"([^"]+)Z"/g, (_whole, time: string) => {
            const there = new Date(Date.parse(`${time}Z`) + 19_800_000).toISOString();
            return `"ts":"${there.slice(0, -1)}+0530"`;
          }),
        ),
    ],
    ["copied from a web page", (text) => Buffer.from(text.replaceAll(" ", "\u{a0}"))],
    ["behind a title line", (text) => Buffer.from(`Logs of today\n\n${text}`)],
  ])("tell the same %s", { tags: "long" }, async (_how, save) => {
    const folder = await folderOf();
    for (const name of names) await writeFile(join(folder, name), save(sample(name)));
    const same = await historyOf(folder);
    const clean = await historyOf(join(SAMPLES, "etcd-3.5-json"));
    expect(leadersIn(same)).toEqual(leadersIn(clean));
    expect(same.elections.map(({ reason }) => reason)).toEqual(
      clean.elections.map(({ reason }) => reason),
    );
  });

  it("tell how far a clock was off, from the votes alone", async () => {
    const folder = await folderOf();
    for (const name of names) {
      const shift = name === "etcd-b.log" ? 37_500 : 0;
      const moved = sample(name).replaceAll(/"ts":"([^"]+)"/g, (_whole, time: string) => {
        return `"ts":"${new Date(Date.parse(time) + shift).toISOString()}"`;
      });
      await writeFile(join(folder, name), moved);
    }

    const history = await historyOf(folder);
    const [, b] = history.members;
    expect(Math.abs((b?.clockOffsetMs ?? 0) - 37_500)).toBeLessThanOrEqual(b?.clockErrorMs ?? 0);
    expect(b?.clockErrorMs).toBeLessThan(10);
    expect(history.leaders[1]?.from.slice(0, 21)).toBe("2026-01-05T10:00:08.4");
  });

  it("tell the year in their first line, where the others have none", async () => {
    const file = join(await folderOf(), "etcd-b.txt");
    const text = readFileSync(join(SAMPLES, "etcd-3.3-journald-short/etcd-b.txt"), "utf8");
    await writeFile(file, text.replaceAll("2026", "2019"));
    expect((await historyOf(file)).leaders[0]?.from).toBe("2019-01-05T10:00:01.000Z");
  });

  it("are refused with a sentence if they tell of no Raft, or are not there", async () => {
    const folder = await folderOf();
    const file = join(folder, "notes.txt");
    await writeFile(file, "2026-01-05 10:00:00 all is well\n");
    const refused = await runCommand(["history", file]);
    expect(refused.code).toBe(1);
    expect(refused.err).toContain("Raftglass recognises no line in it about an election");
    expect((await runCommand(["history", join(folder, "none")])).err).toContain("no such file");
  });
});

it("writes a recording that check finds right", async () => {
  const folder = await mkdtemp(join(tmpdir(), "raftglass-logs-"));
  onTestFinished(() => rm(folder, { recursive: true, maxRetries: 5 }));
  const run = join(folder, "run.ndjson");
  const written = await runCommand(["history", join(SAMPLES, "etcd-3.5-json"), "-o", run]);
  expect(written.code).toBe(0);
  const checked = await runCommand(["check", run]);
  expect(checked.out).toContain("3 nodes, 2 leaders");
  expect(checked.code).toBe(0);
});

it("answers for all regions of TiKV, and for one with --group or in the older JSON", async () => {
  const line = (second: number, words: string, region: number): string =>
    `[2026/01/05 10:00:0${second}.000 +08:00] [INFO] [raft.rs:1177] ["became ${words}"] ` +
    `[term=8] [raft_id=5] [region_id=${region}]\n`;

  const text = [
    line(1, "leader at term 7", 2),
    line(2, "leader at term 8", 4),
    line(3, "follower at term 9", 4),
    line(4, "leader at term 10", 4),
  ];

  const run = async (...flags: string[]): Promise<string> =>
    (await runCommand(["history", "-", ...flags], { input: Readable.from([text.join("")]) })).out;
  expect(await run()).toContain("Both regions have a leader, but these lines are from only one");

  expect(JSON.parse(await run("--json"))).toMatchObject({
    status: { sentence: "Both regions have a leader, but these lines are from only one server." },
    group: "region 4",
    otherGroups: ["region 2"],
    leaders: [{ term: 8 }, { term: 10 }],
  });

  const out = await run("--group", "region 4");
  expect(out).toContain("UTC on 2026-01-05. This is about the group region 4.");
  expect(out).toContain("term 8: 02:00:02.000 to 02:00:03.000");
  expect(out).toContain("Other groups (1): region 2.");
});

it("calls a slow disk the probable cause, not the proven one", async () => {
  const line = (second: string, msg: string, more = {}): string =>
    `${JSON.stringify({ level: "info", ts: `2026-01-05T10:00:${second}Z`, msg, ...more })}\n`;
  const vote = "[logterm: 2, index: 9, vote: 0] cast MsgVote for b2000000000000b2 [logterm: 2]";

  const text = [
    line("01.000", "a1000000000000a1 became leader at term 2"),
    line("20.000", "slow fdatasync", { took: "2.6s" }),
    line("21.000", `a1000000000000a1 ${vote} at term 3`),
  ].join("");

  const { out } = await runCommand(["history", "-"], { input: Readable.from([text]) });
  expect(out.replaceAll(/\s+/g, " ")).toMatch(
    /was blocked on its disk for 2\.6 s, which is probably the cause/,
  );
});

it("reads stdin", async () => {
  const input = Readable.from([readFileSync(join(SAMPLES, "nats/n-b.log"))]);
  const { out } = await runCommand(["history", "-", "--group", "_meta_"], { input });
  expect(out).toContain("n-b: 10:00:08.410 to the end of the logs");
});

it("lets Ctrl-C end it once the logs are read", async () => {
  const steps: string[] = [];
  const io = { stopAtOnce: () => steps.push("signals"), out: () => steps.push("answer") };
  await runCommand(["history", join(SAMPLES, "consul")], io);
  expect([...new Set(steps)]).toEqual(["signals", "answer"]);
});

it.each([
  ["election", "etcd-b", { term: 3, voters: ["etcd-c"] }],
  ["lab-test.ndjson.gz", "S2", { term: 1, voters: ["S0"] }],
])("tells a win in samples/%s once, with the other voters", async (name, winner, facts) => {
  const { out } = await runCommand(["history", `samples/${name}`]);
  const lines = out.slice(out.indexOf("History:"), out.indexOf("Leaders:")).split("\n");
  expect(lines.filter((line) => line.includes(`${winner} `))).toEqual([
    expect.stringContaining(`${toldWin(winner, facts)}.`),
  ]);
});
