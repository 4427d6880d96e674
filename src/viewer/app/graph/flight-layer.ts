/**
 * Shows packets as elements above the canvas, each with one animation of `transform`. The browser's
 * compositor moves them, so no script runs and no canvas is drawn while they fly.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import { type Flight, pointOn } from "#viewer/core/picture/scene/index.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";
import { drawPacketOn, drawnDirection } from "../paint/index.ts";
import { MOST_AT_ONCE, MOST_IN_BURST } from "./flight-limit.ts";

interface FlightLook {
  /** How often the canvases have lost their pictures. No image from before is used again. */
  readonly contextLosses: number;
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
  /** Identifies the curve that the animation follows. */
  readonly path: string;
}

/** A curve is approximated by straight segments between these fractions of its length. */
const WAYPOINTS = [0, 0.25, 0.5, 0.75, 1];
/** A transform that parks an unused element outside the stage, where it is clipped. */
const AWAY = "translate(-99rem)";
/**
 * An animation that ends by itself costs the main thread about four frames. So it goes on for this
 * long after its packet has landed, out of sight, and a frame that is drawn anyway cancels it.
 */
const OVERTIME_MS = 1_000;

export class FlightLayer {
  readonly #layer = document.createElement("div");
  /** The packets in flight, by their messages' sequence numbers. */
  #flying = new Map<number, FlyingPacket>();
  /** Unused elements, kept for the next packet that looks the same. */
  readonly #unused: PacketElement[] = [];
  /** The instant at which the last packet of live traffic arrives. */
  landsAt = 0;

  constructor(canvas: HTMLCanvasElement) {
    this.#layer.setAttribute("aria-hidden", "true");
    this.#layer.style.pointerEvents = "none";
    canvas.after(this.#layer);
  }

  /** Replaces the displayed flights. Their animations run in real time, starting from `at`. */
  show(flights: readonly Flight[], at: Instant, look: FlightLook): void {
    const before = this.#flying;
    if (before.size === 0 && flights.length === 0) return;

    this.#flying = new Map();
    this.landsAt = 0;
    const lookKey = JSON.stringify(look);

    for (const flight of flights) {
      const direction = drawnDirection(flight.kind, look.size, flight.direction);
      const key = [flight.kind, direction, lookKey].join(" ");

      const known = before.get(flight.seq);
      if (known?.key === key) {
        before.delete(flight.seq);
        this.#flying.set(flight.seq, followPath(known, flight, look));
      } else {
        this.#flying.set(flight.seq, this.#launch(key, flight, at, look));
      }

      if (isLiveTraffic(flight)) {
        this.landsAt = Math.max(this.landsAt, flight.startsAt + flight.durationMs);
      }
    }

    // The packets that remain have landed, or look different now.
    this.#retire(before);
  }

  close(): void {
    this.#layer.remove();
  }

  /** Starts a packet's animation, as far into its flight as it is at `at`. */
  #launch(key: string, flight: Flight, at: Instant, look: FlightLook): FlyingPacket {
    const element = this.#takeElement(key, flight, look);
    const animation = element.canvas.animate(createKeyframes(flight, look), animationMs(flight));
    const now = Number(document.timeline.currentTime);
    animation.startTime = now - (at - flight.startsAt);
    return { ...element, animation, path: createPathKey(flight) };
  }

  /** Cancels the packets' animations, and keeps as many unused elements as a burst needs. */
  #retire(packets: ReadonlyMap<number, FlyingPacket>): void {
    for (const { key, canvas, animation } of packets.values()) {
      animation.cancel();
      this.#unused.push({ key, canvas });
    }

    for (const { canvas } of this.#unused.splice(0, this.#unused.length - MOST_IN_BURST)) {
      canvas.remove();
    }
  }

  /** Returns an element that shows the packet: an unused one that looks the same, or a new one. */
  #takeElement(key: string, { kind, direction }: Flight, look: FlightLook): PacketElement {
    const known = this.#unused.findIndex((element) => element.key === key);
    const [element] = known === -1 ? [] : this.#unused.splice(known, 1);
    if (element !== undefined) return element;

    // Drawing on a spare canvas costs less than making one.
    const spare = this.#unused.length >= MOST_AT_ONCE ? this.#unused.shift() : undefined;
    const canvas = spare?.canvas ?? document.createElement("canvas");
    drawPacketOn(canvas, { kind, direction, ...look });

    const width = (canvas.width / look.pixelRatio) * look.scale;
    Object.assign(canvas.style, {
      // Centre the packet on the stage's origin, so that `translate` positions its centre.
      inset: `${-width / 2}px auto auto ${-width / 2}px`,
      width: `${width}px`,
      height: `${width}px`,
      transform: AWAY,
    });

    if (spare === undefined) this.#layer.append(canvas);
    return { key, canvas };
  }
}

function createPathKey({ curve, from, to }: Flight): string {
  return JSON.stringify([curve, from, to]);
}

/** Keeps a flying packet on its path, which changes when a node is dragged or the camera moves. */
function followPath(packet: FlyingPacket, flight: Flight, look: FlightLook): FlyingPacket {
  const path = createPathKey(flight);
  if (packet.path === path) return packet;

  (packet.animation.effect as KeyframeEffect).setKeyframes(createKeyframes(flight, look));
  return { ...packet, path };
}

/** False for the packets of slow motion and of clients, which are no records of the event log. */
function isLiveTraffic({ seq }: Flight): boolean {
  return seq >= 0;
}

/** Only live traffic gets overtime, because only its landing is sure to be followed by a frame. */
function animationMs(flight: Flight): number {
  return flight.durationMs + (isLiveTraffic(flight) ? OVERTIME_MS : 0);
}

/**
 * A packet's path as CSS keyframes: the browser computes the positions between them. A flight of
 * 600 ms with overtime lands at the offset 600 / 1,600, and is parked for the rest.
 */
function createKeyframes(flight: Flight, { scale, areFixed }: FlightLook): Keyframe[] {
  const landing = flight.durationMs / animationMs(flight);
  const path = WAYPOINTS.map((done) => ({
    offset: done * landing,
    transform: transformAt(flight, done, scale),
    ...(areFixed && { opacity: 1 - done }),
  }));
  if (landing === 1) return path;

  const parked = { transform: AWAY, ...(areFixed && { opacity: 0 }) };
  return [...path, { offset: landing, ...parked }, { offset: 1, ...parked }];
}

/** The CSS transform of a packet that has flown the fraction `done` of its way. */
function transformAt({ from, to, curve }: Flight, done: number, scale: number): string {
  const share = from + (to - from) * done;
  const { x, y } = curve.isLoop ? curve : pointOn(curve, share);
  const place = `translate(${x * scale}px, ${y * scale}px)`;
  // A message from a node to itself starts at the bottom of its loop.
  return curve.isLoop
    ? `${place} rotate(${share}turn) translateY(${curve.spanX * scale}px)`
    : place;
}
