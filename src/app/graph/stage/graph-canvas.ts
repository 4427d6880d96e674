/**
 * Draws the graph on its canvas. Live, the browser moves a few packets by itself, as elements above
 * the canvas; the names lie above both.
 */
import type { Instant } from "../../../core/base/index.ts";
import { packetSize } from "../../../core/picture/scene/index.ts";
import { FlightLayer, NameCovers, canFly, textsInTheWay } from "./flight-layer.ts";
import { ScenePainter } from "../paint/index.ts";
import type { PageEnvironment } from "./page-environment.ts";
import type { StagedFrame } from "./staged-session.ts";

export interface DrawnInstant {
  readonly at: Instant;
  /** Time runs as the wall clock does: elsewhere it has its own speed, jumps, or stands still. */
  readonly isLive: boolean;
}

export class GraphCanvas {
  /** The number of painted frames. */
  frames = 0;
  /** The browser moves the packets. */
  isFlying = false;
  readonly #canvas = document.createElement("canvas");
  readonly #painter: ScenePainter;
  readonly #flights: FlightLayer;
  readonly #names: NameCovers;
  #hadPackets = false;
  /** Nodes or wires changed in the last frame: while they move, elements would cost more. */
  #hasMoved = false;

  constructor(host: HTMLElement) {
    this.#canvas.setAttribute("aria-hidden", "true");
    host.prepend(this.#canvas);
    this.#painter = new ScenePainter(this.#canvas);
    this.#names = new NameCovers(this.#canvas);
    this.#flights = new FlightLayer(this.#canvas);
  }

  /** When the last packet lands that the browser moves. */
  get landsAt(): number {
    return this.#flights.landsAt;
  }

  /** Returns true if the next frame is needed to show all details. */
  draw(frame: StagedFrame, { at, isLive }: DrawnInstant, environment: PageEnvironment): boolean {
    const { scene, backdropChanged } = frame;
    const { size, pixelRatio, scale, reducedMotion } = environment;
    const painter = this.#painter;
    painter.resize(size.width, size.height, pixelRatio);
    const isMoving = backdropChanged && this.#hasMoved;
    const isFlying = frame.isStep || (isLive && !isMoving && canFly(scene, this.isFlying));
    this.#hasMoved = backdropChanged;
    const hasPackets = scene.packets.count > 0 && !isFlying;
    const isOther = isFlying !== this.isFlying || hasPackets || this.#hadPackets;
    if (backdropChanged || isOther || painter.isBlank || painter.isRough) {
      painter.paint(scene, backdropChanged, isFlying);
      this.#names.show(isFlying ? textsInTheWay(scene) : [], painter);
      this.frames += 1;
    }
    this.#hadPackets = hasPackets;
    this.isFlying = isFlying;
    this.#flights.show(isFlying ? frame.flights() : [], at, {
      theme: scene.theme,
      size: packetSize(scene.nodes),
      pixelRatio,
      scale,
      areFixed: reducedMotion,
    });
    return painter.isRough;
  }

  /** Nothing moves any more. */
  rest(): void {
    this.#hasMoved = false;
    this.#painter.rest();
  }

  close(): void {
    this.#flights.close();
    this.#names.close();
    this.#canvas.remove();
  }
}
