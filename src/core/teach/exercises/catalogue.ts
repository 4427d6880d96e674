/** The exercises, from easy to hard. */

import { ANOTHER_LEADER } from "./another-leader.ts";
import { DISRUPTIVE_SERVER } from "./disruptive-server.ts";
import type { Exercise } from "./exercise.ts";
import { FIGURE_7_E } from "./figure-7-e.ts";
import { LOST_MAJORITY } from "./lost-majority.ts";
import { LOST_WRITE } from "./lost-write.ts";
import { NO_LEADER } from "./no-leader.ts";
import { NOBODY_WINS } from "./nobody-wins.ts";
import { SEND_SNAPSHOT } from "./send-snapshot.ts";
import { SPLIT_VOTE } from "./split-vote.ts";
import { STALE_READ } from "./stale-read.ts";
import { TOLERATE_TWO } from "./tolerate-two.ts";
import { TWO_LEADERS } from "./two-leaders.ts";

export const EXERCISES: readonly Exercise[] = [
  ANOTHER_LEADER,
  NO_LEADER,
  TWO_LEADERS,
  SEND_SNAPSHOT,
  SPLIT_VOTE,
  LOST_WRITE,
  NOBODY_WINS,
  DISRUPTIVE_SERVER,
  TOLERATE_TWO,
  FIGURE_7_E,
  LOST_MAJORITY,
  STALE_READ,
];
