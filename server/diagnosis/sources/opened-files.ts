/** What opening files gives: a recording, logs, or the reason why it is neither. */
import type { ReadLogs } from "#diagnosis/core/logs/index.ts";
import type { OpenFailure, OpenedBytes } from "../../recording/input-files.ts";

export type OpenedFiles =
  | OpenedBytes
  | (Pick<OpenedBytes, "notes" | "isPartial"> & { readonly logs: ReadLogs });

export interface FilesFailure extends OpenFailure {
  /** The logs that were read, if the failure is that none of their lines is about Raft. */
  readonly logs?: ReadLogs;
}
