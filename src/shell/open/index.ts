/** Creates the opener of files, with the readers that the diagnosis and the classroom add. */
import {
  type RecordingOpener,
  type RecordingOpenerDeps,
  createRecordingOpener,
} from "#workbench/app/files/open/index.ts";
import type { RunsReader } from "#workbench/app/files/open/player.ts";
import { openFiles } from "./open-files.ts";

export function createOpener(
  deps: Omit<RecordingOpenerDeps, "openFiles" | "loadRunsReader">,
): RecordingOpener {
  return createRecordingOpener({ ...deps, openFiles, loadRunsReader });
}

/**
 * Loads the reader of a student's test runs. A page that was saved as a file lacks that code, and
 * shows the test in the operator's view instead.
 */
function loadRunsReader(): Promise<RunsReader | undefined> {
  return import("#classroom/app/own-raft/own-raft-runs.ts").then(
    ({ createRunsReader }) => createRunsReader(),
    () => undefined,
  );
}
