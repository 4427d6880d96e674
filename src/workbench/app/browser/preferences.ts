/** Loads and saves the viewer's preferences, such as the theme, recent hosts and node positions. */
import type { NodePosition } from "#viewer/core/base/index.ts";
import { parseExporters, withoutToken } from "#viewer/app/socket/index.ts";
import { type SourceName, type PreferenceStorage, RECENT_LIMIT } from "../store/index.ts";
import { type Storages, readStored, readStoredJson, writeStored } from "./storage.ts";
import { createStoredValue } from "./stored-value.ts";

type Positions = ReadonlyMap<string, NodePosition>;

export interface Preferences extends PreferenceStorage {
  loadPositions(name: SourceName): Positions;
  savePositions(name: SourceName, positions: Positions): void;
}

type PreferenceKey = "theme" | "clock" | "places" | `panel.${"live" | "files"}`;

/** Node positions are stored for at most this many clusters, and this many nodes of each. */
const CLUSTERS = 6;
const NODES = 5_000;
const UUID_LENGTH = 128;

/**
 * Creates preferences backed by `storages`, by default the window's. With `{}` nothing is stored.
 */
export function createPreferences(storages?: Storages): Preferences {
  const read = (key: PreferenceKey): unknown => readStoredJson(key, storages);
  const write = (key: PreferenceKey, value: unknown): void =>
    writeStored(key, JSON.stringify(value), storages);
  /** The positions in each cluster, as this tab last loaded or saved them. */
  const ownPositions = new Map<string, Positions>();

  return {
    loadTheme() {
      const theme = read("theme");
      return theme === "light" || theme === "dark" ? theme : "system";
    },
    saveTheme: (theme) => write("theme", theme),
    loadTimeFormat() {
      const format = read("clock");
      return format === "utc" || format === "elapsed" ? format : "local";
    },
    saveTimeFormat: (format) => write("clock", format),
    loadPanelOpen(kind) {
      const isOpen = read(`panel.${kind}`);
      return typeof isOpen === "boolean" ? isOpen : undefined;
    },
    savePanelOpen: (kind, isOpen) => write(`panel.${kind}`, isOpen),
    loadTimelineFolded() {
      const stored = readStored("timeline", storages);
      return stored === "folded" || stored === "unfolded" ? stored === "folded" : undefined;
    },
    saveTimelineFolded: (isFolded) =>
      writeStored("timeline", isFolded ? "folded" : "unfolded", storages),
    loadPlotsShown: () => readStored("plots", storages) === "shown",
    savePlotsShown: (areShown) => writeStored("plots", areShown ? "shown" : "hidden", storages),
    recent: createStoredValue("recent", { parse: parseRecent }, storages),
    loadPositions(name) {
      const positions = positionsOf(entriesOf(read("places")).get(keyOf(name)));
      ownPositions.set(keyOf(name), positions);
      return positions;
    },
    savePositions(name, positions) {
      const key = keyOf(name);
      const before = ownPositions.get(key) ?? new Map();
      if (positions.size === 0 && before.size === 0) return;
      ownPositions.set(key, positions);

      const all = entriesOf(read("places"));
      const merged = withChanges(positionsOf(all.get(key)), before, positions);
      // Move this cluster to the end of the list, because the oldest ones are dropped first.
      all.delete(key);
      if (merged.size > 0) all.set(key, rowsOf(merged));
      write("places", [...all].slice(-CLUSTERS));
    },
  };
}

/** Whether sound or notifications are on for alarms. If so, a hidden tab must keep reconnecting. */
export function announcesAlarms(storages?: Storages): boolean {
  const settings = readStoredJson("alarms", storages);
  if (typeof settings !== "object" || settings === null) return false;
  return Reflect.get(settings, "notify") === true || Reflect.get(settings, "sound") === true;
}

function parseRecent(json: unknown): readonly string[] {
  const urls = new Set<string>();
  for (const item of listOf(json)) {
    const parsed = typeof item === "string" ? parseExporters(item) : undefined;
    if (parsed?.ok === true) urls.add(withoutToken(parsed.value));
  }
  return [...urls].slice(0, RECENT_LIMIT);
}

/** Applies to `stored` only what this tab has changed, so that other tabs' changes stay. */
function withChanges(stored: Positions, before: Positions, now: Positions): Positions {
  const merged = new Map([...stored].filter(([uuid]) => now.has(uuid) || !before.has(uuid)));
  for (const [uuid, position] of now) {
    const { x, y, pinned } = before.get(uuid) ?? {};
    if (x === position.x && y === position.y && pinned === position.pinned) continue;
    merged.delete(uuid);
    merged.set(uuid, position);
  }
  return merged;
}

function keyOf(name: SourceName): string {
  return name.type === "live" ? name.url : `${name.type} ${name.title}`.slice(0, 200);
}

function listOf(json: unknown): readonly unknown[] {
  return Array.isArray(json) ? (json as readonly unknown[]) : [];
}

function entriesOf(json: unknown): Map<string, unknown> {
  const entries = listOf(json).filter(
    (item): item is [string, unknown] => Array.isArray(item) && typeof item[0] === "string",
  );
  return new Map(entries.slice(-CLUSTERS));
}

function rowsOf(positions: Positions): unknown[] {
  const rows: unknown[] = [];
  for (const [uuid, { x, y, pinned }] of [...positions].slice(-NODES)) {
    if (uuid.length > UUID_LENGTH) continue;
    rows.push([uuid, Math.round(x * 10) / 10, Math.round(y * 10) / 10, pinned ? 1 : 0]);
  }
  return rows;
}

function positionsOf(json: unknown): Map<string, NodePosition> {
  const positions = new Map<string, NodePosition>();
  for (const row of listOf(json).slice(0, NODES)) {
    const [uuid, x, y, pinned] = listOf(row);
    if (typeof uuid !== "string" || !isCoordinate(x) || !isCoordinate(y)) continue;
    positions.set(uuid, { x, y, pinned: pinned === 1 });
  }
  return positions;
}

function isCoordinate(value: unknown): value is number {
  return typeof value === "number" && Math.abs(value) < 1e6;
}
