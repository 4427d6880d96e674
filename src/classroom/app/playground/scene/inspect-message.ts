/** Opens a message in flight in the side column. */
import type { AppState } from "#workbench/app/store/index.ts";
import { controlsOf, simulationOf } from "../../simulation-view.ts";
import { playground, openSide } from "../playground-state.ts";

/**
 * Shows the message `id`. The default is the next to arrive after the selected one, or else the
 * first.
 */
export function inspectMessage(state: AppState, id = nextMessage(state)): void {
  const controls = controlsOf(state.session);
  // Pause, or the message would arrive before anybody could read it.
  controls?.pause();
  if (playground.getState().side !== "more") openSide("message");
  controls?.chooseMessage(id);
}

function nextMessage(state: AppState): number | undefined {
  const simulation = simulationOf(state);
  const now = simulation?.playing === true ? (state.session?.playheadTime() ?? 0) : 0;
  const all = simulation?.state.inFlight.filter(({ arrivesAt }) => arrivesAt >= now) ?? [];
  return all[(all.findIndex(({ id }) => id === simulation?.chosenMessage) + 1) % all.length]?.id;
}
