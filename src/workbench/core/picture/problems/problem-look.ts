/** What the graph and the timeline share in showing problems: words and colours. */
import { displayText } from "#viewer/core/base/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";

/**
 * The fill (`soft`) and outline (`line`) of a problem's tag or band. A test compares them with the
 * page's colours.
 */
export const PROBLEM_COLORS: Readonly<Record<ThemeName, { soft: string; line: string }>> = {
  light: { soft: "#fdeee4", line: "#e9b799" },
  dark: { soft: "#33231c", line: "#7a4529" },
};

const LABEL_LENGTH = 24;

/** A problem's label, safe to display and short enough to stand under a name. */
export function problemLabel({ label }: Problem): string {
  return displayText(label, LABEL_LENGTH);
}

/**
 * Whether the problem says why a member takes no part in the cluster. Such a member is marked with
 * “!” instead of “?”.
 */
export function explainsAbsence({ kind, effect }: Problem): boolean {
  return effect === "no-vote" && kind !== "unreachable";
}
