/** Detects times without a leader, with all elections in them, and other changes of leader. */
import { type Instant, instant, extended, entryOf } from "../../base/index.ts";
import {
  type ClusterChange,
  isCandidate,
  isCutOff,
  isTakingPart,
  type YesNoUnknown,
} from "../../stream/cluster/index.ts";
import type { IncidentBase } from "./incident.ts";
import {
  type IncidentDetector,
  type ClusterUpdate,
  type SeenVote,
  LATE_ROLE_MS,
  awaitsRole,
  uuidOfChange,
} from "./incident-detector.ts";
import { type Beginning, LastLoss, type LeaderLoss, lossOf } from "./leader-loss.ts";

interface VoteCounts {
  /** How many vote requests were seen, and how many replies were seen to arrive. */
  votesAsked: number;
  votesAnswered: number;
}

/** How long after a win its votes may still be reported. Each member reports separately. */
const LATE_VOTE_MS = 1_000;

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
  readonly winner?: string;
  /** The winner was down or cut off until it was seen to lead. */
  readonly hasReturned?: true;
  /** The winner was out of sight until it was seen to lead. */
  readonly wasOutOfSight?: true;
  /** Set if this is the view of a single node. The other nodes may then have a leader. */
  readonly exporter?: string;
  /** When it began, a node that was cut off still claimed to lead. */
  readonly hadCutOffLeader?: true;
}

/** A change of leader where the time without one is unknown, so `end` equals `begin`. */
export interface LeaderChangeIncident extends IncidentBase, Readonly<VoteCounts> {
  readonly type: "leader-change";
  readonly lost: LeaderLoss;
  readonly winner: string;
  readonly candidacies: readonly Candidacy[];
}

interface OngoingElection extends Beginning, VoteCounts {
  readonly seq: number;
  readonly begin: Instant;
  readonly exporter: string | undefined;
  readonly hadCutOffLeader?: true;
  readonly rounds: ElectionRounds;
}

export function createLeaderlessDetector(
  onIncident: (incident: LeaderlessIncident | LeaderChangeIncident) => void,
): IncidentDetector<LeaderlessIncident> {
  let open: OngoingElection | undefined;
  /**
   * A possible election that began when the leader fell silent. It becomes `open` once it is clear
   * that the other nodes no longer follow that leader.
   */
  let suspected: OngoingElection | undefined;
  /** Collects candidacies and votes while we can't tell whether some node leads. */
  let unproved: OngoingElection | undefined;
  let ended: LeaderlessIncident | LeaderChangeIncident | undefined;
  /**
   * Set while a node seems to have won the `open` election, but has not reported its role. If that
   * report doesn't come by `until`, the incident is closed with `ending`.
   */
  let awaited: { readonly until: number; readonly ending: Ending } | undefined;
  let leaders: readonly string[] = [];
  let ledTerm = 0;
  const loss = new LastLoss();
  const candidates: Candidates = new Map();

  const close = (end: Ending): void => {
    ended = open && extended(incidentOf(open), end);
    if (ended !== undefined) onIncident(ended);
    open = undefined;
    awaited = undefined;
  };
  const advance = (now: Instant): void => {
    if (awaited !== undefined && now > awaited.until) close(awaited.ending);
  };

  return {
    update(clusterUpdate) {
      const { at, confirmedAt, members, changes } = clusterUpdate;
      advance(at);
      const now = [...members.leaders];
      const winner = now.find((uuid) => !leaders.includes(uuid));
      loss.update(leaders[0], clusterUpdate);
      const isKnown = members.assessment.leaderless;
      if (leaders.length === 1) suspected = afterAbsence(leaders[0], clusterUpdate);
      const verdict = suspected && judgeSuspicion(suspected, clusterUpdate);
      if (verdict === "yes") {
        open = suspected;
        loss.take(at);
      }
      if (verdict !== "unknown") suspected = undefined;
      if (open !== undefined && winner !== undefined) {
        open.rounds.dropCutOff(members);
        close(endingWith(winner, clusterUpdate, Math.max(open.rounds.lastTerm, ledTerm)));
      } else if (winner !== undefined) {
        ended = leaderChange(loss.take(at), winner, clusterUpdate, unproved);
        if (ended !== undefined) onIncident(ended);
      }
      if (isKnown === "yes" && open === undefined) {
        open = beginElection(clusterUpdate, at, loss.takeBeginning(clusterUpdate));
      } else if (isKnown === "unknown" && open !== undefined) {
        const ending: Ending = { end: instant(Math.max(open.begin, confirmedAt)), cutOff: true };
        if (changes.some(awaitsRole)) awaited ??= { until: at + LATE_ROLE_MS, ending };
        if (awaited === undefined) close(ending);
      } else awaited = undefined;
      unproved = unprovedAfter(clusterUpdate, suspected ?? unproved);
      leaders = now;
      for (const uuid of now) ledTerm = Math.max(ledTerm, members.get(uuid)?.raft?.term ?? 0);
      followCandidates(clusterUpdate, candidates, (open ?? unproved)?.rounds);
    },
    vote(vote) {
      const election = open ?? unproved;
      if (election !== undefined) noteVote(election, vote);
      else if (ended !== undefined && isLateVote(vote, ended)) countVote(ended, vote);
    },
    advance,
    transfer(next) {
      loss.transfer = next;
    },
    get ongoing() {
      return open === undefined ? [] : [{ ...incidentOf(open), ...awaited?.ending }];
    },
    reset() {
      open = undefined;
      suspected = undefined;
      unproved = undefined;
      ended = undefined;
      awaited = undefined;
      leaders = [];
      ledTerm = 0;
      loss.reset();
      candidates.clear();
    },
  };
}

function beginElection(
  { seq, members: { exporter, claimants, leaders } }: ClusterUpdate,
  begin: Instant,
  began: Beginning,
): OngoingElection {
  return {
    seq,
    begin,
    ...began,
    ...(claimants.size > leaders.size && { hadCutOffLeader: true }),
    exporter,
    rounds: new ElectionRounds(),
    votesAsked: 0,
    votesAnswered: 0,
  };
}

/** The election that may follow, if the only leader has just become absent. */
function afterAbsence(
  leader: string | undefined,
  update: ClusterUpdate,
): OngoingElection | undefined {
  const { absence } =
    update.changes.find(({ after }) => after?.uuid === leader && after?.absence?.isLastLeader)
      ?.after ?? {};
  if (leader === undefined || absence === undefined) return undefined;
  const lost = lossOf(leader, update, undefined);
  // If the absence is dated to this very update, the leader's last message is unknown, and the
  // leader was really lost earlier.
  const isLate = absence.since === update.at;
  return (
    lost &&
    beginElection(
      update,
      absence.since,
      isLate ? { lost: { ...lost, at: update.at }, beganUnseen: true } : { lost },
    )
  );
}

/** Whether the cluster has been without a leader since the last one became absent. */
function judgeSuspicion(
  { lost, rounds }: OngoingElection,
  { members }: ClusterUpdate,
): YesNoUnknown {
  const { absence } = members.get(lost?.uuid ?? "") ?? {};
  const { leaderless } = members.assessment;
  if (leaderless === "unknown" && absence?.isLastLeader === true) return "unknown";
  const isWon = absence?.isLeftBehind === true && rounds.candidacies.length > 0;
  return leaderless === "yes" || isWon ? "yes" : "no";
}

/**
 * Returns the election in which to collect votes while it is unclear whether a node leads. Returns
 * undefined once it is known who leads, or that nobody does.
 */
function unprovedAfter(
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
  { seq, at }: ClusterUpdate,
  seen: OngoingElection | undefined,
): LeaderChangeIncident | undefined {
  if (lost === undefined || !leavesUnknownTime(lost) || lost.uuid === winner) return undefined;
  const { rounds, votesAsked = 0, votesAnswered = 0 } = seen ?? {};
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
  };
}

function leavesUnknownTime({ at, how }: LeaderLoss): boolean {
  return (
    at !== undefined || ["stopped answering", "fell silent", "went out of sight"].includes(how)
  );
}

function noteVote(election: OngoingElection, vote: SeenVote): void {
  const { at, source, target, isAnswer, arrivesAt } = vote;
  countVote(election, vote);
  if (!isAnswer) election.rounds.requestVote(source, target, at, arrivesAt !== undefined);
  else if (arrivesAt !== undefined) election.rounds.receiveVote(source, target, arrivesAt);
}

function countVote(counts: VoteCounts, { isAnswer, arrivesAt }: SeenVote): void {
  if (!isAnswer) counts.votesAsked += 1;
  else if (arrivesAt !== undefined) counts.votesAnswered += 1;
}

function isLateVote(vote: SeenVote, { winner, end = vote.at }: Ending): boolean {
  return (vote.isAnswer ? vote.target : vote.source) === winner && vote.at - end <= LATE_VOTE_MS;
}

function incidentOf({ rounds, exporter, ...rest }: OngoingElection): LeaderlessIncident {
  return {
    type: "leaderless",
    ...rest,
    ...(exporter !== undefined && { exporter }),
    candidacies: rounds.candidacies,
    rounds: rounds.count,
  };
}

type Ending = Pick<
  LeaderlessIncident,
  "end" | "winner" | "hasReturned" | "wasOutOfSight" | "cutOff"
>;

/**
 * Returns the fields that end an incident when `winner` appears as leader. A leader of an older
 * term than `newestTerm` has not won now, so it is not named as winner. The exception is one that
 * we saw win, since the newer term may be that of a lone candidate that ran ahead.
 */
function endingWith(winner: string, update: ClusterUpdate, newestTerm: number): Ending {
  const { at: end, members, changes } = update;
  const hasWon = changes.some(({ before }) => before?.uuid === winner && isCandidate(before));
  if (!hasWon && (members.get(winner)?.raft?.term ?? Infinity) < newestTerm) return { end };
  const wasAway = changes.some(
    ({ before }) => before?.uuid === winner && isTakingPart(before) === "no",
  );
  const wasOutOfSight = changes.some(({ before }) => before?.uuid === winner && before.absence);
  return {
    end,
    winner,
    ...(wasAway && { hasReturned: true }),
    ...(wasOutOfSight && { wasOutOfSight }),
  };
}

/** Since when each node has been a candidate. That may be before the leader was lost. */
type Candidates = Map<string, Omit<Candidacy, "uuid">>;

function followCandidates(
  { at, changes, members }: ClusterUpdate,
  candidates: Candidates,
  rounds: ElectionRounds | undefined,
): void {
  for (const change of changes) {
    const uuid = uuidOfChange(change);
    const { after } = change;
    if (after === undefined || !isCandidate(after) || after.isInactive || after.isStale) {
      candidates.delete(uuid);
      rounds?.stopCandidacy(uuid);
    } else if (!candidates.has(uuid) || (rounds === undefined && newTermOf(change) !== undefined)) {
      // While there is a leader, keep only a node's latest candidacy: no earlier one can belong to
      // the next election.
      const term = newTermOf(change);
      candidates.set(uuid, { at, ...(term !== undefined && { term }) });
    }
  }
  if (rounds === undefined) return;
  for (const [uuid, candidacy] of candidates) {
    const { role, raft } = members.get(uuid) ?? {};
    // Pass no term for a pre-candidate: it still has the old leader's term, which is no new round.
    rounds.becomeCandidate({ uuid, ...candidacy }, role === "candidate" ? raft?.term : undefined);
  }
}

/** Returns the node's term if this change altered it. An unchanged term may be out of date. */
function newTermOf({ before, after }: ClusterChange): number | undefined {
  const term = after?.raft?.term;
  return term === before?.raft?.term ? undefined : term;
}

export interface Candidacy {
  readonly uuid: string;
  readonly at: Instant;
  /** The term that the node reported when it became a candidate. */
  readonly term?: number;
}

/** The most candidacies that one incident lists. Later ones still count towards its rounds. */
const CANDIDACIES_LIMIT = 1_000;

/** A candidate's vote requests to one voter. */
interface VoteRequests {
  /** Requests of earlier rounds that may still be answered. */
  old: number;
  /** Requests of this round that arrived, and the replies to them. */
  sent: number;
  answered: number;
  /** When the first reply arrived that can't belong to an earlier round. */
  answeredAt: Instant | undefined;
}

type RequestsByVoter = Map<string, VoteRequests>;

/**
 * Counts candidacies and rounds of elections while there is no leader. A candidate repeats a vote
 * request only until it is answered. If it asks again after the answer, it must have started
 * another election. A node that is reported as candidate counts even if nobody saw its requests.
 */
class ElectionRounds {
  candidacies: Candidacy[] = [];
  /** By candidate, the requests to each voter. */
  readonly #requests = new Map<string, RequestsByVoter>();
  /** The current candidates. */
  readonly #open = new Set<string>();
  /** The candidates of the current round. */
  #round = new Set<string>();
  /** How often each node has been a candidate. */
  readonly #attempts = new Map<string, number>();
  #rounds = 0;
  #firstTerm = Infinity;
  #lastTerm = -Infinity;

  /** The number of rounds. It is a lower bound, since rounds can't always be told apart. */
  get count(): number {
    if (this.#firstTerm === Infinity) return this.#rounds;
    // Count by terms where they are known. Nodes may campaign in one term at different times, so
    // counting by their order could count that term twice.
    return Math.max(this.#lastTerm - this.#firstTerm + 1, ...this.#attempts.values());
  }

  /** The newest term in which a candidate was seen. */
  get lastTerm(): number {
    return this.#lastTerm;
  }

  /** Notes that a node was reported as candidate. `term` is the last term that it reported. */
  becomeCandidate(candidacy: Candidacy, term: number | undefined): void {
    if (!this.#open.has(candidacy.uuid)) this.#begin(candidacy);
    if (term === undefined) return;
    // Count from the first candidate's term, since lower terms began before this election.
    if (this.#firstTerm === Infinity) this.#firstTerm = term;
    this.#lastTerm = Math.max(this.#lastTerm, term);
  }

  /** Notes a vote request. Even a lost one shows a candidacy, but no reply is expected to it. */
  requestVote(uuid: string, target: string, at: Instant, arrives: boolean): void {
    const answeredAt = this.#requests.get(uuid)?.get(target)?.answeredAt ?? Infinity;
    if (!this.#open.has(uuid) || at >= answeredAt) this.#begin({ uuid, at });
    if (!arrives) return;
    const byVoter = this.#requests.get(uuid);
    const requests = byVoter?.get(target);
    if (requests) requests.sent += 1;
    else byVoter?.set(target, { old: 0, sent: 1, answered: 0, answeredAt: undefined });
  }

  /** Notes that the reply of the voter `uuid` reaches the candidate `target` at `at`. */
  receiveVote(uuid: string, target: string, at: Instant): void {
    const requests = this.#requests.get(target)?.get(uuid);
    if (requests === undefined) return;
    if (requests.old > 0) {
      requests.old -= 1;
    } else if (requests.sent > 0) {
      requests.answered += 1;
      requests.answeredAt ??= at;
    }
  }

  /** Drops the candidacies of nodes that are still cut off: they had no part in the election. */
  dropCutOff({ nodes }: ClusterUpdate["members"]): void {
    this.candidacies = this.candidacies.filter(({ uuid }) => {
      const node = nodes.get(uuid);
      return node === undefined || !isCutOff(node);
    });
  }

  stopCandidacy(uuid: string): void {
    this.#open.delete(uuid);
  }

  #begin(candidacy: Candidacy): void {
    const { uuid } = candidacy;
    this.#open.add(uuid);
    this.#attempts.set(uuid, (this.#attempts.get(uuid) ?? 0) + 1);
    const byVoter = entryOf(this.#requests, uuid, () => new Map<string, VoteRequests>());
    for (const requests of byVoter.values()) {
      requests.old += Math.max(0, requests.sent - requests.answered);
      requests.sent = 0;
      requests.answered = 0;
      requests.answeredAt = undefined;
    }
    if (this.#round.has(uuid) || this.#rounds === 0) {
      this.#rounds += 1;
      this.#round = new Set();
    }
    this.#round.add(uuid);
    if (this.candidacies.length < CANDIDACIES_LIMIT) this.candidacies.push(candidacy);
  }
}
