/** What the clauses of a column's verdict can say, and when that is true. */
import { type TrueMoment, reachesMajority } from "../faults/lectures/true-past.ts";
import { numberOf } from "./cells.ts";
import {
  type Absence,
  type Claims,
  type Hearing,
  type Mark,
  type Parts,
  ROUND_MS,
  answersOf,
  countIn,
  forSome,
  hadRivals,
  happened,
  refused,
  holds,
  isAbsent,
  isAtLeast,
  isExactly,
  isMajority,
  leads,
  ledFor,
  tallyOf,
  votesOf,
  wasTold,
  won,
  worstOf,
} from "./hearing.ts";
import { type Round, type Vote, candidaciesIn, momentsIn } from "./truth.ts";

export interface Verdict {
  /** A folded column has several. */
  readonly rounds: readonly [Round, ...Round[]];
  /** Whether a later column has a winner. */
  readonly isReplaced: boolean;
  readonly hasTerms: boolean;
  /** The members that the column shows as candidates. */
  readonly standing: readonly string[];
  readonly hearing: Hearing;
}

/** The verdict's first words. */
export const LEADS: Claims<Verdict> = {
  wins: [
    /^(?<who>\S+) (?:wins|won)$/,
    ({ who }, { rounds: [round], hearing }) => won(who!, round, hearing),
  ],
  leads: [
    /^(?<who>\S+) leads$/,
    ({ who }, { rounds: [round], isReplaced, hearing }) =>
      worstOf(leads(who!, round, hearing), holds(!isReplaced)),
  ],
  "still claims to lead": [
    /^(?<who>\S+) still claims to lead$/,
    ({ who }, { rounds: [round], hearing }) => leads(who!, round, hearing),
  ],
  led: [/^(?<who>\S+) led$/, ({ who }, { rounds: [round], hearing }) => won(who!, round, hearing)],
  "led for a time": [
    /^(?<who>\S+) led for (?:(?<minutes>\d+) min )?(?<seconds>\d+) s$/,
    ({ who, minutes = "0", seconds }, { rounds: [round], hearing }) =>
      worstOf(
        won(who!, round, hearing),
        ledFor(60 * Number(minutes) + Number(seconds), round, hearing),
      ),
  ],
  voting: [
    /^Voting$/,
    (_, { rounds: [round], hearing }) => {
      const isOver = (round.win?.at ?? Infinity) < hearing.settledAt;
      return isOver ? "unknown" : happened(candidaciesIn(round), hearing);
    },
  ],
  "no winner": [
    /^No winner$/,
    (_, verdict) => holds(!verdict.rounds.some((round) => isWon(round, verdict))),
  ],
  "no winner seen": [/^No winner seen$/, () => "unknown"],
  "a tie": [
    /^A tie$/,
    (_, verdict) => {
      const [round] = verdict.rounds;
      const counts = talliesIn(round, verdict.hearing);
      const most = Math.max(...counts.map(({ settled }) => settled));
      const best = counts.filter(({ possible }) => possible >= Math.max(most, 1));
      return holds(!isWon(round, verdict) && best.length > 1);
    },
  ],
};

const VOTES = String.raw`(?<count>\d+) votes?`;
const WHICH = String.raw`(?: in terms? (?<first>\d+)(?:–(?<last>\d+))?| (?<times>once|twice|\d+ times))?`;

/** The clauses after them. */
export const CLAUSES: Claims<Verdict> = {
  needed: [
    /^(?<count>\d+)(?: votes?)? needed$/,
    ({ count }, { rounds, hearing }) => isMajority(Number(count), rounds.at(-1)!, hearing),
  ],
  "the winner's votes": [
    new RegExp(`^${VOTES}(?: seen)?$`),
    ({ count }, { rounds: [round], hearing }) =>
      isAtLeast(Number(count), tallyOf(round.win?.member ?? "", round, hearing)),
  ],
  "no vote seen": [/^no vote for it was seen$/, () => "unknown"],
  "the winner's answers": [
    /^(?<count>\d+) answered “.+”$/,
    ({ count }, { rounds: [round], hearing }) => {
      const answers = [...hearing.trial.moments.at(-1)!.terms.keys()].map((voter) =>
        answersOf(round, voter).filter(({ candidate }) => candidate === round.win?.member),
      );
      return isAtLeast(Number(count), countIn(answers, hearing));
    },
  ],
  "a loser's votes": [
    new RegExp(`^(?<who>\\S+) got ${VOTES}$`),
    ({ who, count }, { rounds: [round], hearing }) =>
      isExactly(Number(count), tallyOf(who!, round, hearing)),
  ],
  "a loser's votes, as seen": [
    new RegExp(`^${VOTES} seen for (?<who>\\S+)$`),
    ({ who, count }, { rounds: [round], hearing }) =>
      isAtLeast(Number(count), tallyOf(who!, round, hearing)),
  ],
  "votes each": [
    new RegExp(`^${VOTES}(?<seen> seen)? each$`),
    ({ count, seen }, { rounds: [round], hearing }) => {
      const judge = seen ? isAtLeast : isExactly;
      const tallies = talliesIn(round, hearing);
      const hasMore = tallies.some(({ settled }) => settled > Number(count));
      const two = forSome(
        2,
        tallies.map((each) => judge(Number(count), each)),
      );
      return worstOf(two, !hasMore ? "right" : seen ? "unknown" : "false");
    },
  ],
  "too few could vote": [
    new RegExp(`^too few could vote${WHICH}$`),
    (parts, verdict) => forWhich(parts, verdict, (round) => hadTooFew(round, verdict)),
  ],
  "votes were split": [
    new RegExp(`^votes were split${WHICH}$`),
    (parts, verdict) =>
      forWhich(parts, verdict, (round) =>
        isWon(round, verdict) ? "false" : hadRivals(round, verdict.hearing),
      ),
  ],
  refusals: [
    new RegExp(
      String.raw`^(?:voters|(?<voters>.+)) refused${WHICH}(?<waits> \(pfsd’s voters must time out first\))?$`,
    ),
    (parts, verdict) =>
      forWhich(parts, verdict, ({ refusals, term }) => {
        const meant = refusals.filter(({ voterTerm }) => !parts["waits"] || voterTerm < term);
        return refused(meant, parts, verdict.hearing);
      }),
  ],
  "it was cut off": [/^it was cut off$/, (_, verdict) => endedAbsent("cut off", verdict)],
  "until a member's term": [
    /^until it met (?<who>\S+)’s newer term (?<term>\d+)$/,
    ({ who, term }, { rounds: [round], hearing }) => {
      const newTerm = Number(term);
      const stood = happened(votesOf(hearing.trial.rounds.of(newTerm), who!, who), hearing);
      return worstOf(stood, wasTold(round, { newTerm }, hearing));
    },
  ],
  "until it was told": [
    /^until (?<who>\S+) told it of the newer term (?<term>\d+)$/,
    ({ who, term }, { rounds: [round], hearing }) =>
      wasTold(round, { by: who!, newTerm: Number(term) }, hearing),
  ],
  "until it met a term": [
    /^until it met the newer term (?<term>\d+)$/,
    ({ term }, { rounds: [round], hearing }) => wasTold(round, { newTerm: Number(term) }, hearing),
  ],
  "until it was deposed": [
    /^until it was deposed by a higher term$/,
    (_, { rounds: [round], hearing }) => wasTold(round, {}, hearing),
  ],
  "until it went down": [/^until it went down$/, (_, verdict) => endedAbsent("down", verdict)],
  "until it was frozen": [/^until it was frozen$/, (_, verdict) => endedAbsent("frozen", verdict)],
  "until it was cut off": [
    /^until it was cut off$/,
    (_, verdict) => endedAbsent("cut off", verdict),
  ],
  "until it fell silent": [
    /^until it (?:stopped answering|fell silent)$/,
    (_, verdict) => endedAbsent("silent", verdict),
  ],
  "until it lost the majority": [
    /^until it lost contact with the majority$/,
    (_, verdict) => ended(verdict, (moment, leader) => !reachesMajority(moment, leader)),
  ],
  "until it left": [
    /^until it left the cluster$/,
    (_, verdict) => ended(verdict, ({ voters }, leader) => !voters.includes(leader)),
  ],
  "until it stepped down": [
    /^until it stepped down$/,
    (_, verdict) => {
      const until = verdict.rounds[0].win?.until ?? Infinity;
      const hasLeft = ({ at, running }: TrueMoment, leader: string): boolean =>
        at >= until && running.includes(leader);
      return ended(verdict, hasLeft);
    },
  ],
  "until it handed over": [
    /^until it handed over the lead$/,
    (_, { rounds: [{ win }], hearing: { trial, now } }) =>
      holds(
        trial.handovers.some(
          ({ member, at }) =>
            member === win?.member && at >= win.at && at <= Math.min(now, win.until),
        ),
      ),
  ],
  "until it went out of sight": [
    /^until it was no longer (?:listed as leader|known to lead)$/,
    () => "unknown",
  ],
};

/** Whether a reason holds for the terms that it names, or as often as it says, or else at all. */
function forWhich(
  { first, last = first, times = "once" }: Parts,
  { rounds }: Verdict,
  judge: (round: Round) => Mark,
): Mark {
  if (first === undefined) return forSome(numberOf(times), rounds.map(judge));
  const named = rounds.filter(({ term }) => term >= Number(first) && term <= Number(last));
  return forSome(Number(last) - Number(first) + 1, named.map(judge));
}

function talliesIn(round: Round, hearing: Hearing): readonly ReturnType<typeof tallyOf>[] {
  const candidates = new Set(candidaciesIn(round).map(({ voter }) => voter));
  return [...candidates].map((candidate) => tallyOf(candidate, round, hearing));
}

/**
 * Whether a candidate of the column wins, now or later, or a rival that the page could have shown.
 * Members on the other side of a cut may begin the same term much later, which nobody can foresee.
 * Without terms, that is another round.
 */
function isWon(round: Round, { hasTerms, standing, hearing }: Verdict): boolean {
  const { win } = round;
  if (win === undefined) return false;
  if (standing.includes(win.member)) return true;

  const isRival = ({ voter, at }: Vote): boolean =>
    standing.includes(voter) && Math.abs(at - win.at) < ROUND_MS;
  return win.at <= hearing.settledAt && (hasTerms || candidaciesIn(round).some(isRival));
}

/** Whether nobody won, and each candidate was out of reach of a majority as it stood. */
function hadTooFew(round: Round, verdict: Verdict): Mark {
  const { hearing, standing } = verdict;
  // A folded cell says only what its member did most often, so there any candidate may be meant.
  const all = candidaciesIn(round).filter(({ at }) => at <= hearing.now);
  const shown = all.filter(({ voter }) => standing.includes(voter));
  const candidates = shown.length > 0 || verdict.rounds.length === 1 ? shown : all;
  const { trial } = hearing;
  const hasTooFew = ({ voter, at }: Vote): boolean =>
    momentsIn(trial, at - trial.delayMs, at + ROUND_MS).some(
      (moment) => !reachesMajority(moment, voter),
    );
  return holds(!isWon(round, verdict) && candidates.length > 0 && candidates.every(hasTooFew));
}

function endedAbsent(how: Absence, verdict: Verdict): Mark {
  const { trial } = verdict.hearing;
  return ended(verdict, (moment, leader) => isAbsent(how, leader, moment.voters, moment, trial));
}

/**
 * Whether this was so as the lead was lost: within the source's delay of the winner's giving up its
 * role, of its successor's win, or of now, whichever came first. A silence is dated back to the last
 * heartbeat, so a step of slow motion may tell it that much early.
 */
function ended(
  { rounds: [{ term, win }], hearing: { trial, now } }: Verdict,
  isSo: (moment: TrueMoment, leader: string) => boolean,
): Mark {
  if (win === undefined) return "false";
  const later = [...trial.rounds.values()].filter((round) => round.term > term);
  const end = Math.min(win.until, now, ...later.map((round) => round.win?.at ?? Infinity));
  const from = Math.max(win.at, end - trial.delayMs);
  const moments = momentsIn(trial, from, end + trial.delayMs);
  return holds(moments.some((moment) => isSo(moment, win.member)));
}
