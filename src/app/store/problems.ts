/** The problems that the open source reports. Each list stays the same object until it changes. */
import type { Instant } from "../../core/base/index.ts";
import type { ReportedProblem } from "../../core/stream/observer/index.ts";
import type { AppState } from "./app-store.ts";

const NONE: readonly ReportedProblem[] = [];

/** All reported problems, sorted by their start, wherever the playhead is. */
export function allProblems({ session }: Pick<AppState, "session">): readonly ReportedProblem[] {
  return session?.problems?.list ?? NONE;
}

/**
 * The problems that are ongoing at the instant in view. Without a connection, these are the ones
 * as of the last frame, and `AppState.isLastKnown` is set.
 */
export function lastingProblems(
  state: Pick<AppState, "session" | "status" | "lastFrameAt" | "lastMessageAt">,
  now: Instant | undefined = state.session?.playheadTime(),
): readonly ReportedProblem[] {
  const isHeard = state.status?.type === "open" && state.lastMessageAt !== undefined;
  const at = isHeard ? now : (state.lastFrameAt ?? now);
  return (at === undefined ? undefined : state.session?.problems?.lastingAt(at)) ?? NONE;
}
