/** The ring of a lesson, with its messages and clients. */
import { useRef } from "react";
import type { Instant } from "../../../../core/base/index.ts";
import type { ClientRequest } from "../../../core/lessons/index.ts";
import { lessonText } from "../lessons.text.ts";
import type { SimulationState } from "../../simulation-view.ts";
import { ClientFigure } from "./Clients.tsx";
import { MessagePaths, MovingParts } from "./MovingParts.tsx";
import { RingDrawing, ServerLabel, cutOf, useSize } from "./Ring.tsx";
import { shownValueOf } from "./StoredValue.tsx";
import { ringLayout } from "./ring-layout.ts";
import { shownState, voterCount } from "./server-status.ts";

export function RingPicture(props: {
  state: SimulationState;
  requests: readonly ClientRequest[];
  hasTimers: boolean;
  hasValues?: boolean;
  /** On paper: the instant of the picture. */
  at?: Instant;
}) {
  const host = useRef<HTMLDivElement>(null);
  const state = shownState(props.state);
  const layout = ringLayout(state.nodes, useSize(host));
  const ring = { state, layout, fixedAt: props.at };
  const isFull = layout.labels === "full";
  const requests = state.nodes.map(({ id }) => props.requests.findLast(({ node }) => node === id));
  return (
    <div ref={host} className={`ring-picture ${layout.labels}`}>
      {layout.width > 0 && (
        <>
          <RingDrawing {...ring} isPlain={!isFull}>
            <MessagePaths {...ring} />
            {requests.map(
              (request, index) =>
                request && <ClientFigure key={request.node} {...{ request, index, layout }} />,
            )}
          </RingDrawing>
          <MovingParts {...ring} hasTimers={props.hasTimers} />
          {state.nodes.map((node, index) => (
            <ServerLabel
              key={node.id}
              {...{ layout, node, index }}
              value={props.hasValues === true ? shownValueOf(node) : undefined}
              className={requests[index] ? "with-client" : ""}
            >
              {isFull && node.ballot !== undefined && (
                <p>{lessonText.votes(node.ballot.granted.length, voterCount(node))}</p>
              )}
            </ServerLabel>
          ))}
          {cutOf(state, layout).length > 0 && <b className="cut-name">{lessonText.networkCut}</b>}
        </>
      )}
    </div>
  );
}
