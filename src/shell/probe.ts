/** `window.raftglass`: lets browser tests read the page's state, and wait until nothing moves. */
import type { RunningApp } from "./create-app.ts";

interface NameBox {
  readonly name: string;
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export interface PageProbe {
  readonly frames: number;
  readonly records: number;
  readonly state: string;
  /** The playhead stands still. */
  readonly isPaused: boolean;
  /** Where a node is on the stage, in CSS pixels. */
  placeOf(uuid: string): { readonly x: number; readonly y: number } | undefined;
  /** The nodes' labels and their boxes, in CSS pixels at the default text size. */
  readonly names: readonly NameBox[];
  /** Resolves when nothing moves and everything is drawn. */
  idle(): Promise<void>;
}

declare global {
  interface Window {
    raftglass: PageProbe;
  }
}

export function publishProbe({ store, stage }: RunningApp): void {
  window.raftglass = {
    get frames() {
      return stage()?.frames ?? 0;
    },
    get records() {
      return store.getState().session?.eventLog.next ?? 0;
    },
    get state() {
      return store.getState().status?.type ?? "none";
    },
    get isPaused() {
      return store.getState().session?.isPaused?.() ?? false;
    },
    get names() {
      stage()?.drawIfMoving();
      return (stage()?.lastScene?.labels ?? []).map(({ name, box }) => ({ name, ...box }));
    },
    placeOf: (uuid) => stage()?.positionOf(uuid),
    idle: () =>
      new Promise((resolve) => {
        const check = (): void => {
          if (stage()?.isIdle ?? true) resolve();
          else window.setTimeout(check, 20);
        };
        check();
      }),
  };
}
