/** Stores the records that are not events. They are objects, so their memory is tracked. */
import type { Instant } from "../../base/index.ts";
import { type ClusterChange, bytesOfNode } from "../cluster/index.ts";

/** A record of a change to the cluster or to the connection. */
export type Note =
  | {
      readonly type: "change";
      readonly change: ClusterChange;
      /** Unix milliseconds by the sender's clock. */
      readonly ts?: number | undefined;
      /** Empty for a confirmation. */
      readonly sentence: string;
    }
  /** The connection opened, was lost, or ended with the stream. */
  | {
      readonly type: "connection";
      readonly at: Instant;
      readonly state: "open" | "lost" | "ended";
      /** Set if the connection was already open but had been silent since this instant. */
      readonly silentSince?: Instant;
      /** The source had fallen quiet at this instant, before its connection was lost. */
      readonly knownUntil?: Instant;
      readonly sentence: string;
    };

export interface Notes {
  set(seq: number, note: Note): void;
  /** Another record replaces this one. */
  delete(seq: number): void;
  /** Forgets all notes before that number. */
  deleteBefore(seq: number): void;
  at(seq: number): Note | undefined;
  /** An estimate of their memory. */
  readonly bytes: number;
}

/** The estimated size of a note and its map entry, excluding strings and nodes. */
const NOTE_BYTES = 200;

export function createNotes(): Notes {
  // A map keeps the order of insertion: by sequence number.
  const notes = new Map<number, Note>();
  let bytes = 0;
  const forget = (seq: number): void => {
    const note = notes.get(seq);
    if (note === undefined) return;
    notes.delete(seq);
    bytes -= bytesOf(note);
  };
  return {
    set(seq, note) {
      notes.set(seq, note);
      bytes += bytesOf(note);
    },
    delete: forget,
    deleteBefore(seq) {
      for (const oldest of notes.keys()) {
        if (oldest >= seq) return;
        forget(oldest);
      }
    },
    at: (seq) => notes.get(seq),
    get bytes() {
      return bytes;
    },
  };
}

function bytesOf(note: Note): number {
  const { sentence } = note;
  if (note.type === "connection") return NOTE_BYTES + 2 * sentence.length;
  // Count only one node: `before` is usually shared with an earlier note.
  const node = note.change.after ?? note.change.before;
  return NOTE_BYTES + 2 * sentence.length + (node ? bytesOfNode(node) : 0);
}
