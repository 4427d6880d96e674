/** The clients in a lesson's picture, with their requests and the answers. */
import type { Instant, Point } from "../../../../core/base/index.ts";
import type { LessonRequest, PlannedStep } from "../../../core/lessons/index.ts";
import { inMilliseconds } from "../../../core/simulation/index.ts";
import { lessonText } from "../lessons.text.ts";
import type { SimulationState } from "../../simulation-view.ts";
import type { RingLayout } from "../../picture/index.ts";
import { pictureText } from "../../picture/picture.text.ts";

/** The clients' open requests at an instant, and the answers that they got in this step. */
export function requestsAt(planned: PlannedStep, at: Instant): readonly LessonRequest[] {
  return planned.requests
    .filter(({ calledAt, answer }) => {
      const isOver = answer !== undefined && answer.at <= planned.startsAt;
      return inMilliseconds(calledAt) <= at && !isOver;
    })
    .map(({ answer, ...request }) =>
      answer !== undefined && inMilliseconds(answer.at) <= at ? { ...request, answer } : request,
    );
}

const NARROW_BOX = 96;
/** The width of a client's box if its text has more than ten characters. */
const WIDE_BOX = 112;

/** A client beside the server that it has asked, with its request and the answer. */
export function ClientFigure(props: { request: LessonRequest; index: number; layout: RingLayout }) {
  const { request, index, layout } = props;
  const at = layout.servers[index] ?? layout.center;
  // The client goes on the outer side of its server. For the server at the top, it goes on the
  // left.
  const side = at.x > layout.center.x + 1 ? 1 : -1;
  const near = at.x + side * (layout.timerRadius + 4);
  const far = near + side * (layout.width < 500 ? 24 : 48);
  const isAnswered = request.answer !== undefined;
  const [from, to] = request.answer?.hasArrived === true ? [near, far] : [far, near];
  const words = request.answer?.text ?? request.text;
  const width = words.length > 10 ? WIDE_BOX : NARROW_BOX;
  const tip = Math.sign(to - from) * 9;
  return (
    <>
      <path className="client-line" d={`M${from} ${at.y}H${to - tip / 2}`} />
      <path className="client-tip" d={`M${to} ${at.y}l${-tip} -6v12z`} />
      <ClientBox
        at={{ x: Math.min(far + (side * width) / 2, layout.width - width / 2 - 2), y: at.y }}
        width={width}
        name={isAnswered ? request.text : pictureText.client}
        words={words}
      />
    </>
  );
}

export function ClientBox(props: { at: Point; width: number; name: string; words: string }) {
  const { at, width } = props;
  return (
    <g className="client" textAnchor="middle" transform={`translate(${at.x} ${at.y})`}>
      <rect x={-width / 2} y={-24} width={width} height={48} rx={6} />
      <text y={-5}>{props.name}</text>
      <text y={15} fontWeight={700}>
        {props.words}
      </text>
    </g>
  );
}

/** A line of text with the newest request and its answer, for when only the logs are shown. */
export function ClientLine(props: { state: SimulationState; request: LessonRequest | undefined }) {
  const { state, request } = props;
  const server = state.nodes.find(({ id }) => id === request?.node);
  return (
    <p className="log-client">
      {request !== undefined && server !== undefined && (
        <>
          {`${lessonText.clientAt(server.name)} ${request.text} · `}
          <b>{request.answer?.text ?? lessonText.noAnswer}</b>
        </>
      )}
    </p>
  );
}
