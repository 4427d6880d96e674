import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { folderOf } from "../../tests/support/server/temporary.ts";
import { runCommand } from "../../tests/support/server/run-command.ts";

const VOTES = [
  { members: ["S1", "S2", "S3"] },
  { from: "S1", to: "S2", kind: "request-vote", term: 2, lastLogIndex: 0, lastLogTerm: 0 },
  { from: "S3", to: "S2", kind: "request-vote", term: 2, lastLogIndex: 0, lastLogTerm: 0 },
  { from: "S2", to: "S1", kind: "request-vote-reply", term: 2, granted: true },
  { from: "S2", to: "S3", kind: "request-vote-reply", term: 2, granted: true },
];
const textOf = (lines: readonly object[]): string =>
  lines.map((line, n) => `${JSON.stringify({ ts: 1_700_000_000_000 + n, ...line })}\n`).join("");

describe("raftglass check", () => {
  it("names a broken rule of Raft, the section, and the messages that prove it", async () => {
    const folder = await folderOf({ "run.ndjson": textOf(VOTES) });
    const { code, out } = await runCommand(["check", join(folder, "run.ndjson")]);
    expect(code).toBe(4);
    expect(out.split("\n").slice(1)).toEqual([
      "wrong      0.004 s  S2 voted for S1 and for S3 in term 2. (Raft paper, §5.2)",
      "           0.003 s    S2 → S1: request-vote-reply, term 2, granted true",
      "           0.004 s    S2 → S3: request-vote-reply, term 2, granted true",
      "The Raft paper: https://raft.github.io/raft.pdf",
      "Checked: one vote in a term, progress of elections.",
      expect.stringMatching(/^Not checked: one leader in a term, .*\. No leader shows its term/),
      expect.stringMatching(/^Not checked: votes for up-to-date logs\. Give a request and its/),
      expect.stringMatching(/^Not checked: applied commands\. None is reported\. Print /),
      expect.stringMatching(/^Not checked: restarts\. Print /),
      "1 thing is wrong.",
    ]);
  });

  it("takes clusters that follow each other for different ones", async () => {
    const cluster = [
      { members: ["S1", "S2", "S3"] },
      { node: "S1", role: "candidate", term: 9 },
      { node: "S1", role: "leader", term: 9, lastLogIndex: 5, lastLogTerm: 9, commitIndex: 5 },
    ];
    const next = [
      { members: ["S1", "S2", "S3"] },
      { node: "S2", role: "candidate", term: 1 },
      { node: "S2", role: "leader", term: 1, lastLogIndex: 0, lastLogTerm: 0, commitIndex: 0 },
      { node: "S1", role: "follower", term: 1, ts: 1_700_000_005_000 },
    ];
    const folder = await folderOf({ "run.ndjson": textOf([...cluster, ...next]) });
    const { out } = await runCommand(["check", join(folder, "run.ndjson")]);
    expect(out.split("\n").filter((line) => !line.startsWith("Not checked"))).toEqual([
      "run.ndjson: 7 frames, 5.0 s, 3 nodes, 2 leaders",
      "Checked: one leader in a term, followers' logs.",
      "No checked rule was broken.",
    ]);
  });

  it("has a row for a program that elects nobody, prints nothing, or panics", async () => {
    const texts = { a: textOf(VOTES.slice(0, 1)), b: "", c: "panic: oops\n" };
    const folder = await folderOf(texts);
    const files = Object.keys(texts).map((name) => join(folder, name));
    const { out } = await runCommand(["check", ...files]);
    expect(out.split("\n").map((row) => row.slice(folder.length + 1))).toEqual([
      "a  no leader was elected",
      "b  not checked: This file is empty.",
      "c  not checked: Raftglass recognises no line in it about an election or a problem of Raft.",
    ]);
    expect((await runCommand(["check", files[0]!])).out).toMatch(
      /No rule of Raft could be checked\.$/,
    );
    const rows = (await runCommand(["check", ...files, "--json"])).out.split("\n");
    expect(rows[1]).toMatch(/^\{"source":".*b","error":".*empty/);
  });

  it("remembers votes when another process names the members", async () => {
    const folder = await folderOf({ run: textOf(VOTES.toSpliced(-1, 0, ...VOTES.slice(0, 1))) });
    expect((await runCommand(["check", join(folder, "run")])).out).toContain("for S1 and for S3");
  });

  it("prints a line for each of several files, and goes on after one that is missing", async () => {
    const folder = await folderOf({
      "a.ndjson": textOf(VOTES),
      "b.ndjson": textOf([
        ...VOTES.slice(0, -1),
        { from: "S1", to: "S2", kind: "heartbeat", term: 2 },
      ]),
    });
    const [a, b] = [join(folder, "a.ndjson"), join(folder, "b.ndjson")];
    const { code, out, err } = await runCommand(["check", a, join(folder, "c.ndjson"), b]);
    expect(out.split("\n")).toEqual([
      expect.stringContaining(`${a}  1 wrong: two-votes; not checked: one leader in a term, `),
      expect.stringMatching(/c.ndjson {2}not checked: .*no such file/),
      expect.stringContaining(`${b}  no checked rule was broken; not checked: votes for`),
    ]);
    expect([code, err]).toEqual([1, expect.stringContaining("c.ndjson")]);
    const json = await runCommand(["check", a, b, "--json"]);
    expect(json.code).toBe(4);
    expect(json.out.split("\n").map((line) => JSON.parse(line) as unknown)).toMatchObject([
      { source: a, wrong: 1, findings: [{ kind: "two-votes", section: "§5.2" }] },
      { source: b, wrong: 0 },
    ]);
  });
});
