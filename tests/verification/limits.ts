/**
 * Holds the figures of a long check against limits and aims. A *limit* guards against regressions,
 * and fails the check if it is broken. An *aim* is what we would like to reach, and is only reported.
 */

export interface Figure {
  readonly what: string;
  /** It is `part` of `whole`, and is not measured if the run has no such whole. */
  readonly part: number;
  readonly whole: number;
  readonly limit?: Bound;
  readonly aim?: Bound;
}

interface Bound {
  readonly text: string;
  holds(part: number, whole: number): boolean;
}

export const NONE: Bound = { text: "0", holds: (part) => part === 0 };

/** In percent, unless `per` gives another whole. */
export function atMost(most: number, per = 100): Bound {
  const text = `at most ${most} ${per === 100 ? "%" : `in ${per}`}`;
  return { text, holds: (part, whole) => (per * part) / whole <= most };
}

export function atLeast(percent: number): Bound {
  return { text: `at least ${percent} %`, holds: (part, whole) => 100 * part >= percent * whole };
}

export function breaksLimit({ part, whole, limit }: Figure): boolean {
  return whole > 0 && limit?.holds(part, whole) === false;
}

export function missesAim({ part, whole, aim }: Figure): boolean {
  return whole > 0 && aim?.holds(part, whole) === false;
}

export function figureText(figure: Figure): string {
  const { what, part, whole, limit, aim } = figure;
  const percent = ((100 * part) / whole).toFixed(2);
  const found = whole === 0 ? "not measured" : `${part} in ${whole} (${percent} %)`;
  const bounds = [
    limit && `limit: ${limit.text}${breaksLimit(figure) ? ", BROKEN" : ""}`,
    aim && `aim: ${aim.text}${missesAim(figure) ? ", missed" : ""}`,
  ];
  return `${what.padEnd(56)}${found.padEnd(26)}${bounds.filter(Boolean).join("; ")}`;
}

export function printFigures(figures: readonly Figure[]): void {
  console.log(["", ...figures.map(figureText)].join("\n"));
}
