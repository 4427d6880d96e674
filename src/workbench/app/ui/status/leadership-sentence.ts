/** Words who leads for shared files, for comparisons and for embedding pages. */
import type { DescribedHealth } from "./health.ts";
import { statusLineText } from "./status-line.text.ts";

/** Says who leads: “node-3 leads”, or “Last known, 14.0 s ago: node-3 led”. */
export function leadershipSentence({
  isLastKnown,
  age,
  headline,
  lastKnown,
  viewer,
}: DescribedHealth): string {
  const state =
    !isLastKnown || lastKnown === ""
      ? headline
      : statusLineText.health.lastKnownAgo(age, lastKnown);
  return viewer === undefined ? state : `${state}, ${statusLineText.health.asSeenBy(viewer)}`;
}
