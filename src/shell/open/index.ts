/** Gives the viewer's opener the readers of logs and of a student's tests. */
import {
  type RecordingOpener,
  type RecordingOpenerDeps,
  createRecordingOpener,
} from "../../app/files/open/index.ts";
import type { RunsReader } from "../../app/files/open/player.ts";
import { openFiles } from "./open-files.ts";

export function createOpener(
  deps: Omit<RecordingOpenerDeps, "openFiles" | "loadRunsReader">,
): RecordingOpener {
  return createRecordingOpener({ ...deps, openFiles, loadRunsReader });
}

/** A saved replay lacks the picture of a test, and shows the operator's view. */
function loadRunsReader(): Promise<RunsReader | undefined> {
  return import("../../classroom/app/own-raft/own-raft-runs.ts").then(
    ({ createRunsReader }) => createRunsReader(),
    () => undefined,
  );
}
