/** Stores values in the browser, under keys that only this file knows. It never throws. */

/**
 * Which storage holds each key. Keys are stored with the prefix `raftglass.`, and those in
 * `sessionStorage` last only as long as the tab.
 */
const STORAGE = {
  recent: "localStorage",
  theme: "localStorage",
  /** The time format: local, UTC or elapsed. */
  clock: "localStorage",
  /** Where the viewer has put the nodes. */
  places: "localStorage",
  /** Whether the viewer has unfolded the side panel: for live sources, and for files. */
  "panel.live": "localStorage",
  "panel.files": "localStorage",
  alarms: "localStorage",
  diagram: "localStorage",
  /** Whether the viewer has folded or unfolded the timeline. */
  timeline: "localStorage",
  "replicated-log": "localStorage",
  /** Whether the viewer has folded the latest messages away. */
  latest: "localStorage",
  /** The hints that the viewer has followed, which are not shown again. */
  "hint.keys": "localStorage",
  "hint.entry": "localStorage",
  plots: "localStorage",
  memory: "localStorage",
  keep: "localStorage",
  /** The ids of the saved sessions that were deleted last, and of the one that has ended last. */
  "sessions.deleted": "localStorage",
  "sessions.ended": "localStorage",
  offline: "localStorage",
  /** The viewer's progress in the lessons, and their answers to the questions. */
  lessons: "localStorage",
  /** The exercises that the viewer has solved. */
  exercises: "localStorage",
  /** The run with which the viewer has last solved each exercise. */
  solutions: "localStorage",
  /** The questions that a teacher has begun to type, but not finished: in any tab, and in this one. */
  questions: "localStorage",
  "questions.own": "sessionStorage",
  /** The runs with captions that this tab has left for something else. */
  "lessons.left": "sessionStorage",
  /** The steps and runs that are chosen for a lecture. */
  lecture: "sessionStorage",
  /** The tokens of the servers that have served this page, and of the exporters typed in this tab. */
  tokens: "localStorage",
  "tokens.exporters": "sessionStorage",
  /** What the page's server has told this tab, for a reload at which it doesn't answer. */
  server: "sessionStorage",
  /**
   * The URL that the viewer last agreed to open in this tab, and the same for the second recording
   * of a side-by-side comparison.
   */
  agreed: "sessionStorage",
  "agreed.beside": "sessionStorage",
  /** The recording that was being written when the tab's previous page went. */
  recording: "sessionStorage",
  /** When the viewer last started afresh in this tab, for each exporter. */
  afresh: "sessionStorage",
  /** What the tab's next page needs to go on with the live session. */
  bookmark: "sessionStorage",
} as const;

export type StorageKey = keyof typeof STORAGE;

export type Storages = {
  readonly [name in (typeof STORAGE)[StorageKey]]?: Pick<Storage, "getItem" | "setItem">;
};

/** Reads a stored text. Returns `null` if there is none, and `undefined` if storage is blocked. */
export function readStored(key: StorageKey, storages?: Storages): string | null | undefined {
  try {
    return (storages ?? window)[STORAGE[key]]?.getItem(`raftglass.${key}`);
  } catch {
    return undefined;
  }
}

/**
 * Reads a stored JSON value, or `null` if it is missing or malformed. Callers must validate it,
 * because anybody can edit the browser's storage.
 */
export function readStoredJson(key: StorageKey, storages?: Storages): unknown {
  try {
    return JSON.parse(readStored(key, storages) ?? "null");
  } catch {
    return null;
  }
}

export function writeStored(key: StorageKey, text: string, storages?: Storages): void {
  try {
    (storages ?? window)[STORAGE[key]]?.setItem(`raftglass.${key}`, text);
  } catch {
    // The storage is full or blocked, so the value is not saved.
  }
}

/** Calls `listener` whenever another tab may have changed the stored text. */
export function followStored(key: StorageKey, listener: () => void): void {
  globalThis.addEventListener?.("storage", (event) => {
    // The key is null when the whole storage was cleared.
    if (event.key === null || event.key === `raftglass.${key}`) listener();
  });
  // A page in the back/forward cache gets no `storage` events.
  globalThis.addEventListener?.("pageshow", ({ persisted }) => {
    if (persisted) listener();
  });
}
