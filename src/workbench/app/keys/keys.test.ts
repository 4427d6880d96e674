import { readFileSync, readdirSync } from "node:fs";
import { expect, test } from "vitest";
import type { KeyTable } from "#viewer/app/input/key-table.ts";
import * as keys from "./keys.ts";
import * as laterKeys from "./later-keys.ts";

const { SKIP: _skip, TENTHS: _tenths, ...allTables } = { ...keys, ...laterKeys };
const { PAGE_KEYS, ...partTables } = allTables;
const { GRAPH_KEYS, SEQUENCE_KEYS, PLAYBACK_KEYS } = partTables;

const keysOf = (table: KeyTable): string[] =>
  table.flatMap(([, , actions]) => Object.keys(actions));

test.each([
  // Space inspects the selected node, else it plays and pauses.
  ["graph", GRAPH_KEYS, ["Escape", " "]],
  ["sequence", SEQUENCE_KEYS, ["Escape"]],
] as const)("no key does two things at once on the %s", (_, table, allowed) => {
  const all = [PAGE_KEYS, table, PLAYBACK_KEYS].flatMap(keysOf);
  const twice = all.filter((key, index) => all.indexOf(key) !== index);
  expect(new Set(twice)).toEqual(new Set(allowed));
});

test("a key of the whole page does nothing else in any part of it", () => {
  const others = new Set(Object.values(partTables).flatMap(keysOf));
  // Esc leaves what is innermost.
  expect(keysOf(PAGE_KEYS).filter((key) => others.has(key))).toEqual(["Escape"]);
});

test("the demo's keys are the playground's, and do nothing else on the live page", () => {
  const { DEMO_KEYS, PLAYGROUND_KEYS, LOG_KEYS, SEEK_KEYS, TIMELINE_KEYS } = partTables;
  const live = [
    PAGE_KEYS,
    GRAPH_KEYS,
    SEQUENCE_KEYS,
    PLAYBACK_KEYS,
    LOG_KEYS,
    SEEK_KEYS,
    TIMELINE_KEYS,
  ];

  const taken = new Set(live.flatMap(keysOf));
  expect(keysOf(DEMO_KEYS).filter((key) => taken.has(key))).toEqual([]);
  expect(keysOf(PLAYGROUND_KEYS)).toEqual(expect.arrayContaining(keysOf(DEMO_KEYS)));
});

test("each key of the whole page has a component that acts", () => {
  const folder = new URL("../../../", import.meta.url);
  const components = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".tsx"))
    .map((path) => readFileSync(new URL(path, folder), "utf8"))
    .join("\n");
  const actions = PAGE_KEYS.flatMap(([, , actionOfKey]) => Object.values(actionOfKey));
  expect(actions.filter((action) => !components.includes(`usePageKey("${action}"`))).toEqual([]);
});

test("docs/reference/keys.md has each letter", () => {
  const page = readFileSync(new URL("../../../../docs/reference/keys.md", import.meta.url), "utf8");
  const tables = Object.values(allTables);
  const letters = tables.flat().flatMap(([labels]) => labels.filter((key) => /^[A-Z]$/.test(key)));
  expect(letters.filter((key) => !page.includes(`\`${key}\``))).toEqual([]);
});
