/** Actions on a simulated world, as data for viewers, lessons, tests and the autopilot. */

import { type Result, fail, isObject, ok } from "../../../../core/base/index.ts";
import { FAULTS } from "../../raft/index.ts";
import {
  type Checked,
  flag,
  integer,
  list,
  object,
  oneOf,
  problemIn,
  text,
} from "../run/value-checks.ts";
import { seconds } from "../world/time.ts";

/** Voters and learners together. */
export const MAX_NODES = 101;

/** Any duration, in microseconds: at most ten minutes. */
export const SPAN = integer(0, seconds(600));
export const PERMILLE = integer(0, 1_000);
export const FAULT_IDS = list(oneOf(FAULTS.map(({ id }) => id)), FAULTS.length);
const NODE = integer(1, 9_999);
const PACKET = integer(1, Number.MAX_SAFE_INTEGER);
/** A key must not contain "=" or a space, which end it in the text of a command (`commandText`). */
const KEY = text(32, /[=\s]/);
const CHANGE = object({
  transition: oneOf(["auto", "implicit", "explicit"]),
  changes: list(
    object({ type: oneOf(["add-voter", "add-learner", "remove", "update"]), node: NODE }),
    MAX_NODES,
  ),
});

/** Actions on one host that need no other data. */
const HOST_FIELDS = {
  /** The process ends at once and loses its memory. */
  crash: { node: NODE },
  /** Starts a stopped process again from its disk. */
  restart: { node: NODE },
  /** The process freezes but keeps its memory, and its inputs pile up. */
  pause: { node: NODE },
  resume: { node: NODE },
  /** The election timeout runs out now. */
  "time-out-now": { node: NODE },
  /** The process ends and loses its disk, which Raft does not promise to survive. */
  "wipe-disk": { node: NODE },
  /** No message reaches or leaves the host. */
  isolate: { node: NODE },
  /** Undoes `isolate` and all cuts of paths from or to the host. */
  reconnect: { node: NODE },
  /** Takes a snapshot of everything applied, and drops the log up to there. */
  compact: { node: NODE },
  /** The leader transfers its leadership to this node. */
  "transfer-leadership": { node: NODE },
  /** A membership change, proposed to the leader. */
  "remove-node": { node: NODE },
};

/** Every type of action. The order of its fields is that of the text in links. */
export const ACTION_FIELDS = {
  ...HOST_FIELDS,
  /** A client writes through this node. */
  write: { node: NODE, key: KEY, value: text(64) },
  read: { node: NODE, key: KEY },
  /** The node answers from its own state machine, without asking the majority. */
  "local-read": { node: NODE, key: KEY },
  /** Sends an unconfirmed write again: with its serial number, or as a new command. */
  retry: { node: NODE, request: integer(1, Number.MAX_SAFE_INTEGER), keepsSerial: flag },
  /** `speed` in thousandths of real speed. */
  "clock-speed": { node: NODE, speed: integer(10, 100_000) },
  /** Messages only pass within a group. Nodes that are in no group form one more. */
  partition: { groups: list(list(NODE, MAX_NODES), MAX_NODES) },
  /** Cuts one direction of a connection. */
  cut: { from: NODE, to: NODE },
  /** Cuts both directions. */
  "cut-link": { from: NODE, to: NODE },
  /** Undoes the cut of one direction, or of `both`. Partitions and isolations stay. */
  "heal-link": { from: NODE, to: NODE, both: flag },
  "slow-path": { from: NODE, to: NODE, latency: SPAN, jitter: SPAN },
  /** Latency of the whole network, except for slow paths. */
  latency: { latency: SPAN, jitter: SPAN },
  /** Out of 1,000 messages. */
  loss: { permille: PERMILLE },
  duplication: { permille: PERMILLE },
  reordering: { permille: PERMILLE },
  /** A single message in flight. */
  "drop-message": { id: PACKET },
  "delay-message": { id: PACKET, by: SPAN },
  /** Starts a new host, and asks the leader to add it. */
  "add-voter": {},
  "add-learner": {},
  "change-members": { change: CHANGE },
  /** Switches off exactly these rules on all hosts. */
  "break-rules": { faults: FAULT_IDS },
  "pre-vote": { on: flag },
  "check-quorum": { on: flag },
  autopilot: { on: flag },
  "leave-joint": {},
  /** Removes the partition and all isolations, cuts and slow paths. */
  heal: {},
  /** Election timers run out one after the other, in equal steps. */
  "spread-timers": {},
  /** All election timers run out at the same time. */
  "align-timers": {},
  /** While they are held, no election timer runs out but by `time-out-now`. */
  "hold-timers": { on: flag },
  /** The shortest election timeout of all hosts, from now on. */
  "election-timeout": { timeout: SPAN },
  /** Restarts or resumes every host that is stopped or paused. */
  "resume-all": {},
  /** A power failure: every process crashes. */
  "big-outage": {},
};

export type HostActionType = keyof typeof HOST_FIELDS;

export type ActionType = keyof typeof ACTION_FIELDS;

/** Marks the write of a script. It changes nothing of what happens, so links leave it out. */
type Background<Type> = Type extends "write" ? { readonly background?: boolean } : unknown;

export type Action = {
  [Type in ActionType]: { readonly type: Type } & Checked<(typeof ACTION_FIELDS)[Type]> &
    Background<Type>;
}[ActionType];

export function isActionType(value: unknown): value is ActionType {
  return typeof value === "string" && Object.hasOwn(ACTION_FIELDS, value);
}

/** Validates an action from outside, with a sentence about the first problem. */
export function checkAction(value: unknown): Result<Action, string> {
  if (!isObject(value) || !isActionType(value["type"])) {
    return fail(`An action must have a type: ${Object.keys(ACTION_FIELDS).join(", ")}.`);
  }
  const problem = problemIn(value, ACTION_FIELDS[value["type"]]);
  return problem === undefined
    ? ok(value as unknown as Action)
    : fail(`The action "${value["type"]}" is wrong: ${problem}.`);
}
