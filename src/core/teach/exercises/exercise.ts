/** An exercise as data: a simulated cluster, a task, and the goal that the run must reach. */
import type { PlayedStep } from "../lessons/index.ts";
import {
  type Microseconds,
  type Operation,
  type Setup,
  type World,
  inMilliseconds,
  seconds,
} from "../simulation/index.ts";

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

/** What is still missing, as a sentence, or when the goal was met. */
type Progress = { readonly missing: string } | { readonly metAt: Microseconds };

/**
 * Called with the world after each event and at the end of each quiet period. `ended` has the
 * client operations that were answered or given up. It may depend only on what it has been shown.
 */
type Watch<Result> = (world: World, ended: readonly Operation[]) => Result;

/** Begins to watch a run. */
export type Goal = () => Watch<Progress>;

/** Says what the world lacks; undefined when it lacks nothing. */
export type WorldCheck = Watch<string | undefined>;

/** Met as soon as the world lacks nothing. */
export function reached(begin: () => WorldCheck): Goal {
  return () => {
    const check = begin();
    return (world, ended) => {
      const missing = check(world, ended);
      return missing === undefined ? { metAt: world.now } : { missing };
    };
  };
}

/** Met when the world has lacked nothing for so many seconds without a break. */
export function lasting(count: number, what: string, check: WorldCheck): Goal {
  return () => {
    let since: Microseconds | undefined;
    return (world, ended) => {
      const missing = check(world, ended);
      since = missing === undefined ? (since ?? world.now) : undefined;
      if (missing !== undefined || since === undefined) return { missing: missing ?? "" };
      const metAt = since + seconds(count);
      if (world.now >= metAt) return { metAt };
      const passed = Math.floor(inMilliseconds(world.now - since) / 100) / 10;
      return { missing: `${what} for ${passed.toFixed(1)} of ${count} s.` };
    };
  };
}
