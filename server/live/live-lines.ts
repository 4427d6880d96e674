/** Lines that are still written, turned into an exporter's messages. */
import type { Past } from "../../src/core/stream/relay/index.ts";

export interface LiveLines {
  /** How many have come. */
  readonly lineCount: number;
  /** What has happened since the last call, with its times; undefined if nothing has. */
  news(): Past | undefined;
  /** The cluster as the newest lines leave it, as a `state` message. */
  state(): string;
  /** All that came so far, and what the time is now. */
  past(): Past;
  /** The frame that follows the past, if that says nothing, or a viewer may skip it. */
  greeting(): string | undefined;
}
