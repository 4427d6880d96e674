/** Collects what a benchmark measures, with the aim or the limit that it states. */
import { whole } from "./table.ts";

export type Target = readonly [sign: "<" | "≤" | "≥", bound: number];

/** What is compared with another commit. */
export interface Timing {
  readonly value: number;
  readonly unit: string;
  /** Whether more is better. */
  readonly isRate: boolean;
}

interface Measured {
  readonly what: string;
  readonly figure: string;
  readonly ratio: string;
  /** What is judged: the ratio if there is one, or else the figure. Absent without a peer. */
  readonly value?: number;
  readonly aim?: Target | undefined;
  /** It checks that the benchmark did what it should, and gets a row only if it fails. */
  readonly isSelfCheck?: boolean;
}

/** Each row is guarded: a timing by another commit, and an amount by its limit. */
export type Result =
  | (Measured & { readonly timing: Timing; readonly limit?: never })
  | (Measured & { readonly limit: Target; readonly timing?: never });

/** Commits are compared by `cpuMs` if it is given, because a busy machine changes it least. */
export type Figure = readonly [value: number, unit: string, cpuMs?: number];
/** A peer or a bare limit, measured in the same run and in the figure's unit. */
export type Peer = readonly [value: number, name: string];

/** Everything that this process has measured. */
export const results: Result[] = [];

export function formatNumber(value: number): string {
  return value >= 100 ? whole(value) : String(Number(value.toPrecision(3)));
}

/** Without an aim, the unit tells the direction: "frames/s" is a rate, and "ms/s" is a cost. */
function timingOf([value, unit, cpuMs]: Figure, aim?: Target): Timing {
  if (cpuMs !== undefined) return { value: cpuMs, unit: "processor ms", isRate: false };
  const isRate = aim === undefined ? /^(?![mµ]?s\b).*\/s\b/.test(unit) : aim[0] === "≥";
  return { value, unit, isRate };
}

function formatFigure([value, unit]: Figure): string {
  return `${formatNumber(value)} ${unit}`;
}

export function judgeRatio(what: string, ours: Figure, [peer, name]: Peer, aim?: Target): void {
  const value = ours[0] / peer;
  const ratio = `${formatNumber(value)} × ${name}`;

  results.push({
    what,
    figure: formatFigure(ours),
    ratio,
    value,
    aim,
    timing: timingOf(ours, aim),
  });
}

/** For a timing whose peer was not measured. */
export function judgeAlone(what: string, ours: Figure, reason = ""): void {
  results.push({ what, figure: formatFigure(ours), ratio: reason, timing: timingOf(ours) });
}

/** For a delay that a person notices, however fast the machine is. */
export function judgeDelay(what: string, ms: number, aimMs: number): void {
  const ours: Figure = [ms, "ms"];
  const timing = timingOf(ours);

  results.push({
    what,
    figure: formatFigure(ours),
    ratio: "",
    value: ms,
    aim: ["≤", aimMs],
    timing,
  });
}

/** For sizes, memory and counts, which don't depend on the speed of the machine. */
export function judgeAmount(what: string, ours: Figure, limit: Target): void {
  results.push({ what, figure: formatFigure(ours), ratio: "", value: ours[0], limit });
}

export function judgeChecks(what: string, checks: readonly boolean[]): void {
  const value = checks.filter((holds) => !holds).length;
  const figure = formatFigure([value, "failed checks"]);
  results.push({ what, figure, ratio: "", value, limit: ["≤", 0], isSelfCheck: true });
}
