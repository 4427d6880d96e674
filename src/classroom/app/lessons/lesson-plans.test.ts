import { expect, test } from "vitest";
import { LESSONS, planLesson } from "#classroom/core/lessons/index.ts";
import { instantOfStop, lastStop, paragraphsAt, stepStateOf } from "./lesson-plans.ts";

test.each(LESSONS)("each paragraph of $id has a stop, and so has each question", (lesson) => {
  for (const planned of planLesson(lesson).steps) {
    for (const [stop, { text }] of planned.paragraphs.entries()) {
      expect(paragraphsAt(planned, instantOfStop(planned, stop), stop).at(-1)).toBe(text);
    }
    const last = lastStop(planned);
    expect(stepStateOf(planned, instantOfStop(planned, last), false)).toBe(
      last === planned.paragraphs.length ? "asking" : "finished",
    );
  }
});
