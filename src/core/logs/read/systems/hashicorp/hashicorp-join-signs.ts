/** The lines in which a server of Consul, Nomad or Vault tells that it can't join. */
import { type TellingLine, addressIn, failedConnection } from "../../signs/sign.ts";

export const JOINING: readonly TellingLine[] = [
  {
    sample: ["wrong-address", "[ERR] memberlist: Conflicting address for b. Mine: 10.0.0.2:8301"],
    words: ["Conflicting address"],
    pattern: /Conflicting address for (\S+)\. Mine(?:: (\S+):(\d+)(?: Theirs: (\S+):\d)?)?/,
    read([whole = "", name = "", address, port, otherAddress]) {
      // Consul's WAN pool adds the datacenter to a name, and Nomad its region.
      const hasSuffix = whole.includes("memberlist.wan") || port === "8302" || port === "4648";
      return {
        kind: "wrong-address",
        peer: hasSuffix ? name.replace(/\.[^.]+$/, "") : name,
        ...(otherAddress && otherAddress !== address && { detail: "two", address, otherAddress }),
        basis: "inferred",
        needsNoLeader: true,
      };
    },
  },
  {
    // A candidate that is that one voter wins at once.
    sample: ["wrong-address", "[DEBUG] raft: calculated votes needed: needed=1 term=7"],
    words: ["needed=1", 'needed":1'],
    pattern: /^(?:calculated )?votes(?: needed)?(?::|$)/,
    read: (_, valueOf) =>
      valueOf("needed") === "1"
        ? { kind: "wrong-address", detail: "sole voter", basis: "inferred", needsNoLeader: true }
        : [],
  },
  {
    // Up to Raft protocol 2, ids are addresses. Later ones stay when the address changes.
    sample: [
      "not-a-member",
      "[INFO] raft: Initial configuration (index=9): [{Suffrage:Voter ID:b:8300 Address:b:8300}]",
    ],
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
  },
  {
    // What follows advises deleting its data.
    sample: [
      "not-joined",
      '[ERROR] agent: startup error: error="refusing to rejoin cluster because server has been ' +
        'offline for more than the configured server_rejoin_age_max (168h0m0s)"',
    ],
    words: ["to rejoin cl"],
    pattern: /(refusing to rejoin cluster because .* server_rejoin_age_max)/,
    read: ([, detail]) => ({ kind: "not-joined", detail }),
  },
  {
    sample: [
      "not-joined",
      "* Failed to join 10.0.0.3: No installed keys could decrypt the message",
    ],
    words: ["installed keys"],
    pattern: /[Ff]ailed to join.*(No installed keys could decrypt the message)/,
    read: ([, detail]) => ({ kind: "not-joined", detail }),
  },
  {
    // Autopilot would have to remove the voter that has the new server's address.
    sample: ["not-joined", "* Preventing server addition that would require removal of too many"],
    words: ["server addition"],
    pattern: /^\* (Preventing server addition.*)/,
    read: ([, detail]) => ({ kind: "not-joined", detail }),
  },
  {
    // Each such server leads a cluster of its own.
    sample: ["not-joined", "[ERR] consul: 'a' and 'b' are both in bootstrap mode."],
    words: ["in bootstrap mode"],
    pattern: /(?:'(\S+)' and '\S+' are both|Two nodes are|an existing peer is) in bootstrap mode/,
    read: ([, peer], valueOf) => ({
      kind: "not-joined",
      detail: "bootstrap",
      peer: peer ?? valueOf("node_to_add", "joining_peer") ?? "",
    }),
  },
  {
    // Each attempt to join goes to the API of a server that is thought to lead.
    sample: [
      "not-joined",
      '[ERROR] core: failed to get raft challenge: leader_addr=https://a:8200 error="x509: ' +
        'certificate signed by unknown authority"',
    ],
    words: ["raft challenge", "join attempt", "join raft"],
    pattern:
      /^(?:core: |\* )?(?:failed to get raft challenge|join attempt failed|failed to join raft)/,
    read([whole = ""], valueOf) {
      const sign = failedConnection(addressIn(valueOf("leader_addr")), whole);
      // Older versions don't escape the quotes in an error, nor its line ends.
      const detail =
        (/error="(.*)"/.exec(whole) ?? /error="(.*)/.exec(whole))?.[1] ?? valueOf("error");
      return [{ kind: "not-joined", detail }, ...(sign.kind === "certificate" ? [sign] : [])];
    },
  },
  {
    sample: ["not-joined", 'Failed to initiate raft retry join, "failed to create tls config"'],
    words: ["initiate raft"],
    pattern: /Failed to initiate raft retry join, "?(.*?)"?$/,
    read: ([, detail]) => ({ kind: "not-joined", detail }),
  },
  {
    // Weaviate.
    sample: ["not-joined", 'level=fatal msg="no meta store" error="could not join raft join list"'],
    words: ["not join raft", "not join a cluster"],
    pattern: /(could not join (?:raft|(a) cluster from).*)/,
    // A sound start logs the second too.
    read: ([, detail, isEarly]) => ({
      kind: "not-joined",
      detail,
      ...(isEarly && { basis: "hinted" }),
    }),
  },
  {
    sample: ["not-joined", "[INFO]  core: successfully joined the raft cluster: leader_addr=a"],
    words: ["joined the raft", "xpected number of"],
    pattern: /successfully joined the raft cluster|[Ff]ound expected number of peers/,
    read: () => ({ kind: "not-joined", isOver: true }),
  },
  {
    sample: [
      "not-joined",
      "[ERROR] agent.server: Member has a conflicting expect value. All nodes should expect " +
        "the same number.",
    ],
    words: ["conflicting expect", "installed keys", "Expect disabled"],
    pattern:
      /(has a conflicting expect value|No installed keys could decrypt the message|has boot.*led)/,
    read: ([, detail]) => ({ kind: "not-joined", detail, basis: "hinted" }),
  },
  {
    // Both ends log these, and only the one that joins says so.
    sample: ["not-joined", "[ERR] memberlist: Member 'b' part of wrong datacenter 'dc2'"],
    words: ["state is encrypted", "state is not enc", "wrong datacenter", "name conflicts"],
    pattern: new RegExp(
      "(Remote state is encrypted and [a-z ]+ured|Encryption is configured but [a-z ]+ted|" +
        "Member '[^']*' part of wrong datacenter '[^']*'|Node name conflicts with another node)",
    ),
    read: ([whole = "", detail]) => ({
      kind: "not-joined",
      detail,
      ...(!/failed to join|join .*failed/i.test(whole) && { peer: "" }),
      basis: "hinted",
    }),
  },
  {
    sample: ["not-joined", "[WARN]  nomad.raft: no known peers, aborting election"],
    words: ["known peers", "EnableSingleNode"],
    pattern: /^(?:no known peers|EnableSingleNode disabled)/i,
    read: () => ({ kind: "not-joined", detail: "alone" }),
  },
  {
    // “Vault is sealed” in this error is about the server that it tries to join.
    sample: [
      "not-joined",
      '[ERROR] core: failed to retry join raft cluster: retry=2s err="failed to get raft ' +
        'challenge"',
    ],
    words: ["retry join"],
    pattern: /failed to retry join raft cluster/,
    read: ([whole = ""], valueOf) =>
      // Then it has reached the leader, and is only sealed.
      whole.includes("waiting for unseal keys")
        ? { kind: "not-joined", isOver: true }
        : { kind: "not-joined", detail: valueOf("err", "error"), isSummary: true },
  },
  {
    sample: ["not-joined", "[WARN] Member 'b' has conflicting node ID 'fa9c' with member 'a'"],
    words: ["conflicting node ID"],
    pattern: /Member '(\S+)' has (conflicting node ID)/,
    read: ([, peer, detail]) => ({ kind: "not-joined", peer, detail, basis: "hinted" }),
  },
  {
    // All of these pass in a sound start too.
    sample: [
      "not-joined",
      '[WARN]  agent: Join cluster failed, will retry: error="No servers to join"',
    ],
    words: ["failed, will retry", "join failed", "Join failed", "join retry", "ting Raft peers"],
    pattern:
      /^(?!.*WAN).*?(?:\b[Jj]oin (?:cluster |LAN )?failed|max join retry|xisting Raft peers)/,
    read: ([whole = ""], valueOf) => ({
      kind: "not-joined",
      detail: valueOf("error") ?? whole.replace(/^(?:[\w.]+: )+/, ""),
      basis: "hinted",
    }),
  },
  {
    // Vault runs no Raft until it has joined and is unsealed.
    sample: ["not-joined", '[WARN]  no TLS config found for ALPN: ALPN=["raft_storage_v1"]'],
    words: ["raft_storage_v", "none were found"],
    pattern: /(no TLS config found for ALPN|stored unseal keys are supported, but none were found)/,
    read: ([, detail]) => ({ kind: "not-joined", detail, basis: "hinted" }),
  },
  {
    sample: ["not-joined", "[INFO]  agent.joiner: retry join completed: initial_servers=3"],
    words: ["join completed", "completed. Synced"],
    pattern: /retry join completed|Join (?:\w+ )?completed\. Synced/,
    read: () => ({ kind: "not-joined", isOver: true, basis: "hinted" }),
  },
  {
    sample: ["not-joined", '[WARN]  failed to unseal core: error="fetching stored keys failed"'],
    words: ["unseal core", "duplicate address"],
    pattern: /^(?!.*Error starting).*?((?:failed to unseal core|found duplicate address in).*)/,
    read: ([, detail = ""]) => ({
      kind: "not-joined",
      detail,
      // The leader logs that of the server that it wants to add.
      ...(detail.startsWith("found") && { peer: "" }),
      basis: "hinted",
    }),
  },
];
