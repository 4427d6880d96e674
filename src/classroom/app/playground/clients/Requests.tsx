/** The table of the client's requests: below the logs, or folded away under More. */
import { canRetry } from "#viewer/core/clients/index.ts";
import { watchWrite } from "#workbench/app/slow-motion/index.ts";
import { RequestTable } from "#workbench/app/ui/actions/index.ts";
import { requestTableText } from "#workbench/app/ui/actions/actions.text.ts";
import { usePage } from "#workbench/app/ui/page/index.ts";
import type { HostRequest } from "#classroom/core/simulation/index.ts";
import { uuidOf } from "../../simulation/index.ts";
import { simulatedName } from "../use-simulation.ts";
import { useStateBy } from "../playground-state.ts";
import { sendRetry } from "./client-moves.ts";

/** The table of the client's requests. `isShort` limits it to two rows. */
export function Requests({ isShort = false }: { isShort?: boolean }) {
  const { store, actions } = usePage();
  const state = useStateBy(({ requests, setup }) => [requests, setup.names]);
  if (state === undefined) return null;

  const rows = (isShort ? twoOf(state.requests) : state.requests).map(({ node, request }) => ({
    request,
    name: simulatedName(state, uuidOf(node)),
  }));

  return (
    <RequestTable
      requests={rows}
      onRetry={({ id }, action) => sendRetry(store.getState(), id, action)}
      onReplay={(entry) => {
        actions.setOperatorView(true);
        watchWrite(store, entry);
      }}
    />
  );
}

/**
 * Picks two rows: the newest request, and the last earlier write that can be retried. Without such
 * a write, picks the two newest requests.
 */
function twoOf(requests: readonly HostRequest[]): readonly HostRequest[] {
  const unanswered = requests.slice(0, -1).findLast(({ request }) => canRetry(request));
  return unanswered === undefined ? requests.slice(-2) : [unanswered, ...requests.slice(-1)];
}

export function FoldedRequests() {
  return (
    <details className="folded-requests">
      <summary>{requestTableText.name}</summary>
      <Requests />
    </details>
  );
}
