/** Explains why something happened in a step, in one sentence each. */

import type { WorldFact } from "#classroom/core/simulation/world/fact.ts";
import { explainElections } from "./elections.ts";
import { explainLogs } from "./logs.ts";
import type { Explanation, NameOfNode } from "./explanation-text.ts";

/** Empty when nothing needs an explanation. */
export function explain(fact: WorldFact, nameOf: NameOfNode): readonly Explanation[] {
  if (fact.type !== "stepped") return [];
  const elections = explainElections(fact, nameOf);
  const logs = explainLogs(fact, nameOf);
  return logs.length === 0 ? elections : [...elections, ...logs];
}
