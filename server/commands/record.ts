/** `raftglass record`: records the exporters of a cluster to a file. */
import { type Result, countOf, ok, splitAddresses } from "#viewer/core/base/index.ts";
import { ClusterClient } from "../exporter/cluster-client.ts";
import { baseUrlOf } from "../exporter/connection-problem.ts";
import {
  EXIT,
  type ExitCode,
  type Io,
  exitWith,
  untilStopped,
  writeProblem,
} from "../shared/io.ts";
import { type RecordingSink, createLineSink, openFileSink } from "../recording/recording-writer.ts";
import {
  type ConnectSource,
  type RecordingResult,
  StreamRecorder,
} from "../recording/stream-recorder.ts";
import { recordingName } from "../recording/log-files.ts";
import { systemClock } from "../shared/clock.ts";

/** Stands for stdout in place of a file. */
const STDOUT = "-";

export interface RecordFlags {
  readonly output?: string;
  readonly force?: boolean;
  /** Stops after this many seconds; without it, when the exporter ends. */
  readonly for?: number;
  readonly json?: boolean;
}

export interface RecordSource {
  /** The source's name, for the recording's header and for messages to the user. */
  readonly name: string;
  readonly connect: ConnectSource;
}

export async function record(list: string, flags: RecordFlags, io: Io): Promise<ExitCode> {
  const urls = splitAddresses(list);
  let client: ClusterClient | undefined;

  const connect: ConnectSource = (handlers) => {
    client = new ClusterClient(client?.usable ?? urls, handlers);
    return client.close;
  };

  const name = urls.map(baseUrlOf).join(", ");
  const code = await recordSource(flags, io, () => Promise.resolve(ok({ name, connect })));
  for (const note of client?.notes ?? []) io.err(note);
  return code;
}

/**
 * Records a source until it ends or is stopped. `open` finds the source, or fails with a sentence.
 */
export async function recordSource(
  flags: RecordFlags,
  io: Io,
  open: () => Promise<Result<RecordSource, string>>,
): Promise<ExitCode> {
  const wrong = usageProblem(flags, io);
  if (wrong !== undefined) return exitWith(io, wrong, EXIT.usage);

  const opened = openSink(flags, io);
  if (!opened.ok) return exitWith(io, opened.error);

  const sink = opened.value;
  const source = await open();
  if (!source.ok) {
    sink.close();
    return exitWith(io, source.error);
  }

  const { name, connect } = source.value;
  io.err(`Recording ${name} to ${fileName(flags)}. Ctrl-C ends it.`);

  const recorder = new StreamRecorder({
    connect,
    sink,
    header: (age) => ({ source: name, start: Math.round(Date.now() - age) }),
    clock: systemClock,
    say: (sentence) => io.err(sentence),
  });

  const stop = (): void => recorder.stop();
  void untilStopped(io.stop).then(stop);
  const { stdoutClosed } = io;
  if (stdoutClosed !== undefined) {
    void untilStopped(stdoutClosed).then(() => {
      const why = writeProblem(stdoutClosed.reason);
      if (why === undefined) {
        stop();
      } else {
        recorder.fail(why);
      }
    });
  }

  const cancelTimer =
    flags.for === undefined ? () => {} : systemClock.after(flags.for * 1_000, stop);
  const recorded = await recorder.done;
  cancelTimer();

  return reportRecording(closeSink(sink, recorded), sink, flags, io);
}

/** Closes the file, and turns an error into a failed result: gzip writes its trailer only now. */
function closeSink(sink: RecordingSink, recorded: RecordingResult): RecordingResult {
  try {
    sink.close();
    return recorded;
  } catch (error) {
    const why = error instanceof Error ? error.message : "the reason is unknown";
    const sentence = `The recording can't be written to its end: ${why}.`;
    return recorded.how === "failed" ? recorded : { ...recorded, how: "failed", sentence };
  }
}

function usageProblem({ output, json }: RecordFlags, io: Io): string | undefined {
  if (output !== undefined && output !== STDOUT) return undefined;
  // Stdout can't hold both the recording and the report.
  if (json === true) return "With --json the recording needs a file: add --output FILE.";
  // Frames may hold control characters that change a terminal.
  if (io.isTerminal === true) return "A recording is for a file: add --output FILE, or a pipe.";
  return undefined;
}

function openSink({ output, force = false }: RecordFlags, io: Io): Result<RecordingSink, string> {
  return output === undefined || output === STDOUT
    ? ok(createLineSink((line) => io.data(line)))
    : openFileSink(output, force);
}

function fileName({ output }: RecordFlags): string {
  return output === undefined || output === STDOUT ? "stdout" : recordingName(output);
}

function reportRecording(
  recorded: RecordingResult,
  sink: RecordingSink,
  flags: RecordFlags,
  io: Io,
): ExitCode {
  const { how, sentence, frames, gaps, lastAt } = recorded;
  if (sentence !== undefined) io.err(sentence);

  if (frames === 0) {
    if (how !== "failed") io.err("Nothing came that can be played. Try raftglass doctor.");
  } else if (sink.files.length > 0 || writeProblem(io.stdoutClosed?.reason) === undefined) {
    // This summary is skipped if stdout failed, because it is then unknown how much was written.
    const missed = gaps === 0 ? "" : `, with ${countOf(gaps, "gap")}`;
    const count = countOf(frames, "frame");
    const names = sink.files.length > 1 ? sink.files.map(recordingName) : [fileName(flags)];
    io.err(`${count} in ${(lastAt / 1_000).toFixed(1)} s${missed}: ${names.join(", ")}`);
  }

  if (flags.json === true) {
    const { bytes, files } = sink;
    const report = { file: flags.output, how, frames, gaps, lastAtMs: lastAt, bytes };
    io.out(JSON.stringify(files.length > 1 ? { ...report, files } : report));
  }

  return how === "failed" || frames === 0 ? EXIT.failed : EXIT.done;
}
