/** Tells new trouble from old trouble that has only grown, so that each is announced once. */
import type { Situation } from "#workbench/core/stream/analysis/index.ts";
import type { ReportedProblem } from "#viewer/core/protocol/index.ts";

/** A key that is the same for two situations if the same thing is wrong with the same members. */
export function occasionOf({ kind, trouble, subjects = [], cause, causes }: Situation): string {
  const problems = trouble === "problem" ? causes.map(identityOf) : [];
  return JSON.stringify([kind, subjects.map(({ uuid }) => uuid), cause?.type, problems]);
}

/**
 * A source may change nothing but its problem's text, so that counts too, apart from free-standing
 * numbers.
 */
function identityOf({ kind, members, confidence, isObserved, brief }: ReportedProblem): unknown {
  return [kind, members, confidence, isObserved ?? brief.replaceAll(/(?<!\S)\d[\d.,]*(?!\S)/g, "")];
}
