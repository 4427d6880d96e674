/** The problems of a recording: those that its source reports, and those that we find. */
import { listOf, plural } from "#viewer/core/base/index.ts";
import { safeStep } from "#workbench/core/problems/index.ts";
import { problemSetupOf, streamProblems } from "#workbench/core/history/intake/index.ts";
import { isSettled } from "#workbench/core/history/detect/incidents/index.ts";
import { isMemberCode } from "#workbench/core/history/detect/tracks/index.ts";
import { isLearner } from "#viewer/core/cluster/index.ts";
import { type Problem, lastsAt, originTraits, repeats } from "#viewer/core/protocol/index.ts";
import type { AnswerClock } from "../answer-clock.ts";
import { leadershipsIn } from "./recording-elections.ts";
import type { RecordingHistory } from "./recording-history.ts";
import type { ReportProblem } from "../report.ts";

/**
 * Commits this close to either end of a stall are ignored, because their reported times are rough.
 */
const REPORTED_MS = 500;

export function problemsIn(
  recording: RecordingHistory,
  clock: AnswerClock,
): readonly ReportProblem[] {
  const observed = recording.findings.isLeftToSource ? [] : observedProblems(recording, clock);
  const reported = reportedProblems(recording, clock);
  const untold = observed.filter((ours) => !reported.some((theirs) => repeats(theirs, ours)));
  const found = [...reported, ...untold];

  // Logs don't show exactly when a member has caught up.
  return recording.isOfLogs ? found : withStalls(found, recording, clock);
}

/**
 * The problems that the source reported. Recordings from older bridges are corrected: they called a
 * restarted member "cut off", and reported a partition once for each member.
 */
function reportedProblems(recording: RecordingHistory, clock: AnswerClock): readonly Problem[] {
  const reported = recording.problems.list.map((each) => ({
    ...each,
    next: safeStep(each.next, each.confidence),
  }));
  const { isBridge } = originTraits(recording.history.streamState.cluster.origin);
  if (!isBridge || reported.length === 0 || reported.some(({ sides }) => sides)) return reported;

  const better = observedProblems(recording, clock).filter(
    ({ label, sides, members }) => label === "down" || (sides && members.length > 1),
  );

  const corrected = reported.map((problem) => {
    const { label, members, from, until = recording.end } = problem;
    const covers = (each: Problem) =>
      each.members.includes(members[0] ?? "") && lastsAt(each, (from + until) / 2);
    return (label === "cut off" && better.find(covers)) || problem;
  });

  return [...new Set(corrected)];
}

function observedProblems(recording: RecordingHistory, { time }: AnswerClock): readonly Problem[] {
  const { history, findings, nameOf, end } = recording;
  const { cluster, messageCounts } = history.streamState;
  const { incidents, absences } = history.read();
  findings.scan(end);
  findings.detectors.partitions.search(cluster, end);
  // Without any events, nothing would settle a doubt about two listed leaders.
  const settled = messageCounts.hasEvents ? incidents.filter(isSettled) : incidents;
  const past = {
    incidents: settled,
    absences: absences.list,
    leaderships: leadershipsIn(recording),
  };
  return streamProblems(findings, past, cluster, problemSetupOf(cluster, nameOf, time));
}

/**
 * Extends each past `behind` problem with the period, if any, in which the cluster couldn't commit
 * until that member caught up. An ongoing stall shows in the status instead.
 */
function withStalls(
  problems: readonly Problem[],
  { history, findings, nameOf }: RecordingHistory,
  clock: AnswerClock,
): readonly ReportProblem[] {
  const { counts, nodes } = history.streamState.cluster;
  const { commits } = findings.detectors.replication.ledger;
  const tracks = [...history.builder.tracks.nodes.values()];

  // A removed member has no report any more, so assume that it was a voter.
  const isVoter = (uuid: string): boolean => !isLearner(nodes.get(uuid) ?? { flags: [] });
  const votersAt = (at: number): number =>
    tracks.filter(
      ({ uuid, track }) => isVoter(uuid) && isMemberCode(track.codeOf(track.indexAt(at))),
    ).length;

  const voteless = problems.filter(
    ({ effect, confidence, members }) =>
      effect === "no-vote" && confidence === "proven" && members.every(isVoter),
  );

  const outAt = (at: number): readonly Problem[] => voteless.filter((each) => lastsAt(each, at));
  const membersOf = (some: readonly Problem[]): ReadonlySet<string> =>
    new Set(some.flatMap(({ members }) => members));
  const isStuck = (at: number): boolean =>
    counts.listed > 0 && 2 * membersOf(outAt(at)).size >= votersAt(at);

  return problems.map((problem) => {
    const { kind, from, until, members, sentence } = problem;
    if (kind !== "behind" || until === undefined || !voteless.includes(problem)) return problem;

    const [begin] = voteless
      .map((each) => Math.max(each.from, from))
      .filter((at) => at < until && isStuck(at))
      .toSorted((a, b) => a - b);

    const others = outAt(begin ?? -Infinity).filter((each) => each.kind !== "behind");
    const names = [...membersOf(others)].filter((uuid) => !members.includes(uuid)).map(nameOf);
    if (begin === undefined || names.length === 0) return problem;

    const end = Math.min(...outAt(begin).map((each) => each.until ?? until));
    if (end - begin < 2 * REPORTED_MS) return problem;

    if (commits.rose(({ at }) => at > begin + REPORTED_MS && at < end - REPORTED_MS)) {
      return problem;
    }

    const stall =
      `From ${clock.time(begin)} to ${clock.time(end)} ${listOf(names)} ` +
      `${plural(names.length, "was", "were")} out too, so nothing could be committed.`;
    return { ...problem, sentence: `${sentence} ${stall}`, stall: { from: begin, until: end } };
  });
}
