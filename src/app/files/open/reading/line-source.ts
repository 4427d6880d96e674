/** Where the entry reader gets the lines of a recording from. */
import type { RecordingPart } from "../../../../core/inputs/index.ts";

/** Why there is no further part. `broken`: it failed before its end. */
export type ChunksEnding = "whole" | "broken" | "too-long" | "closed";

export interface LineSource {
  readonly ending: ChunksEnding | undefined;
  /** Sentences about what was converted or left out. */
  readonly notes: readonly string[];
  /** Undefined at the end. Never fails: `ending` says why it is over. One call at a time. */
  next(): Promise<RecordingPart | undefined>;
  close(): void;
}
