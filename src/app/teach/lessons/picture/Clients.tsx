/** The clients in a lesson's picture, with their requests and the answers. */
import type { Instant, Point } from "../../../../core/base/index.ts";
import type { ClientRequest, PlannedStep } from "../../../../core/teach/lessons/index.ts";
import { inMilliseconds } from "../../../../core/teach/simulation/index.ts";
import { lessonText } from "../../lessons.text.ts";
import type { SimulationState } from "../../simulation-view.ts";
import type { RingLayout } from "./ring-layout.ts";

/** The clients' open requests at an instant, and the answers that they got in this step. */
export function requestsAt(planned: PlannedStep, at: Instant): readonly ClientRequest[] {
  return planned.requests
    .filter(({ calledAt, answer }) => {
      const isOver = answer !== undefined && answer.at <= planned.startsAt;
      return inMilliseconds(calledAt) <= at && !isOver;
    })
    .map(({ answer, ...request }) =>
      answer !== undefined && inMilliseconds(answer.at) <= at ? { ...request, answer } : request,
    );
}

/** A client beside the server that it has asked, with its request and the answer. */
export function ClientBox(props: {
  request: ClientRequest | undefined;
  at: Point;
  layout: RingLayout;
}) {
  const { request, at, layout } = props;
  if (request === undefined) return null;
  const { textSize: size, radius, center, isCompact } = layout;
  // On the side without a name: outwards, and to the left of the server at the top.
  const side = at.x > center.x + 1 ? 1 : -1;
  const [width, height] = [size * 5.6, size * 3.4];
  const isTop = side === -1 && at.y < center.y;
  // Beside the server at the top, far enough from it to leave the wires to the others free.
  const gap = isTop ? (isCompact && center.x < 250 ? 56 : 90) : center.x < 250 ? 8 : 28;
  const near = at.x + side * radius * 1.5;
  const far = near + side * gap;
  const isAnswered = request.answer !== undefined;
  const [from, to] = isAnswered ? [near, far] : [far, near];
  const left = side === 1 ? Math.min(far, 2 * center.x - width - 2) : far - width;
  const tip = Math.sign(to - from) * 9;
  return (
    <g className="client" textAnchor="middle">
      <path className="client-line" d={`M${from} ${at.y}H${to - tip / 2}`} />
      <path className="client-tip" d={`M${to} ${at.y}l${-tip} -6v12z`} />
      <rect x={left} y={at.y - height / 2} width={width} height={height} rx={6} />
      <text x={left + width / 2} y={at.y - size * 0.35} fontSize={size}>
        {isAnswered ? request.text : lessonText.client}
      </text>
      <text x={left + width / 2} y={at.y + size} fontSize={size} fontWeight={700}>
        {request.answer?.text ?? request.text}
      </text>
    </g>
  );
}

/** The newest request of a client and its answer, below logs that take the picture's place. */
export function ClientLine(props: { state: SimulationState; request: ClientRequest | undefined }) {
  const { state, request } = props;
  const server = state.nodes.find(({ id }) => id === request?.node);
  return (
    <p className="log-client">
      {request !== undefined && server !== undefined && (
        <>
          {lessonText.clientAt(server.name)} {request.text} ·{" "}
          <b>{request.answer?.text ?? lessonText.noAnswer}</b>
        </>
      )}
    </p>
  );
}
