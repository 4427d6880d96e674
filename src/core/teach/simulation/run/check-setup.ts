/** Validates a setup from outside, with a sentence about the first problem. */

import { type Result, fail, ok } from "../../../base/index.ts";
import { FAULTS } from "../../raft/index.ts";
import {
  type FieldChecks,
  flag,
  integer,
  list,
  object,
  oneOf,
  problemIn,
  text,
} from "./value-checks.ts";
import { type Setup, ticksOf } from "./setup.ts";
import { seconds } from "../world/time.ts";

/** Voters and learners together. */
export const MAX_NODES = 101;
export const MAX_VOTERS = 15;

/** Any duration in a setup: at most ten minutes. */
const SPAN = integer(0, seconds(600));
const TIMEOUT = integer(1, seconds(600));
export const PERMILLE = integer(0, 1_000);
const ENTRIES = integer(1, 1_000);
export const FAULT_IDS = list(oneOf(FAULTS.map(({ id }) => id)), FAULTS.length);

const AUTOPILOT = object({ every: TIMEOUT, longestOutage: TIMEOUT });

const FIELDS: FieldChecks = {
  seed: integer(-2_147_483_648, 4_294_967_295),
  rules: oneOf(["paper", "etcd"]),
  voters: integer(1, MAX_VOTERS),
  learners: integer(0, MAX_NODES - 1),
  names: list(text(64), MAX_NODES),
  pace: object({
    tick: integer(100, seconds(10)),
    heartbeat: TIMEOUT,
    election: TIMEOUT,
    latency: SPAN,
    jitter: SPAN,
    diskLatency: SPAN,
  }),
  loss: PERMILLE,
  duplication: PERMILLE,
  reordering: PERMILLE,
  preVote: flag,
  checkQuorum: flag,
  readOnly: oneOf(["safe", "lease"]),
  broken: FAULT_IDS,
  snapshotEvery: integer(0, 1_000_000),
  entriesPerMessage: (value) => (value === undefined ? undefined : ENTRIES(value)),
  clients: object({
    count: integer(0, 100),
    pause: TIMEOUT,
    timeout: TIMEOUT,
    attempts: integer(1, 1_000),
    keys: integer(1, 100),
    reads: PERMILLE,
  }),
  autopilot: (value) => (value === undefined ? undefined : AUTOPILOT(value)),
};

export function checkSetup(value: unknown): Result<Setup, string> {
  const problem = problemIn(value, FIELDS);
  if (problem !== undefined) return fail(`The setup is wrong: ${problem}.`);
  const setup = value as Setup;
  const { voters, learners, pace, readOnly, checkQuorum } = setup;
  if (voters + learners > MAX_NODES) {
    return fail(`A world has at most ${MAX_NODES} nodes, but ${voters + learners} are wanted.`);
  }
  if (ticksOf(pace, pace.election) <= ticksOf(pace, pace.heartbeat)) {
    return fail("The election timeout must be longer than the time between heartbeats.");
  }
  if (readOnly === "lease" && !checkQuorum) {
    return fail("A lease can only be read from with checkQuorum, which makes it end.");
  }
  return ok(setup);
}
