/** What the pointer and the keys do in the diagram. */
import { type Point, clamp } from "../../core/base/index.ts";
import { type PointerIntents, listenToPointer } from "../graph/stage/index.ts";
import { bindKeys } from "../keys/key-table.ts";
import { SEQUENCE_KEYS } from "../keys/lazy-keys.ts";
import { setPointed } from "../ui/reading-line.ts";
import type { Actions, AppStore } from "../store/index.ts";
import type { SequenceTarget } from "./canvas/index.ts";
import type { createSequenceViewStore } from "./view-state.ts";
import type { ViewWindow } from "./view-window.ts";

export interface SequenceControls {
  readonly viewState: ReturnType<typeof createSequenceViewStore>;
  readonly window: ViewWindow;
  /** The uuids of the lanes. */
  readonly order: readonly string[];
  under(at: Point): SequenceTarget | undefined;
  /** By pixels. */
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
  readonly view: AppStore;
  readonly actions: Actions;
  readonly scale: () => number;
}

const DOUBLE_CLICK_ZOOM = 1.6;
const KEY_ZOOM = 1.4;
/** A key moves the diagram by this part of the view. */
const KEY_PAN = 0.1;

/** Returns the functions that stop listening. */
export function listenToInput(diagram: SequenceControls, page: SequencePage): (() => void)[] {
  return [
    listenToPointer(page.host, pointerIntents(diagram, page), page.scale),
    bindKeys(page.host, SEQUENCE_KEYS, keyActions(diagram, page)),
  ];
}

function pointerIntents(
  diagram: SequenceControls,
  { host, view, actions }: SequencePage,
): PointerIntents {
  const { window } = diagram;
  return {
    pan: (byX, byY) => diagram.pan(byX, byY),
    scroll: (by) => (window.isFolded || window.isAcross ? diagram.pan(by, 0) : diagram.pan(0, by)),
    isList: () => window.isFolded,
    zoom: (factor, at) => diagram.zoomBy(factor, window.shareOf(at)),
    doubleClick(at) {
      if (!window.isFolded) diagram.zoomBy(DOUBLE_CLICK_ZOOM, window.shareOf(at));
    },
    click(at) {
      const hit = diagram.under(at);
      const steps = view.getState().slowMotion?.replay.steps ?? [];
      if (hit?.type === "step") actions.showStep(steps.indexOf(hit.step));
      else if (hit?.type !== "arrow") actions.select(hit?.uuid);
      diagram.select(hit?.type === "arrow" ? hit.seq : undefined);
    },
    hover(at) {
      const hit = at && diagram.under(at);
      host.style.cursor = hit === undefined ? "" : "pointer";
      setPointed(view, "diagram", hit?.text);
    },
  };
}

function keyActions(
  diagram: SequenceControls,
  { view, actions }: SequencePage,
): Parameters<typeof bindKeys<typeof SEQUENCE_KEYS>>[2] {
  const selectNextNode = (by: number): void => {
    const { order } = diagram;
    const at = order.indexOf(view.getState().selected ?? "");
    const start = by > 0 ? 0 : order.length - 1;
    const next = at < 0 ? start : clamp(at + by, 0, order.length - 1);
    if (order[next] !== undefined) actions.select(order[next]);
  };
  return {
    selectNext(time, lines) {
      if (time === 0) selectNextNode(lines);
      else diagram.selectNext(time > 0 ? 1 : -1);
    },
    pan(time, lines) {
      const { along, across } = diagram.window.room;
      const [byTime, byLanes] = [-time * KEY_PAN * along, -lines * KEY_PAN * across];
      if (diagram.window.isAcross) diagram.pan(byTime, byLanes);
      else diagram.pan(byLanes, byTime);
    },
    zoomIn: () => diagram.zoomBy(KEY_ZOOM),
    zoomOut: () => diagram.zoomBy(1 / KEY_ZOOM),
    showAll: () => diagram.showAll(),
    showBeginning: () => diagram.showBeginning(),
    follow: () => diagram.follow(),
    seek() {
      const { selected } = diagram.viewState.getState();
      if (selected !== undefined) void actions.seek(selected.at);
    },
    deselect() {
      if (diagram.viewState.getState().selected === undefined) actions.select(undefined);
      diagram.select(undefined);
    },
  };
}
