/** Patterns for the lines in which hashicorp/raft, Consul, Nomad and Vault report a problem. */
import { readDuration } from "../../log-time.ts";
import {
  type SignPattern,
  type ValueOf,
  addressIn,
  exitOf,
  failedConnection,
  setting,
  tellsOf,
} from "../../sign.ts";
import { RETRY_MS } from "../../times.ts";

/** The lines in which a Consul, Nomad or Vault server reports that it can't join. */
const JOINING: readonly SignPattern[] = [
  tellsOf("wrong-address", {
    sample: "[ERR] memberlist: Conflicting address for b. Mine: 10.0.0.2:8301",
    pattern: /Conflicting address for (\S+)\. Mine(?:: (\S+):(\d+)(?: Theirs: (\S+):\d)?)?/,
    read([whole = "", name = "", address, port, otherAddress], valueOf) {
      // Consul's WAN pool adds the datacenter to a name, and Nomad its region.
      const isWan = (valueOf("@module") ?? whole).includes("memberlist.wan");
      const hasSuffix = isWan || port === "8302" || port === "4648";
      return {
        peer: hasSuffix ? name.replace(/\.[^.]+$/, "") : name,
        ...(otherAddress && otherAddress !== address && { detail: "two", address, otherAddress }),
        basis: "inferred",
        needsNoLeader: true,
      };
    },
  }),
  tellsOf("wrong-address", {
    // A sole voter wins at once. If no leader follows, the candidate isn't the voter that is
    // listed.
    sample: "[DEBUG] raft: calculated votes needed: needed=1 term=7",
    words: ["needed=1", 'needed":1'],
    pattern: /^(?:calculated )?votes(?: needed)?(?::|$)/,
    read: (_, valueOf) =>
      valueOf("needed") === "1"
        ? { detail: "sole voter", basis: "inferred", needsNoLeader: true }
        : [],
  }),
  tellsOf("not-a-member", {
    // This counts only if the writer's address isn't listed. Up to Raft protocol 2, ids are
    // addresses, so the writer then isn't a member. With later ids, its address may have changed.
    sample:
      "[INFO] raft: Initial configuration (index=9): [{Suffrage:Voter ID:b:8300 Address:b:8300}]",
    words: ["nitial configuration"],
    pattern: /^initial configuration/i,
    read([whole = ""], valueOf) {
      const list = whole.includes("Suffrage") ? whole : (valueOf("servers") ?? "");
      const servers = [...list.matchAll(/ ID:(\S+) Address:([^\s}]+)/g)];
      if (servers.length === 0 || !list.includes("}]")) return [];
      return {
        kind: servers.every(([, id, address]) => id === address) ? "not-a-member" : "wrong-address",
        unlessAt: servers.map(([, , address]) => address).join(" "),
        basis: "symptom",
      };
    },
  }),
  tellsOf("not-joined", {
    // Quote only the start of this error, because the rest advises deleting the server's data.
    sample:
      '[ERROR] agent: startup error: error="refusing to rejoin cluster because server has been ' +
      'offline for more than the configured server_rejoin_age_max (168h0m0s)"',
    words: ["to rejoin cl"],
    pattern: /(refusing to rejoin cluster because .* server_rejoin_age_max)/,
    read: ([, detail]) => ({ detail }),
  }),
  tellsOf("not-joined", {
    sample: "* Failed to join 10.0.0.3: No installed keys could decrypt the message",
    words: ["installed keys"],
    pattern: /[Ff]ailed to join.*(No installed keys could decrypt the message)/,
    read: ([, detail]) => ({ detail }),
  }),
  tellsOf("not-joined", {
    // Autopilot would have to remove the voter that has the new server's address.
    sample: "* Preventing server addition that would require removal of too many",
    words: ["server addition"],
    pattern: /^\* (Preventing server addition.*)/,
    // The leader logs this about the server that it wants to add, so don't blame the writer.
    read: ([, detail]) => ({ detail, peer: "" }),
  }),
  tellsOf("not-joined", {
    // Each server in bootstrap mode leads a cluster of its own.
    sample: "[ERR] consul: 'a' and 'b' are both in bootstrap mode.",
    pattern: /(?:'(\S+)' and '\S+' are both|Two nodes are|an existing peer is) in bootstrap mode/,
    read: ([, peer], valueOf) => ({
      detail: "bootstrap",
      peer: peer ?? valueOf("node_to_add", "joining_peer") ?? "",
    }),
  }),
  tellsOf("not-joined", {
    // Vault joins through the presumed leader's API, so a certificate error here concerns that
    // server.
    sample:
      '[ERROR] core: failed to get raft challenge: leader_addr=https://a:8200 error="x509: ' +
      'certificate signed by unknown authority"',
    words: ["raft challenge", "join attempt", "join raft"],
    pattern:
      /^(?:core: |\* )?(?:failed to get raft challenge|join attempt failed|failed to join raft)/,
    read([whole = ""], valueOf) {
      const sign = failedConnection(addressIn(valueOf("leader_addr")), whole);
      // Extract the error by hand, because older versions don't escape its quotes or newlines.
      const detail =
        (/error="(.*)"/.exec(whole) ?? /error="(.*)/.exec(whole))?.[1] ?? valueOf("error");
      return [{ kind: "not-joined", detail }, ...(sign.kind === "certificate" ? [sign] : [])];
    },
  }),
  tellsOf("not-joined", {
    sample: 'Failed to initiate raft retry join, "failed to create tls config"',
    pattern: /Failed to initiate raft retry join, "?(.*?)"?$/,
    read: ([, detail]) => ({ detail }),
  }),
  tellsOf("not-joined", {
    // Weaviate logs these lines.
    sample: 'level=fatal msg="no meta store" error="could not join raft join list"',
    words: ["not join raft", "not join a cluster"],
    pattern: /(could not join (?:raft|(a) cluster from).*)/,
    // "could not join a cluster" is only a hint, because a healthy start logs it too.
    read: ([, detail, isEarly]) => ({ detail, ...(isEarly && { basis: "hinted" }) }),
  }),
  tellsOf("not-joined", {
    sample: "[INFO]  core: successfully joined the raft cluster: leader_addr=a",
    pattern: /successfully joined the raft cluster|[Ff]ound expected number of peers/,
    read: () => ({ isOver: true }),
  }),
  tellsOf("not-joined", {
    sample:
      "[ERROR] agent.server: Member has a conflicting expect value. All nodes should expect " +
      "the same number.",
    words: ["conflicting expect", "installed keys", "Expect disabled"],
    pattern:
      /(has a conflicting expect value|No installed keys could decrypt the message|has boot.*led)/,
    read: ([, detail]) => ({ detail, basis: "hinted" }),
  }),
  tellsOf("not-joined", {
    // Both ends log these errors. Blame the writer only if the line says that its own join failed.
    sample: "[ERR] memberlist: Member 'b' part of wrong datacenter 'dc2'",
    words: ["state is encrypted", "state is not enc", "wrong datacenter", "name conflicts"],
    pattern: new RegExp(
      "(Remote state is encrypted and [a-z ]+ured|Encryption is configured but [a-z ]+ted|" +
        "Member '[^']*' part of wrong datacenter '[^']*'|Node name conflicts with another node)",
    ),
    read: ([whole = "", detail]) => ({
      detail,
      ...(!/failed to join|join .*failed/i.test(whole) && { peer: "" }),
      basis: "hinted",
    }),
  }),
  tellsOf("not-joined", {
    sample: "[WARN]  nomad.raft: no known peers, aborting election",
    words: ["known peers", "EnableSingleNode"],
    pattern: /^(?:no known peers|EnableSingleNode disabled)/i,
    read: () => ({ detail: "alone" }),
  }),
  tellsOf("not-joined", {
    // "Vault is sealed" in this error refers to the server being joined, not to the writer.
    sample:
      '[ERROR] core: failed to retry join raft cluster: retry=2s err="failed to get raft ' +
      'challenge"',
    pattern: /failed to retry join raft cluster/,
    read: ([whole = ""], valueOf) =>
      // A server that waits for unseal keys has reached the leader, and is only sealed.
      whole.includes("waiting for unseal keys")
        ? { kind: "not-joined", isOver: true }
        : { kind: "not-joined", detail: valueOf("err", "error"), isSummary: true },
  }),
  tellsOf("not-joined", {
    sample: "[WARN] Member 'b' has conflicting node ID 'fa9c' with member 'a'",
    words: ["conflicting node ID"],
    pattern: /Member '(\S+)' has (conflicting node ID)/,
    read: ([, peer, detail]) => ({ peer, detail, basis: "hinted" }),
  }),
  tellsOf("not-joined", {
    // These lines are only hints, because they also appear briefly during a healthy start.
    sample: '[WARN]  agent: Join cluster failed, will retry: error="No servers to join"',
    words: ["failed, will retry", "join failed", "Join failed", "join retry", "ting Raft peers"],
    pattern:
      /^(?!.*WAN).*?(?:\b[Jj]oin (?:cluster |LAN )?failed|max join retry|xisting Raft peers)/,
    read: ([whole = ""], valueOf) =>
      valueOf("cluster") === "WAN"
        ? []
        : {
            detail: valueOf("error") ?? whole.replace(/^(?:[\w.]+: )+/, ""),
            basis: "hinted",
          },
  }),
  tellsOf("not-joined", {
    // Vault runs no Raft until it has joined and is unsealed.
    sample: '[WARN]  no TLS config found for ALPN: ALPN=["raft_storage_v1"]',
    words: ["raft_storage_v", "none were found"],
    pattern: /(no TLS config found for ALPN|stored unseal keys are supported, but none were found)/,
    read: ([, detail]) => ({ detail, basis: "hinted" }),
  }),
  tellsOf("not-joined", {
    sample: "[INFO]  agent.joiner: retry join completed: initial_servers=3",
    words: ["join completed", "completed. Synced"],
    pattern: /retry join completed|Join (?:\w+ )?completed\. Synced/,
    read: () => ({ isOver: true, basis: "hinted" }),
  }),
  tellsOf("not-joined", {
    sample: '[WARN]  failed to unseal core: error="fetching stored keys failed"',
    words: ["unseal core", "duplicate address"],
    pattern: /^(?!.*Error starting).*?((?:failed to unseal core|found duplicate address in).*)/,
    read: ([, detail = ""]) => ({
      detail,
      // The leader logs a duplicate address about the server that it wants to add, not about
      // itself.
      ...(detail.startsWith("found") && { peer: "" }),
      basis: "hinted",
    }),
  }),
];

/**
 * Extracts the id from `{Voter server-b 10.0.0.2:8300}`. A bare id or address is returned as is.
 */
function idOf(server: string | undefined): string | undefined {
  return /^\{\w+ (\S+) /.exec(server ?? "")?.[1] ?? server;
}

/** The address that an incoming connection came from. */
function callerIn(said: string, valueOf: ValueOf): string | undefined {
  const field = valueOf("conn") ?? `from=${valueOf("from", "remote_addr")}`;
  return /(?:from|remote_addr)=([^\s"]+:\d+)/.exec(`${said} ${field}`)?.[1];
}

/** A duration in milliseconds. JSON logs give it as a bare number of nanoseconds. */
function durationOf(value = ""): number {
  return /^\d+$/.test(value) ? Number(value) / 1e6 : (readDuration(value) ?? 0);
}

/** The lines about sending a snapshot to a server that has fallen behind. */
const SNAPSHOTS: readonly SignPattern[] = [
  tellsOf("behind", {
    sample: "[INFO]  storage.raft: snapshot network transfer progress: read-bytes=72",
    pattern: /^snapshot network transfer progress/,
    read: () => ({ detail: "snapshot", isSummary: true, fades: true }),
  }),
  tellsOf("behind", {
    sample: "[ERR] raft: Failed to send snapshot to {Voter c 10.0.0.3:8300}: EOF",
    words: ["send snapshot"],
    pattern: /^failed to send snapshot(?: to (\{.*?\}|\S+): )?/i,
    read: ([, server], valueOf) => ({
      detail: "failing",
      peer: idOf(server ?? valueOf("peer")),
      isMember: true,
      isOfLeader: true,
      isLearner: (server ?? valueOf("peer"))?.startsWith("{Nonvoter "),
      fades: true,
    }),
  }),
  tellsOf("behind", {
    sample: "[INFO]  agent.server.raft: Installed remote snapshot",
    words: ["remote snapshot"],
    pattern: /^installed remote snapshot/i,
    read: () => ({ isOver: true }),
  }),
  tellsOf("behind", {
    sample: "[WARN] raft: InstallSnapshot to 10.0.0.3:8300 rejected",
    words: ["nstallSnapshot"],
    pattern: /^installSnapshot (?:to (.+) )?rejected/i,
    read: ([, server], valueOf) => ({
      detail: "failing",
      peer: idOf(server ?? valueOf("peer")),
      fades: true,
      needsNoLeader: true,
    }),
  }),
  tellsOf("behind", {
    // The leader logs "failed to install", and the receiver logs the other three errors.
    sample: '[ERROR] storage.raft: failed to copy snapshot: error="i/o timeout"',
    words: ["install snapshot", "copy snapshot", "whole snapshot", "finalize snapshot"],
    pattern: /^failed to (?:(install)|copy|finalize|receive whole) snapshot(?!.*o space left)/i,
    read: ([, isSender]) => ({
      detail: "failing",
      ...(isSender && { peer: "" }),
      fades: true,
      basis: "hinted",
    }),
  }),
];

/** This is only a hint, because a server that starts tries an older snapshot next. */
const BAD_SNAPSHOT = { kind: "corrupt", detail: "snapshot", basis: "hinted" } as const;

/** The lines in which Consul, Nomad or Vault reports a problem with its own data or its start. */
const STORAGE: readonly SignPattern[] = [
  exitOf("consul|nomad|vault", "consul"),
  tellsOf("corrupt", {
    sample: "==> Error starting agent: Failed to start Raft: mmap too large",
    words: ["start Raft", "log not found"],
    pattern: new RegExp(
      "^panic: log not found|" +
        "(?:start Raft|open store).*(?:log not found|mmap too large|checksum error)",
    ),
    // Older versions also log "log not found" if they can't read the snapshot that replaced the
    // entries.
    read: ([whole = ""]) => ({ ...(whole.includes("log not found") && { detail: "entries" }) }),
  }),
  tellsOf("corrupt", {
    sample: '[ERROR] raft: failed to restore snapshot: id=2-9-1 error="EOF"',
    words: ["to restore snapshot"],
    pattern: /^failed to restore snapshot/i,
    read: () => ({ ...BAD_SNAPSHOT }),
  }),
  tellsOf("lost-data", {
    sample:
      '[ERROR] snapshot: failed to get snapshots: error="open /a/raft/snapshots: no such file"',
    words: ["get snapshots"],
    pattern: /failed to get snapshots.*no such file/i,
    read: () => ({ detail: "running", basis: "inferred" }),
  }),
  tellsOf("corrupt", {
    sample: '[ERROR] agent.server.snapshot: CRC checksum failed: stored="ab" computed="cd"',
    words: ["CRC ", "existing snapshots", "invalid database"],
    pattern:
      /CRC (?:mismatch|checksum failed)|failed to load any existing snapshots|invalid database/,
  }),
  tellsOf("forced-cluster", {
    sample: "[INFO]  agent.server: found peers.json file, recovering Raft configuration...",
    pattern: /found peers\.json file|raft recovery initiated/,
  }),
  tellsOf("lost-data", {
    sample:
      "==> Error starting agent: recovery failed: refused to recover cluster with no initial state",
    words: ["recovery failed"],
    pattern: /(?:Error starting|start Raft).*(recovery failed[^"]*)/,
    read: ([, detail = ""]) => [
      detail.includes("no initial state")
        ? { kind: "lost-data", detail: "unformatted" }
        : { kind: "crash", detail },
      { kind: "forced-cluster", isOver: true },
    ],
  }),
  tellsOf("restored", {
    sample: "[INFO]  agent.server.raft: restored user snapshot: index=1",
    words: ["user snapshot"],
    pattern: /^restored user snapshot/i,
  }),
  tellsOf("crash", {
    sample: "==> failed to parse /etc/consul.d/a.json: unexpected end of JSON input",
    words: ["==> failed to parse"],
    pattern: /==> (failed to parse .+)/,
    read: ([, detail]) => ({ detail, isFatal: true }),
  }),
  tellsOf("crash", {
    sample: "==> Error starting agent: Failed to start Raft: open raft.db: timeout",
    words: ["Error starting", "Error initializing"],
    pattern:
      /Error (?:starting agent|initializing (?:core|storage of type raft)): (?!.*in use)(.+)/,
    read: ([, detail], valueOf) => ({ detail: valueOf("error") ?? detail }),
  }),
  tellsOf("cannot-lead", {
    // Exclude the errors that only mean that the server lost leadership in the meantime.
    sample:
      '[ERROR] agent.server: failed to establish leadership: error="Failed to apply an entry"',
    pattern: new RegExp(
      "^(?!.*(?:leadership lost|not the leader|shutdown|transfer in progress))" +
        String.raw`(?:[\w.]+: )?failed to establish leadership: (?:error=)?"?(.*?)"?$`,
    ),
    read: ([, detail]) => ({ detail, basis: "inferred" }),
  }),
  tellsOf("crash", {
    sample: "Cluster address must be set when using raft storage",
    words: ["when using raft", "private IPv"],
    pattern:
      /^(?:==> )?(Cluster address must be set when.*|(?:Multiple|No) private IPv4 address.*)/,
    read: ([, detail]) => ({ detail, isFatal: true }),
  }),
  tellsOf("settings", {
    sample:
      "[INFO]  agent.server.raft: starting snapshot: path=/opt/consul/raft/snapshots/2-16389-1.tmp",
    words: ["raft/snapshots"],
    pattern:
      /snapshot\b.* (?:path=|at )(\/\S+)\/raft\/snapshots\/|^(?:starting|creating new|reaping) snapshot$/,
    read: ([, folder], valueOf) =>
      setting("dataDir", folder ?? /^(\/\S+)\/raft\/snapshots\//.exec(valueOf("path") ?? "")?.[1]),
  }),
];

export const HASHICORP_SIGNS: readonly SignPattern[] = [
  ...JOINING,
  tellsOf("unreachable", {
    // Only servers make these calls, so the writer isn't a client.
    sample:
      '[ERROR] worker: failed to dequeue evaluation: error="dial tcp 10.0.0.3:4647: i/o timeout"',
    words: ["to dequeue eval", "server health", "confirm peer", "forwarded RPC"],
    pattern: /(?:dequeue evaluation|server health|confirm peer status|forwarded RPC).*dial tcp/,
    read: ([whole = ""]) => ({ ...failedConnection(undefined, whole), needsNoLeader: true }),
  }),
  tellsOf("certificate", {
    sample: '[WARN] consul: error getting server health from "b": x509: expired',
    pattern: /server health(?: from "(\S+)")?.*x509:/,
    read: ([whole = "", name], valueOf) => failedConnection(name ?? valueOf("server"), whole),
  }),
  tellsOf("slow-network", {
    sample: '[WARN] consul: error getting server health from "b": context deadline exceeded',
    pattern: /server health(?: from "(\S+)")?.*(?:deadline exceeded|still outstanding)/,
    read: ([, name], valueOf) => ({
      peer: name ?? valueOf("server") ?? "",
      detail: "unanswered",
      basis: "hinted",
    }),
  }),
  tellsOf("behind", {
    sample:
      "[WARN] raft: Rejecting vote request from 10.0.0.3:8300 since our last index is greater",
    words: ["is greater"],
    pattern: /^rejecting .*?(?:from (\S+) )?since our last (?:index|term) is greater/i,
    read: ([, from], valueOf) => ({
      peer: from ?? valueOf("candidate"),
      detail: "refused",
      isMember: true,
      basis: "hinted",
    }),
  }),
  tellsOf("certificate", {
    sample: "[WARN]  nomad.rpc: non-TLS connection attempted with RequireTLS set",
    pattern: /TLS connection attempted/,
    read: ([whole = ""], valueOf) => ({
      detail: "plain",
      peer: callerIn(whole, valueOf),
      needsMember: true,
    }),
  }),
  tellsOf("not-a-member", {
    sample: "[WARN] raft: Remote peer b:8300 does not have local node a:8300 as a peer",
    pattern: /^Remote peer (\S+) does not have local node/,
    read: ([, peer]) => ({ peer, isOwn: true, needsNoLeader: true }),
  }),
  tellsOf("behind", {
    // Exclude lines with a snapshot id. They come from a start, which then tries an older snapshot.
    sample: "[ERR] raft: Failed to restore snapshot: Unrecognized msg type: [9]",
    words: ["to restore snapshot:"],
    pattern: /^failed to restore snapshot: (?!id=|.*(?:CRC|no space))/i,
    read: (_, valueOf) =>
      valueOf("id") ? { ...BAD_SNAPSHOT } : { detail: "unusable", fades: true },
  }),
  tellsOf("behind", {
    sample: "[WARN]  raft: failed to get previous log: previous-index=9 last-index=2",
    words: ["get previous log", "sending older"],
    pattern:
      /^(?:(failed to get previous log)|appendEntries (?:to (.+) )?rejected, sending older)/i,
    read: ([, isOwn, server], valueOf) => ({
      ...(!isOwn && { peer: idOf(server ?? valueOf("peer")) }),
      fades: true,
      // In a new cluster, every follower lacks the first entry.
      ...(valueOf("previous-index") === "1" ? { basis: "supporting" } : { basis: "symptom" }),
    }),
  }),
  tellsOf("no-majority", {
    sample: "[ERROR] core: local node not active but active cluster node not found",
    pattern: /active cluster node not found/,
    read: () => ({ basis: "hinted" }),
  }),
  tellsOf("unreachable", {
    sample:
      "[WARN] raft: Rejecting vote request from 10.0.0.3:8300 since we have a leader: " +
      "10.0.0.1:8300",
    words: ["have a leader", "newer term"],
    pattern:
      /^(?:rejecting .*?(?:from (\S+) )?since we have a leader|peer (?:(.+) )?has newer term)/i,
    read: ([whole = "", from, server], valueOf) => ({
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
  }),
  tellsOf("wrong-address", {
    sample:
      '[ERROR] nomad: failed to reconcile: error="error removing server with duplicate ID ' +
      '\\"fa9c\\": need at least one voter"',
    pattern: /error removing server with duplicate ID.*need at least one voter/,
    read: () => ({ basis: "inferred" }),
  }),
  tellsOf("unreachable", {
    // The peer is in Raft's member list, but has left the gossip pool or never joined it.
    sample: "[WARN] Unable to get address for server id 80032531-85be, using fallback address",
    words: ["get address for"],
    pattern: /^unable to get address for se\w+(?: id ([^\s,]+))?/i,
    read: ([, id], valueOf) => ({
      peer: id ?? valueOf("id"),
      detail: "no gossip",
      // The call comes next, and may well reach the peer at the fallback address.
      isWarning: true,
      lags: true,
      isMember: true,
      basis: "inferred",
    }),
  }),
  tellsOf("unreachable", {
    // This matches pasted lines that have lost their beginning.
    sample: '[ERROR] requestVote RPC: target="{Voter c 10.0.0.3:8300}" error="EOF"',
    words: ["RPC: target", "to: peer"],
    pattern: /^(?!failed to).*(?:requestVote RPC: target|(?:appendEntries|heartbeat) to: peer)=/,
    read: ([whole = ""], valueOf) => failedConnection(idOf(valueOf("target", "peer")), whole),
  }),
  tellsOf("certificate", {
    sample:
      '[ERROR] agent.server.rpc: failed to read byte: conn=from=10.0.0.3:51234 error="x509: ' +
      'certificate has expired"',
    words: ["to read byte", "TLS handshake"],
    pattern: /(?:^|rpc: )failed (?:to read byte|TLS handshake)/,
    read([whole = ""], valueOf) {
      if (!/rpc\b/.test(valueOf("@module") ?? whole)) return [];
      const sign = failedConnection(callerIn(whole, valueOf), whole);
      return sign.kind === "certificate" ? { ...sign, needsMember: true } : [];
    },
  }),
  tellsOf("certificate", {
    sample:
      "[WARN]  agent.server.rpc: a TLS certificate with a CommonName of server.dc1.consul " +
      "is required for this operation: from=10.0.0.3:45488",
    pattern: /a TLS certificate with a CommonName of \S+ is required/,
    read: (_, valueOf) => ({ detail: "name", peer: valueOf("from") ?? "" }),
  }),
  tellsOf("unreachable", {
    // Old versions know members only by their addresses, and name them nowhere else.
    sample: "[ERR] raft: Failed to make RequestVote RPC to 10.0.0.3:8300: EOF",
    pattern: /^Failed to make RequestVote RPC to ([^\s{]+): /,
    read: ([whole = "", peer]) => ({ ...failedConnection(peer, whole), isMember: true }),
  }),
  tellsOf("not-a-member", {
    sample:
      "[WARN]  agent.server.raft: rejecting vote request since node is not in " +
      "configuration: from=10.0.0.3:8300",
    pattern: /^rejecting (?:pre-)?vote request since node is not in configuration/,
    read: (_, valueOf) => ({ peer: valueOf("from") }),
  }),
  tellsOf("not-a-member", {
    // This isn't proof: a non-voter logs the same line when it loses its leader.
    sample: "[WARN] raft: not part of stable configuration, aborting election",
    pattern: /not part of (?:a )?stable configuration/,
    read: () => ({ basis: "inferred" }),
  }),
  tellsOf("removed", {
    sample: "[INFO]  agent.server.raft: removed ourself, transitioning to follower",
    words: ["emoved ourself"],
    pattern: /^removed ourself/i,
    // A leader that is demoted to a non-voter logs the same.
    read: () => ({ detail: "or demoted", basis: "inferred" }),
  }),
  tellsOf("removed", {
    sample: '[ERROR] core: shutting down core: error="node has been removed from the HA cluster"',
    pattern: /shutting down core.*node has been removed from the HA cluster/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("slow-network", {
    sample: "[WARN]  agent.server.raft: failed to contact: server-id=b time=502.1ms",
    words: ["to contact"],
    pattern: /^failed to contact(?::|$| (\S+) in (\S+))/i,
    read([, server, time], valueOf) {
      const about = { peer: server ?? valueOf("server-id"), basis: "inferred" } as const;
      const amount = durationOf(time ?? valueOf("time"));
      // A silence this long means an unreachable peer rather than a slow network.
      return amount > RETRY_MS
        ? { kind: "unreachable", isMember: true, amount, ...about, basis: "hinted" }
        : { kind: "slow-network", detail: "unanswered", amount, isOfLeader: true, ...about };
    },
  }),
  tellsOf("no-majority", {
    sample: '[ERROR] agent: Coordinate update error: error="No cluster leader"',
    // Exclude "rpc error", with which an agent only repeats another server's answer.
    pattern: /^(?!.*rpc error).*No cluster leader/,
    read: () => ({ basis: "inferred" }),
  }),
  tellsOf("no-majority", {
    sample: "[WARN]  storage.raft: Election timeout reached, restarting election",
    words: ["restarting election"],
    pattern: /^election timeout reached, restarting/i,
    read: () => ({ detail: "timeouts", basis: "symptom" }),
  }),
  tellsOf("unreachable", {
    sample: '[ERROR] raft: failed to pipeline appendEntries: peer="{Voter c c:8300}" error="EOF"',
    words: ["to pipeline", "start pipeline"],
    pattern: /^failed to (?:pipeline appendEntries|start pipeline replication to): /,
    read: ([whole = ""], valueOf) => ({
      ...failedConnection(idOf(valueOf("peer")), whole),
      isMember: true,
      basis: "hinted",
    }),
  }),
  tellsOf("overloaded", {
    sample: '[ERROR] nomad: failed to apply: error="timed out enqueuing operation"',
    pattern: /^(?!.*rpc error).*timed out enqueuing operation/,
    read: () => ({ basis: "symptom" }),
  }),
  tellsOf("leads", {
    sample: "[INFO]  agent.server: New leader elected: payload=b",
    words: ["ew leader elected:", 'ew leader elected"', "lection won"],
    pattern: /New leader elected(?:: (?:payload=)?"?([^\s"]+)|:|$)|^election won/i,
    read: ([, name], valueOf) => ({
      detail: name ?? valueOf("payload"),
      basis: "supporting",
      needsNoLeader: true,
    }),
  }),
  ...SNAPSHOTS,
  ...STORAGE,
];
