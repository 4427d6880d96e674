/** Who may import whom beside the page: the command line, tests, benchmarks and tools. */
import { type Table, rooms } from "./import-row.ts";

export const CORE = rooms(
  "core base raft invariants simulation lessons exercises logs inputs",
  "stream protocol printed relay cluster timeline recording analysis observer journal-reader",
  "history playhead incidents rules violations figures alarms compare report",
  "picture axis theme layout labels scene tape diagram svg",
);

export const AROUND_THE_PAGE: Table = {
  "server/http": { folders: rooms("core base"), packages: ["sirv", "node:"] },
  "server/shared": {
    folders: rooms("core base inputs", "server http"),
    packages: ["commander", "node:"],
  },
  "server/exporter": {
    folders: rooms("core base", "stream protocol cluster recording", "server http shared"),
    packages: ["ws", "node:"],
  },
  "server/logs": {
    folders: rooms("core base logs inputs", "stream protocol recording"),
    packages: ["node:"],
  },
  "server/recording": {
    folders: rooms(
      "core base logs inputs",
      "stream protocol cluster recording",
      "server http shared exporter logs",
    ),
    packages: ["pako", "node:"],
  },
  "server/simulation": {
    folders: rooms(
      "core base raft invariants simulation",
      "stream protocol",
      "server http shared exporter",
    ),
    packages: ["node:"],
  },
  "server/live": {
    folders: rooms(
      "core base logs",
      "stream protocol printed cluster relay",
      "server http shared exporter",
    ),
    packages: ["ws", "node:"],
  },
  "server/follow": { folders: rooms("core base logs inputs"), packages: ["node:"] },
  "server/history": {
    folders: rooms(
      "core base logs inputs",
      "stream protocol cluster observer recording timeline",
      "history incidents",
      "server http shared exporter logs recording follow",
    ),
    packages: ["node:"],
  },
  "server/check": {
    folders: rooms(
      "core base",
      "stream protocol printed cluster analysis",
      "history rules violations",
    ),
  },
  "server/doctor": {
    folders: rooms("core base", "stream protocol analysis", "server exporter"),
    packages: ["ws", "node:"],
  },
  "server/commands": {
    folders: [
      ...CORE,
      ...rooms(
        "server http shared exporter recording simulation check doctor logs live history",
        "server follow",
      ),
    ],
    packages: ["node:"],
  },
  "server/relay": {
    folders: rooms(
      "core base",
      "stream protocol cluster relay analysis",
      "server http shared exporter commands",
    ),
    packages: ["ws", "node:"],
  },
  "server/bridge": {
    folders: rooms("core base logs", "stream protocol", "server http shared exporter commands"),
    packages: ["commander", "@grpc/grpc-js", "protobufjs", "node:"],
  },
  "server/cli": {
    folders: rooms("server shared commands relay bridge"),
    packages: ["commander", "node:"],
  },
  server: { folders: rooms("server cli shared"), packages: ["node:"], filesOnly: true },

  // AROUND IT. Browser tests drive the page and know its texts alone; benchmarks know all code.
  e2e: { folders: ["src/app/text"], packages: ["@playwright/test", "axe-core", "ws", "node:"] },
  bench: {
    folders: [
      ...CORE,
      "src/app",
      ...rooms(
        "app sources store time recording ui",
        "canvas paint stage tape diagram",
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
  "verification/etcd-oracle": { folders: rooms("core base raft"), packages: ["vite", "node:"] },
  "verification/state-search": { folders: rooms("core base raft invariants") },
  "verification/random-worlds": {
    folders: rooms("core base raft simulation", "verification state-search"),
    packages: ["vite", "node:"],
  },
  "verification/truth": {
    folders: [...CORE, ...rooms("app store sources", "server bridge relay")],
    packages: ["vite", "node:"],
  },
  tools: { folders: [], packages: ["oxc-parser", "vite", "node:"], filesOnly: true },
  // What the tests of several folders share: messages, broken frames, the capture.
  "src/core/testing": { folders: CORE },
  "server/testing": {
    folders: [...CORE, ...rooms("server http shared cli follow")],
    packages: ["ws", "node:"],
  },
  // A Raft with planted bugs, and what `raftglass check` finds in it.
  "verification/own-raft": {
    folders: ["clients/typescript", ...rooms("server commands testing")],
    packages: ["vite", "vitest", "node:"],
  },
};
