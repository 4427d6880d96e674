/**
 * Writes a run as a recording, with every message of an exporter. If the run is too long for a
 * file, only its last part is kept.
 */
import { instant } from "#viewer/core/base/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import {
  LINE,
  type LineKind,
  createLineWriter,
  headerLine,
} from "#workbench/core/stream/recording/index.ts";
import { type Microseconds, type Run, ClusterReporter } from "#classroom/core/simulation/index.ts";
import type { RunRecording } from "#workbench/app/store/index.ts";
import { RunHistory } from "./run-history.ts";
import { instantOf } from "../simulation-time.ts";

/** The size limits of a recording. They keep it quick to open, since opening blocks the page. */
export const FILE_LIMITS = {
  // The page's timeline has the same limit.
  messages: 250_000,
  bytes: 100_000_000,
  /** Number of events in a slice. The file can only be cut between slices. */
  slice: 4_000,
};

/** The name of the recording's source if a rule of Raft was switched off. */
const MODIFIED = "Raftglass, modified Raft";

/** A part of the file that begins with a keyframe, so that the file can start with any slice. */
interface Slice {
  readonly from: Microseconds;
  readonly messages: number;
  /** A Blob, because hundreds of megabytes would not fit into a script's memory. */
  readonly text: Blob;
}

/** Records a run. After each slice, `onProgress` gets the fraction that is done, from 0 to 1. */
export function recordRun(
  run: Run,
  onProgress: (share: number) => void,
  limits = FILE_LIMITS,
): RunRecording {
  const history = new RunHistory(run.setup, run.actions);
  // With a start at 0, the `ts` of a message is its instant.
  const reporterOptions = { startedAt: 0, name: history.hasBrokenRules ? MODIFIED : "Raftglass" };
  const reporter = new ClusterReporter(reporterOptions);
  const write = createLineWriter();
  const lineOf = (message: Message, kind: LineKind): string =>
    write(instant(message.ts ?? 0), kind, encode(message));
  const slices: Slice[] = [];
  const isTooLarge = (): boolean =>
    sum(slices, ({ messages }) => messages) > limits.messages ||
    sum(slices, ({ text }) => text.size) > limits.bytes;
  let first = lineOf(reporter.state(history.world), LINE.frame);
  for (let isDone = false; !isDone;) {
    const from = history.world.now;
    isDone = history.forward(run.until, limits.slice, reporter.onFact);
    const lines = reporter
      .takeMessages(history.world)
      .map((message) => lineOf(message, LINE.frame));
    slices.push({ from, messages: lines.length, text: new Blob([first, ...lines]) });

    // Drop the oldest slices until the file fits, but always keep the newest.
    while (slices.length > 1 && isTooLarge()) slices.shift();
    first = lineOf(new ClusterReporter(reporterOptions).state(history.world), LINE.keyframe);
    onProgress(run.until === 0 ? 1 : history.world.now / run.until);
  }

  const title = `${run.setup.voters + run.setup.learners} nodes, seed ${run.setup.seed}`;
  const header = headerLine({ source: "simulation", title });

  return {
    file: new Blob([header, ...slices.map(({ text }) => text)], { type: "application/x-ndjson" }),
    // The extra message is the cluster's initial state.
    messages: 1 + sum(slices, ({ messages }) => messages),
    from: instantOf(slices[0]?.from ?? 0),
    until: instantOf(run.until),
    limits,
  };
}

function sum(slices: readonly Slice[], of: (slice: Slice) => number): number {
  return slices.reduce((total, slice) => total + of(slice), 0);
}
