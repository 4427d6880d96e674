/** Sends the frames of live lines to viewers; with their times to those that asked for the past. */
import { START } from "../../src/core/base/index.ts";
import { writePast } from "../../src/core/stream/relay/index.ts";
import { type Hub, type HubViewer, createHub } from "../exporter/broadcast.ts";
import type { LiveLines } from "./live-lines.ts";

export class LineHub {
  readonly #lines: LiveLines;
  readonly #plain: Hub;
  readonly #timed: Hub;

  constructor(lines: LiveLines) {
    this.#lines = lines;
    this.#plain = createHub(undefined, () => lines.state());
    this.#timed = createHub(undefined, () => writePast(lines.past()));
  }

  /** Returns a function that removes the viewer. */
  join(viewer: HubViewer, wantsPast: boolean): () => void {
    // The others get first what is in its past.
    this.sendNews();
    if (!wantsPast) return this.#plain.join(viewer);
    const leave = this.#timed.join(viewer);
    const greeting = this.#lines.greeting();
    if (greeting !== undefined) viewer.send(greeting);
    return leave;
  }

  sendNews(): void {
    const news = this.#lines.news();
    if (news === undefined) return;
    this.#timed.broadcast({ at: START, wire: writePast(news) });
    // The Export API can't take anything back: its viewers get the cluster as it is now.
    const wires = news.frames.map(({ wire }) => wire);
    for (const wire of news.revises ? [wires.at(-1) ?? this.#lines.state()] : wires)
      this.#plain.broadcast({ at: START, wire });
  }
}
