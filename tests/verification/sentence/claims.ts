/** Reads the words of the sentence as a viewer does, and says when each claim in them is true. */
import { winSource } from "../../support/core/wins.ts";

/** What is true at one instant. Members go by their names. */
export interface Moment {
  readonly at: number;
  readonly members: readonly string[];
  /** The numbers of voters that members count. They differ while a change is on its way. */
  readonly voterCounts: readonly number[];
  readonly running: readonly string[];
  /** The members that are down, frozen or behind a cut. */
  readonly away: readonly string[];
  /** The members that have been away, now or earlier. */
  readonly everAway: readonly string[];
  readonly claimants: readonly string[];
  /** The claimants whose term is behind that of another claimant. */
  readonly replaced?: readonly string[];
  readonly canCommit: boolean;
  readonly candidates: readonly string[];
  /** There has been a cut, and all members that run reach each other again, if only through others. */
  readonly isHealed?: boolean;
  /** The members that run, and that a leader's heartbeats don't reach. */
  readonly unreached?: readonly string[];
  /** The members that get heartbeats, and answer none. Known only where the stream shows arrivals. */
  readonly hanging?: readonly string[];
  /** Known only of written streams. */
  readonly answers?: {
    /** The voters that owe a candidate an answer to its last request, or owed one and said nothing since. */
    readonly silent: readonly string[];
    /** Each is a voter and a candidate, to which its last answer was no. */
    readonly refusals: readonly string[];
  };
}

type Words = Readonly<Record<string, string>>;

interface Claim {
  readonly words: RegExp;
  holds(moment: Moment, words: Words): boolean;
}

const NAME = String.raw`n\d+`;
/** Names, or a number of members that is too large to name them. */
const WHO = String.raw`(?<who>(?:${NAME}(?:, | and ))*${NAME}|\d+ (?:nodes|members|voters))`;

function about(predicate: string): RegExp {
  return new RegExp(`(?:^|[.:] )${WHO} ${predicate}`, "g");
}

/** Whether all who are named are in the list, or it has as many as are counted. */
function areIn(list: readonly string[], { who = "" }: Words): boolean {
  if (/^\d/.test(who)) return list.length >= Number.parseInt(who, 10);
  return namesIn(who).every((name) => list.includes(name));
}

function namesIn(who = ""): readonly string[] {
  return who.match(new RegExp(NAME, "g")) ?? [];
}

function isMajority({ voterCounts }: Moment, { needed, voters }: Words): boolean {
  return voterCounts.some(
    (count) => Math.floor(count / 2) + 1 === Number(needed) && count === Number(voters ?? count),
  );
}

function haveRefused({ answers }: Moment, { who, candidate }: Words): boolean {
  return (
    !answers || namesIn(who).every((voter) => answers.refusals.includes(`${voter} ${candidate}`))
  );
}

export const CLAIMS: Readonly<Record<string, Claim>> = {
  leads: {
    words: new RegExp(
      `(?:^|[.:] )${WHO}(?: leads|${winSource("")}|${winSource("", { shownBy: "sight" })})`,
      "g",
    ),
    holds: ({ claimants }, words) => areIn(claimants, words),
  },
  "newer leader": {
    words: about("is the newer,"),
    holds: ({ claimants, replaced = [] }, words) =>
      areIn(claimants, words) && !areIn(replaced, words),
  },
  "gave up": {
    words: about("no longer claims to lead"),
    holds: ({ claimants }, words) => !areIn(claimants, words),
  },
  "no leader": {
    words: /No (?:leader|winner yet|majority)/g,
    holds: ({ canCommit }) => !canCommit,
  },
  down: {
    words: about("(?:is|are) (?:down|unreachable|cut off)"),
    holds: ({ away }, words) => areIn(away, words),
  },
  unreached: {
    words: new RegExp(`[Nn]o heartbeat reaches (?<who>(?:${NAME}(?:, | or ))*${NAME})`, "g"),
    holds: ({ unreached = [] }, words) => areIn(unreached, words),
  },
  "not answering": {
    words: about("(?:is|are) not answering the leader"),
    holds: ({ hanging }, words) => !hanging || areIn(hanging, words),
  },
  back: {
    words: about("(?:is|are) back"),
    holds: ({ running, everAway }, words) => areIn(running, words) && areIn(everAway, words),
  },
  joined: {
    words: about("joined the cluster"),
    holds: ({ members }, words) => areIn(members, words),
  },
  left: {
    words: about("left the cluster"),
    holds: ({ members }, { who }) => namesIn(who).every((name) => !members.includes(name)),
  },
  "new majority": { words: /majority is now (?<needed>\d+) of (?<voters>\d+)/g, holds: isMajority },
  "votes needed": { words: /(?:needs?|a majority takes) (?<needed>\d+)/g, holds: isMajority },
  "too few": {
    words: /(?:With \d+|Only \d+) of (?<voters>\d+) voters/g,
    holds: ({ voterCounts, canCommit }, { voters }) =>
      !canCommit && voterCounts.includes(Number(voters)),
  },
  asking: {
    words: about("(?:is|are) (?:asking for votes|trying to be elected|not elected)"),
    holds: ({ candidates }, words) => areIn(candidates, words),
  },
  healed: { words: /The cut has healed/g, holds: ({ isHealed = false }) => isHealed },
  "voting again": { words: /A candidate needs/g, holds: ({ candidates }) => candidates.length > 0 },
  "no answer": {
    words: new RegExp(`No answer came in time from ${WHO}`, "g"),
    holds: ({ answers }, words) => !answers || areIn(answers.silent, words),
  },
  refused: { words: about(`refused to vote for (?<candidate>${NAME})`), holds: haveRefused },
  "too few votes": {
    words: new RegExp(
      String.raw`(?<candidate>${NAME}) got (?<votes>\d+) of the (?<needed>\d+) votes needed: ${WHO} refused`,
      "g",
    ),
    holds: (moment, words) =>
      haveRefused(moment, words) &&
      isMajority(moment, words) &&
      Number(words["votes"]) < Number(words["needed"]),
  },
  "split votes": { words: /were split: nobody got (?<needed>\d+)/g, holds: isMajority },
};
