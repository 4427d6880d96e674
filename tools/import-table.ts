/**
 * Who may import whom. What is not listed is forbidden; types count like values. If an import is
 * refused, ask where the code should live: what two folders need belongs below both.
 *
 * oxc-parser reads the imports: dependency-cruiser needs an API that TypeScript 7 does not have.
 */
import { type Table, rooms } from "./import-row.ts";
import { AROUND_THE_PAGE, CORE, WATCHING } from "./import-table-node.ts";

export const TABLE: Table = {
  // PURE: no DOM, no clock, no chance. The compiler keeps the rest of that promise.
  "src/core/base": { folders: [] },

  "src/core/stream/protocol": { folders: rooms("core base") },
  "src/core/stream/printed": { folders: rooms("core base", "stream protocol") },
  "src/core/stream/conventions": { folders: rooms("stream protocol printed") },
  // What a relay and a viewer say to each other: the server writes it, the page reads it.
  "src/core/stream/relay": { folders: rooms("core base", "stream protocol") },
  "src/core/stream/cluster": { folders: rooms("core base", "stream protocol") },
  "src/core/stream/event-log": { folders: rooms("core base", "stream protocol printed cluster") },
  "src/core/stream/recording": { folders: rooms("core base", "stream protocol cluster") },
  "src/core/stream/analysis": { folders: rooms("core base", "stream protocol cluster") },
  "src/core/stream/observer": { folders: rooms("core base", "stream protocol cluster analysis") },
  "src/core/stream/splits": {
    folders: rooms("core base", "stream protocol cluster timeline analysis"),
  },
  "src/core/stream/failover": { folders: rooms("core base", "stream protocol cluster observer") },
  "src/core/stream/journal-reader": { folders: rooms("core base", "stream protocol observer") },

  // What is wrong with a cluster and what to check next, in words: for logs and bridges alike.
  "src/core/diagnosis": { folders: rooms("core base", "stream protocol cluster analysis") },
  // Log files of other systems, and the history that they tell.
  "src/core/logs": {
    folders: rooms("core base diagnosis", "stream protocol cluster analysis recording"),
    packages: ["@noble/hashes"],
    stages: ["read", "place", "history", "diagnose"],
  },
  // What files hold, however they are packed, encoded and written.
  "src/core/inputs": {
    folders: rooms("core base logs", "stream protocol printed recording"),
    packages: ["pako", "modern-tar", "xz-decompress", "zstddec"],
  },

  // Raft itself, and simulated clusters. What an observer knows of them is none of their business.
  "src/core/teach/raft": { folders: rooms("core base") },
  "src/core/teach/invariants": { folders: rooms("core base", "teach raft") },
  "src/core/teach/simulation": {
    folders: rooms("core base", "teach raft invariants", "stream protocol"),
    packages: ["@noble/hashes"],
  },
  "src/core/teach/lessons": { folders: rooms("core base", "teach raft simulation") },
  "src/core/teach/exercises": { folders: rooms("core base", "teach raft simulation lessons") },

  // History: what happened, and the state at an earlier instant.
  "src/core/history/playhead": {
    folders: rooms("core base", "stream protocol cluster timeline observer journal-reader"),
  },
  // Apart from the rules, which the page loads only for a stream that says terms.
  "src/core/history/violations": { folders: rooms("core base", "stream protocol") },
  "src/core/history/rules": {
    folders: rooms("core base", "stream protocol printed conventions", "history violations"),
  },
  "src/core/history/incidents": {
    folders: rooms("core base", "stream protocol cluster analysis", "history violations"),
  },
  "src/core/history/fold": {
    folders: rooms(
      "core base",
      "stream protocol cluster timeline observer",
      "history violations incidents",
    ),
  },
  "src/core/history/replay": {
    folders: rooms(
      "core base",
      "stream protocol printed cluster timeline analysis",
      "history incidents fold",
    ),
  },
  // All that is wrong with a stream: for `raftglass check`, and for the picture of a test.
  "src/core/check": {
    folders: rooms(
      "core base",
      "stream protocol printed cluster analysis",
      "history incidents fold rules violations",
    ),
  },
  "src/core/history/figures": {
    folders: rooms("core base", "stream protocol cluster timeline", "history incidents fold"),
  },
  "src/core/history/alarms": {
    folders: rooms("core base", "stream analysis", "history incidents"),
  },
  "src/core/history/compare": {
    folders: rooms("core base", "stream protocol cluster analysis observer journal-reader"),
  },
  "src/core/history/report": { folders: rooms("core base", "history incidents fold figures") },

  // The answer to "what is wrong?", of logs and recordings: for the terminal, a report and JSON.
  "src/core/answer": {
    folders: rooms(
      "core base diagnosis logs",
      "stream protocol cluster analysis observer recording timeline splits",
      "history incidents fold",
    ),
  },

  // A test of somebody's own Raft: its steps, and what each node has shown of itself.
  "src/core/own-raft": {
    folders: rooms(
      "core base check",
      "stream protocol printed conventions cluster observer",
      "history violations",
    ),
  },

  // The picture, as data: the graph, the timeline, the diagram, and the pen that paints them.
  "src/core/picture/axis": { folders: rooms("core base") },
  "src/core/picture/theme": { folders: rooms("core base", "stream protocol cluster") },
  "src/core/picture/pen": { folders: rooms("core base", "stream cluster", "picture theme") },
  "src/core/picture/layout": {
    folders: rooms("core base", "stream cluster"),
    packages: ["d3-force"],
  },
  "src/core/picture/labels": {
    folders: rooms("core base", "stream cluster", "picture theme layout"),
  },
  "src/core/picture/arrows": {
    folders: rooms("core base", "stream protocol timeline", "picture theme pen layout labels"),
    types: rooms("history replay"),
  },
  "src/core/picture/scene": {
    folders: rooms(
      "core base",
      "stream protocol cluster timeline splits",
      "picture theme layout labels arrows",
    ),
    types: rooms("picture pen", "history replay"),
  },
  // Apart from the scene: the page loads it only for a source that reports problems.
  "src/core/picture/problems": {
    folders: rooms(
      "core base",
      "stream protocol cluster analysis",
      "picture theme pen layout labels scene",
    ),
  },
  "src/core/picture/timeline": {
    folders: rooms(
      "core base",
      "stream protocol cluster timeline analysis",
      "history incidents fold",
      "picture axis scene theme problems",
    ),
  },
  "src/core/picture/sequence": {
    folders: rooms(
      "core base",
      "stream protocol cluster timeline analysis",
      "history fold replay",
      "picture axis scene theme",
    ),
  },

  // THE PAGE. Its features may use each other, but only load what teaches, when somebody opens it.
  "src/app/keys": { folders: [] },
  "src/app/sources": { folders: rooms("core base", "stream protocol relay failover") },
  "src/app/store": {
    folders: rooms(
      "core base",
      "stream protocol cluster timeline analysis observer",
      "app sources",
    ),
    types: rooms("history playhead replay violations", "picture scene theme"),
    packages: ["zustand"],
  },
  "src/app/browser": { folders: rooms("core base", "app sources"), types: rooms("app store") },
  "src/app": {
    folders: [...WATCHING, ...rooms("app keys sources store browser")],
    later: rooms("app teach own-raft"),
    packages: ["react", "react-dom", "zustand", "uplot", "valibot"],
  },
  "src/app/teach": {
    folders: [...CORE, "src/app", ...rooms("app keys sources store browser")],
    packages: ["react", "zustand"],
  },
  "src/app/own-raft": {
    folders: [
      ...WATCHING,
      "src/app",
      ...rooms("core check own-raft", "app keys store browser teach"),
    ],
    packages: ["react", "zustand"],
  },

  ...AROUND_THE_PAGE,
};
