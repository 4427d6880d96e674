/** What the cells of the table can say, and when that is true. */
import {
  type Absence,
  type Claims,
  type Hearing,
  type Mark,
  answersOf,
  countIn,
  forNewerLog,
  happened,
  holds,
  isAtLeast,
  leads,
  voted,
  votesOf,
  wasAbsent,
  won,
  worstOf,
} from "./hearing.ts";
import type { Round, Vote } from "./truth.ts";

export interface Cell {
  readonly member: string;
  readonly look: string;
  /** A folded column has several. */
  readonly rounds: readonly [Round, ...Round[]];
  readonly hearing: Hearing;
}

const ABSENCE = "(?<how>down|frozen|silent|cut off)";
const TIMES = String.raw`(?<times>once|twice|\d+ times)`;

export const CELLS: Claims<Cell> = {
  "no word": [/^\??$/, () => "unknown"],
  "for itself": [
    /^for itself$/,
    (_, { member, look, rounds: [round], hearing }) =>
      worstOf(
        voted(member, member, round, hearing),
        look === "won" ? won(member, round, hearing) : "right",
      ),
  ],
  "for another": [
    /^for (?<whom>\S+)$/,
    ({ whom }, { member, rounds: [round], hearing }) => voted(member, whom!, round, hearing),
  ],
  "a lost vote": [
    /^lost, for (?<whom>\S+)$/,
    ({ whom }, { member, rounds: [round], hearing }) =>
      worstOf(
        voted(member, whom!, round, hearing),
        holds(!votesOf(round, member, whom).some(({ isCounted }) => isCounted)),
      ),
  ],
  led: [/^led$/, (_, { member, rounds: [round], hearing }) => won(member, round, hearing)],
  leads: [/^leads$/, (_, { member, rounds: [round], hearing }) => leads(member, round, hearing)],
  "refused, in another term": [
    /^refused (?<when>still|now) in term (?<term>\d+)$/,
    ({ when, term }, { member, rounds: [round], hearing }) => {
      const own = refusalsOf(round, member).filter(({ voterTerm }) => voterTerm === Number(term));
      const order = Math.sign(Number(term) - round.term);
      return worstOf(happened(own, hearing), holds(order === (when === "now" ? 1 : -1)));
    },
  ],
  "refused, for its log": [
    /^refused has a newer log$/,
    (_, { member, rounds: [round], hearing }) =>
      happened(forNewerLog(refusalsOf(round, member)), hearing),
  ],
  refused: [
    /^refused(?: (?<whom>\S+\d))?$/,
    ({ whom }, { member, rounds: [round], hearing }) =>
      happened(
        refusalsOf(round, member).filter(({ candidate }) => candidate === (whom ?? candidate)),
        hearing,
      ),
  ],
  "a quoted answer": [
    /^“(?<word>.+)” to (?<whom>.+)$/,
    ({ word, whom }, { member, rounds: [round], hearing }) => {
      const answered = (name: string): Mark =>
        happened(
          answersOf(round, member).filter(({ candidate }) => candidate === name),
          hearing,
        );
      return worstOf(holds(!/pre.?vote/i.test(word!)), ...whom!.split(", ").map(answered));
    },
  ],
  absent: [
    new RegExp(`^${ABSENCE}$`),
    ({ how }, { member, rounds, hearing }) => {
      const marks = rounds.map((round) => wasAbsent(how as Absence, member, round, hearing));
      return worstOf(...marks);
    },
  ],
  "folded: absent": [
    new RegExp(`^${ABSENCE} ${TIMES}$`),
    ({ how, times }, { member, rounds, hearing }) => {
      const marks = rounds.map((round) => wasAbsent(how as Absence, member, round, hearing));
      const sure = marks.filter((mark) => mark === "right").length;
      const possible = marks.filter((mark) => mark !== "false").length;
      return isAtLeast(numberOf(times!), { sure, possible, settled: 0 });
    },
  ],
  "folded: took part": [
    new RegExp(`^(?<did>stood|voted|refused|“.+”) ${TIMES}$`),
    ({ did, times }, { member, rounds, hearing }) => {
      const factsIn = (round: Round): readonly Vote[] => {
        if (did === "stood") return votesOf(round, member, member);
        if (did === "refused") return refusalsOf(round, member);
        if (did !== "voted") return answersOf(round, member);
        return votesOf(round, member).filter(({ candidate }) => candidate !== member);
      };
      return isAtLeast(numberOf(times!), countIn(rounds.map(factsIn), hearing));
    },
  ],
};

function refusalsOf({ refusals }: Round, member: string): Round["refusals"] {
  return refusals.filter(({ voter }) => voter === member);
}

export function numberOf(times: string): number {
  return ["once", "twice"].indexOf(times) + 1 || Number.parseInt(times);
}
