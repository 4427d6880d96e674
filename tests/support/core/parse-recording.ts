/** Reads a whole recording at once. The product itself reads recordings incrementally. */
import { type Result, fail, ok, type Instant } from "#viewer/core/base/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import { type RecordingHeader, readRecording } from "#workbench/core/stream/recording/index.ts";

/** A marker or a gap, between the frames. */
interface RecordingMark {
  readonly at: Instant;
  readonly text: string;
}

export interface Recording {
  /** Empty if the file has none. */
  readonly header: RecordingHeader;
  /** As received. A keyframe can come first. */
  readonly frames: readonly Frame[];
  readonly markers: readonly RecordingMark[];
  /** Alternates between "lost" and "open". */
  readonly gaps: readonly RecordingMark[];
  /** One sentence for each skipped line; at most `COMPLAINTS_LIMIT`. */
  readonly complaints: readonly string[];
}

export function parseRecording(text: string): Result<Recording, string> {
  const frames: Frame[] = [];
  const markers: RecordingMark[] = [];
  const gaps: RecordingMark[] = [];
  const complaints: string[] = [];
  let header: RecordingHeader = {};
  for (const entry of readRecording(text)) {
    if (entry.type === "unreadable") return fail(entry.sentence);
    if (entry.type === "header") {
      ({ header } = entry);
    } else if (entry.type === "frame") {
      frames.push({ at: entry.at, wire: entry.text });
    } else if (entry.type === "marker") {
      markers.push({ at: entry.at, text: entry.text });
    } else if (entry.type === "gap") {
      gaps.push({ at: entry.at, text: entry.text });
    } else if (entry.type !== "idle" && entry.type !== "delay") {
      complaints.push(entry.sentence);
    }
  }

  return ok({ header, frames, markers, gaps, complaints });
}
