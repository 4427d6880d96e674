/** The problems that roles alone show, for a source that reports none: pfsd, an old recording. */
import { groupBy, listOf, plural } from "../../base/index.ts";
import {
  type DetectedProblem,
  type Setup,
  churnRuns,
  problemOf,
  safeStep,
  changeBy,
} from "../../diagnosis/index.ts";
import {
  type NodeTrack,
  type Leadership,
  CUT_OFF,
  STATUS_BY_PRIORITY,
} from "../../history/fold/index.ts";
import { type Incident, kindOf } from "../../history/incidents/index.ts";
import { isLearner, isSingleExporter, majorityOf } from "../../stream/cluster/index.ts";
import { type Problem, lastsAt, originTraits } from "../../stream/protocol/index.ts";
import { standingOf } from "../../stream/analysis/index.ts";
import type { AnswerClock } from "../answer-clock.ts";
import { leadershipsIn } from "./recording-elections.ts";
import type { RecordingHistory } from "./recording-history.ts";
import { SEEN } from "./recording-findings.ts";
import { QUIET_MS } from "../../logs/index.ts";

const INACTIVE = STATUS_BY_PRIORITY.indexOf("inactive");
const UNKNOWN = STATUS_BY_PRIORITY.indexOf("unknown");
/** Those that a bridge names as its origin. */
const PROGRAMS = ["etcd", "nats", "rabbitmq"] as const;
const HANDOVER_MS = 500;

const programOf = ({ history }: RecordingHistory) =>
  PROGRAMS.find((kind) => kind === history.observer.cluster.origin?.kind.toLowerCase());

export function problemsIn(recording: RecordingHistory, clock: AnswerClock): readonly Problem[] {
  const found = (recording.reportsProblems ? reportedProblems : observedProblems)(recording, clock);
  // Logs don't show exactly when a member has caught up.
  return recording.isOfLogs ? found : withStalls(found, recording, clock);
}

/** Earlier bridges called a restart a cut, and told a partition member by member. */
function reportedProblems(recording: RecordingHistory, clock: AnswerClock): readonly Problem[] {
  const reported = recording.problems.list.map((each) => ({
    ...each,
    next: safeStep(each.next, each.confidence),
  }));
  if (!programOf(recording) || reported.some(({ sides }) => sides)) return reported;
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
  const { history, nameOf, end } = recording;
  const { nodes, counts, origin } = history.observer.cluster;
  const { incidents, tracks } = history.read();
  const viewer = [...nodes.values()].find(isSingleExporter)?.uuid;
  const leaderships = leadershipsIn(recording);
  // A bridge gives the addresses for clients, not those for peers.
  const program = programOf(recording);
  const setup: Setup = {
    program,
    ...(origin?.kind === "pfsd" && { process: "pfsd" }),
    members: [...nodes.keys()],
    leaders: standingOf(history.observer.cluster, []).leaders.map(({ uuid }) => uuid),
    voters: counts.listed > 0 ? counts.voters : undefined,
    nameOf,
    isLearner: (uuid) => isLearner(nodes.get(uuid) ?? { flags: [] }),
    lacksLog: () => false,
    settingsOf: (uuid) => (program ? {} : { peerAddress: nodes.get(uuid)?.addr ?? "" }),
    time,
  };
  const downfalls = new Set(
    leaderships.map((leadership) => `${leadership.end} ${leadership.uuid}`),
  );
  const candidacies = incidents.flatMap((each) =>
    each.type === "leaderless" ? each.candidacies : [],
  );
  const triesIn = ({ begin, end: until }: Incident): number => {
    const own = candidacies.filter(({ at }) => at >= begin && at < (until ?? Infinity));
    return Math.max(0, ...[...groupBy(own, (it) => it.uuid).values()].map(({ length }) => length));
  };
  const absences = [...tracks.nodes.values()].flatMap((node) =>
    absencesOf(node, viewer, downfalls),
  );
  recording.splits.look(history.observer.cluster, end);
  return [
    ...recording.splits.merged([...absences, ...recording.unreachable.findings]),
    ...incidents.flatMap((incident) => ofIncident(incident, triesIn)),
    ...recording.lags.findings,
    ...churnsIn(leaderChangesIn(recording), end),
  ].map((finding) => problemOf(finding, setup));
}

/** `viewer`: the one node that reports; whom it calls down, it only can't reach. */
function absencesOf(
  { uuid, track }: NodeTrack,
  viewer: string | undefined,
  downfalls: ReadonlySet<string>,
): readonly DetectedProblem[] {
  const detailOf = (index: number): string | undefined => {
    const code = track.codeOf(index);
    return code === INACTIVE ? "down" : code >= CUT_OFF ? "cut off" : undefined;
  };
  const found: DetectedProblem[] = [];
  for (let index = 0; index < track.length; index += 1) {
    const [detail, from] = [detailOf(index), track.beginOf(index)];
    if (detail === undefined) continue;
    const began = changeBy(from, index > 0 && track.codeOf(index - 1) !== UNKNOWN);
    while (detailOf(index + 1) === detail) index += 1;
    found.push({
      ...SEEN,
      kind: "unreachable",
      members: [uuid],
      ...(viewer === undefined || viewer === uuid ? { detail } : { others: [viewer] }),
      from,
      until: index + 1 < track.length ? track.beginOf(index + 1) : undefined,
      began,
      wasLeader: downfalls.has(`${from} ${uuid}`),
    });
  }
  return found;
}

function ofIncident(
  incident: Incident,
  triesIn: (of: Incident) => number,
): readonly DetectedProblem[] {
  const { begin: from, end: until, beganUnseen = false } = incident;
  const span = { ...SEEN, from, until, began: changeBy(from, !beganUnseen) };
  if (incident.type === "quorum-lost") {
    const { exporter, lost } = incident;
    const cutOff = lost.flatMap(({ uuid, how }) => (how === "was cut off" ? uuid : []));
    const others = exporter === undefined ? cutOff : [exporter];
    return [{ ...span, kind: "no-majority", members: [], others, count: triesIn(incident) }];
  }
  // A deposed leader that hasn't noticed yet is no split brain.
  if (incident.type !== "two-leaders" || incident.inDifferentTerms === true) return [];
  const isProven = incident.sameTerm !== undefined;
  if (!isProven && until !== undefined) return [];
  const confidence = isProven ? "proven" : "probable";
  return [{ ...span, kind: "split-brain", members: incident.leaders, confidence }];
}

/** The leaderships that took the lead from another node, other than by a handover. */
export function leaderChangesIn(recording: RecordingHistory): readonly Leadership[] {
  const [leaderships, { incidents }] = [leadershipsIn(recording), recording.history.read()];
  const { isDirect } = originTraits(recording.history.observer.cluster.origin);
  const handovers = incidents.filter((each) => kindOf(each).isHandover?.(each) === true);
  const handed = new Set(handovers.flatMap((each) => [each.begin, each.end]));
  // An old leader that comes back, and has yet to step down, takes nothing.
  const elected = leaderships.filter(({ hasReturned, term }) => !hasReturned || term === undefined);
  return elected.filter(({ uuid, begin }, index) => {
    const before = elected[index - 1];
    if (before === undefined || before.uuid === uuid || handed.has(begin)) return false;
    // Other sources show no handovers, so each quick change may be one.
    return isDirect || begin - (before.end ?? begin) >= HANDOVER_MS;
  });
}

function churnsIn(changes: readonly Leadership[], end: number): readonly DetectedProblem[] {
  return churnRuns(changes, ({ begin }) => begin).map((run) => {
    const [from = 0, last = 0] = [run[0]?.begin, run.at(-1)?.begin];
    const span = { from, until: end - last >= QUIET_MS ? last : undefined, forMs: last - from };
    return { ...SEEN, ...span, kind: "churn", members: [], count: run.length };
  });
}

/** Says when the cluster had to wait for a member to catch up. Until it has, the state says so. */
function withStalls(
  problems: readonly Problem[],
  { history, nameOf }: RecordingHistory,
  clock: AnswerClock,
): readonly Problem[] {
  const { counts, nodes } = history.observer.cluster;
  const voters = new Set([...nodes.values()].flatMap((node) => (isLearner(node) ? [] : node.uuid)));
  const voteless = problems.filter(
    ({ effect, confidence, members }) =>
      effect === "no-vote" && confidence === "proven" && members.every((uuid) => voters.has(uuid)),
  );
  const outAt = (at: number): readonly Problem[] => voteless.filter((each) => lastsAt(each, at));
  const membersOf = (some: readonly Problem[]): ReadonlySet<string> =>
    new Set(some.flatMap(({ members }) => members));
  const isStuck = (at: number): boolean =>
    counts.listed > 0 && counts.voters - membersOf(outAt(at)).size < majorityOf(counts);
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
    const stall =
      `From ${clock.time(begin)} to ${clock.time(end)} ${listOf(names)} ` +
      `${plural(names.length, "was", "were")} out too, so nothing could be committed.`;
    return { ...problem, sentence: `${sentence} ${stall}` };
  });
}
