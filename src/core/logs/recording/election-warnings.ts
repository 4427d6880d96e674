/** Adds the first two shapes of warnings to the elections whose cause is not recognised. */
import type { Explanation } from "../../stream/protocol/index.ts";
import type { LogHistory } from "../history/log-history.ts";
import { aroundTrouble, frequentWarnings } from "../diagnose/frequent-warnings.ts";

const ON_A_CARD = 2;
/** Each search goes through all warnings, so only the latest elections get one. */
const ELECTIONS_LIMIT = 20;

export function withWarnings(
  explanations: readonly Explanation[],
  history: LogHistory,
): readonly Explanation[] {
  // The first win that logs show is no trouble.
  const unexplained = explanations.filter(
    ({ confidence, node, before }) =>
      confidence === "unknown" && (node === undefined || before !== undefined),
  );
  const latest = new Set(unexplained.slice(-ELECTIONS_LIMIT));
  return explanations.map((explanation) => {
    if (!latest.has(explanation)) return explanation;
    const { at, until = at } = explanation;
    const warnings = frequentWarnings(history, aroundTrouble(at, until))
      .slice(0, ON_A_CARD)
      .map(({ file, line, text, count }) => ({ file, line, text, count }));
    return warnings.length === 0 ? explanation : { ...explanation, warnings };
  });
}
