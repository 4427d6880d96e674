/**
 * The stage is the graph's render loop. Each frame reads the model, moves the nodes towards the
 * places that d3-force found for them, and composes a scene (staged-session.ts). Then it paints
 * the nodes, edges and packets (graph-canvas.ts). The loop sleeps while nothing moves, or while the
 * browser animates the packets.
 */
import { moveFocus } from "../input/focus.ts";
import { type Instant, clamp } from "#viewer/core/base/index.ts";
import { type Layout, createLayout } from "#viewer/core/picture/layout/index.ts";
import type { Scene } from "#viewer/core/picture/scene/index.ts";
import { GraphCanvas } from "./graph-canvas.ts";
import type { GraphModel, GraphSession, Stage } from "./graph-model.ts";
import { type StageIntents, createIntents, listenToHost } from "./intents.ts";
import { ringTextsOf } from "./ring-texts.ts";
import { type StagedFrame, type StagedSession, stageSession } from "./staged-session.ts";
import { type PageEnvironment, watchPage } from "./page-environment.ts";
import { type Ticker, createFloodFilter, createTicker } from "./ticker.ts";
import { tipPlaceOf } from "./tip-place.ts";
import { createViewport } from "./viewport.ts";

/** The longest step of an animation after the loop has slept, so that nodes don't jump. */
const LONGEST_STEP_MS = 50;
/** How often the picture polls for new messages during playback. */
const PLAYBACK_POLL_MS = 50;

export function mountStage(host: HTMLElement, model: GraphModel): Stage {
  return new CanvasStage(host, model);
}

/** Whether the session shows a live source at the present moment. */
function isLive({ name, playhead }: GraphSession): boolean {
  return name.type === "live" && playhead === undefined;
}

function listenToVisibility(listener: () => void): () => void {
  document.addEventListener("visibilitychange", listener);
  return () => document.removeEventListener("visibilitychange", listener);
}

class CanvasStage implements Stage {
  packetsPerSymbol = 1;
  isRearranged = false;
  hovered: string | undefined;
  tipPlace: Stage["tipPlace"];
  lastScene: Scene | undefined;
  ringTexts = "";
  readonly #model: GraphModel;
  readonly #host: HTMLElement;
  readonly #canvas: GraphCanvas;
  readonly #environment: PageEnvironment;
  readonly #ticker: Ticker;
  readonly #intents: StageIntents;
  /** The functions that remove the stage's own listeners. */
  readonly #closers: readonly (() => void)[];
  readonly #listeners = new Set<() => void>();
  #staged: StagedSession | undefined;
  /** When the last frame began, by the browser's clock. */
  #lastFrameAt = 0;
  /** The nodes or the camera moved in the last frame. */
  #wasSettling = false;
  /** The version of what the legend lists, when the listeners were last notified. */
  #sightingsVersion: number | undefined;
  /** Says whether to leave out a frame, because the messages come in a flood. */
  readonly #skipsFrame = createFloodFilter();

  constructor(host: HTMLElement, model: GraphModel) {
    this.#host = host;
    this.#model = model;

    this.#ticker = createTicker((now) => this.#frame(now));
    const request = (): void => this.#ticker.request();
    this.#canvas = new GraphCanvas(host, request);
    this.#environment = watchPage(host, request);

    this.#intents = createIntents({
      selection: model.selection,
      staged: () => this.#staged,
      size: () => this.#environment.size,
      hover: (uuid, isClickable) => this.#hover(uuid, isClickable),
      isEmbedded: model.isEmbedded ?? false,
      onChange: request,
      onPositionsChanged: () => this.#onPositionsChanged(),
    });

    this.#closers = [
      listenToHost(host, this.#intents, () => this.#environment.scale),
      listenToVisibility(() => model.interrupt?.()),
      model.subscribe(request, this),
    ];

    request();
  }

  get frames(): number {
    return this.#canvas.frames;
  }

  get layout(): Layout | undefined {
    return this.#staged?.layout;
  }

  get isIdle(): boolean {
    const now = this.#model.session()?.playheadTime() ?? 0;
    return this.#ticker.isAsleep && now >= this.#canvas.landsAt;
  }

  drawIfMoving(): void {
    if (!this.isIdle) this.#frame(performance.now());
  }

  fit(): void {
    this.#intents.fit();
  }

  resetLayout(): void {
    this.layout?.unpinAll();
    this.fit();
    this.#onPositionsChanged();
    // The reset button is about to disappear, so move the focus to the graph.
    moveFocus(this.#host, { preventScroll: true });
  }

  zoomBy(factor: number): void {
    this.#intents.zoom(factor);
  }

  pin(uuid: string, pinned: boolean): void {
    const layout = this.#staged?.layout;
    const place = layout?.positionOf(uuid);
    if (pinned && place !== undefined) layout?.pin(uuid, { x: place.x, y: place.y });
    if (!pinned) layout?.unpin(uuid);

    this.#onPositionsChanged();
    this.#ticker.request();
  }

  isPinned(uuid: string): boolean {
    return this.#staged?.layout.pins.has(uuid) ?? false;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  positionOf(uuid: string): { readonly x: number; readonly y: number } | undefined {
    const index = this.#staged?.layout.indexOf(uuid);
    const nodes = this.lastScene?.nodes;
    if (index === undefined || nodes === undefined) return undefined;

    const { scale } = this.#environment;
    return { x: (nodes.x[index] ?? 0) * scale, y: (nodes.y[index] ?? 0) * scale };
  }

  close(): void {
    this.#savePositions();
    this.#model.interrupt?.();
    this.#ticker.close();
    this.#environment.close();
    for (const close of this.#closers) close();
    this.#canvas.close();
  }

  /** Draws one frame. Returns true if another must follow immediately. */
  #frame(now: number): boolean {
    // A frame that is left out doesn't begin either, or React would render in it.
    const model = this.#model;
    const before = model.session();
    if (before && isLive(before) && this.#skipsFrame(before.eventLog.next)) return true;

    // 1. Let the page take in what has arrived since the last frame.
    model.beginFrame?.();
    const session = model.session();
    const { size } = this.#environment;
    if (session === undefined || size.width === 0 || size.height === 0) {
      model.interrupt?.();
      model.endFrame?.(undefined);
      return false;
    }

    // 2. Move the nodes, and describe what is to be drawn.
    const frame = this.#compose(session, now);

    // 3. Paint it, and update what React shows on top of the canvas.
    const at = session.playheadTime();
    const instantInView = { at, isLive: isLive(session), timers: frame.picture.timers };
    const isRough = this.#canvas.draw(frame, instantInView, this.#environment);
    this.#publishScene(frame.scene);
    model.endFrame?.(frame.picture);
    this.#placeTip(frame);
    this.#wasSettling = frame.isSettling;

    // 4. Go on while something moves; otherwise sleep. Packets that the browser animates need no
    // frames.
    const needsFrames = this.#canvas.isFlying ? frame.hasEffects : frame.isMoving;
    const isMoving = needsFrames && !this.#isPaused;
    if (isMoving || frame.isSettling || isRough) return true;

    this.#sleep(session, frame, at);
    return false;
  }

  #compose(session: GraphSession, now: number): StagedFrame {
    const longestMs = this.#wasSettling ? Infinity : LONGEST_STEP_MS;
    const elapsedMs = clamp(now - this.#lastFrameAt, 0, longestMs);
    this.#lastFrameAt = now;

    const { size, reducedMotion, systemTheme } = this.#environment;
    const theme = this.#model.theme?.() ?? "system";
    const surroundings = {
      size,
      theme: theme === "system" ? systemTheme : theme,
      reducedMotion,
      hovered: this.hovered,
      animatesSweeps: isLive(session),
    };

    const shown = this.#model.show(!reducedMotion && !document.hidden, session);
    return this.#ensureStaged(session).compose(shown, surroundings, elapsedMs);
  }

  /** Schedules a frame for when the picture changes by itself, as when an arrow fades. */
  #sleep(session: GraphSession, frame: StagedFrame, at: Instant): void {
    this.#canvas.endMotion();
    if (this.#isPaused) return;

    const onTopAt = frame.picture.held ? Infinity : (this.#model.nextChangeAt?.() ?? Infinity);
    const nextAt = Math.min(frame.nextChangeAt, onTopAt, this.#canvas.nextFrameAt(at));
    // Playback does not announce its next message, so poll for it.
    const longestMs = session.playhead === undefined ? Infinity : PLAYBACK_POLL_MS;
    this.#ticker.requestIn(Math.min(nextAt - at, longestMs));
  }

  get #isPaused(): boolean {
    return this.#model.session()?.isPaused?.() ?? false;
  }

  /** Keeps the painted scene, and tells the controls if something that they show has changed. */
  #publishScene(scene: Scene): void {
    this.lastScene = scene;
    const { packetsPerSymbol, sightings } = scene;
    const isRearranged = this.#staged?.isRearranged() ?? false;
    const ringTexts = ringTextsOf(scene);

    const isSame =
      this.ringTexts === ringTexts &&
      this.packetsPerSymbol === packetsPerSymbol &&
      this.isRearranged === isRearranged &&
      this.#sightingsVersion === sightings?.version;
    if (isSame) return;

    this.#sightingsVersion = sightings?.version;
    this.ringTexts = ringTexts;
    this.isRearranged = isRearranged;
    this.packetsPerSymbol = packetsPerSymbol;
    this.#notify();
  }

  /**
   * Positions the hovered node's tooltip. A dragged node has none, because React would have to
   * render it in every frame.
   */
  #placeTip({ scene: { nodes, size }, picture: { layout }, backdropChanged }: StagedFrame): void {
    const index = layout.isDragging ? undefined : layout.indexOf(this.hovered ?? "");
    const hadTip = this.tipPlace !== undefined;
    const hasTip = index !== undefined;
    const mayHaveMoved = hasTip && backdropChanged;
    if (hasTip === hadTip && !mayHaveMoved) return;

    const { scale } = this.#environment;
    this.tipPlace = hasTip ? tipPlaceOf(nodes, index, size, scale) : undefined;
    this.#notify();
  }

  /**
   * Returns the session's layout, camera and scene composer, and creates them for a new session.
   */
  #ensureStaged(session: GraphSession): StagedSession {
    const last = this.#staged;
    if (last?.session === session) return last;

    if (last?.session.name === session.name) {
      // Seeking replaces the session but not the source, so keep the layout and the camera.
      this.#staged = stageSession(session, last);
      return this.#staged;
    }

    this.#savePositions();
    this.hovered = undefined;

    const layout = createLayout();
    layout.restore(this.#model.loadPositions?.(session) ?? new Map());
    const viewport = createViewport(() => this.#environment.reducedMotion);
    this.#staged = stageSession(session, { layout, viewport });
    return this.#staged;
  }

  #hover(uuid: string | undefined, isClickable: boolean): void {
    this.#host.style.cursor = isClickable ? "pointer" : "";
    if (uuid === this.hovered) return;

    this.hovered = uuid;
    this.tipPlace = undefined;
    this.#notify();
    this.#ticker.request();
  }

  #onPositionsChanged(): void {
    this.#savePositions();
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }

  #savePositions(): void {
    if (this.#staged === undefined) return;
    const { session, layout } = this.#staged;
    this.#model.savePositions?.(session, layout.listPinnedPositions());
  }
}
