/** `raftglass check`: finds problems in a recording, or in what an exporter sends now. */
import { type Result, fail, instant, ok } from "../../src/core/base/index.ts";
import { type CheckReport, StreamCheck } from "../../src/core/check/index.ts";
import type { Frame } from "../../src/core/stream/protocol/index.ts";
import type { RecordingEntry } from "../../src/core/stream/recording/index.ts";
import { NORMAL_CLOSURE } from "../exporter/close-codes.ts";
import { baseUrlOf, connectToExporter } from "../exporter/exporter-client.ts";
import { exporterUrl } from "../http/address.ts";
import { STDIN, recordingName } from "../recording/log-files.ts";
import { type OpenFailure, openBytes } from "../recording/open-files.ts";
import { readEntries } from "../recording/recording-reader.ts";
import { systemClock } from "../shared/clock.ts";
import { EXIT, type ExitCode, type Io, exitWith, untilStopped } from "../shared/io.ts";
import { jsonOf, linesOf } from "./check-report.ts";

export interface CheckFlags {
  /** How many seconds to watch a live exporter. */
  readonly for: number;
  readonly json?: boolean;
}

/** `target` is the path of a recording, `-` for stdin, or the URL of an exporter. */
export async function check(target: string, flags: CheckFlags, io: Io): Promise<ExitCode> {
  const live = /^wss?:\/\//i.test(target) ? exporterUrl(target) : undefined;
  if (live?.ok === false) return exitWith(io, live.error, EXIT.usage);
  const source = live === undefined ? recordingName(target) : baseUrlOf(live.value);
  const checked = await (live === undefined
    ? checkFile(target, io)
    : checkLive(live.value, flags.for, io));
  if (!checked.ok) return exitWith(io, checked.error.sentence);
  if (flags.json === true) io.out(jsonOf(source, checked.value));
  else for (const line of linesOf(source, checked.value)) io.out(line);
  return checked.value.wrong > 0 ? EXIT.wrong : EXIT.done;
}

export async function checkFile(path: string, io: Io): Promise<Result<CheckReport, OpenFailure>> {
  if (path === STDIN) io.err("Reading the recording from stdin until it ends.");
  const opened = await openBytes(path, io);
  if (!opened.ok) {
    const url = exporterUrl(path);
    const isPlace = url.ok && /:[0-9]+$/.test(path);
    return isPlace
      ? fail({ sentence: `${opened.error.sentence} For an exporter write ${url.value}.` })
      : opened;
  }
  for (const note of opened.value.notes) io.err(note);
  const check = new RecordingCheck();
  const read = await readEntries(path, opened.value.recording, io.stop, (entry) =>
    check.add(entry),
  );
  opened.value.recording.close();
  if (!read.ok) return fail({ sentence: read.error });
  const { notes } = opened.value;
  return ok({ ...check.finish(), ...(notes.length > 0 && { notes }) });
}

/** Checks the entries of a recording in their order. */
export class RecordingCheck {
  readonly #check = new StreamCheck();
  #lastAt = instant(0);

  add(entry: RecordingEntry): void {
    if (entry.type === "frame" || entry.type === "gap") this.#lastAt = entry.at;
    if (entry.type === "frame") {
      this.#check.addFrame({ at: entry.at, wire: entry.text });
    } else if (entry.type === "gap") {
      if (entry.text === "lost") this.#check.onConnectionLost(entry.at);
      else this.#check.onConnectionOpen(entry.at);
    } else if (entry.type === "complaint" || entry.type === "end")
      this.#check.addUnreadableLine(entry.sentence);
  }

  finish(): CheckReport {
    return this.#check.finish(this.#lastAt);
  }
}

function checkLive(
  url: string,
  seconds: number,
  io: Io,
): Promise<Result<CheckReport, OpenFailure>> {
  io.err(`Listening to ${baseUrlOf(url)} for ${seconds} s. Ctrl-C ends it earlier.`);
  return new Promise((resolve) => {
    const check = new StreamCheck();
    let opened = false;
    const now = (): Frame["at"] => instant(systemClock.now());
    const end = (): void => {
      undo();
      hangUp();
      resolve(
        opened ? ok(check.finish(now())) : fail({ sentence: "Stopped before it connected." }),
      );
    };
    const hangUp = connectToExporter(url, {
      onOpen: () => {
        opened = true;
        check.onConnectionOpen(now());
      },
      onText: (wire) => check.addFrame({ at: now(), wire }),
      onBinary: ({ length }) => check.addBinaryFrame(now(), length),
      onTooLong: (bytes) => check.addTooLongFrame(now(), bytes),
      onClose: ({ code, problem }) => {
        if (!opened) {
          undo();
          resolve(fail({ sentence: `${problem.found} ${problem.advice}` }));
          return;
        }
        if (code !== NORMAL_CLOSURE) check.onConnectionLost(now());
        end();
      },
    });
    const undo = systemClock.after(seconds * 1_000, end);
    void untilStopped(io.stop).then(end);
  });
}
