/** Collects the problems that a source reports, and says which of them last at an instant. */
import type { Instant, JsonObject } from "../../base/index.ts";
import {
  type Message,
  type Problem,
  type ReportedProblem,
  readProblem,
  shiftProblem,
  type StateMessage,
} from "../protocol/index.ts";
import { Reports } from "./explanations.ts";

/** The same time of a source may give two instants that differ by so much. */
const EXACT_MS = 0.01;
/** Two messages may differ by so much in how long they travel. */
const JITTER_MS = 1_000;

export class Problems extends Reports<ReportedProblem> {
  protected readonly field = "problems";
  /** The source's Unix time at the instant 0. */
  clockStart = 0;
  #lastTs = -Infinity;
  #lasting: readonly ReportedProblem[] = [];

  override add(message: Message, at: Instant): void {
    const { type, ts } = message;
    if (type === "event" || ts === undefined) return;
    // A recording that is played in a loop has begun again.
    const isRewound = ts < this.#lastTs && ts - at < this.clockStart - JITTER_MS;
    if (type === "state" && isRewound) this.cutOff(at, ts - this.clockStart);
    this.#lastTs = ts;
    this.clockStart = ts - at;
    super.add(message, at);
  }

  /** By their beginnings. The same list as the last time, if it has the same problems. */
  lastingAt(at: Instant): readonly ReportedProblem[] {
    this.#lasting = lastingAmong(this.list, at, this.#lasting);
    return this.#lasting;
  }

  /** Nobody will report the end of what lasts now. A new connection repeats what still does. */
  cutOff(at: Instant, beganAfter = -Infinity): void {
    for (const problem of this.list) {
      const { from, until } = problem;
      if (until === undefined && from > beganAfter && from <= at + EXACT_MS)
        this.put({ ...problem, until: Math.max(at, from), cutOff: true });
    }
  }

  protected read(json: JsonObject, ts: number, at: Instant): Problem | undefined {
    const read = readProblem(json);
    if (read === undefined) return undefined;
    // In two steps, because the sum of a Unix time and an instant is not exact.
    const problem = shiftProblem(shiftProblem(read, -ts), at);
    // Its card is found by its beginning, which must not move each time it is repeated.
    const from = this.get(read.id)?.from ?? Infinity;
    const isRepeated = Math.abs(from - problem.from) < JITTER_MS;
    return isRepeated && from <= (problem.until ?? at) ? { ...problem, from } : problem;
  }

  protected beginOf({ from }: Problem): number {
    return from;
  }
}

/** The problems that last at that instant. Returns `last` if it has the same ones. */
export function lastingAmong(
  problems: readonly ReportedProblem[],
  at: Instant,
  last: readonly ReportedProblem[] = [],
): readonly ReportedProblem[] {
  const lasting = problems.filter(
    ({ from, until = Infinity, cutOff }) =>
      from <= at + EXACT_MS && (cutOff ? at <= until : at + EXACT_MS < until),
  );
  const isSame = lasting.length === last.length && lasting.every((each, i) => each === last[i]);
  return isSame ? last : lasting;
}

/**
 * Repeats problems for a reader that starts mid-stream: a late viewer, or the next file. What a
 * `state` at the instant `at` has to carry: the problems from `since` to `to`. An end after `to` is
 * left out. Empty without any.
 */
export function carriedProblems(
  source: Problems | undefined,
  at: Instant,
  { since = at, to = at }: { readonly since?: number; readonly to?: number } = {},
): Pick<StateMessage, "ts" | "problems"> {
  if (source === undefined) return {};
  const { list, clockStart } = source;
  const problems = list
    .filter(({ from, until = Infinity, cutOff }) => from <= to && until >= (cutOff ? at : since))
    .map(({ cutOff, until, ...problem }) => {
      const hasEnded = until !== undefined && until <= to && cutOff !== true;
      return shiftProblem({ ...problem, ...(hasEnded && { until }) }, clockStart);
    });
  return problems.length === 0 ? {} : { ts: at + clockStart, problems };
}
