/** Measures the room for a route, "sender → receiver", in a list of messages, and fits it there. */
import { type RefObject, useLayoutEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { shallow } from "zustand/shallow";
import type { CutName } from "#viewer/core/cluster/index.ts";
import { fitText, textWidth } from "../fit-text.ts";

export interface RouteRoom {
  /** The width that the two names share, in CSS pixels. It is 0 until a route has been shown. */
  readonly width: number;
  readonly font: string;
}

export const ROUTE_ARROW = "→";
const UNKNOWN_ROOM: RouteRoom = { width: 0, font: "" };
/** Text may be laid out a little wider than it is measured. */
const SLACK_PX = 1;

/** All routes of a list are equally wide, so one of them is watched for all. */
export function useRouteRoom(list: RefObject<HTMLElement | null>): RouteRoom {
  const [room, setRoom] = useState(UNKNOWN_ROOM);
  const [streamState] = useState(
    () =>
      new ResizeObserver(([entry]) => {
        // A route that has left the list, or is hidden, has no width.
        if (entry === undefined || entry.contentRect.width === 0) return;
        const next = roomIn(entry.target);
        // Render at once, so that no frame shows names that don't fit.
        flushSync(() => setRoom((old) => (shallow(old, next) ? old : next)));
      }),
  );

  const watched = useRef<Element | null>(null);

  // Rows come and go with any render, and the watched one may have gone.
  useLayoutEffect(() => {
    if (watched.current?.isConnected === true) return;
    const route = list.current?.querySelector(".feed-route") ?? null;
    watched.current = route;
    streamState.disconnect();
    if (route !== null) streamState.observe(route);
  });

  useLayoutEffect(
    () => () => {
      watched.current = null;
      streamState.disconnect();
    },
    [streamState],
  );

  return room;
}

function roomIn(route: Element): RouteRoom {
  const { fontWeight, fontSize, fontFamily, columnGap } = getComputedStyle(route);
  const font = `${fontWeight} ${fontSize} ${fontFamily}`;
  const between = textWidth(ROUTE_ARROW, font) + 2 * Number.parseFloat(columnGap);
  return { width: route.clientWidth - between - SLACK_PX, font };
}

/** Fits one name of a route. It may take half of the room, and whatever the other name leaves. */
export function fitRouteName(name: string, other: string, cut: CutName, room: RouteRoom): string {
  const { width, font } = room;
  if (width <= 0) return name;
  return fitText(name, cut, font, Math.max(width / 2, width - textWidth(other, font)));
}
