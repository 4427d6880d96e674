/** Sends the client's reads and retries to the server that they are aimed at. */
import type { RetryAction } from "#viewer/core/protocol/index.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import { SHOWN_KEY, controlsOf, simulationOf } from "../../simulation-view.ts";
import { newestLeader, targetOf } from "../targets.ts";

export function sendRead(appState: AppState, type: "read" | "local-read"): void {
  const state = simulationOf(appState)?.state;
  const target = state && targetOf(state, appState.selected);
  if (target === undefined) return;
  controlsOf(appState.session)?.act({ type, node: target.id, key: SHOWN_KEY });
}

/** As in the demo, a retry goes to the newest leader, or else to the server that was asked before. */
export function sendRetry(appState: AppState, id: number, action: RetryAction): void {
  const state = simulationOf(appState)?.state;
  const earlier = state?.requests.find(({ request }) => request.id === id);
  if (state === undefined || earlier === undefined) return;
  const node = newestLeader(state)?.id ?? earlier.node;
  const keepsSerial = action === "retry";
  controlsOf(appState.session)?.act({ type: "retry", node, request: id, keepsSerial });
}
