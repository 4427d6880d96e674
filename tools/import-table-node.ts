/** Who may import whom beside the page: the command line, tests, benchmarks and tools. */
import { type Table, rooms } from "./import-row.ts";

export const WATCHING = rooms(
  "core base diagnosis logs inputs answer",
  "stream protocol printed relay cluster timeline recording analysis observer journal-reader",
  "stream failover splits",
  "history replay playhead incidents fold rules violations figures alarms compare report",
  "picture axis theme pen layout labels scene problems timeline diagram",
);
const TEACHING = rooms("teach raft invariants simulation lessons exercises");
export const CORE = [...WATCHING, ...TEACHING];

export const AROUND_THE_PAGE: Table = {
  "server/http": { folders: rooms("core base"), packages: ["sirv", "node:"] },
  "server/shared": {
    folders: rooms("core base inputs", "server http"),
    packages: ["commander", "node:"],
  },
  "server/exporter": {
    folders: rooms("core base", "stream protocol cluster observer recording", "server http shared"),
    packages: ["ws", "node:"],
  },
  "server/logs": {
    folders: rooms("core base logs inputs answer", "stream protocol recording"),
    packages: ["node:"],
  },
  "server/recording": {
    folders: rooms(
      "core base logs inputs answer",
      "stream protocol cluster observer recording",
      "server http shared exporter logs",
    ),
    packages: ["pako", "node:"],
  },
  "server/simulation": {
    folders: rooms(
      "core base",
      "teach raft invariants simulation",
      "stream protocol",
      "server http shared exporter",
    ),
    packages: ["node:"],
  },
  "server/live": {
    folders: rooms(
      "core base logs inputs answer",
      "stream protocol printed cluster relay",
      "server http shared exporter",
    ),
    packages: ["ws", "node:"],
  },
  "server/follow": { folders: rooms("core base logs inputs"), packages: ["node:"] },
  "server/history": {
    folders: rooms(
      "core base logs inputs answer",
      "server http shared exporter logs recording follow",
    ),
    packages: ["node:"],
  },
  "server/doctor": {
    folders: rooms("core base", "stream protocol analysis", "server exporter"),
    packages: ["ws", "node:"],
  },
  "server/marking": { folders: rooms("core inputs logs"), packages: ["node:"] },
  "server/commands": {
    folders: [
      ...CORE,
      ...rooms(
        "server http shared exporter recording simulation doctor logs live history",
        "server marking",
        "server follow",
        "core check",
      ),
    ],
    packages: ["node:"],
  },
  "server/relay": {
    folders: rooms(
      "core base",
      "stream protocol cluster observer relay analysis failover",
      "server http shared exporter commands",
    ),
    packages: ["ws", "node:"],
  },
  "server/bridge": {
    folders: rooms(
      "core base diagnosis logs",
      "stream protocol analysis",
      "server http shared exporter commands",
    ),
    packages: ["commander", "@grpc/grpc-js", "protobufjs", "valibot", "node:"],
  },
  "server/status": {
    folders: rooms(
      "core base diagnosis answer",
      "stream protocol",
      "server http shared recording history commands bridge",
    ),
    packages: ["node:"],
  },
  "server/cli": {
    folders: rooms("server shared commands relay bridge status"),
    packages: ["commander", "node:"],
  },
  server: { folders: rooms("server cli shared"), packages: ["node:"], filesOnly: true },

  // AROUND IT. Browser tests drive the page and know its texts alone; benchmarks know all code.
  e2e: { folders: [], packages: ["@playwright/test", "axe-core", "ws", "node:"] },
  bench: {
    folders: [
      ...CORE,
      "src/app",
      ...rooms(
        "app sources store teach",
        "server http shared exporter recording simulation commands relay",
      ),
    ],
    packages: [
      "@playwright/test",
      "force-graph",
      "react",
      "react-dom",
      "sirv",
      "vite",
      "vitest",
      "ws",
      "node:",
    ],
  },
  // People copy it into programs of their own.
  "clients/typescript": { folders: [], packages: ["node:"] },
  clusters: {
    folders: [
      ...CORE,
      "clients/typescript",
      ...rooms("core logs", "server http shared exporter commands relay bridge follow"),
    ],
    packages: ["vitest", "ws", "node:"],
  },
  // Our Raft beside etcd's; every state of small worlds; random worlds; the page beside the truth.
  "tests/verification/etcd-oracle": {
    folders: rooms("core base", "teach raft"),
    packages: ["vite", "node:"],
  },
  "tests/verification/state-search": { folders: rooms("core base", "teach raft invariants") },
  "tests/verification/random-worlds": {
    folders: rooms("core base", "teach raft simulation", "verification state-search"),
    packages: ["vite", "node:"],
  },
  "tests/verification/exercises": { folders: rooms("teach raft simulation exercises") },
  "tests/verification/truth": {
    folders: [...CORE, ...rooms("app store sources", "server bridge relay")],
    packages: ["vite", "node:"],
  },
  // Any build's answers to logs, beside the truth.
  "tests/scoreboard": { folders: rooms("server commands"), packages: ["node:"] },
  tools: { folders: [], packages: ["oxc-parser", "vite", "node:"], filesOnly: true },
  // Fakes and fixtures. Tests may import them, and they whatever they stand in for.
  testing: { folders: [], packages: ["@grpc/grpc-js", "pako", "ws"] },
  // A Raft with planted bugs, and what `raftglass check` finds in it.
  "tests/verification/own-raft": {
    folders: ["clients/typescript", ...rooms("server commands")],
    packages: ["vite", "vitest", "node:"],
  },
};
