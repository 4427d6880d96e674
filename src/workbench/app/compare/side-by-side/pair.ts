/**
 * Plays two recordings, A and B, on the clock of A. B is shown at the same instant plus its offset,
 * and in the same animation frame, so the two can't drift apart.
 */
import { createStore } from "zustand/vanilla";
import { type Instant, clamp, instant } from "#viewer/core/base/index.ts";
import { type Alignment, alignmentOf } from "#workbench/core/history/tell/compare/index.ts";
import type { SeekableRange, StepUnit } from "#workbench/core/history/playhead/index.ts";
import { type Ticker, createTicker } from "#viewer/app/graph/index.ts";
import { type PaneApp, type Session, type AppStore, createAppStore } from "../../store/index.ts";
import { ClockPlayhead, hasDifference } from "../../playback/index.ts";
import {
  type SliceScheduler,
  pageScheduler,
  type DivergenceDeps,
  DivergenceNavigator,
} from "./divergence-navigator.ts";
import { summarizeDifferences, INITIAL_PAIR_VIEW, NOWHERE, type PairView } from "./pair-view.ts";
import { Pane, sharedRange } from "./pane.ts";

/** While playing, the summary of the differences changes at most this often. */
const SUMMARY_MS = 200;
/** While a recording is being read, the pair is updated this often. */
const READING_MS = 250;
const SHIFT_LIMIT_MS = 604_800_000;
/** The most markers that are taken from each recording. */
const MARKERS_LIMIT = 1_000;

interface PairTimers {
  readonly now: () => number;
  readonly makeTicker: (frame: () => boolean) => Ticker;
  readonly slices: SliceScheduler;
}

const PAGE_TIMERS: PairTimers = {
  now: () => performance.now(),
  makeTicker: createTicker,
  slices: pageScheduler,
};

export class RecordingPair extends ClockPlayhead {
  readonly state;
  /**
   * A store for the shared playback controls. It holds a session that spans both recordings, and
   * the markers of both.
   */
  readonly store: AppStore;
  readonly #panes: readonly [PaneApp, PaneApp];
  readonly #makeTicker: PairTimers["makeTicker"];
  readonly #divergences: DivergenceNavigator;
  readonly #a: Pane;
  #b: Pane | undefined;
  /** How long after A recording B begins, as set by the viewer; undefined to compute it. */
  #chosenShift: number | undefined;
  /** Schedules the animation frames. Undefined while the pair is closed. */
  #ticker: Ticker | undefined;
  #closers: readonly (() => void)[] = [];
  #summaryAt = -Infinity;
  /**
   * The inputs of the last `#gatherMarkers`, so that it can skip its work if they are unchanged.
   */
  #markerSources: readonly unknown[] | undefined;

  /** `session` is recording A. Recording B is attached as soon as it is open in its pane. */
  constructor(
    panes: readonly [PaneApp, PaneApp],
    session: Session,
    { now, makeTicker, slices }: PairTimers = PAGE_TIMERS,
  ) {
    super(session.playheadTime(), now);
    this.#panes = panes;
    this.#makeTicker = makeTicker;
    this.#a = new Pane(panes[0].store, session);
    this.#divergences = new DivergenceNavigator(this.#divergenceDeps(), slices);
    const { from, to } = this.#a;

    this.state = createStore<PairView>()(() => ({
      ...INITIAL_PAIR_VIEW,
      at: this.clock.at,
      from,
      to,
    }));

    const times = { playheadTime: () => this.clock.at, liveTime: () => this.range.to };
    this.store = createAppStore();
    this.store.getState().showSession({ ...session, ...times, playhead: this });
  }

  open(): void {
    const { store } = this.#panes[1];
    this.#ticker = this.#makeTicker(() => this.#frame());

    // Attach B in a microtask. The code that opens B also starts playing it, and the pair must take
    // over after that.
    const listen = store.subscribe(({ session }, before) => {
      if (session?.name !== before.session?.name) queueMicrotask(() => this.#attachSecond());
    });
    this.#closers = [listen, ...this.#shareSelection()];
    this.#a.enter(this);
    this.show();
    this.#attachSecond();
  }

  close(): void {
    this.clock.pause();
    this.#divergences.reset();
    this.#ticker?.close();
    this.#ticker = undefined;
    for (const close of this.#closers) close();
    this.#closers = [];
  }

  goToDivergence(by: 1 | -1): void {
    this.pause();
    this.#divergences.step(by);
  }

  publish(): number {
    // Do nothing when a pane asks for an update: moving the clock here would show the two panes at
    // different instants. `#frame` updates both together.
    return Infinity;
  }

  /** Makes B begin this long after A; `undefined` goes back to the computed shift. */
  shiftBy(milliseconds: number | undefined): void {
    this.#chosenShift =
      milliseconds === undefined ? undefined : clamp(milliseconds, -SHIFT_LIMIT_MS, SHIFT_LIMIT_MS);
    this.#divergences.reset();
    this.show();
  }

  #divergenceDeps(): DivergenceDeps {
    return {
      recordings: () => {
        const shift = this.#shift;
        if (this.#b === undefined || shift === undefined || !this.#isRead) return undefined;
        return [this.#a.received, this.#b.received, shift];
      },
      at: () => this.clock.at,
      seek: (at) => this.seek(at),
      clusters: () => [this.#a.clusterInView, this.#b?.clusterInView],
      onChange: () => this.show(),
    };
  }

  #shareSelection(): readonly (() => void)[] {
    const [{ store: a }, { store: b }] = this.#panes;
    const follow = (from: typeof a, to: typeof a) =>
      from.subscribe(({ selected }, before) => {
        if (selected !== before.selected && selected !== to.getState().selected) {
          to.getState().select(selected);
        }
      });
    return [follow(a, b), follow(b, a)];
  }

  #attachSecond(): void {
    const { store } = this.#panes[1];
    const { session } = store.getState();
    if (this.#ticker === undefined || session?.name === this.#b?.name) return;
    this.#chosenShift = undefined;
    this.#divergences.reset();
    this.#b = session === undefined ? undefined : new Pane(store, session);
    this.#b?.enter(this);
    this.pause();
  }

  get #alignment(): Alignment {
    if (this.#chosenShift !== undefined) return { by: "hand", shiftMs: this.#chosenShift };
    return alignmentOf(this.#a.span, (this.#b ?? this.#a).span);
  }

  /**
   * How long after A recording B begins. Undefined until the alignment is final, so that B does not
   * jump later.
   */
  get #shift(): number | undefined {
    const { by, shiftMs } = this.#alignment;
    return this.#b === undefined || by === "unsettled" ? undefined : shiftMs;
  }

  get #isRead(): boolean {
    return this.#a.isRead && this.#b?.isRead !== false;
  }

  protected get range(): SeekableRange {
    return sharedRange(this.clock.at, this.#a, this.#b, this.#shift);
  }

  /** Returns the nearest message or change in either recording, in the direction `by`. */
  protected nextStep(by: 1 | -1, to: StepUnit): Instant | undefined {
    const { at } = this.clock;
    const shift = this.#shift;
    const inB = shift === undefined ? undefined : this.#b?.step(at - shift, by, to);
    const [nearest] = [this.#a.step(at, by, to), inB === undefined ? undefined : inB + (shift ?? 0)]
      .filter((next) => next !== undefined)
      .toSorted((one, other) => (one - other) * by);
    return nearest === undefined ? undefined : instant(nearest);
  }

  protected advance(): void {
    const end = this.clock.advance(this.wall(), this.range);
    // Pause at either end of the range, except at the end of a recording that is still loading.
    if (end === "from" || (end === "to" && this.#isRead)) this.clock.pause();
  }

  protected show(): void {
    if (this.#ticker === undefined) return;
    // Request our animation frame before the panes request theirs, so that the clock advances
    // before they draw.
    if (this.clock.isPlaying || !this.#isRead) this.#ticker.request();
    this.#summaryAt = -Infinity;
    this.#update();
  }

  /** Runs one animation frame. Returns whether another is needed at once. */
  #frame(): boolean {
    this.#update();
    this.#divergences.retryStep();
    if (this.clock.isPlaying) return true;
    if (!this.#isRead) this.#ticker?.requestIn(READING_MS);
    return false;
  }

  #update(): void {
    this.advance();
    const { at, isPlaying, speed } = this.clock;
    const shift = this.#shift;
    const spotA = this.#a.show(at, isPlaying, speed);
    const spotB = this.#b?.show(shift === undefined ? undefined : at - shift, isPlaying, speed);
    const isDue = !isPlaying || this.wall() - this.#summaryAt >= SUMMARY_MS;
    if (isDue) this.#summaryAt = this.wall();
    if (at !== this.state.getState().at) this.#divergences.cancelStep();
    this.#updateTransport();
    this.#gatherMarkers(shift);

    this.state.setState({
      at,
      ...this.range,
      divergence: this.#divergences.view,
      alignment: this.#alignment,
      spots: [spotA, spotB ?? NOWHERE],
      hasBoth: this.#b !== undefined,
      ...(isDue && {
        differences: summarizeDifferences(this.#a.clusterInView, this.#b?.clusterInView),
      }),
    });
  }

  #updateTransport(): void {
    const { at, isPlaying: playing, speed, loop } = this.clock;
    const controlled = { playing, speed, loop, from: this.range.from };
    const ofA = this.#panes[0].store.getState().time;

    // While playing, the displayed clock updates itself. While paused, it updates only when the
    // store changes, so a move has to be published.
    const shown = this.state.getState();
    const hasMoved = !playing && (at !== shown.at || this.range.to !== shown.to);
    if (ofA !== undefined && (hasMoved || hasDifference(controlled, this.store.getState().time))) {
      this.store.getState().publishPast({ time: { ...ofA, ...controlled } });
    }
  }

  /** Merges the markers of both recordings with the viewer's own, on the clock of A. */
  #gatherMarkers(shift: number | undefined): void {
    const sources = [this.#a.markers, this.#b?.markers, shift];
    if (!hasDifference(sources, this.#markerSources)) return;
    this.#markerSources = sources;
    const markers = [
      ...shiftedMarkers(this.#a, "A", 0),
      ...this.store.getState().markers.filter(({ recording }) => recording === undefined),
      ...(this.#b === undefined || shift === undefined ? [] : shiftedMarkers(this.#b, "B", shift)),
    ];
    this.store.getState().setMarkers(markers.toSorted((one, other) => one.at - other.at));
  }
}

function shiftedMarkers({ markers }: Pane, recording: "A" | "B", shift: number) {
  return markers
    .slice(0, MARKERS_LIMIT)
    .map(({ at, name }) => ({ at: instant(at + shift), name, recording }));
}
