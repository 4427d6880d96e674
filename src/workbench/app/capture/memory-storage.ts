/** Holds a session in memory while saving is turned off. It is gone with the page. */
import type { SessionChunk, SavedSession, SessionStorage } from "./session-storage.ts";

export class MemoryStorage implements SessionStorage {
  readonly #sessions = new Map<string, SavedSession>();
  readonly #chunks = new Map<string, Map<number, SessionChunk>>();

  sessions(): Promise<readonly SavedSession[]> {
    return Promise.resolve([...this.#sessions.values()]);
  }

  add(session: SavedSession, chunk: SessionChunk, drop: readonly number[]): Promise<void> {
    this.#sessions.set(session.id, session);
    const chunks = this.#chunks.get(session.id) ?? new Map<number, SessionChunk>();
    this.#chunks.set(session.id, chunks.set(chunk.number, chunk));
    for (const number of drop) chunks.delete(number);
    return Promise.resolve();
  }

  chunks(id: string): Promise<readonly SessionChunk[]> {
    const chunks = [...(this.#chunks.get(id)?.values() ?? [])];
    return Promise.resolve(chunks.toSorted((a, b) => a.number - b.number));
  }

  remove(id: string): Promise<void> {
    this.#sessions.delete(id);
    this.#chunks.delete(id);
    return Promise.resolve();
  }
}
