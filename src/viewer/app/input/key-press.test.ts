/** What keys do on layouts other than the US one. */
import { expect, test } from "vitest";
import type { KeyPress } from "./key-press.ts";
import { type KeyTable, actionOf } from "./key-table.ts";

const KEYS = ["b", "c", "h", "w", "n", "Shift+n", "1", "6", "-", ",", "<", "[", "?", "Alt+ArrowUp"];
/** Each action is named after its key. */
const TABLE: KeyTable = [[[], "", Object.fromEntries(KEYS.map((key) => [key, key]))]];
const ALT_GRAPH = { getModifierState: (): boolean => true };
const CTRL_ALT = { ctrlKey: true, altKey: true };

test.each<[string, KeyPress, string | undefined]>([
  ["a Russian letter", { key: "р", code: "KeyH" }, "h"],
  ["a Greek capital", { key: "Ν", code: "KeyN", shiftKey: true }, "Shift+n"],
  ["a Russian letter in a sign's place", { key: "б", code: "Comma" }, ","],
  ["the same with Shift", { key: "Б", code: "Comma", shiftKey: true }, "<"],
  ["an Arabic ligature", { key: "لا", code: "KeyB" }, "b"],
  ["the Arabic question mark", { key: "؟", code: "Slash", shiftKey: true }, "?"],
  ["a Thai tone mark", { key: "\u0E49", code: "KeyH" }, "h"],
  ["Hebrew's W", { key: "'", code: "KeyW" }, "w"],
  ["Dvorak's C", { key: "c", code: "KeyI" }, "c"],
  ["Dvorak's J, in the place of C", { key: "j", code: "KeyC" }, undefined],
  ["a German umlaut", { key: "ü", code: "BracketLeft" }, undefined],
  ["AZERTY's 1", { key: "&", code: "Digit1" }, "1"],
  ["AZERTY's 1 with Shift", { key: "1", code: "Digit1", shiftKey: true }, "1"],
  ["AZERTY's minus", { key: "-", code: "Digit6" }, "-"],
  ["an exclamation mark", { key: "!", code: "Digit1", shiftKey: true }, undefined],
  ["AltGr", { key: "[", code: "Digit8", ...ALT_GRAPH }, "["],
  ["AltGr as Ctrl with Alt", { key: "[", code: "Digit8", ...CTRL_ALT }, "["],
  ["another sign with AltGr", { key: "|", code: "Digit6", ...ALT_GRAPH }, undefined],
  ["a Mac's Option", { key: "[", code: "Digit5", altKey: true }, "["],
  ["Alt with an arrow", { key: "ArrowUp", altKey: true }, "Alt+ArrowUp"],
  ["Ctrl and Alt on a US keyboard", { key: "[", code: "BracketLeft", ...CTRL_ALT }, undefined],
  ["copying in Russian", { key: "с", code: "KeyC", ctrlKey: true }, undefined],
  ["a Mac's Back", { key: "[", code: "Digit5", altKey: true, metaKey: true }, undefined],
])("%s", (_name, press, action) => {
  expect(actionOf(TABLE, press)).toBe(action);
});
