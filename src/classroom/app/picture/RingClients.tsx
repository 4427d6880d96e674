/** The clients of a ring, each beside the server that it has asked. */
import { useLayoutEffect, useRef, useState } from "react";
import type { Box } from "#viewer/core/picture/layout/index.ts";
import { pointOn } from "#viewer/core/picture/scene/index.ts";
import { arrowPath } from "./Lines.tsx";
import { type RingProps, cutOf } from "./RingDrawing.tsx";
import { type PlacedClient, type RingClient, placeClients } from "./place-clients.ts";
import { em } from "./ring-layout.ts";

const KEPT_CLEAR = ".ring-label > *, .lost-cross, .cut-name";

export function RingClients({
  clients,
  state,
  layout,
}: RingProps & { clients: readonly RingClient[] }) {
  const arrows = useRef<SVGSVGElement>(null);
  const [found, setFound] = useState({ key: "", placed: [] as readonly PlacedClient[] });

  // CSS positions the labels, so they are measured. The search runs only if something has changed.
  useLayoutEffect(() => {
    const ring = arrows.current?.parentElement;
    if (!ring) return;
    const room = { layout, texts: textsIn(ring), cut: cutOf(state, layout) };
    const key = JSON.stringify([room, clients]);
    if (key !== found.key) setFound({ key, placed: placeClients(clients, room, found.placed) });
  }, [clients, state, layout, found]);

  if (clients.length === 0) return null;
  return (
    <>
      <svg
        ref={arrows}
        className="client-arrows"
        viewBox={`0 0 ${layout.width} ${layout.height}`}
        style={{ width: em(layout.width), height: em(layout.height) }}
        aria-hidden="true"
      >
        {found.placed.map(arrowOf)}
      </svg>
      {found.placed.map(boxOf)}
    </>
  );
}

function arrowOf({ server, toMember, request: { answer } }: PlacedClient) {
  const start = pointOn(toMember, 0);
  const end = pointOn(toMember, 1);
  const isReply = answer !== undefined && answer !== "none";

  return (
    <path
      key={server}
      data-answer={answer}
      d={arrowPath(isReply ? [end, start] : [start, end], isReply)}
    />
  );
}

function boxOf({ server, x, y, plate }: PlacedClient) {
  const { width, height, asked, told, size } = plate;
  const place = { left: em(x - width / 2), top: em(y - height / 2) };

  return (
    <p
      key={server}
      className="ring-client"
      style={{ ...place, width: em(width), height: em(height) }}
    >
      {asked.map((line) => (
        <span key={line} className="ellipsis muted" style={{ fontSize: em(size) }}>
          {`${line} `}
        </span>
      ))}
      <b className="ellipsis" data-tone={told.tone} style={{ fontSize: em(size) }}>
        {told.text}
      </b>
    </p>
  );
}

function textsIn(ring: HTMLElement): readonly Box[] {
  const unit = Number.parseFloat(getComputedStyle(ring).fontSize) / 16;
  const { x, y } = ring.getBoundingClientRect();

  return [...ring.querySelectorAll(KEPT_CLEAR)]
    .map((element) => element.getBoundingClientRect())
    .filter(({ width }) => width > 0)
    .map(({ left, top, right, bottom }) => ({
      left: (left - x) / unit,
      top: (top - y) / unit,
      right: (right - x) / unit,
      bottom: (bottom - y) / unit,
    }));
}
