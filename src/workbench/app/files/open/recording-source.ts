/**
 * Turns a recording into a source. Frames are delivered as fast as they can be read, and the
 * playhead decides which instant is shown.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type RecordingEntry, readDelay } from "#workbench/core/stream/recording/index.ts";
import type { OpenSource, Sink, Source } from "../../sources/index.ts";
import type { BrowserEnvironment, Close } from "#viewer/app/socket/index.ts";
import type { TimeMarker } from "../../store/index.ts";
import type { EntrySource } from "../reading/entry-reader.ts";

/** Reading pauses after this time, so that the page can handle input. */
export const SLICE_MS = 40;
const CLOCK_CHECK_INTERVAL = 32;

type RecordingClock = Pick<BrowserEnvironment, "now" | "timer">;

interface RecordingListeners {
  readonly onFrame?: Sink["onFrame"] | undefined;
  readonly onMarker?: (marker: TimeMarker) => void;
  /** Called when reading stops. `ended` is false if the recording was closed before its end. */
  readonly onEnd?: (ended: boolean) => void;
  /** The Unix time of the first frame, if the recording says it. */
  readonly startedAt?: () => number | undefined;
}

export function recordingSource(
  read: () => EntrySource,
  clock: RecordingClock,
  listeners: RecordingListeners = {},
): Source {
  return { open: (sink) => readInto(read(), clock, sink, listeners) };
}

function readInto(
  entries: EntrySource,
  clock: RecordingClock,
  sink: Sink,
  { onFrame, onMarker, onEnd, startedAt }: RecordingListeners,
): OpenSource {
  /** The recording's timestamp of its first frame, which is instant 0 on the page. */
  let first: Instant | undefined;
  let lastAt = instant(0);
  let isClosed = false;
  let isOver = false;
  let until = 0;
  let cancelTimer: Close = () => undefined;

  const emit = (entry: RecordingEntry): void => {
    if (!("at" in entry)) return;
    if (entry.type === "frame") first ??= entry.at;
    if (first === undefined) return;

    const at = instant(entry.at - first);
    if (entry.type === "marker") return onMarker?.({ at, name: entry.text });

    lastAt = at;
    if (entry.type === "frame") {
      const frame = { at, wire: entry.text };
      onFrame?.(frame);
      sink.onFrame(frame);
    } else if (entry.type === "delay") {
      const delay = readDelay(entry.text, at);
      if (delay !== undefined) sink.onDelay?.(delay);
    } else if (entry.text === "open") {
      sink.onStatus({ type: "open", at });
    } else {
      sink.onStatus({ type: "offline", at, reason: "lost", attempt: 0 });
    }
  };

  const scheduleSlice = (): void => {
    cancelTimer = clock.timer(0, readSlice);
  };

  const readSlice = (): void => {
    until = clock.now() + SLICE_MS;
    readEntries();
  };

  const readEntries = (): void => {
    for (let count = 1; ; count += 1) {
      // The sink may have closed the recording.
      if (isClosed) return;
      const entry = entries.next();
      if (entry !== undefined) {
        emit(entry);
      } else if (entries.isOver) {
        sink.onStatus({ type: "ended", at: lastAt });
        isOver = true;
        onEnd?.(true);
        return;
      } else {
        // Wait for more text. If it comes before this time slice is used up, go on at once.
        void entries.loadMore().then(() => (clock.now() < until ? readEntries() : scheduleSlice()));
        return;
      }

      if (count % CLOCK_CHECK_INTERVAL === 0 && clock.now() >= until) {
        scheduleSlice();
        return;
      }
    }
  };

  sink.onStatus({ type: "open", at: lastAt });
  scheduleSlice();

  return {
    now: () => lastAt,
    startedAt,
    retry: () => undefined,
    close: () => {
      if (isClosed) return;
      isClosed = true;
      cancelTimer();
      entries.close();
      if (!isOver) onEnd?.(false);
    },
  };
}
