/** The tests in an open file of printed lines. They are known once it has been read. */
import type { CheckResult } from "../../../core/check/index.ts";
import type { Violation } from "../../../core/history/violations/violation.ts";
import { RunReader } from "../../../core/own-raft/index.ts";
import type { Frame } from "../../../core/stream/protocol/index.ts";
import type { AppStore } from "../../store/index.ts";

/** Other findings are about the file, not about a rule of Raft. */
function isViolation(finding: CheckResult): finding is Violation {
  return finding.title !== undefined && finding.proof !== undefined;
}

export function createRunsReader() {
  const reader = new RunReader();
  return {
    addFrame: (frame: Frame): void => reader.addFrame(frame),
    /** The operator's view gets the same findings. */
    finish(store: AppStore): void {
      const checked = reader.finish();
      const brokenRules = checked.report.findings.filter(isViolation);
      store.getState().showCheckedRuns(checked, brokenRules);
    },
  };
}
