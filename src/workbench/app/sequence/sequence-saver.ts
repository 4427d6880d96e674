/** Lets the export dialog save the sequence that is on the page. */
import { createStore } from "zustand/vanilla";

export type SequenceFormat = "png" | "svg";

export interface SequenceFile {
  readonly name: string;
  readonly file: Blob;
}

/**
 * Draws the sequence as a file. It resolves to undefined while no source is open, and rejects if
 * there is not enough memory for the PNG. Unless it `keepsTexts`, messages go by their kinds.
 */
export type SequenceSaver = (
  format: SequenceFormat,
  keepsTexts: boolean,
) => Promise<SequenceFile | undefined>;

/** Holds the function that saves the sequence; undefined while no sequence is on the page. */
export const sequenceSaver = createStore<{ readonly save: SequenceSaver | undefined }>()(() => ({
  save: undefined,
}));

/** Registers the function that saves the sequence, and returns one that unregisters it. */
export function offerSequenceSaver(save: SequenceSaver | undefined): () => void {
  sequenceSaver.setState({ save });
  return () => sequenceSaver.setState({ save: undefined });
}
