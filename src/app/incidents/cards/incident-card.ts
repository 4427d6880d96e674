/** The content of an incident's card. */
import type { Instant } from "../../../core/base/index.ts";
import type { IncidentGroup } from "../../../core/history/incidents/index.ts";
import type { Violation } from "../../../core/history/violations/index.ts";
import type { LogIncident } from "../../logs/opened/index.ts";

export interface IncidentCard {
  readonly key: string;
  readonly begin: Instant;
  /** Absent while it lasts. */
  readonly end: Instant | undefined;
  /** “No leader for 3.7 s”. */
  readonly title: string;
  /** While the title is true: since when. The outage may have begun with another step. */
  readonly since?: Instant | undefined;
  readonly group: IncidentGroup;
  /** What log files say: why it began, and how it ended if that was another election. */
  readonly election?: LogIncident;
  readonly lastElection?: LogIncident | undefined;
  /** A broken rule of Raft. */
  readonly violation?: Violation;
}
