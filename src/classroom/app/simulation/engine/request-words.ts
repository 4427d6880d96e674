/** Tells what the viewer's client asked, what it was told, and what became of its write. */
import { requestSentence } from "../../../../core/stream/clients/index.ts";
import type { SimulationSetup, WorldFact } from "../../../core/simulation/index.ts";
import type { TimedExplanation } from "../../simulation-view.ts";

/** Undefined if the change makes no difference to the request's sentence. */
export function requestWords(
  { request, before }: Extract<WorldFact, { type: "request" }>,
  member: string,
  { readOnly, broken }: SimulationSetup,
): Omit<TimedExplanation, "at" | "uuid"> | undefined {
  const [headline, explanation] = requestSentence(request, member);
  // With a lease or a rule switched off, a read may not wait for a majority as the explanation says.
  const maySkipMajority = request.kind === "read" && (readOnly !== "safe" || broken.length > 0);
  const sequel = maySkipMajority && request.obstacle === undefined ? "" : explanation;
  const words = { text: headline.slice(0, -1), sequel, standsAlone: true };
  const ofClient = { ...words, kind: "client", request: request.id } as const;
  // A write gets its mark on the time strip when it is added to a log.
  if (before === undefined) return { ...ofClient, mark: request.kind === "write" ? "" : "read" };
  if (before.answer !== request.answer) return ofClient;
  const [earlier] = requestSentence(before, member);
  return earlier === headline ? undefined : { ...words, kind: "outcome" };
}
