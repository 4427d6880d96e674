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
export function lasting(count: number, what: string, check: WorldCheck): Goal {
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

// The actions that a student may use in an exercise. The page and the judge share these rules.

type ActionType = Action["type"];

/** Allowed in every exercise: the student decides what fails, and when. */
const BASIC = [
  "crash",
  "restart",
  "big-outage",
  "resume-all",
  "pause",
  "resume",
  "time-out-now",
  "spread-timers",
  "align-timers",
  "write",
  "read",
  "local-read",
  "retry",
  "isolate",
  "reconnect",
  "partition",
  "cut",
  "cut-link",
  "heal-link",
  "heal",
  "drop-message",
  "delay-message",
] as const satisfies readonly ActionType[];

/** The names of all other actions, for the sentence that refuses them. */
const NAMES: Readonly<Record<Exclude<ActionType, (typeof BASIC)[number]>, string>> = {
  compact: "compacting a log",
  "clock-speed": "changing the speed of a clock",
  "add-voter": "adding a voter",
  "add-learner": "adding a learner",
  "remove-node": "removing a server",
  "change-members": "changing several members at once",
  "leave-joint": "leaving joint consensus",
  "transfer-leadership": "transferring leadership",
  "pre-vote": "switching PreVote",
  "check-quorum": "switching CheckQuorum",
  latency: "changing the latency",
  "slow-path": "slowing down a link",
  loss: "random message loss",
  duplication: "duplicating messages",
  reordering: "reordering messages",
  autopilot: "Autopilot",
  "hold-timers": "holding the election timers",
  "election-timeout": "changing the election timeout",
  "wipe-disk": "wiping a disk",
  "break-rules": "switching off a rule of Raft",
};

/** The actions that every exercise allows in a link of version 2, whose page offered them. */
export const OFFERED_IN_VERSION_2: readonly ActionType[] = [
  "compact",
  "clock-speed",
  "add-voter",
  "add-learner",
  "remove-node",
  "pre-vote",
  "check-quorum",
  "latency",
  "loss",
  "autopilot",
];

export function allows({ alsoAllows }: Exercise, type: ActionType): boolean {
  return [...BASIC, ...alsoAllows].includes(type);
}

/** Why a run with this action does not count. */
export function refusalOf(type: ActionType): string {
  const names: Partial<Record<ActionType, string>> = NAMES;
  return `This exercise does not allow ${names[type] ?? type}.`;
}
