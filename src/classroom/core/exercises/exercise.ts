/** An exercise as data: a simulated cluster, a task, and the goal that the run must reach. */
import type { PlayedStep } from "../lessons/index.ts";
import type { LogEntry } from "../raft/index.ts";
import {
  type Action,
  type Microseconds,
  type Operation,
  type SimulationSetup,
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
  readonly setup: SimulationSetup;
  /** What happens before the student takes over. */
  readonly start: PlayedStep;
  /** The actions that are allowed beyond `BASIC`. */
  readonly alsoAllows: readonly Action["type"][];
  readonly goal: Goal;
  /** The hints, from a gentle nudge to exact instructions. */
  readonly hints: readonly string[];
}

/** A part of a goal, which the page ticks off. */
export interface GoalCondition {
  /** What was achieved, or what is still to do, as a sentence. */
  readonly text: string;
  readonly isMet: boolean;
  /** A sentence on how the cluster falls short of the condition. Empty if the condition is met. */
  readonly missing: string;
}

export function met(text: string): GoalCondition {
  return { text, isMet: true, missing: "" };
}

export function toDo(what: string, missing = ""): GoalCondition {
  return { text: `Still to do: ${what}.`, isMet: false, missing };
}

/** The history that checks need, but that the current world no longer holds. */
interface Past {
  /** The client operations that were answered or given up. */
  readonly ended: readonly Operation[];
  /** Every committed entry from index 1 on, also those that snapshots have replaced. */
  readonly committed: readonly LogEntry[];
}

/**
 * Called with the world after each event and at the end of each quiet period. It may depend only on
 * what it has been shown.
 */
type Watch<Result> = (world: World, past: Past) => Result;

export type WorldCheck = Watch<readonly GoalCondition[]>;

/** Starts watching a run. The watcher's result has a `metAt` once the goal is reached. */
export type Goal = () => Watch<{ conditions: readonly GoalCondition[]; metAt?: Microseconds }>;

/** A goal that is reached as soon as all its conditions are met. */
export function reached(begin: () => WorldCheck): Goal {
  return () => {
    const check = begin();
    return (world, past) => {
      const conditions = check(world, past);
      const isMet = conditions.every((each) => each.isMet);
      return isMet ? { conditions, metAt: world.now } : { conditions };
    };
  };
}

/** A goal that is reached when all its conditions have held for `count` seconds without a break. */
export function heldFor(count: number, what: string, check: WorldCheck): Goal {
  const task = `keep it that way for ${count}\u{a0}s`;
  return () => {
    let since: Microseconds | undefined;
    return (world, past) => {
      const first = check(world, past);
      since = first.every(({ isMet }) => isMet) ? (since ?? world.now) : undefined;
      if (since === undefined) return { conditions: [...first, toDo(task)] };

      const metAt = since + seconds(count);
      if (world.now >= metAt) {
        return { conditions: [...first, met(`${what} for ${count}\u{a0}s.`)], metAt };
      }

      const passed = (Math.floor(inMilliseconds(world.now - since) / 100) / 10).toFixed(1);
      const missing = `${what} for ${passed} of ${count}\u{a0}s.`;
      return { conditions: [...first, toDo(`${task} (${passed}\u{a0}s so far)`, missing)] };
    };
  };
}
