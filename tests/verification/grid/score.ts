/** The counts of a run of the grid, their limits, and the file in which they are committed. */
import type { Total } from "../faults/score-file.ts";
import { type Figure, atLeast, atMost, NONE } from "../limits.ts";
import type { Answer, Mistake, Outcome } from "./oracle.ts";

type Tally = Readonly<Record<Mistake["mark"] | Answer, number>>;

/** Each limit is a twentieth below a rate that was once reached with the usual habits. */
const ANSWERS: Readonly<Record<Answer, { readonly what: string; readonly percent: number }>> = {
  healthy: { what: "sound clusters that are called healthy", percent: 32.1 },
  faulty: { what: "faulty clusters that exit with 4", percent: 66.9 },
  timed: { what: "watched outages with traffic that get their length", percent: 39.5 },
  bounded: { what: "those without traffic that get a lower bound", percent: 63 },
};

export const COMMITTED_SCORE = {
  file: new URL("score.json", import.meta.url),
  totals: (["false", "mute", "healthy", "faulty", "timed", "bounded"] as const).map(
    (name): Total<Tally> => ({
      name,
      isMoreBetter: name in ANSWERS,
      of: (tallies) => tallies.reduce((sum, tally) => sum + tally[name], 0),
    }),
  ),
};

/** A scene counts once, by its worst mistake. */
export function tallyOf(outcomes: readonly Outcome[]): Tally {
  const marked = (mark: Mistake["mark"]): number =>
    outcomes.filter(({ mistakes }) => mistakes[0]?.mark === mark).length;
  const given = (answer: Answer): number =>
    outcomes.filter(({ answers }) => answers[answer]).length;

  return {
    false: marked("false"),
    mute: marked("mute"),
    healthy: given("healthy"),
    faulty: given("faulty"),
    timed: given("timed"),
    bounded: given("bounded"),
  };
}

/** Only a whole grid of the usual habits is sure to allow the right answers that have a limit. */
export function figuresOf(outcomes: readonly Outcome[], isUsualGrid: boolean): readonly Figure[] {
  const tally = tallyOf(outcomes);
  const whole = outcomes.length;
  const answered = (Object.keys(ANSWERS) as Answer[]).map((answer) => ({
    what: ANSWERS[answer].what,
    part: tally[answer],
    whole: outcomes.filter(({ answers }) => answers[answer] !== undefined).length,
    ...(isUsualGrid && { limit: atLeast(ANSWERS[answer].percent) }),
  }));

  return [
    { what: "false scenes", part: tally.false, whole, limit: atMost(1), aim: NONE },
    { what: "mute scenes", part: tally.mute, whole, limit: atMost(1), aim: NONE },
    ...answered,
  ];
}
