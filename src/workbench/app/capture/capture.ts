/**
 * Captures the frames of a live source for three uses: recording to a file, sharing an excerpt, and
 * reopening the session on the next visit.
 */
import { type StoreApi, createStore } from "zustand/vanilla";
import { LINE, type RecordingHeader } from "#workbench/core/stream/recording/index.ts";
import type { StoredRecording } from "../files/open/index.ts";
import { freshStartOf } from "../afresh/fresh-start.ts";
import { followStored, writeStored } from "../browser/index.ts";
import { captureText } from "./capture.text.ts";
import type { SessionRecording } from "./closed-sessions.ts";
import { watchLeaving } from "./leaving.ts";
import { type SavedPast, createServedEnvironment } from "../sources/index.ts";
import { hostAndPort, withoutToken } from "#viewer/app/socket/index.ts";
import {
  type TimeMarker,
  type Session,
  type AppStore,
  sessionHistory,
  watchedUrl,
} from "../store/index.ts";
import {
  RecentFrames,
  type RecordedLine,
  createTap,
  liveKeyframe,
  openingLines,
} from "./recorded-line.ts";
import { type RecordingOutput, chooseOutput } from "./file-output.ts";
import {
  type SavedSession,
  type SessionStorage,
  createIndexedDbStorage,
} from "./session-storage.ts";
import { type CaptureClock, SavedSessions } from "./saved-sessions.ts";
import { type FinishedRecording, LiveRecorder } from "./recorder.ts";
import { type InterruptedRecording, noteInterrupted, showRecordingEnd } from "./recording-end.ts";
import { type Excerpt, type ExcerptOptions, excerptOf } from "./excerpt.ts";

/** How often the last election is set aside from the recent frames. */
const KEEP_ELECTION_MS = 2_000;

type OpenRecording = (title: string, text: string) => Promise<void>;

/** Reads a session that has ended, and passes it to `open`. Tells the viewer what can't be read. */
export type ReopenSession = (open: OpenRecording) => Promise<void>;

interface CaptureState {
  /** The recorder, while a recording is being written. */
  readonly recorder: LiveRecorder | undefined;
  /** How the last recording ended, until another begins. */
  readonly lastRecording: FinishedRecording | undefined;
  /** The saved sessions that can be opened, the newest first. */
  readonly sessions: readonly SavedSession[];
  readonly savesSessions: boolean;
}

export class Capture {
  readonly state: StoreApi<CaptureState> = createStore<CaptureState>()(() => ({
    recorder: undefined,
    lastRecording: undefined,
    sessions: [],
    savesSessions: false,
  }));
  readonly savedSessions: SavedSessions;
  readonly #store: AppStore;
  readonly #clock: CaptureClock;
  #session: Session | undefined;
  /** The session that is being saved, even in the background, and when it last started afresh. */
  #saved: { readonly name: Session["name"]; readonly freshStart: number } | undefined;
  /** True from `endSession` until the next session is shown. */
  #awaitsOtherCluster = false;
  #markers: readonly TimeMarker[] = [];
  #recent = new RecentFrames(false);
  /** The live source that `#recent` and the recorder belong to. It may be in the background. */
  #tapped: Session["name"] | undefined;
  #electionKeptAt = -Infinity;

  /** `storage` keeps sessions between visits. */
  constructor(store: AppStore, clock: CaptureClock, storage: SessionStorage) {
    this.#store = store;
    this.#clock = clock;
    this.savedSessions = new SavedSessions(storage, clock, store);
    this.state.setState({ savesSessions: this.savedSessions.isOn });
    void this.listSessions();
    this.#listenTo(store.getState().session);

    store.subscribe(({ session, markers }, before) => {
      if (session?.name !== this.#session?.name) {
        this.#listenTo(session);
      } else if (session !== before.session) {
        this.#save();
      }
      if (markers !== this.#markers) this.#addMarkers(markers);
      this.#keepLastElection();
    });
  }

  /**
   * Starts recording to a file. Does nothing if no live source is open, or if an earlier recording
   * is still unsaved.
   */
  async record(
    choose: (name: string) => Promise<RecordingOutput | undefined> = chooseOutput,
  ): Promise<void> {
    const session = this.#session;
    if (session === undefined || this.hasUnsaved) return;

    const output = await choose(fileName(this.#sourceOf(session), this.#clock.wall()));
    // The viewer may have cancelled, or the source may have changed while they chose a file.
    if (output === undefined) return;
    if (this.#session?.name !== session.name) return output.close();

    const recorder = new LiveRecorder({
      output,
      header: this.#header(session),
      at: session.liveTime(),
      opening: openingLines(liveKeyframe(session), session.journal.streamState.status),
      clock: this.#clock,
      onEnd: (recorded) => this.#ended(recorded),
    });

    this.state.setState({ recorder, lastRecording: undefined });
  }

  async stop(): Promise<void> {
    await this.state.getState().recorder?.stop();
  }

  /** Whether closing the page would lose a recording, or the end of one. */
  get hasUnsaved(): boolean {
    const { recorder, lastRecording } = this.state.getState();
    return recorder !== undefined || lastRecording?.mayBeHeldBack === true;
  }

  /** What the tab's next page must know of the recording that is being written, if one is. */
  get interruption(): InterruptedRecording | undefined {
    const { recorder } = this.state.getState();
    const sessionId = this.savedSessions.currentId;
    return recorder && { name: recorder.name, where: recorder.where, sessionId };
  }

  async findSession(id: string | undefined): Promise<SavedSession | undefined> {
    return (await this.savedSessions.list()).find((session) => session.id === id);
  }

  /** Drops the page's copy of the last recording, once the viewer no longer needs it. */
  dropLastRecording(): void {
    this.state.setState({ lastRecording: undefined });
  }

  /** Cuts a time range out of the open source. For a simulation, pass its recording as `run`. */
  excerpt(options: ExcerptOptions, run?: StoredRecording): Promise<Excerpt | undefined> {
    return excerptOf(this.#store.getState(), this.#recent, options, run);
  }

  /** Brings `sessions` up to date, and deletes those that have no room. */
  async listSessions(): Promise<void> {
    this.state.setState({ sessions: await this.savedSessions.list() });
  }

  async openSession(session: SavedSession, open: OpenRecording): Promise<void> {
    await this.#open(await this.savedSessions.read(session), open);
  }

  /**
   * Ends the session that is being saved, because another cluster has taken its place. Open that
   * cluster's session next: a recording goes on with it.
   */
  endSession(): ReopenSession | undefined {
    const read = this.savedSessions.end();
    this.#awaitsOtherCluster = true;
    return read && (async (open) => this.#open(await read(), open));
  }

  async deleteSessions(): Promise<void> {
    this.#forgetOffers();
    await this.savedSessions.deleteAll();
    await this.listSessions();
  }

  /** Turns the saving of sessions on or off. Turning it off also deletes the saved ones. */
  async setSavesSessions(savesSessions: boolean): Promise<void> {
    writeStored("keep", savesSessions ? "on" : "off");
    await this.#applyChoice(savesSessions);
  }

  /** Turns saving on or off here too, if another tab has done so, and lists the sessions anew. */
  async followOtherTabs(): Promise<void> {
    const { isOn, isEndedDeleted } = this.savedSessions;
    if (isOn !== this.state.getState().savesSessions) return this.#applyChoice(isOn);
    if (isEndedDeleted) this.#store.getState().setOffer(undefined);
    await this.listSessions();
  }

  /** Reads what this tab knew of these exporters' cluster before a reload, if anything. */
  readSavedPast(urls: readonly string[]): Promise<SavedPast | undefined> | undefined {
    return this.savedSessions.readPast(urls, (markers) => {
      this.savedSessions.outline?.setMarkers(markers);
      if (this.#session === undefined) return;
      // They are in the saved lines already.
      this.#markers = markers;
      this.#store.getState().setMarkers(markers);
    });
  }

  /** A reload would forget an address's secrets, and end a recording. */
  get survivesReload(): boolean {
    const hasNoSecret = this.#session?.exporters?.named().every((url) => url === withoutToken(url));
    const isSaved = this.savedSessions.isSaving && window.top === window;
    return hasNoSecret === true && isSaved && !this.hasUnsaved;
  }

  async #applyChoice(savesSessions: boolean): Promise<void> {
    this.state.setState({ savesSessions });
    if (savesSessions) {
      this.savedSessions.beginAgain();
    } else {
      this.#forgetOffers();
      await this.savedSessions.deleteAll();
    }
  }

  #forgetOffers(): void {
    this.state.setState({ sessions: [] });
    this.#store.getState().setOffer(undefined);
  }

  async #open(recording: SessionRecording | undefined, open: OpenRecording): Promise<void> {
    const { showError } = this.#store.getState();
    if (recording === undefined) return showError(captureText.lastSession.unreadable);
    await open(recording.title, recording.text);
    if (recording.isDamaged) showError(captureText.past.damaged);
  }

  /** Begins a saved session if the one in view is new, or has started afresh. */
  #save(): void {
    if (this.#session === undefined) return;
    const { name, exporters } = this.#session;
    const freshStart = freshStartOf(exporters?.named() ?? []);
    if (name === this.#saved?.name && freshStart === this.#saved.freshStart) return;
    const followsAnother = this.#saved !== undefined;
    this.#saved = { name, freshStart };
    this.savedSessions.begin(this.#session);
    if (followsAnother) void this.listSessions();
  }

  #listenTo(session: Session | undefined): void {
    if (this.#awaitsOtherCluster && session !== undefined) {
      this.#awaitsOtherCluster = false;
      const next = { now: () => session.liveTime(), keyframe: () => liveKeyframe(session) };
      this.state.getState().recorder?.continueWith(next);
    }

    // Only live sources are captured: a recording is a file already, and a simulation can be rerun.
    this.#session = session?.name.type === "live" ? session : undefined;
    this.#markers = this.#store.getState().markers;
    this.#save();
    // A source that returns from the background still has its tap.
    if (this.#session === undefined || this.#session.name === this.#tapped) return;

    this.#tapped = this.#session.name;
    this.#recent = new RecentFrames(this.#session.fullEventLog.next > 0);

    const tap = createTap(
      (line) => this.#add(line),
      () => void this.state.getState().recorder?.stop(captureText.end.streamEnded),
      this.#session.journal.streamState.status,
    );

    this.#session.setTap({
      ...tap,
      onFrame: (frame, messages = []) => {
        this.savedSessions.onMessages(messages, frame.at);
        tap.onFrame(frame);
      },
      onStatus: (status) => {
        this.savedSessions.outline?.onStatus(status);
        tap.onStatus(status);
      },
      onSwitch: (at) => this.savedSessions.outline?.onSwitch(at),
      // When the source takes back frames, only the buffer for excerpts drops them. Lines that are
      // already in a file stay there, and the frames that follow correct them.
      onCut: (at) => this.#recent.cut(at),
      // A source that is only out of view is still saved. Once it is closed, its session is listed.
      onClose: () => {
        void this.savedSessions.end();
        this.#recent = new RecentFrames(false);
        if (this.#awaitsOtherCluster) return;
        void this.state.getState().recorder?.stop(captureText.end.sourceClosed);
      },
    });
  }

  /** The page tells of the last election for hours, so its frames must stay to be shared. */
  #keepLastElection(): void {
    const now = this.#clock.now();
    const session = this.#store.getState().session;
    const isDue = now - this.#electionKeptAt >= KEEP_ELECTION_MS;
    if (!isDue || session?.name.type !== "live" || session.isReplaying?.() === true) return;

    this.#electionKeptAt = now;
    const election = sessionHistory(session).elections.findLast(({ winner }) => winner);
    if (election?.to !== undefined) this.#recent.keep(election.from, election.to);
  }

  #add(line: RecordedLine): void {
    this.#recent.push(line);
    this.savedSessions.add(line);
    this.state.getState().recorder?.add(line);
  }

  /**
   * Records the markers that the viewer has just added. Each is dated now, even if it marks an
   * earlier instant, because the lines up to now are already written.
   */
  #addMarkers(markers: readonly TimeMarker[]): void {
    const session = this.#session;
    // Compare by instant, so that a renamed marker doesn't count as new.
    const before = new Set(this.#markers.map(({ at }) => at));
    this.#markers = markers;
    if (session === undefined) return;
    this.savedSessions.outline?.setMarkers(markers);
    for (const { at, name } of markers) {
      if (!before.has(at)) this.#add({ at: session.liveTime(), kind: LINE.marker, text: name });
    }
  }

  /** The URL of the exporter that is watched now, or the title of a source that has none. */
  #sourceOf({ name }: Session): string {
    return name.type === "live" ? (watchedUrl(this.#store.getState()) ?? name.url) : name.title;
  }

  #header(session: Session): RecordingHeader {
    const source = this.#sourceOf(session);
    return { source, start: Math.round(this.#clock.wall()) };
  }

  #ended(lastRecording: FinishedRecording): void {
    this.state.setState({ recorder: undefined, lastRecording });
    const { name, frames, bytes, endedBy, mayBeHeldBack } = lastRecording;

    if (endedBy === undefined && !mayBeHeldBack) {
      this.#store.getState().showNotice(captureText.saved(frames, bytes, name));
    } else {
      showRecordingEnd(this.#store, { type: "finished", recording: lastRecording });
    }
  }
}

/**
 * Returns a file name that is valid on every system, such as
 * `raftglass-host-10100-2026-11-30-140203.ndjson`.
 */
function fileName(url: string, wall: number): string {
  const host = hostAndPort(url).replaceAll(/[^\w.]+/g, "-");
  const [day = "", time = ""] = new Date(wall).toISOString().split("T");
  return `raftglass-${host}-${day}-${time.slice(0, 8).replaceAll(":", "")}.ndjson`;
}

/** Returns the page's only `Capture`. The first call creates and starts it. */
export function captureOf(store: AppStore): Capture {
  return store.attachments.getOrCreate(startCapture, store);
}

export function hasCapture(store: AppStore): boolean {
  return store.attachments.has(startCapture);
}

function startCapture(store: AppStore): Capture {
  const clock = { ...createServedEnvironment(), wall: () => Date.now() };
  const capture = new Capture(store, clock, createIndexedDbStorage());

  // While a recording is unsaved, have the browser ask before it closes the page. This is not in a
  // component, because it must work on every screen.
  capture.state.subscribe(() => {
    if (capture.hasUnsaved) {
      window.addEventListener("beforeunload", askBeforeClosing);
    } else {
      globalThis.removeEventListener?.("beforeunload", askBeforeClosing);
    }
  });

  globalThis.addEventListener?.("pagehide", () => noteInterrupted(capture.interruption));
  // A page that returns from the back/forward cache goes on recording.
  globalThis.addEventListener?.("pageshow", ({ persisted }) => {
    if (persisted) noteInterrupted(undefined);
  });

  watchLeaving(capture);
  for (const key of ["keep", "sessions.ended", "sessions.deleted"] as const) {
    followStored(key, () => void capture.followOtherTabs());
  }

  return capture;
}

function askBeforeClosing(event: BeforeUnloadEvent): void {
  event.preventDefault();
}
