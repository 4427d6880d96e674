/** The tests in an open file of printed lines. They are known once it has been read. */
import { createStore } from "zustand/vanilla";
import type { CheckResult } from "../../../core/check/index.ts";
import type { Violation } from "../../../core/history/violations/violation.ts";
import { type CheckedRuns, RunReader } from "../../../core/own-raft/index.ts";
import type { Frame } from "../../../core/stream/protocol/index.ts";
import type { Session, SourceName, AppStore } from "../../store/index.ts";

interface RunsState {
  readonly checked?: CheckedRuns;
  /** The picture has gone to the first finding. After that, it keeps the viewer's place. */
  readonly isOpened?: true;
}

const createRunsStore = () => createStore<RunsState>()(() => ({}));
const stores = new WeakMap<SourceName, ReturnType<typeof createRunsStore>>();

export function runsOf(name: SourceName): ReturnType<typeof createRunsStore> {
  const store = stores.get(name) ?? createRunsStore();
  stores.set(name, store);
  return store;
}

/** Other findings are about the file, not about a rule of Raft. */
function isViolation(finding: CheckResult): finding is Violation {
  return finding.title !== undefined && finding.proof !== undefined;
}

export function createRunsReader() {
  const reader = new RunReader();
  return {
    addFrame: (frame: Frame): void => reader.addFrame(frame),
    /** The operator's view gets the same findings. */
    finish(view: AppStore, session: Session): void {
      const checked = reader.finish();
      const brokenRules = checked.report.findings.filter(isViolation);
      view.setState({ session: { ...session, brokenRules } });
      runsOf(session.name).setState({ checked });
    },
  };
}
