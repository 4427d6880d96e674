/** `raftglass play`: serves a recording as an exporter, until it ends or the user stops it. */
import { GOING_AWAY, NORMAL_CLOSURE } from "../exporter/close-codes.ts";
import { STDIN } from "../recording/log-files.ts";
import { openRecordingExporter } from "../recording/recording-exporter.ts";
import { EXIT, type ExitCode, type Io, exitWith, untilStopped } from "../shared/io.ts";
import {
  type ListenFlags,
  announce,
  guardFromFlags,
  reportAccess,
} from "../shared/listen-options.ts";
import { openBytes } from "./open-files.ts";

export interface PlayFlags extends ListenFlags {
  readonly exportPort: number;
  readonly speed: number;
  readonly loop?: boolean;
  readonly start: number;
}

export async function play(file: string, flags: PlayFlags, io: Io): Promise<ExitCode> {
  const { host, speed, loop = false, start } = flags;
  const guarded = guardFromFlags(flags, "user");
  if (!guarded.ok) return exitWith(io, guarded.error, EXIT.usage);

  const guard = guarded.value;
  const listenOn = { host, port: flags.exportPort, portOption: "--export-port" };
  if (file === STDIN) io.err("Reading the recording from stdin until it ends.");

  const opened = await openRecordingExporter({
    file,
    openBytes,
    speed,
    loop,
    startS: start,
    guard,
    listenOn,
    stop: io.stop,
    ...(io.input && { input: io.input }),
  });
  if (!opened.ok) return exitWith(io, opened.error);

  const exporter = opened.value;
  for (const complaint of exporter.complaints) io.err(complaint);
  reportAccess(flags, guard, exporter.address, io);
  const { title } = exporter;
  const listening = { exporter: guard.linkTo(exporter.address), title };
  const sentence = `Raftglass plays ${title} at ${listening.exporter}`;
  announce(io, flags, listening, sentence);
  const over = await Promise.race([exporter.ended.then(() => true), untilStopped(io.stop)]);
  if (over === true) {
    await exporter.close(NORMAL_CLOSURE, "end of recording");
  } else {
    await exporter.close(GOING_AWAY, "the exporter was stopped");
  }

  return EXIT.done;
}
