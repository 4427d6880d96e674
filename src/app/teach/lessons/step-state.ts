/** Where a step of a lesson stands: it plays, asks, and plays on after the answer. */
import type { Instant } from "../../../core/base/index.ts";
import type { PlannedStep } from "../../../core/teach/lessons/index.ts";
import { instantOf } from "./lesson-plans.ts";

/** "reading": in projector view, it waits at a paragraph. */
export type StepState = "playing" | "reading" | "asking" | "answered" | "finished";

/** Instants have fractions of a millisecond. */
const CLOSE_MS = 0.5;

export function hasReached(at: Instant, goal: Instant): boolean {
  return at >= goal - CLOSE_MS;
}

export function stepStateOf(planned: PlannedStep, at: Instant, isAnswered: boolean): StepState {
  const hasQuestion = planned.step.prediction !== undefined;
  if (hasQuestion && !isAnswered) {
    return hasReached(at, instantOf(planned, "question")) ? "asking" : "playing";
  }
  if (hasReached(at, instantOf(planned, "end"))) return "finished";
  return hasQuestion ? "answered" : "playing";
}
