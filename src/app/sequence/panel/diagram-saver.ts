/** Lets the export dialog save the diagram that is on the page. */
import { createStore } from "zustand/vanilla";

export type DiagramFormat = "png" | "svg";

export interface DiagramFile {
  readonly name: string;
  readonly file: Blob;
}

/** Gives undefined while no source is open; rejects if the PNG is too large for the memory. */
export type DiagramSaver = (format: DiagramFormat) => Promise<DiagramFile | undefined>;

/** `save` is undefined while no diagram is on the page. */
export const diagramSaver = createStore<{ readonly save: DiagramSaver | undefined }>()(() => ({
  save: undefined,
}));
