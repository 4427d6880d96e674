/** What single log statements mean, in the forms that their systems' sources give them. */
import { describe, expect, it } from "vitest";
import { LogReader } from "../log-reader.ts";

/** Each fact as its values: `role leader 2`. The writer's own name is left out. */
function readingOf(line: string): string {
  const reader = new LogReader(2026);
  const file = reader.open("a.log");
  file.add(`${line}\n`);
  file.end();
  const { facts, unreadCount } = reader.result;
  const told = facts.filter(({ fact }) => fact.type !== "named" && fact.type !== "mentions");

  const words = told.map(({ fact, term }) =>
    Object.values<unknown>(fact)
      .filter((value): boolean => value !== undefined)
      .toSpliced(2, 0, ...(term === undefined ? [] : [term]))
      .join(" ")
      .trim(),
  );

  return unreadCount > 0 ? "unread" : words.join("; ");
}

/** Each row is a message, an arrow on the same or the next line, and its reading. */
function statements(system: string, wrap: (message: string) => string, table: string): void {
  const rows = table
    .replaceAll(/\n {4}/g, " ")
    .trim()
    .split(/\n\s*/)
    .map((row) => row.split(/ =>\s*/) as [string, string]);

  describe(system, () => {
    it.each(rows)("%s", (message, reading) => {
      expect(readingOf(wrap(message))).toBe(reading);
    });
  });
}

const TO = "Completed transition to";
statements(
  "Kafka",
  (message) => `[2026-01-05 10:00:00,000] INFO [RaftManager id=1] ${message} (kafka.raft.A)`,
  `
  ${TO} Leader(localReplicaKey=ReplicaKey(id=1), epoch=2) from CandidateState(localId=1)
    => role leader 2
  ${TO} CandidateState(localId=1, epoch=2) from ProspectiveState(epoch=1) => role candidate 2
  ${TO} CandidateState(epoch=2, voteStates={1=GRANTED, 2=UNRECORDED}) from Voted(epoch=1)
    => role candidate 2; members node 1,node 2
  ${TO} ProspectiveState(epoch=1, leaderId=OptionalInt[2]) from FollowerState(epoch=1)
    => role pre-candidate 1
  ${TO} FollowerState(epoch=2, leader=2, votedKey=Optional.empty) from UnattachedState(epoch=2)
    => role follower 2; follows node 2 2
  ${TO} FollowerState(epoch=2, leaderId=2, voters=[2]) from Voted(epoch=2)
    => role follower 2; follows node 2 2; members node 2,node 1 node 1 true
  ${TO} UnattachedState(epoch=2, votedKey=Optional[ReplicaKey(id=2)]) from UnattachedState(epoch=2)
    => role follower 2; voted node 2 2 true
  ${TO} Voted(epoch=2, votedId=2) from Unattached(epoch=2) => role follower 2; voted node 2 2 true
  ${TO} Unattached(epoch=2) from FollowerState(epoch=1) => role follower 2
  ${TO} ResignedState(localId=1, epoch=2) from Leader(epoch=2) => trouble resigned; role follower 2
  ${TO} ResignedState(localId=1, epoch=2) from null => started; role follower 2
  ${TO} FollowerState(epoch=7, leader=2, votedKey=Optional[ReplicaKey(id=2)]) from null
    => started; role follower 7; expects node 2 7
  ${TO} FollowerState(epoch=7, leader=2) from ProspectiveState(epoch=7) => expects node 2 7
  ${TO} UnattachedState(epoch=7, leaderId=OptionalInt[2]) from FollowerState(epoch=7)
    => role follower 7; follows
  High watermark set to Optional[9] for the first time for epoch 17 => replicates 17
  High watermark set to 9 for the first time for epoch 17 based on indexOfHw 1 and voters [] =>
  Vote request VoteRequestData(replicaEpoch=2, replicaId=2, preVote=false) with epoch 2 is granted
    => was-requested node 2 2; voted node 2 2 true
  Vote request VoteRequestData(replicaEpoch=2, replicaId=2, preVote=true) with epoch 2 is granted =>
  Vote request VoteRequestData(candidateEpoch=2, candidateId=2) with epoch 2 is rejected
    => was-requested node 2 2; voted node 2 2 false
  Transitioning to Prospective state due to fetch timeout => follows
  Become candidate due to fetch timeout => follows
  Did not receive fetch request from the majority of the voters => trouble lost-majority
  Beginning graceful shutdown => trouble shutdown
  Received user request to resign from the current epoch 2 => trouble resigned
  Leader is not in the committed voter set [2] resign from epoch 2 => removed node 1
  Starting request manager with static voters: [] => started
  Latest set of voters is VoterSet(voters={1=VoterNode(voterKey=ReplicaKey(id=1))}) at offset 9
    => members node 1
  Node 2 disconnected. => trouble lost-connection node 2
  Connection to node 2 (b/10.0.0.2:9093) could not be established.
    => trouble lost-connection node 2 closed
  Disconnecting from node 2 due to request timeout. => trouble lost-connection node 2 silent
  The leader has done something new => unread`,
);

const PEER = "{id: 2, revision: 0}";
const DOWN = "tepping down as leader in term 1, dirty offset 4";
statements(
  "Redpanda",
  (message) =>
    `INFO  2026-01-05 10:00:00,000 [shard  0:raft] ` +
    (message.includes(".cc:") ? "" : "raft - [group_id:4, {kafka/orders/0}] a.cc:1 - ") +
    message,
  `
  becoming the leader term:2 => role leader 2
  became the leader term: 2 => role leader 2
  [pre-vote: false] vote reply from ${PEER} - {term: 2, target_node: ${PEER}, vote_granted: true}
    => reconnected node 2; received-vote node 2 2 true
  [pre-vote: true] vote reply from ${PEER} - {term: 2, target_node: ${PEER}, vote_granted: true}
    => reconnected node 2
  [pre-vote: false] sending vote request to ${PEER} with timeout of 4500 ms =>
  [pre-vote: true] vote error from ${PEER} - rpc::errc::disconnected_endpoint(node down)
    => trouble lost-connection node 2 closed
  [pre-vote true] vote failed - received larger term: 3 =>
  Received vote request with larger term from node ${PEER}, received 2, current 1
    => reconnected node 2; was-requested node 2 2
  not granting vote to node ${PEER}, it has priority 1 => voted node 2 false
  starting pre-vote leader election, current term: 1, leadership transfer: false
    => role pre-candidate 1
  Starting leadership transfer from {id: 1, revision: 0} to ${PEER} in term 1 => transfer node 2
  [x] s${DOWN}, with leadership transfer to ${PEER} => transfer node 2; role follower 1
  [candidate_term_greater] S${DOWN} => role follower 1
  [heartbeats_majority] S${DOWN} => trouble lost-majority; role follower 1
  [external_stepdown - sync error] S${DOWN} => trouble resigned sync error; role follower 1
  Stopping =>
  main - application.cc:1 - Stopping... => trouble shutdown
  main - application.cc:1 - Shutdown complete. => trouble shutdown
  main - application.cc:1 - Redpanda v24.3.2 - 4c0a1f => started
  main - application.cc:1 - Starting Redpanda with node_id 1, cluster UUID x => raft-started
  r/heartbeat - a.cc:1 - Closed unresponsive connection to 2
    => trouble lost-connection node 2 silent
  the leader has done something new => unread`,
);

const LOG = "[logterm: 6, index: 6, vote: 0]";
const TIKV = `
  became leader at term 7 => role leader 7
  became pre-candidate at term 7 => role pre-candidate 7
  broadcasting vote request|to="[42, 43]"|type="MsgRequestVote"
    => requested peer:42 7; requested peer:43 7
  received votes response|from=42|vote=true => received-vote peer:42 7 true
  received votes response|from=42|vote=true|type="MsgRequestPreVoteResponse" =>
  ${LOG} cast vote for 42 [logterm: 6, index: 6] at term 7 => voted peer:42 7 true
  ${LOG} rejected vote from 42 [logterm: 6, index: 6] at term 7 => voted peer:42 7 false
  ${LOG} ignored vote from 42 [logterm: 6, index: 6]: lease is not expired
    => voted peer:42 false
  received a message with higher term from 42 => outdated peer:42
  [term 7] starts to transfer leadership to 42 => transfer peer:42
  [term 7] received MsgTimeoutNow from 42 and starts an election => was-handed peer:42
  stepped down to follower since quorum is not active => trouble lost-majority
  Welcome to TiKV => started
  receive signal 15, stopping server... => trouble shutdown
  connection aborted|store_id=1 => trouble lost-connection store 1
  connection aborted|store_id=1|addr="b:20160"|receiver_err="Socket closed"
    => trouble lost-connection b:20160 closed
  connection established|store_id=1|addr="b:20160" => reconnected b:20160
  switched to configuration =>
  [term 7] does something new => unread`;
const TIKV_TIME = "2026/01/05 10:00:00.000 +00:00";
const partsOf = (row: string): string[] => `${row}|term=7|raft_id=41|region_id=4`.split("|");
statements(
  "TiKV",
  (row) => {
    const [message, ...pairs] = partsOf(row);
    return `[${TIKV_TIME}] [INFO] [raft.rs:1] ["${message}"] [${pairs.join("] [")}]`;
  },
  TIKV,
);
statements(
  "TiKV in JSON",
  (row) => {
    const [message, ...pairs] = partsOf(row);
    const fields = pairs.map((pair) => `"${pair.replace("=", '":')}`);
    return `{"time":"${TIKV_TIME}","level":"INFO","message":"${message}",${fields.join()}}`;
  },
  TIKV,
);

const QUEUE = "queue 'q' in vhost '/':";
const MEMBER = "{'%2F_q','r@mq-0'}";
statements(
  "RabbitMQ",
  (message) => `2026-01-05 10:00:00.000000+00:00 [info] <0.5.0> ${message}`,
  `
  ${QUEUE} candidate -> leader in term: 2 machine version: 7 => role leader 2
  ${QUEUE} leader -> follower in term: 3 machine version: 7 => role follower 3
  ${QUEUE} leader -> await_condition in term: 2 machine version: 7 => transfer true
  ${QUEUE} detected a new leader ${MEMBER} in term 2 => follows r@mq-0 2
  ${QUEUE} granting vote for ${MEMBER} with last {index, term} {2,1} for term 2 previous term was 1
    => was-requested r@mq-0 2; voted r@mq-0 2 true
  ${QUEUE} declining vote for ${MEMBER} for term 2, candidate last log {index, term} was: {1,1}
    => voted r@mq-0 2 false
  ${QUEUE} declining vote to ${MEMBER} for term 2, current term 3 => voted r@mq-0 2 false
  ${QUEUE} granting pre-vote for ${MEMBER} for term 2 previous term 1 =>
  ${QUEUE} Leader monitor down with noconnection, setting election timeout => follows true
  ${QUEUE} Leader monitor down with shutdown, setting election timeout => follows true true
  ${QUEUE} leader saw append_entries_reply from ${MEMBER} for term 3 abdicates term: 2!
    => outdated r@mq-0
  ${QUEUE} leader saw request_vote_rpc from ${MEMBER} for term 3 abdicates term: 2!
    => outdated r@mq-0
  ${QUEUE} leader not in new cluster - goodbye
    => trouble resigned it was removed from the group; role follower
  node 'r@mq-0' down: connection_closed => trouble lost-connection r@mq-0 closed
  node r@mq down: net_tick_timeout => trouble lost-connection r@mq silent
  node 'r@mq-0' up => reconnected r@mq-0
  rabbit on node 'r@mq-0' up => reconnected r@mq-0 true
  SIGTERM received - shutting down => trouble shutdown
  RabbitMQ is asked to stop... => trouble shutdown
  BOOT FAILED => started true true
  Starting RabbitMQ 4.2.5 on Erlang 27 => started true
  ${QUEUE} the leader has done something new => unread`,
);

statements(
  "OVSDB",
  (message) => `2026-01-05T10:00:00.000Z|00001|raft|INFO|${message}`,
  `
  local server ID is 1a2b => started
  term 5: 1412 ms timeout expired, starting election (pre-vote) => role pre-candidate 5
  term 6: starting election (vote) => role candidate 6
  term 6: elected leader by 2+ of 3 servers => role leader 6
  server 1a2b is leader for term 6 => follows 1a2b 6
  rejecting term 5 < current term 6 received in append_reply message from server 1a2b
    => outdated 1a2b
  Transferring leadership to write a snapshot. => transfer
  received leadership transfer from 1a2b in term 5 => was-handed 1a2b
  server 1a2b removed from configuration => removed 1a2b
  1a2b: starting to leave cluster 9f9f => trouble resigned it is leaving the cluster
  1a2b: finished leaving cluster 9f9f => removed 1a2b
  Unreasonably long 2000ms poll interval (1900ms user, 4ms system) => trouble stood-still 2000 true
  Unreasonably long 2000ms poll interval (0ms user, 4ms system) => trouble stood-still 2000
  ignoring vote request received as leader =>
  server 1a2b changed its vote from 3c4d to 5e6f => unread`,
);

statements(
  "NATS",
  (message) => `[1] 2026/01/05 10:00:00.000000 [INF] ${message}`,
  `
  Starting nats-server => started
  Self is new JetStream cluster metadata leader => role leader
  JetStream cluster no metadata leader => follows
  JetStream cluster new remote metadata leader => role follower
  JetStream cluster new stream leader for 'A > S' => role leader
  JetStream cluster stream 'A > S' has NO quorum, stalled => trouble lost-majority
  Trapped "terminated" signal => trouble shutdown
  Entering lame duck mode, stop accepting new clients => trouble shutdown true
  Transfer of stream leader for 'A > S' to 'n' => transfer n
  RAFT [abc - _meta_] Leader falling behind, stepping down: pindex 9, commit 1
    => trouble resigned it fell behind; role follower
  RAFT [abc - _meta_] Detected another leader with higher term, will stepdown => role follower
  10.0.0.1:6222 - rid:16 - Router connection closed: Client Closed - Remote: n
    => trouble lost-connection n closed true true
  RAFT [abc - _meta_] AppendEntry updating leader to "def" =>
  RAFT [abc - _meta_] The leader has done something new => unread
  JetStream cluster has a new kind of leader => unread`,
);

statements(
  "hashicorp/raft",
  (message) => `2026-01-05T10:00:00.000Z [WARN]  agent.server.raft: ${message}`,
  `
  entering leader state: leader="Node at a:1 [Leader]" => role leader
  entering candidate state: node="Node at a:1 [Candidate]" term=3 => role candidate 3
  entering follower state: follower="Node at a:1 [Follower]" leader-address= => role follower
  heartbeat timeout reached, starting election: last-leader-addr=b:1 last-leader-id=b
    => members b b:1; follows b
  failed to contact: server-id=b time=2.5s => trouble lost-connection b silent
  failed to contact quorum of nodes, stepping down => trouble lost-majority
  failed to heartbeat to: peer=b:1 error="EOF" => trouble lost-connection b:1 closed
  failed to make requestVote RPC: target="{Voter b b:1}" error="EOF"
    => members b b:1 true; trouble lost-connection b
  rejecting vote request since we have a leader: from=b:1 => voted b:1 false
  peer has newer term, stopping replication: peer="{Voter b b:1}" => members b b:1 true; outdated b
  updating configuration: command=RemoveServer server-id=b servers="[]" => removed b
  initial configuration: index=1 servers=[] => raft-started
  failed to commit logs: error="no space left on device" =>
  new leader elected, stepping down => role follower
  removed ourself, transitioning to follower => noticed false
  duplicate requestVote for same term: term=3 =>
  raft entering candidate state: term=3 => role candidate 3
  withdrawing the vote: from=b:1 => unread`,
);

statements(
  "etcd's library",
  (message) => `2026-01-05 10:00:00.000000 I | raft: ${message}`,
  `
  1 became leader at term 2 => role leader 2
  1a2b3c forgetting leader 4d5e6f at term 2 => follows 4d5e6f 2
  1a2b3c has received 2 MsgVoteResp votes and 0 vote rejections =>
  1a2b3c [term: 3] ignored a MsgApp message with lower term from 4d5e6f [term: 2] =>
  1a2b3c cannot campaign at term 3 since there are still pending configuration changes to apply =>
  1a2b3c (leader false) A tick missed to fire. Node blocks too long! =>
  1a2b3c [commit: 9] restored snapshot [index: 9, term: 2] =>
  1a2b3c [term 3] prefers another leader => unread
  1 became witness at term 2 => unread`,
);

statements(
  "pfsd",
  (message) => `2026/01/05 10:00:00 [INFO]  raft: ${message}`,
  `
  Starting new election => role candidate
  Started leading for term  2 => role leader 2
  Stopped leading => role follower
  Stopping election, higher term encountered. => role follower
  Exiting heartbeat loop => trouble shutdown
  Exiting election timeout loop => trouble shutdown
  RaftNetworkServer started => raft-started
  Node not included in current configuration 1a2b => role follower
  Stopping election for a new reason => unread`,
);
