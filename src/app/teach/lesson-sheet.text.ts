/** Texts of a lesson's printed sheet. */
import { pageText } from "../parts/page.text.ts";

export const lessonSheetText = {
  open: "Print",
  openAll: "Print sheets",
  lesson: "Lesson",
  print: "Print",
  leave: "Back to the lesson",
  student: "Name",
  why: "Why?",
  youDecide: "you decide",
  answers: "Answers",
  footer: (lesson: string) => `${pageText.name} · Lesson ${lesson}`,
};
