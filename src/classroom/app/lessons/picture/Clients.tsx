/** The clients in a lesson's picture, with their requests and the answers. */
import type { Instant } from "#viewer/core/base/index.ts";
import { askedText, toldText } from "#viewer/core/clients/index.ts";
import type { LessonRequest, PlannedStep } from "#classroom/core/lessons/index.ts";
import { inMilliseconds } from "#classroom/core/simulation/index.ts";
import { lessonText } from "../lessons.text.ts";
import type { SimulationState } from "../../simulation-view.ts";

/** The clients' open requests at an instant, and the answers that they got in this step. */
export function requestsAt(planned: PlannedStep, at: Instant): readonly LessonRequest[] {
  return planned.requests
    .filter(({ shownAt, answer }) => {
      const isOver = answer !== undefined && answer.at <= planned.startsAt;
      return inMilliseconds(shownAt) <= at && !isOver;
    })
    .map(({ answer, ...request }) =>
      answer !== undefined && inMilliseconds(answer.at) <= at
        ? { ...request, request: answer.request }
        : request,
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
          {`${lessonText.clientAt(server.name, request.client)} ${askedText(request.request)} · `}
          <b>{toldText(request.request).text}</b>
        </>
      )}
    </p>
  );
}
