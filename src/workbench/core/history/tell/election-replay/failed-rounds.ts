/**
 * Finds why the rounds of a running election have failed. Only rounds that are over count, so the
 * reason doesn't change with each ballot, and a request that is on its way is never unanswered.
 */
import { type Instant, groupBy } from "#viewer/core/base/index.ts";
import { type Cluster, leadersOf, majorityOf } from "#viewer/core/cluster/index.ts";
import { LATE_REPORT_MS, habitsOf, positionOf } from "#viewer/core/protocol/index.ts";
import type { Campaign, VoteAnswer } from "./campaigns.ts";
import { hasNewerLog } from "./refusals.ts";
import type { VoteOutcome } from "#viewer/core/picture/overlays/index.ts";
import { addBallot, isVoter, mayMixElections, ownBallot } from "./tally.ts";

/** What can cost a candidate a vote, the most telling first. */
const HINDRANCES = [
  "log-behind",
  "follower-waits",
  "leader-stays",
  "ignored",
  "split",
  "silent",
  "refused",
] as const;

type Hindrance = (typeof HINDRANCES)[number];

/** What cost a candidate the most votes, and whose votes those were. */
export interface RoundFailure {
  readonly hindrance: Hindrance;
  readonly candidate: string;
  readonly voters: readonly string[];
}

/** The rounds that belong to the present vote. */
export interface RoundScope {
  readonly since: number;
  /** The newest term that has had a leader. */
  readonly wonTerm: number;
  /** The members on the losing side of a split. */
  readonly apart: readonly string[];
}

/** A reason stays until it has been absent from this many failed rounds. */
const RECENT_ROUNDS = 4;

export class FailedRounds {
  readonly #campaigns: readonly Campaign[];
  readonly #cluster: Cluster;
  readonly #voters: readonly string[];
  readonly #at: Instant;

  /** Members that are down, or apart, are expected to be silent. */
  constructor(
    all: readonly Campaign[],
    cluster: Cluster,
    { apart, wonTerm }: RoundScope,
    at: Instant,
  ) {
    this.#voters = [...cluster.nodes.values()]
      .filter((node) => isVoter(node) && !node.isInactive && !apart.includes(node.uuid))
      .map(({ uuid }) => uuid);
    this.#campaigns = all.filter(
      ({ node, term = Infinity }) => term > wonTerm && this.#voters.includes(node),
    );
    this.#cluster = cluster;
    this.#at = at;
  }

  /** The most telling failure of the recent rounds. Undefined if the stream shows none. */
  mainFailure(): RoundFailure | undefined {
    const recent: (readonly RoundFailure[])[] = [];
    for (const round of roundsOf(this.#campaigns).toReversed()) {
      if (recent.length === RECENT_ROUNDS) break;
      const failed = round.filter((campaign) => this.#hasFailed(campaign));
      // The first candidate that meets followers who wait has the reason of its whole round.
      const failures = failed
        .flatMap((campaign) => this.#failureOf(campaign, round) ?? [])
        .filter(
          ({ hindrance }) => failed.length === round.length || hindrance === "follower-waits",
        );
      if (failures.length > 0) recent.push(failures);
    }

    // Ties go by the member and not by time, or candidates that take turns would change the words.
    const placeOf = ({ candidate }: RoundFailure): number => this.#voters.indexOf(candidate);
    return recent.flat().toSorted((a, b) => rankOf(a) - rankOf(b) || placeOf(a) - placeOf(b))[0];
  }

  /** Whether the campaign ended without a majority, or too many have refused it. */
  #hasFailed(campaign: Campaign): boolean {
    const { counts } = this.#cluster;
    if (mayMixElections(campaign)) return false;

    // Replies that don't state their answer may have been votes.
    if (campaign.answers.some(({ reply }) => reply.vote === undefined && !reply.isLost)) {
      return false;
    }

    const ballots = ballotsOf(campaign);
    const granted = this.#voters.filter((voter) => ballots.get(voter) === "granted");
    if (granted.length >= majorityOf(counts)) return false;
    if (this.#isOver(campaign)) return true;

    // The refusals may be for a rival that has yet to be reported, unless they are of an older term.
    const { isPreVote, answers, term = 0, first } = campaign;
    const mayHaveRival = answers.some(({ reply }) => (reply.term ?? term) >= term);
    if (!isPreVote && mayHaveRival && this.#at - first.at < LATE_REPORT_MS) return false;
    const possible = this.#voters.filter((voter) => ballots.get(voter) !== "refused");
    return possible.length < majorityOf(counts);
  }

  /** Whether the candidate has stood again, or has left its term. A won pre-vote does both. */
  #isOver({ node, first, term = Infinity, isPreVote }: Campaign): boolean {
    const next = this.#campaigns.find(
      (each) => each.node === node && each.first.record > first.record,
    );
    if (next !== undefined) return !isPreVote || next.isPreVote;
    return !isPreVote && (this.#cluster.nodes.get(node)?.raft?.term ?? 0) > term;
  }

  #failureOf(campaign: Campaign, round: readonly Campaign[]): RoundFailure | undefined {
    const ballots = ballotsOf(campaign);
    const hindranceOf = (voter: string): Hindrance | undefined => {
      if (ballots.get(voter) === "granted") return undefined;
      const refusal = campaign.answers.findLast(
        ({ reply }) => reply.source === voter && !reply.isLost,
      );
      return refusal
        ? this.#whyRefused(refusal, campaign, round)
        : this.#whySilent(voter, campaign);
    };

    return [...groupBy(this.#voters, hindranceOf)]
      .flatMap(([hindrance, voters]) =>
        hindrance === undefined ? [] : { hindrance, voters, candidate: campaign.node },
      )
      .toSorted((a, b) => b.voters.length - a.voters.length || rankOf(a) - rankOf(b))[0];
  }

  #whyRefused(
    answer: VoteAnswer,
    campaign: Campaign,
    round: readonly Campaign[],
  ): Hindrance | undefined {
    const { nodes, origin } = this.#cluster;
    const { source: voter, term: own = Infinity } = answer.reply;
    const { role, raft } = nodes.get(voter) ?? {};
    const { term = 0, isPreVote } = campaign;
    if (own < term && habitsOf(origin).votesOnlyAsCandidate) {
      return role === "leader" ? "leader-stays" : "follower-waits";
    }

    if (!isPreVote && round.some((rival) => ballotsOf(rival).get(voter) === "granted")) {
      return "split";
    }

    const log = positionOf(raft?.lastLogIndex, raft?.lastLogTerm);
    if (hasNewerLog(answer, term, log)) return "log-behind";

    const hasGrantedSince = this.#campaigns
      .filter((each) => each.node === campaign.node && each.isPreVote === isPreVote)
      .flatMap(({ answers }) => answers)
      .some(
        ({ reply }) =>
          reply.source === voter &&
          reply.vote === "granted" &&
          !reply.isLost &&
          reply.record > answer.reply.record,
      );

    return hasGrantedSince ? undefined : "refused";
  }

  #whySilent(voter: string, campaign: Campaign): Hindrance | undefined {
    const request = campaign.rounds.findLast((round) => round.has(voter))?.get(voter);
    if (request === undefined || !this.#isOver(campaign)) return undefined;
    if (this.#at < request.at + (request.latencyMs ?? 0) + LATE_REPORT_MS) return undefined;

    const hasAnsweredSince = this.#campaigns.some(
      ({ node, answers }) =>
        node === campaign.node &&
        answers.some(
          ({ reply }) => reply.source === voter && !reply.isLost && reply.record > request.record,
        ),
    );
    if (hasAnsweredSince) return undefined;

    const cluster = this.#cluster;
    const term = cluster.nodes.get(voter)?.raft?.term ?? Infinity;
    const isLoyal =
      term < (campaign.term ?? 0) && leadersOf(cluster).some(({ raft }) => raft?.term === term);
    const isIgnored =
      isLoyal && !request.isLost && habitsOf(cluster.origin).ignoresCandidatesWhileLed;

    return isIgnored ? "ignored" : "silent";
  }
}

function rankOf({ hindrance }: RoundFailure): number {
  return HINDRANCES.indexOf(hindrance);
}

function ballotsOf(campaign: Campaign): ReadonlyMap<string, VoteOutcome> {
  const ballots = ownBallot(campaign);
  for (const { reply } of campaign.answers) addBallot(ballots, reply);
  return ballots;
}

/**
 * Groups the campaigns that compete for the same votes. Without terms, a round lasts until one of
 * its candidates stands again. A pre-vote binds nobody, so it has no rivals.
 */
function roundsOf(campaigns: readonly Campaign[]): readonly (readonly Campaign[])[] {
  let untermed = new Set<string>();
  const rounds = groupBy(campaigns, (campaign): unknown => {
    if (campaign.isPreVote) return campaign;
    if (campaign.term !== undefined) return campaign.term;
    if (untermed.has(campaign.node)) untermed = new Set();
    untermed.add(campaign.node);
    return untermed;
  });
  return [...rounds.values()];
}
