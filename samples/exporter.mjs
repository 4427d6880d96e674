/** A small exporter. Keep its first half, and call `onState` and `onMessage` from your Raft. */
import { WebSocketServer } from "ws";

const nodes = [
  { uuid: "a", commonName: "node-1", addr: "10.0.0.1:4000", state: "current|leader" },
  { uuid: "b", commonName: "node-2", addr: "10.0.0.2:4000", state: "follower" },
  { uuid: "c", commonName: "node-3", addr: "10.0.0.3:4000", state: "follower" },
];

// Browsers let any site's page connect. Admit only pages on loopback or on the exporter's own host.
function verifyClient({ origin, req }, answer) {
  const page = URL.parse(origin)?.hostname ?? "";
  const isLoopback = /^(localhost|127(\.\d+){3}|\[::1\])$/.test(page);
  const isOwn = page === URL.parse(`http://${req.headers.host}`)?.hostname;
  answer(origin === undefined || isLoopback || isOwn, 403);
}

const port = Number(process.env.EXPORT_PORT ?? 10100);
const server = new WebSocketServer({ host: "127.0.0.1", port, verifyClient });
server.on("listening", () => console.log(`Exporting at ws://127.0.0.1:${server.address().port}`));
server.on("connection", (viewer) => {
  viewer.on("error", () => viewer.terminate());
  viewer.send(JSON.stringify({ type: "state", data: { nodes } }));
});

function broadcast(type, data) {
  for (const viewer of server.clients) {
    // A viewer that stops reading must not fill the daemon's memory.
    if (viewer.bufferedAmount > 1_000_000) {
      viewer.terminate();
    } else {
      viewer.send(JSON.stringify({ type, data }));
    }
  }
}

function onState(node, state) {
  node.state = state;
  broadcast("nodechange", { action: "update", node });
}

function onMessage(source, target, details) {
  broadcast("event", { source, target, details });
}

// The rest stands in for a Raft. node-1 leads, and Enter stops or starts node-3.
setInterval(() => {
  for (const peer of nodes.slice(1)) {
    onMessage("a", peer.uuid, "heartbeat");
    if (peer.state !== "inactive") onMessage(peer.uuid, "a", "heartbeat-reply");
  }
}, 500);
process.stdin.on("data", () => {
  onState(nodes[2], nodes[2].state === "inactive" ? "follower" : "inactive");
});
