/** The ring of a lesson, with its messages and clients. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { LessonRequest } from "#classroom/core/lessons/index.ts";
import type { SimulationState } from "../../simulation-view.ts";
import {
  MessagePaths,
  MovingParts,
  Ring,
  RingClients,
  type RingProps,
  ServerLabel,
  cutOf,
  shownState,
  shownValueOf,
  useRingLayout,
} from "../../picture/index.ts";
import { pictureText } from "../../picture/picture.text.ts";

export function LessonRing(props: {
  state: SimulationState;
  requests: readonly LessonRequest[];
  hasTimers: boolean;
  hasValues?: boolean;
  hidesMajority?: boolean | undefined;
  /** Freezes the messages at this instant, for a printed worksheet. */
  at?: Instant;
}) {
  const state = shownState(props.state);
  const [ref, layout] = useRingLayout(state.nodes);
  const moving = { state, layout, fixedAt: props.at };
  const isFull = layout.labels === "full";

  const clients = state.nodes.flatMap(({ id }, server) => {
    const asked = props.requests.findLast(({ node }) => node === id);
    return asked ? { server, request: asked.request, name: asked.client } : [];
  });

  return (
    <Ring
      ref={ref}
      {...{ state, layout }}
      hidesMajority={props.hidesMajority}
      isPlain={!isFull}
      arrows={<MessagePaths {...moving} />}
      overlay={<MovingParts {...moving} hasTimers={props.hasTimers} />}
      renderLabel={(node, index) => (
        <ServerLabel
          key={node.id}
          {...{ layout, node, index }}
          value={props.hasValues === true ? shownValueOf(node) : undefined}
          className={clients.some(({ server }) => server === index) ? "with-client" : ""}
        />
      )}
    >
      <CutName state={state} layout={layout} />
      <RingClients {...{ clients, state, layout }} />
    </Ring>
  );
}

function CutName({ state, layout }: RingProps) {
  return cutOf(state, layout).length > 0 && <b className="cut-name">{pictureText.networkCut}</b>;
}
