/**
 * Packets as elements above the canvas, each with one animation of `transform`. The browser's
 * compositor moves them: while they fly, no script runs and no canvas is drawn.
 */
import type { Instant } from "../../../core/base/index.ts";
import { CIRCLE_LIMIT } from "../../../core/picture/layout/index.ts";
import {
  type Flight,
  type Scene,
  type SceneLabel,
  pointOn,
  touches,
} from "../../../core/picture/scene/index.ts";
import type { ThemeName } from "../../../core/picture/theme/index.ts";
import { type ScenePainter, drawPacketOn } from "../paint/index.ts";

export interface FlightLook {
  readonly theme: ThemeName;
  /** Half the width of a packet, in units of the picture. */
  readonly size: number;
  readonly pixelRatio: number;
  /** CSS pixels for each unit of the picture. */
  readonly scale: number;
  /** Motion is reduced: packets stay in place and fade. */
  readonly areFixed: boolean;
}

interface PacketElement {
  /** Identifies the image on the canvas. */
  readonly key: string;
  readonly canvas: HTMLCanvasElement;
}

interface FlyingPacket extends PacketElement {
  readonly animation: Animation;
  readonly path: string;
}

/** More packets than this cost less on the canvas: heartbeats and replies of five nodes are 8. */
const MOST = 12;
/** A lower limit for switching to elements, so that a steady stream does not switch often. */
const MOST_AT_ONCE = 8;
/** A curve is flown as straight pieces between these shares of it. */
const WAYPOINTS = [0, 0.25, 0.5, 0.75, 1];
/** Outside the stage, which clips it. */
const AWAY = "translate(-99rem)";

/**
 * Whether the packets of a scene can be elements: there are few, and none is left out. `areFlying`:
 * they are already.
 */
export function canFly({ packets, inFlight }: Scene, areFlying: boolean): boolean {
  return inFlight <= (areFlying ? MOST : MOST_AT_ONCE) && packets.count === inFlight;
}

export class FlightLayer {
  readonly #layer = document.createElement("div");
  #flying = new Map<number, FlyingPacket>();
  /** Unused elements, kept for the next packet that looks the same. */
  readonly #resting: PacketElement[] = [];
  /** When the last live packet lands. */
  landsAt = 0;

  constructor(canvas: HTMLCanvasElement) {
    this.#layer.setAttribute("aria-hidden", "true");
    this.#layer.style.pointerEvents = "none";
    canvas.after(this.#layer);
  }

  /** Shows these flights and no others. The clock runs as the wall clock does. */
  show(flights: readonly Flight[], at: Instant, look: FlightLook): void {
    const before = this.#flying;
    if (before.size === 0 && flights.length === 0) return;
    this.#flying = new Map();
    this.landsAt = 0;
    const lookKey = JSON.stringify(look);
    for (const flight of flights) {
      const key = [flight.kind, flight.direction, lookKey].join(" ");
      const keyframes = keyframesOf(flight, look);
      const path = JSON.stringify(keyframes);
      let packet = before.get(flight.seq);
      if (packet?.key === key) {
        before.delete(flight.seq);
        // A node is dragged, or the camera moves.
        if (packet.path !== path) {
          (packet.animation.effect as KeyframeEffect).setKeyframes(keyframes);
          packet = { ...packet, path };
        }
      } else {
        const element = this.#elementFor(key, flight, look);
        const animation = element.canvas.animate(keyframes, flight.durationMs);
        const now = Number(document.timeline.currentTime);
        animation.startTime = now - (at - flight.startsAt);
        packet = { ...element, animation, path };
      }
      this.#flying.set(flight.seq, packet);
      if (flight.seq < 0) continue;
      this.landsAt = Math.max(this.landsAt, flight.startsAt + flight.durationMs);
    }
    for (const { key, canvas, animation } of before.values()) {
      animation.cancel();
      this.#resting.push({ key, canvas });
    }
    for (const { canvas } of this.#resting.splice(0, this.#resting.length - MOST)) canvas.remove();
  }

  close(): void {
    this.#layer.remove();
  }

  #elementFor(key: string, { kind, direction }: Flight, look: FlightLook): PacketElement {
    const known = this.#resting.findIndex((element) => element.key === key);
    const [element] = known === -1 ? [] : this.#resting.splice(known, 1);
    if (element !== undefined) return element;
    const canvas = document.createElement("canvas");
    drawPacketOn(canvas, { kind, direction, ...look });
    const width = (canvas.width / look.pixelRatio) * look.scale;
    Object.assign(canvas.style, {
      // The middle of the packet is at the corner of the stage.
      inset: `${-width / 2}px auto auto ${-width / 2}px`,
      width: `${width}px`,
      height: `${width}px`,
      transform: AWAY,
    });
    this.#layer.append(canvas);
    return { key, canvas };
  }
}

/** A packet's path as CSS keyframes: the browser computes the positions between them. */
function keyframesOf(
  { from, to, curve }: Flight,
  { scale, areFixed }: FlightLook,
): PropertyIndexedKeyframes {
  const transform = WAYPOINTS.map((done) => {
    const share = from + (to - from) * done;
    const { x, y } = curve.isLoop ? curve : pointOn(curve, share);
    const place = `translate(${x * scale}px, ${y * scale}px)`;
    // A loop begins below its middle.
    return curve.isLoop
      ? `${place} rotate(${share}turn) translateY(${curve.spanX * scale}px)`
      : place;
  });
  return areFixed ? { transform, opacity: [1, 0] } : { transform };
}

/** The texts that a packet may pass under. Each cover costs the compositor time in every frame. */
export function textsInTheWay(scene: Scene): readonly Pick<SceneLabel, "box">[] {
  const texts = [...scene.labels, ...scene.plates, ...(scene.failing?.tags ?? [])];
  if (scene.nodes.count > CIRCLE_LIMIT) return texts;
  return texts.filter(({ box }) => scene.arrows.some(({ curve }) => touches(curve, box, 4)));
}

/** Copies of the names above the flying packets, which pass under them. */
export class NameCovers {
  readonly #layer = document.createElement("div");
  readonly #covers: HTMLCanvasElement[] = [];

  /** `canvas`: the one with the names; both layers fill its parent. */
  constructor(canvas: HTMLCanvasElement) {
    this.#layer.setAttribute("aria-hidden", "true");
    this.#layer.style.pointerEvents = "none";
    canvas.parentElement?.append(this.#layer);
  }

  /** Covers these names, as they were last painted, and no others. */
  show(labels: readonly Pick<SceneLabel, "box">[], painter: ScenePainter): void {
    for (const cover of this.#covers.splice(labels.length)) cover.remove();
    for (const [index, { box }] of labels.entries()) {
      const cover = (this.#covers[index] ??= document.createElement("canvas"));
      painter.copy(box, cover);
      if (!cover.isConnected) this.#layer.append(cover);
    }
  }

  close(): void {
    this.#layer.remove();
  }
}
