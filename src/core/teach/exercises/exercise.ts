/** An exercise as data: a simulated cluster, a task, and what has to happen in the run. */

import type { PlayedStep } from "../lessons/index.ts";
import type { Setup } from "../simulation/index.ts";
import type { Goal } from "./goal.ts";

export type Level = "easy" | "medium" | "hard";

export interface Exercise {
  /** Used in links: lower-case letters and hyphens. */
  readonly id: string;
  readonly title: string;
  /** One or two sentences. */
  readonly task: string;
  readonly level: Level;
  /** The section of the Raft paper that has the answer, such as "5.2". */
  readonly section: string;
  readonly setup: Setup;
  /** What happens before the viewer takes over. */
  readonly start: PlayedStep;
  readonly goal: Goal;
  /** From a first nudge to what to press. */
  readonly hints: readonly string[];
  /** Solves the exercise, with actions that the page offers. */
  readonly solution: PlayedStep;
}
