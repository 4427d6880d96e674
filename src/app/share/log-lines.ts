/** Which log lines would be shared, and how to leave them out. */
import type { Explanation, Problem, Redaction } from "../../core/stream/protocol/index.ts";
import type { SessionLogs } from "../store/session-logs.ts";

const LEFT_OUT = "(log line left out)";

/** Each different line that the source quotes: the report covers it all, whatever the time range. */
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

/** File names and line numbers stay. */
export const LOG_LINE_REDACTION: Redaction = {
  mayApply: (json) => /evidence|warnings|: \\*"/.test(json),
  text: (_key, text) => withoutQuotation(text),
  object: (_key, object) =>
    "text" in object && ("file" in object || "place" in object)
      ? { ...object, text: LEFT_OUT, quote: undefined }
      : object,
};

/** A sentence may quote a line too, such as a member's last words. */
function withoutQuotation(sentence: string): string {
  const from = sentence.indexOf(': "');
  const to = sentence.lastIndexOf('".');
  return from < 0 || to < from ? sentence : sentence.slice(0, from) + sentence.slice(to + 1);
}
