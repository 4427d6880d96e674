/** Lets the export dialog save the sequence that is on the page. */
import { createStore } from "zustand/vanilla";

export type SequenceFormat = "png" | "svg";

export interface SequenceFile {
  readonly name: string;
  readonly file: Blob;
}

/** Gives undefined while no source is open; rejects if the PNG is too large for the memory. */
export type SequenceSaver = (format: SequenceFormat) => Promise<SequenceFile | undefined>;

/** `save` is undefined while no sequence is on the page. */
export const sequenceSaver = createStore<{ readonly save: SequenceSaver | undefined }>()(() => ({
  save: undefined,
}));

/** Returns a function that withdraws the offer. */
export function offerSequenceSaver(save: SequenceSaver | undefined): () => void {
  sequenceSaver.setState({ save });
  return () => sequenceSaver.setState({ save: undefined });
}
