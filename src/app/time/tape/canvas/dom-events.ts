/** Listens to pointer, wheel and keys on the tape. */
import type { GestureRecognizer, PointerSample, TapeGesture } from "./pointer-gestures.ts";
import type { WheelDelta } from "./wheel-delta.ts";

export interface TapeListener {
  /** Left of this x are the names. */
  left(): number;
  axisY(): number;
  readonly gestures: GestureRecognizer;
  onGestures(gestures: readonly TapeGesture[]): void;
  onWheel(delta: WheelDelta, x: number): void;
  onDoubleClick(): void;
  onFocus(): void;
  /** Returns true if the key has a meaning. */
  onKey(key: string, shift: boolean): boolean;
}

/** `scale`: CSS pixels for each unit of the tape. */
export function listenToTape(
  host: HTMLElement,
  scale: () => number,
  listener: TapeListener,
): () => void {
  const listening = new AbortController();
  const on = <K extends keyof HTMLElementEventMap>(
    type: K,
    onEvent: (event: HTMLElementEventMap[K]) => void,
  ): void => host.addEventListener(type, onEvent, { signal: listening.signal, passive: false });
  const positionOf = ({ clientX, clientY }: MouseEvent): { x: number; y: number } => {
    const box = host.getBoundingClientRect();
    return { x: (clientX - box.left) / scale(), y: (clientY - box.top) / scale() };
  };
  const touchOf = (event: PointerEvent): PointerSample => {
    const { x, y } = positionOf(event);
    const { pointerId: id, pointerType, shiftKey: shift } = event;
    return { id, x, y, isFinger: pointerType === "touch", shift, onAxis: y >= listener.axisY() };
  };
  on("pointerdown", (event) => {
    const touch = touchOf(event);
    if (event.button !== 0 || touch.x < listener.left()) return;
    host.setPointerCapture(event.pointerId);
    listener.gestures.down(touch);
  });
  on("pointermove", (event) => {
    // A finger that was lifted does not hover.
    if (event.pointerType === "touch" && event.buttons === 0) return;
    const touch = touchOf(event);
    if (touch.x >= listener.left() || event.buttons > 0)
      listener.onGestures(listener.gestures.move(touch));
    else listener.onGestures([{ type: "hover", x: undefined }]);
  });
  on("pointerup", (event) => listener.onGestures(listener.gestures.up(touchOf(event))));
  const gone = (): void => listener.onGestures(listener.gestures.cancel());
  on("pointercancel", gone);
  on("pointerleave", gone);
  on("dblclick", () => listener.onDoubleClick());
  on("focus", () => listener.onFocus());
  on("wheel", (event) => {
    // Keeps the page from scrolling and zooming.
    event.preventDefault();
    listener.onWheel(event, positionOf(event).x);
  });
  on("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (!listener.onKey(event.key, event.shiftKey)) return;
    event.preventDefault();
    event.stopPropagation();
  });
  return () => listening.abort();
}
