/** Records the past of a cluster's exporters, and some seconds more, into a temporary file. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type { ConnectionProblem } from "../../exporter/connection-problem.ts";
import type { OpenedBytes } from "../../recording/input-files.ts";
import { createLineSink } from "../../recording/recording-writer.ts";
import { createTemporary } from "../../recording/stored-bytes.ts";
import type { ConnectSource } from "../../recording/stream-recorder.ts";
import { systemClock } from "../../shared/clock.ts";
import { type Io, untilStopped } from "../../shared/io.ts";
import type { FilesFailure } from "./opened-files.ts";

export interface ListenFailure extends FilesFailure {
  /** One problem for each URL, if no exporter sent anything. */
  readonly problems: readonly ConnectionProblem[];
}

const PROBLEMS_NAMED = 3;

/** Records the exporters for `seconds`, counted from the first message. */
export async function listenToExporters(
  urls: readonly string[],
  seconds: number,
  io: Io,
  announce = (sentence: string): void => io.err(sentence),
): Promise<Result<OpenedBytes, ListenFailure>> {
  // Imported on demand, so that reading files doesn't have to load the network code.
  const { baseUrlOf } = await import("../../exporter/connection-problem.ts");
  const { ClusterClient } = await import("../../exporter/cluster-client.ts");
  let source = urls.map(baseUrlOf).join(", ");
  announce(`Listening to ${source} for ${seconds} s. Ctrl-C ends it earlier.`);
  let problems: readonly ConnectionProblem[] = [];
  let client: InstanceType<typeof ClusterClient> | undefined;
  let began = 0;
  let cancelTimer = (): void => {};

  const connect: ConnectSource = (handlers) => {
    client = new ClusterClient(urls, handlers, {
      look: {
        timeoutMs: seconds * 1_000,
        onFound(url, failed) {
          source = baseUrlOf(url);
          problems = failed;
          began = systemClock.now();
          cancelTimer = systemClock.after(seconds * 1_000, () => recorder.stop());
        },
        onNone(failed) {
          problems = failed;
          recorder.stop();
        },
      },
    });

    return client.close;
  };

  const { recorder, recording } = await temporaryRecorder(() => source, connect, io);
  void untilStopped(io.stop).then(() => recorder.stop());
  const { sentence, frames } = await recorder.done;
  cancelTimer();
  const { merged = [], notes = [], viewNote = "" } = client ?? {};

  // The problems are in the order of the URLs. An exporter that failed at first may have come back.
  const unmerged = problems.filter((_, index) => !merged.includes(urls[index] ?? ""));
  if (sentence === undefined && frames > 0) {
    return ok({
      recording,
      notes: urls.length > 1 ? [...new Set([viewNote, ...findingsOf(unmerged), ...notes])] : notes,
      stoppedAt: recorder.age,
      isPartial: recorder.lacksFrames,
      isBrokenOff: recorder.isBrokenOff,
      listenedMs: systemClock.now() - began,
    });
  }

  recording.close();
  return fail({ sentence: sentence ?? failureText(problems, source), problems });
}

function findingsOf(problems: readonly ConnectionProblem[]): readonly string[] {
  const more = problems.length - PROBLEMS_NAMED;
  const named = problems.slice(0, PROBLEMS_NAMED).map(({ found }) => found);
  return more > 0 ? [...named, `${more} more failed too.`] : named;
}

/**
 * Says why no exporter could be read. The problem of a server that may be an exporter comes first.
 */
export function failureText(problems: readonly ConnectionProblem[], source: string): string {
  const first = problems.find(({ mayBeExporter }) => mayBeExporter) ?? problems[0];
  if (first === undefined) return `No message came from ${source}.`;
  const others = findingsOf(problems.filter((each) => each !== first));
  return [first.found, first.advice, ...others].filter(Boolean).join(" ");
}

export async function temporaryRecorder(source: () => string, connect: ConnectSource, io: Io) {
  const { StreamRecorder } = await import("../../recording/stream-recorder.ts");
  const recording = createTemporary();

  const recorder = new StreamRecorder({
    connect,
    endsAtClose: true,
    sink: createLineSink((line) => recording.write(Buffer.from(`${line}\n`))),
    header: (age) => ({ source: source(), start: Math.round(Date.now() - age) }),
    clock: systemClock,
    say: (sentence) => io.err(sentence),
  });

  return { recorder, recording };
}
