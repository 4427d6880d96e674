/** Serves a recording as an exporter: all viewers see the same moment. */
import type { Readable } from "node:stream";
import { type Result, duration, fail, ok } from "#viewer/core/base/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import { createHub } from "../exporter/broadcast.ts";
import {
  type ExporterOptions,
  type RunningExporter,
  openExporter,
} from "../exporter/exporter-server.ts";
import { type RawLineFeed, createRawLineFeed } from "../exporter/raw-lines.ts";
import { type ProcessClock, systemClock } from "../shared/clock.ts";
import type { OpenBytes } from "./input-files.ts";
import { recordingName } from "./log-files.ts";
import { createFrameSchedule, startPlayback } from "./playback.ts";
import { openRecording, recordingSizeText } from "./recording-reader.ts";

export interface RecordingExporterOptions extends Omit<ExporterOptions, "hub" | "rawLines"> {
  /** The path of a recording; `-` reads `input` until its end or until `stop`. */
  readonly file: string;
  readonly openBytes: OpenBytes;
  readonly input?: Readable;
  readonly stop?: AbortSignal;
  readonly speed: number;
  readonly loop: boolean;
  /** Where the first pass starts, in seconds. */
  readonly startS: number;
  readonly clock?: ProcessClock;
}

export interface RecordingExporter extends RunningExporter {
  /** The recording's name and length, for the user. */
  readonly title: string;
  /** Sentences about lines that were skipped. */
  readonly complaints: readonly string[];
  /** Resolves after the last frame; never in a loop. */
  readonly ended: Promise<void>;
}

export async function openRecordingExporter(
  options: RecordingExporterOptions,
): Promise<Result<RecordingExporter, string>> {
  const { file, speed, loop, startS, clock = systemClock } = options;
  const read = await openRecording(options.openBytes, file, options.input, options.stop);
  if (!read.ok) return read;

  const recording = read.value;
  const { frames } = recording;
  const name = recordingName(file);
  const lastS = (frames.at(-1)?.at ?? 0) / 1_000;
  if (startS > lastS) {
    recording.close();
    return fail(`${name} is over after ${lastS} s. Choose an earlier --start.`);
  }

  const schedule = createFrameSchedule(frames, { speed, loop, start: duration(startS * 1_000) });
  const hub = createHub({ kind: "recording", name });
  const rawLines = createRawLineFeed(() => recording.lines());
  let played = 0;
  for (; played < schedule.skippedCount; played += 1) {
    const frame = frames.at(played);
    if (frame !== undefined) hub.skip(frame);
  }

  rawLines.setPlayedFrames(played);

  let stop = (): void => {};
  const onClose = (): void => {
    stop();
    recording.close();
  };

  const opened = await openExporter({ ...options, hub, rawLines, onClose });
  if (!opened.ok) {
    onClose();
    return opened;
  }

  const ended = new Promise<void>((resolve) => {
    const onFrame = (due: Frame): void => {
      played += 1;
      rawLines.setPlayedFrames(played);
      hub.broadcast(due);
    };
    const onEnd = (): void => whenIdle(rawLines, clock, resolve);
    stop = startPlayback(schedule, clock, { onFrame, onEnd });
  });

  return ok({
    ...opened.value,
    title: `${name} (${recordingSizeText(frames)})`,
    complaints: recording.complaints,
    ended,
  });
}

const CHECK_EVERY_MS = 50;
const DRAIN_TIMEOUT_MS = 30_000;

/** Waits, at most `DRAIN_TIMEOUT_MS`, for viewers that still read the recording's lines. */
function whenIdle(lines: RawLineFeed, clock: ProcessClock, callback: () => void): void {
  const until = clock.now() + DRAIN_TIMEOUT_MS;
  const check = (): void => {
    if (lines.isIdle() || clock.now() > until) {
      callback();
    } else {
      clock.after(CHECK_EVERY_MS, check);
    }
  };
  check();
}
