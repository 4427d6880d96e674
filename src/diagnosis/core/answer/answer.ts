/** The answer to “what is wrong?”, in the order in which the terminal and the report give it. */
import { countOf } from "#viewer/core/base/index.ts";
import { inAnswerOrder } from "#workbench/core/problems/index.ts";
import { type Problem, originTraits } from "#viewer/core/protocol/index.ts";
import type { Report } from "./report.ts";
import type { AnswerClock } from "./answer-clock.ts";
import {
  type AnswerGroups,
  groupsLed,
  groupsNotes,
  groupsHistoryIn,
} from "./parts/groups-answer.ts";
import { type AnswerHistory, answerHistoryIn } from "./parts/paragraphs.ts";
import { leaderLines } from "./parts/leaders.ts";
import { type AnswerMember, membersIn } from "./parts/members.ts";
import { describeEnding } from "./parts/ending.ts";
import { type AnswerStatus, statusIn } from "./parts/status.ts";
import { type Unexplained, describeUnexplained } from "./parts/unexplained.ts";

/** Any text here may come from a log or an exporter, so each output format must make it safe. */
export interface Answer {
  readonly status: AnswerStatus;
  /** The system and its size, such as “etcd, 3 voters.” May be empty. */
  readonly about: string;
  /** A sentence that says when the source ends, so that old logs don't sound live. */
  readonly ending: string;
  /** `ending` without “5 s later”, for use where it doesn't directly follow the headline. */
  readonly plainEnding: string;
  /** Ongoing problems come first. Members are given by name. */
  readonly problems: readonly Problem[];
  readonly unexplained: Unexplained | undefined;
  readonly members: readonly AnswerMember[];
  /** Present if the answer is for many Raft groups at once. */
  readonly groups: AnswerGroups | undefined;
  readonly history: AnswerHistory;
  readonly leaders: Iterable<string>;
  readonly notes: readonly string[];
  /** The notes about a member's progress in catching up. Even the short answer shows them. */
  readonly progress: readonly string[];
  /** Whether the evidence comes from an exporter, rather than from an API that a bridge polled. */
  readonly isOfExporter: boolean;
  readonly clock: AnswerClock;
  /** The log files behind the answer; empty for a recording. */
  readonly files: readonly string[];
}

export function answerOf(report: Report): Answer {
  const { cluster, nameOf, clock, notes, system, logs, groups, progress = [] } = report;
  const problems = inAnswerOrder(report.problems);
  const ongoing = problems.filter(({ until }) => until === undefined);
  const status = statusIn(report);
  const { listed, voters } = cluster.counts;
  const all = groups?.groups;

  const size = all
    ? [
        countOf(logs?.members.length ?? 0, "server"),
        countOf(all.count, all.noun.one, all.noun.many),
      ]
    : [listed > 0 && countOf(voters, "voter")];

  const about = [system, ...size].filter(Boolean).join(", ");
  const files = logs?.members.flatMap((member) => member.files) ?? [];

  // Missing logs need a note only if the cluster is healthy: otherwise the member table shows them.
  const missing = report.situation.state === "healthy" ? report.missing.join(", ") : "";
  const unseen = missing === "" ? [] : [`No log from ${missing}; using what the others logged.`];

  return {
    status,
    about: about === "" ? "" : `${about}.`,
    ending: describeEnding(report, status, true),
    plainEnding: describeEnding(report, status, false),
    problems: problems.map((problem) => ({
      ...problem,
      members: problem.members.map(nameOf),
      ...(problem.sides && { sides: problem.sides.map((side) => side.map(nameOf)) }),
    })),
    unexplained: describeUnexplained(report, status),
    members: membersIn(report, ongoing),
    groups: groups && groupsLed(groups, report.end),
    history: all ? groupsHistoryIn(report, all) : answerHistoryIn(report),
    leaders: groups ? [] : leaderLines(report, status),
    notes: [...progress, ...unseen, ...notes, ...(groups ? groupsNotes(groups) : [])],
    progress,
    isOfExporter: originTraits(cluster.origin).showsRealCalls,
    clock,
    files: [...new Set([...files, ...(logs?.mixedFiles ?? [])])],
  };
}
