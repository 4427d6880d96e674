/** For tests: a log and a stream whose secrets no rule can recognise. Each begins with `FAKE`. */

const VOTERS = ["a", "b", "c"].map(
  (id, index) => `{Suffrage:Voter ID:id-${id} Address:127.0.0.${index + 1}:8300}`,
);

/** A Consul server loses the lead, and no line says why. */
export const LOG_WITH_SECRETS =
  `00.900Z [INFO]  agent.server.raft: initial configuration: index=1 servers="[${VOTERS.join(" ")}]"
01.200Z [INFO]  agent.server.raft: entering candidate state: node="Node at 127.0.0.1:8300 [Candidate]" term=2
01.206Z [INFO]  agent.server.raft: election won: term=2 tally=2
01.206Z [INFO]  agent.server.raft: entering leader state: leader="Node at 127.0.0.1:8300 [Leader]"
20.000Z [INFO]  agent: started with -encrypt=FAKE-gossip
30.100Z [WARN]  agent: Check is now critical: check=db output="curl root:FAKE-curl@db.example"
30.200Z [ERROR] agent: watch handler failed: env="dbpw=FAKE-dbpass ROOT_ID=FAKE-root"
30.300Z [ERROR] agent.http: Request error: method=PUT url=/v1/kv/app error="bad value <password>FAKE-xml</password>"
30.400Z [ERROR] agent: Failed to reload config: error="At 3:1: tokens { agent = \\"FAKE-hcl\\" }"
30.500Z [WARN]  agent: sync failed: to=admin:FAKE-login@db.example query="CREATE USER app IDENTIFIED BY 'FAKE-sql'"
31.000Z [INFO]  agent.server.raft: entering follower state: follower="Node at 127.0.0.1:8300 [Follower]" leader-address= leader-id=
33.000Z [WARN]  agent.server.raft: heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=
33.000Z [INFO]  agent.server.raft: entering candidate state: node="Node at 127.0.0.1:8300 [Candidate]" term=3
39.000Z [WARN]  agent.server.raft: Election timeout reached, restarting election
39.000Z [INFO]  agent.server.raft: entering candidate state: node="Node at 127.0.0.1:8300 [Candidate]" term=4
`.replaceAll(/^(?=.)/gm, "2026-01-05T10:00:");

const NODES = ["ash", "birch", "cedar"].map((name, index) => ({
  uuid: name,
  commonName: name,
  state: index === 0 ? "current|leader" : "follower",
}));
const payload = { term: 2, entries: [{ term: 2, command: ["put", "db/primary", "FAKE-payload"] }] };

/** A `state`, and then a write on its way to the leader and from there. */
export const WRITES_WITH_SECRETS: readonly string[] = [
  { type: "state", data: { nodes: NODES } },
  {
    type: "event",
    data: { source: "birch", target: "ash", details: "write-request db/primary FAKE-details" },
  },
  { type: "event", data: { source: "ash", target: "birch", details: "append-entries", payload } },
].map((message) => JSON.stringify(message));
