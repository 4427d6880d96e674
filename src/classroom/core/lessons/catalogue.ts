/** The lessons, in teaching order. */

import { CLIENTS } from "./clients.ts";
import { ELECTION_LESSON } from "./election.ts";
import type { Lesson } from "./lesson.ts";
import { LOG_REPAIR } from "./log-repair.ts";
import { MEMBERS } from "./members.ts";
import { COMMIT_OLD_TERMS } from "./commit-old-terms.ts";
import { PARTITION } from "./partition.ts";
import { READS } from "./reads.ts";
import { REPLICATION } from "./replication.ts";
import { DISRUPTIVE_SERVER_LESSON } from "./disruptive-server.ts";
import { SNAPSHOTS } from "./snapshots.ts";
import { SPLIT_VOTE_LESSON } from "./split-vote.ts";

export const LESSONS: readonly Lesson[] = [
  ELECTION_LESSON,
  SPLIT_VOTE_LESSON,
  REPLICATION,
  LOG_REPAIR,
  PARTITION,
  COMMIT_OLD_TERMS,
  DISRUPTIVE_SERVER_LESSON,
  MEMBERS,
  SNAPSHOTS,
  READS,
  CLIENTS,
];
