/** The view as it was at an instant, for who shows that beside the one in view. */
import type { Instant } from "../../../core/base/index.ts";
import { type View, lastConfirmation } from "../../store/index.ts";
import { PlayheadState } from "./playhead-state.ts";

export function viewAt(view: View, at: Instant): View {
  const { session } = view;
  if (session === undefined) return view;
  const past = new PlayheadState(session);
  past.moveTo(at);
  const then: View = {
    ...view,
    ...past.observed,
    ...past.tables,
    greyed: past.connection(view).isStale,
    time: undefined,
    session: { ...session, timeline: past.timeline, playheadTime: () => at },
  };
  const { greyed } = then;
  const time = view.time && { ...view.time, connection: past.connection(view) };
  return { ...then, isLastKnown: greyed || lastConfirmation({ ...then, time }, at) !== undefined };
}
