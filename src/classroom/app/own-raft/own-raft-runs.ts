/**
 * Collects the tests in a file that a student's Raft has printed, while that file is being read.
 */
import type { CheckResult } from "#classroom/core/check/index.ts";
import type { Violation } from "#workbench/core/history/detect/violation.ts";
import { type CheckedRuns, RunReader } from "#classroom/core/own-raft/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import type { RunsReader } from "#workbench/app/files/open/player.ts";
import type { AppStore, Session } from "#workbench/app/store/index.ts";

/** Whether a finding is a broken rule of Raft. The other findings are about the file itself. */
function isViolation(finding: CheckResult): finding is Violation {
  return finding.title !== undefined && finding.proof !== undefined;
}

const noRunsYet = (): { checked?: CheckedRuns } => ({});

/**
 * The holder of a session's checked tests. `checked` is set just before the store is updated with
 * the broken rules, so selectors see it.
 */
export function runsOf(session: Session): { checked?: CheckedRuns } {
  return session.attachments.getOrCreate(noRunsYet);
}

export function createRunsReader(): RunsReader {
  const reader = new RunReader();
  return {
    addFrame: (frame: Frame): void => reader.addFrame(frame),
    /** Stores the checked tests, and passes their findings to the operator's view too. */
    finish(store: AppStore): void {
      const checked = reader.finish();
      const brokenRules = checked.report.findings.filter(isViolation);
      const { session, showBrokenRules } = store.getState();
      if (session !== undefined) runsOf(session).checked = checked;
      showBrokenRules(brokenRules);
    },
  };
}
