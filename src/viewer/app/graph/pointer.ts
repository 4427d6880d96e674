/**
 * Turns mouse, pen, touch and wheel events into intents such as drag, pan and zoom. The graph, the
 * sequence and the timeline all use it. Positions are in units of the picture.
 */
import { type Point, distance } from "#viewer/core/base/index.ts";
import { isExtraClick } from "../input/double-click.ts";

interface PointerPress {
  readonly isFinger: boolean;
  readonly hasShift: boolean;
}

export interface PointerIntents {
  /** The wheel without Ctrl, and a single finger, are left to scroll a surrounding page. */
  readonly sharesScrolling?: boolean;
  /** Starts a drag, and says what it moves: an item, or the ground (the default), which pans. */
  grab?(at: Point, press: PointerPress): "item" | "ground";
  drag?(to: Point): void;
  drop?(): void;
  pan(byX: number, byY: number): void;
  /** The wheel was turned sideways, or with Shift. Without this intent the wheel only zooms. */
  scroll?(by: number): void;
  /** True if the wheel pans up and down, and zooms only with Ctrl. */
  isList?(): boolean;
  zoom(factor: number, around: Point): void;
  click(at: Point): void;
  doubleClick(at: Point): void;
  hover(at: Point | undefined): void;
}

/** A press that moves less than this is a click. A finger is less steady than a mouse. */
const DRAG_DISTANCE = 5;
const FINGER_DRAG_DISTANCE = 10;
const WHEEL_SPEED = 0.0016;
/** Pixels for each unit of `deltaMode`: pixels, lines and pages. */
const WHEEL_UNITS = [1, 18, 400];

/**
 * Listens to the pointer on `host` until the result is called. `scale` gives the CSS pixels for
 * each unit of the picture.
 */
export function listenToPointer(
  host: HTMLElement,
  intents: PointerIntents,
  scale: () => number,
): () => void {
  const gesture = new Gesture(intents);
  const listening = new AbortController();
  const { signal } = listening;

  const on = <K extends keyof HTMLElementEventMap>(
    type: K,
    listener: (event: HTMLElementEventMap[K]) => void,
    passive = true,
  ): void => host.addEventListener(type, listener, { signal, passive });

  const pointOf = (event: MouseEvent): Point => {
    const box = host.getBoundingClientRect();
    return { x: (event.clientX - box.left) / scale(), y: (event.clientY - box.top) / scale() };
  };

  on("pointerdown", (event) => {
    if (event.button !== 0 || !isGround(event)) return;
    const press = { isFinger: event.pointerType === "touch", hasShift: event.shiftKey };
    if (gesture.press(event.pointerId, pointOf(event), press)) {
      host.setPointerCapture(event.pointerId);
    }
  });

  on("pointermove", (event) => {
    const at = pointOf(event);
    if (gesture.isDown(event.pointerId)) {
      gesture.move(event.pointerId, at);
    } else if (event.pointerType !== "touch") {
      intents.hover(isGround(event) ? at : undefined);
    }
  });

  on("pointerup", (event) =>
    gesture.release(event.pointerId, isExtraClick() ? undefined : pointOf(event)),
  );
  on("pointercancel", (event) => gesture.release(event.pointerId, undefined));
  on("pointerleave", () => intents.hover(undefined));
  on("dblclick", (event) => {
    if (isGround(event)) intents.doubleClick(pointOf(event));
  });

  const onWheel = (event: WheelEvent): void => {
    if (!isGround(event)) return;
    if (intents.sharesScrolling === true && !event.ctrlKey) return;

    event.preventDefault();
    const { deltaX, deltaY, deltaMode, shiftKey } = event;
    const unit = WHEEL_UNITS[deltaMode] ?? 1;
    const isSideways = shiftKey || Math.abs(deltaX) > Math.abs(deltaY);

    // With Shift, some browsers report a sideways turn and others a vertical one.
    if (isSideways && intents.scroll !== undefined) {
      intents.scroll(-(deltaX || deltaY) * unit);
    } else if (intents.isList?.() === true && !event.ctrlKey) {
      intents.pan(0, -deltaY * unit);
    } else {
      intents.zoom(Math.exp(-deltaY * unit * WHEEL_SPEED), pointOf(event));
    }
  };

  on("wheel", onWheel, false);
  return () => listening.abort();
}

/** True for the canvas, false for controls on top of it. */
function isGround(event: Event): boolean {
  return event.target === event.currentTarget || event.target instanceof HTMLCanvasElement;
}

/** Tracks the pointers that are down, and tells a click from a drag or a two-finger pinch. */
class Gesture {
  readonly #intents: PointerIntents;
  readonly #down = new Map<number, Point>();
  /** Where the drag began; undefined when nothing can be dragged. */
  #start: Point | undefined;
  #press: PointerPress = { isFinger: false, hasShift: false };
  #grabbed: "item" | "ground" | "page" = "ground";
  #isDragging = false;

  constructor(intents: PointerIntents) {
    this.#intents = intents;
  }

  isDown(id: number): boolean {
    return this.#down.has(id);
  }

  /** Notes that a pointer went down. Returns false for a third finger, which is ignored. */
  press(id: number, at: Point, press: PointerPress): boolean {
    if (this.#down.size >= 2) return false;
    if (this.#down.size === 0) {
      this.#start = at;
      this.#press = press;
    } else if (this.#isDragging && this.#grabbed === "item") {
      this.#intents.drop?.();
    }

    // Two fingers never click, even if they do not move.
    this.#isDragging = this.#down.size > 0;
    this.#down.set(id, at);
    return true;
  }

  move(id: number, to: Point): void {
    const from = this.#down.get(id);
    if (from === undefined) return;
    if (this.#down.size === 2) {
      this.#pinch(id, from, to);
    } else {
      this.#drag(from, to);
    }
    this.#down.set(id, to);
  }

  /** Ends a press with a click or a drop. If the browser cancelled it, `at` is undefined. */
  release(id: number, at: Point | undefined): void {
    if (!this.#down.delete(id)) return;
    if (this.#down.size > 0) {
      // The remaining finger continues to pan.
      [this.#start] = this.#down.values();
      this.#grabbed = "ground";
      return;
    }

    if (this.#isDragging && this.#grabbed === "item") {
      this.#intents.drop?.();
    } else if (!this.#isDragging && at !== undefined) {
      this.#intents.click(at);
    }

    this.#start = undefined;
    this.#isDragging = false;
  }

  #drag(from: Point, to: Point): void {
    if (this.#start === undefined) return;
    // The first step of a drag is measured from the press, so that no movement is lost.
    const last = this.#isDragging ? from : this.#start;
    if (!this.#isDragging) {
      if (distance(to, last) < (this.#press.isFinger ? FINGER_DRAG_DISTANCE : DRAG_DISTANCE)) {
        return;
      }
      const isScroll = this.#press.isFinger && this.#intents.sharesScrolling === true;
      this.#grabbed = isScroll ? "page" : (this.#intents.grab?.(last, this.#press) ?? "ground");
      this.#isDragging = true;
    }

    if (this.#grabbed === "item") {
      this.#intents.drag?.(to);
    } else if (this.#grabbed === "ground") {
      this.#intents.pan(to.x - last.x, to.y - last.y);
    }
  }

  #pinch(id: number, from: Point, to: Point): void {
    const other = [...this.#down].find(([key]) => key !== id)?.[1];
    if (other === undefined) return;
    const before = distance(from, other);
    const after = distance(to, other);
    this.#intents.pan((to.x - from.x) / 2, (to.y - from.y) / 2);
    if (before === 0 || after === 0) return;
    this.#intents.zoom(after / before, { x: (to.x + other.x) / 2, y: (to.y + other.y) / 2 });
  }
}
