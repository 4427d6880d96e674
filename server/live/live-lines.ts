/** Lines that are still written, turned into an exporter's messages. */
import type { Past } from "../../src/core/stream/relay/index.ts";

/** Frames with the times at which they happened, which may be long before they came. */
export interface TimedLines {
  /** In place of `newFrames`. */
  newPast(): Past;
  /** `state`, at the time of the newest line. */
  stateAsPast(): Past;
}

export interface LiveLines {
  readonly timed?: TimedLines | undefined;
  /** Takes text as it comes; a line may end in the next part. */
  add(part: string): void;
  /** Of all lines so far; any line is a sign of life. */
  readonly lineCount: number;
  /** The frames that came since the last call. */
  newFrames(): readonly string[];
  /** The cluster as the newest lines leave it, as a `state` message. */
  state(): string;
  /** All that came so far, and what the time is now. */
  past(unixTime: number): Past;
}
