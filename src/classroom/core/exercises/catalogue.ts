/** The exercises, from easy to hard. */

import { LATE_COMMIT } from "./clients.ts";
import {
  ANOTHER_LEADER,
  DISRUPTIVE_SERVER,
  NOBODY_WINS,
  NO_LEADER,
  SPLIT_VOTE,
  TWO_LEADERS_AT_ONCE,
} from "./elections.ts";
import type { Exercise } from "./exercise.ts";
import { FIGURE_7_E, LOST_ON_A_MAJORITY } from "./paper-figures.ts";
import { LOST_WRITE, SEND_SNAPSHOT, STALE_READ, TOLERATE_TWO } from "./replication.ts";

export const EXERCISES: readonly Exercise[] = [
  ANOTHER_LEADER,
  NO_LEADER,
  TWO_LEADERS_AT_ONCE,
  SEND_SNAPSHOT,
  SPLIT_VOTE,
  LOST_WRITE,
  LATE_COMMIT,
  NOBODY_WINS,
  DISRUPTIVE_SERVER,
  TOLERATE_TWO,
  FIGURE_7_E,
  LOST_ON_A_MAJORITY,
  STALE_READ,
];
