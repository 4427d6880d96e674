/** The actions that users, lessons, tests and the autopilot can perform on a simulated world. */
import { type Result, fail, isObject, ok } from "#viewer/core/base/index.ts";
import { FAULTS } from "../../raft/index.ts";
import { seconds } from "./time.ts";
import {
  type Checked,
  flag,
  integer,
  list,
  object,
  oneOf,
  problemIn,
  text,
} from "./value-checks.ts";

/** The most nodes that a world can have, counting voters and learners. */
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
  /** Cuts the host off: no message reaches or leaves it. */
  isolate: { node: NODE },
  /** Undoes `isolate` and all cuts of paths from or to the host. */
  reconnect: { node: NODE },
  /** Takes a snapshot of everything applied, and drops the log up to there. */
  compact: { node: NODE },
  /** The leader transfers its leadership to this node. */
  "transfer-leadership": { node: NODE },
  /** Asks the leader to remove this node from the cluster. */
  "remove-node": { node: NODE },
};

/** The fields of each type of action. Links store them by position, so keep their order. */
export const ACTION_FIELDS = {
  ...HOST_FIELDS,
  /** A client writes through this node. */
  write: { node: NODE, key: KEY, value: text(64) },
  read: { node: NODE, key: KEY },
  /** The node answers from its own state machine, without asking the majority. */
  "local-read": { node: NODE, key: KEY },
  /** Sends an unconfirmed write again: with its serial number, or as a new command. */
  retry: { node: NODE, request: integer(1, Number.MAX_SAFE_INTEGER), keepsSerial: flag },
  /** Makes the host's clock run faster or slower. A `speed` of 1,000 is normal. */
  "clock-speed": { node: NODE, speed: integer(10, 100_000) },
  /** Splits the network into groups. Nodes that are not listed form one more group. */
  partition: { groups: list(list(NODE, MAX_NODES), MAX_NODES) },
  /** Cuts one direction of a connection. */
  cut: { from: NODE, to: NODE },
  /** Cuts both directions of a connection. */
  "cut-link": { from: NODE, to: NODE },
  /** Undoes the cut of one direction, or of `both`. Partitions and isolations stay. */
  "heal-link": { from: NODE, to: NODE, both: flag },
  "slow-path": { from: NODE, to: NODE, latency: SPAN, jitter: SPAN },
  /** Latency of the whole network, except for slow paths. */
  latency: { latency: SPAN, jitter: SPAN },
  /** These three set how many of 1,000 messages are lost, duplicated or reordered. */
  loss: { permille: PERMILLE },
  duplication: { permille: PERMILLE },
  reordering: { permille: PERMILLE },
  /** These two act on one message that is in flight. */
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
  /** While the election timers are held, only `time-out-now` makes one run out. */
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

/** Marks a write that a script made, and not the user. Raft ignores the mark, so links omit it. */
type Background<Type> = Type extends "write" ? { readonly background?: boolean } : unknown;

export type Action = {
  [Type in ActionType]: { readonly type: Type } & Checked<(typeof ACTION_FIELDS)[Type]> &
    Background<Type>;
}[ActionType];

export function isActionType(value: unknown): value is ActionType {
  return typeof value === "string" && Object.hasOwn(ACTION_FIELDS, value);
}

/** Validates an untrusted action. The error is a sentence about the first problem. */
export function checkAction(value: unknown): Result<Action, string> {
  if (!isObject(value) || !isActionType(value["type"])) {
    return fail(`An action must have a type: ${Object.keys(ACTION_FIELDS).join(", ")}.`);
  }
  const problem = problemIn(value, ACTION_FIELDS[value["type"]]);
  return problem === undefined
    ? ok(value as unknown as Action)
    : fail(`The action "${value["type"]}" is wrong: ${problem}.`);
}

/** Undefined on success; otherwise the reason, as a sentence. */
export type ActionRefusal = string | undefined;
