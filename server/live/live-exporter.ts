/** Serves lines that are still being written as an exporter. */
import type { IncomingMessage } from "node:http";
import type { WebSocket } from "ws";
import { redactFrame } from "../../src/core/stream/protocol/index.ts";
import { type Result, START } from "../../src/core/base/index.ts";
import { PAST_PARAMETER, writePast } from "../../src/core/stream/relay/index.ts";
import { NORMAL_CLOSURE } from "../exporter/close-codes.ts";
import {
  type ExporterOptions,
  type RunningExporter,
  openExporter,
} from "../exporter/exporter-server.ts";
import { type Clock, systemClock } from "../shared/clock.ts";
import { type LiveLines, paceUpdates } from "./live-lines.ts";
import { type Hub, type HubViewer, createHub } from "../exporter/broadcast.ts";

export interface LiveExporterOptions extends Pick<ExporterOptions, "listenOn" | "guard"> {
  readonly lines: LiveLines;
  /** Resolves when no more lines can come; viewers learn that. */
  readonly ended?: Promise<void>;
  readonly clock?: Clock;
}

export async function openLiveExporter({
  lines,
  ended,
  clock = systemClock,
  ...options
}: LiveExporterOptions): Promise<Result<RunningExporter, string>> {
  const hub = new LineHub(lines);
  const viewers = new Set<WebSocket>();
  let isOver = false;
  const join = (viewer: WebSocket, { url = "" }: IncomingMessage): (() => void) => {
    const { searchParams } = new URL(url, "ws://here");
    const leave = hub.join(viewer, searchParams.has(PAST_PARAMETER));
    viewers.add(viewer);
    if (isOver) viewer.close(NORMAL_CLOSURE, ENDED);
    return () => {
      viewers.delete(viewer);
      leave();
    };
  };
  const stopping = new AbortController();
  const opened = await openExporter({
    ...options,
    hub: { join },
    onClose: () => stopping.abort(),
  });
  if (!opened.ok) return opened;
  const stop = paceUpdates(lines, clock, () => hub.sendNews());
  stopping.signal.addEventListener("abort", stop);
  void ended?.then(() => {
    if (stopping.signal.aborted) return;
    hub.sendNews();
    isOver = true;
    for (const viewer of viewers) viewer.close(NORMAL_CLOSURE, ENDED);
  });
  return opened;
}

const ENDED = "the input ended";

/** Sends the frames of live lines to viewers; with their times to those that asked for the past. */
class LineHub {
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
    // Existing viewers first get the frames that will be part of the new viewer's past.
    this.sendNews();
    if (!wantsPast) return this.#plain.join(viewer);
    const leave = this.#timed.join(viewer);
    const greeting = this.#lines.greeting();
    if (greeting !== undefined) viewer.send(redactFrame(greeting));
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
