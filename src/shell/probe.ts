/** `window.raftglass`: lets browser tests read the page's state, and wait until nothing moves. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import type { RunningApp } from "./create-app.ts";

interface NameBox {
  readonly name: string;
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

interface PageProbe {
  readonly frames: number;
  readonly records: number;
  /** `records` without the notes of whose view the stream is, which depend on its timing. */
  readonly sentRecords: number;
  readonly state: string;
  /** The rules of Raft have yet to be checked on a reloaded past. */
  readonly isChecking: boolean;
  /** The playhead stands still. */
  readonly isPaused: boolean;
  /** Where a node is on the stage, in CSS pixels. */
  placeOf(uuid: string): { readonly x: number; readonly y: number } | undefined;
  /** The nodes' labels and their boxes, in CSS pixels at the default text size. */
  readonly names: readonly NameBox[];
  /** All texts on top of the graph, such as tallies, and the line and term under each name. */
  readonly plates: readonly string[];
  readonly details: Readonly<Record<string, string>>;
  readonly terms: Readonly<Record<string, number | undefined>>;
  /** The texts in the graph: each member's value by its name, and the clients' boxes. */
  readonly values: Readonly<Record<string, string>>;
  readonly clients: readonly string[];
  /** For each ring of votes, the distance from its node's centre to the middle of its segments. */
  readonly ringRadii: readonly number[];
  /** How many links are marked as cut. */
  readonly cuts: number;
  /** Each node's disc, and the heights of its name and value, in the units of `names`. */
  readonly discs: readonly Readonly<Record<"x" | "y" | "radius" | "name" | "value", number>>[];
  /** Resolves when nothing moves and everything is drawn. */
  idle(): Promise<void>;
}

declare global {
  interface Window {
    raftglass: PageProbe;
  }
}

/** The notes that have been found, since the event log may drop them later. */
const foundViewNotes = memoizeWeak<EventLog, Set<number>>(() => new Set());

function viewNotesIn(eventLog: EventLog): readonly number[] {
  const found = foundViewNotes(eventLog);
  for (let seq = eventLog.first; seq < eventLog.next; seq++) {
    const note = eventLog.noteAt(seq);
    if (note?.type !== "change" || note.sentence !== "") continue;
    if (note.change.before?.inferred.view !== note.change.after?.inferred.view) found.add(seq);
  }
  return [...found];
}

export function publishProbe({ store, stage }: RunningApp): void {
  window.raftglass = {
    get frames() {
      return stage()?.frames ?? 0;
    },
    get records() {
      return store.getState().session?.eventLog.next ?? 0;
    },
    get sentRecords() {
      const { session } = store.getState();
      if (session === undefined) return 0;
      const { next } = session.eventLog;
      return next - viewNotesIn(session.fullEventLog).filter((seq) => seq < next).length;
    },
    get state() {
      return store.getState().status?.type ?? "none";
    },
    get isChecking() {
      return store.getState().session?.ruleWatch?.isPostponed ?? false;
    },
    get isPaused() {
      return store.getState().session?.isPaused?.() ?? false;
    },
    get names() {
      stage()?.drawIfMoving();
      return (stage()?.lastScene?.labels ?? []).map(({ name, box }) => ({ name, ...box }));
    },
    get ringRadii() {
      const rings = stage()?.lastScene?.rings.values() ?? [];
      return [...rings].map(({ inner, outer }) => (inner + outer) / 2);
    },
    get cuts() {
      return stage()?.lastScene?.cuts.length ?? 0;
    },
    get values() {
      const { values = [], nodes } = stage()?.lastScene ?? {};
      return Object.fromEntries(
        [...values].map(([node, { text }]) => [nodes?.name[node] ?? "", text]),
      );
    },
    get plates() {
      return (stage()?.lastScene?.plates ?? []).map(({ text }) => text);
    },
    get details() {
      const labels = stage()?.lastScene?.labels ?? [];
      return Object.fromEntries(labels.map(({ name, detail }) => [name, detail]));
    },
    get terms() {
      const labels = stage()?.lastScene?.labels ?? [];
      return Object.fromEntries(labels.map(({ name, term }) => [name, term]));
    },
    get clients() {
      return (stage()?.lastScene?.clients ?? []).map(({ text }) => text);
    },
    get discs() {
      const scene = stage()?.lastScene;
      if (scene === undefined) return [];
      return scene.labels.map(({ node, size }) => ({
        x: scene.nodes.x[node] ?? 0,
        y: scene.nodes.y[node] ?? 0,
        radius: scene.nodes.radii[node] ?? 0,
        name: size,
        value: scene.values.get(node)?.height ?? 0,
      }));
    },
    placeOf: (uuid) => stage()?.positionOf(uuid),
    idle: () =>
      new Promise((resolve) => {
        const check = (): void => {
          if (stage()?.isIdle ?? true) {
            resolve();
          } else {
            window.setTimeout(check, 20);
          }
        };
        check();
      }),
  };
}
