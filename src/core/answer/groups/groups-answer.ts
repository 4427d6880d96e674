/** The answer for all Raft groups of a cluster at once. */
import { capital, countOf } from "../../base/index.ts";
import {
  type AllGroups,
  type GroupChange,
  type GroupTally,
  type GroupsStanding,
  type LogHistory,
  beforeProblem,
  tallyAt,
} from "../../logs/index.ts";
import type { Report } from "../report.ts";
import type { AnswerStatus } from "../parts/status.ts";
import { unexplainedIn } from "../parts/unexplained.ts";
import { groupsHistoryIn } from "./groups-history.ts";

export interface AnswerGroups {
  /** “Streams led”. */
  readonly title: string;
  /** Just before the latest problem, if there is one. */
  readonly beforeAt: number | undefined;
  readonly before: GroupTally | undefined;
  readonly after: GroupTally;
}

/** Between single quotes, no shell gives these characters a meaning. */
const PLAIN_NAME = /^[\w$/][\w$>./@:-]*(?: [\w$>./@:-]+)*$/;
const NAME_LIMIT = 40;

/** The parts of an answer that differ. `answer`: that for the servers and their metadata group. */
export function allGroupsParts(
  { status, notes }: { readonly status: AnswerStatus; readonly notes: readonly string[] },
  report: Report,
  logs: LogHistory,
  { groups, tally, state }: GroupsStanding,
) {
  const [{ end, system }, { count, noun }] = [report, groups];
  const isQuiet = state === "unknown" && tally.unknown.every(({ complaint }) => !complaint);
  const beforeAt = beforeProblem(groups, end);
  const servers = countOf(logs.members.length, "server");
  return {
    about: `${system}, ${servers}, ${countOf(count, noun.one, noun.many)}.`,
    // A group that nobody complains of may have been deleted: no cause is missing then.
    unexplained: unexplainedIn(report, isQuiet ? { ...status, since: undefined } : status),
    groups: {
      title: `${capital(noun.many)} led`,
      beforeAt,
      before: beforeAt === undefined ? undefined : tallyAt(groups, beforeAt),
      after: tally,
    },
    history: groupsHistoryIn(report, logs, groups),
    leaders: [],
    notes: [...notes, ...notesOn(tally, groups)],
  };
}

function notesOn({ none, unknown }: GroupTally, { noun, changes }: AllGroups): readonly string[] {
  const example: GroupChange | undefined = none[0] ?? unknown[0] ?? changes.at(-1);
  const { group = "" } = example ?? {};
  const name = group.length <= NAME_LIMIT && PLAIN_NAME.test(group) ? `'${group}'` : "NAME";
  const counted = `Only the ${noun.many} that these logs mention are counted.`;
  const deleted = unknown.some(({ former, complaint }) => former && !complaint)
    ? " One without a known leader may have been deleted."
    : "";
  return [`${counted}${deleted}`, `For the history of one ${noun.one}, add --group ${name}.`];
}
