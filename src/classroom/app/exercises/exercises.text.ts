/** Texts of an exercise. The tasks themselves are in `classroom/core/exercises`. */
import type { ExerciseResult, Level } from "#classroom/core/exercises/index.ts";
import { secondsText } from "../seconds.text.ts";

export const exerciseText = {
  label: "Exercise",
  list: "Exercises",
  listHint: "Make a simulated cluster do this. The page says when it is done.",
  solved: "✓ done",
  kind: (level: Level, section: string) =>
    `${level.charAt(0).toUpperCase()}${level.slice(1)} · Raft paper, §${section}`,
  leave: "Leave the exercise",
  verdict(judgement: ExerciseResult | undefined): string {
    if (judgement === undefined) return "Judging this run…";
    if (judgement.type === "done") return `Done at ${secondsText(judgement.at / 1_000)}`;
    return judgement.type === "open" ? "Not yet" : "Does not count.";
  },
  paused: "Paused. Act, then press Play.",
  tooLong: "The run is too long for a link, so it can’t be judged.",
  hint: (shown: number, count: number) =>
    shown === 0 ? "Hint" : shown < count ? "Next hint" : "Hide hints",
  hintOf: (number: number, count: number) => `Hint ${number} of ${count}.`,
  beginAgain: "Begin again",
  solution: "Your solution",
  noSolution: "Done before, but that run wasn’t kept. Solve it again to hand it in.",
  handIn: "Copy link to hand in",
};
