/** The lines in which etcd, or k3s, PD or Swarm around it, tells why it doesn't start or join. */
import { type TellingLine, lastWords } from "../../signs/sign.ts";
import { B, zap } from "./etcd-storage-signs.ts";

export const STARTING: readonly TellingLine[] = [
  {
    sample: ["not-joined", "failed to join the cluster: failed to start etcd: listen tcp :2380"],
    words: ["to start etcd"],
    pattern: /^failed to join .*failed to start etcd: (?!.*o space left)(.+)/,
    read: ([, detail]) => ({ kind: "not-joined", detail, needsNoLeader: true }),
  },
  {
    sample: ["crash", zap("failed to verify flags", { error: "expected IP in URL for binding" })],
    words: ["verify flags", "verifying flags", "to start etcd", "UNSUPPORTED_ARCH=", "ARCH set"],
    pattern: new RegExp(
      "^(?!.*o space left)(?:error verifying flags|failed to (?:verify flags|start etcd): |" +
        "(?:etcd on unsupported platform|running etcd on unsupported architecture) without)",
    ),
    read: ([whole = ""]) => ({ ...lastWords(whole), isFatal: true }),
  },
  {
    // Only a start that has failed logs this. In version 2.0 the error follows without a level.
    sample: ["crash", "etcd: stopping listening for peers on http://10.0.0.1:2380"],
    words: ["stopping listening"],
    pattern: /^(?:etcd: )?stopping listening for (?:peers|client requests) on /,
    read: () => ({
      kind: "crash",
      detail: "at start",
      isFatal: true,
      needsDowntime: true,
      basis: "symptom",
    }),
  },
  {
    // What follows advises deleting files.
    sample: ["crash", 'level=fatal msg="/a/passwd newer than datastore. Remove the file(s)"'],
    words: ["than datastore", "preparing server:", "temporary etcd"],
    pattern: new RegExp(
      "^(?!.*(?:o space left|value mismatch))(.* newer than datastore|" +
        "(?:.*(?:kubernetes|Error): preparing server|.*reconcile with temporary etcd): .*)",
    ),
    read: ([, detail = ""]) => ({ ...lastWords(detail), isFatal: true }),
  },
  {
    sample: ["not-joined", 'level=fatal msg="etcd cluster join failed: context deadline exceeded"'],
    words: ["join failed: ", "value mismatch", "prospective new", "allowed to join"],
    pattern: new RegExp(
      "((?:etcd cluster|ETCD) join failed: .*|critical configuration value mismatch|" +
        "could not connect to prospective new cluster member.*|not allowed to join the cluster.*)",
    ),
    read: ([, detail]) => ({ kind: "not-joined", detail, needsNoLeader: true }),
  },
  {
    // It looks up peer URLs only to compare them, before it is a member.
    sample: ["not-joined", zap("failed to resolve URL Host", { error: "lookup b: no such host" })],
    words: ["resolve URL Host", "resolving host", "not resolve host"],
    pattern: /^(?:failed to resolve URL Host|failed resolving host|could not resolve host \S+:\d)/,
    read: ([detail]) => ({ kind: "not-joined", detail, needsNoLeader: true }),
  },
  {
    sample: [
      "not-joined",
      'E | etcdmain: member "a" has previously registered with discovery service token (a).',
    ],
    words: ["with discovery s", "token was already"],
    pattern:
      /(member .*has .*registered with discovery service(?: token)?|discovery token was al.*)/,
    read: ([, detail]) => ({ kind: "not-joined", detail, needsNoLeader: true }),
  },
  {
    // These pass in a sound start too.
    sample: ["not-joined", "N | discovery: found 1 peer(s), waiting for 2 more"],
    words: ["peer(s), wait", "discovery: error", "the file lock", "is flocked"],
    pattern:
      /(found \d+ peer\(s\), wait.*|discovery: error #.*|another etcd proc.*|db file is fl.*)/,
    read: ([, detail]) => ({ kind: "not-joined", detail, basis: "hinted" }),
  },
  {
    // Either of the two may be the new one.
    sample: [
      "not-joined",
      `E | rafthttp: request sent was ignored by peer ${B} (server version incompatible)`,
    ],
    words: ["version incompat"],
    pattern: /^request .*?((?:server )?version incompatib\w+(?: \(.*)?)/,
    read: ([, detail]) => ({ kind: "not-joined", peer: "", detail, basis: "hinted" }),
  },
  {
    sample: ["not-joined", zap("rejecting member add request; not enough healthy members")],
    words: ["ting member add"],
    pattern: /^rejecting member add(?: request)?; ([^:]+)|^(not [\w ]+), rejecting member add/,
    read: ([, why, old]) => ({ kind: "not-joined", peer: "", detail: why ?? old, basis: "hinted" }),
  },
  {
    sample: ["other-cluster", "run server failed: Etcd cluster ID mismatch, expect 1, got 2"],
    words: ["ID mismatch"],
    pattern: /Etcd cluster ID mismatch, expect/,
    read: () => ({ kind: "other-cluster", isLasting: true }),
  },
  {
    sample: ["forced-cluster", "Managed etcd cluster membership has been reset"],
    words: ["has been reset"],
    pattern: /^Managed etcd cluster membership has been reset/,
    read: () => ({ kind: "forced-cluster", needsNoLeader: true }),
  },
];
