/** The words of a teacher's own lesson and its editor. */
import { countOf, displayText } from "#viewer/core/base/index.ts";
import { CAPTION_LIMITS, type Microseconds } from "#classroom/core/simulation/index.ts";

const inSeconds = (at: Microseconds): string => `${(Math.floor(at / 100_000) / 10).toFixed(1)} s`;

export const captionText = {
  add: "Add a caption",
  edit: "Edit the caption",
  caption: (at: Microseconds) => `Caption at ${inSeconds(at)}`,
  title: "Title of the lesson",
  untitled: "Lesson",
  choose: "Choose an answer",
  lost: (count: number) => `${countOf(count, "caption")} removed`,
  undo: "Undo",
  unfinished: "Unfinished question",
  finish: "Finish it",
  /** `hasEarlier`: the question was finished before it was edited. */
  notShared: (at: Microseconds, hasEarlier = false) =>
    `The question at ${inSeconds(at)} is unfinished, so ` +
    (hasEarlier
      ? "links and files have its last finished form."
      : "it is not in any link or file yet."),
  left: {
    list: "Earlier lessons, newest first",
    name: (title: string | undefined) =>
      title === undefined ? "Earlier lesson" : `Earlier lesson: ${displayText(title, 40)}`,
    open: "Reopen",
  },
  dismiss: "Dismiss",
  question: "Question",
  optional: "(optional)",
  answers: "Answers",
  markRight: "(mark the right one)",
  answer: (number: number) => `Answer ${number}`,
  isRight: (number: number) => `Answer ${number} is right`,
  reason: "Why",
  remove: "Remove",
  done: "Done",
  noQuestion: "Write the question, or clear the answers and the reason.",
  tooFewAnswers: "A question needs at least two answers.",
  noRightAnswer: "Mark the right answer.",
  tooMany: `A run can have at most ${CAPTION_LIMITS.captions} captions.`,
  tooLong: "This run is too long for a link, so its captions are lost when you close the page.",
};
