/** Turns what changed in a member's requests into notes, for the event list and the sequence. */
import {
  type TonedText,
  askedText,
  happenedText,
  requestSentence,
  toldText,
} from "#viewer/core/clients/index.ts";
import { type ClusterChange, nameOf } from "#viewer/core/cluster/index.ts";
import type { RequestNote } from "#viewer/core/event-log/index.ts";
import type { ClientRequest, RequestOutcome } from "#viewer/core/protocol/index.ts";

interface Step extends TonedText {
  /** The request with only the facts that this step tells. */
  readonly request: ClientRequest;
}

const NONE: readonly RequestNote[] = [];

export function requestNotes({ at, before, after }: ClusterChange): readonly RequestNote[] {
  if (after?.requests === undefined || after.requests === before?.requests) return NONE;
  // What changed before the stream began, or in a gap, has no time.
  const changed = after.requests.filter(({ changedAt }) => changedAt === at);

  return changed
    .flatMap(({ request }) => {
      const known = before?.requests?.find((each) => each.request.id === request.id);
      return stepsBetween(known?.request, request);
    })
    .map(({ request, text, tone }) => {
      const [sentence] = requestSentence(request, nameOf(after));
      return { type: "request", at, node: after.uuid, text, tone, sentence };
    });
}

function stepsBetween(known: ClientRequest | undefined, request: ClientRequest): readonly Step[] {
  const { answer, outcome: _, ...unanswered } = request;
  const asked = askedText(request);
  const steps: Step[] = [];

  // A script's writes would push all else out of view, so only their failures are noted.
  if (known === undefined && !request.background) {
    steps.push({ request: unanswered, text: `client: ${asked}`, tone: "plain" });
  }

  if (answer && answer !== known?.answer && !(request.background && answer === "ok")) {
    const { text, tone } = toldText(request);
    steps.push({ request: { ...unanswered, answer }, text: `client: ${asked} → ${text}`, tone });
  }

  const fate = untoldFate(request);
  if (fate !== undefined && fate !== (known && untoldFate(known))) {
    const { text, tone } = happenedText(request);
    steps.push({ request, text: `${asked} was ${text}`, tone });
  }

  return steps;
}

/** The request's outcome, if that is final and is more than its client was told. */
function untoldFate({ answer, outcome }: ClientRequest): RequestOutcome | undefined {
  if (outcome === "committed") return answer === "none" ? outcome : undefined;
  return (["lost", "repeated", "skipped", "stale"] as const).find((each) => each === outcome);
}
