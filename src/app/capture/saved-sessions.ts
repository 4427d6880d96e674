/** Saves the current session for the next visit, and offers the last one. */
import { headerLine } from "../../core/stream/recording/index.ts";
import { deflateText, inflateText } from "../files/open/index.ts";
import { readStored, writeStored } from "../browser/index.ts";
import { type BrowserEnvironment, hostAndPort, withoutToken } from "../sources/index.ts";
import type { Session } from "../store/index.ts";
import { type RecordedLine, liveKeyframe } from "./recorded-line.ts";
import { markOpen, openSessions } from "./open-sessions.ts";
import { SessionWriter } from "./session-writer.ts";
import type { SavedSession, SessionChunk, SessionStorage } from "./session-storage.ts";

/** The interval between writes, which is the most that a crash can lose. */
const WRITE_MS = 2_000;
/**
 * While the number of waiting characters is in this range, they are written early, so that no batch
 * is so large that compressing it delays the animation. Above the range they arrive too fast for
 * early writes to help.
 */
const EARLY_LETTERS = [50_000, 400_000] as const;
const EARLY_MS = 250;
/**
 * A session written this recently may belong to a tab that was too busy to say that it is open. It
 * is not deleted unless the list of open sessions is known to be complete.
 */
const MAY_BE_OPEN_MS = 600_000;
const CHUNK_BYTES = 64_000_000;

export type CaptureClock = Pick<BrowserEnvironment, "now" | "timer"> & {
  wall(): number;
};

export class SavedSessions {
  readonly #storage: SessionStorage;
  readonly #clock: CaptureClock;
  readonly #onFailure: () => void;
  #writer: SessionWriter | undefined;
  /** The ids of this page's sessions, the newest last; only two are kept. */
  readonly #own: string[] = [];
  #dropTimer = (): void => {};
  #writtenAt = -Infinity;

  /** `onFailure` is called when the browser's storage keeps failing, and saving has stopped. */
  constructor(storage: SessionStorage, clock: CaptureClock, onFailure: () => void) {
    this.#storage = storage;
    this.#clock = clock;
    this.#onFailure = onFailure;
  }

  get isOn(): boolean {
    const choice = readStored("keep");
    // `undefined` means that localStorage is blocked, and then IndexedDB is blocked too.
    return choice !== "off" && choice !== undefined;
  }

  add(line: RecordedLine): void {
    this.#writer?.add(line);
    const waiting = this.#writer?.waiting ?? 0;
    if (waiting < EARLY_LETTERS[0] || waiting > EARLY_LETTERS[1]) return;
    if (this.#clock.now() - this.#writtenAt >= EARLY_MS) this.#write();
  }

  begin(session: Session | undefined): void {
    this.#dropTimer();
    void this.#writer?.write();
    this.#writer = undefined;
    if (session?.name.type !== "live" || !this.isOn) return;
    const id = `${Math.round(this.#clock.wall())}-${Math.random().toString(36).slice(2)}`;
    markOpen(id);
    this.#own.push(id);
    for (const old of this.#own.splice(0, this.#own.length - 2)) void this.forget(old);
    this.#writer = new SessionWriter({
      storage: this.#storage,
      id,
      source: withoutToken(session.exporters?.watched() ?? session.name.url),
      keyframe: () => liveKeyframe(session),
      now: () => session.liveTime(),
      wall: () => this.#clock.wall(),
      compress: (text) => deflateText(text, "gzip"),
      onFailure: () => this.#onFailure(),
    });
    this.#watch();
  }

  async last(): Promise<SavedSession | undefined> {
    try {
      const { ids, isComplete } = await openSessions();
      const keepsAfter = isComplete ? Infinity : this.#clock.wall() - MAY_BE_OPEN_MS;
      return await findLastSession(this.#storage, ids, keepsAfter);
    } catch {
      // The storage is missing or forbidden.
      return undefined;
    }
  }

  /** Reads a saved session as a recording; undefined if it can't be read any more. */
  async read(session: SavedSession): Promise<{ title: string; text: string } | undefined> {
    try {
      const text = await readSession(this.#storage, session, decompress);
      return { title: `last session of ${hostAndPort(session.source)}`, text };
    } catch {
      return undefined;
    }
  }

  async forget(id: string): Promise<void> {
    try {
      await this.#storage.remove(id);
    } catch {
      // The session is already deleted, or the storage is unavailable.
    }
  }

  /** Switches saving on or off; off deletes everything saved. */
  async choose(on: boolean, session: Session | undefined): Promise<void> {
    writeStored("keep", on ? "on" : "off");
    this.begin(session);
    if (on) return;
    try {
      for (const { id } of await this.#storage.sessions()) await this.#storage.remove(id);
    } catch {
      // The storage is missing or forbidden.
    }
  }

  #write(): void {
    this.#writtenAt = this.#clock.now();
    void this.#writer?.write();
  }

  #watch(): void {
    this.#dropTimer = this.#clock.timer(WRITE_MS, () => {
      this.#write();
      this.#watch();
    });
  }
}

async function decompress(compressed: SessionChunk["packed"]): Promise<string | undefined> {
  const read = await inflateText(compressed, "gzip", CHUNK_BYTES);
  return read.ok ? read.value : undefined;
}

/**
 * Returns the newest saved session that no tab has open. Deletes the older closed ones, except
 * those written after `keepsAfter`.
 */
export async function findLastSession(
  storage: SessionStorage,
  active: ReadonlySet<unknown>,
  keepsAfter = Infinity,
): Promise<SavedSession | undefined> {
  const over = (await storage.sessions()).filter(({ id }) => !active.has(id));
  const [last, ...older] = over.toSorted((a, b) => b.until - a.until);
  for (const { id, until } of older) if (until <= keepsAfter) await storage.remove(id);
  return last;
}

/** Joins a saved session's chunks into a recording, up to the first chunk that is damaged. */
export async function readSession(
  storage: SessionStorage,
  { id, source, from }: SavedSession,
  decompress: (compressed: SessionChunk["packed"]) => Promise<string | undefined>,
): Promise<string> {
  let text = headerLine({
    source,
    start: Math.round(from),
    title: `last session of ${hostAndPort(source)}`,
  });
  for (const { packed: compressed } of await storage.chunks(id)) {
    const part = await decompress(compressed);
    if (part === undefined) break;
    text += part;
  }
  return text;
}
