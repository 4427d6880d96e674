/**
 * Puts a scene on the screen. Nodes and edges are painted on the canvas. Packets are too, except in
 * slow motion and light live traffic, where they are elements that the browser animates.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import { packetSize } from "#viewer/core/picture/scene/index.ts";
import type { ShownTimers } from "#viewer/core/picture/overlays/index.ts";
import { FlightLayer } from "./flight-layer.ts";
import { FlightLimit } from "./flight-limit.ts";
import { LabelCovers, findTextsInTheWay } from "./label-covers.ts";
import { backdropKey } from "./backdrop-key.ts";
import { ScenePainter, paysToPaintDirectly } from "../paint/index.ts";
import type { PageEnvironment } from "./page-environment.ts";
import type { StagedFrame } from "./staged-session.ts";
import { SweepLayer } from "./sweep-layer.ts";
import { TimerLayer } from "./timer-layer.ts";

interface DrawnInstant {
  readonly at: Instant;
  /** False during playback, where time can change speed, jump or stop. */
  readonly isLive: boolean;
  readonly timers: ShownTimers | undefined;
}

export class GraphCanvas {
  /** The number of painted frames. */
  frames = 0;
  /** True while packets are animated elements instead of being painted on the canvas. */
  isFlying = false;
  readonly #canvas = document.createElement("canvas");
  readonly #painter: ScenePainter;
  readonly #flights: FlightLayer;
  readonly #covers: LabelCovers;
  readonly #sweeps = new SweepLayer(this.#canvas);
  readonly #timers: TimerLayer;
  readonly #flightLimit = new FlightLimit();
  /** The `backdropKey` of what is on the canvas, if it has one. */
  #paintedKey: string | undefined;
  /** The last frame painted packets on the canvas, which the next must erase. */
  #paintedPackets = false;
  /** Whether nodes or edges changed in the last frame. */
  #wasBackdropChanged = false;
  /** How often a canvas has lost its picture. */
  #contextLosses = 0;
  readonly #closed = new AbortController();

  constructor(host: HTMLElement, requestFrame: () => void) {
    this.#canvas.setAttribute("aria-hidden", "true");
    host.prepend(this.#canvas);

    this.#painter = new ScenePainter(this.#canvas);
    this.#covers = new LabelCovers(this.#canvas);
    this.#flights = new FlightLayer(this.#canvas);
    this.#timers = new TimerLayer(this.#canvas);

    // A reset of the GPU empties this canvas, and those of packets and labels. Its event doesn't
    // bubble, so it is captured.
    const repaint = (): void => {
      this.#contextLosses += 1;
      this.#painter.invalidate();
      requestFrame();
    };
    host.addEventListener("contextrestored", repaint, {
      capture: true,
      signal: this.#closed.signal,
    });
  }

  /** The instant at which the last packet has landed, and the last ring has faded. */
  get landsAt(): number {
    return Math.max(this.#flights.landsAt, this.#sweeps.endsAt);
  }

  /**
   * When the animations need the next frame after `at`: for the election timers, or to cancel those
   * of the packets once the last has landed.
   */
  nextFrameAt(at: Instant): number {
    const { landsAt } = this.#flights;
    return Math.min(this.#timers.nextAt, landsAt > at ? landsAt : Infinity);
  }

  /** Draws a frame. Returns true if it was painted with reduced detail and needs repainting. */
  draw(frame: StagedFrame, instant: DrawnInstant, environment: PageEnvironment): boolean {
    const { scene } = frame;
    const { at, isLive } = instant;
    const { size, pixelRatio, scale, reducedMotion } = environment;

    // 1. Find out what has changed, and whether the browser is to animate the packets.
    const timersMayDiffer = this.#showTimers(frame, instant, scale);
    const backdropChanged =
      (frame.backdropChanged || timersMayDiffer) && this.#noteBackdrop(frame, isLive);
    const isFlying = this.#decideOnFlying(frame, instant, backdropChanged);
    const paintsPackets = scene.packets.count > 0 && !isFlying;
    const packetsDiffer = isFlying !== this.isFlying || paintsPackets || this.#paintedPackets;

    // 2. Paint the canvas, unless it already shows this frame.
    const painter = this.#painter;
    painter.resize(size.width, size.height, pixelRatio);
    if (backdropChanged || packetsDiffer || painter.isBlank || painter.isRough) {
      this.#paint(frame, backdropChanged, isFlying, pixelRatio);
    }

    this.#wasBackdropChanged = backdropChanged;
    this.#paintedPackets = paintsPackets;
    this.isFlying = isFlying;

    // 3. Update the animated elements above it.
    this.#flights.show(isFlying ? frame.flights() : [], at, {
      theme: scene.theme,
      size: packetSize(scene.nodes),
      pixelRatio,
      scale,
      areFixed: reducedMotion,
      contextLosses: this.#contextLosses,
    });
    this.#sweeps.show(frame, at, scale);

    return painter.isRough;
  }

  /**
   * Shows the election timers as elements, or adds them to the scene. Returns true if the canvas
   * has timers to paint or to erase.
   */
  #showTimers(frame: StagedFrame, { timers, isLive }: DrawnInstant, scale: number): boolean {
    const { scene } = frame;
    const hadPaintedTimers = scene.paintedTimers !== undefined;
    scene.paintedTimers = timers && this.#timers.show(frame, timers, { scale, isLive });
    return hadPaintedTimers || scene.paintedTimers !== undefined;
  }

  /** Decides whether this frame's packets are animated elements. Call it once for each frame. */
  #decideOnFlying(frame: StagedFrame, instant: DrawnInstant, backdropChanged: boolean): boolean {
    const areFew = this.#flightLimit.allows(frame.scene, instant.at, this.isFlying);
    // If the canvas is painted in every frame anyway, painting the packets too is cheaper.
    const keepsChanging = backdropChanged && this.#wasBackdropChanged;
    return frame.isStep || (instant.isLive && !keepsChanging && areFew);
  }

  #paint(
    { scene, isSettling }: StagedFrame,
    backdropChanged: boolean,
    isFlying: boolean,
    pixelRatio: number,
  ): void {
    const painter = this.#painter;
    if (isSettling && !isFlying && paysToPaintDirectly(scene, pixelRatio)) {
      painter.paintDirectly(scene);
    } else {
      painter.paint(scene, backdropChanged, isFlying);
    }

    this.#covers.show(isFlying ? findTextsInTheWay(scene) : [], painter);
    this.frames += 1;
  }

  /** Remembers how the backdrop looks. Returns false if it is known to look as it did before. */
  #noteBackdrop({ scene, isSettling }: StagedFrame, isLive: boolean): boolean {
    const before = this.#paintedKey;
    // Motion and playback paint each frame anyway, so a key would only add work.
    this.#paintedKey = isLive && !isSettling ? backdropKey(scene) : undefined;
    return this.#paintedKey === undefined || this.#paintedKey !== before;
  }

  /** Called when motion has stopped, so that the next change is painted in full detail. */
  endMotion(): void {
    this.#wasBackdropChanged = false;
    this.#painter.endMotion();
  }

  close(): void {
    this.#closed.abort();
    this.#flights.close();
    this.#sweeps.close();
    this.#timers.close();
    this.#covers.close();
    this.#canvas.remove();
  }
}
