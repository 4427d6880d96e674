/** Gives access to a session's replicated log. */
import { JournalLogHistory } from "#workbench/core/history/detect/replicated-log/index.ts";
import type { ReplicatedLogHistory } from "#workbench/core/stream/replicated-log/index.ts";
import type { Session } from "./session.ts";

export function replicatedLogOf({ attachments, journal }: Session): ReplicatedLogHistory {
  return attachments.getOrCreate(createLogHistory, journal);
}

function createLogHistory(journal: Session["journal"]): ReplicatedLogHistory {
  return new JournalLogHistory(journal);
}
