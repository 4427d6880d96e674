/** The lines in which etcd tells of a problem with a member's own data or its start. */
import { type TellingLine, addressIn, exitOf } from "../../signs/sign.ts";

/** For samples: a line of JSON, and the ids of two members. */
export const zap = (msg: string, fields: object = {}, level = "warn"): string =>
  JSON.stringify({ level, msg, ...fields });
export const [A, B] = ["8211f1d0f64f3269", "fd422379fda50e48"];

/** Parts of the errors of its log, its snapshots and its database. */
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

/** It exits after these. journald and k3s may not show that they are fatal. */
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

/** Why it isn't added, in the words of etcd, of k3s, and of the start script in Bitnami's image. */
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

const anyOf = (texts: readonly string[]): RegExp =>
  new RegExp(`(${texts.map((text) => text.replaceAll(/[.\]]/g, "\\$&")).join("|")})`);

export const STORAGE: readonly TellingLine[] = [
  exitOf("etcd2?|k3s|rke2-server", "etcd"),
  {
    // It has set a damaged file aside, and may run well since.
    sample: [
      "corrupt",
      "W | wal: ignored file 000000000000000c-0000000000019eff.wal.broken in wal",
    ],
    words: [".wal.broken"],
    pattern: /^ignored file .*\.wal\.broken/,
    read: () => ({ kind: "corrupt", basis: "hinted" }),
  },
  {
    // k3s and RKE2 look for their name and address in the member list.
    sample: [
      "wrong-address",
      "this server is not a member of the etcd cluster. Found " +
        "[a-1=https://10.0.0.2:2380], expect: a-1=10.0.0.6",
    ],
    words: ["member of the etcd"],
    pattern: /not a member of the etcd cluster\. Found \[(.*)\], expect: ([^=\s]+)=(\S+)/,
    read([, list = "", name, own]) {
      const address = addressIn(list.split(" ").find((each) => each.startsWith(`${name}=`)));
      if (address === undefined) return { kind: "not-a-member", detail: "unlisted" };
      return { kind: "wrong-address", address, otherAddress: addressIn(own) ?? own };
    },
  },
  {
    sample: ["behind", "Learner c-25aa429b stalled at RaftAppliedIndex=0 for 1m15s"],
    words: ["stalled at Raft"],
    pattern: /^Learner (\S+) stalled at RaftAppliedIndex/,
    read: ([, peer]) => ({ kind: "behind", peer, fades: true }),
  },
  {
    sample: ["not-joined", "Unable to add member: etcdserver: too many learner members in cluster"],
    words: ["too many learner", "duplicate node"],
    pattern: /(too many learner members in cluster|duplicate node name found)/,
    read: ([, detail]) => ({ kind: "not-joined", detail }),
  },
  {
    // Go's runtime repeats a panic of the database library.
    sample: ["corrupt", "panic: invalid page type: 0: 4"],
    words: ["panic: invalid", "panic: page", "panic: assert"],
    pattern:
      /^panic: (?:invalid (?:page type|freelist page)|page \d+ already|assertion failed: Page)/,
    read: () => ({ kind: "corrupt" }),
  },
  {
    sample: ["crash", "C | etcdmain: cannot access data directory: permission denied"],
    words: LAST_WORDS,
    pattern: anyOf(LAST_WORDS),
    read: ([whole = "", words = ""]) =>
      // Other programs can't bind either.
      words.startsWith("bind") && !/listen tcp \S+:23(?:79|80):/.test(whole)
        ? { kind: "crash", detail: whole }
        : { kind: "crash", detail: whole.replace(/^discovery failed: /, ""), isFatal: true },
  },
  {
    sample: ["not-joined", "Error: bad member ID arg (strconv.ParseUint), expecting ID in Hex"],
    words: NOT_ADDED,
    pattern: anyOf(NOT_ADDED),
    read: ([, detail]) => ({ kind: "not-joined", detail, needsNoLeader: true }),
  },
  {
    sample: ["corrupt", `C | raft: ${A} state.commit 900 is out of range [100, 812]`],
    words: ["state.commit"],
    pattern: /state\.commit \d+ is out of range/,
    read: () => ({ kind: "corrupt", isFatal: true }),
  },
  {
    // Of an alarm that was raised earlier, a member logs nothing until its health is checked.
    sample: ["quota", zap("serving /health false due to an alarm", { alarm: "alarm:NOSPACE" })],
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
  },
  {
    sample: [
      "removed",
      zap("server error", { error: "the member has been permanently removed from the cluster" }),
    ],
    words: ["permanently", "must be removed"],
    pattern: /has been permanently removed from the cluster|data-dir used by this member must be/,
    read: () => ({ kind: "removed" }),
  },
  {
    sample: ["lost-data", `C | etcdmain: member ${B} has already been bootstrapped`],
    words: ["tocommit", "been bootstrapped"],
    pattern: /tocommit\(\d+\) is out of range|member (\w+) has already been bootstrapped/,
    // A new member that was started with the wrong settings logs these too.
    read: ([, writer]) => ({ kind: "lost-data", basis: "inferred", writer }),
  },
  {
    sample: [
      "not-a-member",
      "C | etcdmain: error validating peerURLs {ClusterID:ef37}: member count is unequal",
    ],
    words: ["peerURLs"],
    pattern: /error validating peerURLs.*member count is unequal/,
    read: () => ({ kind: "not-a-member", detail: "count", basis: "inferred" }),
  },
  {
    sample: [
      "wrong-address",
      "C | etcdmain: --initial-cluster has c=http://10.0.0.3:2380 but missing from " +
        "--initial-advertise-peer-urls=http://10.0.0.9:2380",
    ],
    words: ["peerURLs", "but missing from"],
    pattern:
      /validating peerURLs|has (\S+) but missing from --initial-(cluster|advertise)\S*?=(\S+)/,
    read([, first, lacking, second]) {
      const [listed, own] = lacking === "cluster" ? [second, first] : [first, second];
      return { kind: "wrong-address", address: addressIn(listed), otherAddress: addressIn(own) };
    },
  },
  {
    sample: [
      "not-joined",
      "C | etcdmain: cannot fetch cluster info from peer urls: could not retrieve cluster " +
        "information from the given urls",
    ],
    words: ["cannot fetch cluster"],
    pattern: /cannot fetch cluster info from peer urls/,
    read: () => ({ kind: "not-joined", detail: "cannot fetch cluster info from peer urls" }),
  },
  {
    sample: [
      "corrupt",
      zap("failed to read WAL, cannot be repaired", { error: "walpb: crc mismatch" }, "fatal"),
    ],
    words: DAMAGED,
    pattern: anyOf(DAMAGED),
    read: ([whole = ""]) => ({ kind: whole.includes("no space left") ? "disk-full" : "corrupt" }),
  },
  {
    sample: [
      "corrupt",
      zap("discovery failed", { error: `${B} found data inconsistency with peers` }, "fatal"),
    ],
    words: ["inconsistency"],
    pattern: /found data inconsistency with peers/,
    read: () => ({ kind: "corrupt", detail: "differs" }),
  },
  {
    sample: ["corrupt", zap("found different hash values from remote peer")],
    words: ["different hash", "hash mismatch", "failed compaction hash"],
    pattern:
      /^(?:found different hash|(?:found|Detected compaction) hash mis|failed compaction hash)/,
    read: () => ({ kind: "corrupt", detail: "differs", peer: "", basis: "hinted" }),
  },
  {
    sample: ["quota", `W | etcdserver: alarm NOSPACE raised by peer ${A}`],
    words: ["alarm"],
    pattern: /^alarm (?:(\w+) )?(raised|disarmed)(?: by peer (\w+)|.* alarm:(\w+))?/,
    read([, raised, change, by, disarmed], valueOf) {
      const over = change === "disarmed" && { isOver: true as const };
      const alarm = raised ?? disarmed ?? valueOf("alarm");
      if (alarm === "NOSPACE") return { kind: "quota", ...over };
      // Its name may have been cut off.
      if (alarm !== "CORRUPT") return [];
      // Version 3.4 raises it for the member 0.
      const peer = (by ?? valueOf("from"))?.replace(/^0$/, "");
      return { kind: "corrupt", detail: "alarm", peer, isLasting: true, ...over };
    },
  },
  {
    // From 3.6 on no line says that the alarm was cleared.
    sample: ["quota", zap("message exceeded backend quota; raising alarm")],
    words: ["backend quota", "er: no space", "space exceeded"],
    pattern: /exceeded backend quota|etcdserver: no space$|database space exceeded/,
    read: () => ({ kind: "quota", basis: "inferred" }),
  },
  {
    sample: ["behind", zap("receiving database snapshot", {}, "info")],
    words: ["database snapshot", "applied snapshot", "applying incoming"],
    pattern:
      /^(?:receiving database snapshot|(applied snapshot|finished applying incoming snapshot))/,
    read: ([, done]) => ({ kind: "behind", detail: "snapshot", ...(done && { isOver: true }) }),
  },
  {
    sample: ["behind", `I | rafthttp: start to send database snapshot [index: 7008, to ${B}]...`],
    words: ["database snapshot"],
    pattern: /^(sen\w+ |\w+ to send |)database snapshot(?! to)(?: \[.* (\w+)\] ?(sent|failed)?)?/,
    read([, verb = "", to, result = ""], valueOf) {
      const [peer, how] = [to ?? valueOf("remote-peer-id"), `${verb}${result}`];
      if (peer === undefined) return [];
      if (how.startsWith("failed")) return { kind: "behind", peer, detail: "failing", fades: true };
      return {
        kind: "behind",
        peer,
        detail: "snapshot",
        ...(how.startsWith("sent") && { isOver: true }),
      };
    },
  },
];
