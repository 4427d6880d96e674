/**
 * The exporter for the README's picture of the roles. It holds still the one moment at which a
 * cluster has them all: node-3 has timed out and won node-4's vote, and the leader doesn't know yet.
 */
import { once } from "node:events";
import { WebSocketServer } from "ws";

const STATES = ["leader", "current|follower", "follower", "follower", "inactive"];
const HEARTBEAT_MS = 500;

function nodeOf(number, state, term) {
  return { uuid: `${number}`, commonName: `node-${number}`, state, raft: { term } };
}

export async function exportAllRoles() {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  await once(server, "listening");
  const send = (type, data) => {
    for (const viewer of server.clients) viewer.send(JSON.stringify({ type, data }));
  };
  const report = (from, to, details, fields) =>
    send("event", { source: `${from}`, target: `${to}`, details, ...fields });
  const nodes = STATES.map((state, index) => nodeOf(index + 1, state, 1));
  server.on("connection", () => send("state", { nodes }));

  const heartbeats = setInterval(() => {
    report(1, 2, "heartbeat");
    report(2, 1, "heartbeat-reply");
    report(1, 5, "heartbeat", { outcome: "dropped" });
  }, HEARTBEAT_MS);

  return {
    url: `ws://127.0.0.1:${server.address().port}`,
    startElection() {
      send("nodechange", { action: "update", node: nodeOf(3, "candidate", 2) });
      report(3, 4, "request-vote", { payload: { term: 2 } });
      send("nodechange", { action: "update", node: nodeOf(4, "follower", 2) });
      report(4, 3, "request-vote-reply", { payload: { term: 2, granted: true } });
    },
    close: () => {
      clearInterval(heartbeats);
      server.close();
    },
  };
}
