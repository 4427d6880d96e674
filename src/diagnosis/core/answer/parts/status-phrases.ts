/** The phrases that the sentences of several states share. */
import { capital, displayText } from "#viewer/core/base/index.ts";
import { THIS_MEMBER } from "#workbench/core/problems/index.ts";
import { isUndated } from "../../logs/index.ts";
import type { Report } from "../report.ts";

/** Capitalises a sentence that starts with `THIS_MEMBER`. A member's real name keeps its case. */
export const begun = (text: string): string =>
  text.startsWith(THIS_MEMBER) ? capital(text) : text;

export function sinceText(
  at: number | undefined,
  isSeen: boolean,
  report: Report,
  word = "since",
): string {
  if (at === undefined || (report.logs !== undefined && isUndated(at))) return "";
  return ` ${word} ${timeOf(at, isSeen, report)}`;
}

export function timeOf(at: number, isSeen: boolean, { clock }: Report): string {
  return `${clock.time(at)}${isSeen ? "" : " or earlier"}`;
}

/**
 * Turns a source's warning into a sentence. The warning may begin with a name, so its case is kept,
 * and “But” is added only if it begins in lower case.
 */
export function warningSentence(warning: string): string {
  const sentence = displayText(warning, 400).replace(/[^.?!…]$/, "$&.");
  return /^\p{Ll}/u.test(sentence) ? `But ${sentence}` : sentence;
}
