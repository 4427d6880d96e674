/** Stores sessions between visits, in the browser's IndexedDB. */
import { type DBSchema, type IDBPDatabase, openDB } from "idb";
import { sumOf } from "#viewer/core/base/index.ts";
import { inflateText } from "../files/open/index.ts";

export interface SavedSession {
  readonly id: string;
  /** The exporter, without its token. */
  readonly source: string;
  /** Unix times in milliseconds of the oldest and the newest saved line. */
  readonly from: number;
  readonly until: number;
  /** Its compressed size. */
  readonly bytes: number;
}

/** A part of a session: lines of a recording, gzipped. */
export interface SessionChunk {
  readonly number: number;
  // The compressed text. Sessions that are already stored use this name, so it must not change.
  readonly packed: Uint8Array<ArrayBuffer>;
  /** The text's length without its keyframe. */
  readonly letters: number;
  readonly hasKeyframe: boolean;
  /** The Unix time at which it begins. */
  readonly wall: number;
  /** The Unix time of its last line. */
  readonly endsAt: number;
  /** Its frames need no migration of their origins, as in a recording's header. */
  readonly explicitOrigins?: true;
}

/** A damaged row may hold anything in place of the bytes. */
export function sizeOfChunk({ packed }: ChunkRow): number {
  return ArrayBuffer.isView(packed) ? packed.byteLength : 0;
}

const CHUNK_BYTES = 64_000_000;

/** A chunk's text; undefined if it is damaged. */
export async function decompress(compressed: SessionChunk["packed"]): Promise<string | undefined> {
  if (!ArrayBuffer.isView(compressed)) return undefined;
  const read = await inflateText(compressed, "gzip", CHUNK_BYTES);
  return read.ok ? read.value : undefined;
}

export interface SessionStorage {
  sessions(): Promise<readonly SavedSession[]>;
  /** Saves a chunk and deletes the chunks whose numbers are in `drop`, in one transaction. */
  add(session: SavedSession, chunk: SessionChunk, drop: readonly number[]): Promise<void>;
  chunks(id: string): Promise<readonly SessionChunk[]>;
  remove(id: string): Promise<void>;
}

interface Schema extends DBSchema {
  sessions: { key: string; value: SessionRow };
  chunks: { key: [id: string, number: number]; value: ChunkRow & { readonly id: string } };
}

export function createIndexedDbStorage(): SessionStorage {
  let opened: Promise<IDBPDatabase<Schema>> | undefined;
  const forget = (): void => {
    opened = undefined;
  };

  // A browser closes the database when the site's data is cleared, or the tab is in the background.
  // Not every browser says so, so it is also opened again after any failure.
  async function withDatabase<Result>(
    work: (database: IDBPDatabase<Schema>) => Promise<Result>,
  ): Promise<Result> {
    opened ??= openDB<Schema>("raftglass", 1, { upgrade, terminated: forget, blocking: close });
    try {
      return await work(await opened);
    } catch (error) {
      close();
      throw error;
    }
  }

  function close(): void {
    void opened?.then((database) => database.close()).catch(() => undefined);
    forget();
  }

  return {
    sessions: () => withDatabase(readSessions),
    chunks: (id) => withDatabase((database) => readChunks(database, id)),
    add: (session, chunk, drop) =>
      withDatabase(async (database) => {
        const transaction = database.transaction(["sessions", "chunks"], "readwrite");
        await Promise.all([
          transaction.objectStore("sessions").put(session),
          transaction.objectStore("chunks").put({ id: session.id, ...chunk }),
          ...drop.map((number) => transaction.objectStore("chunks").delete([session.id, number])),
          transaction.done,
        ]);
      }),
    remove: (id) =>
      withDatabase(async (database) => {
        const transaction = database.transaction(["sessions", "chunks"], "readwrite");
        await Promise.all([
          transaction.objectStore("sessions").delete(id),
          transaction.objectStore("chunks").delete(allOf(id)),
          transaction.done,
        ]);
      }),
  };
}

async function readSessions(database: IDBPDatabase<Schema>): Promise<readonly SavedSession[]> {
  const measure = async (id: string): Promise<number> =>
    sumOf((await database.getAll("chunks", allOf(id))).map(sizeOfChunk));

  const rows = await database.getAll("sessions");
  return Promise.all(rows.map((row) => completeSession(row, measure)));
}

async function readChunks(
  database: IDBPDatabase<Schema>,
  id: string,
): Promise<readonly SessionChunk[]> {
  const [session, rows] = await Promise.all([
    database.get("sessions", id),
    database.getAll("chunks", allOf(id)),
  ]);
  return session === undefined ? [] : completeChunks(rows, session);
}

function upgrade(database: IDBPDatabase<Schema>): void {
  database.createObjectStore("sessions", { keyPath: "id" });
  database.createObjectStore("chunks", { keyPath: ["id", "number"] });
}

function allOf(id: string): IDBKeyRange {
  return IDBKeyRange.bound([id, 0], [id, Infinity]);
}

// The migration of saved sessions. Earlier releases stored fewer fields, so their rows are completed
// as they are read.

type Lacking<Row, Key extends keyof Row> = Omit<Row, Key> & Partial<Pick<Row, Key>>;

type SessionRow = Lacking<SavedSession, "bytes">;
type ChunkRow = Lacking<SessionChunk, "letters" | "hasKeyframe" | "wall" | "endsAt">;

/** `measure` is called only for a row without a size, because it has to read all chunks. */
export async function completeSession(
  row: SessionRow,
  measure: (id: string) => Promise<number>,
): Promise<SavedSession> {
  return { ...row, bytes: row.bytes ?? (await measure(row.id)) };
}

/** A chunk without an end was followed at once by the next one, or else by the session's end. */
export function completeChunks(
  rows: readonly ChunkRow[],
  { from, until }: SessionRow,
): readonly SessionChunk[] {
  return rows.map((row, index) => ({
    letters: 0,
    hasKeyframe: false,
    wall: from,
    endsAt: rows[index + 1]?.wall ?? until,
    ...row,
  }));
}
