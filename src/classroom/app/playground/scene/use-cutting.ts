/** The pointer in the ring: a click selects a link, and a stroke across the cluster splits it. */
import { type MouseEvent, type PointerEvent, useRef, useState } from "react";
import { isRepeatedClick } from "#viewer/app/input/double-click.ts";
import { type Point, distance } from "#viewer/core/base/index.ts";
import { hasSelection } from "#workbench/app/store/index.ts";
import { useActions, useAppStore } from "#workbench/app/ui/page/index.ts";
import { useIsOffered } from "../../exercises/index.ts";
import type { RingLayout, Segment } from "../../picture/index.ts";
import { type SimulationState, controlsOf } from "../../simulation-view.ts";
import { groupsAfter } from "./cuts.ts";
import {
  type DrawnWay,
  drawnWay,
  keyOfWay,
  linksAcross,
  selectedWay,
  toggleOf,
  wayAt,
} from "./links.ts";

/** The shortest drag that counts as a stroke, in layout units. Anything shorter is a click. */
const SHORTEST_STROKE = 20;

export function useCutting(state: SimulationState, layout: RingLayout) {
  const controls = useAppStore((appState) => controlsOf(appState.session));
  const actions = useActions();
  const isSelecting = !useAppStore(hasSelection);

  const selected = selectedWay(
    state,
    useAppStore((appState) => appState.selectedLink),
  );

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

  const aimed = aim && isSelecting ? allowedAt(aim) : undefined;
  const wayUnder = (event: PointerEvent): DrawnWay | undefined =>
    isOnControl(event) ? undefined : allowedAt(pointOf(event), event.pointerType !== "touch");

  const release = (event: PointerEvent): void => {
    // A stroke that splits nothing may be a click that slipped, so it counts as one.
    const ways = line ? linksAcross(state, layout, line) : [wayUnder(event) ?? []].flat();
    if (ways !== undefined) {
      const way = ways.find((each) => isOffered(toggleOf(state, each).type));
      // The second click of a double click would deselect the link again.
      if (line === undefined && isRepeatedClick()) return;
      actions.clickBesideNodes(way && { ends: [way.from.uuid, way.to.uuid], isOneWay: !way.both });
      return;
    }
    const groups = line && groupsAfter(state, layout, line);
    if (groups && isOffered("partition")) controls?.act({ type: "partition", groups });
  };

  const end = (): void => {
    from.current = undefined;
    setLine(undefined);
    setAim(undefined);
  };

  const handlers = {
    onContextMenu: (event: MouseEvent): void => event.preventDefault(),
    onPointerDown: (event: PointerEvent): void => {
      from.current = event.button === 0 && !isOnControl(event) ? pointOf(event) : undefined;
    },
    onPointerMove: (event: PointerEvent): void => {
      const to = pointOf(event);
      const way = event.buttons === 0 ? wayUnder(event) : undefined;
      if (isSelecting && keyOfWay(way) !== keyOfWay(aimed)) setAim(way && to);
      if (from.current === undefined || event.buttons !== 1) return;
      if (!isOffered("partition") && !isOffered("cut-link")) return;
      const isLong = distance(from.current, to) >= SHORTEST_STROKE;
      if (isLong) event.currentTarget.setPointerCapture(event.pointerId);
      setLine(isLong ? [from.current, to] : undefined);
    },
    onPointerUp: (event: PointerEvent): void => {
      if (from.current !== undefined) release(event);
      end();
    },
    onPointerLeave: end,
  };

  return { line, aimed, selected: selected && drawnWay(state, layout, selected), handlers };
}

function isOnControl({ target }: PointerEvent): boolean {
  return target instanceof Element && target.closest("button, .message") !== null;
}

function pointOf({ currentTarget, clientX, clientY }: PointerEvent): Point {
  const unit = Number.parseFloat(getComputedStyle(currentTarget).fontSize) / 16;
  const { left, top } = currentTarget.getBoundingClientRect();
  return { x: (clientX - left) / unit, y: (clientY - top) / unit };
}
