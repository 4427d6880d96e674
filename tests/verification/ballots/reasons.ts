/** The reasons that the sentence can give for a step-down or a failed round, and when they are true. */
import {
  type Claims,
  type Hearing,
  type Mark,
  type Parts,
  answersOf,
  bestOf,
  forNewerLog,
  forVoters,
  hadRivals,
  happened,
  refused,
  holds,
  isExactly,
  isMajority,
  momentsOf,
  tallyOf,
  wasAbsent,
  wasTold,
  worstOf,
} from "./hearing.ts";
import { type Round, type Telling, momentsIn, spanOf } from "./truth.ts";

/** A reason is news for this long. */
const FRESH_MS = 6_000;
/** The reason of a failed round may be that of one of the last few. */
const RECENT_ROUNDS = 4;

const HOW = { "answered with": "answers", "asked for votes in": "asks", leads: "leads" } as const;
const NAME = String.raw`[\w-]+\d`;
const STEPPED = String.raw`(?<who>\S+) (?<had>had )?stepped down:`;
const WAITING = String.raw`(?<waits> Unlike in Raft, (?:it|they) must time out first\.)?`;
const VOTERS = String.raw`(?<voters>\d+ voters|${NAME}(?:(?:, | and )${NAME})*)`;
const COUNT = String.raw`(?<who>${NAME}) got (?<count>\d+) of the (?<needed>\d+) votes needed`;

/** A sentence with such words gives a reason, so one of the claims must fit it. A refused write gives none. */
export const HAS_REASON =
  /stepped down:|votes needed|(?<!= \d+ was )refuse[ds]|Unlike in|were split|No answer came/;

export const REASONS: Claims<Hearing> = {
  "a step-down, by a member": [
    new RegExp(
      `${STEPPED} (?<by>\\S+) (?<how>${Object.keys(HOW).join("|")}) the newer term (?<term>\\d+)\\.`,
    ),
    (parts, hearing) => {
      const how = HOW[parts.how as keyof typeof HOW];
      const told = { by: parts.by!, newTerm: Number(parts.term) };
      // That a member leads says nothing of the message by which it told of its term.
      if (how !== "leads") return steppedDown(parts, { ...told, how }, hearing);
      const { win } = hearing.trial.rounds.of(told.newTerm);
      return worstOf(steppedDown(parts, told, hearing), holds(win?.member === told.by));
    },
  ],
  "a step-down, by a term": [
    new RegExp(`${STEPPED} it met the newer term (?<term>\\d+)\\.`),
    (parts, hearing) => steppedDown(parts, { newTerm: Number(parts.term) }, hearing),
  ],
  "an old term": [
    /(?<who>\S+) was refused: it asked in the old term (?<term>\d+)\./,
    (parts, hearing) => {
      const { term, refusals } = hearing.trial.rounds.of(Number(parts.term));
      return refused(
        refusals.filter(({ voterTerm }) => voterTerm > term),
        parts,
        hearing,
      );
    },
  ],
  "a log that is behind": [
    /(?<who>\S+) was refused, as its log is behind\./,
    (parts, hearing) =>
      inFailedRound(
        hearing,
        (round) => refused(forNewerLog(afterComparingLogs(round, hearing)), parts, hearing),
        parts.who,
      ),
  ],
  "refusals, with a count": [
    new RegExp(`${COUNT}: ${VOTERS} refused\\.${WAITING}`),
    (parts, hearing) =>
      inFailedRound(
        hearing,
        (round) => worstOf(fellShort(round, parts, hearing), refusedIn(round, parts, hearing)),
        parts.who,
      ),
  ],
  refusals: [
    new RegExp(`${VOTERS} refused to vote for (?<who>${NAME})\\.${WAITING}`),
    // That candidate has failed, but a rival may yet win its term.
    (parts, hearing) =>
      inFailedRound(hearing, (round) => refusedIn(round, parts, hearing), parts.who),
  ],
  "a leader that stays": [
    /Unlike in Raft, a pfsd leader refuses to vote, and stays\./,
    (_, hearing) =>
      inFailedRound(hearing, (round) => {
        const leaders = new Set(momentsOf(round, hearing).flatMap(({ claimants }) => claimants));
        return happened(
          inOlderTerm(round).filter(({ voter }) => leaders.has(voter)),
          hearing,
        );
      }),
  ],
  "candidates that are ignored": [
    /Unlike in Figure 2, etcd ignores candidates while it has a leader\./,
    (_, hearing) =>
      inFailedRound(hearing, (round) =>
        holds(momentsOf(round, hearing).some(({ claimants }) => claimants.length > 0)),
      ),
  ],
  "split votes": [
    /The votes(?: of term (?<term>\d+))? were split: nobody got (?<needed>\d+)\./,
    ({ term, needed }, hearing) =>
      inFailedRound(hearing, (round) => {
        if (round.term !== Number(term ?? round.term)) return "false";
        return worstOf(hadRivals(round, hearing), isMajority(Number(needed), round, hearing));
      }),
  ],
  silence: [
    new RegExp(`No answer came in time from ${VOTERS}\\.`),
    ({ voters }, hearing) =>
      inFailedRound(hearing, (round) =>
        forVoters(voters!, hearing, (voter) =>
          answersOf(round, voter).length === 0
            ? "right"
            : wasAbsent("silent", voter, round, hearing),
        ),
      ),
  ],
};

/** With “had”, it is about the member's last lead, however long ago. */
function steppedDown({ who, had }: Parts, told: Partial<Telling>, hearing: Hearing): Mark {
  const { trial, now, settledAt } = hearing;
  const since = settledAt - FRESH_MS;
  const lingers = momentsIn(trial, since, now).some(({ lingering }) => lingering?.includes(who!));
  const ended = [...trial.rounds.values()]
    .filter(({ win }) => win?.member === who && (win?.at ?? Infinity) <= now)
    .toSorted((a, b) => b.term - a.term)
    .filter(({ win }, age) => ((had || lingers) && age < 2) || win!.until >= since);
  return bestOf(ended.map((round) => wasTold(round, told, hearing)));
}

/** The best mark of a recent round that nobody wins, or at least not `loser`. A pre-vote has no winner. */
function inFailedRound(hearing: Hearing, judge: (round: Round) => Mark, loser?: string): Mark {
  const { trial, now, settledAt } = hearing;
  const lastOf = (round: Round): number => spanOf(round, now)[1];
  const recent = [trial.rounds, trial.preVotes].flatMap((rounds) =>
    [...rounds.values()]
      .filter((round) => lastOf(round) > -Infinity)
      .toSorted((a, b) => lastOf(b) - lastOf(a))
      .filter((round, age) => age < RECENT_ROUNDS || lastOf(round) >= settledAt - FRESH_MS),
  );
  return bestOf(
    recent.filter(({ win }) => !win || (loser ?? win.member) !== win.member).map(judge),
  );
}

function fellShort(round: Round, { who, count, needed }: Parts, hearing: Hearing): Mark {
  const got = isExactly(Number(count), tallyOf(who!, round, hearing));
  return worstOf(got, isMajority(Number(needed), round, hearing));
}

/** Outside a pre-vote, a voter that answers in another term has refused without comparing logs. */
function afterComparingLogs(round: Round, { trial }: Hearing): Round["refusals"] {
  const isPreVote = trial.preVotes.get(round.term) === round;
  return round.refusals.filter(({ voterTerm }) => isPreVote || voterTerm === round.term);
}

function inOlderTerm({ term, refusals }: Round): Round["refusals"] {
  return refusals.filter(({ voterTerm }) => voterTerm < term);
}

/** A follower of pfsd that waits for its timeout stays in its own term. */
function refusedIn(round: Round, parts: Parts, hearing: Hearing): Mark {
  return refused(parts.waits ? inOlderTerm(round) : round.refusals, parts, hearing);
}
