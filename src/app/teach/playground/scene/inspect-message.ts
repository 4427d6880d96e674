/** Opens a message in flight in the side column. */
import type { AppState } from "../../../store/index.ts";
import { controlsOf, simulationOf } from "../../simulation-view.ts";
import { playground } from "../playground-state.ts";

/** Without an id: the message that arrives after the chosen one, or else the first. */
export function inspectMessage(view: AppState, id = nextMessage(view)): void {
  const controls = controlsOf(view.session);
  // It would have arrived before anybody could read it.
  controls?.pause();
  playground.setState(({ side }) => ({ side: side === "more" ? side : "message" }));
  controls?.chooseMessage(id);
}

function nextMessage(view: AppState): number | undefined {
  const simulation = simulationOf(view);
  const now = simulation?.playing === true ? (view.session?.playheadTime() ?? 0) : 0;
  const all = simulation?.state.inFlight.filter(({ arrivesAt }) => arrivesAt >= now) ?? [];
  return all[(all.findIndex(({ id }) => id === simulation?.chosenMessage) + 1) % all.length]?.id;
}
