/** Patterns for the lines in which etcd reports a problem, through zap or (up to 3.4) capnslog. */
import {
  type SignPattern,
  type ValueOf,
  addressIn,
  exitOf,
  failedConnection,
  lastWords,
  setting,
  tellsOf,
  withWriter,
} from "../../sign.ts";

/** Builds an example line in zap's JSON format. `A` and `B` are member ids for the examples. */
const zap = (msg: string, fields: object = {}, level = "warn"): string =>
  JSON.stringify({ level, msg, ...fields });
const A = "8211f1d0f64f3269";
const B = "fd422379fda50e48";

/** Fragments of the errors about a damaged write-ahead log, snapshot or database. */
const DAMAGED = [
  "crc mismatch",
  "read wal error",
  "T-INDEX].snap.db",
  "cannot be repaired",
  "failed to repair",
  "wal: file not found",
  "wal: snapshot not found",
  "wal: snapshot mismatch",
  "wal: conflicting meta",
  "wal: file sequence",
  "corrupted snapshot file",
  "irreparable WAL",
  "wal: slice bounds",
  "wal: max entry size",
  "backend from snapshot error",
  "failed to recover v3",
  "does not match with snapshot",
  "of the backend is missing",
  "invalid database",
  "freepages: failed",
  "find revision pair",
  "range cannot find rev",
  "unexpected smaller revision",
  "conflict with committed entry",
];

/**
 * Errors after which etcd exits. They are listed because journald and k3s may hide the fatal level.
 */
const LAST_WORDS = [
  "bind: cannot assign requested",
  "cannot access data dir",
  "error listing data dir",
  "invalid datadir",
  "error setting up initial",
  "couldn't find local name",
  "cannot be downgraded",
  "incompatible with current running",
  "encrypted with different token",
  "leaderelection lost for",
];

/** Reasons why a member wasn't added, as logged by etcd, k3s and Bitnami's start script. */
const NOT_ADDED = [
  "bad member ID arg",
  "member_id: No such file",
  "Cluster not healthy, not adding self",
  "etcdserver: unhealthy cluster",
  "Peer URLs already exists",
  "failed to join discovery cluster",
  "please generate a new discovery token",
  "Error: etcdserver: member not found",
];

/**
 * The two cluster ids of a mismatch, sorted so that both ends give the same text. They are
 * extracted because the quote of a structured line omits its fields.
 */
function clusterIdsIn(valueOf: ValueOf): string | undefined {
  const ids = ["local-member-cluster-id", "remote-peer-cluster-id"].map((key) => valueOf(key));
  return ids.includes(undefined) ? undefined : ids.map(String).toSorted().join(" and ");
}

const anyOf = (texts: readonly string[]): RegExp =>
  new RegExp(`(${texts.map((text) => text.replaceAll(/[.\]]/g, "\\$&")).join("|")})`);

/** The lines in which etcd reports a problem with a member's own data or its start. */
const STORAGE: readonly SignPattern[] = [
  exitOf("etcd2?|k3s|rke2-server", "etcd"),
  tellsOf("corrupt", {
    // This is only a hint: etcd set a damaged file aside, and may have run well ever since.
    sample: "W | wal: ignored file 000000000000000c-0000000000019eff.wal.broken in wal",
    words: [".wal.broken"],
    pattern: /^ignored file .*\.wal\.broken/,
    read: () => ({ basis: "hinted" }),
  }),
  tellsOf("wrong-address", {
    // k3s and RKE2 look for their name and address in the member list.
    sample:
      "this server is not a member of the etcd cluster. Found " +
      "[a-1=https://10.0.0.2:2380], expect: a-1=10.0.0.6",
    pattern: /not a member of the etcd cluster\. Found \[(.*)\], expect: ([^=\s]+)=(\S+)/,
    read([, list = "", name, own]) {
      const address = addressIn(list.split(" ").find((each) => each.startsWith(`${name}=`)));
      if (address === undefined) return { kind: "not-a-member", detail: "unlisted" };
      return { kind: "wrong-address", address, otherAddress: addressIn(own) ?? own };
    },
  }),
  tellsOf("behind", {
    sample: "Learner c-25aa429b stalled at RaftAppliedIndex=0 for 1m15s",
    pattern: /^Learner (\S+) stalled at RaftAppliedIndex/,
    read: ([, peer]) => ({ peer, fades: true }),
  }),
  tellsOf("not-joined", {
    sample: "Unable to add member: etcdserver: too many learner members in cluster",
    words: ["too many learner", "duplicate node"],
    pattern: /(membership: )?(too many learner members in cluster|duplicate node name found)/,
    // Only the refusing members log the prefix `membership`. Their line is about another member.
    read: ([, isRefusal, detail]) => ({ detail, ...(isRefusal && { peer: "" }) }),
  }),
  tellsOf("corrupt", {
    // The Go runtime prints these panics of bbolt, etcd's database library.
    sample: "panic: invalid page type: 0: 4",
    words: ["panic: invalid", "panic: page", "panic: assert"],
    pattern:
      /^panic: (?:invalid (?:page type|freelist page)|page \d+ already|assertion failed: Page)/,
  }),
  tellsOf("crash", {
    sample: "C | etcdmain: cannot access data directory: permission denied",
    words: LAST_WORDS,
    pattern: anyOf(LAST_WORDS),
    read: ([whole = "", words = ""]) =>
      // Any program may fail to bind, so assume that it is fatal only on etcd's own ports.
      words.startsWith("bind") && !/listen tcp \S+:23(?:79|80):/.test(whole)
        ? { kind: "crash", detail: whole }
        : { kind: "crash", detail: whole.replace(/^discovery failed: /, ""), isFatal: true },
  }),
  tellsOf("not-joined", {
    sample: "Error: bad member ID arg (strconv.ParseUint), expecting ID in Hex",
    words: NOT_ADDED,
    pattern: anyOf(NOT_ADDED),
    read: ([, detail]) => ({ detail, needsNoLeader: true }),
  }),
  tellsOf("corrupt", {
    sample: `C | raft: ${A} state.commit 900 is out of range [100, 812]`,
    words: ["state.commit"],
    pattern: /state\.commit \d+ is out of range/,
    read: () => ({ isFatal: true }),
  }),
  tellsOf("quota", {
    // A member mentions an alarm that was raised earlier only when its health is checked.
    sample: zap("serving /health false due to an alarm", { alarm: "alarm:NOSPACE" }),
    words: [
      "due to an alarm",
      "error due to",
      "Alarm on etcd",
      "Alarms on etcd",
      "on etcd cluster",
    ],
    pattern: /\/health (?:error|false) due to|Alarms? on etcd [sm]e|^Errors present on etcd/,
    read([whole = ""], valueOf) {
      const alarm = /NOSPACE|CORRUPT/.exec(`${whole} ${valueOf("alarm")}`)?.[0];
      if (alarm === "NOSPACE") return { kind: "quota", basis: "inferred" };
      return alarm ? { kind: "corrupt", detail: "alarm", peer: "" } : [];
    },
  }),
  tellsOf("removed", {
    sample: zap("server error", {
      error: "the member has been permanently removed from the cluster",
    }),
    pattern: /has been permanently removed from the cluster|data-dir used by this member must be/,
  }),
  tellsOf("lost-data", {
    sample: `C | etcdmain: member ${B} has already been bootstrapped`,
    words: ["tocommit", "been bootstrapped"],
    pattern: /tocommit\(\d+\) is out of range|member (\w+) has already been bootstrapped/,
    // A new member that was started with the wrong settings logs these too.
    read: ([, writer]) => ({ basis: "inferred", writer }),
  }),
  tellsOf("not-a-member", {
    sample: "C | etcdmain: error validating peerURLs {ClusterID:ef37}: member count is unequal",
    pattern: /error validating peerURLs.*member count is unequal/,
    read: () => ({ detail: "count", basis: "inferred" }),
  }),
  tellsOf("wrong-address", {
    sample:
      "C | etcdmain: --initial-cluster has c=http://10.0.0.3:2380 but missing from " +
      "--initial-advertise-peer-urls=http://10.0.0.9:2380",
    pattern:
      /validating peerURLs|has (\S+) but missing from --initial-(cluster|advertise)\S*?=(\S+)/,
    read([, first, lacking, second]) {
      const [listed, own] = lacking === "cluster" ? [second, first] : [first, second];
      return { address: addressIn(listed), otherAddress: addressIn(own) };
    },
  }),
  tellsOf("not-joined", {
    sample:
      "C | etcdmain: cannot fetch cluster info from peer urls: could not retrieve cluster " +
      "information from the given urls",
    pattern: /cannot fetch cluster info from peer urls/,
    read: () => ({ detail: "cannot fetch cluster info from peer urls" }),
  }),
  tellsOf("corrupt", {
    sample: zap(
      "failed to read WAL, cannot be repaired",
      { error: "walpb: crc mismatch" },
      "fatal",
    ),
    words: DAMAGED,
    pattern: anyOf(DAMAGED),
    read: ([whole = ""]) => ({ kind: whole.includes("no space left") ? "disk-full" : "corrupt" }),
  }),
  tellsOf("corrupt", {
    sample: zap("discovery failed", { error: `${B} found data inconsistency with peers` }, "fatal"),
    pattern: /found data inconsistency with peers/,
    read: () => ({ detail: "differs" }),
  }),
  tellsOf("corrupt", {
    sample: zap("found different hash values from remote peer"),
    words: ["different hash", "hash mismatch", "failed compaction hash"],
    pattern:
      /^(?:found different hash|(?:found|Detected compaction) hash mis|failed compaction hash)/,
    read: () => ({ detail: "differs", peer: "", basis: "hinted" }),
  }),
  tellsOf("quota", {
    sample: `W | etcdserver: alarm NOSPACE raised by peer ${A}`,
    words: ["alarm"],
    pattern: /^alarm (?:(\w+) )?(raised|disarmed)(?: by peer (\w+)|.* alarm:(\w+))?/,
    read([, raised, change, by, disarmed], valueOf) {
      const over = change === "disarmed" && { isOver: true as const };
      const alarm = raised ?? disarmed ?? valueOf("alarm");
      if (alarm === "NOSPACE") return { kind: "quota", ...over };
      // Ignore an unknown alarm, whose name may have been cut off.
      if (alarm !== "CORRUPT") return [];
      // etcd 3.4 raises this alarm for member 0, which doesn't say who is corrupt.
      const peer = (by ?? valueOf("from"))?.replace(/^0$/, "");
      return { kind: "corrupt", detail: "alarm", peer, lastsUntilRestart: true, ...over };
    },
  }),
  tellsOf("quota", {
    // From 3.6 on no line says that the alarm was cleared.
    sample: zap("message exceeded backend quota; raising alarm"),
    words: ["backend quota", "er: no space", "space exceeded"],
    pattern: /exceeded backend quota|etcdserver: no space$|database space exceeded/,
    read: () => ({ basis: "inferred" }),
  }),
  tellsOf("behind", {
    sample: zap("receiving database snapshot", {}, "info"),
    words: ["database snapshot", "applied snapshot", "applying incoming"],
    pattern:
      /^(?:receiving database snapshot|(applied snapshot|finished applying incoming snapshot))/,
    read: ([, done]) => ({ detail: "snapshot", ...(done && { isOver: true }) }),
  }),
  tellsOf("behind", {
    sample: `I | rafthttp: start to send database snapshot [index: 7008, to ${B}]...`,
    pattern: /^(sen\w+ |\w+ to send |)database snapshot(?! to)(?: \[.* (\w+)\] ?(sent|failed)?)?/,
    read([, verb = "", to, result = ""], valueOf) {
      const peer = to ?? valueOf("remote-peer-id");
      const how = `${verb}${result}`;
      if (peer === undefined) return [];
      if (how.startsWith("failed")) return { kind: "behind", peer, detail: "failing", fades: true };
      return { peer, detail: "snapshot", ...(how.startsWith("sent") && { isOver: true }) };
    },
  }),
];

const CONNECTIONS: readonly SignPattern[] = [
  tellsOf("unreachable", {
    // A new member logs this when it can't fetch the member list from a peer.
    sample: "W | etcdserver: could not get cluster response from http://b:2380: EOF",
    pattern: /^(?:failed to|could not) get cluster response(?: from (\S+): )?/,
    read([whole = "", url], valueOf) {
      const address = addressIn(url ?? valueOf("address"));
      return { ...failedConnection(address, whole), address, needsNoLeader: true };
    },
  }),
  tellsOf("other-cluster", {
    sample: zap("request cluster ID mismatch", { "remote-peer-server-name": B }),
    pattern: /^(?:streaming )?request .*cluster ID mismatch(?:: \w+\[(\w+)\])?/,
    read: ([whole = "", peer], valueOf) => ({
      peer: peer ?? valueOf("remote-peer-id", "remote-peer-server-name"),
      detail: clusterIdsIn(valueOf),
      // etcd sends requests only to peers in its member list.
      ...(whole.startsWith("request sent") && { isMember: true }),
    }),
  }),
  tellsOf("wrong-address", {
    sample: `E | rafthttp: streaming request ignored (ID mismatch got ${B} want ${A})`,
    pattern:
      /^(?:ignored streaming request;|streaming request ignored) \(?ID mismatch(?: got (\w+))?/,
    read: ([, peer], valueOf) => ({
      detail: "taken",
      peer: peer ?? valueOf("remote-peer-id-header"),
    }),
  }),
  tellsOf("unreachable", {
    sample: `W | rafthttp: health check for peer ${B} could not connect: EOF`,
    words: ["prober d", "health check"],
    pattern: /^(?:prober detected unhealthy status|health check for peer (\w+) could not connect)/,
    read: ([whole = "", peer], valueOf) => ({
      ...failedConnection(peer ?? valueOf("remote-peer-id"), whole),
      isMember: true,
      lags: true,
    }),
  }),
  tellsOf("unreachable", {
    // This is how etcd 2 words a failed health probe.
    sample: `W | rafthttp: the connection to peer ${B} is unhealthy`,
    pattern: /^the connection to peer (\w+) is unhealthy/,
    read: ([, peer]) => ({ peer, isMember: true, lags: true }),
  }),
  tellsOf("unreachable", {
    sample: zap("failed to reach the peer URL", { "remote-member-id": B }),
    pattern: /^failed to reach the peer ?URL(?:\S* of member (\w+))?/,
    read: ([whole = "", peer], valueOf) => ({
      ...failedConnection(peer ?? valueOf("remote-member-id"), whole),
      isMember: true,
    }),
  }),
  tellsOf("certificate", {
    sample: zap("rejected connection on peer endpoint", {
      "remote-addr": "10.0.0.3:51884",
      error: "x509: certificate signed by unknown authority",
    }),
    pattern: /^rejected connection(?! on client)( on peer)?(?: from ["“](\S+)["”])?.*(?:x509|tls):/,
    read([whole = "", isPeer, from], valueOf) {
      const sign = failedConnection(from ?? valueOf("remote-addr"), whole);
      // Older versions log this for clients too, but they check certificate names only for peers.
      if (sign.kind !== "certificate") return [];
      const isOfPeer = isPeer !== undefined || sign.detail === "name";
      // Anybody can connect to the peer port, such as a health probe.
      if (isOfPeer) return sign.detail === "name" ? sign : { ...sign, needsMember: true };
      // A connection from loopback is usually etcd's own gateway, or a health check.
      const isLocal = sign.peer?.startsWith("127.") === true;
      return { ...sign, basis: isLocal ? "supporting" : "hinted" };
    },
  }),
  tellsOf("not-a-member", {
    sample: `E | rafthttp: failed to find member ${B} in cluster ef37ad9dc622a7c4`,
    words: ["failed to find", "to find sender"],
    pattern: /^fail(?:ed)? to find (?:(?:remote peer|member (\w+)) in cluster|sender (\w+))/,
    read: ([, peer, sender], valueOf) => ({
      peer: peer ?? sender ?? valueOf("remote-peer-id-from"),
      // The writer may just be behind, and not have applied the peer's addition yet.
      detail: "or behind",
      basis: "inferred",
    }),
  }),
  tellsOf("removed", {
    sample: `W | rafthttp: rejected the stream from peer ${B} since it was removed`,
    words: ["it was removed", "from removed m"],
    pattern: /^rejected .*?(?:(?:peer (\w+) since|because) it was removed|message from removed)/,
    read: ([, peer], valueOf) => ({
      peer: peer ?? valueOf("remote-peer-id-from", "removed-member-id"),
    }),
  }),
  tellsOf("slow-network", {
    sample:
      `W | rafthttp: dropped internal raft message to ${B} since sending buffer is full ` +
      `(overloaded network)`,
    pattern:
      /^dropped (?:internal )?\w+ message (?:to (\w+) )?since (?:\S+ )?sending buffer is full/,
    read([, to], valueOf) {
      if (valueOf("remote-peer-active") === "false") return [];
      const peer = to ?? valueOf("remote-peer-id");
      // A line that has lost its fields is only a hint: the peer may simply be disconnected.
      const bare = peer === undefined && ({ detail: "dropped", basis: "hinted" } as const);
      return { peer, basis: "inferred", ...bare };
    },
  }),
];

const ELECTIONS: readonly SignPattern[] = [
  tellsOf("unreachable", {
    sample:
      `INFO: ${A} [term: 4] received a MsgAppResp message with higher term ` +
      `from ${B} [term: 5]`,
    words: ["Resp message with"],
    pattern: /^(\w+) \[.*\] received a Msg(?:App|Heartbeat)Resp .* higher term from (\w+)/,
    read: ([, writer, peer]) => ({ writer, peer, detail: "higher term", basis: "hinted" }),
  }),
  tellsOf("no-majority", {
    sample: `INFO: ${A} [logterm: 4100, index: 880123] sent MsgVote request to ${B} at term 5201`,
    pattern: /^(\w+) \[logterm: (\d+), .* sent Msg(?:Pre)?Vote request to (\w+) at term (\d+)/,
    read: ([, writer, last, peer, term]) => ({
      writer,
      peer,
      isOwn: true,
      isMember: true,
      basis: "supporting",
      amount: Number(term) - Number(last),
    }),
  }),
  tellsOf("no-majority", {
    sample: "E | etcdserver: publish error: etcdserver: request timed out",
    words: ["to publish", "publish error"],
    pattern: /^(?:failed to publish local member|publish error).*(?:timed out|deadline exceeded)/,
    read: () => ({ detail: "stalls", basis: "inferred" }),
  }),
  tellsOf("no-majority", {
    sample: zap("serving /health false; no leader"),
    words: ["; no leader", "no leader at"],
    pattern: /health (?:false|error); no leader|^(\w+) no leader at term/,
    read: ([, writer]) => ({ writer, basis: "hinted" }),
  }),
  tellsOf("slow-disk", {
    sample: "W | etcdserver: apply entries took too long [12.2s for 1 entries]",
    words: ["too long [#s"],
    pattern: /^apply entries took too long \[[\d.]+s /,
    read: () => ({ detail: "any", basis: "symptom" }),
  }),
  tellsOf("slow-disk", {
    sample: zap("waiting for ReadIndex response took too long, retrying"),
    words: ["ReadIndex response", "for read index", 'took":"#s', 'took": "#s', "long (#s"],
    pattern: /waiting for (?:ReadIndex|read index) resp|^(?:(apply)|read-only .*) .*took too long/,
    read: ([, isAny], valueOf) =>
      isAny && !valueOf("prefix")?.startsWith("read-only")
        ? []
        : { detail: "read", basis: "symptom" },
  }),
  tellsOf("forced-cluster", {
    sample: zap("forcing restart member", {}, "info"),
    pattern: /^forcing restart/,
  }),
  tellsOf("restored", {
    // Every start with existing data logs this. It means a restore only if the terms start over.
    sample: zap("restarting local member", { "commit-index": 3 }, "info"),
    pattern: /^restarting (?:local )?member/,
    read: () => ({ basis: "supporting" }),
  }),
];

const firstUrl = (urls: string | undefined): string | undefined => urls?.split(",")[0];

const SETTINGS: readonly SignPattern[] = [
  tellsOf("settings", {
    sample: zap("starting an etcd server", { "data-dir": "/var/lib/etcd" }, "info"),
    words: ["an etcd server", "data dir =", "client URLs ="],
    pattern: /^(?:starting an etcd server|data dir = (.+)|advertise client URLs = (.+))$/,
    read: ([, folder, urls], valueOf) => [
      ...setting("dataDir", folder ?? valueOf("data-dir")),
      ...setting("clientUrl", firstUrl(urls ?? valueOf("advertise-client-urls"))),
      ...setting("peerAddress", addressIn(valueOf("initial-advertise-peer-urls"))),
      ...setting("peerUrl", firstUrl(valueOf("initial-advertise-peer-urls"))),
      ...setting("listenAddress", addressIn(valueOf("listen-peer-urls"))),
    ],
  }),
  tellsOf("settings", {
    sample: "I | embed: peerTLS: cert = /etc/etcd/peer.crt, key = /etc/etcd/peer.key",
    words: ["peerTLS", "peer TLS"],
    pattern: /^(?:starting with peer TLS|peerTLS: )/,
    read: ([whole = ""], valueOf) =>
      setting("peerCertificate", /cert = ([^,]+),/.exec(valueOf("tls-info") ?? whole)?.[1]),
  }),
  tellsOf("added", {
    sample: `I | etcdserver/membership: added member ${B} [http://10.0.0.3:2380] to cluster ef37`,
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
  }),
];

/** The lines in which etcd, k3s, PD or Swarm reports why it can't start or join. */
const STARTING: readonly SignPattern[] = [
  tellsOf("not-joined", {
    sample: "failed to join the cluster: failed to start etcd: listen tcp :2380",
    pattern: /^failed to join .*failed to start etcd: (?!.*o space left)(.+)/,
    read: ([, detail]) => ({ detail, needsNoLeader: true }),
  }),
  tellsOf("crash", {
    sample: zap("failed to verify flags", { error: "expected IP in URL for binding" }),
    words: ["verify flags", "verifying flags", "to start etcd", "UNSUPPORTED_ARCH=", "ARCH set"],
    pattern: new RegExp(
      "^(?!.*o space left)(?:error verifying flags|failed to (?:verify flags|start etcd): |" +
        "(?:etcd on unsupported platform|running etcd on unsupported architecture) without)",
    ),
    read: ([whole = ""]) => ({ ...lastWords(whole), isFatal: true }),
  }),
  tellsOf("crash", {
    // Only a start that has failed logs this. In version 2.0 the error follows without a level.
    sample: "etcd: stopping listening for peers on http://10.0.0.1:2380",
    pattern: /^(?:etcd: )?stopping listening for (?:peers|client requests) on /,
    read: () => ({ detail: "at start", isFatal: true, needsDowntime: true, basis: "symptom" }),
  }),
  tellsOf("crash", {
    // Quote only up to "newer than datastore", because the rest advises deleting files.
    sample: 'level=fatal msg="/a/passwd newer than datastore. Remove the file(s)"',
    words: ["than datastore", "preparing server:", "temporary etcd"],
    pattern: new RegExp(
      "^(?!.*(?:o space left|value mismatch))(.* newer than datastore|" +
        "(?:.*(?:kubernetes|Error): preparing server|.*reconcile with temporary etcd): .*)",
    ),
    read: ([, detail = ""]) => ({ ...lastWords(detail), isFatal: true }),
  }),
  tellsOf("not-joined", {
    sample: 'level=fatal msg="etcd cluster join failed: context deadline exceeded"',
    words: ["join failed: ", "value mismatch", "prospective new", "allowed to join"],
    pattern: new RegExp(
      "((?:etcd cluster|ETCD) join failed: .*|critical configuration value mismatch|" +
        "could not connect to prospective new cluster member.*|not allowed to join the cluster.*)",
    ),
    read: ([, detail]) => ({ detail, needsNoLeader: true }),
  }),
  tellsOf("not-joined", {
    // etcd logs this only before it has joined, when it resolves peer URLs to compare them.
    sample: zap("failed to resolve URL Host", { error: "lookup b: no such host" }),
    words: ["resolve URL Host", "resolving host", "not resolve host"],
    pattern: /^(?:failed to resolve URL Host|failed resolving host|could not resolve host \S+:\d)/,
    read: ([detail]) => ({ detail, needsNoLeader: true }),
  }),
  tellsOf("not-joined", {
    sample: 'E | etcdmain: member "a" has previously registered with discovery service token (a).',
    words: ["with discovery s", "token was already"],
    pattern:
      /(member .*has .*registered with discovery service(?: token)?|discovery token was al.*)/,
    read: ([, detail]) => ({ detail, needsNoLeader: true }),
  }),
  tellsOf("not-joined", {
    // These lines are only hints, because they also appear briefly during a healthy start.
    sample: "N | discovery: found 1 peer(s), waiting for 2 more",
    words: ["peer(s), wait", "discovery: error", "the file lock", "is flocked"],
    pattern:
      /(found \d+ peer\(s\), wait.*|discovery: error #.*|another etcd proc.*|db file is fl.*)/,
    read: ([, detail]) => ({ detail, basis: "hinted" }),
  }),
  tellsOf("not-joined", {
    // Blame no particular member, because either end may be the one that is joining.
    sample: `E | rafthttp: request sent was ignored by peer ${B} (server version incompatible)`,
    words: ["version incompat"],
    pattern: /^request .*?((?:server )?version incompatib\w+(?: \(.*)?)/,
    read: ([, detail]) => ({ peer: "", detail, basis: "hinted" }),
  }),
  tellsOf("not-joined", {
    sample: zap("rejecting member add request; not enough healthy members"),
    pattern: /^rejecting member add(?: request)?; ([^:]+)|^(not [\w ]+), rejecting member add/,
    read: ([, why, old]) => ({ peer: "", detail: why ?? old, basis: "hinted" }),
  }),
  tellsOf("other-cluster", {
    sample: "run server failed: Etcd cluster ID mismatch, expect 1, got 2",
    pattern: /Etcd cluster ID mismatch, expect/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("forced-cluster", {
    sample: "Managed etcd cluster membership has been reset",
    pattern: /^Managed etcd cluster membership has been reset/,
    read: () => ({ needsNoLeader: true }),
  }),
];

const LOG = String.raw`\[logterm: (\d+), index: (\d+)`;
/**
 * How the server reports its own failed requests. This rules out clients, which log the same
 * errors.
 */
const OWN_REQUEST =
  "(?:^failed to revoke|(?:QGET|Range) fail|http: (?:got )?unexpected|^got unexp)";

/** Patterns that count only in pasted excerpts. Full logs have better evidence. */
const SYMPTOMS: readonly SignPattern[] = [
  tellsOf("no-majority", {
    sample: zap("failed to revoke lease", { error: "etcdserver: no leader" }),
    words: ["er: no leader"],
    pattern: new RegExp(`${OWN_REQUEST}.*etcdserver: no leader`),
    read: () => ({ basis: "hinted" }),
  }),
  tellsOf("slow-disk", {
    sample: zap("failed to revoke lease", { error: "etcdserver: request timed out" }),
    words: ["to revoke", "QGET fail", "Range fails", "error: etcds", "error (etcds"],
    pattern: new RegExp(`${OWN_REQUEST}.*(?:timed out|deadline exceeded)`),
    read: () => ({ detail: "any", basis: "symptom" }),
  }),
  tellsOf("slow-disk", {
    sample: zap("request stats", { "time spent": "7.0s", "response type": "/etcdserverpb.KV/Txn" }),
    words: ['spent":"#s', 'spent": "#s'],
    pattern: /^request stats$/,
    // Count only key and lease requests. Locks, compactions and defragmentations are always slow.
    read: (_, valueOf) =>
      /pb\.(?:KV\/(?!Compact)|Lease)/.test(valueOf("response type") ?? "") &&
      /\ds$/.test(valueOf("time spent") ?? "")
        ? { detail: "any", basis: "symptom" }
        : [],
  }),
  tellsOf("unreachable", {
    sample:
      `INFO: ${A} [logterm: 4, index: 9, vote: 0] ignored MsgVote from ${B} ` +
      "[logterm: 4, index: 9] at term 4: lease is not expired (remaining ticks: 10)",
    pattern: /^(\w+) \[.*\] ignored \w+ from (\w+) .*lease is not expired/,
    read: ([, writer, peer]) => ({
      writer,
      peer,
      isMember: true,
      detail: "disrupts",
      basis: "hinted",
    }),
  }),
  tellsOf("behind", {
    sample:
      `INFO: ${A} [logterm: 4, index: 9, vote: 0] rejected MsgVote from ${B} ` +
      "[logterm: 4, index: 7] at term 5",
    words: ["] rejected "],
    pattern: new RegExp(String.raw`^(\w+) ${LOG}.*\] rejected \w*[vV]ote from (\w+) ${LOG}`),
    read([, writer, term, index, peer, itsTerm, itsIndex]) {
      const lead = Number(term) - Number(itsTerm) || Number(index) - Number(itsIndex);
      return lead > 0 ? { writer, peer, detail: "refused", basis: "symptom" } : [];
    },
  }),
  tellsOf("behind", {
    sample: `raft: ${A} received msgApp rejection(lastindex: 7) from ${B} for index 9`,
    pattern: /^(\w+) received msgApp rejection(?:\S* \S+)? from (\w+)/,
    read: ([, writer, peer]) => ({ writer, peer, fades: true, basis: "symptom" }),
  }),
  tellsOf("behind", {
    sample: zap("failed to save incoming database snapshot", { error: "i/o timeout" }),
    pattern: /^failed to save incoming database snapshot(?!.*o space left)/,
    read: () => ({ detail: "failing", fades: true, needsNoLeader: true }),
  }),
  tellsOf("behind", {
    sample: `raft: ${A} snapshot failed, resumed sending replication messages to ${B}`,
    pattern: /^(\w+) snapshot failed, resumed sending replication messages to (\w+)/,
    read: ([, writer, peer]) => ({
      writer,
      peer,
      isMember: true,
      isOfLeader: true,
      detail: "failing",
      fades: true,
      needsNoLeader: true,
    }),
  }),
  tellsOf("overloaded", {
    sample: zap("dropped Raft message since receiving buffer is full"),
    pattern: /^dropped .* since receiving buffer is full/,
    read: () => ({ detail: "drops", basis: "hinted" }),
  }),
  tellsOf("corrupt", {
    sample: zap("failed to apply request", { error: "etcdserver: corrupt cluster" }),
    words: ["corrupt cluster"],
    pattern: /^failed to apply request.*etcdserver: corrupt cluster/,
    read: () => ({ detail: "alarm", peer: "", needsNoLeader: true }),
  }),
  tellsOf("unreachable", {
    // This can be harmless: etcd drops all connections when it loads a member list from a snapshot.
    sample: `rafthttp: stopped peer ${B}`,
    words: ["stopped peer", "stopped remote peer"],
    pattern: /^stopped (?:remote )?peer(?: (\w+))?$/,
    read: ([, peer], valueOf) => ({
      peer: peer ?? valueOf("remote-peer-id"),
      detail: "closes",
      basis: "supporting",
      needsNoLeader: true,
    }),
  }),
  tellsOf("unreachable", {
    // By the time that etcd logs this, it has closed all peer connections itself.
    sample: "W | rafthttp: failed to process raft message (raft: stopped)",
    words: ["raft: stopped", "stopping serving peer"],
    pattern: /^failed to process [Rr]aft message.*raft: stopped|^stopping serving peer traffic/,
    read: () => ({ detail: "closes", basis: "supporting", needsNoLeader: true }),
  }),
  tellsOf("unreachable", {
    // Docker Swarm logs this line.
    sample: "error sending message to peer: dial tcp 10.0.0.3:2377: i/o timeout",
    pattern: /^error (?:sending|streaming) message to peer.*dial tcp/,
    read: ([whole = ""]) => ({ ...failedConnection(undefined, whole), needsNoLeader: true }),
  }),
  tellsOf("no-majority", {
    sample: "Error response from daemon: The swarm does not have a leader.",
    // Exclude lines from a worker's agent, which only repeats a manager's answer.
    pattern: /^(?!.*agent).*The swarm does not have a leader/,
    read: () => ({ basis: "hinted" }),
  }),
];

export const ETCD_SIGNS: readonly SignPattern[] = [
  ...CONNECTIONS,
  ...STORAGE,
  ...ELECTIONS,
  ...SETTINGS,
  ...STARTING,
  ...SYMPTOMS,
].map(withWriter((_, valueOf) => valueOf("local-member-id")));
