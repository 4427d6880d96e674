/** Records an exporter for some seconds into a temporary file. */
import { existsSync } from "node:fs";
import { type Result, fail, instant, ok } from "../../src/core/base/index.ts";
import {
  LINE,
  type LineKind,
  createLineWriter,
  headerLine,
} from "../../src/core/stream/recording/index.ts";
import { NORMAL_CLOSURE } from "../exporter/close-codes.ts";
import { baseUrlOf, connectToExporter } from "../exporter/exporter-client.ts";
import { exporterUrl } from "../http/address.ts";
import { STDIN, isFileName, reasonOf } from "../logs/log-files.ts";
import { createTemporary } from "../recording/stored-bytes.ts";
import { systemClock } from "../shared/clock.ts";
import { type Io, untilStopped } from "../shared/io.ts";
import type { HistoryInput } from "./open-files.ts";

/** Undefined if the words name files. */
export function exporterAmong([only = STDIN, ...more]: readonly string[]):
  | Result<string, string>
  | undefined {
  if (more.length > 0 || only === STDIN || existsSync(only)) return undefined;
  const url = exporterUrl(only);
  return only.includes("://") || (url.ok && !isFileName(only)) ? url : undefined;
}

export async function listen(
  url: string,
  seconds: number,
  io: Io,
): Promise<Result<HistoryInput, string>> {
  const source = baseUrlOf(url);
  io.err(`Listening to ${source} for ${seconds} s. Ctrl-C ends it earlier.`);
  const recording = createTemporary();
  const [lineOf, begin] = [createLineWriter(), systemClock.now()];
  let header = headerLine({ source, start: Date.now() });
  const failure = await new Promise<string | undefined>((resolve) => {
    let isOpen = false;
    let hasFrames = false;
    const end = (why = hasFrames ? undefined : `No message came from ${source}.`): void => {
      undo();
      hangUp();
      resolve(why);
    };
    const write = (kind: LineKind, text: string): void => {
      try {
        recording.write(
          Buffer.from(header + lineOf(instant(systemClock.now() - begin), kind, text)),
        );
        header = "";
      } catch (error) {
        end(`The messages can't be stored: ${reasonOf(error)}`);
      }
    };
    const hangUp = connectToExporter(url, {
      onOpen: () => {
        isOpen = true;
      },
      onText: (wire) => {
        hasFrames = true;
        write(LINE.frame, wire);
      },
      onBinary: () => {},
      onTooLong: (bytes) => io.err(`A frame of ${bytes} bytes is too long, and passed over.`),
      onClose: ({ code, problem }) => {
        if (isOpen && code !== NORMAL_CLOSURE) write(LINE.gap, "lost");
        end(isOpen ? undefined : `${problem.found} ${problem.advice}`);
      },
    });
    const undo = systemClock.after(seconds * 1_000, () => end());
    void untilStopped(io.stop).then(() => end());
  });
  if (failure === undefined) return ok({ recording });
  recording.close();
  return fail(failure);
}
