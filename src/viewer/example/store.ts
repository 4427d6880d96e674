/** The store of the smallest viewer: the messages of one WebSocket, reduced to a cluster. */
import { create } from "zustand";
import {
  type Cluster,
  EMPTY_CLUSTER,
  type Frame,
  type SourceStatus,
  createBrowserEnvironment,
  createEventLog,
  decode,
  liveSource,
  reduce,
} from "../index.ts";

interface ViewerState {
  readonly cluster: Cluster;
  readonly status?: SourceStatus;
  readonly selected?: string | undefined;
}

export const useViewer = create<ViewerState>(() => ({ cluster: EMPTY_CLUSTER }));

/** The events, from which the edges are drawn. It is a ring buffer, which changes in place. */
export const eventLog = createEventLog();

/** Opens the WebSocket, and opens it again whenever it breaks. */
export function connect(url: string) {
  return liveSource(url, createBrowserEnvironment()).open({
    onFrame: receive,
    onStatus: (status) => useViewer.setState({ status }),
  });
}

function receive({ wire, at }: Frame): void {
  let { cluster } = useViewer.getState();
  for (const message of decode(wire)) {
    if (!message.ok) continue;
    cluster = reduce(cluster, message.value, at);
    if (message.value.type === "event") eventLog.appendEvent(at, message.value);
  }

  // This wakes the graph, also if only the event log has changed.
  useViewer.setState({ cluster });
}
