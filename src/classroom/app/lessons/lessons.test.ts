import { describe, expect, test } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { LESSONS } from "#classroom/core/lessons/index.ts";
import type { LessonPlace } from "#workbench/app/store/index.ts";
import {
  STEPS,
  findStep,
  instantInStep,
  sheetPlaceOf,
  stepStateOf,
  navigationOf,
} from "./lesson-plans.ts";
import {
  clearLesson,
  countFinished,
  countRight,
  lessonProgress,
  markFinished,
  parseProgress,
  placeToGoOn,
  savePrediction,
  storedProgress,
} from "./lesson-progress.ts";

function stepOf(id: string, step: string) {
  return requireValue(findStep({ id, step }), `${id}/${step}`);
}

describe("the places of steps", () => {
  test("a lesson without a step is entered at its first one", () => {
    expect(stepOf("election", "")).toEqual(stepOf("election", "waiting"));
  });

  test("no step has the name of the sheet to print", () => {
    for (const { id } of LESSONS) expect(findStep(sheetPlaceOf(id))).toBeUndefined();
  });

  test("a place that does not exist is none", () => {
    expect(findStep({ id: "election", step: "nowhere" })).toBeUndefined();
    expect(findStep({ id: "__proto__", step: "" })).toBeUndefined();
  });

  test("lead from the first step of the first lesson to the last one of the last, and back", () => {
    let { place } = stepOf("election", "");
    const seen = [place];
    for (let next = navigationOf(stepOf(place.id, place.step), ALONE).next; next !== undefined;) {
      expect(navigationOf(stepOf(next.id, next.step), ALONE).before).toEqual({
        ...place,
        part: "end",
      });
      place = next;
      seen.push(place);
      next = navigationOf(stepOf(place.id, place.step), ALONE).next;
    }

    expect(seen).toHaveLength(LESSONS.flatMap(({ steps }) => steps).length);
  });
});

const ALONE = { lecture: [], isEmbedded: false };

test("a lecture has its steps in the order of its address, from several lessons", () => {
  const lecture = [
    { id: "partition", step: "cut" },
    { id: "election", step: "votes" },
  ];

  const first = stepOf("partition", "cut");
  const second = stepOf("election", "votes");
  expect(navigationOf(first, { ...ALONE, lecture }).next).toEqual(lecture[1]);
  expect(navigationOf(second, { ...ALONE, lecture }).next).toBeUndefined();
  expect(navigationOf(second, { ...ALONE, lecture }).before).toEqual({
    ...lecture[0],
    part: "end",
  });
  expect(navigationOf(first, { ...ALONE, lecture }).before).toEqual(lecture[0]);
  expect(navigationOf(stepOf("election", "crash"), { ...ALONE, lecture }).next?.step).toBe(
    "successor",
  );
});

describe("a step with a question", () => {
  const { planned } = stepOf("replication", "two-down");
  const stateAt = (part: LessonPlace["part"], isAnswered: boolean) =>
    stepStateOf(planned, instantInStep(planned, part), isAnswered);

  test("plays, asks, plays on after the answer, and ends", () => {
    expect(stateAt(undefined, false)).toBe("playing");
    expect(stateAt("question", false)).toBe("asking");
    expect(stateAt("question", true)).toBe("answered");
    expect(stateAt("end", true)).toBe("finished");
  });
});

describe("the stored progress", () => {
  test("is read as far as it makes sense", () => {
    const json = {
      finished: ["election/votes", "election/votes", "nowhere/x", 7],
      predicted: {
        "election/votes": "3",
        "election/return": 1,
        "election/waiting": 9,
        "nowhere/x": 0,
        "election/crash": "1",
      },
    };

    const read = parseProgress(json);
    expect(read).toEqual({ finished: ["election/votes"], predicted: { "election/votes": 1 } });
    expect(parseProgress(storedProgress(read))).toEqual(read);
    expect(countFinished(read, "election")).toBe(1);
    expect(countFinished(read, "elect")).toBe(0);
  });

  test.each([null, "", 7, [], { finished: {}, predicted: [] }])("%j is nothing", (json) => {
    expect(parseProgress(json)).toEqual({ finished: [], predicted: {} });
  });
});

test("the first checked answer counts, until its lesson is cleared", () => {
  savePrediction("election/waiting", 0);
  markFinished("election/waiting", 1);
  savePrediction("election/votes", 1);
  markFinished("election/votes");
  markFinished("partition/cut", 0);
  const first = lessonProgress.read();
  expect(first.predicted).toEqual({ "election/waiting": 1, "partition/cut": 0 });

  savePrediction("election/waiting", 2);
  markFinished("election/votes", 1);
  expect(lessonProgress.read()).toBe(first);

  const restore = clearLesson("election");
  expect(lessonProgress.read()).toEqual({
    finished: ["partition/cut"],
    predicted: { "partition/cut": 0 },
  });
  restore();
  expect(lessonProgress.read().predicted).toEqual(first.predicted);
  expect(countFinished(lessonProgress.read(), "election")).toBe(2);
});

describe("the list of lessons", () => {
  const goOnAfter = (...finished: readonly string[]) => placeToGoOn({ finished, predicted: {} });

  test("leads to the first lesson, then on with the one begun last, then to the next", () => {
    expect(goOnAfter()).toEqual({ id: "election", step: "waiting" });
    expect(goOnAfter("partition/leader", "election/waiting").id).toBe("election");

    expect(goOnAfter("election/waiting", "partition/leader")).toEqual({
      id: "partition",
      step: "cut",
    });

    const all = LESSONS.flatMap(({ id, steps }) => steps.map((step) => `${id}/${step.id}`));
    expect(goOnAfter(...all.filter((key) => key.startsWith("election/"))).id).toBe("split-vote");
    expect(goOnAfter(...all.slice(1)).id).toBe("election");
    expect(goOnAfter(...all)).toEqual({ id: "election", step: "waiting" });
  });

  test("counts the right predictions of a lesson", () => {
    const predicted = { "election/waiting": 2, "election/votes": 0, "split-vote/together": 2 };
    const election = requireValue(LESSONS[0], "the first lesson");
    expect(countRight({ finished: [], predicted }, election)).toBe(1);
  });
});

test("an embedded lesson leads to no other one", () => {
  const embedded = { ...ALONE, isEmbedded: true };
  const steps = STEPS.filter(({ id }) => id === "split-vote");
  const ways = steps.map(({ id, step }) => navigationOf(stepOf(id, step), embedded));
  expect(ways.map(({ next }) => next)).toEqual([...steps.slice(1), undefined]);
  expect(ways[0]?.before).toBeUndefined();
});
