/** One fault is told once, and dated by its first witness. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { mergeRun } from "../support/pfsd-runs.ts";
import { readRun } from "../support/server/exporter-runs.ts";
import { verdictAt } from "../support/verdicts.ts";
import { RecordingHistory, answerOf, reportOfRecording } from "#diagnosis/core/answer/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { StreamFinding } from "#workbench/core/problems/index.ts";
import { type Reach, encode } from "#viewer/core/protocol/index.ts";
import { FINDING_DEFAULTS } from "#workbench/core/history/detect/findings/findings.ts";
import { withoutDuplicateFindings } from "#workbench/core/history/explain/index.ts";

const answerTo = (name: string) =>
  verdictAt(gunzipSync(readFileSync(`tests/fixtures/exporter-runs/${name}.ndjson.gz`)).toString());
const finding = (members: string[], from: number, rest: Partial<StreamFinding>): StreamFinding => ({
  ...FINDING_DEFAULTS,
  kind: "unreachable",
  members,
  from,
  ...rest,
});
const loss = (uuid: string, from: number, until: number) =>
  finding([uuid], from, { detail: "no reports", others: ["a"], until });
const SIDES = [
  ["d", "e"],
  ["a", "b", "c"],
];
const beginsOf = (splits: StreamFinding[], others: StreamFinding[]) =>
  withoutDuplicateFindings(
    splits,
    others,
    others.filter(({ detail }) => detail === "no reports"),
  ).map(({ from }) => from);

it("dates a real cut from before status connected, and lists no earlier problem", () => {
  const problems = answerTo("pfsd-late-to-a-cut")?.answer.problems ?? [];
  expect(problems.at(0)?.sentence).toMatch(/^host-1 has been cut off .* since 02:08:52\./);
  expect(problems.filter(({ until = 0 }) => until > 120_000)).toEqual([]);
});

it("calls a dead leader that had a successor a former one, and counts the dead first", () => {
  const verdict = answerTo("pfsd-two-dead-leaders");
  expect(verdict?.sentence).toContain("3 of 5 voters are down, and a leader needs 3.");
  expect(verdict?.problems[0]?.sentence).toContain("host-1, then the leader, has been down");
});

it("begins a partition when the last of its members was lost", () => {
  const split = finding(["d", "e"], 20_000, { sides: SIDES });
  expect(beginsOf([split], [loss("d", 1_000, 19_000), loss("e", 15_000, 19_000)])).toEqual([
    15_000,
  ]);
});

it("doesn't date a partition by members that were unheard for so long that they may have been frozen", () => {
  const split = finding(["d", "e"], 20_000, { sides: SIDES });
  const losses = [loss("d", 1_000, 19_000), loss("e", 1_000, 19_000)];
  expect(withoutDuplicateFindings([split], losses, losses)).toMatchObject([
    { from: 20_000, began: { earliest: -Infinity } },
    ...losses,
  ]);
});

it("doesn't date a partition by one member's freeze, or by a loss that was long over", () => {
  const split = finding(["d", "e"], 20_000, { sides: SIDES });
  expect(beginsOf([split], [loss("d", 1_000, 19_000)])).toEqual([20_000, 1_000]);
  expect(beginsOf([split], [loss("d", 1_000, 9_000), loss("e", 1_000, 9_000)])).toHaveLength(3);
});

it("joins a silence to the loss of the member's reports", () => {
  const silence = finding(["d"], 9_000, { detail: "no replies", others: ["a"] });
  expect(beginsOf([], [loss("d", 1_000, 9_000), silence])).toEqual([1_000]);
});

it("lets only one silence continue a loss, and only if its leader led all the time", () => {
  const silence = finding(["d"], 9_000, { detail: "no replies", others: ["a"], until: 10_500 });
  const next = { ...silence, from: 11_000, until: 15_000 };
  expect(beginsOf([], [loss("d", 1_000, 9_000), silence, next])).toEqual([1_000, 11_000]);

  const underB = { ...loss("d", 1_000, 9_000), ledBy: ["b"] };
  expect(beginsOf([], [underB, silence])).toEqual([1_000, 9_000]);
});

it("lists a real freeze once, and not under a leader that was elected during it", () => {
  const { report } = verdictAt(readRun("../lectures/pfsd-frozen-through-election").text)!;
  const sentences = report.problems.map(({ sentence }) => sentence);
  expect(sentences.filter((each) => /^host-5 .* from 21:14:1/.test(each))).toEqual([
    "host-5 was unreachable from host-1 from 21:14:15 to 21:14:34.",
  ]);
});

it("drops a silence of under a second, unless it continues a loss", () => {
  const silence = finding(["d"], 9_000, { detail: "no replies", others: ["a"], until: 9_500 });
  expect(beginsOf([], [silence])).toEqual([]);
  expect(beginsOf([], [loss("d", 1_000, 9_000), silence])).toEqual([1_000]);
});

it("joins a silence only to a loss between the same two members", () => {
  const silence = (uuid: string) => finding([uuid], 9_000, { detail: "no replies", others: ["d"] });
  expect(beginsOf([], [loss("d", 1_000, 9_000), silence("a")])).toEqual([1_000]);
  expect(beginsOf([], [loss("d", 1_000, 9_000), silence("b")])).toEqual([1_000, 9_000]);
});

it("tells a real cut link once, if its follower is named first", { tags: "long" }, () => {
  // The link between host-1 and the leader was cut 5 s into the recording.
  const opensAt = 30_000;
  const { past, frames } = mergeRun("one-link", { hosts: [1, 3, 5, 2, 4], opensAt, asksAll: true });
  const recording = new RecordingHistory();
  for (const { at, wire } of [...(past?.frames ?? []), ...frames]) {
    if (at < opensAt + 3_000) recording.add({ type: "frame", at, text: wire });
  }

  const { problems } = answerOf(reportOfRecording(recording));
  expect(problems.map(({ from, until }) => [from < 10_000, until])).toEqual([[true, undefined]]);
  expect(problems[0]?.sentence).toContain("no heartbeat from the leader, host-5, has reached");
});

it.each([
  [1, ["e"]],
  [6, ["e", "d e"]],
])("a member that is beyond a partition for its last %i s gives %j", (seconds, expected) => {
  const recording = new RecordingHistory();
  const all = ["a", "b", "c", "d", "e"];
  const raft = { term: 1 };
  const nodes = all.map((uuid) => ({ uuid, state: uuid === "a" ? "leader" : "follower", raft }));
  let at = 0;

  const hold = (apart: string[], forSeconds: number): void => {
    const rest = all.filter((uuid) => !apart.includes(uuid));
    const reach: Reach[] = [
      { from: "a", hears: rest, misses: apart },
      { from: "e", hears: apart, misses: rest },
    ];

    const origin = { exporters: [], abridged: true as const, ...(apart.length > 0 && { reach }) };
    for (const end = at + 1_000 * forSeconds; at < end; at += 500) {
      recording.add({
        type: "frame",
        at: instant(at),
        text: encode({ type: "state", nodes, origin }),
      });
    }
  };

  hold(["e"], 20);
  hold(["d", "e"], seconds);
  hold([], 2);
  const partitions = answerOf(reportOfRecording(recording)).problems.filter(({ sides }) => sides);
  const byTime = partitions.toSorted((x, y) => x.from - y.from);
  expect(byTime.map(({ members }) => members.join(" "))).toEqual(expected);
});
