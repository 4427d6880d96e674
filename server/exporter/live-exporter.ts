/**
 * An exporter for input that is still being written, such as a followed log or a program's output.
 */
import type { IncomingMessage } from "node:http";
import type { WebSocket } from "ws";
import { type Result, START } from "#viewer/core/base/index.ts";
import { redactFrame } from "#viewer/core/protocol/index.ts";
import { ELECTIONS_ONLY, PAST_PARAMETER, type Past, writePast } from "#viewer/core/relay/index.ts";
import { type Hub, type HubViewer, createHub } from "./broadcast.ts";
import { NORMAL_CLOSURE } from "./close-codes.ts";
import { type ExporterOptions, type RunningExporter, openExporter } from "./exporter-server.ts";
import { type ProcessClock, systemClock } from "../shared/clock.ts";

interface LiveExporterOptions extends Pick<ExporterOptions, "listenOn" | "guard"> {
  readonly lines: LiveLines;
  /** Resolves when the input has ended. The viewers' connections are then closed. */
  readonly ended?: Promise<void>;
}

export async function openLiveExporter({
  lines,
  ended,
  ...options
}: LiveExporterOptions): Promise<Result<RunningExporter, string>> {
  const hub = new LineHub(lines);
  const viewers = new Set<WebSocket>();
  let isOver = false;

  const join = (viewer: WebSocket, { url = "" }: IncomingMessage): (() => void) => {
    const { searchParams } = new URL(url, "ws://here");
    const asked = searchParams.get(PAST_PARAMETER);
    const leave = hub.join(viewer, asked !== null && asked !== ELECTIONS_ONLY);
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

  const stop = paceUpdates(lines, systemClock, () => hub.sendNews());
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

/**
 * Sends new frames to viewers. Those who asked for the past also get each frame's original time.
 */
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
    // The plain Export API can't correct earlier frames, so send the current state after a
    // correction.
    const wires = news.frames.map(({ wire }) => wire);
    for (const wire of news.revises ? [wires.at(-1) ?? this.#lines.state()] : wires) {
      this.#plain.broadcast({ at: START, wire });
    }
  }
}

// The interface of a live input, and the timer that polls it.

export interface LiveLines {
  /** How many lines have been read. */
  readonly lineCount: number;
  /** What has happened since the last call, with its times; undefined if nothing has. */
  news(): Past | undefined;
  /** The cluster after the newest line, as a `state` message. */
  state(): string;
  /** All frames so far with their times, and the current time. */
  past(): Past;
  /** An extra frame to send after the past, in case the past is empty or the viewer skips it. */
  greeting(): string | undefined;
}

const PAUSE_MS = { least: 20, most: 100 };
/** More lines than this at once are a backlog, and were not written just now. */
export const BACKLOG_LINES = 200;

/**
 * Calls `update` repeatedly. While a backlog is being read, updates take at most half of the time.
 * Returns a function that stops the calls.
 */
export function paceUpdates(
  lines: Pick<LiveLines, "lineCount">,
  clock: ProcessClock,
  update: () => void,
): () => void {
  let cancel: () => void;
  let seen = 0;
  let restUntil = -Infinity;

  const look = (): void => {
    const began = clock.now();
    if (began >= restUntil || lines.lineCount - seen <= BACKLOG_LINES) {
      update();
      restUntil = 2 * clock.now() - began;
    }
    seen = lines.lineCount;
    const pause = Math.min(PAUSE_MS.most, restUntil - clock.now());
    cancel = clock.after(Math.max(PAUSE_MS.least, pause), look);
  };

  look();
  return () => cancel();
}
