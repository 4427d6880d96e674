/** Sorts role changes, vote requests and replies by the candidate's attempt that they belong to. */
import { entryOf, firstIndexWhere, groupBy } from "#viewer/core/base/index.ts";
import { type ClusterNode, isCandidate, statusOf } from "#viewer/core/cluster/index.ts";
import {
  type Origin,
  habitsOf,
  preVoteKindOf,
  IN_FLIGHT_MS,
  LATE_REPORT_MS,
  followsLeader,
} from "#viewer/core/protocol/index.ts";
import {
  type ChangeRecord,
  type ElectionRecords,
  type MessageRecord,
  hasOldTerm,
} from "./read-election.ts";
import { RepeatedRequests } from "./repeated-requests.ts";

/** One attempt of one node to be elected, or to learn with a pre-vote whether it could be. */
export interface Campaign {
  readonly node: string;
  readonly isPreVote: boolean;
  /** The term that it wants to lead. */
  term: number | undefined;
  /** The first record that shows it. */
  readonly first: ChangeRecord | MessageRecord;
  /** The report that the node is a candidate. */
  candidacy?: ChangeRecord;
  /** It reports a vote for another node. pfsd does that if it times out just as it is asked. */
  skipsOwnVote?: boolean;
  /** The vote requests of each round, by voter. Asking a voter again begins another round. */
  readonly rounds: Map<string, MessageRecord>[];
  readonly answers: VoteAnswer[];
}

export interface VoteAnswer {
  readonly reply: MessageRecord;
  readonly request: MessageRecord | undefined;
  /** The voter was in that term already, in a role in which it refuses every request. */
  wasNotVoting?: boolean;
}

interface OpenRequest {
  readonly request: MessageRecord;
  readonly campaign: Campaign;
  isAnswered: boolean;
}

/**
 * How many requests or campaigns before and after a record are searched for the one it belongs to.
 */
const NEARBY = 8;

/** `members` are as they are now: a vote that is reported later than the role leaves no record. */
export function findCampaigns(
  { changes, messages }: Pick<ElectionRecords, "changes" | "messages">,
  origin: Origin | undefined,
  members: readonly ClusterNode[] = [],
): readonly Campaign[] {
  const requests = messages.filter(({ kind }) => kind === "request");
  const finder = new CampaignFinder(new RepeatedRequests(changes, requests));
  for (const each of [...changes, ...requests].toSorted((a, b) => a.record - b.record)) {
    if ("source" in each) {
      finder.addRequest(each);
    } else if (isCandidacy(each)) {
      finder.addCandidacy(each);
    }
  }

  for (const message of messages) if (message.kind === "reply") finder.addReply(message);
  const { campaigns } = finder;
  if (habitsOf(origin).skipsOwnVote) markSkippedVotes(campaigns, changes, members);
  if (habitsOf(origin).votesOnlyAsCandidate) markNonCandidates(campaigns, changes);
  let denied: ReadonlySet<string> | undefined;
  const isDenied = (key: string): boolean => {
    denied ??= findOtherVotes(changes, messages);
    return denied.has(key);
  };

  return campaigns.filter(
    ({ node, term, isPreVote, rounds, candidacy, skipsOwnVote: hasOtherVote }) =>
      isPreVote ||
      // A pfsd candidate that learns of a higher term may send its last requests in that term.
      (rounds.length > 0 && (hasOtherVote ?? !habitsOf(origin).sendsInSuccessorsTerm)) ||
      !candidacy ||
      candidacy.after?.raft?.votedFor === node ||
      !isDenied(`${term} ${node}`),
  );
}

/**
 * Whether a reply is known to answer this campaign. Without ids it is only paired with the likeliest
 * request. But a voter that thaws answers several old requests at once, and a source may miss the
 * request that is really answered, so the reply must be prompt, and have no rival in another term.
 */
export function isSurelyAnswerTo({ reply, request }: VoteAnswer, campaign: Campaign): boolean {
  if (request?.id !== undefined && request.id === reply.requestId) return true;
  if (request?.call !== undefined && request.call === reply.call) return true;

  const waited = reply.at - (request ?? campaign.first).at - (request?.latencyMs ?? 0);
  const replies = campaign.answers.filter(
    (each) => each.request === request && each.reply.source === reply.source,
  );
  return waited < LATE_REPORT_MS && replies.every((each) => each.reply.term === reply.term);
}

/** Other systems always vote for themselves, and may write that vote as an address or a name. */
function markSkippedVotes(
  campaigns: readonly Campaign[],
  changes: readonly ChangeRecord[],
  members: readonly ClusterNode[],
): void {
  const reports = groupBy(
    [...changes.flatMap(({ before, after }) => [before, after]), ...members],
    (report) => `${report?.raft?.term ?? ""} ${report?.uuid}`,
  );
  for (const each of campaigns) {
    const own = reports.get(`${each.term} ${each.node}`) ?? [];
    if (!each.isPreVote && skipsOwnVote(own)) each.skipsOwnVote = true;
  }
}

/**
 * A voter that was last reported in an older term may have timed out since, so it is not marked. A
 * report just before the reply may show what this very request has caused.
 */
function markNonCandidates(campaigns: readonly Campaign[], changes: readonly ChangeRecord[]): void {
  const byNode = groupBy(changes, ({ node }) => node);
  for (const { answers, term = NaN } of campaigns) {
    for (const answer of answers) {
      const { source, at } = answer.reply;
      const voter = byNode.get(source)?.findLast((change) => change.at < at - IN_FLIGHT_MS)?.after;
      answer.wasNotVoting = voter?.raft?.term === term && !isCandidate(voter);
    }
  }
}

/** Whether a node's reports of one term have a candidate's vote for another, and none for itself. */
function skipsOwnVote(reports: readonly (ClusterNode | undefined)[]): boolean {
  const votes = reports.flatMap((report) => (report?.raft?.votedFor ? report : []));
  return (
    votes.some(({ role }) => role === "candidate") &&
    votes.every(({ uuid, raft }) => raft?.votedFor !== uuid)
  );
}

/**
 * Finds the terms in which a node did not vote for itself, each as "term uuid". It was no candidate
 * in those, even if it looks like one: a candidate that learns of a higher term may report that
 * term before it reports that it follows.
 */
function findOtherVotes(changes: readonly ChangeRecord[], messages: readonly MessageRecord[]) {
  const statesVotes = changes.some(({ after }) => after?.raft?.votedFor);
  const reported = changes.filter(({ node, after }) => {
    const votedFor = after?.raft?.votedFor;
    return votedFor ? votedFor !== node : statesVotes && followsLeader(after?.role);
  });

  const granted = messages.filter(
    ({ vote, isPreVote, term }) => vote === "granted" && !isPreVote && term,
  );

  return new Set([
    ...reported.flatMap(({ node, after }) =>
      after?.raft?.term ? `${after.raft.term} ${node}` : [],
    ),
    ...granted.map(({ source, term }) => `${term} ${source}`),
  ]);
}

function isCandidacy({ before, after }: ChangeRecord): boolean {
  if (after === undefined || !isCandidate(after) || statusOf(after) !== after.role) return false;
  const isNewTerm = (after.raft?.term ?? 0) > (before?.raft?.term ?? Infinity);
  return before === undefined || statusOf(before) !== after.role || isNewTerm;
}

class CampaignFinder {
  readonly #byNode = new Map<string, Campaign[]>();
  /** By candidate, and then by voter. */
  readonly #requests = new Map<string, Map<string, OpenRequest[]>>();
  readonly #repeated: RepeatedRequests;

  constructor(repeated: RepeatedRequests) {
    this.#repeated = repeated;
  }

  get campaigns(): readonly Campaign[] {
    return [...this.#byNode.values()].flat().toSorted((a, b) => a.first.record - b.first.record);
  }

  addCandidacy(change: ChangeRecord): void {
    const { node, after, at } = change;
    const isPreVote = after?.role === "pre-candidate";
    const reported = hasOldTerm(change) ? undefined : after?.raft?.term;
    const term = reported === undefined ? undefined : reported + Number(isPreVote);
    let campaign = this.#find(node, isPreVote, term, change.record);

    const isSame =
      campaign !== undefined &&
      (isNamedByTerm(campaign, term) ||
        (campaign.candidacy === undefined && at - campaign.first.at < LATE_REPORT_MS));
    if (campaign === undefined || !isSame) campaign = this.#begin(node, isPreVote, term, change);
    campaign.candidacy ??= change;
    campaign.term ??= term;
  }

  addRequest(request: MessageRecord): void {
    const { source, target, isPreVote, term } = request;
    let campaign = this.#find(source, isPreVote, term, request.record);
    const isRepeated = campaign?.rounds.at(-1)?.has(target) === true;
    if (campaign === undefined || this.#beginsAnew(campaign, request)) {
      campaign = this.#begin(source, isPreVote, term, request);
    }

    campaign.term ??= term;
    if (isRepeated || campaign.rounds.length === 0) campaign.rounds.push(new Map());
    campaign.rounds.at(-1)?.set(target, request);
    const open = { request, campaign, isAnswered: false };
    if (!request.isLost) this.#requestsBetween(source, target).push(open);
  }

  /** Whether the request begins another campaign, whose votes are counted anew. */
  #beginsAnew(campaign: Campaign, request: MessageRecord): boolean {
    const { rounds, term, isPreVote } = campaign;
    const [asked] = rounds;
    if (isNamedByTerm(campaign, request.term) || !asked?.has(request.target)) return false;
    if (isPreVote || request.term !== undefined) return true;
    return this.#repeated.beginsElection(request, [...asked.keys()], term);
  }

  addReply(reply: MessageRecord): void {
    const { source, target, isPreVote, record } = reply;
    // A refusal has the voter's own term, which need not be the candidate's.
    const term = reply.vote === "granted" ? reply.term : undefined;
    const all = this.#requestsBetween(target, source);
    const next = firstIndexWhere(0, all.length, (i) => (all[i]?.request.record ?? 0) > record);
    const near = all.slice(Math.max(0, next - NEARBY), next + NEARBY);
    const named = near.filter(({ request: { id } }) => id !== undefined && id === reply.requestId);

    const fits = ({ request, campaign }: OpenRequest): boolean =>
      reply.call === undefined || request.call === undefined
        ? mayAnswer(reply, request) && mayBeIn(campaign, term)
        : reply.call === request.call;

    const fitting = named.length > 0 ? named : near.filter(fits);
    const scores = fitting.map((each) => mismatch(reply, each));
    const open = fitting[scores.indexOf(Math.min(...scores))];
    if (open !== undefined) open.isAnswered = true;

    const campaign =
      open?.campaign ??
      this.#find(target, isPreVote, term, record) ??
      this.#findReportedLate(reply, term) ??
      this.#begin(target, isPreVote, term, reply);

    // pfsd may grant a vote with the number of the next term, in which the candidate stands later.
    const isTooEarly =
      reply.requestId !== undefined && campaign.first.at - reply.at > LATE_REPORT_MS;
    if (open === undefined && isTooEarly) return;

    campaign.answers.push({ reply, request: open?.request });
  }

  /**
   * Finds the campaign for a reply that came just before the node's first candidacy. That happens
   * in log files, where the voter's clock may differ from the candidate's.
   */
  #findReportedLate({ target, isPreVote, at }: MessageRecord, term: number | undefined) {
    const [first] = this.#byNode.get(target) ?? [];
    const isNear = first?.isPreVote === isPreVote && Math.abs(first.first.at - at) < LATE_REPORT_MS;
    return isNear && mayBeIn(first, term) ? first : undefined;
  }

  #requestsBetween(candidate: string, voter: string): OpenRequest[] {
    const byVoter = entryOf(this.#requests, candidate, () => new Map<string, OpenRequest[]>());
    return entryOf(byVoter, voter, () => []);
  }

  /** The node's campaign in that term, or else the one that it was running at that record. */
  #find(node: string, isPreVote: boolean, term: number | undefined, record: number) {
    const own = this.#byNode.get(node) ?? [];
    const next = firstIndexWhere(0, own.length, (i) => (own[i]?.first.record ?? 0) > record);
    const near = own
      .slice(Math.max(0, next - NEARBY), next + NEARBY)
      .filter((campaign) => campaign.isPreVote === isPreVote);
    const running = near.findLast(({ first }) => first.record <= record);

    return (
      near.find((campaign) => isNamedByTerm(campaign, term)) ??
      (running && mayBeIn(running, term) ? running : undefined)
    );
  }

  #begin(node: string, isPreVote: boolean, term: number | undefined, first: Campaign["first"]) {
    const campaign: Campaign = { node, isPreVote, term, first, rounds: [], answers: [] };
    const own = entryOf(this.#byNode, node, () => []);
    own.splice(own.findLastIndex((each) => each.first.record < first.record) + 1, 0, campaign);
    return campaign;
  }
}

/**
 * Whether the term identifies this campaign. A node is a candidate only once in a term, but may
 * hold many pre-votes for it.
 */
function isNamedByTerm(campaign: Campaign, term: number | undefined): boolean {
  return !campaign.isPreVote && term !== undefined && campaign.term === term;
}

function mayBeIn(campaign: Campaign, term: number | undefined): boolean {
  return term === undefined || (campaign.term ?? term) === term;
}

function mayAnswer(reply: MessageRecord, request: MessageRecord): boolean {
  // If only a payload field marks the request as a pre-vote, its reply may lack that mark.
  const isSameKind = request.isPreVote === reply.isPreVote || !preVoteKindOf(request.details);
  return (
    isSameKind && (request.isPreVote || !reply.isPreVote) && request.at - reply.at < LATE_REPORT_MS
  );
}

/**
 * Scores how badly a request fits a reply, in milliseconds. The request with the lowest score is
 * the one that the reply most likely answers.
 */
function mismatch(reply: MessageRecord, { request, campaign, isAnswered }: OpenRequest): number {
  // A busy page receives many seconds at once. Then only the timestamps show that a request came
  // long after the reply. Clocks may differ, so the order of the records must agree.
  const stamped = (reply.ts ?? Infinity) - (request.ts ?? 0);
  const isLater = request.record > reply.record && stamped < -LATE_REPORT_MS;
  const waited = (isLater ? stamped : reply.at - request.at) - (request.latencyMs ?? 0);

  // A reply is seldom reported before its request, so that order counts ten times as much.
  const distance = waited < 0 ? -10 * waited : waited;
  if (request.latencyMs !== undefined) return distance;

  return (
    distance + 10 * LATE_REPORT_MS * (Number(isAnswered) + Number(campaign.term !== reply.term))
  );
}
