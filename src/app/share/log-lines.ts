/** Which log lines would be shared, and how to leave them out. */
import type { Explanation, Problem, Redaction } from "../../core/stream/protocol/index.ts";
import type { SessionLogs } from "../store/session-logs.ts";

const LEFT_OUT = "(log line left out)";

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
  return [...new Set(all.map(({ text }) => text))].filter((text) => text !== LEFT_OUT);
}

/** A redaction that removes the text of quoted log lines, but keeps file names and line numbers. */
export const LOG_LINE_REDACTION: Redaction = {
  mayApply: (json) => /evidence|warnings|: \\*"/.test(json),
  text: (_key, text) => withoutQuotation(text),
  object: (_key, object) =>
    "text" in object && ("file" in object || "place" in object)
      ? { ...object, text: LEFT_OUT, quote: undefined }
      : object,
};

/**
 * Removes a log line that is quoted inside a sentence, such as a member's last line before a crash.
 */
function withoutQuotation(sentence: string): string {
  const from = sentence.indexOf(': "');
  const to = sentence.lastIndexOf('".');
  return from < 0 || to < from ? sentence : sentence.slice(0, from) + sentence.slice(to + 1);
}
