/**
 * What the reading line above the timeline says: what the pointer is on, and messages of
 * success. Nothing of the kind lies over the picture.
 */
import { type StoreApi, createStore } from "zustand/vanilla";
import type { AppStore } from "../store/index.ts";

type Picture = "graph" | "sequence" | "timeline";

export interface ReadingLineState {
  /** What the pointer is on, in one sentence. */
  readonly pointed: string | undefined;
  readonly picture?: Picture;
  /** A message of success: it leaves by itself. */
  readonly notice: string | undefined;
}

const NOTICE_MS = 4_000;

const lines = new WeakMap<AppStore, StoreApi<ReadingLineState>>();
const timers = new WeakMap<AppStore, number>();

/** The line of one page: two recordings side by side have one each. */
export function readingLineOf(view: AppStore): StoreApi<ReadingLineState> {
  const line = lines.get(view) ?? createStore(() => ({ pointed: undefined, notice: undefined }));
  lines.set(view, line);
  return line;
}

/** `undefined` when the pointer is not on that picture. What another one says stays. */
export function setPointed(view: AppStore, picture: Picture, pointed: string | undefined): void {
  const line = readingLineOf(view);
  const shown = line.getState();
  if (pointed === undefined && shown.picture !== picture) return;
  if (shown.pointed !== pointed) line.setState({ pointed, picture });
}

/** Says that something was done: “Link copied”. Leaves after `NOTICE_MS`. */
export function showNotice(view: AppStore, notice: string): void {
  const line = readingLineOf(view);
  window.clearTimeout(timers.get(view));
  line.setState({ notice });
  timers.set(
    view,
    window.setTimeout(() => line.setState({ notice: undefined }), NOTICE_MS),
  );
}
