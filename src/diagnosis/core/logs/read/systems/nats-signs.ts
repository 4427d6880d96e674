/** Patterns for the lines in which nats-server reports a problem. */
import { readDuration } from "../log-time.ts";
import { type SignPattern, failedConnection, setting, tellsOf } from "../sign.ts";

/** The Raft group of JetStream's metadata. */
export const META = "_meta_";
/** The prefix of a line about a route, `10.0.0.2:6222 - rid:8 - `. Newer servers add details. */
export const ROUTE = String.raw`^(\S+:\d+) - rid:\d+ - (?:.* - )?`;
/** The line about a closed route. Newer servers append the remote server's name. */
export const CLOSED_ROUTE = new RegExp(
  String.raw`${ROUTE}Router connection closed: (Client Closed|Read Error|Stale|Write)` +
    String.raw`(?:.* Remote: (\S+)$)?`,
);

export const NATS_SIGNS: readonly SignPattern[] = [
  tellsOf("unreachable", {
    // Blame the address rather than the name. A new route is logged without the name, so a problem
    // under that name would never end.
    sample: "[INF] 10.0.0.2:6222 - rid:8 - Router connection closed: Read Error - Remote: b",
    words: [" - Remote: "],
    pattern: CLOSED_ROUTE,
    read: ([whole = "", address, , name]) => [
      failedConnection(address, whole),
      ...(name ? [{ ...failedConnection(name, whole), basis: "supporting" } as const] : []),
    ],
  }),
  tellsOf("not-joined", {
    sample: "[ERR] 10.0.0.2:6222 - rid:8 - Route Error 'Authorization Violation'",
    words: ["Route Error 'A"],
    pattern: /^(?:(\S+:\d+) - )?.*(Route Error 'Authorization Violation')/,
    read: ([, peer, detail]) => ({ detail, peer, address: peer, isOwn: true }),
  }),
  tellsOf("not-joined", {
    sample: '[ERR] 10.0.0.2:6222 - rid:8 - Remote server has a duplicate name: "a"',
    words: ["a duplicate name"],
    pattern: /(Remote server has a duplicate name.*)/,
    // Blame no particular server, because either of the two may have the wrong name.
    read: ([, detail]) => ({ detail, peer: "", needsNoLeader: true }),
  }),
  tellsOf("behind", {
    // These warnings are normal for a while after a start.
    sample: `[WRN] Healthcheck failed: "JetStream stream 'a > S' is not current"`,
    words: ["is not current", "Falling behind in", "' stalled"],
    pattern: /JetStream .*is not current|Falling behind in health|^Catchup for stream .* stalled/,
    read: () => ({ basis: "inferred", needsNoLeader: true, fades: true }),
  }),
  tellsOf("behind", {
    sample: "[ERR] RAFT [yrzKKRBu - _meta_] Error sending snapshot to follower [a]: EOF",
    pattern: /^RAFT \[.*\] Error sending snapshot to follower \[(\w+)\]/,
    read: ([, id]) => ({ peer: `peer:${id}`, detail: "failing", basis: "inferred", fades: true }),
  }),
  tellsOf("overloaded", {
    sample: '[WRN] Internal subscription on "$JS.API.INFO" took too long: 3.5s',
    words: ["Internal subscription", "Readloop proc"],
    pattern: /(?:^Internal subscription on .* took too long|Readloop processing time): (\S+)$/,
    read: ([whole = "", time]) => ({
      forMs: readDuration(time),
      basis: "inferred",
      // On a client's connection this is only a symptom, as slow consumers also delay a publisher.
      ...(/ - (?!rid)\w+id:\d/.test(whole) && { basis: "symptom" }),
    }),
  }),
  tellsOf("overloaded", {
    sample: "[WRN] JetStream API queue limit reached, dropping 10000 requests",
    words: ["reached, dropping"],
    pattern: /^JetStream .*limit reached, dropping \d+ requests/,
    read: () => ({ detail: "drops", fades: true }),
  }),
  tellsOf("overloaded", {
    sample: "[WRN] RAFT [yrzKKRBu - _meta_] 20000 append entries pending",
    words: ["entries pending", "falling behind"],
    pattern: /^RAFT \[.*\] (?:\d+ append entries pending|(?:Leader|Quorum paused,) falling behind)/,
    read: () => ({ basis: "inferred" }),
  }),
  tellsOf("unreachable", {
    sample:
      '[ERR] Error trying to connect to route (attempt 1): lookup for host "n3.nats": ' +
      "lookup n3.nats on 10.96.0.10:53: no such host",
    pattern: /^Error trying to connect to route.* lookup for host "([^"]+)"/,
    read: ([whole = "", host]) => ({ ...failedConnection(host, whole), address: host }),
  }),
  tellsOf("certificate", {
    sample:
      "[ERR] 10.0.0.3:6222 - rid:8 - TLS route handshake error: x509: certificate signed by " +
      "unknown authority",
    pattern: new RegExp(`${ROUTE}TLS route handshake error`),
    read([whole = "", peer]) {
      const sign = failedConnection(peer, whole);
      return sign.kind === "certificate" ? sign : [];
    },
  }),
  tellsOf("other-cluster", {
    sample:
      '[ERR] 10.0.0.3:6222 - rid:8 - Rejecting connection, cluster name "b" does not match "a"',
    words: ["cluster name"],
    pattern: /^(?:(\S+:\d+) - .*)?Rejecting connection, cluster name/,
    read: ([, peer]) => ({ peer }),
  }),
  tellsOf("slow-network", {
    sample:
      "[INF] 10.0.0.3:6222 - rid:8 - Slow Consumer Detected: WriteDeadline of 10s exceeded " +
      "with 2 chunks of 4096 total bytes.",
    pattern: new RegExp(`${ROUTE}Slow Consumer (?:Detected|State)`),
    read: ([, peer]) => ({ peer, basis: "inferred" }),
  }),
  tellsOf("no-majority", {
    sample: "[INF] JetStream cluster no metadata leader",
    words: ["meta leader", "metadata leader", "for routing to"],
    pattern: /cluster no metadata leader|not established contact with a meta|^Waiting for routing/,
    read: () => ({ group: META, basis: "inferred" }),
  }),
  tellsOf("removed", {
    sample: "[ERR] JetStream being DISABLED, our server was removed from the cluster",
    pattern: /our server was removed from the cluster/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("crash", {
    // Any write error disables JetStream, so this line alone doesn't prove that the disk is full.
    sample: "[ERR] JetStream out of File resources, will be DISABLED",
    pattern: /^JetStream out of .*DISABLED|^File system permission denied.*/,
    read: ([detail]) => [
      { kind: "crash", detail, lastsUntilRestart: true },
      { kind: "disk-full", lastsUntilRestart: true, basis: "supporting" },
    ],
  }),
  tellsOf("corrupt", {
    sample: "[ERR] RAFT [yrzKKRBu - _meta_] Critical write error: malformed or corrupt message",
    words: ["orrupt"],
    pattern: /^RAFT \[.*(?:Critical write error: .*corrupt|(Corrupt WAL|Snapshot corrupt))/,
    // The server tries to repair a corrupt WAL or snapshot from the leader, so that may pass.
    read: ([, mends]) => (mends ? { fades: true } : { lastsUntilRestart: true }),
  }),
  tellsOf("crash", {
    // Outside the metadata group, this error may stop only one stream's Raft.
    sample: "[ERR] RAFT [yrzKKRBu - _meta_] Critical write error: input/output error",
    words: ["Critical write"],
    pattern: /^RAFT \[\S+ - (\S+)\] (Critical write error: (?!.*no space left).*)/,
    read: ([, group, detail]) => ({
      detail,
      lastsUntilRestart: true,
      ...(group !== META && { needsNoLeader: true }),
    }),
  }),
  tellsOf("lost-data", {
    sample:
      "[ERR] RAFT [yrzKKRBu - _meta_] Resource not found: open /data/tav.idx: no such file " +
      "or directory",
    words: ["Resource not found", "Error writing"],
    pattern: /^RAFT \[.*(?:Resource not found:|Error writing .* file for) .*no such file or dir/,
    read: () => ({ detail: "running", basis: "inferred" }),
  }),
  tellsOf("quota", {
    sample: '[WRN] JetStream resource limits exceeded for account: "$G"',
    pattern: /^JetStream (?:\w+ )*limits exceeded for (?:account: "|')([^"']*)/,
    read: ([, sender]) => ({ detail: "account", sender, fades: true }),
  }),
  tellsOf("quota", {
    sample: "[WRN] JetStream resource limits exceeded for server",
    words: ["limits exceeded", ", no resources", "server resources"],
    pattern: /^JetStream (?:\w+ )?resource limits exceeded|^RAFT \[.*, no resources$|', server res/,
    read: () => ({ detail: "server", fades: true }),
  }),
  tellsOf("settings", {
    sample: "[INF] Starting http monitor on 10.0.0.1:8222",
    words: ["monitor on", "Store Directory"],
    pattern: /^ *(?:Starting (https?) monitor on (\S+)|Store Directory: +"?([^"]+))/,
    read: ([, scheme, address, folder]) => [
      ...setting(
        "clientUrl",
        address?.startsWith("0.0.0.0") === false ? `${scheme}://${address}` : undefined,
      ),
      ...setting("dataDir", folder),
    ],
  }),
  tellsOf("behind", {
    sample: "[WRN] RAFT [yrzKKRBu - _meta_] Expected first catchup entry to be a snap",
    pattern:
      /^RAFT \[.*\] Expected first catchup entry|^Catchup for stream .* errored(?!.*o space)/,
    read: () => ({ basis: "inferred", needsNoLeader: true, fades: true }),
  }),
  tellsOf("corrupt", {
    sample: '[WRN]   Stream metafile "/data/meta.inf": checksums do not match',
    pattern: /Stream metafile .* checksums do not match/,
    read: () => ({ basis: "hinted" }),
  }),
  tellsOf("crash", {
    sample: "nats-server: jetstream cluster requires `server_name` to be set",
    words: ["cluster requires"],
    pattern: /(jetstream cluster requires `.*)/,
    read: ([, detail]) => ({ detail, isFatal: true }),
  }),
];
