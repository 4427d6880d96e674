/** Shows how an incident began: a little before its cause, paused, with its card open. */
import { type Instant, START, instant } from "../../core/base/index.ts";
import { instantOf } from "../../core/stream/timeline/index.ts";
import type { Actions, Session } from "../store/index.ts";

/** An incident is shown from so long before its beginning to so long after its end. */
export const AROUND_MS = 2_000;

/** `session`: with it, the picture is never of a time before the first message. */
export function jumpToStart(actions: Actions, begin: Instant, session?: Session): void {
  actions.openIncident(begin);
  void actions.seek(
    instant(Math.max(session ? firstMessageAt(session) : START, begin - AROUND_MS)),
  );
}

/** The instant of the oldest record that says something of the cluster. */
export function firstMessageAt({ fullTimeline }: Session): Instant {
  let { first } = fullTimeline;
  while (fullTimeline.noteAt(first)?.type === "connection") first += 1;
  return instantOf(fullTimeline, first);
}
