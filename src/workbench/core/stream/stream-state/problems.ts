/**
 * Collects the problems that a source attaches to its messages, such as a full disk, and says which
 * of them *last* (are ongoing) at an instant. The source dates them in Unix time, and they are
 * stored as instants of the session.
 */
import type { Instant, JsonObject } from "#viewer/core/base/index.ts";
import {
  type Message,
  type Problem,
  type ReportedProblem,
  readProblem,
  shiftProblem,
  type StateMessage,
  EXACT_MS,
  JITTER_MS,
} from "#viewer/core/protocol/index.ts";
import { Reports } from "./explanations.ts";

export class Problems extends Reports<ReportedProblem> {
  protected readonly field = "problems";
  /** The source's Unix time at the instant 0. */
  clockStart = 0;
  #lastTs = -Infinity;
  #ongoing: readonly ReportedProblem[] = [];

  override add(message: Message, at: Instant): void {
    const { type, ts } = message;
    if (type === "event" || ts === undefined) return;
    // A looping recording has started again if its `ts` jumps back by more than network delay
    // explains. Problems that began after the new `ts` have not happened yet, so end them.
    const isRewound = ts < this.#lastTs && ts - at < this.clockStart - JITTER_MS;
    if (type === "state" && isRewound) this.cutOff(at, ts - this.clockStart);
    this.#lastTs = ts;
    this.clockStart = ts - at;
    super.add(message, at);
  }

  /**
   * The problems that last at `at`, oldest first. It returns the same array while they don't
   * change.
   */
  ongoingAt(at: Instant): readonly ReportedProblem[] {
    this.#ongoing = ongoingAmong(this.list, at, this.#ongoing);
    return this.#ongoing;
  }

  /**
   * Ends the open problems at `at`, and marks them `cutOff`, because nobody will report their real
   * end. A new connection reports again those that are still ongoing. With `beganAfter`, problems
   * that began up to that instant stay open.
   */
  cutOff(at: Instant, beganAfter = -Infinity): void {
    for (const problem of this.list) {
      const { from, until } = problem;
      if (until === undefined && from > beganAfter && from <= at + EXACT_MS) {
        this.put({ ...problem, until: Math.max(at, from), cutOff: true });
      }
    }
  }

  protected read(json: JsonObject, ts: number, at: Instant): Problem | undefined {
    const read = readProblem(json);
    if (read === undefined) return undefined;
    // Shift in two steps, because adding an instant to a large Unix time would lose precision.
    const problem = shiftProblem(shiftProblem(read, -ts), at);
    // Keep the first `from` of a repeated problem, because the page identifies its card by that
    // time.
    const from = this.get(read.id)?.from ?? Infinity;
    const isRepeated = Math.abs(from - problem.from) < JITTER_MS;
    return isRepeated && from <= (problem.until ?? at) ? { ...problem, from } : problem;
  }

  protected beginOf({ from }: Problem): number {
    return from;
  }
}

/**
 * The problems that are ongoing at `at`, allowing `EXACT_MS` for rounding. Returns `previous` if it
 * has the same ones.
 */
export function ongoingAmong(
  problems: readonly ReportedProblem[],
  at: Instant,
  previous: readonly ReportedProblem[] = [],
): readonly ReportedProblem[] {
  const ongoing = problems.filter(
    ({ from, until = Infinity, cutOff }) =>
      from <= at + EXACT_MS && (cutOff ? at <= until : at + EXACT_MS < until),
  );
  const isSame =
    ongoing.length === previous.length && ongoing.every((each, i) => each === previous[i]);
  return isSame ? previous : ongoing;
}

/**
 * Returns the `ts` and `problems` fields for a `state` at `at`, so that a reader who starts there,
 * such as a late viewer, learns of earlier problems. It includes those that lasted at some time
 * from `since` to `to`, and omits an end after `to`. Without problems, the result is empty.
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
