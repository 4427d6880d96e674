/** Validates an action from outside. The order of its fields is that of the text in links. */

import { type Result, fail, isObject, ok } from "../../../base/index.ts";
import type { Action, ActionType } from "./action.ts";
import { FAULT_IDS, MAX_NODES, PERMILLE } from "../run/check-setup.ts";
import {
  type FieldChecks,
  flag,
  integer,
  list,
  object,
  oneOf,
  problemIn,
  text,
} from "../run/value-checks.ts";
import { seconds } from "../world/time.ts";

const NODE = integer(1, 9_999);
const SPAN = integer(0, seconds(600));
const PACKET = integer(1, Number.MAX_SAFE_INTEGER);
/** A key must not contain "=" or a space, which end it in the text of a command (`commandText`). */
const KEY = text(32, /[=\s]/);
const VALUE = text(64);

const HOST: FieldChecks = { node: NODE };
const RATE: FieldChecks = { permille: PERMILLE };
const SWITCH: FieldChecks = { on: flag };
const NONE: FieldChecks = {};

const CHANGE = object({
  transition: oneOf(["auto", "implicit", "explicit"]),
  changes: list(
    object({ type: oneOf(["add-voter", "add-learner", "remove", "update"]), node: NODE }),
    MAX_NODES,
  ),
});

export const ACTION_FIELDS: Readonly<Record<ActionType, FieldChecks>> = {
  crash: HOST,
  restart: HOST,
  pause: HOST,
  resume: HOST,
  "time-out-now": HOST,
  "wipe-disk": HOST,
  isolate: HOST,
  reconnect: HOST,
  compact: HOST,
  "transfer-leadership": HOST,
  "remove-node": HOST,
  write: { node: NODE, key: KEY, value: VALUE },
  read: { node: NODE, key: KEY },
  "clock-speed": { node: NODE, speed: integer(10, 100_000) },
  partition: { groups: list(list(NODE, MAX_NODES), MAX_NODES) },
  cut: { from: NODE, to: NODE },
  "slow-path": { from: NODE, to: NODE, latency: SPAN, jitter: SPAN },
  latency: { latency: SPAN, jitter: SPAN },
  loss: RATE,
  duplication: RATE,
  reordering: RATE,
  "drop-message": { id: PACKET },
  "delay-message": { id: PACKET, by: SPAN },
  "add-voter": NONE,
  "add-learner": NONE,
  "change-members": { change: CHANGE },
  "break-rules": { faults: FAULT_IDS },
  "pre-vote": SWITCH,
  "check-quorum": SWITCH,
  autopilot: SWITCH,
  "leave-joint": NONE,
  heal: NONE,
  "spread-timers": NONE,
  "align-timers": NONE,
  "resume-all": NONE,
  "big-outage": NONE,
};

const ACTION_TYPES = Object.keys(ACTION_FIELDS) as readonly ActionType[];

export function isActionType(value: unknown): value is ActionType {
  return typeof value === "string" && Object.hasOwn(ACTION_FIELDS, value);
}

export function checkAction(value: unknown): Result<Action, string> {
  if (!isObject(value) || !isActionType(value["type"])) {
    return fail(`An action must have a type: ${ACTION_TYPES.join(", ")}.`);
  }
  const problem = problemIn(value, ACTION_FIELDS[value["type"]]);
  return problem === undefined
    ? ok(value as unknown as Action)
    : fail(`The action "${value["type"]}" is wrong: ${problem}.`);
}
