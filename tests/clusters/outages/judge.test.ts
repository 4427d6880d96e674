import { expect, it } from "vitest";
import type { Answer } from "./support/answer.ts";
import { gradeAnswer } from "./support/judge.ts";
import { type Cause, type Moment, stateAt } from "./support/truth.ts";

const FULL: Cause = { kinds: ["disk-full"], members: ["c"], apiShows: ["unreachable"] };
const DURING: Moment = {
  name: "during",
  at: 0,
  writers: ["a", "b"],
  leaders: ["a"],
  isBroken: true,
  cause: FULL,
};
const AFTER: Moment = { ...DURING, name: "after", isBroken: false };

/** `problems`: “kind member”, with a third word if it has ended. */
function answer(state: string, ...problems: readonly string[]): Answer {
  const words = problems.map((problem) => problem.split(" "));
  return {
    state,
    problems: words.map(([kind = "", member = "", until]) => ({
      kind,
      members: [member],
      ...(until !== undefined && { until }),
    })),
  };
}

it.each([
  [[], [], "no-leader"],
  [[], ["a"], "no-writes"],
  [["a", "c"], ["a", "c"], "split"],
  [["a"], ["a", "c"], "degraded"],
])("with writes through %j and the leaders %j, the truth is %s", (writers, leaders, state) => {
  expect(stateAt({ ...DURING, writers, leaders })).toBe(state);
});

it.each([
  [DURING, answer("degraded", "disk-full c"), []],
  [DURING, answer("healthy"), ["state", "cause"]],
  [DURING, answer("degraded", "disk-full b"), ["cause"]],
  [DURING, answer("degraded", "unreachable c", "disk-full c"), ["cause"]],
  [DURING, answer("degraded", "disk-full c ended"), ["cause"]],
  [AFTER, answer("healthy", "disk-full c ended"), []],
  [AFTER, answer("healthy"), ["cause"]],
  [AFTER, answer("degraded", "disk-full c"), ["state", "a problem lasts"]],
])("judges the answer of logs, case %#", (moment, said, mistakes) => {
  expect(gradeAnswer(moment, "logs", said)).toEqual({ mistakes });
});

it("excuses a bridge only for what the API can't show", () => {
  const gone = answer("degraded", "unreachable c");
  expect(gradeAnswer(DURING, "bridge", gone)).toEqual({ mistakes: [], hidden: "cause" });
  expect(gradeAnswer(DURING, "bridge", answer("healthy")).mistakes).toContain("state");
  const unseen = { ...DURING, cause: { ...FULL, apiShows: [] } };
  expect(gradeAnswer(unseen, "bridge", answer("healthy")).hidden).toBe("all");
  expect(gradeAnswer(unseen, "bridge", gone)).toEqual({ mistakes: ["cause"], hidden: "cause" });
});
