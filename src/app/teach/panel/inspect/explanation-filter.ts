/** Filters the explanations of a run by kind and node. */
import type { ExplainedKind } from "../../../../core/teach/simulation/index.ts";
import type { TimedExplanation } from "../../simulation-view.ts";

export interface ExplanationFilter {
  /** Undefined for all. */
  readonly kind: ExplainedKind | undefined;
  readonly uuid: string | undefined;
}

export const NO_FILTER: ExplanationFilter = { kind: undefined, uuid: undefined };

/** The newest first; the same explanation at the same instant is listed once. */
export function filterExplanations(
  explanations: readonly TimedExplanation[],
  filter: ExplanationFilter,
): readonly TimedExplanation[] {
  const seen = new Set<string>();
  const chosen: TimedExplanation[] = [];
  for (const explanation of explanations.toReversed()) {
    if (filter.kind !== undefined && explanation.kind !== filter.kind) continue;
    if (filter.uuid !== undefined && explanation.uuid !== filter.uuid) continue;
    const key = `${explanation.at} ${explanation.uuid} ${explanation.kind} ${explanation.text}`;
    if (seen.has(key)) continue;
    seen.add(key);
    chosen.push(explanation);
  }
  return chosen;
}
