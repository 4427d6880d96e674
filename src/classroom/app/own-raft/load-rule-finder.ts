/** Loads the rules of Raft for a session that needs them. */
import type { LoadRuleChecker } from "#workbench/app/store/rule-watch.ts";

export const loadRuleFinder: LoadRuleChecker = async (found, faults) => {
  const { RuleFinder } = await import("./rule-finder.ts");
  return new RuleFinder(found, faults);
};
