/** Says which rules can't be checked, because one of the program's conventions is unknown. */
import type { Conventions } from "../conventions/index.ts";
import type { RuleKind } from "#workbench/core/history/detect/violation.ts";

const UNREAD =
  "The entries in append-entries can't be read. Print them as a list, each with its `term`.";

function unlessKnown(shift: number | undefined, field: string): string | undefined {
  if (shift !== undefined) return undefined;
  return `It is not clear where ${field} counts from. Print 1 for the first entry, and 0 for none.`;
}

/** Why the rule can't be checked; undefined if no convention is in its way. */
export function whyUnsettled(kind: RuleKind, conventions: Conventions): string | undefined {
  const { inMessages, inStates, hasUnreadEntries, hasStateLogs, hasStateCommits } = conventions;
  const logs = hasUnreadEntries ? UNREAD : unlessKnown(inMessages.prevLogIndex, "`prevLogIndex`");
  const commits = logs ?? unlessKnown(inMessages.leaderCommit, "`leaderCommit`");
  const votes = unlessKnown(inMessages.lastLogIndex, "`lastLogIndex` in requests for votes");
  const states = unlessKnown(inStates.lastLogIndex, "`lastLogIndex` in states");

  // Many rules need only one source of logs: either the messages or the nodes' reported states.
  const anyLogs = hasStateLogs ? undefined : logs;
  const anyCommits = hasStateCommits ? undefined : commits;

  const reasons: Partial<Record<RuleKind, string | undefined>> = {
    "stale-vote": votes,
    "log-mismatch": anyLogs,
    "contradictory-message": anyLogs,
    "unmade-entry": states ?? anyLogs,
    "lost-entry": logs ?? votes,
    "missing-entry": anyCommits ?? (hasStateLogs ? undefined : votes),
    "replaced-entry": anyCommits,
    "old-term-commit": anyCommits,
    "early-commit": commits,
    "stuck-commit": commits,
  };

  return reasons[kind];
}
