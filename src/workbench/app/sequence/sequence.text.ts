/** Texts of the sequence diagram: its menu, legend, captions and search. */
import { duration, formatDuration } from "#viewer/core/base/index.ts";
import { formatCount, formatNumber } from "../store/format.text.ts";

export const sequenceText = {
  label: "Sequence",
  canvas: "Sequence diagram",
  canvasRole: "sequence diagram",
  keys:
    "Arrow keys: next message, next node · + and −: zoom · End: follow now · " +
    "Enter: show the selected moment",
  caption(messages: number, spanMs: number, notDrawn: number, hiddenKinds: number): string {
    const counted = `${formatCount(messages, "message")} in ${formatDuration(duration(spanMs))}`;
    const rest = notDrawn > 0 ? `, ${formatNumber(notDrawn)} not drawn` : "";
    const hidden = hiddenKinds > 0 ? `; ${formatCount(hiddenKinds, "kind")} hidden` : "";
    return `${counted}${rest}${hidden}`;
  },
  lanesInView: (inView: number, all: number) =>
    `${formatNumber(inView)} of ${formatNumber(all)} nodes; scroll for the others`,
  someLanes: (inView: number, all: number) => `${inView} of ${formatNumber(all)} nodes`,
  exporter: "current",
  fold: "Fold idle time",
  afterThisMoment: "Pale: after this moment",

  fileTitle: (source: string) => `Sequence diagram of ${source}, by Raftglass`,

  search: "Search the messages",
  searchShort: "Search",
  searchExample: "Search, for example kind:request-vote",
  noTerms: "No node has reported a term yet, so no message can be found by its term.",

  menu: "More for the sequence",
  follow: "Follow now",
  across: "Horizontal",
  down: "Vertical",
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  showAll: "Fit all",
  save: (format: string) => `Save as ${format}`,
  notSaved: "The image could not be saved.",

  selected: "Selected message",
  seek: "Jump here",
  showRepeats: (count: number) => `Show all ${count}`,
  findSimilar: "Find similar",
  deselect: "Clear the selection",
};
