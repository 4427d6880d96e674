import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { NodePosition } from "#viewer/core/base/index.ts";
import { parseExporter } from "#viewer/app/socket/index.ts";
import { type SourceName, RECENT_LIMIT } from "../store/index.ts";
import { createPreferences } from "./index.ts";

const LIVE: SourceName = { type: "live", url: "ws://host:10100/" };
const POSITIONS = new Map<string, NodePosition>([
  ["node-1", { x: 12.3, y: -4, pinned: true }],
  ["__proto__", { x: 0, y: 1e5, pinned: false }],
]);

function storage(first: Readonly<Record<string, string>> = {}) {
  const items = new Map(Object.entries(first));
  return {
    items,
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
  };
}

describe("preferences", () => {
  it("comes back on the next visit", () => {
    const localStorage = storage();
    const preferences = createPreferences({ localStorage });
    preferences.saveTheme("dark");
    preferences.recent.update(() => ["ws://a/", "ws://b/"]);
    preferences.savePositions(LIVE, POSITIONS);
    preferences.savePositions({ type: "recording", title: "x" }, new Map());
    const next = createPreferences({ localStorage });
    expect(next.loadTheme()).toBe("dark");
    expect(next.recent.read()).toEqual(["ws://a/", "ws://b/"]);
    expect(next.loadPositions(LIVE)).toEqual(POSITIONS);
    expect(next.loadPositions({ type: "live", url: "ws://other/" })).toEqual(new Map());
    expect(next.loadPositions({ type: "recording", title: "x" })).toEqual(new Map());
  });

  it("of places is the same again however often it goes round", async () => {
    const place = fc.record({
      x: fc.double({ min: -99_999, max: 99_999, noNaN: true }),
      y: fc.double({ min: -99_999, max: 99_999, noNaN: true }),
      pinned: fc.boolean(),
    });

    const entry = fc.tuple(fc.string({ unit: "binary", maxLength: 40 }), place);
    await fc.assert(
      fc.property(fc.array(entry, { minLength: 1, maxLength: 20 }), (entries) => {
        const preferences = createPreferences({ localStorage: storage() });
        const places = new Map(entries);
        preferences.savePositions(LIVE, places);
        const once = preferences.loadPositions(LIVE);
        expect([...once.keys()]).toEqual([...places.keys()]);

        for (const [uuid, { x, y, pinned }] of once) {
          expect(Math.abs(x - (places.get(uuid)?.x ?? NaN))).toBeLessThanOrEqual(0.051);
          expect(Math.abs(y - (places.get(uuid)?.y ?? NaN))).toBeLessThanOrEqual(0.051);
          expect(pinned).toBe(places.get(uuid)?.pinned);
        }

        preferences.savePositions(LIVE, once);
        expect(preferences.loadPositions(LIVE)).toEqual(once);
      }),
    );
  });

  it("is bounded: clusters, nodes, recent exporters, long names", () => {
    const localStorage = storage();
    const preferences = createPreferences({ localStorage });
    for (let n = 0; n < 30; n++) {
      preferences.savePositions({ type: "live", url: `ws://host-${n}/` }, POSITIONS);
      // The one that is looked at again and again is never the oldest.
      preferences.savePositions(LIVE, POSITIONS);
    }

    const left = Array.from({ length: 30 }, (_, n) =>
      preferences.loadPositions({ type: "live", url: `ws://host-${n}/` }),
    ).filter(({ size }) => size > 0);
    expect(left).toHaveLength(5);
    expect(preferences.loadPositions(LIVE)).toEqual(POSITIONS);

    const many = Array.from({ length: 6_000 }, (_, n): [string, NodePosition] => [
      ...([`n${n}`, { x: n, y: 0, pinned: false }] as const),
    ]);

    preferences.savePositions(
      LIVE,
      new Map([["x".repeat(1_000_000), { x: 1, y: 1, pinned: true }], ...many]),
    );

    const loaded = preferences.loadPositions(LIVE);
    expect([loaded.size, loaded.has("n5999"), loaded.has("n0")]).toEqual([5_000, true, false]);

    preferences.recent.update(() => Array.from({ length: 40 }, (_, n) => `ws://host-${n}/`));
    expect(createPreferences({ localStorage }).recent.read()).toHaveLength(RECENT_LIMIT);
  });
});

describe("two tabs", () => {
  const pin = (x: number): NodePosition => ({ x, y: 0, pinned: true });
  function twoTabs() {
    const localStorage = storage();
    const open = () => createPreferences({ localStorage });
    return { one: open(), other: open(), open };
  }

  it("add to one list of exporters, and a forgotten one stays forgotten", () => {
    const { one, other, open } = twoTabs();
    one.recent.update((recent) => ["ws://a/", ...recent]);
    other.recent.update((recent) => ["ws://b/", ...recent]);
    one.recent.update((recent) => recent.filter((url) => url !== "ws://a/"));
    other.recent.update((recent) => ["ws://c/", ...recent]);
    expect(open().recent.read()).toEqual(["ws://c/", "ws://b/"]);
  });

  it("keep each other's pins, and a pin that was removed stays removed", () => {
    const { one, other, open } = twoTabs();
    const stored = () => Object.fromEntries(open().loadPositions(LIVE));
    one.savePositions(LIVE, new Map([["a", pin(1)]]));
    const loaded = other.loadPositions(LIVE);

    one.savePositions(LIVE, new Map([["a", pin(2)]]));
    other.savePositions(LIVE, new Map([...loaded, ["b", pin(3)]]));
    expect(stored()).toEqual({ a: pin(2), b: pin(3) });

    one.savePositions(LIVE, new Map());
    other.savePositions(LIVE, loaded);
    expect(stored()).toEqual({});
  });
});

describe("storage that is broken", () => {
  const keys = ["raftglass.theme", "raftglass.recent", "raftglass.places"];
  const loaded = (text: string): void => {
    const preferences = createPreferences({
      localStorage: storage(Object.fromEntries(keys.map((key) => [key, text]))),
    });
    expect(["system", "light", "dark"]).toContain(preferences.loadTheme());
    const recent = preferences.recent.read();
    expect(recent.length).toBeLessThanOrEqual(RECENT_LIMIT);
    expect(new Set(recent).size).toBe(recent.length);
    for (const item of recent) expect(parseExporter(item)).toEqual({ ok: true, value: item });

    for (const [uuid, { x, y, pinned }] of preferences.loadPositions(LIVE)) {
      expect([typeof uuid, typeof pinned]).toEqual(["string", "boolean"]);
      expect(Number.isFinite(x) && Number.isFinite(y)).toBe(true);
    }

    // And it can be written over.
    preferences.savePositions(LIVE, POSITIONS);
    expect(preferences.loadPositions(LIVE)).toEqual(POSITIONS);
  };

  it.each([
    "",
    "{",
    "null",
    '"dark"',
    '[["ws://host:10100/",[["a",1,2,1],["b",null,2,0],["c",1e999,0,0],[1,2,3],[],"x"]]]',
    '[["ws://host:10100/",{"length":5}],["ws://host:10100/",3],[],[null]]',
    '["host","host","ws://host:10100/","ws://host:10100/","javascript:1",{},null,"a b"]',
    '{"__proto__":{"x":1},"length":3}',
    `[${"[".repeat(3_000)}${"]".repeat(3_000)}]`,
  ])("does no harm: %.40s", (text) => loaded(text));

  it("does no harm, whatever JSON it holds", async () => {
    await fc.assert(fc.property(fc.json(), loaded));
  });

  it.each([
    ["is absent", undefined],
    [
      "throws at every touch",
      {
        getItem: (): never => {
          throw new Error("SecurityError");
        },
        setItem: (): never => {
          throw new Error("QuotaExceededError");
        },
      },
    ],
  ])("keeps only the open page's list of exporters when it %s", (_, localStorage) => {
    const preferences = createPreferences(localStorage && { localStorage });
    preferences.saveTheme("light");
    preferences.recent.update(() => ["ws://a/"]);
    preferences.savePositions(LIVE, POSITIONS);
    expect([
      preferences.loadTheme(),
      preferences.recent.read(),
      preferences.loadPositions(LIVE).size,
    ]).toEqual(["system", ["ws://a/"], 0]);
  });
});
