/** For tests: the recording that the command line finds in a file, a folder or stdin. */
import { Readable } from "node:stream";
import { openBytes } from "#server/commands/open-files.ts";
import { openRecording } from "#server/recording/recording-reader.ts";

/** The lines of the recording, or the sentence that refuses it. `input`: what `-` reads. */
export async function playedLines(path: string, input: Uint8Array): Promise<string> {
  const opened = await openRecording(openBytes, path, Readable.from([input]));
  if (!opened.ok) return opened.error;
  const lines = [...opened.value.lines()];
  opened.value.close();
  return `${lines.join("\n")}\n`;
}
