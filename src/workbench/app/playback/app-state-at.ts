/** Gives images and previews the whole state of an earlier instant. */
import type { Instant } from "#viewer/core/base/index.ts";
import { type AppState, lastConfirmation } from "../store/index.ts";
import { PlayheadState } from "./playhead-state.ts";

/** The app's state as it was at an instant, without moving the playhead there. */
export function appStateAt(state: AppState, at: Instant): AppState {
  const { session } = state;
  if (session === undefined) return state;

  const past = new PlayheadState(session);
  past.moveTo(at);

  const then: AppState = {
    ...state,
    ...past.observed,
    ...past.tables,
    greyed: past.connection(state).isStale,
    time: undefined,
    session: { ...session, eventLog: past.eventLog, playheadTime: () => at },
  };

  const { greyed } = then;
  const time = state.time && { ...state.time, connection: past.connection(state) };
  return { ...then, isLastKnown: greyed || lastConfirmation({ ...then, time }, at) !== undefined };
}
