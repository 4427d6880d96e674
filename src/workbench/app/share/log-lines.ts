/** Lists the lines that would be shared with the texts. */
import type { Explanation, Problem } from "#viewer/core/protocol/index.ts";
import { isLeftOut } from "#workbench/core/stream/sharing/index.ts";
import type { SessionLogs } from "../store/session-logs.ts";

/**
 * Returns each distinct log line that the source quotes. The time range is ignored, because the
 * report covers the whole source.
 */
export function quotedLines(
  logs: SessionLogs | undefined,
  problems: readonly Problem[] = [],
  explanations: readonly Explanation[] = [],
): readonly string[] {
  const evidence = problems.flatMap((problem) => problem.evidence);
  const all = [
    ...evidence.filter(({ file }) => file !== undefined),
    ...explanations.flatMap(({ warnings = [] }) => warnings),
    ...(logs?.answer.unexplained?.warnings ?? []),
    ...(logs?.unread.slice(0, 1) ?? []),
  ];
  return [...new Set(all.map(({ text }) => text))].filter((text) => !isLeftOut(text));
}
