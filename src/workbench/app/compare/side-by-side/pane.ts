/** Shows one of two recordings at the instant of their common clock; greyed outside its range. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import {
  type RecordingSpan,
  type LocatedInstant,
  type ComparedRecording,
  locateInstant,
} from "#workbench/core/history/tell/compare/index.ts";
import {
  type StepUnit,
  type SeekableRange,
  stepFrom,
} from "#workbench/core/history/playhead/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import {
  type Playhead,
  type Session,
  type AppState,
  type AppStore,
  outdatedAt,
} from "../../store/index.ts";
import { PlayheadState } from "../../playback/index.ts";

/**
 * Half the resolution of a recording's timestamps. It is added to an instant to make up for
 * rounding errors from shifting between the two clocks.
 */
const GRAIN_MS = 0.000_5;

export class Pane {
  readonly #store: AppStore;
  readonly #live: Session;
  readonly #past: PlayheadState;
  #spot: LocatedInstant = locateInstant(0, 0, 0);
  #isMoving = false;

  constructor(store: AppStore, session: Session) {
    const { playhead: _, ...live } = session;
    this.#store = store;
    this.#live = { ...live, eventLog: live.fullEventLog, playheadTime: () => live.liveTime() };
    this.#past = new PlayheadState(this.#live);
  }

  /** Puts the session into the pane's store, with `both` as the playhead that moves both panes. */
  enter(both: Playhead): void {
    this.#store.getState().showSession({
      ...this.#live,
      eventLog: this.#past.eventLog,
      playheadTime: () => this.#spot.at,
      isPaused: () => !this.#isMoving,
      playhead: both,
    });
  }

  get name(): Session["name"] {
    return this.#live.name;
  }

  get from(): Instant {
    return this.#past.from;
  }

  get to(): Instant {
    return this.#live.liveTime();
  }

  get isRead(): boolean {
    return this.#live.journal.streamState.status?.type === "ended";
  }

  get span(): RecordingSpan {
    return {
      start: this.#live.recording?.startedAt,
      lengthMs: this.to,
      isRead: this.isRead,
    };
  }

  /** The recording's journal and range, for comparing the two recordings from start to end. */
  get received(): ComparedRecording<SourceStatus> {
    return { journal: this.#live.journal, from: this.from, to: this.to };
  }

  get markers(): AppState["markers"] {
    return this.#store.getState().markers;
  }

  /** The cluster at the playhead; undefined where the recording has none. */
  get clusterInView(): Cluster | undefined {
    const { cluster, greyed } = this.#store.getState();
    return greyed ? undefined : cluster;
  }

  /**
   * Shows the recording at `at`, on its own clock, and returns where that instant lies in it. `at`
   * is undefined until the recording is aligned.
   */
  show(at: number | undefined, isPlaying: boolean, speed: number): LocatedInstant {
    const spot: LocatedInstant =
      at === undefined
        ? { where: "unsettled", at: this.from, awayMs: 0 }
        : locateInstant(at + GRAIN_MS, this.from, this.to + 2 * GRAIN_MS, this.isRead);

    this.#spot = spot;
    this.#isMoving = isPlaying && spot.where === "within";
    this.#past.moveTo(spot.at);
    const then = this.#past.connection(this.#store.getState());
    const isStale = then.isStale || spot.where !== "within";

    const update = {
      ...this.#past.observed,
      time: {
        playing: isPlaying,
        speed,
        loop: undefined,
        newMessages: 0,
        from: this.from,
        connection: { ...then, isStale },
      },
    };

    const outdated = outdatedAt({ ...this.#store.getState(), ...update }, instant(spot.at));
    this.#store.getState().publishPast({ ...update, ...outdated });
    return spot;
  }

  step(from: number, by: 1 | -1, to: StepUnit): number | undefined {
    let at = instant(from + GRAIN_MS);
    for (;;) {
      const next = stepFrom(this.#live.fullEventLog, at, by, to);
      if (next === undefined || Math.abs(next - from) > GRAIN_MS) return next;
      at = next;
    }
  }
}

interface RecordingRange {
  readonly from: Instant;
  readonly to: Instant;
  readonly isRead: boolean;
}

/**
 * Returns the range of the shared clock, which covers both recordings. While one is still loading,
 * the range ends where that one has got to. `shift` is undefined until B is aligned.
 */
export function sharedRange(
  at: Instant,
  { from, to, isRead }: RecordingRange,
  other: RecordingRange | undefined,
  shift: number | undefined,
): SeekableRange {
  const a = { from, to, isRead };
  const b =
    shift === undefined || other === undefined
      ? undefined
      : { from: other.from + shift, to: other.to + shift, isRead: other.isRead };

  const both = b === undefined ? [a] : [a, b];
  const unread = both.filter((one) => !one.isRead).map((one) => one.to);
  const end =
    unread.length > 0 ? Math.max(at, Math.min(...unread)) : Math.max(...both.map((one) => one.to));

  return { from: instant(Math.min(...both.map((one) => one.from))), to: instant(end) };
}
