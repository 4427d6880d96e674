/** The smallest viewer: a WebSocket, a zustand store and the graph. `npm run example` starts it. */
import { createRoot } from "react-dom/client";
import { Graph, type GraphModel, parseExporter } from "../index.ts";
import { connect, eventLog, useViewer } from "./store.ts";

function watch(url: string): GraphModel {
  const connection = connect(url);
  const now = () => connection.now();
  const session = { name: { type: "live" }, eventLog, playheadTime: now };

  return {
    session: () => session,
    show() {
      const { cluster, selected, status } = useViewer.getState();
      return { cluster, at: now(), selected, greyed: status?.type !== "open" };
    },
    subscribe: (redraw) => useViewer.subscribe(redraw),
    selection: {
      selected: () => useViewer.getState().selected,
      select: (selected) => useViewer.setState({ selected }),
      clickBesideNodes: () => useViewer.setState({ selected: undefined }),
    },
  };
}

function Viewer({ url, model }: { url: string; model: GraphModel }) {
  const isOpen = useViewer((state) => state.status?.type === "open");
  return (
    <>
      <p role="status">
        {isOpen ? "Connected to" : "No connection to"} {new URL(url).host}. Roles are shown as
        reported: this example detects no silence.
      </p>
      <main>
        <Graph model={model} aria-label="Cluster graph" />
      </main>
    </>
  );
}

const url = parseExporter(new URLSearchParams(location.search).get("host") ?? "127.0.0.1");
createRoot(document.querySelector("#app") ?? document.body).render(
  url.ok ? <Viewer url={url.value} model={watch(url.value)} /> : <p role="alert">{url.error}</p>,
);
