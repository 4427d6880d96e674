/** Serves lines that are still written as an exporter. */
import type { IncomingMessage } from "node:http";
import type { WebSocket } from "ws";
import type { Result } from "../../src/core/base/index.ts";
import { PAST_PARAMETER } from "../../src/core/stream/relay/index.ts";
import { NORMAL_CLOSURE } from "../exporter/close-codes.ts";
import {
  type ExporterOptions,
  type RunningExporter,
  openExporter,
} from "../exporter/exporter-server.ts";
import { type Clock, systemClock } from "../shared/clock.ts";
import { LineHub } from "./line-hub.ts";
import type { LiveLines } from "./live-lines.ts";
import { paceUpdates } from "./update-pace.ts";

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
