/** The lines in which hashicorp/raft, Consul, Nomad and Vault tell of a problem. */
import { readDuration } from "../../log-time.ts";
import { type TellingLine, failedConnection } from "../../signs/sign.ts";
import { JOINING } from "./hashicorp-join-signs.ts";
import { SNAPSHOTS, idOf } from "./hashicorp-snapshot-signs.ts";
import { STORAGE } from "./hashicorp-storage-signs.ts";

/** The leader has not heard from a server that is away, rather than slow. */
const SILENT_MS = 30_000;

export const HASHICORP_SIGNS: readonly TellingLine[] = [
  ...JOINING,
  {
    // Only servers make these calls.
    sample: [
      "unreachable",
      '[ERROR] worker: failed to dequeue evaluation: error="dial tcp 10.0.0.3:4647: i/o timeout"',
    ],
    words: ["to dequeue eval", "server health", "confirm peer", "forwarded RPC"],
    pattern: /(?:dequeue evaluation|server health|confirm peer status|forwarded RPC).*dial tcp/,
    read: ([whole = ""]) => ({ ...failedConnection(undefined, whole), needsNoLeader: true }),
  },
  {
    sample: ["certificate", '[WARN] consul: error getting server health from "b": x509: expired'],
    words: ["server health"],
    pattern: /server health(?: from "(\S+)")?.*x509:/,
    read: ([whole = "", name], valueOf) => failedConnection(name ?? valueOf("server"), whole),
  },
  {
    sample: [
      "slow-network",
      '[WARN] consul: error getting server health from "b": context deadline exceeded',
    ],
    words: ["server health"],
    pattern: /server health(?: from "(\S+)")?.*(?:deadline exceeded|still outstanding)/,
    read: ([, name], valueOf) => ({
      kind: "slow-network",
      peer: name ?? valueOf("server") ?? "",
      detail: "unanswered",
      basis: "hinted",
    }),
  },
  {
    sample: [
      "behind",
      "[WARN] raft: Rejecting vote request from 10.0.0.3:8300 since our last index is greater",
    ],
    words: ["is greater"],
    pattern: /^rejecting .*?(?:from (\S+) )?since our last (?:index|term) is greater/i,
    read: ([, from], valueOf) => ({
      kind: "behind",
      peer: from ?? valueOf("candidate"),
      detail: "refused",
      isMember: true,
      basis: "hinted",
    }),
  },
  {
    sample: ["certificate", "[WARN]  nomad.rpc: non-TLS connection attempted with RequireTLS set"],
    words: ["TLS connection attempted"],
    pattern: /TLS connection attempted(?:.*(?:from|remote_addr)=([^\s"]+:\d+))?/,
    read: ([, peer]) => ({ kind: "certificate", detail: "plain", peer, needsMember: true }),
  },
  {
    sample: [
      "not-a-member",
      "[WARN] raft: Remote peer b:8300 does not have local node a:8300 as a peer",
    ],
    words: ["have local node"],
    pattern: /^Remote peer (\S+) does not have local node/,
    read: ([, peer]) => ({ kind: "not-a-member", peer, isOwn: true, needsNoLeader: true }),
  },
  {
    // At a start it names the snapshot, and tries an older one.
    sample: ["behind", "[ERR] raft: Failed to restore snapshot: Unrecognized msg type: [9]"],
    words: ["to restore snapshot:"],
    pattern: /^failed to restore snapshot: (?!id=|.*(?:CRC|no space))/i,
    read: (_, valueOf) =>
      valueOf("id") ? [] : { kind: "behind", detail: "unusable", fades: true },
  },
  {
    sample: ["behind", "[WARN]  raft: failed to get previous log: previous-index=9 last-index=2"],
    words: ["get previous log", "sending older"],
    pattern:
      /^(?:(failed to get previous log)|appendEntries (?:to (.+) )?rejected, sending older)/i,
    read: ([, isOwn, server], valueOf) => ({
      kind: "behind",
      ...(!isOwn && { peer: idOf(server ?? valueOf("peer")) }),
      fades: true,
      // In a new cluster, every follower lacks the first entry.
      ...(valueOf("previous-index") === "1" ? { basis: "supporting" } : { basis: "symptom" }),
    }),
  },
  {
    sample: [
      "no-majority",
      "[ERROR] core: local node not active but active cluster node not found",
    ],
    words: ["cluster node not found"],
    pattern: /active cluster node not found/,
    read: () => ({ kind: "no-majority", basis: "hinted" }),
  },
  {
    sample: [
      "unreachable",
      "[WARN] raft: Rejecting vote request from 10.0.0.3:8300 since we have a leader: " +
        "10.0.0.1:8300",
    ],
    words: ["have a leader", "newer term"],
    pattern:
      /^(?:rejecting .*?(?:from (\S+) )?since we have a leader|peer (?:(.+) )?has newer term)/i,
    read: ([whole = "", from, server], valueOf) => ({
      kind: "unreachable",
      peer: idOf(from ?? server ?? valueOf("from", "peer")),
      isMember: true,
      basis: "inferred",
      ...(whole.includes("newer term")
        ? { detail: "higher term", needsNoLeader: true }
        : {
            detail: "disrupts",
            basis: "hinted",
            leader: /leader: ([^\s=]+)$/.exec(whole)?.[1] ?? valueOf("leader"),
          }),
    }),
  },
  {
    sample: [
      "wrong-address",
      '[ERROR] nomad: failed to reconcile: error="error removing server with duplicate ID ' +
        '\\"fa9c\\": need at least one voter"',
    ],
    words: ["duplicate ID"],
    pattern: /error removing server with duplicate ID.*need at least one voter/,
    read: () => ({ kind: "wrong-address", basis: "inferred" }),
  },
  {
    // It is in Raft's member list, but has left the gossip, or never joined that.
    sample: [
      "unreachable",
      "[WARN] Unable to get address for server id 80032531-85be, using fallback address",
    ],
    words: ["get address for"],
    pattern: /^unable to get address for se\w+(?: id ([^\s,]+))?/i,
    read: ([, id], valueOf) => ({
      kind: "unreachable",
      peer: id ?? valueOf("id"),
      detail: "no gossip",
      // The address that it falls back to may work.
      lags: true,
      isMember: true,
      basis: "inferred",
    }),
  },
  {
    // A paste may lack the beginning of its lines.
    sample: [
      "unreachable",
      '[ERROR] requestVote RPC: target="{Voter c 10.0.0.3:8300}" error="EOF"',
    ],
    words: ["RPC: target", "to: peer"],
    pattern: /^(?!failed to).*(?:requestVote RPC: target|(?:appendEntries|heartbeat) to: peer)=/,
    read: ([whole = ""], valueOf) => failedConnection(idOf(valueOf("target", "peer")), whole),
  },
  {
    sample: [
      "certificate",
      '[ERROR] agent.server.rpc: failed to read byte: conn=from=10.0.0.3:51234 error="x509: ' +
        'certificate has expired"',
    ],
    words: ["to read byte", "TLS handshake"],
    pattern: /rpc: failed (?:to read byte|TLS handshake).*(?:from|remote_addr)=([^\s"]+:\d+)?/,
    read([whole = "", peer]) {
      const sign = failedConnection(peer, whole);
      return sign.kind === "certificate" ? { ...sign, needsMember: true } : [];
    },
  },
  {
    sample: [
      "certificate",
      "[WARN]  agent.server.rpc: a TLS certificate with a CommonName of server.dc1.consul " +
        "is required for this operation: from=10.0.0.3:45488",
    ],
    words: ["TLS certificate with"],
    pattern: /a TLS certificate with a CommonName of \S+ is required/,
    read: (_, valueOf) => ({ kind: "certificate", detail: "name", peer: valueOf("from") ?? "" }),
  },
  {
    // Old versions know members only by their addresses, and name them nowhere else.
    sample: ["unreachable", "[ERR] raft: Failed to make RequestVote RPC to 10.0.0.3:8300: EOF"],
    words: ["RequestVote"],
    pattern: /^Failed to make RequestVote RPC to ([^\s{]+): /,
    read: ([whole = "", peer]) => ({ ...failedConnection(peer, whole), isMember: true }),
  },
  {
    sample: [
      "not-a-member",
      "[WARN]  agent.server.raft: rejecting vote request since node is not in " +
        "configuration: from=10.0.0.3:8300",
    ],
    words: ["not in conf"],
    pattern: /^rejecting (?:pre-)?vote request since node is not in configuration/,
    read: (_, valueOf) => ({ kind: "not-a-member", peer: valueOf("from") }),
  },
  {
    // A member without a vote says the same when it loses its leader.
    sample: ["not-a-member", "[WARN] raft: not part of stable configuration, aborting election"],
    words: ["stable conf"],
    pattern: /not part of (?:a )?stable configuration/,
    read: () => ({ kind: "not-a-member", basis: "inferred" }),
  },
  {
    sample: ["removed", "[INFO]  agent.server.raft: removed ourself, transitioning to follower"],
    words: ["emoved ourself"],
    pattern: /^removed ourself/i,
    // A leader that is demoted to a non-voter logs the same.
    read: () => ({ kind: "removed", detail: "or demoted", basis: "inferred" }),
  },
  {
    sample: [
      "removed",
      '[ERROR] core: shutting down core: error="node has been removed from the HA cluster"',
    ],
    words: ["from the HA cluster"],
    pattern: /shutting down core.*node has been removed from the HA cluster/,
    read: () => ({ kind: "removed", isLasting: true }),
  },
  {
    sample: [
      "slow-network",
      "[WARN]  agent.server.raft: failed to contact: server-id=b time=502.1ms",
    ],
    words: ["to contact"],
    pattern: /^failed to contact(?::|$| (\S+) in (\S+))/i,
    read([, server, time], valueOf) {
      const about = { peer: server ?? valueOf("server-id"), basis: "inferred" } as const;
      const amount = readDuration(time ?? valueOf("time")) ?? 0;
      // No link is that slow.
      return amount > SILENT_MS
        ? { kind: "unreachable", isMember: true, amount, ...about, basis: "hinted" }
        : { kind: "slow-network", detail: "unanswered", amount, isOfLeader: true, ...about };
    },
  },
  {
    sample: ["no-majority", '[ERROR] agent: Coordinate update error: error="No cluster leader"'],
    words: ["cluster leader"],
    // An agent passes on what another server has answered.
    pattern: /^(?!.*rpc error).*No cluster leader/,
    read: () => ({ kind: "no-majority", basis: "inferred" }),
  },
  {
    sample: ["no-majority", "[WARN]  storage.raft: Election timeout reached, restarting election"],
    words: ["restarting election"],
    pattern: /^election timeout reached, restarting/i,
    read: () => ({ kind: "no-majority", detail: "timeouts", basis: "symptom" }),
  },
  {
    sample: [
      "unreachable",
      '[ERROR] raft: failed to pipeline appendEntries: peer="{Voter c c:8300}" error="EOF"',
    ],
    words: ["to pipeline", "start pipeline"],
    pattern: /^failed to (?:pipeline appendEntries|start pipeline replication to): peer=/,
    read: ([whole = ""], valueOf) => ({
      ...failedConnection(idOf(valueOf("peer")), whole),
      isMember: true,
      basis: "hinted",
    }),
  },
  {
    sample: ["overloaded", '[ERROR] nomad: failed to apply: error="timed out enqueuing operation"'],
    words: ["out enqueuing"],
    pattern: /^(?!.*rpc error).*timed out enqueuing operation/,
    read: () => ({ kind: "overloaded", basis: "symptom" }),
  },
  {
    sample: ["leads", "[INFO]  agent.server: New leader elected: payload=b"],
    words: ["ew leader elected:", "lection won"],
    pattern: /New leader elected(?:: (?:payload=)?"?([^\s"]+)|:)|^election won/i,
    read: ([, detail]) => ({ kind: "leads", detail, basis: "supporting", needsNoLeader: true }),
  },
  ...SNAPSHOTS,
  ...STORAGE,
];
