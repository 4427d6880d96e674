/**
 * Notices a log whose lines are not in the order in which they were written: `sort` was used, or
 * a store has returned them stream by stream. A step back in time is no clock jump there.
 */
import type { CandidateLine } from "../message-finder.ts";
import type { UnwrappedLine } from "../wrappers/unwrap.ts";
import { TextOrder } from "./text-order.ts";
import { TiedChanges, tellsState } from "./ties.ts";
import { TimeSteps } from "./time-steps.ts";

export class LineOrder {
  readonly texts = new TextOrder();
  readonly steps = new TimeSteps(this.texts);
  /** It begins with its newest line, and its lines come from its end. */
  isTurned = false;
  /** It is newest first, or two excerpts, and its lines come from its beginning. */
  mayBeNewestFirst = false;
  readonly #ties = new TiedChanges();
  #text: string | undefined;
  /** A change of state has no time, or only whole seconds. */
  #hasLooseChange = false;

  /** Some member's last change of state is among lines that may have been swapped. */
  get decidesState(): boolean {
    // The levels no longer say how their lines took turns within a second, or where a banner was.
    if (this.steps.isByLevel && this.#hasLooseChange) return true;
    return (this.finding === "sorted" || this.finding === "alphabetical") && this.#ties.decideState;
  }

  /** What the answer must say. */
  get finding(): "sorted" | "alphabetical" | "unordered" | "newest" | "unclear" | undefined {
    const { texts, steps } = this;
    if (texts.isSorted) return "sorted";
    const hasTies = this.#ties.count > 0;
    // A few lines are often in alphabetical order by chance.
    const matters = this.#ties.isOpen || texts.hasTiesAround || (hasTies && steps.isLong);
    if (matters && texts.mayRun(steps.isNewestFirst ? "down" : "up")) return "alphabetical";
    if (steps.isUnordered && !steps.isSlight) return "unordered";
    // A store may keep the order of ties, or turn it with the rest.
    const isOpen = this.isTurned && steps.isOfStore && hasTies;
    if (this.mayBeNewestFirst) return "unclear";
    return isOpen || (steps.isNewestFirst && steps.isLong) ? "newest" : undefined;
  }

  /** Takes the lines with a system's words. */
  add(text: string, line: UnwrappedLine): void {
    const before = this.#text;
    this.#text = text;
    if (before !== undefined) this.texts.add(before, text);
    this.steps.add(before ?? "", text, line);
  }

  /** Takes those of them that have said anything. */
  use(candidate: CandidateLine): void {
    const { line, found } = candidate;
    if (!this.#hasLooseChange && (line.time?.precisionMs ?? Infinity) >= 1_000)
      this.#hasLooseChange = found?.facts?.some(({ fact }) => tellsState(fact)) === true;
    if (this.texts.isPossible || this.isTurned) this.#ties.add(candidate, this.isTurned);
  }
}
