/** Detects times without a leader, with all elections in them, and other changes of leader. */
import { type Instant, instant, extended } from "#viewer/core/base/index.ts";
import {
  isCandidate,
  isLeaderless,
  needsEveryMember,
  isTakingPart,
  type YesNoUnknown,
} from "#viewer/core/cluster/index.ts";
import { originTraits, LATE_REPORT_MS, REACTION_MS } from "#viewer/core/protocol/index.ts";
import { type IncidentBase, withUnwatched } from "./incident.ts";
import {
  type IncidentDetector,
  type ClusterUpdate,
  type Pause,
  type SeenVote,
  LATE_ROLE_MS,
  awaitsRole,
} from "./incident-detector.ts";
import { type Beginning, LastLoss, beginsElection, hasOutlived, lossOf } from "./leader-loss.ts";
import {
  type Candidacy,
  type Candidates,
  type ElectionTerm,
  ElectionRounds,
  followCandidates,
} from "./election-rounds.ts";
import { ReplacedLeaders } from "./replaced-leaders.ts";
import type { LeaderLoss, LossRule } from "./role-end.ts";

interface VoteCounts {
  /** How many vote requests were seen, and how many replies were seen to arrive. */
  votesAsked: number;
  votesAnswered: number;
  /** A leader that had stepped down was seen to exchange a vote with another member. */
  hasFormerTakenPart?: true;
}

/** An outage goes on through a doubt of this length, such as until a restarted member reports. */
const DOUBT_MS = 2_500;

/**
 * A time without a leader: from the loss of one, or the first message, until an election is won.
 */
export interface LeaderlessIncident extends IncidentBase, Beginning, Readonly<VoteCounts> {
  readonly type: "leaderless";
  /** The candidacies in order of time. A node may be a candidate several times. */
  readonly candidacies: readonly Candidacy[];
  /**
   * The fewest rounds of voting that explain the candidacies. Two candidacies of one node belong to
   * different rounds, and each reported term began with a round.
   */
  readonly rounds: number;
  /** The terms in which somebody was seen to stand; absent if the source gives none. */
  readonly terms?: readonly ElectionTerm[];
  readonly winner?: string;
  /** The winner was down or cut off until it was seen to lead. */
  readonly hasReturned?: true;
  /** The winner was out of sight until it was seen to lead. */
  readonly wasOutOfSight?: true;
  /** Set if this is the view of a single node. The other nodes may then have a leader. */
  readonly exporter?: string;
  /** The stream is that node's local view, so all that is known is that it had no leader itself. */
  readonly isOwnView?: true;
  /** The others are too few to elect a leader without that node. */
  readonly needsExporter?: true;
  /** When it began, a node that was cut off still claimed to lead. */
  readonly hadCutOffLeader?: true;
}

/** A change of leader where the time without one is unknown, so `end` equals `begin`. */
export interface LeaderChangeIncident extends IncidentBase, Readonly<VoteCounts> {
  readonly type: "leader-change";
  readonly lost: LeaderLoss;
  readonly winner: string;
  readonly candidacies: readonly Candidacy[];
  /** The winner had no role before only because its exporter gives peers no state. */
  readonly wasStateless?: true;
}

interface OngoingElection extends Beginning, VoteCounts {
  readonly seq: number;
  readonly begin: Instant;
  readonly exporter: string | undefined;
  readonly hadCutOffLeader?: true;
  readonly isOwnView?: true;
  readonly needsExporter?: true;
  readonly rounds: ElectionRounds;
  /** Its long pauses, taken as one. */
  readonly pause?: Pause;
}

/** A time within an outage in which we can't tell whether somebody leads. */
interface Doubt {
  /** If it is not resolved by then, the incident is closed with `ending`. */
  readonly until: number;
  readonly ending: Ending;
  /** A node seems to have won, but has not reported its role. */
  readonly expectsWinner: boolean;
}

export function createLeaderlessDetector(
  onIncident: (incident: LeaderlessIncident | LeaderChangeIncident) => void,
  lossRule: LossRule,
): IncidentDetector<LeaderlessIncident> {
  let open: OngoingElection | undefined;
  /**
   * A possible election that began when the leader fell silent. It becomes `open` once it is clear
   * that the other nodes no longer follow that leader.
   */
  let suspected: OngoingElection | undefined;
  /** Collects candidacies and votes while we can't tell whether some node leads. */
  let unproved: OngoingElection | undefined;
  /** The last incident, whose winner's votes may still be reported. */
  let ended: LeaderlessIncident | LeaderChangeIncident | undefined;
  let doubt: Doubt | undefined;

  /** Who led after the last update. */
  let leaders: readonly string[] = [];
  /** The highest term that has had a leader. */
  let ledTerm = 0;
  /** The term of the last leader. It is below `ledTerm` in a cluster that was made anew. */
  let lastTerm = 0;

  const loss = new LastLoss(lossRule);
  const replaced = new ReplacedLeaders();
  const candidates: Candidates = new Map();

  const close = (end: Ending): void => {
    ended = open && extended(incidentOf(open), end);
    if (ended !== undefined) onIncident(ended);
    open = undefined;
    doubt = undefined;
  };

  const advance = (now: Instant): void => {
    if (doubt !== undefined && now > doubt.until) close(doubt.ending);
  };

  /** Suspects an election when the only leader becomes absent, and opens it once that is proved. */
  const followSuspicion = (update: ClusterUpdate): void => {
    if (leaders.length === 1) suspected = suspectElection(leaders[0], update, lastTerm);
    if (suspected === undefined) return;

    // The silence may come to light only with the win, when the candidacies are over.
    followCandidates({ ...update, changes: [] }, candidates, suspected.rounds);
    const verdict = judgeSuspicion(suspected, update);
    if (verdict === "yes") {
      open = withoutLateReaction(suspected, update);
      loss.take(update.at);
    }
    if (verdict !== "unknown") suspected = undefined;
  };

  /** A new leader ends the time without one. If none was seen, this may be a change of leader. */
  const noteWinner = (winner: string, update: ClusterUpdate): void => {
    if (doubt && mayHaveLedIn(doubt, winner, update)) close(doubt.ending);

    const lost = open === undefined ? loss.take(update.at) : undefined;
    if (lost !== undefined) {
      open = findOutageBefore(winner, lost, update, unproved, lastTerm);
      followCandidates({ ...update, changes: [] }, candidates, open?.rounds);
    }

    if (open === undefined) {
      ended = leaderChange(lost, winner, update, unproved);
      if (ended !== undefined) onIncident(ended);
    } else {
      open.rounds.win(winner, update.members);
      const ending = endingWith(winner, update, Math.max(open.rounds.lastTerm, ledTerm));
      close({ ...ending, ...findHiddenEnd(open, winner, update) });
    }
  };

  /** Opens an incident when nobody leads, and puts it in doubt while somebody may. */
  const openOrDoubt = (update: ClusterUpdate): void => {
    const { at, members } = update;
    const leaderless = lacksLeader(update, replaced.size);

    if (leaderless === "yes" && open === undefined) {
      const began = loss.takeBeginning(update);
      const { uuid = "", lastCallAt } = began.lost ?? {};
      const silentSince = members.get(uuid)?.inferred.hearsay?.since ?? lastCallAt;
      open = beginElection(update, silentSince ?? at, began, lastTerm);
      if (replaced.size > 0) open = { ...open, hadCutOffLeader: true };
    } else if (leaderless === "unknown" && open !== undefined) {
      doubt = updateDoubt(doubt, open, update);
      if (doubt.until === at) close(doubt.ending);
    } else {
      doubt = undefined;
    }
  };

  const rememberLeaders = (current: readonly string[], { members }: ClusterUpdate): void => {
    leaders = current;
    for (const uuid of current) ledTerm = Math.max(ledTerm, members.get(uuid)?.raft?.term ?? 0);
    if (current.length > 0) lastTerm = members.get(current.at(-1) ?? "")?.raft?.term ?? lastTerm;
  };

  return {
    update(update) {
      advance(update.at);
      replaced.update(update);
      const current = replaced.others(update.members.leaders);
      const winner = current.find((uuid) => !leaders.includes(uuid));
      loss.update(leaderToFollow(replaced.others(leaders), update), update);

      followSuspicion(update);
      if (winner !== undefined) noteWinner(winner, update);
      openOrDoubt(update);
      unproved = updateUnproved(update, suspected ?? unproved);
      rememberLeaders(current, update);

      // The candidates from before a win don't belong to the next election.
      if (winner !== undefined) candidates.clear();
      followCandidates(update, candidates, (open ?? unproved)?.rounds);
    },
    vote(vote) {
      const election = open ?? unproved;
      if (election !== undefined) {
        noteVote(election, vote);
      } else if (ended !== undefined && isLateVote(vote, ended)) {
        countVote(ended, vote);
      }
    },
    advance,
    transfer(next) {
      loss.transfer = next;
    },
    pause(next) {
      if (open === undefined) return;
      const { pause: last = next } = open;
      const wasWaiting = last.wasWaiting && next.wasWaiting;
      open = { ...open, pause: { ...last, wasWaiting, end: next.end } };
    },
    get ongoing() {
      return open === undefined ? [] : [{ ...incidentOf(open), ...doubt?.ending }];
    },
    reset() {
      open = undefined;
      suspected = undefined;
      unproved = undefined;
      ended = undefined;
      doubt = undefined;
      leaders = [];
      ledTerm = 0;
      lastTerm = 0;
      loss.reset();
      replaced.reset();
      candidates.clear();
    },
  };
}

/**
 * The leader whose loss counts. If all go at once, the last to lead had the newest term. Without
 * terms, it is one that was not deposed.
 */
function leaderToFollow(
  leaders: readonly string[],
  { members, changes }: ClusterUpdate,
): string | undefined {
  if (members.leaders.size > 0 || leaders.length < 2) return leaders[0];

  const ledTerm = (uuid: string): number =>
    changes.find(({ before }) => before?.uuid === uuid)?.before?.raft?.term ?? 0;
  const deposals = (uuid: string): number =>
    Number(members.get(uuid)?.inferred.deposedBy !== undefined);
  return leaders.toSorted((a, b) => ledTerm(b) - ledTerm(a) || deposals(a) - deposals(b))[0];
}

/** Whether nobody leads. `replaced` is how many of the leaders don't count. */
function lacksLeader({ members }: ClusterUpdate, replaced: number): YesNoUnknown {
  const { viewingMember, leaders, counts } = members;
  // A daemon always knows whether it has a leader itself.
  if (viewingMember !== undefined && leaders.size === 0 && counts.mayLead === 0) return "yes";
  return isLeaderless(replaced === 0 ? counts : { ...counts, leaders: counts.leaders - replaced });
}

/** While too few voters are left, nobody leads a majority, so a doubt does not run out. */
function updateDoubt(last: Doubt | undefined, open: OngoingElection, update: ClusterUpdate): Doubt {
  const { members, origin } = update;
  const isPartial = members.exporter !== undefined || originTraits(origin).isLogs;
  if (!isPartial && members.assessment.majority === "no") {
    return { ...(last ?? beginDoubt(open, update)), until: Infinity };
  }
  return last !== undefined && last.until < Infinity ? last : beginDoubt(open, update);
}

function beginDoubt({ begin }: OngoingElection, update: ClusterUpdate): Doubt {
  const { at, confirmedAt, changes, origin } = update;
  const ending: Ending = { end: instant(Math.max(begin, confirmedAt)), cutOff: true };
  if (changes.some(awaitsRole)) return { until: at + LATE_ROLE_MS, ending, expectsWinner: true };
  // Logs may lack the lines of a whole reign.
  const timeout = originTraits(origin).isLogs ? 0 : DOUBT_MS;
  return { until: at + timeout, ending, expectsWinner: false };
}

/** A leader that merely comes into sight may have led throughout the doubt. */
function mayHaveLedIn(doubt: Doubt, leader: string, update: ClusterUpdate): boolean {
  return !doubt.expectsWinner && !isSeenToWin(leader, update);
}

function isSeenToWin(winner: string, { changes }: ClusterUpdate): boolean {
  return changes.some(({ before }) => before?.uuid === winner && isCandidate(before));
}

function beginElection(
  { seq, origin, members: { exporter, viewingMember, claimants, leaders, counts } }: ClusterUpdate,
  seenAt: Instant,
  began: Beginning,
  ledTerm = 0,
): OngoingElection {
  const { lost, beganUnseen } = began;
  // A deposed leader may keep its role for a while, but leads nobody.
  const begin = lost?.deposedBy?.at ?? seenAt;
  const isExact = lost !== undefined && !beganUnseen && beginsElection(lost, origin);

  return {
    seq,
    begin,
    ...began,
    ...(claimants.size > leaders.size && { hadCutOffLeader: true }),
    ...(viewingMember !== undefined && !hasOutlived(viewingMember, lost) && { isOwnView: true }),
    ...(exporter !== undefined && needsEveryMember(counts) && { needsExporter: true }),
    exporter,
    rounds: new ElectionRounds(
      isExact ? (lost.askedAt ?? begin) - LATE_ROLE_MS : -Infinity,
      ledTerm,
    ),
    votesAsked: 0,
    votesAnswered: 0,
  };
}

/** The election that may follow, if the only leader has just become absent. */
function suspectElection(
  leader: string | undefined,
  update: ClusterUpdate,
  ledTerm: number,
): OngoingElection | undefined {
  const change = update.changes.find(
    ({ after }) => after?.uuid === leader && after?.inferred.absence?.isLastLeader,
  );
  const absence = change?.after?.inferred.absence;
  if (leader === undefined || absence === undefined) return undefined;

  const lost = lossOf(leader, update, undefined);
  // If the absence is dated to this very update, the leader's last message is unknown, and the
  // leader was really lost earlier.
  const isLate = absence.since === update.at && lost.deposedBy === undefined;

  return beginElection(
    update,
    absence.since,
    isLate ? { lost: { ...lost, at: update.at }, beganUnseen: true } : { lost },
    ledTerm,
  );
}

/**
 * Followers soon miss a leader that is gone. If they stayed with it for longer, at first only the
 * exporter may have missed it, and the time without a leader is known only from now on.
 */
function withoutLateReaction(suspected: OngoingElection, { at }: ClusterUpdate): OngoingElection {
  const isLate = suspected.beganUnseen === true && at - suspected.begin > REACTION_MS;
  return isLate ? { ...suspected, begin: at } : suspected;
}

/**
 * The time without a leader that comes to light only with the win. Either the old leader's calls had
 * stopped, or this report shows that the peers without a state were followers when it stepped down.
 */
function findOutageBefore(
  winner: string,
  { at: lostAt, ...lost }: LeaderLoss,
  update: ClusterUpdate,
  unproved: OngoingElection | undefined,
  ledTerm: number,
): OngoingElection | undefined {
  const wasInSight = update.changes.some(
    ({ before }) => before?.uuid === winner && isTakingPart(before) === "yes",
  );
  if (!wasInSight || update.members.leaders.size > 1) return undefined;

  const wasBlank = wasStateless(winner, update) && lost.how === "stepped down";
  const begin = wasBlank ? lostAt : lostAt === undefined ? lost.lastCallAt : undefined;
  if (begin === undefined || begin === update.at) return undefined;

  const election = beginElection(update, begin, { lost }, ledTerm);
  return wasBlank && unproved ? { ...unproved, begin, lost } : election;
}

/** After a pause, the end is exact only if the election was seen, with every term since. */
function findHiddenEnd(
  { pause, rounds }: OngoingElection,
  winner: string,
  { members }: ClusterUpdate,
): Pick<LeaderlessIncident, "endedUnseen" | "unwatched"> {
  if (pause === undefined) return {};
  const hasStood = rounds.candidacies.some(({ uuid, at }) => uuid === winner && at >= pause.end);

  const wonTerm = members.get(winner)?.raft?.term ?? pause.term;
  const seenTerms = rounds.terms.filter(({ term }) => term > pause.term && term <= wonTerm);
  const hasSkippedTerm = pause.term > 0 && seenTerms.length < wonTerm - pause.term;

  return hasStood && !hasSkippedTerm ? {} : withUnwatched({}, pause);
}

/** Whether the cluster has been without a leader since the last one became absent. */
function judgeSuspicion(
  { lost, rounds }: OngoingElection,
  { members }: ClusterUpdate,
): YesNoUnknown {
  const { absence } = members.get(lost?.uuid ?? "")?.inferred ?? {};
  const { leaderless } = members.assessment;
  if (leaderless === "unknown" && absence?.isLastLeader === true) return "unknown";
  const isWon = absence?.isLeftBehind === true && rounds.candidacies.length > 0;
  const termOf = (uuid: string): number => members.get(uuid)?.raft?.term ?? 0;
  const hasSuccessor = [...members.leaders].some(
    (uuid) => termOf(uuid) > (lost?.deposedBy?.term ?? Infinity),
  );
  return leaderless === "yes" || isWon || hasSuccessor ? "yes" : "no";
}

/**
 * Returns the election in which to collect votes while it is unclear whether a node leads. Returns
 * undefined once it is known who leads, or that nobody does.
 */
function updateUnproved(
  update: ClusterUpdate,
  before: OngoingElection | undefined,
): OngoingElection | undefined {
  const { counts, assessment } = update.members;
  if (counts.leaders > counts.doubted || assessment.leaderless === "yes") return undefined;
  return before ?? beginElection(update, update.at, {});
}

function leaderChange(
  lost: LeaderLoss | undefined,
  winner: string,
  update: ClusterUpdate,
  seen: OngoingElection | undefined,
): LeaderChangeIncident | undefined {
  if (lost === undefined || !leavesUnknownTime(lost) || lost.uuid === winner) return undefined;
  const { rounds, votesAsked = 0, votesAnswered = 0 } = seen ?? {};
  const { seq, at } = update;

  return {
    type: "leader-change",
    seq,
    begin: at,
    end: at,
    lost,
    winner,
    candidacies: rounds?.candidacies ?? [],
    votesAsked,
    votesAnswered,
    ...(wasStateless(winner, update) && { wasStateless: true }),
  };
}

function wasStateless(uuid: string, { changes }: ClusterUpdate): boolean {
  return changes.some(
    ({ before }) => before?.uuid === uuid && before.isStateless && !before.isStale,
  );
}

function leavesUnknownTime({ at, how }: LeaderLoss): boolean {
  return (
    at !== undefined || ["stopped answering", "fell silent", "went out of sight"].includes(how)
  );
}

function noteVote(election: OngoingElection, vote: SeenVote): void {
  const { at, source, target, isAnswer, arrivesAt } = vote;
  countVote(election, vote);
  if (!isAnswer) {
    election.rounds.requestVote(source, target, at, arrivesAt !== undefined);
  } else if (arrivesAt !== undefined) {
    election.rounds.receiveVote(source, target, arrivesAt);
  }
}

function countVote(
  counts: VoteCounts & Beginning,
  { source, target, isAnswer, arrivesAt }: SeenVote,
): void {
  const { lost } = counts;
  if (isAnswer && lost?.how === "stepped down" && [source, target].includes(lost.uuid)) {
    counts.hasFormerTakenPart = true;
  }
  if (!isAnswer) {
    counts.votesAsked += 1;
  } else if (arrivesAt !== undefined) {
    counts.votesAnswered += 1;
  }
}

function isLateVote(vote: SeenVote, { winner, end = vote.at }: Ending): boolean {
  return (vote.isAnswer ? vote.target : vote.source) === winner && vote.at - end <= LATE_REPORT_MS;
}

function incidentOf({ rounds, exporter, pause, ...rest }: OngoingElection): LeaderlessIncident {
  return {
    type: "leaderless",
    ...rest,
    ...(pause?.wasWaiting === false && withUnwatched({}, pause)),
    ...(exporter !== undefined && { exporter }),
    candidacies: rounds.candidacies,
    rounds: rounds.count,
    ...(rounds.terms.length > 0 && { terms: rounds.terms }),
  };
}

type Ending = Pick<
  LeaderlessIncident,
  "end" | "winner" | "hasReturned" | "wasOutOfSight" | "cutOff" | "endedUnseen" | "unwatched"
>;

/**
 * Returns the fields that end an incident when `winner` appears as leader. A leader of an older
 * term than `newestTerm` has not won now, so it is not named as winner. The exception is one that
 * we saw win, since the newer term may be that of a lone candidate that ran ahead.
 */
function endingWith(winner: string, update: ClusterUpdate, newestTerm: number): Ending {
  const { at: end, members, changes } = update;
  const hasWon = isSeenToWin(winner, update);
  if (!hasWon && (members.get(winner)?.raft?.term ?? Infinity) < newestTerm) return { end };

  const isLate = members.viewingMember !== undefined && members.get(winner)?.isFirstSight === true;
  const wasAway =
    isLate ||
    changes.some(({ before }) => before?.uuid === winner && isTakingPart(before) === "no");
  const wasOutOfSight = changes.some(
    ({ before }) => before?.uuid === winner && before.inferred.absence,
  );

  return {
    end,
    winner,
    ...(wasAway && { hasReturned: true }),
    ...(wasOutOfSight && { wasOutOfSight }),
  };
}
