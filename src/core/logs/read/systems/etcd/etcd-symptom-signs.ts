/** The lines of etcd that count only in a paste: whole logs have better signs. */
import { readDuration } from "../../log-time.ts";
import { type TellingLine, failedConnection } from "../../signs/sign.ts";
import { A, B, zap } from "./etcd-storage-signs.ts";

const LOG = String.raw`\[logterm: (\d+), index: (\d+)`;
/** Clients log the same errors, so the server's own words must stand before them. */
const OWN_REQUEST =
  "(?:^failed to revoke|(?:QGET|Range) fail|http: (?:got )?unexpected|^got unexp)";

export const SYMPTOMS: readonly TellingLine[] = [
  {
    sample: ["no-majority", zap("failed to revoke lease", { error: "etcdserver: no leader" })],
    words: ["er: no leader"],
    pattern: new RegExp(`${OWN_REQUEST}.*etcdserver: no leader`),
    read: () => ({ kind: "no-majority", basis: "hinted" }),
  },
  {
    sample: [
      "slow-disk",
      zap("failed to revoke lease", { error: "etcdserver: request timed out" }),
    ],
    words: ["to revoke", "QGET fail", "Range fails", "error: etcds", "error (etcds", "long [#s"],
    pattern: new RegExp(
      OWN_REQUEST +
        String.raw`.*(?:timed out|deadline exceeded)|apply entries took too long \[[\d.]+s`,
    ),
    read: ([whole = ""]) => ({
      kind: "slow-disk",
      // Applying is local work, and waits for nobody.
      detail: whole.includes("apply entries") ? "request" : "any",
      forMs: readDuration(/too long \[(\S+)/.exec(whole)?.[1]),
      basis: "symptom",
    }),
  },
  {
    sample: [
      "slow-disk",
      zap("request stats", { "time spent": "7.0s", "response type": "/etcdserverpb.KV/Txn" }),
    ],
    words: ['spent":"#s'],
    pattern: /^request stats$/,
    // Locks, compactions and defragmentations take long by their nature.
    read: (_, valueOf) =>
      /pb\.(?:KV\/(?!Compact)|Lease)/.test(valueOf("response type") ?? "") &&
      /\ds$/.test(valueOf("time spent") ?? "")
        ? { kind: "slow-disk", detail: "any", basis: "symptom" }
        : [],
  },
  {
    sample: [
      "unreachable",
      `INFO: ${A} [logterm: 4, index: 9, vote: 0] ignored MsgVote from ${B} ` +
        "[logterm: 4, index: 9] at term 4: lease is not expired (remaining ticks: 10)",
    ],
    words: ["lease is not"],
    pattern: /^(\w+) \[.*\] ignored \w+ from (\w+) .*lease is not expired/,
    read: ([, writer, peer]) => ({
      kind: "unreachable",
      writer,
      peer,
      isMember: true,
      detail: "disrupts",
      basis: "hinted",
    }),
  },
  {
    sample: [
      "behind",
      `INFO: ${A} [logterm: 4, index: 9, vote: 0] rejected MsgVote from ${B} ` +
        "[logterm: 4, index: 7] at term 5",
    ],
    words: ["] rejected "],
    pattern: new RegExp(String.raw`^(\w+) ${LOG}.*\] rejected \w*[vV]ote from (\w+) ${LOG}`),
    read([, writer, term, index, peer, itsTerm, itsIndex]) {
      const lead = Number(term) - Number(itsTerm) || Number(index) - Number(itsIndex);
      return lead > 0 ? { kind: "behind", writer, peer, detail: "refused", basis: "symptom" } : [];
    },
  },
  {
    sample: ["behind", `raft: ${A} received msgApp rejection(lastindex: 7) from ${B} for index 9`],
    words: ["App rejection"],
    pattern: /^(\w+) received msgApp rejection(?:\S* \S+)? from (\w+)/,
    read: ([, writer, peer]) => ({
      kind: "behind",
      writer,
      peer,
      fades: true,
      basis: "symptom",
    }),
  },
  {
    sample: ["behind", zap("failed to save incoming database snapshot", { error: "i/o timeout" })],
    words: ["database snapshot"],
    pattern: /^failed to save incoming database snapshot(?!.*o space left)/,
    read: () => ({ kind: "behind", detail: "failing", fades: true, needsNoLeader: true }),
  },
  {
    sample: ["behind", `raft: ${A} snapshot failed, resumed sending replication messages to ${B}`],
    words: ["snapshot failed, res"],
    pattern: /^(\w+) snapshot failed, resumed sending replication messages to (\w+)/,
    read: ([, writer, peer]) => ({
      kind: "behind",
      writer,
      peer,
      isMember: true,
      isOfLeader: true,
      detail: "failing",
      fades: true,
      needsNoLeader: true,
    }),
  },
  {
    sample: ["overloaded", zap("dropped Raft message since receiving buffer is full")],
    words: ["buffer is full"],
    pattern: /^dropped .* since receiving buffer is full/,
    read: () => ({ kind: "overloaded", detail: "drops", basis: "hinted" }),
  },
  {
    sample: ["corrupt", zap("failed to apply request", { error: "etcdserver: corrupt cluster" })],
    words: ["corrupt cluster"],
    pattern: /^failed to apply request.*etcdserver: corrupt cluster/,
    read: () => ({ kind: "corrupt", detail: "alarm", peer: "", needsNoLeader: true }),
  },
  {
    // It drops all its connections when it takes a member list from a snapshot.
    sample: ["unreachable", `rafthttp: stopped peer ${B}`],
    words: ["stopped peer", "stopped remote peer"],
    pattern: /^stopped (?:remote )?peer(?: (\w+))?$/,
    read: ([, peer], valueOf) => ({
      kind: "unreachable",
      peer: peer ?? valueOf("remote-peer-id"),
      detail: "closes",
      basis: "supporting",
      needsNoLeader: true,
    }),
  },
  {
    // Its transport has dropped all peers by then.
    sample: ["unreachable", "W | rafthttp: failed to process raft message (raft: stopped)"],
    words: ["raft: stopped"],
    pattern: /^failed to process [Rr]aft message.*raft: stopped/,
    read: () => ({
      kind: "unreachable",
      detail: "closes",
      basis: "supporting",
      needsNoLeader: true,
    }),
  },
  {
    // Docker Swarm.
    sample: ["unreachable", "error sending message to peer: dial tcp 10.0.0.3:2377: i/o timeout"],
    words: ["message to peer"],
    pattern: /^error (?:sending|streaming) message to peer.*dial tcp/,
    read: ([whole = ""]) => ({ ...failedConnection(undefined, whole), needsNoLeader: true }),
  },
  {
    sample: ["no-majority", "Error response from daemon: The swarm does not have a leader."],
    words: ["swarm does not"],
    // A worker's agent passes on what a manager has answered.
    pattern: /^(?!.*agent).*The swarm does not have a leader/,
    read: () => ({ kind: "no-majority", basis: "hinted" }),
  },
];
