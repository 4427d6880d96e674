/**
 * Opens and closes the source in view, and decides when what it has sent reaches the store: at the
 * start of the graph's next frame, or by a timer if no frame comes.
 *
 * One live session may go on in the background, where it receives messages but leaves the store
 * alone.
 */
import { type Instant, WallClock, instant } from "#viewer/core/base/index.ts";
import { DEFAULT_CAPACITY, createEventLog } from "#viewer/core/event-log/index.ts";
import { type Source, type Tap, hasPast } from "../sources/index.ts";
import type { BrowserEnvironment, Close } from "#viewer/app/socket/index.ts";
import { type LoadRuleChecker, RuleWatch } from "./rule-watch.ts";
import { outdatedAt } from "./confirmation.ts";
import { Inbox } from "./inbox.ts";
import { SleepWatch } from "./sleep-watch.ts";
import { SourceClock } from "./source-clock.ts";
import type { AppStore } from "./app-store.ts";
import { Attachments } from "./attachments.ts";
import type { TimeMarker } from "./playhead.ts";
import type { Session, SourceExtras, SourceName } from "./session.ts";

/** How often to check whether the source has been silent for so long that the picture is stale. */
const FRESHNESS_MS = 1_000;
/** Publish after this long if no animation frame comes (paused, hidden page, no graph). */
const PUBLISH_WITHOUT_FRAME_MS = 250;

/**
 * The most events that an event log keeps. A viewer can choose up to 256 MB; a recording gets more,
 * so that it stays whole.
 */
const MAX_CAPACITY = 4_194_304;
const RECORDING_CAPACITY = 16_777_216;

interface OpenSource {
  readonly session: Session;
  readonly inbox: Inbox;
  /** Notes the current time of day, so that a live source's instants can be written as such. */
  readonly setClock: () => void;
  readonly close: Close;
  /** Shows the source again. Only a source that has this goes on in the background. */
  wayBack?: () => void;
}

/** A live source that is out of view, with the parts of the store that return with it. */
interface BackgroundSource extends OpenSource {
  readonly markers: readonly TimeMarker[];
  takeoverUrl: string | undefined;
}

export class SessionController {
  readonly #store: AppStore;
  readonly #timer: BrowserEnvironment["timer"];
  readonly #now: BrowserEnvironment["now"];
  readonly #unixTime: BrowserEnvironment["unixTime"];
  readonly #environment: BrowserEnvironment;
  readonly #capacity: number;
  readonly #loadRules: LoadRuleChecker;
  readonly #arrivalListeners = new Set<() => void>();
  #shown: OpenSource | undefined;
  #background: BackgroundSource | undefined;
  #cancelPublish: Close | undefined;
  /** Something has arrived since the last `publish`, so the timer for the next one is set. */
  #hasArrival = false;
  #cancelFreshnessCheck: Close | undefined;

  constructor(
    store: AppStore,
    environment: BrowserEnvironment,
    capacity: number | undefined,
    loadRules: LoadRuleChecker,
  ) {
    this.#loadRules = loadRules;
    this.#store = store;
    this.#environment = environment;
    this.#now = () => environment.now();
    this.#unixTime = () => environment.unixTime();
    this.#timer = (milliseconds, fire) => environment.timer(milliseconds, fire);
    this.#capacity = Math.min(MAX_CAPACITY, capacity || DEFAULT_CAPACITY);

    // Start publishing when playback starts: without a graph, no animation frame moves the
    // playhead.
    store.subscribe(({ time }, before) => {
      if (time?.playing === true && before.time?.playing !== true) this.#publishIn(0);
    });
  }

  /** Replaces the source in view. A live source also replaces the one in the background. */
  open(name: SourceName, source: Source, extras?: SourceExtras): void {
    if (name.type === "live") {
      this.close();
    } else {
      this.leave();
    }

    this.#store.getState().clearSession();
    this.#show(this.#connect(name, source, extras));
  }

  /** Opens a source into a new inbox, and builds the session through which the page reads it. */
  #connect(name: SourceName, source: Source, extras: SourceExtras | undefined): OpenSource {
    const isLive = name.type === "live";
    const isRecording = name.type === "recording";
    const eventLog = createEventLog(isRecording ? RECORDING_CAPACITY : this.#capacity);

    // A simulation knows more than its messages say, and checks its own rules.
    const rules =
      name.type === "simulation" ? undefined : new RuleWatch(this.#loadRules, name.isPrinted);

    const sourceClock = new SourceClock(Date.now, this.#environment.delay, this.#environment);
    const stopMeasuring = isLive ? this.#environment.measureDelay() : undefined;
    const sleepWatch = isLive ? new SleepWatch(this.#environment) : undefined;

    const inbox = new Inbox({
      eventLog,
      store: this.#store,
      onArrival: () => {
        sleepWatch?.noteArrival();
        if (!this.isInBackground(name)) this.#handleArrival();
      },
      isLive,
      clock: isLive && !hasPast(name.url) ? sourceClock : undefined,
      ...(rules && { listener: rules }),
    });

    const opened = source.open(inbox);
    const { setClock, unixTimeAt } = trackTimeOfDay(opened, isLive, this.#unixTime);

    const session: Session = {
      name,
      eventLog,
      fullEventLog: eventLog,
      journal: inbox.journal,
      explanations: inbox.explanations,
      problems: inbox.problems,
      findings: inbox.findings,
      timers: inbox.timers,
      frames: inbox.frames,
      colorTerms: inbox.termColors.colorTerms,
      ...(rules && { brokenRules: rules.found, testFaults: rules.testFaults, ruleWatch: rules }),
      playheadTime: () => opened.now(),
      liveTime: () => opened.now(),
      showLive: () => {
        inbox.forceFullUpdate();
        this.publish();
      },
      attachments: new Attachments(),
      setTap: (tap: Tap) => {
        inbox.tap = tap;
      },
      // A simulated cluster has no time of day.
      ...(name.type !== "simulation" && { unixTimeAt }),
      isPaused: () => opened.isPaused?.() ?? false,
      isReplaying: () => opened.isReplaying?.() ?? false,
      waited: (from, now) => sourceClock.waited(from, now),
      stalledSince: (now) => sourceClock.stalledSince(now),
      busyTimes: inbox.busyTimes,
      behindSince: () => inbox.behindSince(opened.now()),
      unansweredSleep: () =>
        sleepWatch?.unansweredSleep(inbox.journal.streamState.status, opened.now()),
      retry: () => opened.retry(),
      ...(opened.exporters && { exporters: opened.exporters }),
      ...extras,
    };

    const close = (): void => {
      opened.close();
      inbox.tap?.onClose?.();
      stopMeasuring?.();
    };

    return { session, inbox, setClock, close };
  }

  /**
   * Marks the source in view to go on in the background when a simulation or a sample takes its
   * place. `wayBack` is the function that shows it again.
   */
  keepWhenLeft(wayBack: () => void): void {
    if (this.#shown !== undefined) this.#shown.wayBack = wayBack;
  }

  get wayBack(): (() => void) | undefined {
    return this.#background?.wayBack;
  }

  isInBackground(name: SourceName): boolean {
    return this.#background?.session.name === name;
  }

  /** Notes that another exporter has taken over in the live source with this name. */
  noteTakeover(name: SourceName, url: string): void {
    if (this.#background?.session.name === name) {
      this.#background.takeoverUrl = url;
    } else {
      this.#store.getState().setTakeoverUrl(url);
    }
  }

  /** Replaces the source in view by the one in the background. */
  resume(): void {
    const source = this.#background;
    if (source === undefined) return;

    // Take it out of the background first, or it would be closed with the source in view.
    this.#background = undefined;
    this.closeSource();

    this.#store.getState().setMarkers(source.markers);
    this.#store.getState().setTakeoverUrl(source.takeoverUrl);
    source.inbox.forceFullUpdate();
    this.#show(source);
  }

  #show(source: OpenSource): void {
    this.#shown = source;
    this.#store.getState().showSession(source.session);
    this.publish();
    this.#checkFreshness();
  }

  /** Closes all sources, and resets the store except for choices that hold for every source. */
  closeSource(): void {
    this.close();
    this.#store.getState().clearSession();
  }

  /** Closes the source in view and the one in the background, but leaves the store as it is. */
  close(): void {
    this.leave();
    this.closeBackground();
  }

  closeBackground(): void {
    this.#background?.close();
    this.#background = undefined;
  }

  /** Closes the source in view, or moves it to the background. */
  leave(): void {
    const source = this.#shown;
    if (source?.wayBack === undefined) {
      source?.close();
    } else {
      const { markers, takeoverUrl } = this.#store.getState();
      this.#background = { ...source, markers, takeoverUrl };
    }

    this.#shown = undefined;
    this.#cancelPublish?.();
    this.#cancelPublish = undefined;
    this.#cancelFreshnessCheck?.();
    this.#cancelFreshnessCheck = undefined;
  }

  /** Updates the store, and schedules the next update if one is needed. */
  publish(): void {
    this.#cancelPublish?.();
    this.#cancelPublish = undefined;
    this.#hasArrival = false;

    const { session } = this.#store.getState();
    if (session === undefined || this.#shown === undefined || session.isReplaying?.()) return;

    // While the past is in view, the playhead fills the store in place of the inbox.
    const wall = this.#now();
    const nextMs =
      session.playhead?.publish(wall) ??
      this.#shown.inbox.publish(session.playheadTime(), wall, session.isPaused?.());
    this.#updateStaleness();
    if (Number.isFinite(nextMs)) this.#publishIn(nextMs);
  }

  /** Calls `listener` whenever the source in view sends something. This wakes the render loop. */
  onArrival(listener: () => void): Close {
    this.#arrivalListeners.add(listener);
    return () => void this.#arrivalListeners.delete(listener);
  }

  #handleArrival(): void {
    if (this.#shown?.session.isReplaying?.()) return;
    for (const listener of this.#arrivalListeners) listener();

    if (this.#hasArrival) return;
    this.#hasArrival = true;
    this.#publishIn(PUBLISH_WITHOUT_FRAME_MS);
  }

  #publishIn(milliseconds: number): void {
    this.#cancelPublish?.();
    this.#cancelPublish = this.#timer(milliseconds, () => this.publish());
  }

  #updateStaleness(): void {
    const state = this.#store.getState();
    if (state.session === undefined) return;
    state.setStaleness(outdatedAt(state, state.session.playheadTime()));
  }

  #checkFreshness(): void {
    (this.#background ?? this.#shown)?.setClock();
    this.#updateStaleness();
    this.#cancelFreshnessCheck = this.#timer(FRESHNESS_MS, () => this.#checkFreshness());
  }
}

/**
 * Translates a source's instants into times of day. A source may say when it started. Otherwise a
 * live one is compared with the computer's clock whenever `setClock` is called.
 */
function trackTimeOfDay(
  opened: ReturnType<Source["open"]>,
  isLive: boolean,
  readUnixTime: () => number,
): { setClock: () => void; unixTimeAt: (at: Instant) => number | undefined } {
  const clock = new WallClock();
  const sinceOpened = (at: Instant): Instant => instant(at - (opened.pastMs?.() ?? 0));

  return {
    setClock() {
      if (isLive && !opened.isReplaying?.()) clock.set(sinceOpened(opened.now()), readUnixTime());
    },
    unixTimeAt(at) {
      if (opened.startedAt === undefined) return clock.unixTimeAt(sinceOpened(at));
      const start = opened.startedAt();
      return start === undefined ? undefined : start + at;
    },
  };
}
