/** Saves the current session, lists the closed ones, and goes on with this tab's after a reload. */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import type { DecodeResult } from "#viewer/core/protocol/index.ts";
import { deflateText } from "../files/open/index.ts";
import { createStoredValue, readStored, writeStored } from "../browser/index.ts";
import type { SavedPast } from "../sources/index.ts";
import { type BrowserEnvironment, withoutToken } from "#viewer/app/socket/index.ts";
import type { AppStore, Session, TimeMarker } from "../store/index.ts";
import { type ResumePoint, takeResumePoint, writeResumePoint } from "./resume-point.ts";
import { captureText } from "./capture.text.ts";
import { type SessionRecording, keepClosedSessions, readSession } from "./closed-sessions.ts";
import { type EarlierSession, readEarlierSession } from "./earlier-session.ts";
import type { Departure } from "./leaving.ts";
import { MemoryStorage } from "./memory-storage.ts";
import { endedMark, markOpen, openSessions } from "./open-sessions.ts";
import { type RecordedLine, liveKeyframe } from "./recorded-line.ts";
import { SessionOutline } from "./session-outline.ts";
import { SessionReplay } from "./session-replay.ts";
import type { SavedSession, SessionChunk, SessionStorage } from "./session-storage.ts";
import {
  type SessionEnd,
  SessionWriter,
  type SessionWriterDeps,
  type WrittenChunk,
} from "./session-writer.ts";
import { TimeSlices } from "./time-slices.ts";

/** The interval between writes, which is the most that a crash can lose. */
const WRITE_MS = 2_000;
/**
 * While the number of waiting characters is in this range, they are written early, so that no batch
 * is so large that compressing it delays the animation. Above the range they arrive too fast for
 * early writes to help.
 */
const EARLY_LETTERS = [50_000, 400_000] as const;
const EARLY_MS = 250;
/** If the storage has not answered by then, the page goes on with the resume point alone. */
const READ_MS = 10_000;

/** How many deleted sessions are remembered, the newest first. */
const DELETED_IDS = 200;

export type CaptureClock = Pick<BrowserEnvironment, "now" | "timer"> & {
  wall(): number;
};

type MarkersListener = (markers: readonly TimeMarker[]) => void;

/** The session that is being written. */
interface Writing {
  readonly writer: SessionWriter;
  /** With saving turned off this is the memory, from which a session that ends can be offered. */
  readonly storage: SessionStorage;
  readonly markClosed: () => void;
}

export class SavedSessions {
  /** What the resume point needs of the current session, besides its lines. */
  outline: SessionOutline | undefined;
  readonly #storage: SessionStorage;
  readonly #clock: CaptureClock;
  readonly #store: AppStore;
  /** Absent during a replay, whose lines are saved already. */
  #writing: Writing | undefined;
  /** Other tabs may hold parts of a deleted session, and must not bring it back. */
  readonly #deleted = createStoredValue("sessions.deleted", { parse: parseIds });
  /** What the tab's previous page has left, until this one has a past of its own. */
  #resumePoint = takeResumePoint();
  readonly #resumedId = this.#resumePoint?.id;
  /** The newest closed session when the page was loaded. It stays for the visit. */
  #lastId: string | undefined;
  /** Settles when the session that has ended last is saved and closed. */
  #finishing: Promise<void> | undefined;
  #endedId: string | undefined;
  #unmarkEnded = (): void => {};
  #dropTimer = (): void => {};
  #writtenAt = -Infinity;
  #departure: Departure | undefined;
  #hasWarned = false;

  constructor(storage: SessionStorage, clock: CaptureClock, store: AppStore) {
    this.#storage = storage;
    this.#clock = clock;
    this.#store = store;
  }

  get isOn(): boolean {
    return !this.isBlocked && readStored("keep") !== "off";
  }

  /** If localStorage is blocked, IndexedDB is blocked too. */
  get isBlocked(): boolean {
    return readStored("keep") === undefined;
  }

  /** Whether the session that this tab has ended last was deleted since. */
  get isEndedDeleted(): boolean {
    return this.#isDeleted(this.#endedId);
  }

  /** Whether the storage has taken all that it was given. */
  get isSaving(): boolean {
    return this.isOn && !this.#hasWarned;
  }

  /** The id of the session that is being written. */
  get currentId(): string | undefined {
    return this.#writing?.writer.id;
  }

  add(line: RecordedLine): void {
    const writer = this.#writing?.writer;
    if (writer === undefined) return;
    writer.add(line);
    if (writer.waiting < EARLY_LETTERS[0] || writer.waiting > EARLY_LETTERS[1]) return;
    if (this.#clock.now() - this.#writtenAt >= EARLY_MS) void this.#write();
  }

  onMessages(messages: readonly DecodeResult[], at: Instant): void {
    if (this.#writing !== undefined) this.#resumePoint = undefined;
    for (const each of messages) if (each.ok) this.outline?.add(each.value, at);
  }

  /**
   * Call this as the page goes, so that the tab's next page can go on with the session. `isHidden`
   * says that it merely may go.
   */
  leaveResumePoint(isHidden = false): void {
    if (!this.isOn) return;
    const own =
      this.#writing && this.outline?.resumePoint(this.#writing.writer, this.#clock.wall());
    const resumePoint = own ?? this.#resumePoint;
    writeResumePoint(resumePoint && { ...resumePoint, isHidden });
  }

  expectDeparture(departure: Departure | undefined): void {
    this.#departure = departure;
    this.#renewResumePoint();
  }

  /**
   * Reads the session of the tab's previous page, if that watched one of these exporters.
   * `onMarkers` gets its markers when it has been replayed.
   */
  readPast(
    urls: readonly string[],
    onMarkers: MarkersListener,
  ): Promise<SavedPast | undefined> | undefined {
    const resumePoint = this.#resumePoint;
    if (resumePoint === undefined || !this.isOn || this.#isDeleted(resumePoint.id)) {
      return undefined;
    }
    if (!urls.some((url) => resumePoint.urls.includes(withoutToken(url)))) return undefined;
    return this.#chunksOf(resumePoint.id).then(async (chunks) => {
      const slices = new TimeSlices(() => this.#clock.now());
      const earlier = await readEarlierSession(chunks ?? [], resumePoint, slices);
      const loss = chunks === undefined && earlier.loss !== undefined ? "slow" : earlier.loss;
      return this.#pastOf(resumePoint, { ...earlier, loss }, onMarkers);
    });
  }

  /** Ends the saved session, and begins another with the cluster as it is now. */
  begin(session: Session | undefined): void {
    this.end();
    if (session?.name.type !== "live") return;
    const id = `${Math.round(this.#clock.wall())}-${Math.random().toString(36).slice(2)}`;
    this.#startWriter(session, id, session.liveTime());
    this.outline = new SessionOutline(session, session.liveTime());
    this.#watch();
    // A frame restores nothing after a reload, with or without storage.
    if (this.isBlocked && Object.is(globalThis.top, globalThis)) this.#warnNotSaved();
  }

  /** Ends the saved session. Returns the function that reads it, even if the storage has failed. */
  end(): (() => Promise<SessionRecording | undefined>) | undefined {
    this.#dropTimer();
    this.outline = undefined;
    if (this.#writing === undefined) return undefined;

    const { writer, storage, markClosed } = this.#writing;
    this.#writing = undefined;
    const end = writer.end();
    const { session } = writer;
    this.#endedId = writer.id;
    this.#unmarkEnded();
    if (this.isOn) this.#unmarkEnded = markOpen(endedMark(writer.id));
    this.#finishing = writer.finish().then(() => {
      markClosed();
      // This makes the other tabs list it.
      if (storage === this.#storage) writeStored("sessions.ended", writer.id);
    });

    return () => readSession(storage, session, end);
  }

  /** The sessions that can be opened, the newest first: the closed ones, and this tab's earlier one. */
  async list(): Promise<readonly SavedSession[]> {
    try {
      await this.#finishing;
      const open = new Set(await openSessions()).add(this.#writing?.writer.id);
      open.delete(this.#resumedId);
      // The news that a session has ended can arrive before its lock is released.
      open.delete(readStored("sessions.ended"));
      const spared = [this.#resumedId, this.#lastId, this.#endedId];
      const sessions = await keepClosedSessions(this.#storage, open, spared);
      this.#lastId ??= sessions[0]?.id;
      return sessions;
    } catch {
      // The storage is missing or forbidden.
      return [];
    }
  }

  /** Reads a saved session as a recording; undefined if nothing of it can be read any more. */
  read(session: SavedSession): Promise<SessionRecording | undefined> {
    const { id, end } = this.#resumePoint ?? {};
    return readSession(this.#storage, session, id === session.id ? end : undefined);
  }

  /** Deletes all sessions but those that other tabs are writing. Saving begins anew from now. */
  async deleteAll(): Promise<void> {
    const ownId = this.#writing?.writer.id;
    this.#resumePoint = undefined;
    writeResumePoint(undefined);
    this.#discard();
    this.beginAgain();

    try {
      if (ownId !== undefined) await this.#storage.remove(ownId);
      const sessions = await (this.isOn ? this.list() : this.#storage.sessions());
      const ids = sessions.map(({ id }) => id);
      for (const id of ids) await this.#storage.remove(id);
      if (ids.length > 0) this.#deleted.update((old) => [...ids, ...old].slice(0, DELETED_IDS));
    } catch {
      // The storage is missing or forbidden.
    }
  }

  /** Ends the saved session, and begins another of the same source. */
  beginAgain(): void {
    this.begin(this.outline?.session);
  }

  #isDeleted(id: string | undefined): boolean {
    return id !== undefined && this.#deleted.read().includes(id);
  }

  /** Empty if the storage fails, and undefined if it does not answer in time. */
  #chunksOf(id: string): Promise<readonly SessionChunk[] | undefined> {
    return new Promise((resolve) => {
      const cancel = this.#clock.timer(READ_MS, () => resolve(undefined));
      const reading = this.#storage.chunks(id).catch(() => []);
      void reading.then(resolve).finally(cancel);
    });
  }

  #pastOf(
    resumePoint: ResumePoint,
    earlier: EarlierSession,
    onMarkers: MarkersListener,
  ): SavedPast | undefined {
    const { lines, until, chunks, end, loss } = earlier;
    const store = this.#store;
    const begin = lines[0]?.at;
    if (begin === undefined) {
      const { past, lastSession } = captureText;
      store.getState().showError(loss === "slow" ? past.slow : lastSession.unreadable);
      return undefined;
    }

    const moved = (at: Instant): Instant => instant(at - begin);
    const goOn = (session: Session): void => {
      this.#resumePoint = undefined;
      this.#startWriter(session, resumePoint.id, START, chunks, { ...end, at: moved(end.at) });
      const kept = resumePoint.markers.filter(({ at }) => at >= begin);
      onMarkers(kept.map(({ at, name }) => ({ at: moved(at), name })));
      if (loss !== undefined) store.getState().showError(captureText.past[loss]);
    };

    return {
      start: resumePoint.start + begin,
      durationMs: until - begin,
      replay: (sink, onEnd) => {
        this.#discard();
        const session = this.outline?.session;
        const clock = this.#clock;

        const replay = new SessionReplay({
          store,
          clock,
          session,
          sink,
          resumePoint,
          earlier,
          moved,
        });

        void replay.run((replayed) => {
          // The viewer may have started afresh meanwhile.
          if (session !== undefined && this.#writing === undefined) goOn(session);
          onEnd(replayed);
        });

        return replay.close;
      },
    };
  }

  #discard(): void {
    this.#writing?.writer.discard();
    this.#writing?.markClosed();
    this.#writing = undefined;
  }

  #startWriter(
    session: Session,
    id: string,
    began: Instant,
    chunks?: readonly WrittenChunk[],
    end?: SessionEnd,
  ): void {
    const { name, exporters, journal } = session;
    const storage = this.isOn ? this.#storage : new MemoryStorage();

    const deps: SessionWriterDeps = {
      storage,
      // Another tab may have turned saving off, before this one has heard of it.
      mayWrite: () => storage !== this.#storage || this.isOn,
      id,
      source: withoutToken(exporters?.watched() ?? (name.type === "live" ? name.url : "")),
      keyframe: () => liveKeyframe(session),
      // A later keyframe would delay the frames that are dated back, such as those that fill a gap.
      now: () => instant(Math.max(began, journal.streamState.lastFrameAt ?? began)),
      wall: () => this.#clock.wall(),
      unixTimeAt: (at) => session.unixTimeAt?.(at) ?? this.#clock.wall(),
      compress: (text) => deflateText(text, "gzip"),
      onFailure: () => this.#warnNotSaved(),
    };

    const writer = new SessionWriter(deps, chunks, end);
    this.#writing = { writer, storage, markClosed: this.isOn ? markOpen(id) : () => {} };
  }

  /** Warns that the session can't be saved, but only once a visit: later ones would fail too. */
  #warnNotSaved(): void {
    if (!this.#hasWarned) this.#store.getState().showError(captureText.notSaved);
    this.#hasWarned = true;
  }

  async #write(): Promise<void> {
    // Without Web Locks, a frozen tab can't tell the others that it still writes its session.
    if (this.#isDeleted(this.#writing?.writer.id)) {
      this.#discard();
      return this.beginAgain();
    }

    this.#writtenAt = this.#clock.now();
    await this.#writing?.writer.write();
    this.#renewResumePoint();
  }

  #renewResumePoint(): void {
    if (this.#departure !== undefined) this.leaveResumePoint(this.#departure === "hidden");
  }

  #watch(): void {
    this.#dropTimer = this.#clock.timer(WRITE_MS, () => {
      this.#watch();
      void this.#write();
    });
  }
}

function parseIds(json: unknown): readonly unknown[] {
  return Array.isArray(json) ? json : [];
}
