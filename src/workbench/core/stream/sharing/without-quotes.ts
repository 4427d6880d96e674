/** Takes the quoted lines out of problems, explanations and sentences. Their places stay. */
import type {
  Evidence,
  Explanation,
  Problem,
  ReportedHealth,
} from "#viewer/core/protocol/index.ts";

/** Ends what stands for the text of a quoted line. */
const LEFT_OUT = "text left out)";

export function isLeftOut(text: string): boolean {
  return text.endsWith(LEFT_OUT);
}

/**
 * Matches where a quote begins: after a colon, a bracket or `said`. Other quotation marks hold names,
 * and so does a list such as `: "orders", "mail" and 3 more`.
 */
const QUOTE_START = /(?::| said) ["“](?!(?:[^"]{1,100}", ")+[^"]{1,100}" and \d+ more)| \(["“]/;
/** Matches the end of a text that was not cut off. */
const WHOLE = /[.)"”]$/;

/**
 * Removes a quote from a sentence, such as a member's last line before a crash. The quote may have
 * quotation marks of its own, so it reaches to the last one, or to the end of a text that was cut.
 */
export function withoutQuotes(sentence: string): string {
  const start = QUOTE_START.exec(sentence);
  if (start === null) return sentence;

  const before = sentence.slice(0, start.index);
  const end = Math.max(sentence.lastIndexOf('"'), sentence.lastIndexOf("”")) + 1;
  const after = sentence.slice(end).replace(/^\)/, "");
  const isClosed = end > start.index + start[0].length && /^(?:$|[.,:;] |\.$)/.test(after);
  return before + (isClosed && WHOLE.test(sentence) ? after : ".");
}

export function problemWithoutQuotes<Shared extends Problem>(problem: Shared): Shared {
  const { title, brief, label, sentence, next, evidence } = problem;
  return {
    ...problem,
    title: withoutQuotes(title),
    brief: withoutQuotes(brief),
    label: withoutQuotes(label),
    sentence: withoutQuotes(sentence),
    next: { ...next, check: withoutQuotes(next.check) },
    evidence: evidence.map(({ quote: _quote, ...line }): Evidence => ({
      ...line,
      text: `(${LEFT_OUT}`,
    })),
  };
}

export function explanationWithoutQuotes(explanation: Explanation): Explanation {
  const { reason, warnings } = explanation;
  return {
    ...explanation,
    ...(reason !== undefined && { reason: withoutQuotes(reason) }),
    ...(warnings && { warnings: warnings.map(warningWithoutText) }),
  };
}

/** A warning keeps its level, as in “(error, text left out)”. */
export function warningWithoutText<Warning extends { text: string; level?: string | undefined }>(
  warning: Warning,
): Warning {
  const level = warning.level === undefined ? "" : `${warning.level}, `;
  return { ...warning, text: `(${level}${LEFT_OUT}` };
}

export function statusWithoutQuotes<
  Status extends Pick<ReportedHealth, "sentence" | "headline" | "trouble">,
>(status: Status): Status {
  const { sentence, headline, trouble } = status;
  return {
    ...status,
    sentence: withoutQuotes(sentence),
    ...(headline && { headline: withoutQuotes(headline) }),
    ...(trouble && { trouble: withoutQuotes(trouble) }),
  };
}
