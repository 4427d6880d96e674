/** The table of the clients' requests, below the replicated log. */
import { useShallow } from "zustand/react/shallow";
import { requestsOf } from "#viewer/core/clients/index.ts";
import { watchWrite } from "../slow-motion/index.ts";
import type { AppState } from "../store/index.ts";
import { reportsInView } from "../store/slide-in-view.ts";
import { RequestTable } from "../ui/actions/index.ts";
import { useAppStore, usePage } from "../ui/page/index.ts";
import "./requests.css";

/** This ignores the playhead, so that seeking doesn't make the table come and go. */
export function hasRequests({ session, demo }: AppState): boolean {
  return (
    demo !== undefined ||
    (session !== undefined && requestsOf(session.journal.streamState.cluster).length > 0)
  );
}

export function Requests() {
  const { store } = usePage();
  const requests = useAppStore(useShallow((state) => requestsOf(reportsInView(state))));
  const send = useAppStore(({ demo, slowMotion }) => (slowMotion ? undefined : demo?.send));

  return (
    <div className="log-requests">
      <RequestTable
        requests={requests}
        onReplay={(entry) => watchWrite(store, entry)}
        onRetry={send && (({ id }, action) => send({ action, request: id }))}
      />
    </div>
  );
}
