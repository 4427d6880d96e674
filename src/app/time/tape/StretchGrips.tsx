/** The ends of the marked stretch, to be dragged by mouse, finger and keys. */
import { type KeyboardEvent, type PointerEvent, useRef } from "react";
import type { Instant } from "../../../core/base/index.ts";
import type { StretchEnd, StretchInView, TapeStage } from "./canvas/index.ts";
import { tapeText } from "../time.text.ts";

/** An arrow key moves an end by this part of the window; with Shift ten times as far. */
const MOVE = 1 / 200;
const ARROWS: Readonly<Record<string, 1 | -1>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
};

interface GripProps {
  readonly stage: TapeStage;
  readonly stretch: StretchInView;
  readonly format: (at: Instant, decimals: 1) => string;
}

export function StretchGrips(props: GripProps) {
  return (
    <>
      <Grip end="begin" {...props} />
      <Grip end="end" {...props} />
    </>
  );
}

function Grip({ end, stage, stretch, format }: GripProps & { end: StretchEnd }) {
  /** From the pointer to the end, so that a press does not move it. */
  const offset = useRef(0);
  const x = end === "begin" ? stretch.x0 : stretch.x1;
  const isHeld = (event: PointerEvent): boolean =>
    event.currentTarget.hasPointerCapture(event.pointerId);
  const press = (event: PointerEvent): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    offset.current = x - event.clientX;
  };
  const drag = (event: PointerEvent): void => {
    if (!isHeld(event)) return;
    stage.run({ type: "edge", end, at: stage.instantAt(event.clientX + offset.current) });
  };
  const move = (event: KeyboardEvent): void => {
    const by = ARROWS[event.key];
    if (by === undefined || event.ctrlKey || event.altKey || event.metaKey) return;
    stage.run({ type: "edge", end, parts: by * MOVE * (event.shiftKey ? 10 : 1) });
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div
      className="stretch-grip"
      role="slider"
      tabIndex={0}
      aria-label={tapeText.ends[end]}
      aria-valuenow={Math.round(stretch[end])}
      aria-valuetext={format(stretch[end] as Instant, 1)}
      data-own-keys
      style={{ left: x }}
      onPointerDown={press}
      onPointerMove={drag}
      onKeyDown={move}
    />
  );
}
