/** The lines of a recording from files of any kind, for the entry reader. */
import type { OpenedFile } from "../../../store/index.ts";
import {
  type OpenedRecording,
  type RecordingPart,
  openInputs,
} from "../../../../core/inputs/index.ts";
import { namedBytes } from "./input-file.ts";
import type { ChunksEnding, LineSource } from "./line-source.ts";

export class RecordingLines implements LineSource {
  ending: ChunksEnding | undefined;
  readonly #recording: OpenedRecording;
  readonly #parts: AsyncIterator<RecordingPart>;
  /** Why it can't be read any further. */
  #failure: string | undefined;

  constructor(recording: OpenedRecording) {
    this.#recording = recording;
    this.#parts = recording.parts[Symbol.asyncIterator]();
  }

  get notes(): readonly string[] {
    const { notes } = this.#recording;
    return this.#failure === undefined ? notes : [...notes, this.#failure];
  }

  async next(): Promise<RecordingPart | undefined> {
    if (this.ending !== undefined) return undefined;
    try {
      const next = await this.#parts.next();
      if (next.done !== true) return next.value;
      this.ending ??= this.#recording.isCutOff ? "broken" : "whole";
    } catch (error) {
      this.ending ??= "whole";
      this.#failure = error instanceof Error ? error.message : "It can't be read any further.";
    }
    return undefined;
  }

  close(): void {
    this.ending ??= "closed";
    void this.#parts.return?.().catch(() => undefined);
  }
}

/** Of files that were opened before, and found to be a recording. */
export async function openLines(files: readonly OpenedFile[]): Promise<LineSource> {
  const opened = await openInputs(files.map((file) => namedBytes(file)));
  if (opened.type !== "recording") throw new Error("The file has changed since it was opened.");
  return new RecordingLines(opened);
}
