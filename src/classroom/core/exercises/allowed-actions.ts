/** The actions that a student may use in an exercise. The page and the judge share these rules. */
import type { Action } from "../simulation/index.ts";
import type { Exercise } from "./exercise.ts";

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
