/** Which changes of the view change the picture: most of them don't. */
import type { Instant } from "../../../core/base/index.ts";
import type { View } from "../../store/index.ts";

const PICTURED = [
  "session",
  "cluster",
  "simulation",
  "greyed",
  "isLastKnown",
  "selected",
  "hiddenKinds",
  "theme",
  "stageOnly",
] as const satisfies readonly (keyof View)[];

/** `drawnAt`: the instant that the picture shows. */
export function looksDifferent(view: View, before: View, drawnAt: Instant | undefined): boolean {
  return (
    PICTURED.some((key) => view[key] !== before[key]) ||
    view.time?.playing !== before.time?.playing ||
    // The playhead was moved.
    (view.time !== undefined && view.session?.playheadTime() !== drawnAt)
  );
}
