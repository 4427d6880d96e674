/** Decides from rounds of noisy measurements whether we are slower than another commit. */

/** What one round cost each side. The two are measured one right after the other. */
export type Pair = readonly [ours: number, theirs: number];

export interface Slowdown {
  /** Our cost over theirs: the geometric mean of the rounds. */
  readonly ratio: number;
  /** Bounds on the true ratio, each with a confidence of 99 %. */
  readonly least: number;
  readonly most: number;
  readonly verdict: "ok" | "slower" | "unclear" | "not measured";
}

const ALLOWED = 1.1;
/** To fail, the true ratio must also be surely above the first; to pass, below the second. */
const SURELY = { above: 1.05, below: 1.25 };
/** So that a cost of zero, or a delay without end, still counts as a number. */
const LARGEST_RATIO = 10;
/** With fewer, the rounds agree by chance too often. */
const LEAST_ROUNDS = 4;
/** The 99th percentile of Student's t, for two rounds and more. */
const STUDENT_T = [
  31.82, 6.96, 4.54, 3.75, 3.36, 3.14, 3, 2.9, 2.82, 2.76, 2.72, 2.68, 2.65, 2.62, 2.6, 2.58, 2.57,
  2.55, 2.54,
];
export const MOST_ROUNDS = STUDENT_T.length + 1;

function logRatio([ours, theirs]: Pair): number {
  if (ours === theirs) return 0;
  return Math.log(Math.min(LARGEST_RATIO, Math.max(1 / LARGEST_RATIO, ours / theirs)));
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

export function slowdownOf(pairs: readonly Pair[]): Slowdown {
  const rounds = pairs.length;
  const logs = pairs.map(logRatio);
  const mean = sum(logs) / rounds;
  const variance = sum(logs.map((log) => (log - mean) ** 2)) / (rounds - 1);
  const t = STUDENT_T[rounds - 2];
  const margin = t === undefined ? Infinity : t * Math.sqrt(variance / rounds);
  const ratio = Math.exp(mean);
  const range = { ratio, least: Math.exp(mean - margin), most: Math.exp(mean + margin) };
  if (Number.isNaN(ratio)) return { ...range, verdict: "not measured" };
  if (rounds < LEAST_ROUNDS) return { ...range, verdict: "unclear" };
  if (ratio > ALLOWED && range.least > SURELY.above) return { ...range, verdict: "slower" };
  if (ratio <= ALLOWED && range.most < SURELY.below) return { ...range, verdict: "ok" };

  return { ...range, verdict: "unclear" };
}
