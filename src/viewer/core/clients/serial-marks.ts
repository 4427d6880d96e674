/** What the clients' requests say about a log entry: its serial number, and whether it was skipped. */
import type { ClientRequest, LogPosition } from "../protocol/index.ts";

export interface SerialMarks {
  readonly serial?: number | undefined;
  /** The entry is committed but has no effect, because its serial number had been seen before. */
  readonly isSkipped?: boolean;
}

export function serialMarksOf(
  requests: readonly { readonly request: ClientRequest }[],
  entry: LogPosition | undefined,
): SerialMarks {
  if (entry === undefined) return {};
  const write = requests.findLast(
    ({ request }) => request.index === entry.index && request.term === entry.term,
  )?.request;
  return {
    ...(write?.serial !== undefined && { serial: write.serial }),
    ...(write?.outcome === "skipped" && { isSkipped: true }),
  };
}
