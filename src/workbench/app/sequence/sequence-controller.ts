/** Draws the sequence on its canvas; the loop sleeps while nothing moves and nothing arrives. */
import type { Point } from "#viewer/core/base/index.ts";
import {
  type TimeBounds,
  spanOf,
  windowOver,
  windowPlacing,
} from "#workbench/core/picture/axis/time-window.ts";
import {
  type SequenceComposer,
  type SequenceInput,
  EMPTY_SEARCH,
  type SequenceSearch,
  createSequenceComposer,
} from "#workbench/core/picture/sequence/index.ts";
import { type SequenceStyle, type SequenceTarget, SequencePainter } from "./canvas/index.ts";
import { onCanvasReset } from "../browser/index.ts";
import { createTicker, watchPage } from "#viewer/app/graph/index.ts";
import {
  type Actions,
  type Session,
  type AppState,
  type AppStore,
  instantFormat,
} from "../store/index.ts";
import { type SequenceControls, listenToInput } from "./sequence-input.ts";
import { SequenceLines } from "./sequence-lines.ts";
import { sequenceSettings, setFolded } from "./sequence-settings.ts";
import { FoldedView, inputWithoutTexts } from "./folded-view.ts";
import { nextEvent } from "./message-step.ts";
import {
  COUNT_EVERY_MS,
  type SelectedArrow,
  createSequenceViewStore,
  shownOnAxis,
  viewStateUpdater,
} from "./view-state.ts";
import { ViewWindow, windowShowing } from "./view-window.ts";

/** While time runs, the folded view is redrawn at this interval, however many messages arrive. */
const ROWS_EVERY_MS = 100;

interface SessionSequence {
  readonly lines: SequenceLines;
  readonly composer: SequenceComposer;
  readonly painter: SequencePainter;
  readonly folded: FoldedView;
}

/**
 * Owns the sequence's canvas and drawing loop. The toolbar and the input handlers call its methods.
 */
export class MountedSequence implements SequenceControls {
  readonly viewState = createSequenceViewStore();
  readonly #updateViewState = viewStateUpdater(this.viewState);
  readonly #store: AppStore;
  readonly #canvas = document.createElement("canvas");
  readonly #page: ReturnType<typeof watchPage>;
  readonly #ticker = createTicker(() => {
    this.#frame();
    return false;
  });
  readonly window = new ViewWindow(() => this.#page.size);
  readonly #closers: readonly (() => void)[];
  #sequence: SessionSequence | undefined;
  #search: SequenceSearch = EMPTY_SEARCH;
  /** The selected event, by its sequence number. */
  #selectedEvent: number | undefined;
  #cuts = 0;
  /** When the folded view's next redraw is due. Until then, new messages request no frame. */
  #rowsDue = 0;

  constructor(host: HTMLElement, store: AppStore, actions: Actions) {
    this.#store = store;
    this.#canvas.setAttribute("aria-hidden", "true");
    host.prepend(this.#canvas);
    const request = (): void => this.#ticker.request();
    this.#page = watchPage(host, request);

    this.#closers = [
      ...listenToInput(this, { host, store, actions, scale: () => this.#page.scale }),
      store.subscribe((now, before) => {
        if (now.hint !== before.hint) return;
        if (showsPresent(now) && !showsPresent(before)) this.follow();
        if (now.version === before.version || performance.now() >= this.#rowsDue) request();
      }),
      sequenceSettings.subscribe(() => this.#applySettings()),
      onCanvasReset(this.#canvas, () => {
        this.#sequence?.painter.forget();
        request();
      }),
    ];

    this.#applySettings();
  }

  get order(): readonly string[] {
    return this.#sequence?.lines.order ?? [];
  }

  setSearch(search: SequenceSearch): void {
    this.#search = search;
    this.#ticker.request();
  }

  follow(): void {
    this.window.isFollowing = true;
    this.#ticker.request();
  }

  pan(byX: number, byY: number): void {
    this.#moveWindow((bounds) => this.window.pan(byX, byY, bounds));
    if (byY === 0 || this.#folded === undefined) return;
    const isAtEnd = this.#folded.window.scroll(-byY);
    const { time, slowMotion } = this.#store.getState();
    if (slowMotion === undefined) this.window.isFollowing = isAtEnd && time === undefined;
  }

  zoomBy(factor: number, share = 0.5): void {
    if (this.#folded) {
      this.#folded.window.zoomBy(factor);
    } else {
      this.#moveWindow((bounds) => this.window.zoom(factor, share, bounds));
    }
    this.#ticker.request();
  }

  /** Zooms out to the whole history. This leaves the folded view, whose rows can't all fit. */
  showAll(): void {
    setFolded(false);
    this.#moveWindow((bounds) => this.window.showAll(bounds));
  }

  showBeginning(): void {
    this.#folded?.window.showFrom(0);
    this.#moveWindow((bounds) => this.window.showBeginning(bounds));
  }

  /** Zooms in until every event of the arrow can be told apart. */
  zoomTo({ first, last }: SelectedArrow): void {
    const span = Math.max(last - first, 1) * 1.5;
    const next = windowPlacing((first + last) / 2, 0.5, span);
    setFolded(false);
    this.#moveWindow((bounds) => this.window.move(next, bounds));
  }

  under(at: Point): SequenceTarget | undefined {
    return (this.#folded ?? this.#sequence?.painter)?.under(at);
  }

  select(seq: number | undefined): void {
    const isDeselected = seq === undefined && this.#selectedEvent !== undefined;
    if (isDeselected && this.#folded?.window.scroll(0) === true) this.follow();
    this.#selectedEvent = seq;
    const event = seq === undefined ? undefined : this.#sequence?.lines.eventLog.eventAt(seq);
    const next = event && windowShowing(this.window.window, event.at);

    // Move the window to the event, which also stops following the live time. The folded view stops
    // even if the event is visible, because new rows would push it out of view.
    if (next !== undefined && (next !== this.window.window || this.window.isFolded)) {
      this.#moveWindow((bounds) => this.window.move(next, bounds));
    }

    this.#ticker.request();
  }

  selectNext(by: 1 | -1): void {
    const input = this.picture()?.input;
    if (input === undefined) return;
    const { eventLog, matcher, selectedNode, window } = input;
    const edge = by > 0 ? eventLog.seqAt(window.from) - 1 : eventLog.seqAt(window.to);
    const next = this.#folded
      ? this.#folded.window.next(input, by, selectedNode)
      : nextEvent(eventLog, matcher, this.#selectedEvent ?? edge, by, selectedNode);
    if (next !== undefined) this.select(next);
  }

  /** Returns everything needed to draw the visible part again, for example into a file. */
  picture(keepsTexts = true) {
    const state = this.#store.getState();
    const { width, height } = this.#page.size;
    if (state.session === undefined || width === 0 || height === 0) return undefined;
    const input = this.#input(state, state.session);
    const rows = this.#folded?.compose(input, state, this.window.isFollowing, keepsTexts);
    const { composer } = this.#sequenceOf(state.session);
    const drawn = keepsTexts ? input : inputWithoutTexts(input);
    return { composer, input: drawn, rows, style: this.#style(state) };
  }

  close(): void {
    this.#ticker.close();
    this.#page.close();
    for (const close of this.#closers) close();
    this.#canvas.remove();
  }

  get #folded(): FoldedView | undefined {
    return this.window.isFolded ? this.#sequence?.folded : undefined;
  }

  /**
   * Applies the folding and orientation settings. If the viewer has scrolled to an earlier time,
   * the view stays at that time when folding is switched on or off.
   */
  #applySettings(): void {
    const { isFolded, orientation } = sequenceSettings.getState();
    const { window } = this;
    const folded = this.#sequence?.folded;
    if (folded && isFolded !== window.isFolded && !window.isFollowing) {
      const from = folded.rows[0]?.at ?? 0;
      const to = folded.rows.at(-1)?.last ?? 0;
      if (isFolded) {
        folded.window.showFrom(window.window.from);
      } else {
        window.window = windowOver(from, to, spanOf(window.window));
      }
    }

    if (orientation !== window.orientation) window.scrolled = 0;
    window.isFolded = isFolded;
    window.orientation = orientation;
    this.#ticker.request();
  }

  #style({ theme, greyed }: AppState): SequenceStyle {
    return { theme: theme === "system" ? this.#page.systemTheme : theme, greyed };
  }

  #sequenceOf(session: Session): SessionSequence {
    const eventLog = session.fullEventLog;
    if (this.#sequence?.lines.eventLog !== eventLog) {
      const composer = createSequenceComposer(eventLog);
      const painter = new SequencePainter(this.#canvas, composer);

      this.#sequence = {
        lines: new SequenceLines(session),
        composer,
        painter,
        folded: new FoldedView(),
      };

      this.#selectedEvent = undefined;
      this.window.isFollowing = true;
    }

    // Clear the selection if the event log has dropped the event. Also clear it if a simulation
    // went back in time and cut the log, because the event's number is then used again.
    const isGone = this.#selectedEvent !== undefined && this.#selectedEvent < eventLog.first;
    if (eventLog.cuts !== this.#cuts || isGone) this.#selectedEvent = undefined;
    this.#cuts = eventLog.cuts;
    return this.#sequence;
  }

  #input(state: AppState, session: Session): SequenceInput {
    const { lines } = this.#sequenceOf(session);
    lines.update(this.window, state.slowMotion?.replay);
    const { eventLog, history, order, shortNames } = lines;
    this.window.showNode(state.selected, order);
    this.window.clampScroll(order.length);
    const { window, orientation, scrolled } = this.window;
    const playheadTime = timeInView(state, session);

    return {
      eventLog,
      history,
      order,
      window,
      size: this.#page.size,
      orientation,
      scrolled,
      matcher: lines.matcher(this.#search, state.hiddenKinds),
      selectedNode: state.selected,
      selectedEvent: this.#selectedEvent,
      liveTime: session.liveTime(),
      playheadTime,
      dayShift: instantFormat(state).dayShiftAt(playheadTime),
      shortNames: shortNames.names,
      cutName: shortNames.cut,
    };
  }

  #frame(): void {
    const state = this.#store.getState();
    const { session } = state;
    const { size, pixelRatio, reducedMotion } = this.#page;
    if (session === undefined || size.width === 0 || size.height === 0) return;

    const { painter } = this.#sequenceOf(session);
    const isLive = showsPresent(state);
    const isRunning = isLive ? session.isPaused?.() !== true : state.time?.playing === true;
    this.window.follow(timeInView(state, session), isLive, isRunning, reducedMotion);
    const input = this.#input(state, session);
    const style = this.#style(state);
    const { isFollowing } = this.window;
    const now = performance.now();
    painter.resize(size.width, size.height, pixelRatio);
    const rows = this.#folded?.compose(input, state, isFollowing);
    this.#rowsDue = rows && isRunning ? now + ROWS_EVERY_MS : 0;

    if (rows !== undefined) {
      painter.paintRows(rows.scene, style);
      this.#updateViewState(input, rows.shown, isFollowing);
      if (isRunning) this.#ticker.requestIn(ROWS_EVERY_MS);
      return;
    }

    const painted = painter.paint(input, style);
    const isWaiting = this.#updateViewState(input, shownOnAxis(painted), isFollowing, now);
    const isMoving = (isFollowing || !isLive) && isRunning;
    if (painted.isRough) {
      this.#ticker.requestIn(0);
    } else if (isMoving) {
      this.#ticker.requestIn(this.window.stepMs(pixelRatio, reducedMotion));
    } else if (isWaiting) {
      this.#ticker.requestIn(COUNT_EVERY_MS);
    }
  }

  #moveWindow(move: (bounds: TimeBounds) => void): void {
    const { session } = this.#store.getState();
    if (session === undefined) return;
    const { beginning: from } = this.#sequenceOf(session).lines;
    move({ from, to: Math.max(from, session.liveTime()) });
    this.#ticker.request();
  }
}

function showsPresent({ time, slowMotion }: AppState): boolean {
  return time === undefined && slowMotion === undefined;
}

function timeInView({ slowMotion }: AppState, session: Session) {
  return slowMotion?.replay.steps[slowMotion.step]?.at ?? session.playheadTime();
}
