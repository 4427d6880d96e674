/** Watches a stream as the page does, and lists every replay that the page then offers. */
import { instant } from "#viewer/core/base/index.ts";
import { type Stop, StopFinder, isSameWin } from "#workbench/app/clicker/stops.ts";
import { replayOf, requestReplayOf, sessionElections } from "#workbench/app/slow-motion/index.ts";
import { returnReplayOf, writeReplayOf } from "#workbench/app/slow-motion/writes.ts";
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import type { Replay } from "#workbench/core/history/tell/election-replay/index.ts";
import { fakePage } from "../../support/app/fake-session.ts";
import type { Entry } from "./screen.ts";

/** How often the page looks for something to offer. */
export const LOOK_MS = 500;

export interface Offer {
  readonly kind: string;
  readonly replay: Replay;
  /** The clicker opens it by itself. The others need a click on a card, a cell or Unfold. */
  readonly isStop: boolean;
}

export class Watcher {
  readonly page = fakePage(undefined, 65_536);
  readonly #stops: Stop[] = [];
  readonly #entries = new Map<string, Entry>();
  readonly #returns = new Set<number>();
  #finder: StopFinder | undefined;

  look(ms: number): void {
    const { live, advance: show } = this.page;
    const at = instant(ms);
    show(at);
    this.#finder ??= new StopFinder(live, at);
    this.#stops.push(...this.#finder.take(live, at));

    const history = replicatedLogOf(live);
    for (const found of history.returnsUntil(at)) this.#returns.add(found.at);
    for (const { runs } of history.logsAt(at).members.values()) {
      for (const { first, last, term } of runs) {
        for (let index = Math.max(first, last - 5); index <= last; index += 1) {
          this.#entries.set(`${index} ${term}`, { index, term });
        }
      }
    }
  }

  *offers(): Generator<Offer> {
    const { live } = this.page;
    const stops = this.#stops;
    for (const election of sessionElections(live)) {
      const replay = replayOf(live, election);
      if (replay === undefined) continue;
      const isStop = stops.some((each) => "election" in each && isSameWin(each.election, election));
      yield { kind: "election", replay: { ...replay, steps: replay.folded }, isStop };
      yield { kind: "unfolded", replay, isStop: false };
    }

    for (const [key, entry] of this.#entries) {
      const replay = writeReplayOf(live, entry);
      const isStop = stops.some(
        (each) => "entry" in each && `${each.entry.index} ${each.entry.term}` === key,
      );
      if (replay) yield { kind: "write", replay, isStop };
    }

    for (const at of this.#returns) {
      const replay = returnReplayOf(live, instant(at));
      const isStop = stops.some((each) => each.type === "return" && each.at === at);
      if (replay) yield { kind: "return", replay, isStop };
    }

    for (const { type, at } of stops) {
      const replay = type === "request" ? requestReplayOf(live, at) : undefined;
      if (replay) yield { kind: "request", replay, isStop: true };
    }
  }
}
