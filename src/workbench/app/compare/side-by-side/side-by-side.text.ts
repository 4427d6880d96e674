/** Texts of two recordings side by side. */
import { countOf, duration, formatDuration } from "#viewer/core/base/index.ts";
import {
  DIVERGENCES_LIMIT,
  type LocatedInstant,
} from "#workbench/core/history/tell/compare/index.ts";
import type { DivergenceView } from "./divergence-navigator.ts";
import type { PairView } from "./pair-view.ts";

type Letter = "A" | "B";

export const sideBySideText = {
  title: "Two recordings side by side",
  recording: (letter: Letter) => `Recording ${letter}`,
  graph: (letter: Letter) => `Cluster graph of ${letter}`,
  graphRole: "graph",
  /** A hint about the graph's keys. Words between backticks are shown as keys. */
  keys: "`arrows` select a node",
  clock: (letter: Letter) => `Time of ${letter}`,
  nodes: (letter: Letter) => `Nodes of ${letter}`,
  moreNodes: (count: number) => `and ${count.toLocaleString("en")} more`,
  notConnected: "Not connected; last known: ",
  dismiss: "Dismiss",

  choose: "Which recording to compare with?",
  chooseAnother: "Choose another recording for B",
  sample: { title: "Take the sample recording", text: "Five nodes; the leader fails three times" },

  source: "Inferred by Raftglass from what each recording reports",
  divergences: "Differences",
  previousDivergence: "Previous difference",
  previousDivergenceHint: "The previous moment at which they begin to differ or to agree",
  nextDivergence: "Next difference",
  nextDivergenceHint: "The next moment at which they begin to differ or to agree",

  alignment: "Alignment",
  shift: "B begins after A by",
  shiftUnit: "s",
  earlier: "B 0.1 s earlier",
  later: "B 0.1 s later",
  alignAgain: "Align again",

  markers: "Markers",
  markerCount: (count: number) => countOf(count, "marker"),
  ownMarker: "Your marker",
  previousMarker: "Previous marker",
  previousMarkerHint: "The previous marker",
  nextMarker: "Next marker",
  nextMarkerHint: "The next marker",

  time: "Time of both",
  playhead: "Instant of both, on the timeline of A",
};

/** The differences between the two recordings at the playhead. */
export function differencesText(
  differences: PairView["differences"],
  located: readonly [LocatedInstant, LocatedInstant],
): string {
  switch (differences.type) {
    case "same":
      return "No difference at this moment.";
    case "strangers":
      return "Two different clusters: no node is in both.";
    case "differ":
      return `Different at this moment: ${differences.texts.join("; ")}.`;
    case "silent":
      break;
  }

  const reasons = differences.panes.map(
    (letter) => `${letter} ${SILENCE_REASONS[located[letter === "A" ? 0 : 1].where]}`,
  );
  return `${reasons.join(", and ")} at this moment: there is nothing to compare.`;
}

const SILENCE_REASONS: Readonly<Record<LocatedInstant["where"], string>> = {
  before: "has not begun",
  within: "was not connected",
  after: "is over",
  unread: "is not loaded that far",
  unsettled: "is not aligned yet",
};

/** The result of a search for the next divergence. */
export function divergenceText(divergence: DivergenceView): string {
  switch (divergence.type) {
    case "looking":
      return "Looking…";
    case "unready":
      return "One recording is still loading. The search starts when it is complete.";
    case "there": {
      const { nth, of, text } = divergence;
      return `${nth.toLocaleString("en")} of ${totalText(of)}: ${text}.`;
    }
    case "none":
      break;
  }

  if (divergence.of === 0) return "They never differ while both have data.";
  return `None ${divergence.by > 0 ? "after" : "before"} this, of ${totalText(divergence.of)}.`;
}

function totalText(count: number): string {
  return `${count.toLocaleString("en")}${count >= DIVERGENCES_LIMIT ? " or more" : ""}`;
}

/**
 * The progress of the search for a divergence; "" if none is running. It is hidden from screen
 * readers, because it changes all the time.
 */
export function searchProgressText(divergence: DivergenceView | undefined): string {
  return divergence?.type === "looking" ? `${divergence.percent} %` : "";
}

/** Explains why a pane can't show the playhead's instant; "" if it can. */
export function outOfRangeText({ where, awayMs }: LocatedInstant): string {
  const far = formatDuration(duration(awayMs));
  return {
    within: "",
    unread: "Not loaded that far yet. This is the latest state so far.",
    unsettled: "Not aligned yet. This is its first state.",
    before: `Begins in ${far}. This is its first state.`,
    after: `Ended ${far} ago. This is its last state.`,
  }[where];
}
