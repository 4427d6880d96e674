/** The lines in which etcd tells of a problem: those of zap, and of capnslog up to 3.4. */
import {
  type Sign,
  type TellingLine,
  type ValueOf,
  addressIn,
  failedConnection,
  setting,
} from "../../signs/sign.ts";
import { STARTING } from "./etcd-start-signs.ts";
import { A, B, STORAGE, zap } from "./etcd-storage-signs.ts";
import { SYMPTOMS } from "./etcd-symptom-signs.ts";

const CONNECTIONS: readonly TellingLine[] = [
  {
    // A new member asks the others for the member list.
    sample: [
      "unreachable",
      "W | etcdserver: could not get cluster response from http://b:2380: EOF",
    ],
    words: ["cluster response"],
    pattern: /^(?:failed to|could not) get cluster response(?: from (\S+): )?/,
    read([whole = "", url], valueOf) {
      const address = addressIn(url ?? valueOf("address"));
      return { ...failedConnection(address, whole), address, needsNoLeader: true };
    },
  },
  {
    sample: ["other-cluster", zap("request cluster ID mismatch", { "remote-peer-server-name": B })],
    words: ["ID mismatch"],
    pattern: /^(?:streaming )?request .*cluster ID mismatch(?:: \w+\[(\w+)\])?/,
    read: ([whole = "", peer], valueOf) => ({
      kind: "other-cluster",
      peer: peer ?? valueOf("remote-peer-id", "remote-peer-server-name"),
      // It sends requests only to those in its member list.
      ...(whole.startsWith("request sent") && { isMember: true }),
    }),
  },
  {
    sample: [
      "wrong-address",
      `E | rafthttp: streaming request ignored (ID mismatch got ${B} want ${A})`,
    ],
    words: ["ID mismatch"],
    pattern:
      /^(?:ignored streaming request;|streaming request ignored) \(?ID mismatch(?: got (\w+))?/,
    read: ([, peer], valueOf) => ({
      kind: "wrong-address",
      detail: "taken",
      peer: peer ?? valueOf("remote-peer-id-header"),
    }),
  },
  {
    sample: ["unreachable", `W | rafthttp: health check for peer ${B} could not connect: EOF`],
    words: ["prober d", "health check"],
    pattern: /^(?:prober detected unhealthy status|health check for peer (\w+) could not connect)/,
    read: ([whole = "", peer], valueOf) => ({
      ...failedConnection(peer ?? valueOf("remote-peer-id"), whole),
      isMember: true,
      lags: true,
    }),
  },
  {
    // The prober of version 2.
    sample: ["unreachable", `W | rafthttp: the connection to peer ${B} is unhealthy`],
    words: ["connection to peer"],
    pattern: /^the connection to peer (\w+) is unhealthy/,
    read: ([, peer]) => ({ kind: "unreachable", peer, isMember: true, lags: true }),
  },
  {
    sample: ["unreachable", zap("failed to reach the peer URL", { "remote-member-id": B })],
    words: ["reach the peer"],
    pattern: /^failed to reach the peer ?URL(?:\S* of member (\w+))?/,
    read: ([whole = "", peer], valueOf) => ({
      ...failedConnection(peer ?? valueOf("remote-member-id"), whole),
      isMember: true,
    }),
  },
  {
    sample: [
      "certificate",
      zap("rejected connection on peer endpoint", {
        "remote-addr": "10.0.0.3:51884",
        error: "x509: certificate signed by unknown authority",
      }),
    ],
    words: ["rejected conn"],
    pattern: /^rejected connection(?! on client)( on peer)?(?: from ["“](\S+)["”])?.*(?:x509|tls):/,
    read([whole = "", isPeer, from], valueOf) {
      const sign = failedConnection(from ?? valueOf("remote-addr"), whole);
      // Older versions write the same of any client, but check only the names of peers.
      if (sign.kind !== "certificate") return [];
      const isOfPeer = isPeer !== undefined || sign.detail === "name";
      // Anybody can connect to the peer port, such as a health probe.
      if (isOfPeer) return sign.detail === "name" ? sign : { ...sign, needsMember: true };
      // From loopback it is mostly etcd's own gateway, or a health check.
      const isLocal = sign.peer?.startsWith("127.") === true;
      return { ...sign, basis: isLocal ? "supporting" : "hinted" };
    },
  },
  {
    sample: [
      "not-a-member",
      `E | rafthttp: failed to find member ${B} in cluster ef37ad9dc622a7c4`,
    ],
    words: ["failed to find", "to find sender"],
    pattern: /^fail(?:ed)? to find (?:(?:remote peer|member (\w+)) in cluster|sender (\w+))/,
    read: ([, peer, sender], valueOf) => ({
      kind: "not-a-member",
      peer: peer ?? sender ?? valueOf("remote-peer-id-from"),
      detail: "or behind",
      basis: "inferred",
    }),
  },
  {
    sample: ["removed", `W | rafthttp: rejected the stream from peer ${B} since it was removed`],
    words: ["it was removed", "from removed m"],
    pattern: /^rejected .*?(?:(?:peer (\w+) since|because) it was removed|message from removed)/,
    read: ([, peer], valueOf) => ({
      kind: "removed",
      peer: peer ?? valueOf("remote-peer-id-from", "removed-member-id"),
    }),
  },
  {
    sample: [
      "slow-network",
      `W | rafthttp: dropped internal raft message to ${B} since sending buffer is full ` +
        `(overloaded network)`,
    ],
    words: ["buffer is full"],
    pattern:
      /^dropped (?:internal )?\w+ message (?:to (\w+) )?since (?:\S+ )?sending buffer is full/,
    read([, to], valueOf) {
      if (valueOf("remote-peer-active") === "false") return [];
      const peer = to ?? valueOf("remote-peer-id");
      // Without its fields it doesn't say whether the peer is connected.
      const bare = peer === undefined && ({ detail: "dropped", basis: "hinted" } as const);
      return { kind: "slow-network", peer, basis: "inferred", ...bare };
    },
  },
];

const ELECTIONS: readonly TellingLine[] = [
  {
    sample: [
      "unreachable",
      `INFO: ${A} [term: 4] received a MsgAppResp message with higher term from ${B} [term: 5]`,
    ],
    words: ["Resp message with"],
    pattern: /^(\w+) \[.*\] received a Msg(?:App|Heartbeat)Resp .* higher term from (\w+)/,
    read: ([, writer, peer]) => ({
      kind: "unreachable",
      writer,
      peer,
      detail: "higher term",
      basis: "hinted",
    }),
  },
  {
    sample: [
      "no-majority",
      `INFO: ${A} [logterm: 4100, index: 880123] sent MsgVote request to ${B} at term 5201`,
    ],
    words: ["Vote request to"],
    pattern: /^(\w+) \[logterm: (\d+), .* sent Msg(?:Pre)?Vote request to (\w+) at term (\d+)/,
    read: ([, writer, last, peer, term]) => ({
      kind: "no-majority",
      writer,
      peer,
      isOwn: true,
      isMember: true,
      basis: "supporting",
      amount: Number(term) - Number(last),
    }),
  },
  {
    sample: ["no-majority", "E | etcdserver: publish error: etcdserver: request timed out"],
    words: ["to publish", "publish error"],
    pattern: /^(?:failed to publish local member|publish error).*(?:timed out|deadline exceeded)/,
    read: () => ({ kind: "no-majority", detail: "stalls", basis: "inferred" }),
  },
  {
    sample: ["no-majority", zap("serving /health false; no leader")],
    words: ["; no leader", "no leader at"],
    pattern: /health (?:false|error); no leader|^(\w+) no leader at term/,
    read: ([, writer]) => ({ kind: "no-majority", writer, basis: "hinted" }),
  },
  {
    sample: ["slow-disk", "W | etcdserver: apply entries took too long [12.2s for 1 entries]"],
    words: ["too long [#s"],
    pattern: /^apply entries took too long \[[\d.]+s /,
    read: () => ({ kind: "slow-disk", detail: "any", basis: "symptom" }),
  },
  {
    sample: ["slow-disk", zap("waiting for ReadIndex response took too long, retrying")],
    words: ["ReadIndex response", "for read index", 'took":"#s', "long (#s"],
    pattern: /waiting for (?:ReadIndex|read index) resp|^(?:(apply)|read-only .*) .*took too long/,
    read: ([, isAny], valueOf) =>
      isAny && !valueOf("prefix")?.startsWith("read-only")
        ? []
        : { kind: "slow-disk", detail: "read", basis: "symptom" },
  },
  {
    sample: ["forced-cluster", zap("forcing restart member", {}, "info")],
    words: ["forcing restart"],
    pattern: /^forcing restart/,
    read: () => ({ kind: "forced-cluster" }),
  },
  {
    // Whenever a member starts with data. It was restored if the terms start again.
    sample: ["restored", zap("restarting local member", { "commit-index": 3 }, "info")],
    words: ["restarting"],
    pattern: /^restarting (?:local )?member/,
    read: () => ({ kind: "restored", basis: "supporting" }),
  },
];

const firstUrl = (urls: string | undefined): string | undefined => urls?.split(",")[0];

const SETTINGS: readonly TellingLine[] = [
  {
    sample: ["settings", zap("starting an etcd server", { "data-dir": "/var/lib/etcd" }, "info")],
    words: ["an etcd server", "data dir =", "client URLs ="],
    pattern: /^(?:starting an etcd server|data dir = (.+)|advertise client URLs = (.+))$/,
    read: ([, folder, urls], valueOf) => [
      ...setting("dataDir", folder ?? valueOf("data-dir")),
      ...setting("clientUrl", firstUrl(urls ?? valueOf("advertise-client-urls"))),
      ...setting("peerAddress", addressIn(valueOf("initial-advertise-peer-urls"))),
      ...setting("peerUrl", firstUrl(valueOf("initial-advertise-peer-urls"))),
      ...setting("listenAddress", addressIn(valueOf("listen-peer-urls"))),
    ],
  },
  {
    sample: ["settings", "I | embed: peerTLS: cert = /etc/etcd/peer.crt, key = /etc/etcd/peer.key"],
    words: ["peerTLS", "peer TLS"],
    pattern: /^(?:starting with peer TLS|peerTLS: )/,
    read: ([whole = ""], valueOf) =>
      setting("peerCertificate", /cert = ([^,]+),/.exec(valueOf("tls-info") ?? whole)?.[1]),
  },
  {
    sample: [
      "added",
      `I | etcdserver/membership: added member ${B} [http://10.0.0.3:2380] to cluster ef37`,
    ],
    words: ["added member"],
    pattern: /^(recovered\/)?added member(?: (\w+) \[(\S+)\])?/,
    read([whole = "", recovered, id, urls], valueOf) {
      const peer = id ?? valueOf("added-peer-id", "recovered-remote-peer-id");
      const listed = urls ?? valueOf("added-peer-peer-urls", "recovered-remote-peer-urls");
      if (peer === undefined) return [];
      const isNew = recovered === undefined && !whole.endsWith("from store");
      return [
        ...setting("peerAddress", addressIn(listed), peer),
        ...setting("peerUrl", firstUrl(listed), peer),
        ...(isNew ? [{ kind: "added", peer } as const] : []),
      ];
    },
  },
];

/** In a file that mixes several members, only this field says who wrote a line. */
function withWriter(sign: Sign, valueOf: ValueOf): Sign {
  return Object.assign(sign, { writer: sign.writer ?? valueOf("local-member-id") });
}

export const ETCD_SIGNS: readonly TellingLine[] = [
  ...CONNECTIONS,
  ...STORAGE,
  ...ELECTIONS,
  ...SETTINGS,
  ...STARTING,
  ...SYMPTOMS,
].map((line) => ({
  ...line,
  read(found, valueOf) {
    const read = line.read(found, valueOf);
    return "kind" in read
      ? withWriter(read, valueOf)
      : read.map((sign) => withWriter(sign, valueOf));
  },
}));
