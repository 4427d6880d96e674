/** The judges find planted false statements, and don't take silence for a right answer. */
import { expect, test } from "vitest";
import type { Said, SaidProblem } from "./answers.ts";
import { contradictions } from "./contradictions.ts";
import { judgeCase } from "./judge-case.ts";
import { disagreements } from "./judge-counts.ts";
import { type Cut, judgeTimeline } from "./judge-timeline.ts";
import { scoreOf, worsened } from "./marks.ts";

const at = (minute: number): string => `2026-03-10T09:0${minute}:00.000Z`;
const CUT: Cut = {
  truth: {
    system: "etcd",
    folder: "",
    members: {
      a: { file: "a.log", away: [] },
      b: { file: "b.log", away: [] },
      c: { file: "c.log", away: [{ how: "killed", from: at(2) }] },
    },
    leaders: [{ name: "a", term: 2, from: at(0) }],
  },
  aliases: new Map(),
  lines: [{ file: "a.log", text: "", at: Date.parse(at(5)) }],
};

function saying(status: Partial<Said["status"]>, problem?: Partial<SaidProblem>): Said {
  const gone = { kind: "unreachable", members: ["c"], from: at(2), sentence: "since 09:02:00" };
  return {
    status: { state: "degraded", leaders: ["a"], sentence: "", ...status },
    problems: problem ? [{ ...gone, evidence: [{}], ...problem }] : [],
    members: [],
    leaders: [],
    elections: [],
  };
}

test.each([
  ["the truth", saying({}, {}), "rrrrr--", "r-rr--r"],
  ["nothing", saying({ state: "unknown", leaders: [] }), "uuuuu--", "u-uu--u"],
  ["healthy", saying({ state: "healthy" }), "fruuu--", "f-uu--u"],
  ["another leader", saying({ leaders: ["b"] }, {}), "rfrrr--", "r-rr--r"],
  ["another cause", saying({}, { kind: "slow-disk" }), "rrfru--", "r-fr--f"],
  ["another culprit", saying({}, { members: ["b"] }), "rrrfu--", "r-rf--f"],
  ["an early time", saying({}, { from: at(1) }), "rrrrf--", "r-rr--r"],
  ["a late time", saying({}, { from: at(3) }), "rrrrf--", "r-rr--r"],
  ["a hedge", saying({}, { from: at(3), sentence: "or earlier" }), "rrrru--", "r-rr--r"],
  ["five voters", saying({}, { sentence: "3 of the 5 voters" }), "rrrruf-", "r-rr--r"],
])("an answer that says %s", (_, said, ofTimeline, ofCase) => {
  const truth = { state: "degraded", first: "unreachable:c", ongoing: ["unreachable:c"] };
  expect(scoreOf([...judgeTimeline(CUT, said)])).toBe(ofTimeline);
  expect(scoreOf([...judgeCase(truth, { said, text: "", markdown: "" })])).toBe(ofCase);
});

test.each([
  [{ at: at(0) }, "rrrrr--"],
  [{ at: at(3) }, "rrrrf--"],
  [{ at: at(3), firstSeen: true }, "rrrrr--"],
  [{ at: at(3), firstSeen: true, cause: "transfer" }, "rrrrr-f"],
])("a win that is told with %o", (told, score) => {
  const elections = [{ ...told, term: 2, winner: "a", candidates: ["a"], reason: "" }];
  expect(scoreOf([...judgeTimeline(CUT, { ...saying({}, {}), elections })])).toBe(score);
});

test.each([
  [4, 1],
  [5, 0],
  [6, 1],
])("5 failed elections beside %i", (total, faults) => {
  const said = saying({}, { sentence: "5 elections failed." });
  expect(disagreements({ said, text: "", markdown: `${total} failed elections` })).toHaveLength(
    faults,
  );
});

test.each([
  ["unknown", 0],
  ["healthy", 1],
  ["no-leader", 1],
])("%s beside degraded", (state, faults) => {
  expect([...contradictions(saying({ state }), saying({}, {}))]).toHaveLength(faults);
});

test("a gain in one question does not hide a loss in another", () => {
  expect(worsened("rufuf--", "ufrrff-")).toEqual(["state", "leader", "counts"]);
});
