/** `raftglass serve`: serves the page, and plays the bundled capture if no exporter is named. */
import { join } from "node:path";
import { ok } from "#viewer/core/base/index.ts";
import type { ExitCode, Io } from "../shared/io.ts";
import { openRecordingExporter } from "../recording/recording-exporter.ts";
import { openBytes } from "./open-files.ts";
import { type PageFlags, servePage } from "./serve-page.ts";

const CAPTURE = join("recordings", "five-nodes-three-crashes.ndjson");
/** Playback starts here, just after the capture's first election ends at 6.9 s. */
const CAPTURE_START_S = 7;

/** `folder` holds the built page. */
export function serve(flags: PageFlags, folder: string, io: Io): Promise<ExitCode> {
  return servePage(flags, folder, io, "invented", async (guard, listenOn) => {
    const file = join(folder, CAPTURE);
    const playing = { file, openBytes, speed: 1, loop: true, startS: CAPTURE_START_S };
    const opened = await openRecordingExporter({ ...playing, guard, listenOn });
    if (!opened.ok) return opened;
    // Drop the title, because the page already shows the file's name.
    const { title: _title, ...own } = opened.value;
    return ok(own);
  });
}
