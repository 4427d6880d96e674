/** Patterns for the lines in which Kafka's controllers report a problem. */
import { type Sign, type SignPattern, tellsOf } from "../sign.ts";
import { node } from "./facts.ts";

/** The prefix of every Raft message, `[RaftManager id=1] `. A thread or class may precede it. */
export const MANAGER = String.raw`\[RaftManager (?:id|nodeId)=(\d+)\] `;

/** Like `MANAGER`, but also matches the prefix of a connection to the active controller. */
const TO_CONTROLLER = String.raw`\[(?:RaftManager|\w+ToController\w+) \w+=(\d+)[^\]]*\] `;

/**
 * Kafka doubles its timeout for connecting after each failure, by default up to 30 s
 * (`socket.connection.setup.timeout.max.ms`), and varies it by 20% (`ClusterConnectionStates`).
 * `pauseMs` allows for a failed election between two attempts.
 */
const SETUP = { longestMs: 30_000, jitter: 0.2, pauseMs: 5_000 } as const;

/** The pace of attempts to connect, given the timeout that a line states. */
function paceAfter(waitedMs: number): Pick<Sign, "repeatsInMs"> {
  const { longestMs, jitter, pauseMs } = SETUP;
  const isDefault = waitedMs <= longestMs * (1 + jitter);
  // The limit was raised to a value that we don't know, so the timeout may double again.
  const nextMs = isDefault ? longestMs : (2 * waitedMs) / (1 - jitter);
  return { repeatsInMs: nextMs * (1 + jitter) + pauseMs };
}

export const KAFKA_SIGNS: readonly SignPattern[] = [
  tellsOf("lost-data", {
    sample: "org.apache.kafka.common.KafkaException: No `meta.properties` found in /data",
    words: ["meta.properties"],
    pattern: /No (?:readable )?`?meta\.properties`? (?:files )?found/,
    read: () => ({ detail: "unformatted", lastsUntilRestart: true }),
  }),
  tellsOf("not-a-member", {
    sample:
      "java.lang.IllegalStateException: Cannot transition to Follower with leaderId=4 and " +
      "epoch=48 since it is not one of the voters [0, 1, 2]",
    pattern: /with leaderId=\d+ .* it is not one of the voters/,
    read: () => ({ detail: "voters", lastsUntilRestart: true }),
  }),
  tellsOf("crash", {
    sample:
      "ERROR Encountered fatal fault: Unexpected error in raft IO thread " +
      "(org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)",
    words: ["fatal fault", "fatal exception", "all log dirs"],
    pattern:
      /^((?:Encountered fatal fault|Exiting Kafka due to|Shutdown broker because).*?)(?:\.? \(|$)/,
    read: ([, detail]) => ({ detail, isFatal: true }),
  }),
  tellsOf("wrong-address", {
    sample: "Leader sent a voter key (Optional[ReplicaKey(id=2)]) that doesn't match the local key",
    words: ["a voter key"],
    pattern: /sent a voter key(?: \S*\(id=(\d+))?.* doesn't match the local key(?: \(\D*(\d+))?/,
    // A key is a node id and a directory id. If the node ids agree, the directory was reformatted.
    read: ([, peer, own]) =>
      peer !== undefined && peer === own
        ? { kind: "lost-data", detail: "reformatted", basis: "inferred" }
        : { kind: "wrong-address", detail: "taken", peer: peer && node(peer) },
  }),
  tellsOf("not-joined", {
    sample:
      "ERROR [RaftManager id=1] Connection to node 2 (b:9093) failed authentication due to: " +
      "invalid credentials (org.apache.kafka.clients.NetworkClient)",
    words: ["failed authentication"],
    pattern: new RegExp(
      String.raw`${MANAGER}Connection to node \d+ .* (failed authentication.*?)(?: \(org\.|$)`,
    ),
    read: ([, , detail]) => ({ detail }),
  }),
  tellsOf("unreachable", {
    // The error itself follows on the next line.
    sample: "WARN [RaftManager id=1] Error connecting to node b:9093 (id: 2 rack: null)",
    words: ["Error connecting to node"],
    pattern: new RegExp(
      String.raw`${TO_CONTROLLER}(Error connecting to node ((\S+):\d+)) (?:\(id: (\d+))?`,
    ),
    // A controller also connects to itself. That failure doesn't mean that a peer is unreachable.
    read: ([, id, detail, address, peer, peerId]) =>
      peerId === id
        ? { kind: "not-joined", writer: node(id), detail, basis: "hinted" }
        : { kind: "unreachable", writer: node(id), peer, address },
  }),
  tellsOf("unreachable", {
    sample: "java.net.UnknownHostException: b",
    pattern: /^java\.net\.UnknownHostException: ([\w.-]+)/,
    read: ([, peer]) => ({ peer, address: peer, fault: "unknown host", basis: "supporting" }),
  }),
  tellsOf("other-cluster", {
    sample:
      "ERROR [RaftManager id=1] Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response: " +
      "InboundResponse(sourceId=2)",
    words: ["INCONSISTENT_CLUSTER", "cluster.id in", "cluster id in"],
    pattern: /INCONSISTENT_CLUSTER_ID(?:.*(?:sourceId=|\(id: )(\d+))?|Invalid cluster\.id in/,
    read: ([, peer]) => ({ ...(peer && { peer: node(peer), isMember: true }) }),
  }),
  tellsOf("not-a-member", {
    sample:
      "Configured voter set: [1, 2, 3] is different from the voter set read from the state " +
      "file: [1]",
    pattern: /Configured voter set: .* is different from the voter set/,
    read: () => ({ detail: "voters", lastsUntilRestart: true }),
  }),
  tellsOf("not-a-member", {
    sample: "Stored node id 1 doesn't match previous node id 2 in /data",
    words: ["match stored node.id", "match previous node id"],
    pattern: /doesn't match (?:stored node\.id|previous node id)/,
    read: () => ({ detail: "id", lastsUntilRestart: true }),
  }),
  tellsOf("not-joined", {
    // A healthy node that joins a dynamic quorum also starts with no voters, then finds the leader.
    sample: "INFO [RaftManager id=1] Starting voters are VoterSet(voters={})",
    pattern: new RegExp(String.raw`${MANAGER}Starting voters are VoterSet\(voters=\{\}`),
    read: () => ({ detail: "alone" }),
  }),
  tellsOf("corrupt", {
    sample:
      "org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 in file " +
      "/data/__cluster_metadata-0/0.log",
    pattern: /CorruptRecordException.*__cluster_metadata/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("certificate", {
    sample: "javax.net.ssl.SSLHandshakeException: No subject alternative DNS name matching b found",
    words: ["No subject altern", "PKIX path"],
    // This is weak evidence, because connections that aren't Raft's cause the same errors.
    pattern: /SSLHandshakeException: (?:(No subject alt)|PKIX path (building)?)/,
    read: ([, name, authority]) => ({
      peer: "",
      detail: name ? "name" : authority && "authority",
      basis: "inferred",
      needsNoLeader: true,
    }),
  }),
  tellsOf("no-majority", {
    sample:
      "ERROR [BrokerLifecycleManager id=4] Shutting down because we were unable to register " +
      "with the controller quorum.",
    pattern: /unable to register with the controller quorum/,
    read: () => [
      { kind: "no-majority", basis: "inferred", needsNoLeader: true },
      // The fatal line that follows gives no reason, so this one is quoted beside it.
      { kind: "crash", basis: "supporting", lastsUntilRestart: true },
    ],
  }),
  tellsOf("no-majority", {
    // Every node logs this while it starts, until a leader has answered.
    sample: "INFO [MetadataLoader id=1] we still don't know the high water mark",
    pattern: /\[MetadataLoader (?:id=)?(\d+)\] .*know the high water mark/,
    read: ([, id]) => ({ writer: node(id), basis: "inferred", needsNoLeader: true }),
  }),
  tellsOf("unreachable", {
    // This is only supporting evidence, because Kafka also closes idle connections.
    sample: "INFO [RaftManager id=1] Node 2 disconnected.",
    words: ["Node # disconnected"],
    pattern: new RegExp(String.raw`${MANAGER}Node (\d+) disconnected`),
    read: ([, , peer]) => ({ peer: node(peer), fault: "closed", basis: "supporting" }),
  }),
  tellsOf("unreachable", {
    sample: "INFO [RaftManager id=1] Disconnecting from node 2 due to request timeout.",
    pattern: new RegExp(
      String.raw`${MANAGER}Disconnecting from node (\d+) due to` +
        String.raw`( socket connection setup)?(?:.* timeout value is (\d{1,7}) ms)?`,
    ),
    read: ([, , peer, isSetup, timeout]) => ({
      ...(isSetup && paceAfter(Number(timeout ?? 0))),
      peer: node(peer),
      fault: "timed out",
      isMember: true,
      basis: "inferred",
    }),
  }),
  tellsOf("no-majority", {
    sample:
      "INFO [RaftManager id=1] Insufficient remaining votes to become leader (rejected by [2, 3])",
    pattern: new RegExp(`${MANAGER}Insufficient remaining votes`),
    read: () => ({ detail: "refused" }),
  }),
  tellsOf("unreachable", {
    sample:
      "WARN [RaftManager id=1] Connection to node 2 (b/10.0.0.2:9093) could not be established.",
    words: ["be established"],
    pattern: new RegExp(
      String.raw`${TO_CONTROLLER}Connection to node (-?\d+) \([^/)]*/?(\S+)\) could not be`,
    ),
    read: ([, id, peer = "", address]) => ({
      writer: node(id),
      address,
      // A bootstrap server has a number below zero until its id is known.
      ...(peer.startsWith("-")
        ? { peer: address, needsNoLeader: true }
        : { peer: node(peer), isMember: true }),
    }),
  }),
  tellsOf("no-majority", {
    sample: "INFO [RaftManager id=1] Election has timed out, backing off",
    pattern: new RegExp(`${MANAGER}Election has timed out`),
    read: () => ({ detail: "timeouts" }),
  }),
  // The remaining patterns count only in pasted excerpts. Full logs have better evidence.
  tellsOf("not-joined", {
    sample:
      "INFO [BrokerLifecycleManager id=4] Unable to register the broker because the RPC got " +
      "timed out before it could be sent. (kafka.server.BrokerLifecycleManager)",
    words: ["Unable to register", "while waiting for the c"],
    pattern: new RegExp(
      String.raw`\[Broker\w+ id=(\d+)\] (Unable to register .*?|` +
        String.raw`.* while waiting for the controller.*?)(?:\.? \(kafka|$)`,
    ),
    read: ([, id, detail]) => ({ writer: node(id), detail, basis: "hinted" }),
  }),
  tellsOf("not-joined", {
    // The authorizer admits only super users until it has loaded the metadata from a leader.
    sample: "org.apache.kafka.common.errors.AuthorizerNotReadyException",
    words: ["AuthorizerNotR"],
    pattern: /^org\.apache\.kafka\S+(AuthorizerNotReadyException)/,
    read: ([, detail]) => ({ detail, basis: "hinted" }),
  }),
  tellsOf("not-joined", {
    sample:
      "ERROR [RaftManager id=1] Unexpected error CLUSTER_AUTHORIZATION_FAILED in VOTE response",
    words: ["Unexpected error "],
    pattern: new RegExp(String.raw`${MANAGER}(Unexpected error ([A-Z_]+) in \w+ response)`),
    read: ([, , detail, error]) =>
      error === "INCONSISTENT_VOTER_SET"
        ? { kind: "not-a-member", detail: "voters", basis: "hinted" }
        : { kind: "not-joined", detail, basis: "hinted" },
  }),
  tellsOf("not-a-member", {
    sample:
      "java.lang.IllegalArgumentException: requirement failed: If process.roles contains the " +
      "'controller' role, the node id 4 must be included in the set of voters",
    pattern: /node id \d+ must be included in the set of voters/,
    read: () => ({ lastsUntilRestart: true, needsNoLeader: true }),
  }),
  tellsOf("slow-disk", {
    sample:
      "ERROR [QuorumController id=1] processBrokerHeartbeat: unable to start processing " +
      "because of TimeoutException.",
    pattern: /\[QuorumController id=(\d+)\] \w+: unable to start processing because of Timeout/,
    read: ([, id]) => ({ writer: node(id), detail: "any", basis: "symptom" }),
  }),
  tellsOf("no-majority", {
    sample: "INFO [QuorumController id=1] In the new epoch 4, the leader is (none)",
    // A broker takes no part in elections, and only sees epochs pass without a leader.
    words: ["leader is (none", "from Unattached"],
    pattern: new RegExp(
      String.raw`\[(?:Quorum)?Controller (?:id=)?(\d+)\] In the new epoch \d+, ` +
        String.raw`the leader is \(none|` +
        String.raw`${MANAGER}Completed transition to Unattached.* from Unattached`,
    ),
    read: ([, id, observer]) => ({ writer: node(id ?? observer), basis: "symptom" }),
  }),
];
