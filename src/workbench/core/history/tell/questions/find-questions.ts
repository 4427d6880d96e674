/**
 * Finds the questions that a replay poses well: the picture has what a class needs to work the
 * answer out by Raft's rules, and the stream shows that answer. Each rule looks at one step as the
 * answer, and reads only its facts and those of its neighbours.
 */
import type { ClusterNode } from "#viewer/core/cluster/index.ts";
import { LATE_REPORT_MS, requestKindOf, followsLeader } from "#viewer/core/protocol/index.ts";
import { type EntryId, termInRuns } from "../../../stream/replicated-log/index.ts";
import type { Replay, ReplayStep } from "../election-replay/index.ts";
import type { Question } from "./question.ts";

interface Place {
  readonly replay: Replay;
  readonly index: number;
  readonly step: ReplayStep;
  readonly before: ReplayStep;
}

type Rule = (place: Place) => Question | undefined;

const RULES: readonly Rule[] = [
  askCommit,
  askEarlierTerm,
  askConflict,
  askCheck,
  askOldTerm,
  askNewVote,
  askHigherTerm,
];

/** In the order of the steps. What follows a gap may have causes that the class has not seen. */
export function findQuestions(replay: Replay): readonly Question[] {
  const gap = replay.steps.findIndex(({ kind }) => kind === "gap");
  const steps = gap < 0 ? replay.steps : replay.steps.slice(0, gap);

  return steps.flatMap((step, index) => {
    const before = steps[index - 1];
    return before ? RULES.flatMap((rule) => rule({ replay, index, step, before }) ?? []) : [];
  });
}

/** The leader that has the followed entry on a majority after this step. */
function majorityIn({ tallies: [tally], cluster, write }: ReplayStep) {
  if (write === undefined || tally === undefined) return undefined;
  const { candidate: leader, granted: copies, ballots } = tally;
  const term = termAsLeader(cluster.nodes.get(leader));
  const isMajority = copies > 1 && copies > ballots.length / 2;
  return isMajority && term !== undefined ? { leader, term, copies } : undefined;
}

function termAsLeader(node: ClusterNode | undefined): number | undefined {
  return node?.role === "leader" && !node.isInactive ? node.raft?.term : undefined;
}

/** Yes: the leader counts the copies of an entry of its own term. */
function askCommit({ index, step, before }: Place): Question | undefined {
  const { write } = step;
  const stored = majorityIn(before);
  const majority = stored ?? majorityIn(step);
  if (write?.phase !== "committed" || before.write === undefined || !majority) return undefined;

  const { entry, logs } = write;
  const { leader, term, copies } = majority;
  const commits = (logs.members.get(leader)?.commitIndex ?? 0) >= entry.index;
  const terms = [before, step].map(({ cluster }) => termAsLeader(cluster.nodes.get(leader)));
  if (!commits || [term, ...terms].some((each) => each !== entry.term)) return undefined;

  const place = { over: index - 1, answeredIn: index };
  return { kind: "commit", leader, entry, copies, isStored: !!stored, answer: "yes", ...place };
}

/**
 * No: the entry is of an earlier term, and stays open on a majority. A leader with an entry of its
 * own, such as a no-op, commits both so soon that the class could not be shown a "no".
 */
function askEarlierTerm({ replay, index, step, before }: Place): Question | undefined {
  const { write } = step;
  const majority = majorityIn(step);
  if (write?.phase !== "stored" || !majority || majorityIn(before)) return undefined;

  const { entry, logs } = write;
  const { leader, term, copies } = majority;
  const log = logs.members.get(leader);
  const end = log?.runs.at(-1);
  const hasOnlyEarlier = end !== undefined && end.last === log?.lastIndex && end.term < term;

  const commit = replay.steps.find((each) => each.write?.phase === "committed");
  const openUntil = (commit ?? replay.steps.at(-1) ?? step).at;
  if (!hasOnlyEarlier || openUntil <= step.at + LATE_REPORT_MS) return undefined;

  const place = { over: index, answeredIn: index };
  return { kind: "commit", leader, entry, copies, isStored: true, answer: "no", ...place };
}

/** Only a committed rival is sure to stay: see Figure 8 of the Raft paper. */
function askConflict({ index, step, before }: Place): Question | undefined {
  const { phase, entry, rival, isReported } = step.write ?? {};
  const logs = before.write?.logs;
  if (phase !== "overwritten" || isReported || !entry || !logs) return undefined;
  if (rival?.index !== entry.index) return undefined;

  const isDrawn = ({ index: at, term }: EntryId): boolean =>
    [...logs.members.values()].some(({ runs }) => termInRuns(runs, at) === term);
  const isCommitted = termInRuns(logs.committed, rival.index) === rival.term;
  if (!isDrawn(entry) || !isDrawn(rival) || !isCommitted) return undefined;

  const place = { over: index - 1, answeredIn: index };
  return { kind: "conflict", entry, rival, answer: "the committed one", ...place };
}

/** The cells must decide. On pfsd, two copies of one entry may be drawn with different terms. */
function askCheck({ index, step, before }: Place): Question | undefined {
  const { return: { phase, member = "", check } = {}, logs } = before.write ?? {};
  if (phase !== "checks" || !check || !logs || !step.messages[0]?.isReply) return undefined;

  const [own, leaders] = [member, check.leader].map((uuid) => {
    const { runs = [], labels = [] } = logs.members.get(uuid) ?? {};
    const term = termInRuns(runs, check.index);
    return { term, drawn: termInRuns(labels, check.index) ?? term };
  });
  const matches = [own?.term === leaders?.term, own?.drawn === leaders?.drawn];
  const lastIndex = logs.members.get(member)?.lastIndex ?? Infinity;
  const isKnown = own?.term !== undefined || lastIndex < check.index;
  const cellsDecide = isKnown && !matches.includes(!check.isAccepted);
  if (leaders?.term === undefined || !cellsDecide) return undefined;

  const entry = { index: check.index, term: leaders.term };
  const place = { over: index - 1, answeredIn: index };
  return { kind: "check", member, entry, answer: check.isAccepted ? "yes" : "no", ...place };
}

function askOldTerm({ index, step, before }: Place): Question | undefined {
  const { source: leader = "", target: member = "" } = before.messages[0] ?? {};
  const phases = [before, step].map(({ write }) => write?.return?.phase);
  if (phases[0] !== "claims" || phases[1] !== "refuses") return undefined;

  const term = termAsLeader(before.cluster.nodes.get(leader));
  const drawnTerm = before.cluster.nodes.get(member)?.raft?.term ?? 0;
  if (term === undefined || drawnTerm <= term) return undefined;

  const place = { over: index - 1, answeredIn: index };
  return { kind: "old term", member, leader, term, answer: "no", ...place };
}

function askNewVote({ replay, index, step, before }: Place): Question | undefined {
  const grants = step.messages.filter(
    ({ details, vote }) => vote === "granted" && requestKindOf(details) === "request-vote",
  );
  const candidate = grants[0]?.target ?? "";
  const standing = before.cluster.nodes.get(candidate);
  const laterTerm = standing?.role === "candidate" ? standing.raft?.term : undefined;
  if (replay.type !== "election" || laterTerm === undefined) return undefined;

  // The class must have seen the round before, and that it had no winner.
  const term = laterTerm - 1;
  const inTerm = replay.steps
    .slice(0, index)
    .flatMap(({ cluster }) => [...cluster.nodes.values()])
    .filter(({ raft }) => raft?.term === term);
  const roles = new Set(inTerm.map(({ role }) => role));
  if (!roles.has("candidate") || roles.has("leader")) return undefined;

  const voters = grants.flatMap(({ source, target }) => {
    const { raft, role } = before.cluster.nodes.get(source) ?? {};
    const isInLaterTerm = step.cluster.nodes.get(source)?.raft?.term === laterTerm;
    // A candidate's own vote is in its ring, and may be reported only after its role.
    const hasOwnVote = before.tallies.some(
      (tally) =>
        tally.candidate === source &&
        tally.term === term &&
        tally.ballots.some(({ voter, vote }) => voter === source && vote === "granted"),
    );
    const hasVoted = raft?.term === term && (raft.votedFor || (role === "candidate" && hasOwnVote));
    return target === candidate && hasVoted && isInLaterTerm ? source : [];
  });
  if (voters.length === 0) return undefined;

  const place = { over: index - 1, answeredIn: index };
  return { kind: "new vote", voters, term, candidate, laterTerm, answer: "yes", ...place };
}

function askHigherTerm({ replay, index, step, before }: Place): Question | undefined {
  const { uuid: leader = "", deposedBy } = (replay.type === "election" && replay.span.lost) || {};
  const ownTerm = termAsLeader(before.cluster.nodes.get(leader));
  const isDeposed = followsLeader(step.cluster.nodes.get(leader)?.role);
  if (!deposedBy || !isDeposed || deposedBy.term <= (ownTerm ?? Infinity)) return undefined;

  // The class must see the reply: a request with that term deposes no leader of pfsd.
  const { uuid: member, term } = deposedBy;
  const [reply] = before.messages;
  if (!reply?.isReply || reply.source !== member || reply.target !== leader) return undefined;

  const place = { over: index - 1, answeredIn: index };
  return { kind: "higher term", leader, member, term, answer: "no", ...place };
}
