import * as fc from "fast-check";
import { afterEach, describe, expect, it, test, vi } from "vitest";
import { MIN_LEADERLESS_MS, MAX_LEADERLESS_MS } from "#workbench/core/history/tell/alarms/index.ts";
import { createAppStore } from "../../store/index.ts";
import { AlarmMonitor } from "./alarm-monitor.ts";
import { isAllowedThreshold, loadSettings, saveSettings, parseSettings } from "./alarm-settings.ts";

const FIRST = { notify: false, sound: false };

function stored(text: string | null) {
  const items = new Map(text === null ? [] : [["raftglass.alarms", text]]);
  vi.stubGlobal("window", {
    localStorage: {
      getItem: (key: string) => items.get(key) ?? null,
      setItem: (key: string, value: string) => void items.set(key, value),
    },
  });
}

afterEach(() => vi.unstubAllGlobals());

describe("the alarm settings", () => {
  it("keep what each of two tabs has changed", () => {
    stored(null);
    const one = new AlarmMonitor(createAppStore());
    const other = new AlarmMonitor(createAppStore());
    one.changeSettings({ sound: true });
    other.changeSettings({ patienceMs: 12_500 });
    expect(loadSettings()).toEqual({ patienceMs: 12_500, notify: false, sound: true });
  });

  it("are read as they were saved", () => {
    stored(null);
    expect(loadSettings()).toEqual(FIRST);
    const settings = { patienceMs: 12_500, notify: true, sound: true };
    saveSettings(settings);
    expect(loadSettings()).toEqual(settings);
    saveSettings({ ...settings, patienceMs: undefined });
    expect(loadSettings()).toEqual({ notify: true, sound: true });
  });

  test.each([
    "",
    "null",
    "{",
    "[]",
    "7",
    '"on"',
    '{"notify":"yes","sound":1,"patienceMs":"3000"}',
    '{"patienceMs":null,"notify":{},"sound":[true]}',
    '{"patienceMs":-1}',
    '{"patienceMs":0}',
    '{"patienceMs":1e999}',
    `{"patienceMs":${MIN_LEADERLESS_MS - 1}}`,
    `{"patienceMs":${MAX_LEADERLESS_MS + 1}}`,
    '{"__proto__":{"notify":true,"sound":true,"patienceMs":5000}}',
  ])("are the defaults when the storage holds %s", (text) => {
    stored(text);
    expect(loadSettings()).toEqual(FIRST);
  });

  it("are the defaults when the browser forbids its storage; saving breaks nothing", () => {
    const forbidden = () => {
      throw new DOMException("denied", "SecurityError");
    };
    vi.stubGlobal("window", { localStorage: { getItem: forbidden, setItem: forbidden } });
    expect(loadSettings()).toEqual(FIRST);
    expect(() => saveSettings(FIRST)).not.toThrow();
  });

  it("are two switches and an allowed time, whatever the storage holds", async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (json) => {
        const { notify, sound, patienceMs, ...more } = parseSettings(json);
        expect([typeof notify, typeof sound, more]).toEqual(["boolean", "boolean", {}]);
        expect(patienceMs === undefined || isAllowedThreshold(patienceMs)).toBe(true);
      }),
    );
  });
});
