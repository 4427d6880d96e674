export { findQuestions } from "./find-questions.ts";
export type { Question } from "./question.ts";
export { wordQuestion } from "./question-text.ts";
