/**
 * Plays two recordings, A and B, under one clock: that of A. B is shown in the same animation frame
 * at the same instant, shifted, so that the two can't drift apart.
 */
import { createStore } from "zustand/vanilla";
import { type Instant, clamp, instant } from "../../../core/base/index.ts";
import { type Alignment, alignmentOf } from "../../../core/history/compare/index.ts";
import {
  type Loop,
  PlayheadClock,
  type SeekableRange,
  type StepUnit,
} from "../../../core/history/playhead/index.ts";
import { type Ticker, createTicker } from "../../graph/stage/index.ts";
import type { Playhead, Session, PaneApp } from "../../store/index.ts";
import { type SliceScheduler, pageScheduler } from "./divergence-finder.ts";
import { SharedMarkers } from "./shared-markers.ts";
import { Pane } from "./pane.ts";
import { INITIAL_PAIR_VIEW, NOWHERE, type PairView } from "./pair-view.ts";
import { sharedRange } from "./shared-range.ts";
import { type DivergenceDeps, DivergenceNavigator } from "./divergence-navigator.ts";
import { summarizeDifferences } from "./pair-differences.ts";

/** While playing, the summary of the differences changes at most so often. */
const SUMMARY_MS = 200;
/** While a recording is being read, the pair is updated so often. */
const READING_MS = 250;
export const SHIFT_LIMIT_MS = 604_800_000;

type PairTicker = Omit<Ticker, "runNow">;
type MakeTicker = (frame: (now: number) => boolean) => PairTicker;

export class RecordingPair implements Playhead {
  readonly state;
  readonly #panes: readonly [PaneApp, PaneApp];
  readonly #makeTicker: MakeTicker;
  readonly #clock: PlayheadClock;
  readonly #markers = new SharedMarkers();
  readonly #divergences: DivergenceNavigator;
  readonly #a: Pane;
  #b: Pane | undefined;
  /** The shift that the viewer has set; undefined for the computed one. */
  #chosenShift: number | undefined;
  /** Undefined while the pair is closed. */
  #ticker: PairTicker | undefined;
  #closers: readonly (() => void)[] = [];
  #startsNextFrame = false;
  #summaryAt = -Infinity;

  /** `session`: recording A. B is used as soon as it is open in its pane. */
  constructor(
    sides: readonly [PaneApp, PaneApp],
    session: Session,
    makeTicker: MakeTicker = createTicker,
    slices: SliceScheduler = pageScheduler,
  ) {
    this.#panes = sides;
    this.#makeTicker = makeTicker;
    this.#clock = new PlayheadClock(session.playheadTime());
    this.#a = new Pane(sides[0].view, session);
    this.#divergences = new DivergenceNavigator(this.#divergenceDeps(), slices);
    this.state = createStore<PairView>()(() => ({
      ...INITIAL_PAIR_VIEW,
      at: this.#clock.at,
      from: this.#a.from,
      to: this.#a.to,
    }));
  }

  open(): void {
    const { view } = this.#panes[1];
    this.#ticker = this.#makeTicker((now) => this.#frame(now));
    // The code that opens B starts to play it: the pair takes over after that.
    const listen = view.subscribe(({ session }, before) => {
      if (session?.name !== before.session?.name) queueMicrotask(() => this.#attachSecond());
    });
    this.#closers = [listen, ...this.#shareSelection()];
    this.#a.enter(this);
    this.#show();
    this.#attachSecond();
  }

  close(): void {
    this.#clock.pause();
    this.#divergences.reset();
    this.#ticker?.close();
    this.#ticker = undefined;
    for (const close of this.#closers) close();
    this.#closers = [];
  }

  play(): void {
    if (this.#clock.isPlaying) return;
    const { at, speed, loop } = this.#clock;
    // A loop may end where the recordings end.
    const isOver = speed > 0 && at >= this.#range.to && loop === undefined;
    if (isOver) this.#clock.seek(this.#range.from);
    this.#startsNextFrame = true;
    this.#clock.play(0);
    this.#show();
  }

  pause(): void {
    this.#clock.pause();
    this.#show();
  }

  seek(at: Instant): void {
    const { from, to } = this.#range;
    this.#clock.pause();
    this.#clock.seek(instant(clamp(at, from, Math.max(from, to))));
    this.#show();
  }

  setSpeed(speed: number): void {
    this.#clock.speed = speed;
    this.#show();
  }

  step(by: 1 | -1, to: StepUnit): boolean {
    const { at } = this.#clock;
    const inA = this.#a.step(at, by, to);
    const shift = this.#shift;
    const inB = shift === undefined ? undefined : this.#b?.step(at - shift, by, to);
    const found = [inA, inB === undefined ? undefined : inB + (shift ?? 0)]
      .filter((next) => next !== undefined)
      .toSorted((one, other) => (one - other) * by)[0];
    if (found === undefined) this.pause();
    else this.seek(instant(found));
    return found !== undefined;
  }

  setLoop(loop: Loop | undefined): void {
    this.#clock.loop = loop;
    const { at } = this.#clock;
    if (loop !== undefined && (at < loop.from || at > loop.to)) this.#clock.seek(loop.from);
    this.#show();
  }

  goToDivergence(by: 1 | -1): void {
    this.pause();
    this.#divergences.step(by);
  }

  addMarker(): void {
    this.#markers.add(this.#clock.at);
    this.#show();
  }

  /** Renames a marker of the viewer; `undefined` removes it. */
  renameMarker(at: Instant, name: string | undefined): void {
    this.#markers.rename(at, name);
    this.#show();
  }

  goLive(): void {
    this.seek(this.#range.to);
  }

  pauseLive(): void {
    this.goLive();
  }

  fork(): void {
    // Only simulations can be forked.
  }

  publish(): number {
    // `#frame` does that for both panes.
    return Infinity;
  }

  /** Makes B begin so long after A; `undefined` goes back to the computed shift. */
  shiftBy(milliseconds: number | undefined): void {
    this.#chosenShift =
      milliseconds === undefined ? undefined : clamp(milliseconds, -SHIFT_LIMIT_MS, SHIFT_LIMIT_MS);
    this.#divergences.reset();
    this.#clock.seek(this.#within(this.#clock.at));
    this.#show();
  }

  #divergenceDeps(): DivergenceDeps {
    return {
      recordings: () => {
        const shift = this.#shift;
        if (this.#b === undefined || shift === undefined || !this.#isRead) return undefined;
        return [this.#a.received, this.#b.received, shift];
      },
      at: () => this.#clock.at,
      seek: (at) => this.seek(at),
      clusters: () => [this.#a.clusterInView, this.#b?.clusterInView],
      onChange: () => this.#show(),
    };
  }

  #shareSelection(): readonly (() => void)[] {
    const [{ view: a }, { view: b }] = this.#panes;
    const follow = (from: typeof a, to: typeof a) =>
      from.subscribe(({ selected }, before) => {
        if (selected !== before.selected && selected !== to.getState().selected) {
          to.setState({ selected });
        }
      });
    return [follow(a, b), follow(b, a)];
  }

  #attachSecond(): void {
    const { view } = this.#panes[1];
    const { session } = view.getState();
    if (this.#ticker === undefined || session?.name === this.#b?.name) return;
    this.#chosenShift = undefined;
    this.#divergences.reset();
    this.#b = session === undefined ? undefined : new Pane(view, session);
    this.#b?.enter(this);
    this.#clock.seek(this.#within(this.#clock.at));
    this.pause();
  }

  get #alignment(): Alignment {
    if (this.#chosenShift !== undefined) return { by: "hand", shiftMs: this.#chosenShift };
    return alignmentOf(this.#a.span, (this.#b ?? this.#a).span);
  }

  /** Undefined while the alignment is not settled, so that B does not jump later. */
  get #shift(): number | undefined {
    const { by, shiftMs } = this.#alignment;
    return this.#b === undefined || by === "unsettled" ? undefined : shiftMs;
  }

  get #isRead(): boolean {
    return this.#a.isRead && this.#b?.isRead !== false;
  }

  get #range(): SeekableRange {
    return sharedRange(this.#clock.at, this.#a, this.#b, this.#shift);
  }

  #within(at: Instant): Instant {
    const { from, to } = this.#range;
    return instant(clamp(at, from, Math.max(from, to)));
  }

  /** Returns whether another frame is needed at once. */
  #frame(now: number): boolean {
    // Playback that was started between two frames begins with this one.
    if (this.#startsNextFrame && this.#clock.isPlaying) this.#clock.play(now);
    this.#startsNextFrame = false;
    const end = this.#clock.advance(now, this.#range);
    // The end still moves while a recording is being read; the beginning does not.
    if (end === "from" || (end !== undefined && this.#isRead)) this.#clock.pause();
    this.#update(now);
    this.#divergences.retryStep();
    if (this.#clock.isPlaying) return true;
    if (!this.#isRead) this.#ticker?.requestIn(READING_MS);
    return false;
  }

  /** Updates both panes at once, and requests the next frames. */
  #show(): void {
    if (this.#ticker === undefined) return;
    // Before the panes request theirs, so that the clock comes first in each frame.
    if (this.#clock.isPlaying || !this.#isRead) this.#ticker.request();
    this.#summaryAt = -Infinity;
    this.#update(undefined);
  }

  /** `now`: the time of the frame; undefined to update everything at once. */
  #update(now: number | undefined): void {
    const { at, isPlaying, speed } = this.#clock;
    const alignment = this.#alignment;
    const spotA = this.#a.show(at, isPlaying, speed);
    const shift = this.#shift;
    const atB = shift === undefined ? undefined : at - shift;
    const spotB = this.#b?.show(atB, isPlaying, speed) ?? NOWHERE;
    const isDue = now === undefined || !isPlaying || now - this.#summaryAt >= SUMMARY_MS;
    if (isDue) this.#summaryAt = now ?? -Infinity;
    this.#markers.gather(this.#a.markers, this.#b?.markers ?? [], shift);
    if (at !== this.state.getState().at) this.#divergences.cancelStep();
    this.state.setState({
      at,
      ...this.#range,
      playing: isPlaying,
      speed,
      loop: this.#clock.loop,
      markers: this.#markers.list,
      divergence: this.#divergences.view,
      alignment,
      spots: [spotA, spotB],
      hasBoth: this.#b !== undefined,
      ...(isDue && {
        differences: summarizeDifferences(this.#a.clusterInView, this.#b?.clusterInView),
      }),
    });
  }
}
