/**
 * The election timers as elements above the canvas. A half ring turns out of a window: first out of
 * the left one, beside a right half that lies still, and then out of the right one. The browser's
 * compositor turns it, so no script runs and no canvas is drawn. Gaps in the background's colour
 * make a part of the ring dashed.
 */
import type { Scene } from "#viewer/core/picture/scene/index.ts";
import {
  type SceneTimer,
  TICKS,
  composeTimers,
} from "#viewer/core/picture/scene/compose-timers.ts";
import {
  PALETTES,
  type ThemeName,
  timerColors,
  timerGaps,
} from "#viewer/core/picture/theme/index.ts";
import type { ShownTimers } from "#viewer/core/picture/overlays/index.ts";
import type { StagedFrame } from "./staged-session.ts";

/**
 * The ticks at which a ring with a range first stands. In a sound cluster a heartbeat refills it
 * before it gets further, and each step costs the browser a frame. From the last on, it takes all.
 */
const EARLY_TICKS = [0, 1, 5, 9];

/**
 * The turning half is the top and right border of a circle, so at 45° it fills the right window.
 * In the left one it then waits, in case the frame that changes the windows is late.
 */
function keyframesOf(side: "left" | "right", isTicking: boolean): Keyframe[] {
  const end = side === "left" ? TICKS / 2 : TICKS;
  const stops = [...(isTicking ? EARLY_TICKS : [0]), end];

  return stops
    .map((tick, n): Keyframe => {
      const steps = n === stops.length - 2 ? end - tick : 1;
      const easing = isTicking ? `steps(${steps}, jump-start)` : "linear";
      return {
        offset: tick / TICKS,
        transform: `rotate(${225 - (360 * tick) / TICKS}deg)`,
        easing,
      };
    })
    .concat({ offset: 1, transform: `rotate(${225 - (360 * end) / TICKS}deg)` });
}

/** How long the rings of a race in slow motion run. */
const RACE_MS = 1_800;

const SVG = "http://www.w3.org/2000/svg";

interface TimerView {
  /** CSS pixels for each unit of the picture. */
  readonly scale: number;
  /** False during playback, where time can change speed, jump or stop. */
  readonly isLive: boolean;
}

export class TimerLayer {
  /** When the rings next need a frame. It is the drawn instant if only frames can move them. */
  nextAt = Infinity;
  readonly #layer = document.createElement("div");
  readonly #rings = new Map<string, Ring>();
  /** The race in view, and when it began by the browser's clock. */
  #race: { readonly race: object; readonly since: number } | undefined;
  #stopRace: (() => void) | undefined;

  constructor(canvas: HTMLCanvasElement) {
    this.#layer.setAttribute("aria-hidden", "true");
    this.#layer.className = "election-timers";
    canvas.after(this.#layer);
  }

  /**
   * Shows the timers as elements. While the nodes move, it hides the elements and returns the
   * rings to be painted instead: the canvas is being painted anyway, and that is cheaper.
   */
  show(frame: StagedFrame, timers: ShownTimers, view: TimerView): Scene["paintedTimers"] {
    const { scene, picture, isSettling } = frame;
    const { rings, nextAt } = composeTimers(scene, picture, timers);
    const isSmooth = !picture.reducedMotion && picture.standsStill !== true && !picture.held;
    const needsFrames = isSmooth && !view.isLive && rings.some(({ share }) => share > 0);
    const runByThemselves = isSmooth && view.isLive;
    const halfTimes = runByThemselves ? rings.map(halfTimeOf) : [];
    this.nextAt = needsFrames ? picture.at : Math.min(nextAt, ...halfTimes);

    const show = (shown: readonly SceneTimer[]): void =>
      this.#showElements(shown, scene.theme, view.scale, runByThemselves);
    const race = isSettling || picture.reducedMotion ? undefined : picture.step?.race;
    this.#stopRace?.();
    if (race !== this.#race?.race) this.#race = race && { race, since: performance.now() };
    this.#runRace(isSettling ? [] : rings, show);

    return isSettling && rings.length > 0 ? rings : undefined;
  }

  /** A race begins with fuller rings, and runs them down to their shares while time stands still. */
  #runRace(rings: readonly SceneTimer[], show: (rings: readonly SceneTimer[]) => void): void {
    const left = this.#race ? 1 - (performance.now() - this.#race.since) / RACE_MS : 0;
    if (left <= 0) return show(rings);

    show(
      rings.map((ring) => ({ ...ring, share: Math.min(1, ring.share + (ring.run ?? 0) * left) })),
    );
    const frame = requestAnimationFrame(() => this.#runRace(rings, show));
    this.#stopRace = () => cancelAnimationFrame(frame);
  }

  #showElements(
    rings: readonly SceneTimer[],
    theme: ThemeName,
    scale: number,
    runByThemselves: boolean,
  ): void {
    for (const [uuid, ring] of this.#rings) {
      if (rings.some((timer) => timer.uuid === uuid)) continue;
      ring.remove();
      this.#rings.delete(uuid);
    }

    for (const timer of rings) {
      const ring = this.#rings.get(timer.uuid) ?? new Ring(this.#layer);
      this.#rings.set(timer.uuid, ring);
      ring.place(timer, theme, scale);
      ring.setTime(timer, runByThemselves);
    }
  }

  close(): void {
    this.#stopRace?.();
    this.#layer.remove();
  }
}

/** When a ring goes on to its right window; Infinity if it has. */
function halfTimeOf({ share, endsAt, timeoutMs }: SceneTimer): number {
  return share > 0.5 ? endsAt - timeoutMs / 2 : Infinity;
}

class Ring {
  readonly #element = document.createElement("div");
  readonly #window = document.createElement("div");
  readonly #effect = new KeyframeEffect(document.createElement("div"), null, { fill: "both" });
  readonly #animation = new Animation(this.#effect);
  /** The values set last. Unchanged ones are skipped, since each update costs the browser time. */
  readonly #last = { look: "", place: "", time: "" };

  constructor(layer: HTMLElement) {
    this.#element.className = "election-timer";
    this.#window.className = "timer-window";
    this.#window.append(this.#effect.target ?? "");
    this.#element.append(this.#window);
    layer.append(this.#element);
  }

  place(timer: SceneTimer, theme: ThemeName, scale: number): void {
    const { x, y, radius, width, doubt, bound } = timer;
    const { style } = this.#element;
    // An even size puts the edge between the two windows between two pixels.
    const size = 2 * Math.round((radius + width / 2) * scale);
    const side = timer.share > 0.5 ? "left" : "right";
    const look = `${size} ${width} ${theme} ${doubt} ${bound === undefined} ${side}`;
    if (look !== this.#last.look) {
      const { track, left } = timerColors(PALETTES[theme]);
      style.setProperty("--size", `${size}px`);
      style.setProperty("--width", `${Math.round(width * scale)}px`);
      style.setProperty("--track", track);
      style.color = left;
      this.#showGaps(doubt, size, Math.round(width * scale), theme);

      // Gaps above the turning half are a layer of their own, which costs time in every frame.
      this.#window.style.zIndex = side === "left" && doubt <= 0.5 ? "1" : "";
      this.#element.dataset["side"] = side;
      this.#effect.setKeyframes(keyframesOf(side, bound !== undefined));
      this.#last.look = look;
    }

    const place = `translate(${Math.round(x * scale)}px, ${Math.round(y * scale)}px)`;
    if (place !== this.#last.place) style.transform = place;
    this.#last.place = place;
  }

  setTime({ share, endsAt, timeoutMs }: SceneTimer, runsByItself: boolean): void {
    const isRunning = runsByItself && share > 0;
    const time = isRunning ? `${timeoutMs} until ${endsAt}` : `${share}`;
    if (time === this.#last.time) return;

    this.#last.time = time;
    this.#effect.updateTiming({ duration: timeoutMs });
    const elapsedMs = (1 - share) * timeoutMs;
    if (isRunning) {
      this.#animation.startTime = Number(document.timeline.currentTime) - elapsedMs;
    } else {
      this.#animation.pause();
      this.#animation.currentTime = elapsedMs;
    }
  }

  remove(): void {
    this.#animation.cancel();
    this.#element.remove();
  }

  #showGaps(doubt: number, size: number, width: number, theme: ThemeName): void {
    this.#element.querySelector("svg")?.remove();
    if (doubt === 0) return;

    const radius = (size - width) / 2;
    const pointAt = (turn: number): string => {
      const angle = 2 * Math.PI * turn;
      return `${size / 2 + radius * Math.sin(angle)} ${size / 2 - radius * Math.cos(angle)}`;
    };
    const gaps = timerGaps(doubt).map(([from, to]) => `M${pointAt(from)}L${pointAt(to)}`);

    const path = document.createElementNS(SVG, "path");
    path.setAttribute("d", gaps.join(""));
    path.setAttribute("stroke", PALETTES[theme].background);
    path.setAttribute("stroke-width", `${width + 2}`);
    const image = document.createElementNS(SVG, "svg");
    image.append(path);
    this.#element.append(image);
  }
}
