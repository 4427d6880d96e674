/** Tells what the user's client asked, what it was told, and what became of its write. */
import { requestSentence } from "#viewer/core/clients/index.ts";
import type { SimulationSetup, WorldFact } from "#classroom/core/simulation/index.ts";
import type { TimedExplanation } from "../../simulation-view.ts";

/** Describes a new or changed request. Undefined if the change doesn't affect its sentence. */
export function requestWords(
  { request, before }: Extract<WorldFact, { type: "request" }>,
  member: string,
  { readOnly, broken }: SimulationSetup,
): Omit<TimedExplanation, "at" | "uuid"> | undefined {
  const [headline, explanation] = requestSentence(request, member);
  // The explanation says that a read waits for a majority. That may be false with leases, or with a
  // rule switched off.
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
