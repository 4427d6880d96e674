/** The pointer in the ring: a click toggles a link, and a stroke cuts what it crosses. */
import { type MouseEvent, type PointerEvent, useRef, useState } from "react";
import { type Point, distance } from "../../../../core/base/index.ts";
import type { Action } from "../../../core/simulation/index.ts";
import { useAppStore } from "../../../../app/ui/page/index.ts";
import { useIsOffered } from "../../exercises/index.ts";
import type { RingLayout, Segment } from "../../picture/index.ts";
import { type SimulationState, controlsOf } from "../../simulation-view.ts";
import { groupsAfter } from "./cuts.ts";
import { type DrawnWay, linksAcross, toggleOf, wayAt } from "./links.ts";

/** The shortest drag that counts as a stroke, in layout units. Anything shorter is a click. */
const SHORTEST_STROKE = 20;

export function useCutting(state: SimulationState, layout: RingLayout) {
  const controls = useAppStore((appState) => controlsOf(appState.session));
  const isOffered = useIsOffered();
  const from = useRef<Point | undefined>(undefined);
  const [line, setLine] = useState<Segment | undefined>(undefined);
  // The point at which the pointer entered a link. It isn't updated along the link, to save
  // renders.
  const [aim, setAim] = useState<Point | undefined>(undefined);
  const allowedAt = (point: Point, hasEnds = true): DrawnWay | undefined => {
    const way = wayAt(state, layout, point, hasEnds);
    return way && isOffered(toggleOf(state, way).type) ? way : undefined;
  };
  const aimed = aim && allowedAt(aim);
  const wayUnder = (event: PointerEvent): DrawnWay | undefined =>
    event.target instanceof Element && event.target.closest("button, .message")
      ? undefined
      : allowedAt(pointOf(event), event.pointerType !== "touch");
  const actionsOf = (event: PointerEvent): readonly Action[] => {
    const ways = line ? linksAcross(state, layout, line) : [wayUnder(event) ?? []].flat();
    if (ways !== undefined) return ways.map((way) => toggleOf(state, way));
    const groups = line && groupsAfter(state, layout, line);
    return groups === undefined ? [] : [{ type: "partition", groups }];
  };
  const end = (): void => {
    from.current = undefined;
    setLine(undefined);
    setAim(undefined);
  };
  const handlers = {
    onContextMenu: (event: MouseEvent): void => event.preventDefault(),
    onPointerDown: (event: PointerEvent): void => {
      from.current = event.button === 0 ? pointOf(event) : undefined;
    },
    onPointerMove: (event: PointerEvent): void => {
      const to = pointOf(event);
      const way = event.buttons === 0 ? wayUnder(event) : undefined;
      if (keyOf(way) !== keyOf(aimed)) setAim(way && to);
      if (from.current === undefined || event.buttons !== 1) return;
      if (!isOffered("partition") && !isOffered("cut-link")) return;
      const isLong = distance(from.current, to) >= SHORTEST_STROKE;
      if (isLong) event.currentTarget.setPointerCapture(event.pointerId);
      setLine(isLong ? [from.current, to] : undefined);
    },
    onPointerUp: (event: PointerEvent): void => {
      const actions = from.current === undefined ? [] : actionsOf(event);
      for (const action of actions) if (isOffered(action.type)) controls?.act(action);
      end();
    },
    onPointerLeave: end,
  };
  return { line, aimed, handlers };
}

const keyOf = (way: DrawnWay | undefined) => way && `${way.from.id} ${way.to.id} ${way.both}`;

function pointOf({ currentTarget, clientX, clientY }: PointerEvent): Point {
  const unit = Number.parseFloat(getComputedStyle(currentTarget).fontSize) / 16;
  const { left, top } = currentTarget.getBoundingClientRect();
  return { x: (clientX - left) / unit, y: (clientY - top) / unit };
}
