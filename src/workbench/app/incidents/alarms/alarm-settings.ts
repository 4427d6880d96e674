/** Loads and saves the alarm settings in the browser's storage, and validates what it reads. */
import { MIN_LEADERLESS_MS, MAX_LEADERLESS_MS } from "#workbench/core/history/tell/alarms/index.ts";
import { readStoredJson, writeStored } from "../../browser/index.ts";

export interface AlarmSettings {
  /**
   * How long a cluster may lack a leader before an alarm is raised. If absent, the threshold is
   * learned from the cluster's behaviour.
   */
  readonly patienceMs?: number | undefined;
  /** Whether an alarm shows a desktop notification, if the browser allows it. */
  readonly notify: boolean;
  readonly sound: boolean;
}

const DEFAULTS: AlarmSettings = { notify: false, sound: false };

export function loadSettings(): AlarmSettings {
  return parseSettings(readStoredJson("alarms"));
}

export function saveSettings(settings: AlarmSettings): void {
  writeStored("alarms", JSON.stringify(settings));
}

export function parseSettings(json: unknown): AlarmSettings {
  if (typeof json !== "object" || json === null) return DEFAULTS;
  const patienceMs: unknown = Reflect.get(json, "patienceMs");
  const isTimeout = typeof patienceMs === "number" && isAllowedThreshold(patienceMs);
  return {
    ...(isTimeout && { patienceMs }),
    notify: Reflect.get(json, "notify") === true,
    sound: Reflect.get(json, "sound") === true,
  };
}

export function isAllowedThreshold(timeoutMs: number): boolean {
  return timeoutMs >= MIN_LEADERLESS_MS && timeoutMs <= MAX_LEADERLESS_MS;
}
