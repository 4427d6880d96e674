/** What the graph and the timeline share in showing problems: words and colours. */
import { displayText } from "../../base/index.ts";
import type { Problem } from "../../stream/protocol/index.ts";
import type { ThemeName } from "../theme/index.ts";

/** A plate or band, and its outline. A test compares them with the page's colours. */
export const PROBLEM_COLORS: Readonly<Record<ThemeName, { soft: string; line: string }>> = {
  light: { soft: "#fdeee4", line: "#e9b799" },
  dark: { soft: "#33231c", line: "#7a4529" },
};

const LABEL_LENGTH = 24;

/** Safe to display, and short enough to stand under a name. */
export function problemLabel({ label }: Problem): string {
  return displayText(label, LABEL_LENGTH);
}

/** The problem says why a member takes no part, so “!” marks that member instead of “?”. */
export function explainsAbsence({ kind, effect }: Problem): boolean {
  return effect === "no-vote" && kind !== "unreachable";
}
