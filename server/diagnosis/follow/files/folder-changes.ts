/** Pauses polling while the operating system reports no change in the logs' folders. */
import { type FSWatcher, watch } from "node:fs";

/** The longest pause between polls, since network and container mounts may report no changes. */
const REST_MS = 500;

export class FolderChanges {
  /** The watcher of each folder; undefined for a folder that can't be watched. */
  readonly #watchers = new Map<string, FSWatcher | undefined>();
  /** The operating system has reported a change since the last rest ended. */
  #isReported = false;
  /**
   * How the last rest ended: it was `woken` by a report, or it `timed out`. Once a poll finds a
   * change that was never reported, the reports are `unreliable`, and polling never rests again.
   */
  #state: "woken" | "timed out" | "unreliable" = "woken";
  #wake = (): void => {};

  /**
   * Waits for a change in `folders`, for at most `REST_MS`. `hasChanged` says whether the last poll
   * found a change.
   */
  async rest(folders: ReadonlySet<string>, hasChanged: boolean): Promise<void> {
    if (hasChanged && this.#state === "timed out" && !this.#isReported) this.#state = "unreliable";
    if (this.#state === "unreliable") return this.close();

    for (const [folder, watcher] of this.#watchers) {
      if (folders.has(folder)) continue;
      watcher?.close();
      this.#watchers.delete(folder);
    }

    for (const folder of folders) {
      if (this.#watchers.get(folder) === undefined) this.#watchers.set(folder, this.#watch(folder));
    }

    if (!this.#isReported) {
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, REST_MS);
        this.#wake = () => resolve(clearTimeout(timer));
      });
    }

    this.#state = this.#isReported ? "woken" : "timed out";
    this.#isReported = false;
  }

  close(): void {
    for (const watcher of this.#watchers.values()) watcher?.close();
    this.#watchers.clear();
    this.#wake();
  }

  #watch(folder: string): FSWatcher | undefined {
    const report = (): void => {
      this.#isReported = true;
      this.#wake();
    };
    try {
      const watcher = watch(folder, report).on("error", report);
      // Something may have been written since the last poll.
      report();
      return watcher;
    } catch {
      return undefined;
    }
  }
}
