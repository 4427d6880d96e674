/** What the pointer and the keys do in the sequence. */
import { type Point, clamp } from "#viewer/core/base/index.ts";
import { type PointerIntents, listenToPointer } from "#viewer/app/graph/index.ts";
import { bindKeys } from "#viewer/app/input/key-table.ts";
import { SEQUENCE_KEYS } from "../keys/later-keys.ts";
import type { Actions, AppStore } from "../store/index.ts";
import type { SequenceTarget } from "./canvas/index.ts";
import type { createSequenceViewStore } from "./view-state.ts";
import type { ViewWindow } from "./view-window.ts";

export interface SequenceControls {
  readonly viewState: ReturnType<typeof createSequenceViewStore>;
  readonly window: ViewWindow;
  /** The uuids of the nodes, in the order of their lanes. */
  readonly order: readonly string[];
  under(at: Point): SequenceTarget | undefined;
  /** Moves the view by this many pixels. */
  pan(byX: number, byY: number): void;
  zoomBy(factor: number, share?: number): void;
  showAll(): void;
  showBeginning(): void;
  follow(): void;
  select(seq: number | undefined): void;
  selectNext(by: 1 | -1): void;
}

interface SequencePage {
  readonly host: HTMLElement;
  readonly store: AppStore;
  readonly actions: Actions;
  readonly scale: () => number;
}

const DOUBLE_CLICK_ZOOM = 1.6;
const KEY_ZOOM = 1.4;
/** One key press pans the sequence by this fraction of the view. */
const KEY_PAN = 0.1;

/** Listens to the pointer and the keys, and returns the functions that remove the listeners. */
export function listenToInput(sequence: SequenceControls, page: SequencePage): (() => void)[] {
  return [
    listenToPointer(page.host, pointerIntents(sequence, page), page.scale),
    bindKeys(page.host, SEQUENCE_KEYS, keyActions(sequence, page)),
  ];
}

function pointerIntents(
  sequence: SequenceControls,
  { host, store, actions }: SequencePage,
): PointerIntents {
  const { window } = sequence;
  return {
    pan: (byX, byY) => sequence.pan(byX, byY),
    scroll: (by) =>
      window.isFolded || window.isAcross ? sequence.pan(by, 0) : sequence.pan(0, by),
    isList: () => window.isFolded,
    zoom: (factor, at) => sequence.zoomBy(factor, window.shareOf(at)),
    doubleClick(at) {
      if (!window.isFolded) sequence.zoomBy(DOUBLE_CLICK_ZOOM, window.shareOf(at));
    },
    click(at) {
      const hit = sequence.under(at);
      const steps = store.getState().slowMotion?.replay.steps ?? [];
      if (hit?.type === "step") {
        actions.showStep(
          steps.findIndex((step) => step === hit.step || step.parts?.includes(hit.step)),
        );
      } else if (hit?.type !== "arrow") {
        actions.select(hit?.uuid);
      }

      sequence.select(hit?.type === "arrow" ? hit.seq : undefined);
    },
    hover(at) {
      const hit = at && sequence.under(at);
      host.style.cursor = hit === undefined ? "" : "pointer";
      store.getState().setHint("sequence", hit?.text);
    },
  };
}

function keyActions(
  sequence: SequenceControls,
  { store, actions }: SequencePage,
): Parameters<typeof bindKeys<typeof SEQUENCE_KEYS>>[2] {
  const selectNextNode = (by: number): void => {
    const { order } = sequence;
    const at = order.indexOf(store.getState().selected ?? "");
    const start = by > 0 ? 0 : order.length - 1;
    const next = at < 0 ? start : clamp(at + by, 0, order.length - 1);
    if (order[next] !== undefined) actions.select(order[next]);
  };

  return {
    selectNext(time, lines) {
      if (time === 0) {
        selectNextNode(lines);
      } else {
        sequence.selectNext(time > 0 ? 1 : -1);
      }
    },
    pan(time, lines) {
      const { along, across } = sequence.window.plotSize;
      const byTime = -time * KEY_PAN * along;
      const byLanes = -lines * KEY_PAN * across;
      if (sequence.window.isAcross) {
        sequence.pan(byTime, byLanes);
      } else {
        sequence.pan(byLanes, byTime);
      }
    },
    zoomIn: () => sequence.zoomBy(KEY_ZOOM),
    zoomOut: () => sequence.zoomBy(1 / KEY_ZOOM),
    showAll: () => sequence.showAll(),
    showBeginning: () => sequence.showBeginning(),
    follow: () => sequence.follow(),
    seek() {
      const { selected } = sequence.viewState.getState();
      // Slow motion hides the playhead.
      if (selected !== undefined && !store.getState().slowMotion) actions.seek(selected.at);
    },
    deselect() {
      if (sequence.viewState.getState().selected === undefined) actions.select(undefined);
      sequence.select(undefined);
    },
  };
}
