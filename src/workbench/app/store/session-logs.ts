/** What the viewer knows of the logs that a session was made of. The diagnosis supplies it. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { NodeGap, TimelineGroups } from "#workbench/core/picture/timeline/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type {
  Evidence,
  Explanation,
  Problem,
  ReportedHealth,
} from "#viewer/core/protocol/index.ts";

/** A message or a node's change that the page shows, and whose log line can be looked up. */
export interface ShownFact {
  readonly at: Instant;
  /** The node that sent the message, or changed. */
  readonly node?: string | undefined;
  readonly target?: string | undefined;
}

/** The cluster and its ongoing problems at the instant in view, and how the page writes times. */
interface ClusterInView {
  readonly cluster: Cluster;
  readonly problems: readonly Problem[];
  readonly formatInstant: (at: Instant) => string;
}

/** How the header and the timeline show all Raft groups at once. */
export interface GroupsOverview {
  /** The verdict on all groups at an instant. */
  readonly statusAt: (view: ClusterInView, now: Instant) => ReportedHealth;
  readonly timeline: TimelineGroups;
}

/** A line's file and number, counting from 1. */
export type LogLinePlace = Explanation["evidence"][number];

/** The page's actions that are needed to show a log line. */
export interface LogLineActions {
  readonly setTab: (tab: "logs") => void;
  readonly showLogLine: (line: LogLinePlace) => void;
  readonly seek: (at: Instant) => void;
}

interface LogWarning {
  readonly text: string;
  /** How often the warning was logged, in words: “212 times”. */
  readonly often: string;
  readonly place: LogLinePlace;
  readonly at: number | undefined;
}

/** The parts of the command line's diagnosis that need the log lines, which a recording lacks. */
export interface LogsAnswer {
  readonly status: Pick<ReportedHealth, "state" | "sentence"> & { readonly at: number | undefined };
  readonly members: readonly {
    readonly name: string;
    readonly state: string;
    readonly files: readonly string[] | undefined;
  }[];
  readonly unexplained:
    | {
        readonly sentence?: string;
        readonly warnings: readonly LogWarning[];
        readonly check: string;
      }
    | undefined;
}

export interface SessionLogs {
  /**
   * Identifies the files. It stays the same when they are shown with another Raft group or clock.
   */
  readonly identity: object;
  readonly answer: LogsAnswer;
  /** Lines about Raft that could not be read. */
  readonly unread: readonly { readonly text: string }[];
  readonly overview?: GroupsOverview | undefined;
  /** The periods for which a member's own log has no lines. */
  readonly gaps: readonly NodeGap[];
  readonly isUndated: boolean;
  /** Converts a time in `answer` to an instant on the page's timeline. */
  readonly instantOf: (at: number) => Instant;
  /** Opens the log line that a message or a change was read from. */
  readonly showLineOf: (actions: LogLineActions, fact: ShownFact) => Promise<void>;
  /** Opens the panel of log lines, at the quoted one if there is one. */
  readonly showQuote: (actions: LogLineActions, quote?: Evidence) => Promise<void>;
}

/**
 * Whether the logs need a card with their diagnosis, even without a known problem. They do unless
 * they show a healthy cluster.
 */
export function needsAnswer(logs: SessionLogs | undefined): logs is SessionLogs {
  return logs !== undefined && logs.answer.status.state !== "healthy";
}
