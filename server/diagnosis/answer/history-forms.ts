/** What `history` and `status` have found in a source. */
import type { Report } from "#diagnosis/core/answer/index.ts";

/** A history in each form that can be asked for. */
export interface HistoryForms {
  readonly report: Report;
  readonly input: InputFacts;
  readonly json: () => object;
  readonly recording: () => Iterable<string>;
}

/** How much of the source the report has seen. */
interface InputFacts {
  readonly isPartial: boolean;
  /** A sentence on a limit that is the reason for that. */
  readonly limitNote?: string | undefined;
  /** How many lines about Raft could not be read. Set only for logs. */
  readonly unreadLines?: number;
  /** How long we listened. Set only for an exporter. */
  readonly listenedMs?: number | undefined;
  /** The exporter disconnected or fell silent before the listening time was over. */
  readonly isLost?: boolean;
}
