/** Marks a simulation in which a rule of Raft is switched off, so that nobody takes it for Raft. */
import { simulationOf } from "../../simulation-view.ts";
import { brokenRulesText } from "../../broken-rules.text.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import "./more.css";

// `More` relies on this import of more.css too: every screen with `More` also renders this mark.

export function ModifiedMark() {
  const broken = useAppStore((state) => simulationOf(state)?.state.brokenRules);
  if (broken === undefined || broken.length === 0) return null;
  return (
    <span className="modified-mark small problem" title={brokenRulesText.switchedOff(broken)}>
      {brokenRulesText.mark}
    </span>
  );
}
