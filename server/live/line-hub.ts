/** Sends the frames of live lines to viewers; with their times to those that asked for the past. */
import { START } from "../../src/core/base/index.ts";
import { writePast } from "../../src/core/stream/relay/index.ts";
import { type Hub, type HubViewer, createHub } from "../exporter/broadcast.ts";
import type { Clock } from "../shared/clock.ts";
import type { LiveLines } from "./live-lines.ts";

/** Any line shows that its writer is alive: then the page hears at least so often. */
const SIGN_OF_LIFE_MS = 1_000;

export class LineHub {
  readonly #lines: LiveLines;
  readonly #clock: Clock;
  readonly #plain: Hub;
  readonly #timed: Hub;
  #lastSent: number;
  #lastLine: number;

  constructor(lines: LiveLines, clock: Clock) {
    this.#lines = lines;
    this.#clock = clock;
    this.#plain = createHub(undefined, () => lines.state());
    this.#timed = createHub(undefined, () =>
      lines.timed === undefined ? lines.state() : writePast(lines.timed.stateAsPast()),
    );
    this.#lastSent = clock.now();
    this.#lastLine = lines.lineCount;
  }

  /** Returns a function that removes the viewer. */
  join(viewer: HubViewer, wantsPast: boolean): () => void {
    // The others get first what is in its past.
    this.sendNewFrames();
    if (wantsPast) viewer.send(writePast(this.#lines.past(Date.now())));
    return (wantsPast ? this.#timed : this.#plain).join(viewer);
  }

  sendNewFrames(): void {
    const past = this.#lines.timed?.newPast();
    if (past === undefined) for (const wire of this.#lines.newFrames()) this.#broadcast(wire);
    else if (past.frames.length > 0) {
      // A later sign of life for these lines would overtake those that are still in a buffer.
      this.#lastLine = this.#lines.lineCount;
      for (const { wire } of past.frames) this.#broadcast(wire, [this.#plain]);
      this.#broadcast(writePast(past), [this.#timed]);
    }
  }

  /** Sends nothing unless one is due. */
  sendSignOfLife(): void {
    const hasLines = this.#lines.lineCount > this.#lastLine;
    if (!hasLines || this.#clock.now() - this.#lastSent < SIGN_OF_LIFE_MS) return;
    this.#lastLine = this.#lines.lineCount;
    this.#broadcast(this.#lines.state());
  }

  #broadcast(wire: string, hubs = [this.#plain, this.#timed]): void {
    this.#lastSent = this.#clock.now();
    for (const hub of hubs) hub.broadcast({ at: START, wire });
  }
}
