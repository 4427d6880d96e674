/** Patterns for the lines in which ovsdb-server reports a problem. */
import { type SignPattern, failedConnection, tellsOf } from "../sign.ts";

const ANY_ADDRESS = String.raw`((?:tcp|ssl):\S+)`;
/** A peer's address. Only clients, such as ovn-northd, connect to the ports 6640 to 6642. */
export const ADDRESS = `${ANY_ADDRESS}(?<!:664[0-2])`;
/** The warning about a slow pass of the main loop. Captures the elapsed time and the CPU times. */
export const POLL = /^Unreasonably long (\d+)ms poll interval(?: \((\d+)ms user, (\d+)ms sys)?/;

export function wasBusy([, forMs, userMs, systemMs]: readonly string[]): boolean {
  return 2 * (Number(userMs) + Number(systemMs)) > Number(forMs);
}

export const OVSDB_SIGNS: readonly SignPattern[] = [
  tellsOf("removed", {
    sample: "nb.db: record 7 shows that the server left the cluster",
    pattern: /record \d+ .*server (?:has )?left the cluster|server does not belong to cluster/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("overloaded", {
    sample: "Unreasonably long 4200ms poll interval (4100ms user, 20ms system)",
    words: ["poll interval ("],
    pattern: POLL,
    read: (found) => (wasBusy(found) ? { forMs: Number(found[1]) } : []),
  }),
  tellsOf("not-joined", {
    sample: "adding c3c3 (c3c3 at tcp:c:6644) to cluster ef37 failed (timeout)",
    words: [") to cluster "],
    // Match only these two reasons: a repeated request, or one to a follower, fails harmlessly.
    pattern: /^adding (\w+) \(.*\) to cluster \w+ (?:succeeded|failed \((timeout|lost l.*)\))/,
    read: ([, peer, why]) => ({
      peer,
      ...(why === undefined ? { isOver: true } : { detail: `adding it failed (${why})` }),
    }),
  }),
  tellsOf("not-joined", {
    // This line comes from a client's log, and `peer` is the server.
    sample: "tcp:c:6641: clustered database server is disconnected from cluster",
    words: ["disconnected from cluster"],
    pattern: new RegExp(
      `^${ANY_ADDRESS}: clustered database (server is disconnected from cluster)`,
    ),
    read: ([, peer, detail]) => ({ peer, detail, needsNoLeader: true }),
  }),
  tellsOf("certificate", {
    sample: "SSL_connect: error:0A000086:SSL routines::certificate verify failed",
    words: ["SSL_connect: ", "SSL_accept: "],
    pattern:
      /^SSL_(connect|accept): .*?(?:(alert) .*(?:certificate|unknown ca)|certificate verify)/,
    // An alert means that the other side rejected the writer's certificate. A failed `accept` is
    // weaker evidence, because the other side may be a client.
    read: ([whole = "", side, alert]) => ({
      detail: failedConnection("", `x509: ${whole}`).detail,
      ...(alert === undefined && { peer: "" }),
      ...(side === "accept" && { basis: "inferred", needsNoLeader: true }),
    }),
  }),
  tellsOf("wrong-address", {
    sample: "ptcp:6644:10.0.0.9: listen failed (Cannot assign requested address)",
    words: ["listen failed ("],
    pattern: /: listen failed \((?:Cannot assign|(Address (?:already )?in use))/,
    read: ([, inUse]) => ({ detail: inUse ? "in use" : "foreign", basis: "inferred" }),
  }),
  tellsOf("wrong-address", {
    sample: "tcp:c:6644: ignoring message with unexpected server ID d4d4 (expected c3c3)",
    pattern: /with unexpected server ID \w+ \(expected (\w+)/,
    read: ([, peer]) => ({ detail: "answers", peer }),
  }),
  tellsOf("corrupt", {
    sample:
      "ovsdb-server: ovsdb error: error reading record 7 from OVN_Northbound log: record 7 " +
      "advances commit index to 9 but last log index is 8",
    words: ["record # from", "record # att", "SHA-1 hash", "parse error at"],
    pattern: /record \d+ (?:from \S+ log|attempts to truncate)|have SHA-1 hash|db: parse error at/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("other-cluster", {
    sample: "Parsing raft hello_request RPC failed: wrong cluster 7c1d (expected ef37)",
    pattern: /RPC failed: wrong cluster \w+ \(expected/,
    read: () => ({ peer: "" }),
  }),
  tellsOf("crash", {
    sample: "OVN_Southbound: entering failure mode due to I/O error (write failed)",
    pattern: /entering failure mode due to I\/O error(?!.*o space left).*/,
    read: ([detail]) => ({ detail, lastsUntilRestart: true }),
  }),
  tellsOf("unreachable", {
    sample: "tcp:10.0.0.3:6644: connection attempt failed (Connection refused)",
    pattern: new RegExp(`^${ADDRESS}: connection attempt`),
    read: ([whole = "", peer]) => ({ ...failedConnection(peer, whole), address: peer?.slice(4) }),
  }),
  tellsOf("wrong-address", {
    sample:
      "Parsing raft vote_request RPC failed: misrouted message (addressed to c3c3 but we're d4d4)",
    pattern: /misrouted message \(addressed to (\w+) but we're (\w+)\)/,
    read: ([whole = "", peer, writer]) => {
      // OVSDB calls a server by the first four digits of its id.
      const sender = /"from":"([0-9a-f]{4})/.exec(whole)?.[1];
      return { detail: "taken", peer, writer, sender };
    },
  }),
  tellsOf("behind", {
    sample: "rejecting append_request because previous entry 5,99 not in local log",
    pattern: /^rejecting append_request because previous entry \S+ not in local log/,
    read: () => ({ fades: true, basis: "symptom" }),
  }),
  tellsOf("corrupt", {
    sample: "ovsdb-server: ovsdb error: /etc/ovn/nb.db: cannot identify file type",
    words: ["identify file type", "not valid JSON", "unexpected file f"],
    pattern: /ovsdb.*(?:cannot identify file type|offset \d+ are not valid JSON|ted file format)/,
    read: () => ({ lastsUntilRestart: true, needsNoLeader: true }),
  }),
];
