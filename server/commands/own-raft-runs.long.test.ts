import { join } from "node:path";
import { expect, it } from "vitest";
import { runCommand } from "#tests/support/server/run-command.ts";
import { folderOf } from "#tests/support/server/temporary.ts";

const RUNS = join(import.meta.dirname, "../../tests/fixtures/lab-runs");

it.each<[string, number, RegExp]>([
  ["earlier-test-two-leaders", 0, /No checked rule was broken/],
  ["stopped-node-reports", 0, /No checked rule was broken/],
  [
    "stopped-node-two-votes",
    0,
    /Not proved: S0 voted for S2 and for S0 in term 2\. Its own .* A stopped/,
  ],
  [
    "lagging-reply-terms",
    0,
    /^(?![^]*voted for)[^]*replies carry the term from before their requests/,
  ],
  ["asks-itself-for-a-vote", 0, /one vote in a term[^]*No checked rule was broken\./],
  ["counts-from-zero-a", 0, /Checked: .* commits,[^]*No checked rule was broken\./],
  ["counts-from-zero-c", 0, /^(?![^]*only 1 of 5)[^]*Checked: .* commits,/],
  ["entries-as-bytes", 0, /^(?![^]*only 1 of 3)[^]*commits\. The entries .* can't be read/],
  ["failed-at-snapshot", 0, /Look first .* came after .*install-snapshot from S2 to S0/],
  ["no-term", 0, /Checked: one leader in a term, one vote in a term/],
  ["voted", 0, /Checked: one leader in a term, one vote in a term/],
  ["ae", 0, / 3 nodes, 3 leaders\n/],
  ["append-entry", 0, / 3 nodes, 3 leaders\n/],
  ["handler", 0, / 3 nodes, 2 leaders\n/],
  ["reply-with-older-term", 0, /S0 answered a request of term 3 with term 2\.[^]*Nobody won/],
  ["two-reporters-one-file", 0, /lines are torn/],
  ["entry-newer-than-message", 4, /S1 sent a message of term 1 that names an entry of term 4\./],
  ["follower-longer-than-leader", 4, /has entry 15 of term 1, which its leader S2 had not made/],
  ["true-replaced-entry", 4, /S3 had committed entry 20, but then its log ended with entry 17/],
  ["repeats-old-calls", 0, /No checked rule was broken\./],
  ["snake-case", 4, /wrong .* n0 voted for n1 and for n2 in term 1/],
  ["terms-as-text", 4, /wrong .* S2 voted for S1 and for S3 in term 2/],
])("check of %s exits with %i", async (name, code, says) => {
  const run = await runCommand(["check", join(RUNS, `${name}.ndjson.gz`)]);
  expect(run.out + run.err).toMatch(says);
  expect(run.out).not.toMatch(/without a committed entry|not understood|Nothing is wrong/);
  expect(run.out).not.toMatch(/ of \d+ votes: /);
  expect(run.code).toBe(code);
});

it("names a win without a majority before its consequences", async () => {
  const { out } = await runCommand(["check", join(RUNS, "won-without-majority.ndjson.gz")]);
  expect(out).toMatch(/leaders\nnoted .* S3 leads term 7 with at most 2 of 4 votes[^]*\nwrong /);
});

async function checked(lines: readonly object[], ...flags: string[]): Promise<string> {
  const text = lines.map((line) => `${JSON.stringify(line)}\n`).join("");
  const folder = await folderOf({ "run.ndjson": text });
  return (await runCommand(["check", join(folder, "run.ndjson"), ...flags])).out;
}

it("does not say that nobody was elected of messages that it does not understand", async () => {
  const out = await checked([{ members: ["A", "B"] }, { from: "A", to: "B", kind: "Msg7", e: 1 }]);
  expect(out).toContain('Not checked: messages of kind "msg7" are not understood.');
  expect(out).toMatch(/No rule of Raft could be checked\.$/);
  expect(out).not.toContain("No leader was elected");
});

it.each([
  ["seconds since the start", [0.001, 2.501]],
  ["Unix seconds", [1_767_607_200.5, 1_767_607_203]],
  ["Unix seconds in quotes", ["1767607200.5", "1767607203"]],
  ["Unix microseconds", [1_767_607_200_500_000, 1_767_607_203_000_000]],
  ["milliseconds since the start", [0.5, 2_500.5]],
])("reads times in %s", async (_unit, times) => {
  const lines = times.map((ts) => ({ node: "A", role: "leader", term: 1, ts }));
  expect(await checked(lines)).toContain("2 frames, 2.5 s");
});

it("says which test failed, and what to look at first", async () => {
  const lines = [
    { test: "TestOne", members: ["A", "B"], ts: 0 },
    { passed: true, ts: 100 },
    { test: "TestTwo", members: ["A", "B"], ts: 200 },
    { node: "A", applied: 1, command: "x", ts: 300 },
    { node: "B", applied: 1, command: "\u001B[2Jy", ts: 400 },
    { failed: "apply \u001B[31merror", ts: 500 },
  ];

  const out = await checked(lines);
  expect(out).toMatch(
    /\nTestTwo failed at 0\.500 s: apply .*error\n {2}Look first at 0\.400 s: A /,
  );
  expect(out).not.toContain("\u001B");

  expect(JSON.parse(await checked(lines, "--json"))).toMatchObject({
    findings: [{ kind: "different-commands", test: "TestTwo", atMs: 400 }],
    tests: [
      { name: "TestOne", passed: true },
      { name: "TestTwo", passed: false, failure: { atMs: 500 }, cause: 0 },
    ],
  });
});
