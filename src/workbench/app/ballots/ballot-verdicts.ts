/** Words the verdict on a column: who won and how its lead ended, or why nobody won. */
import { duration, formatWholeSeconds, groupBy } from "#viewer/core/base/index.ts";
import { LATE_REPORT_MS, habitsOf } from "#viewer/core/protocol/index.ts";
import type { Leadership } from "#workbench/core/history/detect/incidents/index.ts";
import type { Election } from "#workbench/core/history/explain/index.ts";
import type { Ballot, TableRound } from "#workbench/core/history/tell/election-replay/index.ts";
import { sessionHistory } from "../store/index.ts";
import { lossText } from "../store/loss.text.ts";
import { stepDownOf } from "../store/wins-in-view.ts";
import { summaryText } from "../summary/summary.text.ts";
import { type BallotContext, isStillLeading } from "./ballot-context.ts";
import { ballotText as text } from "./ballots.text.ts";

export interface Verdict {
  readonly lead: string;
  readonly rest: string;
}

const AWAY = ["down", "frozen", "cut off"] as const;
const HEARD = ["stood", "voted", "refused", "answered"] as const;

export function judgeLeadership(
  round: TableRound,
  won: Leadership,
  isFormer: boolean,
  rounds: readonly TableRound[],
  context: BallotContext,
): Verdict {
  const name = context.nameOf(won.uuid);
  const successor = isFormer ? context.newest : undefined;

  if (isStillLeading(won, context)) {
    const wasCutOff = rounds.at(-1)?.ballots.get(won.uuid)?.type === "cut off";
    if (successor) return { lead: text.stillClaims(name), rest: wasCutOff ? text.wasCutOff : "" };
    if (round.counts.length === 0) return { lead: text.leadsNow(name), rest: "" };
    return { lead: (isFormer ? text.won : text.wins)(name), rest: `: ${countWin(round, won)}` };
  }

  const { begin, end, beganUnseen, endedUnseen, cutOff } = won;
  const outage = findOutage(won, context);
  // A leader that is cut off may keep its role for long after it has lost the lead.
  const isTimed =
    end !== undefined &&
    !beganUnseen &&
    !endedUnseen &&
    !cutOff &&
    ![begin, end].some((at) => context.session.busyTimes?.includes(at)) &&
    end - (outage?.begin ?? end) <= LATE_REPORT_MS;
  const span = isTimed ? formatWholeSeconds(duration(end - begin)) : "";
  const until = describeEnd(won, outage?.lost, rounds, context);
  return { lead: text.ledFor(name, span), rest: until && `, ${until}` };
}

/** An outage from which the leader returned did not end its lead. */
function findOutage(won: Leadership, { session }: BallotContext) {
  const { incidents, elections } = sessionHistory(session);
  const outages = incidents.filter((each) => each.type === "leaderless");
  return [
    ...elections.map(({ incident, lost: each, from }) => ({
      ...incident,
      lost: each,
      begin: from,
    })),
    ...outages,
  ].find(
    (each) =>
      each.lost?.uuid === won.uuid &&
      each.begin >= won.begin &&
      each.begin <= (won.end ?? 0) + LATE_REPORT_MS &&
      !("hasReturned" in each),
  );
}

function describeEnd(
  won: Leadership,
  lost: Election["lost"],
  rounds: readonly TableRound[],
  { session, cluster, nameOf }: BallotContext,
): string {
  if (lost?.transferredTo !== undefined) return text.untilIt(summaryText.handedOver);

  // A leader that was away had lost the lead before it met the newer term, which a replay may not reach.
  const stepDown = stepDownOf(won, session, cluster);
  const { inferred, raft } = cluster.nodes.get(won.uuid) ?? {};
  const knownTerm = (inferred?.deposedBy ?? raft)?.term ?? 0;
  const wasAway = lost?.how === "was cut off" || lost?.how === "went inactive";
  if (stepDown === undefined || wasAway || knownTerm < stepDown.newTerm) {
    // A plain exporter may list a dead leader as a follower. One that has answered since is alive.
    const isHeard = rounds.some((round) => findVoters(round, ...HEARD).includes(won.uuid));
    const isListed = lost?.how === "stepped down" && won.term === undefined && !isHeard;
    return lost ? text.untilIt(lossText(isListed ? { how: "was demoted" } : lost)) : "";
  }

  // The member that brings the news need not have begun that term.
  const { by, newTerm } = stepDown;
  if (by === undefined) return text.untilMet(newTerm);
  const ballot = rounds.find(({ term }) => term === newTerm)?.ballots.get(by.uuid);
  const isItsOwn = by.how !== "answers" || ballot?.type === "stood";
  return (isItsOwn ? text.untilTerm : text.untilTold)(nameOf(by.uuid), newTerm);
}

function countWin({ counts, needed, ballots }: TableRound, won: Leadership): string {
  const votes = counts.find(({ candidate }) => candidate === won.uuid)?.votes ?? 0;
  if (needed !== undefined && votes >= needed) {
    return `${text.votes(votes)}, ${text.needed(needed)}`;
  }

  const words = [...ballots.values()].flatMap((ballot) =>
    ballot.type === "answered" && ballot.candidates.includes(won.uuid) ? ballot.word : [],
  );
  const [word] = words;
  if (word !== undefined && words.every((each) => each === word)) {
    return text.answered(words.length, `“${word}”`);
  }

  return votes > 1 ? text.seen(votes) : text.noVoteSeen;
}

/** The members whose ballot in that round is of one of these types. */
function findVoters({ ballots }: TableRound, ...types: Ballot["type"][]): readonly string[] {
  return [...ballots].filter(([, { type }]) => types.includes(type)).map(([uuid]) => uuid);
}

/** The ballots of a round that may have gone to anybody. */
function countUnknown(round: TableRound): number {
  return findVoters(round, "unknown", "answered", "silent").length;
}

function mostVotesOf({ counts }: TableRound): number {
  return counts[0]?.votes ?? 0;
}

/** Whether the votes that were not seen couldn't have made a winner. */
function isShort(round: TableRound): boolean {
  return mostVotesOf(round) + countUnknown(round) < (round.needed ?? 0);
}

/** What kept a round from a majority, if its cells show it. */
function findHindrance(round: TableRound): keyof typeof text.hindrances | undefined {
  // The crown may be yet to come.
  if (mostVotesOf(round) >= (round.needed ?? Infinity)) return undefined;

  const absent = findVoters(round, ...AWAY, "no voter");
  if (round.ballots.size - absent.length < (round.needed ?? 0)) return "absent";
  if (round.isAsking && !isShort(round)) return undefined;
  if (round.counts.length > 1) {
    // A late candidate may have won with votes that weren't seen, and been deposed between two reports.
    const unseen = findVoters(round, "unknown", "answered").length;
    return round.isRace || mostVotesOf(round) + unseen < (round.needed ?? 0) ? "split" : undefined;
  }

  return findVoters(round, "refused").length > 0 ? "refused" : undefined;
}

/** Adds the remark on pfsd, if its habit has cost each of these rounds all its refused votes. */
function withRemark(
  why: string,
  rounds: readonly TableRound[],
  { cluster }: BallotContext,
): string {
  const haveWaited = rounds.every(({ ballots, term = 0 }) =>
    [...ballots.values()].every((each) => each.type !== "refused" || (each.term ?? term) < term),
  );
  return haveWaited && habitsOf(cluster.origin).votesOnlyAsCandidate ? why + text.mustWait : why;
}

/** Whether no term between the first and the last is missing. */
function isWhole(run: readonly TableRound[]): boolean {
  return run.every(({ term }, place) => term === (run[0]?.term ?? NaN) + place);
}

/** The verdict on failed rounds that share a column. Each reason says which of them it explains. */
export function judgeRun(run: readonly TableRound[], context: BallotContext): Verdict {
  const isSure = (run[0]?.term === undefined || isWhole(run)) && run.every(isShort);
  const reasons = [...groupBy(run, findHindrance)].flatMap(([hindrance, rounds]) => {
    if (hindrance === undefined) return [];

    const which = isWhole(rounds)
      ? text.inTerms(rounds[0].term, rounds.at(-1)?.term)
      : text.times(rounds.length);
    const why = text.hindrances[hindrance] + (rounds.length < run.length ? ` ${which}` : "");
    return hindrance === "refused" ? withRemark(why, rounds, context) : why;
  });

  const rest = reasons.length > 0 ? `: ${reasons.join("; ")}` : "";
  return { lead: isSure ? text.noWinner : text.noWinnerSeen, rest };
}

/** The verdict on one round without a winner. If it `isOpen`, it may still get one. */
export function judgeFailure(round: TableRound, isOpen: boolean, context: BallotContext): Verdict {
  const { nameOf } = context;
  const { counts, needed } = round;
  const isKnown = countUnknown(round) === 0;
  const refusers = findVoters(round, "refused");

  // A member that has refused may still stand in the open round, or vote for a rival, and one that is
  // away may return. The cells and the rings count such a round, and its verdict stands still.
  const possible = mostVotesOf(round) + findVoters(round, ...AWAY).length;
  if (isOpen && !(isKnown && possible < (needed ?? 0) && refusers.length === 0)) {
    return { lead: text.open, rest: needed ? `: ${text.votesNeeded(needed)}` : "" };
  }

  const hindrance = findHindrance(round);
  const lead = isShort(round) ? text.noWinner : text.noWinnerSeen;
  if (findVoters(round, "answered").length > 0) return { lead, rest: "" };

  const most = mostVotesOf(round);
  const isTie = counts[1]?.votes === most;
  const votes = isKnown ? text.votes(most) : text.seen(most);
  const best = nameOf(counts[0]?.candidate ?? "");
  const count = isTie ? text.each(votes) : (isKnown ? text.got : text.seenFor)(best, votes);
  const tally = `: ${count}${needed ? `, ${text.needed(needed)}` : ""}`;
  if (isTie && isKnown && isShort(round)) return { lead: text.tie, rest: tally };

  const why =
    hindrance === "refused"
      ? withRemark(text.refusers(refusers.map(nameOf)), [round], context)
      : hindrance && text.hindrances[hindrance];
  return { lead, rest: why ? `${tally}; ${why}` : tally };
}
