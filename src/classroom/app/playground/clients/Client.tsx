/** Draws the client beside the server that it asked, until shortly after it gets the answer. */
import { useLayoutEffect, useRef, useState } from "react";
import type { Point } from "../../../../core/base/index.ts";
import { askedText, toldText } from "../../../../core/stream/clients/index.ts";
import type { ClientRequest } from "../../../../core/stream/protocol/index.ts";
import type { AppState } from "../../../../app/store/index.ts";
import { useAppStore } from "../../../../app/ui/page/index.ts";
import { inMilliseconds } from "../../../core/simulation/index.ts";
import { type RingLayout, type Segment, arrowPath, cutOf, em } from "../../picture/index.ts";
import { type SimulationState, simulationOf } from "../../simulation-view.ts";
import { type ClientArea, CLIENT_SIZE, clientArrow, clientPlace } from "./client-place.ts";
import { pictureText } from "../../picture/picture.text.ts";

const KEPT_CLEAR = ".ring-server, .ring-label > *, .lost-cross, .cut-name > *";

export function Client({ state, layout }: { state: SimulationState; layout: RingLayout }) {
  const id = useAppStore(shownRequestId);
  const asked = state.requests.find(({ request }) => request.id === id);
  const server = layout.servers[state.nodes.findIndex((node) => node.id === asked?.node)];
  if (asked === undefined || server === undefined) return null;
  return (
    <ClientAt
      key={asked.node}
      request={asked.request}
      cut={cutOf(state, layout)}
      {...{ server, layout }}
    />
  );
}

/**
 * The id of the request to show: the last one made or answered, if recent, or else a pending one.
 */
function shownRequestId(appState: AppState): number | undefined {
  const simulation = simulationOf(appState);
  if (simulation === undefined) return undefined;
  const { state, explanations } = simulation;
  const oldest = state.at - inMilliseconds(state.setup.clients.timeout);
  const last = explanations.findLast(
    ({ at, request }) => at < oldest || (at <= state.at && request !== undefined),
  );
  if (last !== undefined && last.at >= oldest) return last.request;
  return state.requests.findLast(({ request }) => request.answer === undefined)?.request.id;
}

function ClientAt(props: {
  request: ClientRequest;
  server: Point;
  layout: RingLayout;
  cut: readonly Segment[];
}) {
  const { request, server, layout } = props;
  const { box, at } = useFreePlace(layout, server, props.cut);
  const { width, height } = CLIENT_SIZE;
  const [start, end] = clientArrow(at, server, layout);
  const isWaiting = request.answer === undefined;
  const isReply = !isWaiting && request.answer !== "none";
  const verb = request.kind === "write" ? "write" : "read";
  const told = toldText(request);
  const place = { left: em(at.x - width / 2), top: em(at.y - height / 2) };
  return (
    <>
      <svg
        className="play-client-arrow"
        viewBox={`0 0 ${layout.width} ${layout.height}`}
        data-answer={request.answer}
        aria-hidden="true"
      >
        <path d={arrowPath(isReply ? [end, start] : [start, end], isReply)} />
      </svg>
      <p
        ref={box}
        className="play-client"
        style={{ ...place, width: em(width), height: em(height) }}
      >
        <span className="ellipsis muted">
          {isWaiting ? pictureText.client : `${pictureText.client}: ${verb}`}
        </span>{" "}
        <b className="ellipsis" data-tone={told.tone}>
          {isWaiting ? askedText(request) : told.text}
        </b>
      </p>
    </>
  );
}

/**
 * Finds a free place for the client's box. CSS positions the labels, so they have to be measured.
 * The search is repeated only when something has moved.
 */
function useFreePlace(layout: RingLayout, server: Point, cut: readonly Segment[]) {
  const box = useRef<HTMLParagraphElement>(null);
  const [found, setFound] = useState<{ key: string; at: Point }>();
  useLayoutEffect(() => {
    const ring = box.current?.parentElement;
    if (!ring) return;
    const obstacles = { taken: takenIn(ring), cut };
    const key = JSON.stringify([obstacles, server]);
    if (key !== found?.key)
      setFound({ key, at: clientPlace(layout, server, obstacles, found?.at) });
  }, [layout, server, cut, found]);
  return { box, at: found?.at ?? layout.center };
}

function takenIn(ring: HTMLElement): readonly ClientArea[] {
  const unit = Number.parseFloat(getComputedStyle(ring).fontSize) / 16;
  const origin = ring.getBoundingClientRect();
  return [...ring.querySelectorAll(KEPT_CLEAR)]
    .map((element) => element.getBoundingClientRect())
    .filter(({ width }) => width > 0)
    .map(({ x, y, width, height }) => ({
      x: (x + width / 2 - origin.x) / unit,
      y: (y + height / 2 - origin.y) / unit,
      width: width / unit,
      height: height / unit,
    }));
}
