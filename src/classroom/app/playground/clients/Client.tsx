/** Draws the client beside the server that it asked, until shortly after it gets the answer. */
import type { AppState } from "#workbench/app/store/index.ts";
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import { inMilliseconds } from "#classroom/core/simulation/index.ts";
import { type RingLayout, RingClients } from "../../picture/index.ts";
import { type SimulationState, simulationOf } from "../../simulation-view.ts";

export function Client({ state, layout }: { state: SimulationState; layout: RingLayout }) {
  const id = useAppStore(shownRequestId);
  const asked = state.requests.find(({ request }) => request.id === id);
  if (asked === undefined) return null;
  const server = state.nodes.findIndex((node) => node.id === asked.node);
  return <RingClients clients={[{ server, request: asked.request }]} {...{ state, layout }} />;
}

/**
 * The id of the request to show: the last one made or answered, if recent, or else a pending one.
 * An answer leaves a server that crashes.
 */
function shownRequestId(appState: AppState): number | undefined {
  const simulation = simulationOf(appState);
  if (simulation === undefined) return undefined;

  const { state, explanations } = simulation;
  const oldest = state.at - inMilliseconds(state.setup.clients.timeout);
  const last = explanations.findLast(
    ({ at, request }) => at < oldest || (at <= state.at && request !== undefined),
  );
  if (last !== undefined && last.at >= oldest) {
    const asked = state.requests.find(({ request }) => request.id === last.request);
    const server = state.nodes.find(({ id }) => id === asked?.node);
    const hasCrashed = explanations
      .slice(explanations.lastIndexOf(last))
      .some(({ kind, uuid, at }) => kind === "stopped" && uuid === server?.uuid && at <= state.at);
    if (!hasCrashed || (asked?.request.answer ?? "none") === "none") return last.request;
  }

  return state.requests.findLast(({ request }) => request.answer === undefined)?.request.id;
}
