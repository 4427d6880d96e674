/** Texts of an exercise. The tasks themselves are in `core/teach/exercises`. */
import type { Level } from "../../core/teach/exercises/index.ts";
import type { Instant } from "../../core/base/index.ts";
import { formatElapsed } from "../parts/format.text.ts";

export const exerciseText = {
  label: "Exercise",
  list: "Exercises",
  listHint: "Make a simulated cluster do this. The page says when it is done.",
  solved: "✓ done",
  kind: (level: Level, section: string) => `${level} · Raft paper §${section}`,
  leave: "Leave the exercise",
  judging: "This run is being judged…",
  notYet: "Not yet.",
  done: (at: Instant) => `✓ Done at ${formatElapsed(at, 1)}.`,
  refused: "This run does not count.",
  tooLong: "The run is too long for a link, so it can’t be judged.",
  hint: "Hint",
  nextHint: "Next hint",
  hints: "Hints",
  beginAgain: "Begin again",
  copyLink: "Copy link",
  handIn: "Copy link to hand in",
};
