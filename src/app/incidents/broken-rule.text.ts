/** Texts of cards that name a broken rule of Raft. */
import type { RuleKind } from "../../core/history/violations/index.ts";

export const brokenRuleText = {
  titles: {
    "two-leaders": "Two leaders in one term",
    "two-votes": "Two votes in one term",
    "stale-vote": "Vote for a log that is behind",
    "missing-entry": "Leader lacks a committed entry",
    "log-mismatch": "Logs differ where they must match",
    "replaced-entry": "Committed entry replaced",
    "old-term-commit": "Entry of an old term committed",
    "endless-elections": "Elections without end",
    "unused-majority": "Elected, but not seen to lead",
    "needless-elections": "Elections despite heartbeats",
    "restarted-timer": "Refused vote restarted a timer",
    "silent-leader": "Leader sends no heartbeats",
    "ignored-term": "Leader ignored a newer term",
  } satisfies Record<RuleKind, string>,
  /** `section`: “§5.2”. */
  paper: (section: string) => `Rule in the Raft paper, ${section}`,
};
