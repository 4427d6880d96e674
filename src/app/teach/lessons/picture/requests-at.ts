/** The clients' open requests at an instant, and the answers that they got in this step. */
import type { Instant } from "../../../../core/base/index.ts";
import type { ClientRequest, PlannedStep } from "../../../../core/teach/lessons/index.ts";
import { inMilliseconds } from "../../../../core/teach/simulation/index.ts";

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
