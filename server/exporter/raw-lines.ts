/** Sends a recording's original lines to viewers who request them, to record an identical file. */
import { LINE, readRecordingLine } from "#workbench/core/stream/recording/index.ts";
import { NORMAL_CLOSURE } from "./close-codes.ts";

/** The HTTP header that requests and confirms original lines. Its value is the format's version. */
export const LINES_HEADER = "raftglass-lines";
export const LINES_VERSION = "1";

/** The part of a socket that is used here. */
interface RawLineViewer {
  readonly bufferedAmount: number;
  send(text: string, sent: () => void): void;
  close(code: number, reason: string): void;
}

/** At most this many bytes wait for one viewer. Later lines follow when it has read them. */
const BUFFER_LIMIT = 1_048_576;

/** `lines` is called once for each viewer, and returns the recording's lines from the start. */
export function createRawLineFeed(lines: () => Iterable<string>) {
  const pumps = new Set<() => void>();
  let playedFrames = 0;

  return {
    /** Sets how many frames have been played, and sends viewers the lines up to there. */
    setPlayedFrames(frames: number) {
      // A loop starts again at 0, but lines that were played stay available.
      playedFrames = Math.max(playedFrames, frames);
      for (const pump of pumps) pump();
    },
    /** Adds a viewer, who gets all lines from the first on. Returns a function that removes it. */
    join(viewer: RawLineViewer) {
      const numbered = numberLines(lines());
      let next = numbered.next();

      const pump = (): void => {
        while (pumps.has(pump) && viewer.bufferedAmount < BUFFER_LIMIT) {
          if (next.done === true) {
            pumps.delete(pump);
            viewer.close(NORMAL_CLOSURE, "end of recording");
            return;
          }
          const { line, frames } = next.value;
          if (frames > playedFrames) return;
          next = numbered.next();
          viewer.send(line, pump);
        }
      };

      pumps.add(pump);
      pump();
      return () => void pumps.delete(pump);
    },
    /** No viewer is waiting for a line. */
    isIdle: () => pumps.size === 0,
  };
}

export type RawLineFeed = ReturnType<typeof createRawLineFeed>;

interface NumberedLine {
  readonly line: string;
  /** The number of frames up to and including this line. */
  readonly frames: number;
}

/**
 * Pairs each line with the count of frames so far. Skips invalid lines, such as one that a crash
 * cut off.
 */
function* numberLines(lines: Iterable<string>): Generator<NumberedLine> {
  let frames = 0;
  for (const line of lines) {
    const read = readRecordingLine(line);
    if (read === undefined) continue;
    const first = read.type === LINE.keyframe && frames === 0;
    if (first || read.type === LINE.frame || read.type === "old") frames += 1;
    yield { line, frames };
  }
}
