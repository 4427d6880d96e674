/** The viewer draws a line through the graph, which partitions the network along it. */
import { actionsText } from "../../simulation.text.ts";
import { type PointerEvent, useEffect, useEffectEvent, useRef, useState } from "react";
import type { Point } from "../../../../core/base/index.ts";
import type { StageControls } from "../../../store/index.ts";
import type { SimulationState } from "../../simulation-view.ts";
import { existingNodes } from "../use-simulation.ts";
import {
  type DrawnLine,
  type PartitionSides,
  isLongEnough,
  extendLine,
  sidesOf,
} from "./partition-sides.ts";
import { Button } from "../../../parts/controls/index.ts";

/** Half the size of the mark around a node, in CSS pixels. */
const MARK_RADIUS = 40;

interface Stroke {
  readonly line: DrawnLine;
  /** Undefined while the stroke is too short to be one. */
  readonly sides: PartitionSides<PlacedNode> | undefined;
}

interface PlacedNode {
  readonly id: number;
  readonly position: Point;
}

export function DrawLine(props: {
  state: SimulationState;
  stage: StageControls;
  /** Gets the nodes on one side of the line. */
  onCut: (side: readonly number[]) => void;
  onEnd: () => void;
}) {
  const { state, stage, onCut, onEnd } = props;
  const [stroke, setStroke] = useState<Stroke | undefined>(undefined);
  useEscape(onEnd);
  const draw = (from: Point, event: PointerEvent<SVGSVGElement>): void => {
    const line = { from, to: pointOf(event) };
    const positions = existingNodes(state).flatMap(({ id, uuid }) => {
      const position = positionOn(event.currentTarget, stage.positionOf(uuid));
      return position === undefined ? [] : [{ of: { id, position }, ...position }];
    });
    setStroke({ line, sides: isLongEnough(line) ? sidesOf(line, positions) : undefined });
  };
  const finish = (): void => {
    setStroke(undefined);
    const { left, right } = stroke?.sides ?? { left: [], right: [] };
    if (left.length === 0 || right.length === 0) return;
    onCut(left.map(({ id }) => id));
    onEnd();
  };
  return (
    <div className="draw">
      <svg
        className="draw-line"
        aria-hidden="true"
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          draw(pointOf(event), event);
        }}
        onPointerMove={(event) => {
          if (stroke !== undefined) draw(stroke.line.from, event);
        }}
        onPointerUp={finish}
        onPointerCancel={() => setStroke(undefined)}
      >
        {stroke?.sides !== undefined && <Cut line={stroke.line} sides={stroke.sides} />}
      </svg>
      <DrawHint onEnd={onEnd} />
    </div>
  );
}

function pointOf(event: PointerEvent): Point {
  const box = event.currentTarget.getBoundingClientRect();
  return { x: event.clientX - box.left, y: event.clientY - box.top };
}

/** Converts a position in the graph to one in the layer above it. */
function positionOn(layer: Element, position: Point | undefined): Point | undefined {
  const graph = document.getElementById("graph")?.getBoundingClientRect();
  const box = layer.getBoundingClientRect();
  if (graph === undefined || position === undefined) return undefined;
  return { x: position.x + graph.x - box.x, y: position.y + graph.y - box.y };
}

function Cut({ line, sides }: { line: DrawnLine; sides: PartitionSides<PlacedNode> }) {
  const { from, to } = extendLine(line);
  return (
    <>
      <line className="draw-cut" x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
      {sides.left.map(({ id, position }) => (
        <circle key={id} className="draw-left" cx={position.x} cy={position.y} r={MARK_RADIUS} />
      ))}
      {sides.right.map(({ id, position }) => (
        <rect
          key={id}
          className="draw-right"
          x={position.x - MARK_RADIUS}
          y={position.y - MARK_RADIUS}
          width={2 * MARK_RADIUS}
          height={2 * MARK_RADIUS}
        />
      ))}
    </>
  );
}

function DrawHint({ onEnd }: { onEnd: () => void }) {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // On a phone the button that began it is below the picture, which must be seen as a whole.
    button.current?.focus({ preventScroll: true });
    button.current?.closest(".draw")?.scrollIntoView({ block: "nearest" });
  }, []);
  return (
    <div className="draw-hint row">
      <p>{actionsText.drawLineHint}</p>
      <Button ref={button} onClick={onEnd}>
        {actionsText.cancel}
      </Button>
    </div>
  );
}

function useEscape(onEnd: () => void): void {
  const end = useEffectEvent(onEnd);
  useEffect(() => {
    const pressed = (event: KeyboardEvent): void => {
      if (event.key !== "Escape") return;
      event.preventDefault();
      event.stopPropagation();
      end();
    };
    document.addEventListener("keydown", pressed, { capture: true });
    return () => document.removeEventListener("keydown", pressed, { capture: true });
  }, []);
}
