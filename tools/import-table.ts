/**
 * Who may import whom. What is not listed is forbidden; types count like values. If an import is
 * refused, ask where the code should live: what two folders need belongs below both.
 *
 * oxc-parser reads the imports: dependency-cruiser needs an API that TypeScript 7 does not have.
 */
import { type Table, rooms } from "./import-row.ts";
import { AROUND_THE_PAGE, CORE } from "./import-table-node.ts";

export const TABLE: Table = {
  // PURE: no DOM, no clock, no chance. The compiler keeps the rest of that promise.
  "src/core/base": { folders: [] },

  "src/core/stream/protocol": { folders: rooms("core base") },
  "src/core/stream/printed": { folders: rooms("core base", "stream protocol") },
  // What a relay and a viewer say to each other: the server writes it, the page reads it.
  "src/core/stream/relay": { folders: rooms("core base", "stream protocol") },
  "src/core/stream/cluster": { folders: rooms("core base", "stream protocol") },
  "src/core/stream/timeline": { folders: rooms("core base", "stream protocol cluster") },
  "src/core/stream/recording": { folders: rooms("core base", "stream protocol cluster") },
  "src/core/stream/analysis": { folders: rooms("core base", "stream protocol cluster") },
  "src/core/stream/observer": { folders: rooms("core base", "stream protocol cluster analysis") },
  "src/core/stream/journal-reader": { folders: rooms("core base", "stream protocol observer") },

  // Log files of other systems, and the history that they tell.
  "src/core/logs": {
    folders: rooms("core base", "stream protocol recording"),
    packages: ["@noble/hashes"],
  },
  // What files hold, however they are packed, encoded and written.
  "src/core/inputs": {
    folders: rooms("core base logs", "stream protocol printed recording"),
    packages: ["pako", "modern-tar"],
  },

  // Raft itself, and simulated clusters. What an observer knows of them is none of their business.
  "src/core/raft": { folders: rooms("core base") },
  "src/core/invariants": { folders: rooms("core raft") },
  "src/core/simulation": {
    folders: rooms("core base raft invariants", "stream protocol"),
    packages: ["@noble/hashes"],
  },
  "src/core/lessons": { folders: rooms("core base raft simulation") },
  "src/core/exercises": { folders: rooms("core base raft simulation lessons") },

  // History: what happened, and the state at an earlier instant.
  "src/core/history/playhead": {
    folders: rooms("core base", "stream protocol cluster timeline observer journal-reader"),
  },
  "src/core/history/incidents": { folders: rooms("core base", "stream cluster timeline analysis") },
  // Apart from the rules, which the page loads only for a stream that says terms.
  "src/core/history/violations": { folders: rooms("core base", "stream protocol") },
  "src/core/history/rules": {
    folders: rooms("core base", "stream protocol", "history violations"),
  },
  "src/core/history/figures": {
    folders: rooms("core base", "stream protocol cluster timeline", "history incidents"),
  },
  "src/core/history/alarms": {
    folders: rooms("core base", "stream analysis", "history incidents"),
  },
  "src/core/history/compare": {
    folders: rooms("core base", "stream protocol cluster analysis observer journal-reader"),
  },
  "src/core/history/report": { folders: rooms("core base", "history incidents figures") },

  // The picture, as data: the graph, the strip of time, the diagram, and their SVG.
  "src/core/picture/axis": { folders: [] },
  "src/core/picture/theme": { folders: rooms("core base", "stream protocol cluster") },
  "src/core/picture/layout": {
    folders: rooms("core base", "stream cluster"),
    packages: ["d3-force"],
  },
  "src/core/picture/labels": {
    folders: rooms("core base", "stream cluster", "picture theme layout"),
  },
  "src/core/picture/scene": {
    folders: rooms("core base", "stream protocol cluster timeline", "picture theme layout labels"),
  },
  "src/core/picture/tape": {
    folders: rooms(
      "core base",
      "stream cluster timeline analysis",
      "history incidents",
      "picture axis scene theme",
    ),
  },
  "src/core/picture/diagram": {
    folders: rooms(
      "core base",
      "stream protocol cluster timeline analysis observer journal-reader",
      "picture axis scene theme",
    ),
  },
  "src/core/picture/svg": {
    folders: rooms("core base", "stream protocol cluster", "picture scene diagram theme"),
  },

  // BROWSER.
  // The page's texts, a file for each part of the page: tests find things by them. Each file is
  // imported by itself, so that a part that is loaded late brings its own texts along.
  "src/app/text": { folders: CORE, types: rooms("app side-by-side") },
  // Every key, with its text and its action: for listeners, help and tooltips. Without an index.ts,
  // which would load the keys of all parts at once.
  "src/app/keys": { folders: [] },
  "src/app/sources": { folders: rooms("core base", "stream protocol relay") },
  "src/app/workers": { folders: [] },
  "src/app/browser": { folders: rooms("core base", "app sources"), types: rooms("app store") },
  "src/app/store": {
    folders: rooms(
      "core base",
      "stream protocol cluster timeline analysis observer",
      "app text sources",
    ),
    // The state of a simulation is declared here, and computed where that is loaded.
    types: rooms(
      "core raft invariants simulation",
      "history playhead violations",
      "picture scene theme",
    ),
    packages: ["zustand"],
  },
  "src/app/canvas/paint": {
    folders: rooms("core base", "picture scene theme"),
    types: rooms("stream cluster"),
  },
  "src/app/canvas/flights": { folders: rooms("core base", "picture scene theme", "canvas paint") },
  "src/app/canvas/stage": {
    folders: rooms(
      "core base",
      "stream cluster timeline",
      "picture layout scene theme",
      "app keys store sources",
      "canvas paint flights",
    ),
  },
  "src/app/canvas/tape": {
    folders: rooms(
      "core base",
      "stream cluster timeline",
      "history incidents",
      "picture tape scene theme",
      "app keys",
      "canvas paint stage",
    ),
  },
  "src/app/canvas/plots": {
    folders: rooms("picture scene theme"),
    types: rooms("history figures"),
    packages: ["uplot"],
  },
  "src/app/canvas/diagram": {
    folders: rooms("core base", "stream protocol", "picture scene diagram theme"),
  },
  "src/app/simulation": {
    folders: rooms(
      "core base raft invariants simulation",
      "stream protocol cluster recording",
      "picture scene theme",
      "app text sources workers",
    ),
    types: rooms("app store", "canvas stage"),
  },
  "src/app/time": {
    folders: rooms(
      "core base",
      "stream cluster timeline analysis observer",
      "history playhead",
      "app sources store",
    ),
  },
  "src/app/other-exporters": {
    folders: rooms("core base", "stream protocol cluster observer", "app sources store"),
  },
  // The open log files: why each election began, and, loaded later, the original lines.
  "src/app/logs": {
    folders: rooms("core base", "stream protocol analysis", "app text"),
    types: rooms("core logs", "app store"),
  },
  "src/app/log-lines": { folders: rooms("core base logs", "app logs") },
  "src/app/recording": {
    folders: rooms(
      "core base logs inputs",
      "stream protocol recording",
      "app browser logs log-lines sources time workers",
    ),
    types: rooms("app store"),
  },
  "src/app/embed": {
    folders: rooms("core base", "stream cluster timeline analysis", "app browser sources store"),
  },
  "src/app/offline": { folders: rooms("app browser workers") },
  "src/app/capture": {
    folders: rooms(
      "core base",
      "stream protocol cluster observer recording",
      "history playhead",
      "app browser sources store recording",
    ),
    packages: ["zustand"],
  },
  "src/app/side-by-side": {
    folders: rooms(
      "core base",
      "stream cluster",
      "history compare playhead",
      "app sources store time recording",
      "canvas stage",
    ),
    packages: ["zustand"],
  },
  "src/app/export": {
    folders: rooms(
      "core base",
      "stream cluster analysis",
      "history incidents figures report",
      "picture layout scene svg theme",
      "app sources store",
      "canvas paint",
    ),
  },
  "src/app/ui": {
    folders: [
      ...CORE,
      ...rooms(
        "app text keys browser sources store time recording capture export workers",
        "app simulation logs log-lines",
        "app side-by-side other-exporters",
        "canvas stage tape plots diagram",
      ),
    ],
    packages: ["react", "zustand"],
  },
  "src/app": {
    folders: [
      ...CORE,
      ...rooms(
        "app text keys browser sources store time recording capture export simulation ui embed",
        "app offline",
        "canvas paint stage",
      ),
    ],
    packages: ["react", "react-dom"],
    filesOnly: true,
  },

  ...AROUND_THE_PAGE,
};
