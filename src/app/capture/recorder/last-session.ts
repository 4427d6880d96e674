/** Finds the last saved session that no tab has open, and reads it. */
import { headerLine } from "../../../core/stream/recording/index.ts";
import { hostOf } from "../../sources/index.ts";
import type { SessionChunk, SavedSession, SessionStorage } from "./session-storage.ts";

const LOCK = "raftglass.session.";

/** Marks the session as open for other tabs, until this tab is closed. */
export function lockSession(id: string): void {
  void navigator.locks?.request(LOCK + id, () => new Promise<void>(() => undefined));
}

/** The ids of sessions that are open in some tab; empty in browsers without locks. */
export async function activeSessionIds(): Promise<ReadonlySet<string>> {
  const held = (await navigator.locks?.query())?.held ?? [];
  return new Set(
    held.flatMap(({ name }) => (name?.startsWith(LOCK) ? [name.slice(LOCK.length)] : [])),
  );
}

export async function findLastSession(
  storage: SessionStorage,
  active: ReadonlySet<string>,
): Promise<SavedSession | undefined> {
  const over = (await storage.sessions()).filter(({ id }) => !active.has(id));
  const [last, ...older] = over.toSorted((a, b) => b.until - a.until);
  for (const { id } of older) await storage.remove(id);
  return last;
}

/** The text of a recording, up to the first chunk that can't be unpacked. */
export async function readSession(
  storage: SessionStorage,
  { id, source, from }: SavedSession,
  unpack: (packed: SessionChunk["packed"]) => Promise<string | undefined>,
): Promise<string> {
  let text = headerLine({
    source,
    start: Math.round(from),
    title: `last session of ${hostOf(source)}`,
  });
  for (const { packed } of await storage.chunks(id)) {
    const part = await unpack(packed);
    if (part === undefined) break;
    text += part;
  }
  return text;
}
