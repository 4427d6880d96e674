/** The problems that the open source reports. Each list stays the same object until it changes. */
import type { Instant } from "../../core/base/index.ts";
import type { ReportedProblem } from "../../core/stream/observer/index.ts";
import type { AppState } from "./app-state.ts";

const NONE: readonly ReportedProblem[] = [];

/** All of them, wherever the playhead is, by their beginnings. */
export function allProblems({ session }: Pick<AppState, "session">): readonly ReportedProblem[] {
  return session?.problems?.list ?? NONE;
}

/**
 * Those that last at the instant in view. Without a connection they are those of the last frame,
 * and only last known, like the cluster: `View.isLastKnown` says so.
 */
export function lastingProblems(
  view: Pick<AppState, "session" | "status" | "lastFrameAt" | "lastMessageAt">,
  now: Instant | undefined = view.session?.playheadTime(),
): readonly ReportedProblem[] {
  const isHeard = view.status?.type === "open" && view.lastMessageAt !== undefined;
  const at = isHeard ? now : (view.lastFrameAt ?? now);
  return (at === undefined ? undefined : view.session?.problems?.lastingAt(at)) ?? NONE;
}
