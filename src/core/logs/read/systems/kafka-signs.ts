/** The lines in which Kafka's controllers tell of a problem. */
import type { TellingLine } from "../signs/sign.ts";

/** `[RaftManager id=1] `, before every line of Raft's, and after a thread or a class. */
export const MANAGER = String.raw`\[RaftManager (?:id|nodeId)=(\d+)\] `;

/** The same, or what stands before the lines of a connection to the active controller. */
const TO_CONTROLLER = String.raw`\[(?:RaftManager|\w+ToController\w+) \w+=(\d+)[^\]]*\] `;

export const node = (id: string | undefined): string => `node ${id}`;

export const KAFKA_SIGNS: readonly TellingLine[] = [
  {
    sample: [
      "lost-data",
      "org.apache.kafka.common.KafkaException: No `meta.properties` found in /data",
    ],
    words: ["meta.properties"],
    pattern: /No (?:readable )?`?meta\.properties`? (?:files )?found/,
    read: () => ({ kind: "lost-data", detail: "unformatted", isLasting: true }),
  },
  {
    sample: [
      "not-a-member",
      "java.lang.IllegalStateException: Cannot transition to Follower with leaderId=4 and " +
        "epoch=48 since it is not one of the voters [0, 1, 2]",
    ],
    words: ["one of the voters"],
    pattern: /with leaderId=\d+ .* it is not one of the voters/,
    read: () => ({ kind: "not-a-member", detail: "voters", isLasting: true }),
  },
  {
    sample: [
      "crash",
      "ERROR Encountered fatal fault: Unexpected error in raft IO thread " +
        "(org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)",
    ],
    words: ["fatal fault", "fatal exception", "all log dirs"],
    pattern:
      /^((?:Encountered fatal fault|Exiting Kafka due to|Shutdown broker because).*?)(?:\.? \(|$)/,
    read: ([, detail]) => ({ kind: "crash", detail, isFatal: true }),
  },
  {
    sample: [
      "wrong-address",
      "Leader sent a voter key (Optional[ReplicaKey(id=2)]) that doesn't match the local key",
    ],
    words: ["a voter key"],
    pattern: /sent a voter key(?: \S*\(id=(\d+))?.* doesn't match the local key(?: \(\D*(\d+))?/,
    // A key is a node id and a directory id.
    read: ([, peer, own]) =>
      peer !== undefined && peer === own
        ? { kind: "lost-data", detail: "reformatted", basis: "inferred" }
        : { kind: "wrong-address", detail: "taken", peer: peer && node(peer) },
  },
  {
    sample: [
      "not-joined",
      "ERROR [RaftManager id=1] Connection to node 2 (b:9093) failed authentication due to: " +
        "invalid credentials (org.apache.kafka.clients.NetworkClient)",
    ],
    words: ["failed authentication"],
    pattern: new RegExp(
      String.raw`${MANAGER}Connection to node \d+ .* (failed authentication.*?)(?: \(org\.|$)`,
    ),
    read: ([, id, detail]) => ({ kind: "not-joined", writer: node(id), detail }),
  },
  {
    // The error itself follows on the next line.
    sample: [
      "unreachable",
      "WARN [RaftManager id=1] Error connecting to node b:9093 (id: 2 rack: null)",
    ],
    words: ["Error connecting"],
    pattern: new RegExp(String.raw`${TO_CONTROLLER}Error connecting to node ((\S+):\d+) `),
    read: ([, id, address, peer]) => ({ kind: "unreachable", writer: node(id), peer, address }),
  },
  {
    sample: ["unreachable", "java.net.UnknownHostException: b"],
    words: ["UnknownHost"],
    pattern: /^java\.net\.UnknownHostException: ([\w.-]+)/,
    read: ([, peer]) => ({
      kind: "unreachable",
      peer,
      address: peer,
      fault: "unknown host",
      basis: "supporting",
    }),
  },
  {
    sample: [
      "other-cluster",
      "ERROR [RaftManager id=1] Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response: " +
        "InboundResponse(sourceId=2)",
    ],
    words: ["INCONSISTENT_CLUSTER", "cluster.id in", "cluster id in"],
    pattern: /INCONSISTENT_CLUSTER_ID(?:.*(?:sourceId=|\(id: )(\d+))?|Invalid cluster\.id in/,
    read: ([, peer]) => ({
      kind: "other-cluster",
      ...(peer && { peer: node(peer), isMember: true }),
    }),
  },
  {
    sample: [
      "not-a-member",
      "Configured voter set: [1, 2, 3] is different from the voter set read from the state " +
        "file: [1]",
    ],
    words: ["voter set:"],
    pattern: /Configured voter set: .* is different from the voter set/,
    read: () => ({ kind: "not-a-member", detail: "voters", isLasting: true }),
  },
  {
    sample: ["not-a-member", "Stored node id 1 doesn't match previous node id 2 in /data"],
    words: ["match stored node.id", "match previous node id"],
    pattern: /doesn't match (?:stored node\.id|previous node id)/,
    read: () => ({ kind: "not-a-member", detail: "id", isLasting: true }),
  },
  {
    // A node that joins a dynamic quorum begins like this too, and then finds the leader.
    sample: ["not-joined", "INFO [RaftManager id=1] Starting voters are VoterSet(voters={})"],
    words: ["voters={})"],
    pattern: new RegExp(String.raw`${MANAGER}Starting voters are VoterSet\(voters=\{\}`),
    read: ([, id]) => ({ kind: "not-joined", writer: node(id), detail: "alone" }),
  },
  {
    sample: [
      "corrupt",
      "org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 in file " +
        "/data/__cluster_metadata-0/0.log",
    ],
    words: ["CorruptRecordExc"],
    pattern: /CorruptRecordException.*__cluster_metadata/,
    read: () => ({ kind: "corrupt", isLasting: true }),
  },
  {
    sample: [
      "certificate",
      "javax.net.ssl.SSLHandshakeException: No subject alternative DNS name matching b found",
    ],
    words: ["No subject altern", "PKIX path"],
    // Clients and other connections have the same errors.
    pattern: /SSLHandshakeException: (?:(No subject alt)|PKIX path (building)?)/,
    read: ([, name, authority]) => ({
      kind: "certificate",
      peer: "",
      detail: name ? "name" : authority && "authority",
      basis: "inferred",
      needsNoLeader: true,
    }),
  },
  {
    sample: [
      "no-majority",
      "ERROR [BrokerLifecycleManager id=4] Shutting down because we were unable to register " +
        "with the controller quorum.",
    ],
    words: ["with the controller quorum"],
    pattern: /unable to register with the controller quorum/,
    read: () => ({ kind: "no-majority", basis: "inferred", needsNoLeader: true }),
  },
  {
    // Every node logs this while it starts, until a leader has answered.
    sample: ["no-majority", "INFO [MetadataLoader id=1] we still don't know the high water mark"],
    words: ["know the high water"],
    pattern: /\[MetadataLoader (?:id=)?(\d+)\] .*know the high water mark/,
    read: ([, id]) => ({
      kind: "no-majority",
      writer: node(id),
      basis: "inferred",
      needsNoLeader: true,
    }),
  },
  {
    // An idle connection is closed too.
    sample: ["unreachable", "INFO [RaftManager id=1] Node 2 disconnected."],
    words: ["Node # disconnected"],
    pattern: new RegExp(String.raw`${MANAGER}Node (\d+) disconnected`),
    read: ([, id, peer]) => ({
      kind: "unreachable",
      writer: node(id),
      peer: node(peer),
      fault: "closed",
      basis: "supporting",
    }),
  },
  {
    sample: [
      "unreachable",
      "INFO [RaftManager id=1] Disconnecting from node 2 due to request timeout.",
    ],
    words: ["Disconnecting from node"],
    pattern: new RegExp(String.raw`${MANAGER}Disconnecting from node (\d+) due to`),
    read: ([, id, peer]) => ({
      kind: "unreachable",
      writer: node(id),
      peer: node(peer),
      fault: "timed out",
      isMember: true,
      basis: "inferred",
    }),
  },
  {
    sample: [
      "no-majority",
      "INFO [RaftManager id=1] Insufficient remaining votes to become leader (rejected by [2, 3])",
    ],
    words: ["Insufficient remaining"],
    pattern: new RegExp(`${MANAGER}Insufficient remaining votes`),
    read: ([, id]) => ({ kind: "no-majority", writer: node(id), detail: "refused" }),
  },
  {
    sample: [
      "unreachable",
      "WARN [RaftManager id=1] Connection to node 2 (b/10.0.0.2:9093) could not be established.",
    ],
    words: ["be established"],
    pattern: new RegExp(
      String.raw`${TO_CONTROLLER}Connection to node (-?\d+) \([^/)]*/?(\S+)\) could not be`,
    ),
    read: ([, id, peer = "", address]) => ({
      kind: "unreachable",
      writer: node(id),
      address,
      // A bootstrap server has a number below zero until its id is known.
      ...(peer.startsWith("-")
        ? { peer: address, needsNoLeader: true }
        : { peer: node(peer), isMember: true }),
    }),
  },
  {
    sample: ["no-majority", "INFO [RaftManager id=1] Election has timed out, backing off"],
    words: ["Election has timed"],
    pattern: new RegExp(`${MANAGER}Election has timed out`),
    read: ([, id]) => ({ kind: "no-majority", writer: node(id), detail: "timeouts" }),
  },
];
