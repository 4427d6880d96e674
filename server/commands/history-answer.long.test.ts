/** What `history` answers: the state first, then why, and the history in paragraphs. */
import { readFile } from "node:fs/promises";
import { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { etcdLine } from "#tests/support/app/logs-fixture.ts";
import { runCommand, unwrapped } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { ANY_NUMBER, pattern, winSource } from "#tests/support/core/wins.ts";

const outage = (name: string): string =>
  fileURLToPath(new URL(`../../tests/fixtures/logs/outages/${name}`, import.meta.url));
const printed = async (...words: readonly string[]): Promise<string> =>
  (await runCommand(["history", ...words])).out;
const piped = (text: string, ...flags: readonly string[]) =>
  runCommand(["history", "-", ...flags], { input: Readable.from([text]) });

const A = "a1000000000000a1";
const B = "b2000000000000b2";
const warning = (at: number, text: string): string => etcdLine(at, text).replace("info", "warn");

describe("of a full disk", () => {
  const logs = outage("full-disk-a");

  it("the terminal has its sections in order, and the first line bold", async () => {
    const { out } = await runCommand(["history", logs], { isTerminal: true });
    const [first, second] = out.split("\n");
    expect(first).toMatch(/^.\[1mm3 leads, but m1's disk is full\. .* no more failures\..\[0m$/);
    expect(second).toBe("The logs end at 02:07:33 UTC on 2026-12-26.");
    expect(out.match(/^[A-Z][a-z ]+:(?= {2}|$)/gm)?.join(" ")).toBe(
      "Why: Members: Check next: From the logs: History: Leaders:",
    );
    expect(out).toContain("\n  m1  crashed: disk full  02:07:21\n");
    const sentences = (await printed(logs)).split("\n").filter((line) => !line.includes(logs));
    expect(sentences.filter((line) => line.length > 100 || line.includes("[1m"))).toEqual([]);
  });

  it("the report has whole lines without stack traces, and files without folders", async () => {
    const report = await printed(logs, "--markdown", "--verbatim");
    expect(report).toMatch(/^### `m3` leads, but `m1`'s disk is full\. .*\n\netcd, 3 voters\. /);
    expect(report).toMatch(/\n\| `m1` \| crashed: disk full \| 02:07:21 \| `m1\.log[.a-z]*` \|\n/);
    expect(report).toMatch(/\n\{"level":"fatal".*no space left on device"\}\n/);
    expect(report).toContain("<details><summary>History: 2 leaders</summary>");
    expect(report).not.toContain("outages");
  });

  it("the election that follows names the crash, and its marker does so briefly", async () => {
    const file = `${await folderOf({})}/run.ndjson`;
    const { elections } = JSON.parse(await printed(logs, "--json", "-o", file)) as {
      elections: readonly object[];
    };

    expect(elections.at(-1)).toMatchObject({
      reason: "m1, then the leader, crashed at 02:06:48 because its disk is full.",
      confidence: "proven",
      cause: "stopped",
      culprit: "m1",
    });

    const recording = await readFile(file, "utf8");
    expect(recording).toContain('"The cluster started"');
    expect(recording).toContain('"m1 crashed: disk full"');
  });

  it("the recording of the logs has their status and problems", async () => {
    const file = `${await folderOf({})}/run.ndjson`;
    const json = (await printed(logs, "--json", "-o", file, "--verbatim")).replaceAll(
      `${logs}/`,
      "",
    );
    const { status, problems } = JSON.parse(json) as Record<string, unknown>;
    expect(status).toMatchObject({ state: "degraded", leaders: ["m3"] });
    expect(problems).toMatchObject([
      { kind: "disk-full", members: ["m1"], from: "2026-12-26T02:06:48.689Z" },
    ]);
    expect(JSON.parse(await printed(file, "--json"))).toMatchObject({ status, problems });
  });

  it("--json and --markdown exclude each other", async () => {
    expect((await runCommand(["history", logs, "--json", "--markdown"])).code).toBe(2);
  });
});

it.each([
  [
    "etcd-term-inflation",
    "1a2b3c4d5e6f7081 has had no leader since 09:15:00 or earlier. 2b3c4d5e6f708192 and",
  ],
  ["kafka-voters-unreachable", "or earlier. node 12 and node 13 may have one; add their logs."],
  ["consul-not-in-configuration", "srv-a-1 and srv-b-1 may have one; add more of their logs."],
  ["etcd-term-inflation", "tried to get elected 40 times, in terms 5201 to 5240, until "],
  ["etcd-pre-vote-no-majority", "cp-one tried to get elected 8 times, until "],
  ["consul-peers-gone-no-term", "192.0.2.21:8300 tried to get elected 4 times"],
  ["empty-data-folder-a", "m2 restarted 4 times, until 02:06:00."],
  ["peer-certificate-a", "m1 was shut down, and started again at 02:06:49."],
  [
    "peers-json-nomad-a",
    pattern`elected 8 times.*s1 restarted.*forced to form.*02:05:18.\d+ ${winSource("s1", { term: ANY_NUMBER })}`,
  ],
])("%s: %s", async (name, words) => {
  expect(unwrapped(await printed(outage(name)))).toMatch(words);
});

it("churn is one paragraph, and --json keeps its elections", async () => {
  const winners = [A, B, A, B, A];
  const log = winners.flatMap((winner, index) => [
    etcdLine(20 * index, `${winner} became candidate at term ${index + 2}`),
    etcdLine(20 * index + 2, `${winner} became leader at term ${index + 2}`),
  ]);

  const history = /History: (.*) Leaders:/.exec(unwrapped((await piped(log.join(""))).out))?.[1];
  expect(history).toMatch(
    pattern`${winSource(".+", { term: 2 })}\. No earlier [^.]*\. 10:00:20.000 4 elections with a winner, until 10:01:20\. \w+ won 2 times and`,
  );

  expect(JSON.parse((await piped(log.join(""), "--json")).out)).toHaveProperty(
    "elections.length",
    5,
  );
});

describe("a recording of logs", () => {
  const statusIn = (json: string): unknown => (JSON.parse(json) as { status: unknown }).status;
  async function recorded(name: string) {
    const file = `${await folderOf({})}/run.ndjson`;
    return { file, status: statusIn(await printed(outage(name), "--json", "-o", file)) };
  }

  it.each([
    "consul-not-in-configuration",
    "consul-snapshot-loop",
    "force-new-cluster-not-named",
    "quorum-lost-leader-lives-etcd",
    "quorum-lost-leader-dead-nats-a",
  ])("has the status of %s", async (name) => {
    const { file, status } = await recorded(name);
    expect(statusIn(await printed(file, "--json"))).toEqual(status);
  });

  it("keeps that status only while it ends where they did", async () => {
    const { file } = await recorded("force-new-cluster-not-named");
    const text = (await readFile(file, "utf8")).replace('"sentence":"', "$&Kept. ");
    expect((await piped(text)).out).toMatch(/^Kept/);
    expect((await piped(text.split("\n").slice(0, -6).join("\n"))).out).not.toContain("Kept");
    const odd = text.replace(/"since":[\d.]+/, '"since":1e300').replace('"lastSigns":[', "$&null,");
    expect(statusIn((await piped(odd, "--json")).out)).not.toHaveProperty("since");
  });

  it("has the status of all groups, and says which one it draws", async () => {
    const text = unwrapped(await printed((await recorded("nats-two-replicas")).file));
    expect(text).toMatch(/^\d+ of \d+ streams .*elections are those of the metadata group/);
  });
});

describe("when nothing is recognised", () => {
  const change = (...warnings: readonly string[]): string =>
    [
      etcdLine(0, `${A} switched to configuration voters=(${BigInt(`0x${A}`)})`),
      etcdLine(0, `${A} became leader at term 2`),
      ...warnings,
      etcdLine(200, `${A} became follower at term 3`),
      etcdLine(201, `${A} became leader at term 4`),
      etcdLine(300, "compacted").replace("raft", "mvcc"),
    ].join("");

  it("the warnings near the trouble are shown, the new ones first", async () => {
    const old = [10, 150, 160, 170].map((at) => warning(at, `lease ${at} not found`));
    const fresh = [190, 191].map((at) => warning(at, `accept4 failed; retrying in ${at}ms`));

    expect((await piped(change(...old, ...fresh))).out).toContain(
      [
        "lost the lead at 10:03:20. Raftglass doesn't recognise the cause.",
        "",
        "Most frequent warnings and errors from 10:02:20 to 10:03:31:",
        "  2 times  stdin:7, new at 10:03:10",
        "             accept4 failed; retrying in …",
        "  3 times  stdin:4, also before 10:02:20",
        "             lease … not found",
        "",
        "History:",
      ].join("\n"),
    );
  });

  it("a log that is newest first is to be read upwards", async () => {
    const log = change(...[190, 191].map((at) => warning(at, `retrying in ${at}ms`)));
    const lines = log
      .replace("leader at term 4", "candidate at term 4")
      .trimEnd()
      .split("\n")
      .toReversed();
    const first = lines.findIndex((line) => line.includes("in 190ms")) + 1;
    expect((await piped(lines.join("\n"))).out).toContain(`Read stdin upwards from line ${first},`);
  });

  it("it says so if there are none", async () => {
    const { out } = await piped(change());
    expect(out).toContain(
      "Raftglass found no unusual warnings or errors from 10:02:20 to 10:03:31.",
    );
  });

  it("the warnings of an unknown system follow the refusal, and stay out of JSON", async () => {
    const log = "2026-01-05 10:00:00 ERROR shard 7 is stuck\n".repeat(3);
    const { code, out, err } = await piped(log);
    expect([code, err]).toEqual([
      1,
      expect.stringContaining("recognises no line in it about an election"),
    ]);
    expect(unwrapped(out)).toContain("3 times stdin:1, first at 10:00:00 shard … is stuck");
    expect(await piped(log, "--json")).toMatchObject({ code: 1, out: "" });
  });
});

describe("a recording without problems has those that its roles show", () => {
  type Report = readonly [uuid: string, state: string, term?: number];
  const node = ([uuid, state, term]: Report) => ({ uuid, state, ...(term && { raft: { term } }) });

  const START: readonly Report[] = [
    ["a", "leader", 1],
    ["b", "follower", 1],
    ["c", "follower", 1],
  ];

  const lead = (old: string, next: string, term: number): readonly Report[] => [
    [old, "follower", term],
    [next, "leader", term],
  ];

  it.each<[string, readonly Report[], string]>([
    ["unknown", [], ""],
    [
      "unknown",
      [
        ["b", "inactive"],
        ["b", "follower"],
      ],
      "unreachable:b ended",
    ],
    [
      "no-writes",
      [
        ["b", "inactive"],
        ["c", "inactive"],
      ],
      "unreachable:b unreachable:c no-majority:",
    ],
    [
      "no-leader",
      [
        ["a", "inactive"],
        ["c", "inactive"],
      ],
      "unreachable:a unreachable:c no-majority:",
    ],
    ["split", [["b", "leader", 1]], "split-brain:a,b"],
    ["degraded", [["b", "leader", 2]], ""],
    ["degraded", [...lead("a", "b", 2), ...lead("b", "c", 3), ...lead("c", "a", 4)], "churn:"],
  ])("%s: %j", async (state, changes, expected) => {
    const messages = [
      { type: "state", data: { nodes: START.map(node) } },
      ...changes.map((each) => ({
        type: "nodechange",
        data: { action: "update", node: node(each) },
      })),
    ];

    const { status, problems } = JSON.parse(
      (await piped(JSON.stringify(messages), "--json")).out,
    ) as {
      status: { state: string };
      problems: { kind: string; members: string[]; untilMs?: number }[];
    };

    const found = problems.map(
      ({ kind, members, untilMs }) =>
        `${kind}:${members.join()}${untilMs === undefined ? "" : " ended"}`,
    );

    expect([status.state, found.join(" ")]).toEqual([state, expected]);
  });
});

it("the JSON names a file that gave nothing", async () => {
  const win = etcdLine(0, `${A} became leader at term 2`);
  const folder = await folderOf({ "a.log": win, "web.log": etcdLine(0, "served a page") });
  expect(JSON.parse(await printed(folder, "--json"))).toMatchObject({
    unusedFiles: [`${folder}/web.log`],
  });
});

it.each(["etcd-pre-vote-no-majority", "quorum-lost-leader-dead-consul"])(
  "a recording of %s counts the failed elections of its logs",
  async (name) => {
    const file = `${await folderOf({})}/run.ndjson`;
    const report = await printed(outage(name), "--markdown", "-o", file);
    const [count = "none"] = /, \d+ failed elections</.exec(report) ?? [];
    expect(report).toContain(" failed elections<");
    expect(await printed(file, "--markdown")).toContain(count);
  },
);
