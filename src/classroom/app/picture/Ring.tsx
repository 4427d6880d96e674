/**
 * The ring of servers that lessons, the playground and a student's test all show. Each of them
 * fills its slots with its own messages and labels. Unlike the live graph it is SVG and HTML, so it
 * can be printed and can hold real buttons.
 */
import { type HTMLAttributes, type ReactNode, type Ref, useRef } from "react";
import { RingDrawing, type RingDrawingProps } from "./RingDrawing.tsx";
import { ringLayout } from "./ring-layout.ts";
import { type DrawnServer, termsDiffer } from "./server-status.ts";
import { ShownVotes, useRingVotes } from "./use-ring-votes.ts";
import { useSize } from "./use-size.ts";

/** Lays the servers out for the current size of the `Ring` that is given the returned ref. */
export function useRingLayout(nodes: readonly DrawnServer[]) {
  const ref = useRef<HTMLDivElement>(null);
  return [ref, ringLayout(nodes, useSize(ref))] as const;
}

interface RingSlots<Server> extends RingDrawingProps<Server> {
  readonly ref: Ref<HTMLDivElement>;
  /** Pointer handlers and other attributes for the ring's outer element. */
  readonly attributes?: HTMLAttributes<HTMLDivElement> | undefined;
  /** HTML between the drawing and the labels, such as messages in flight. */
  readonly overlay?: ReactNode;
  /** Renders a server's `ServerLabel`, with a React key. */
  readonly renderLabel: (node: Server, index: number) => ReactNode;
  /** Notes and buttons for the corners, such as "network cut". */
  readonly children?: ReactNode;
}

export function Ring<Server extends DrawnServer>({
  ref,
  attributes,
  overlay,
  renderLabel,
  children,
  ...drawing
}: RingSlots<Server>) {
  const { state, layout } = drawing;
  const votes = useRingVotes(state);

  return (
    <div
      ref={ref}
      className={`ring-picture ${layout.labels}`}
      data-terms-differ={termsDiffer(state)}
      {...attributes}
    >
      {layout.width > 0 && state.nodes.length > 0 && (
        <ShownVotes value={votes}>
          <RingDrawing {...drawing} />
          {overlay}
          {state.nodes.map(renderLabel)}
          {children}
        </ShownVotes>
      )}
    </div>
  );
}
