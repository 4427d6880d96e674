/**
 * Stores the event log's *notes*: the records of changes to the cluster or the connection. Unlike
 * events, they are objects of varying size, so their memory is tracked.
 */
import type { Instant } from "../base/index.ts";
import { type ClusterChange, bytesOfNode } from "../cluster/index.ts";

/** A client has asked a member, or has its answer, or the fate of its write has become final. */
export interface RequestNote {
  readonly type: "request";
  readonly at: Instant;
  /** The uuid of the member that was asked. */
  readonly node: string;
  /** A few words for that member's lane in the sequence. */
  readonly text: string;
  readonly tone: "plain" | "good" | "unsure" | "bad";
  readonly sentence: string;
}

/**
 * A long silence after which the stream went on. In a `wait`, the source had reported an outage, and
 * had nothing more to send. In a `gap`, anything may have happened.
 */
export type PauseKind = "wait" | "gap";

/** A record of a change to the cluster, to a client's request, or to the connection. */
export type Note =
  | RequestNote
  | {
      readonly type: "change";
      readonly change: ClusterChange;
      /** Unix milliseconds by the sender's clock. */
      readonly ts?: number | undefined;
      /**
       * The change in words. It is empty for a change that lists don't show; see `isConfirmation`.
       */
      readonly sentence: string;
    }
  /** The connection opened, was lost, or ended with the stream. */
  | {
      readonly type: "connection";
      readonly at: Instant;
      readonly state: "open" | "lost" | "ended";
      /** Set if the connection was already open but had been silent since this instant. */
      readonly silentSince?: Instant;
      /** What that silence was; absent if the connection was lost at its end. */
      readonly pause?: PauseKind | undefined;
      /** The reader has been behind since this instant, so what it has read since is dated late. */
      readonly behindSince?: Instant;
      /** The reader has caught up. */
      readonly isOver?: boolean;
      /** The source had fallen quiet at this instant, before its connection was lost. */
      readonly knownUntil?: Instant;
      /** Nothing has failed: the page was left or reloaded. */
      readonly isReload?: boolean;
      readonly sentence: string;
    };

/** The estimated size of a note and its map entry, excluding strings and nodes. */
const NOTE_BYTES = 200;

export class Notes {
  /** The estimated memory of all notes, in bytes. */
  bytes = 0;
  /** The notes by sequence number, oldest first. */
  readonly #notes = new Map<number, Note>();

  set(seq: number, note: Note): void {
    this.#notes.set(seq, note);
    this.bytes += bytesOf(note);
  }

  delete(seq: number): void {
    const note = this.#notes.get(seq);
    if (note === undefined) return;
    this.#notes.delete(seq);
    this.bytes -= bytesOf(note);
  }

  /** Forgets all notes with a sequence number below `seq`. */
  deleteBefore(seq: number): void {
    for (const oldest of this.#notes.keys()) {
      if (oldest >= seq) return;
      this.delete(oldest);
    }
  }

  at(seq: number): Note | undefined {
    return this.#notes.get(seq);
  }
}

function bytesOf(note: Note): number {
  const { sentence } = note;
  if (note.type === "connection") return NOTE_BYTES + 2 * sentence.length;
  if (note.type === "request") return NOTE_BYTES + 2 * (sentence.length + note.text.length);
  // Count only one node: `before` is usually shared with an earlier note.
  const node = note.change.after ?? note.change.before;
  return NOTE_BYTES + 2 * sentence.length + (node ? bytesOfNode(node) : 0);
}
