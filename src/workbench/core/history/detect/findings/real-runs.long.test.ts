/** The health rule on real hashicorp/raft processes whose streams lack some evidence. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { verdictAt, verdictsOf } from "#tests/support/verdicts.ts";

const recording = (name: string): string =>
  gunzipSync(readFileSync(`tests/fixtures/exporter-runs/hashicorp-${name}.ndjson.gz`)).toString();
const sentencesIn = (name: string): string =>
  (verdictAt(recording(name))?.answer.problems ?? []).map(({ sentence }) => sentence).join("\n");

it.each([
  // Both followers need 1.5 s for each append; real writes took 10 to 36 s.
  ["creeping-commit", 4, /^n3 leads, but writes take over 5 s\./],
  // n3 can't store entries, so it wins and steps down. n1, which can't reach it, still names it.
  ["hearsay-leader", 3, /^Health not confirmed: only other members name n3 as leader/],
  // n2 can't store entries, and its export port is closed.
  ["refusing-follower", 4, /^n3 leads, but n2 is \d+ entries behind/],
  // n2 can't store entries, and is restarted every 4.6 s.
  ["restarting-follower", 4, /^n3 leads, but n2 is \d+ entries behind/],
  // n2 can't store entries, and the leader's export port is closed.
  ["unreported-leader", 4, /^n3 leads, but n2 is 77 entries behind/],
  // Nobody can open a connection to the leader, whose own connections work. All writes succeed.
  ["unseen-replies", 0, /^Healthy: n1 has led/],
])("%s ends with exit code %i", (name, code, sentence) => {
  const verdict = verdictAt(recording(name));
  expect(verdict?.sentence).toMatch(sentence);
  expect(verdict?.code).toBe(code);
});

it("never calls a follower healthy that stores nothing and keeps restarting", () => {
  const last = verdictsOf(recording("restarting-follower")).slice(-30);
  expect(last.filter(({ code }) => code === 0)).toEqual([]);
});

it.each(["unseen-replies", "late-replies"])("takes no unseen reply for silence in %s", (name) => {
  expect(sentencesIn(name)).not.toMatch(/answer|majority/);
});

it("judges a past stall by the voters of its time", () => {
  // Two of five voters were out while all writes succeeded. A member was removed later.
  expect(sentencesIn("later-removal")).toMatch(/n3 was \d+ entries behind/);
  expect(sentencesIn("later-removal")).not.toContain("nothing could be committed");
});

it("finds failing stores in a stream without an origin", () => {
  const bare = recording("failing-stores").replaceAll(String.raw`\"origin\"`, String.raw`\"x\"`);
  expect(verdictAt(bare)).toMatchObject({ state: "no-writes", report: { system: undefined } });
});
