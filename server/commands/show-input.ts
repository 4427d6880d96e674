/** Shows what is piped into the program, or what programs write to its port. */
import { Socket } from "node:net";
import { ok } from "../../src/core/base/index.ts";
import { encodingOf, isArchive } from "../../src/core/inputs/index.ts";
import { PAST_PARAMETER } from "../../src/core/stream/relay/index.ts";
import { AnyLines } from "../live/any-lines.ts";
import { openLineServer } from "../live/line-server.ts";
import { openLiveExporter } from "../live/live-exporter.ts";
import { type PipedInput, storeInput, storedBlocks } from "../live/piped-input.ts";
import { reasonOf } from "../recording/log-files.ts";
import { EXIT, type ExitCode, type Io, exitWith } from "../shared/io.ts";
import { type PageFlags, servePage } from "./serve-page.ts";
import { serveFiles } from "./serve-files.ts";

export interface ShowFlags extends PageFlags {
  /** The port to which programs write lines. */
  readonly listen?: number;
}

const LOG_PATH = "/opened/1/stdin";

/** Input that ends quickly is shown as a file; input that keeps coming, as a live view. */
export async function showInput(flags: ShowFlags, folder: string, io: Io): Promise<ExitCode> {
  io.err("Reading stdin.");
  let input: PipedInput | undefined;
  try {
    input = await storeInput(io.input ?? process.stdin, io.stop, isArchive);
    if (io.stop.aborted) return EXIT.done;
    if (input.isWhole && flags.listen === undefined)
      return await serveFiles([input.file], flags, folder, io);
    let arrival: number | undefined;
    const lines = new AnyLines(() => arrival ?? Date.now());
    for await (const part of textOf(storedBlocks(input, (at) => (arrival = at)))) lines.add(part);
    arrival = undefined;
    return await showLines(flags, folder, io, lines, { file: input.file, rest: input.rest });
  } catch (error) {
    return exitWith(io, `What comes on stdin can't be stored: ${reasonOf(error)}`);
  } finally {
    input?.remove();
    // The writer may keep writing, which must not keep this process alive once it is stopped.
    if (process.stdin instanceof Socket) process.stdin.unref();
  }
}

export async function showLines(
  flags: ShowFlags,
  folder: string,
  io: Io,
  lines = new AnyLines(Date.now),
  input?: Pick<PipedInput, "file" | "rest">,
): Promise<ExitCode> {
  const { host, listen } = flags;
  lines.printed.onSkip = (sentence) => io.err(sentence);
  let close = (): void => {};
  if (listen !== undefined) {
    const listenOn = { host, port: listen, portOption: "--listen" };
    const opened = await openLineServer(lines.printed, listenOn);
    if (!opened.ok) return exitWith(io, opened.error);
    close = opened.value.close;
    io.err(`Programs can write lines to port ${opened.value.port}.`);
  }
  const readOn = async (rest: AsyncIterable<Buffer>): Promise<void> => {
    for await (const part of textOf(rest)) {
      if (io.stop.aborted) return;
      lines.add(part);
    }
    io.err(lines.summary());
  };
  const code = await servePage(flags, folder, io, async (guard, listenOn) => {
    const ended = input && { ended: readOn(input.rest) };
    const opened = await openLiveExporter({ lines, guard, listenOn, ...ended });
    if (!opened.ok) return opened;
    const title = input === undefined ? "what programs write" : "what comes on stdin";
    const log = input && { log: LOG_PATH, files: new Map([[LOG_PATH, input.file]]) };
    return ok({ ...opened.value, ...log, title, query: `/?${PAST_PARAMETER}` });
  });
  close();
  return code;
}

async function* textOf(blocks: AsyncIterable<Buffer> | Iterable<Buffer>): AsyncGenerator<string> {
  let decoder: TextDecoder | undefined;
  for await (const bytes of blocks) {
    decoder ??= new TextDecoder(encodingOf(bytes));
    yield decoder.decode(bytes, { stream: true });
  }
}
