/** What really happened in the elections of a run. It is read from the members, and from no stream. */
import { entryOf } from "#viewer/core/base/index.ts";
import type { TrueMoment } from "../faults/lectures/true-past.ts";
import type { Stream } from "../laws/stream.ts";

export interface Fact {
  /** The earliest time at which it may have happened. */
  readonly at: number;
  /** Set if a recording's truth only allows it. A claim that rests on it is not judged. */
  readonly isGuess?: boolean;
}

/** A candidate's own vote is one too. */
export interface Vote extends Fact {
  readonly voter: string;
  readonly candidate: string;
  /** Whether it reached the candidate while that stood. Only the simulator knows. */
  readonly isCounted?: boolean;
}

export interface Refusal extends Vote {
  readonly voterTerm: number;
  readonly hasNewerLog?: boolean | undefined;
}

/** The first message that told a leader of a newer term. */
export interface Telling extends Fact {
  readonly by: string;
  readonly how: "answers" | "asks" | "leads";
  readonly newTerm: number;
}

export interface Round {
  readonly term: number;
  readonly votes: Vote[];
  readonly refusals: Refusal[];
  /** `until` is when the winner crashed, or gave up its role. */
  win?: { readonly member: string; readonly at: number; readonly until: number };
  readonly tellings: Telling[];
}

export class Rounds extends Map<number, Round> {
  of(term: number): Round {
    return entryOf(this, term, () => ({ term, votes: [], refusals: [], tellings: [] }));
  }
}

export interface Trial {
  readonly stream: Stream;
  readonly rounds: Rounds;
  /** By the term that the candidate wants to lead. */
  readonly preVotes: Rounds;
  /** One for every 100 ms. */
  readonly moments: readonly TrueMoment[];
  /** When each leader told its successor to stand. */
  readonly handovers: readonly { readonly member: string; readonly at: number }[];
  /** How long the source may take to show a change. */
  readonly delayMs: number;
  /** The exporter lists a member as inactive whenever it misses it, so “down” says no more. */
  readonly isDownVague: boolean;
}

export const MOMENT_MS = 100;

export function candidaciesIn({ votes }: Round): readonly Vote[] {
  return votes.filter(({ voter, candidate }) => voter === candidate);
}

/** From the round's first candidacy to its last one by `now`. It is empty before the first. */
export function spanOf(round: Round, now: number): readonly [from: number, until: number] {
  const times = candidaciesIn(round).map(({ at }) => at);
  return [Math.min(...times), Math.max(...times.filter((at) => at <= now))];
}

/** The moments of that time, with the one before and the one after it. */
export function momentsIn({ moments }: Trial, from: number, until: number): readonly TrueMoment[] {
  return moments.filter(({ at }) => at > from - MOMENT_MS && at < until + MOMENT_MS);
}

/** A line for each term, to read beside what the page said. */
export function describeTruth({ rounds }: Trial): string {
  const time = (at: number): string => (at / 1_000).toFixed(3);
  const sure = <Each extends Fact>(facts: readonly Each[]) =>
    facts.filter(({ isGuess }) => !isGuess);

  const lines = [...rounds.values()]
    .toSorted((a, b) => a.term - b.term)
    .map(({ term, votes, refusals, win, tellings }) => {
      const facts = [
        ...sure(votes).map((each) => `${time(each.at)} ${each.voter} for ${each.candidate}`),
        ...sure(refusals).map((each) => `${time(each.at)} ${each.voter} refuses ${each.candidate}`),
        ...(win ? [`${win.member} leads from ${time(win.at)} until ${time(win.until)}`] : []),
        ...sure(tellings).map(({ by, how, newTerm }) => `${by} ${how} in term ${newTerm}`),
      ];
      return `True term ${term}: ${facts.join(", ")}`;
    });
  return lines.join("\n");
}
