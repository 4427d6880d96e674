/** The lines of Kafka that count only in a paste: whole logs have better signs. */
import type { TellingLine } from "../signs/sign.ts";
import { MANAGER, node } from "./kafka-signs.ts";

export const KAFKA_PASTE_SIGNS: readonly TellingLine[] = [
  {
    sample: [
      "not-joined",
      "INFO [BrokerLifecycleManager id=4] Unable to register the broker because the RPC got " +
        "timed out before it could be sent. (kafka.server.BrokerLifecycleManager)",
    ],
    words: ["Unable to register", "while waiting for the c"],
    pattern: new RegExp(
      String.raw`\[Broker\w+ id=(\d+)\] (Unable to register .*?|` +
        String.raw`.* while waiting for the controller.*?)(?:\.? \(kafka|$)`,
    ),
    read: ([, id, detail]) => ({ kind: "not-joined", writer: node(id), detail, basis: "hinted" }),
  },
  {
    // Until it has the metadata, for which it needs a leader, it lets only super users in.
    sample: ["not-joined", "org.apache.kafka.common.errors.AuthorizerNotReadyException"],
    words: ["AuthorizerNotR"],
    pattern: /^org\.apache\.kafka\S+(AuthorizerNotReadyException)/,
    read: ([, detail]) => ({ kind: "not-joined", detail, basis: "hinted" }),
  },
  {
    sample: [
      "not-joined",
      "ERROR [RaftManager id=1] Unexpected error CLUSTER_AUTHORIZATION_FAILED in VOTE response",
    ],
    words: ["Unexpected error "],
    pattern: new RegExp(String.raw`${MANAGER}(Unexpected error ([A-Z_]+) in \w+ response)`),
    read: ([, id, detail, error]) =>
      error === "INCONSISTENT_VOTER_SET"
        ? { kind: "not-a-member", writer: node(id), detail: "voters", basis: "hinted" }
        : { kind: "not-joined", writer: node(id), detail, basis: "hinted" },
  },
  {
    sample: [
      "not-a-member",
      "java.lang.IllegalArgumentException: requirement failed: If process.roles contains the " +
        "'controller' role, the node id 4 must be included in the set of voters",
    ],
    words: ["set of voters"],
    pattern: /node id \d+ must be included in the set of voters/,
    read: () => ({ kind: "not-a-member", isLasting: true, needsNoLeader: true }),
  },
  {
    sample: [
      "slow-disk",
      "ERROR [QuorumController id=1] processBrokerHeartbeat: unable to start processing " +
        "because of TimeoutException.",
    ],
    words: ["because of Timeout"],
    pattern: /\[QuorumController id=(\d+)\] \w+: unable to start processing because of Timeout/,
    read: ([, id]) => ({
      kind: "slow-disk",
      writer: node(id),
      detail: "any",
      basis: "symptom",
    }),
  },
  {
    sample: [
      "no-majority",
      "INFO [QuorumController id=1] In the new epoch 4, the leader is (none)",
    ],
    // A broker takes no part in elections, and only sees epochs pass without a leader.
    words: ["leader is (none", "from Unattached"],
    pattern: new RegExp(
      String.raw`\[(?:Quorum)?Controller (?:id=)?(\d+)\] In the new epoch \d+, ` +
        String.raw`the leader is \(none|` +
        String.raw`${MANAGER}Completed transition to Unattached.* from Unattached`,
    ),
    read: ([, id, observer]) => ({
      kind: "no-majority",
      writer: node(id ?? observer),
      basis: "symptom",
    }),
  },
];
