/** The lines in which a server of Consul, Nomad or Vault tells of its own data or its start. */
import { type TellingLine, exitOf, setting } from "../../signs/sign.ts";

export const STORAGE: readonly TellingLine[] = [
  exitOf("consul|nomad|vault", "consul"),
  {
    sample: ["corrupt", "==> Error starting agent: Failed to start Raft: mmap too large"],
    words: ["start Raft", "log not found"],
    pattern: new RegExp(
      "^panic: log not found|" +
        "(?:start Raft|open store).*(?:log not found|mmap too large|checksum error)",
    ),
    // An older version finds no entries either if it can't read the snapshot that replaced them.
    read: ([whole = ""]) => ({
      kind: "corrupt",
      ...(whole.includes("log not found") && { detail: "entries" }),
    }),
  },
  {
    // It tries an older one next.
    sample: ["corrupt", '[ERROR] raft: failed to restore snapshot: id=2-9-1 error="EOF"'],
    words: ["to restore snapshot"],
    pattern: /^failed to restore snapshot/i,
    read: () => ({ kind: "corrupt", detail: "snapshot", basis: "hinted" }),
  },
  {
    sample: [
      "lost-data",
      '[ERROR] snapshot: failed to get snapshots: error="open /a/raft/snapshots: no such file"',
    ],
    words: ["get snapshots"],
    pattern: /failed to get snapshots.*no such file/i,
    read: () => ({ kind: "lost-data", detail: "running", basis: "inferred" }),
  },
  {
    sample: [
      "corrupt",
      '[ERROR] agent.server.snapshot: CRC checksum failed: stored="ab" computed="cd"',
    ],
    words: ["CRC ", "existing snapshots", "invalid database"],
    pattern:
      /CRC (?:mismatch|checksum failed)|failed to load any existing snapshots|invalid database/,
    read: () => ({ kind: "corrupt" }),
  },
  {
    sample: [
      "forced-cluster",
      "[INFO]  agent.server: found peers.json file, recovering Raft configuration...",
    ],
    words: ["found peers", "recovery initiated"],
    pattern: /found peers\.json file|raft recovery initiated/,
    read: () => ({ kind: "forced-cluster" }),
  },
  {
    sample: [
      "lost-data",
      "==> Error starting agent: recovery failed: refused to recover cluster with no initial state",
    ],
    words: ["recovery failed"],
    pattern: /(?:Error starting|start Raft).*(recovery failed[^"]*)/,
    read: ([, detail = ""]) => [
      detail.includes("no initial state")
        ? { kind: "lost-data", detail: "unformatted" }
        : { kind: "crash", detail },
      { kind: "forced-cluster", isOver: true },
    ],
  },
  {
    sample: ["restored", "[INFO]  agent.server.raft: restored user snapshot: index=1"],
    words: ["user snapshot"],
    pattern: /^restored user snapshot/i,
    read: () => ({ kind: "restored" }),
  },
  {
    sample: ["crash", "==> failed to parse /etc/consul.d/a.json: unexpected end of JSON input"],
    words: ["==> failed to parse"],
    pattern: /==> (failed to parse .+)/,
    read: ([, detail]) => ({ kind: "crash", detail, isFatal: true }),
  },
  {
    sample: ["crash", "==> Error starting agent: Failed to start Raft: open raft.db: timeout"],
    words: ["Error starting", "Error initializing"],
    pattern:
      /Error (?:starting agent|initializing (?:core|storage of type raft)): (?!.*in use)(.+)/,
    read: ([, detail], valueOf) => ({ kind: "crash", detail: valueOf("error") ?? detail }),
  },
  {
    // It also fails if the server loses the lead meanwhile.
    sample: [
      "cannot-lead",
      '[ERROR] agent.server: failed to establish leadership: error="Failed to apply an entry"',
    ],
    words: ["establish leadership"],
    pattern: new RegExp(
      "^(?!.*(?:leadership lost|not the leader|shutdown|transfer in progress))" +
        String.raw`(?:[\w.]+: )?failed to establish leadership: (?:error=)?"?(.*?)"?$`,
    ),
    read: ([, detail]) => ({ kind: "cannot-lead", detail, basis: "inferred" }),
  },
  {
    sample: ["crash", "Cluster address must be set when using raft storage"],
    words: ["when using raft", "private IPv"],
    pattern:
      /^(?:==> )?(Cluster address must be set when.*|(?:Multiple|No) private IPv4 address.*)/,
    read: ([, detail]) => ({ kind: "crash", detail, isFatal: true }),
  },
  {
    sample: [
      "settings",
      "[INFO]  agent.server.raft: starting snapshot: path=/opt/consul/raft/snapshots/2-16389-1.tmp",
    ],
    words: ["raft/snapshots"],
    pattern: /snapshot\b.* (?:path=|at )(\/\S+)\/raft\/snapshots\//,
    read: ([, folder]) => setting("dataDir", folder),
  },
];
