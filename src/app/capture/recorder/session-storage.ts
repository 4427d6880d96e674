/** The interface of the storage for sessions between visits. */

export interface SavedSession {
  readonly id: string;
  /** The exporter, without its token. */
  readonly source: string;
  /** Unix times in milliseconds of the oldest and the newest saved line. */
  readonly from: number;
  readonly until: number;
}

/** A part of a session: lines of a recording, gzipped. */
export interface SessionChunk {
  readonly number: number;
  readonly packed: Uint8Array<ArrayBuffer>;
}

export interface SessionStorage {
  sessions(): Promise<readonly SavedSession[]>;
  /** Atomic. `drop`: the numbers of chunks to delete. */
  add(session: SavedSession, chunk: SessionChunk, drop: readonly number[]): Promise<void>;
  chunks(id: string): Promise<readonly SessionChunk[]>;
  remove(id: string): Promise<void>;
}
