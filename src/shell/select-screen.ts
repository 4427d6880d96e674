/** Decides which of the page's screens the state calls for. */
import { LECTURE_RUN } from "#workbench/app/browser/index.ts";
import type { AppState } from "#workbench/app/store/index.ts";

export type ScreenName = "start" | "cluster" | "lesson" | "playground" | "test";

export function selectScreen(state: AppState, isEmbedded: boolean): ScreenName {
  const { lesson, session, isOperatorView, stageOnly } = state;
  const hidesLesson = isEmbedded ? isOperatorView : stageOnly;
  if (lesson !== undefined && lesson.id !== LECTURE_RUN && !hidesLesson) return "lesson";
  if (session === undefined) return "start";
  if (isOperatorView) return "cluster";
  if (session.name.type === "simulation") return "playground";
  return session.name.isPrinted === true ? "test" : "cluster";
}
