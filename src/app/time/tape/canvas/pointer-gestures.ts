/**
 * Recognises gestures on the tape: a click seeks, a drag selects a time range, a drag with Shift or
 * on the axis pans, and two fingers zoom. One finger pans, because it is too broad to select.
 */

/** In CSS pixels of the tape. */
export interface PointerSample {
  readonly id: number;
  readonly x: number;
  readonly y: number;
  readonly isFinger: boolean;
  readonly shift: boolean;
  /** On the time axis, which pans. */
  readonly onAxis: boolean;
}

export type TapeGesture =
  | { readonly type: "seek"; readonly x: number }
  /** Repeated during the drag, the last time with `isDone`. */
  | { readonly type: "stretch"; readonly x0: number; readonly x1: number; readonly isDone: boolean }
  | { readonly type: "pan"; readonly by: number }
  | { readonly type: "zoom"; readonly factor: number; readonly x: number }
  | { readonly type: "hover"; readonly x: number | undefined };

export interface GestureRecognizer {
  down(sample: PointerSample): void;
  move(sample: PointerSample): readonly TapeGesture[];
  up(sample: PointerSample): readonly TapeGesture[];
  /** The browser took the pointer away, or Escape was pressed. */
  cancel(): readonly TapeGesture[];
}

/** A press that moves no further than this is a click, in CSS pixels. */
const CLICK = 4;
const FINGER_CLICK = 10;

interface PressedPointer {
  readonly begin: PointerSample;
  last: PointerSample;
  gesture: "click" | "stretch" | "pan";
}

export function createGestureRecognizer(): GestureRecognizer {
  const pressed = new Map<number, PressedPointer>();
  /** After a pinch the remaining finger does not click. */
  let pinched = false;

  const isFar = ({ begin }: PressedPointer, { x, y }: PointerSample): boolean =>
    Math.hypot(x - begin.x, y - begin.y) > (begin.isFinger ? FINGER_CLICK : CLICK);

  const pinch = (pointer: PressedPointer, sample: PointerSample): readonly TapeGesture[] => {
    const other = [...pressed.values()].find((item) => item !== pointer);
    if (other === undefined) return [];
    const before = Math.max(8, Math.abs(pointer.last.x - other.last.x));
    const after = Math.max(8, Math.abs(sample.x - other.last.x));
    const middle = (sample.x + other.last.x) / 2;
    const by = (sample.x - pointer.last.x) / 2;
    pointer.last = sample;
    return [
      { type: "pan", by },
      { type: "zoom", factor: after / before, x: middle },
    ];
  };

  const drag = (pointer: PressedPointer, sample: PointerSample): readonly TapeGesture[] => {
    if (pointer.gesture === "click") {
      if (!isFar(pointer, sample)) return [];
      const { isFinger, shift, onAxis } = pointer.begin;
      pointer.gesture = isFinger || shift || onAxis ? "pan" : "stretch";
    }
    const by = sample.x - pointer.last.x;
    pointer.last = sample;
    return pointer.gesture === "pan" ? [{ type: "pan", by }] : [marked(pointer, false)];
  };

  return {
    down(sample) {
      pressed.set(sample.id, { begin: sample, last: sample, gesture: "click" });
      pinched = pressed.size > 1;
    },
    move(sample) {
      const pointer = pressed.get(sample.id);
      if (pointer === undefined) return [{ type: "hover", x: sample.x }];
      return pressed.size > 1 ? pinch(pointer, sample) : pinched ? [] : drag(pointer, sample);
    },
    up(sample) {
      const pointer = pressed.get(sample.id);
      pressed.delete(sample.id);
      if (pointer === undefined || pinched) return [];
      if (pointer.gesture === "click") return [{ type: "seek", x: sample.x }];
      return pointer.gesture === "stretch" ? [marked(pointer, true)] : [];
    },
    cancel() {
      pressed.clear();
      pinched = false;
      return [{ type: "hover", x: undefined }];
    },
  };
}

function marked({ begin, last }: PressedPointer, isDone: boolean): TapeGesture {
  return {
    type: "stretch",
    x0: Math.min(begin.x, last.x),
    x1: Math.max(begin.x, last.x),
    isDone,
  };
}
