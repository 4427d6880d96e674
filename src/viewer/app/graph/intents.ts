/** Turns gestures and keys on the stage into actions: select, pin, and move the camera. */
import { type Point, type Size, clamp } from "#viewer/core/base/index.ts";
import type { NodePair } from "#viewer/core/picture/layout/index.ts";
import { isRepeatedClick } from "../input/double-click.ts";
import { bindKeys } from "../input/key-table.ts";
import { GRAPH_KEYS } from "./graph-keys.ts";
import type { GraphSelection } from "./graph-model.ts";
import { type PointerIntents, listenToPointer } from "./pointer.ts";
import type { StagedSession } from "./staged-session.ts";

interface IntentDeps {
  readonly selection: GraphSelection;
  readonly staged: () => StagedSession | undefined;
  readonly size: () => Size;
  readonly hover: (uuid: string | undefined, isClickable: boolean) => void;
  readonly isEmbedded: boolean;
  /** The picture must be drawn again. */
  readonly onChange: () => void;
  /** Node positions have changed and should be saved. */
  readonly onPositionsChanged: () => void;
}

export interface StageIntents extends Omit<PointerIntents, "zoom">, Omit<KeyIntents, "zoom"> {
  /** Zooms around the middle of the stage if no point is given. */
  zoom(factor: number, around?: Point): void;
}

/** How far an arrow key moves a node, in pixels at zoom 1. */
const NUDGE = 16;
/** A drag stops this many pixels before the edge of the stage. */
const RIM = 24;
const DOUBLE_CLICK_ZOOM = 1.6;
/** A click on a pinned node waits this long for the second click that would unpin it. */
const DOUBLE_CLICK_MS = 300;

/** The nodes that the last two clicks hit. */
interface Clicks {
  last: string | undefined;
  previous: string | undefined;
  /** The timer that will show the details of a pinned node. */
  waiting?: ReturnType<typeof setTimeout>;
}

export function createIntents(deps: IntentDeps): StageIntents {
  const clicks: Clicks = { last: undefined, previous: undefined };
  return {
    sharesScrolling: deps.isEmbedded,
    ...createMoveIntents(deps, clicks),
    ...createSelectIntents(deps, clicks),
  };
}

type MoveIntents = Pick<
  StageIntents,
  "grab" | "drag" | "drop" | "pan" | "zoom" | "fit" | "doubleClick" | "nudge" | "togglePin"
>;

function createMoveIntents(deps: IntentDeps, clicks: Clicks): MoveIntents {
  const { selection, staged, size, onChange, onPositionsChanged } = deps;
  let held: { readonly uuid: string; readonly offX: number; readonly offY: number } | undefined;
  const placeOf = (uuid: string | undefined): Point | undefined =>
    uuid === undefined ? undefined : staged()?.layout.positionOf(uuid);

  const zoom = (factor: number, around?: Point): void => {
    const { width, height } = size();
    staged()?.viewport.zoom(size(), factor, around ?? { x: width / 2, y: height / 2 });
    onChange();
  };

  const pinAt = (uuid: string, at: Point): void => {
    staged()?.pin(uuid, at);
    onChange();
  };

  const free = (uuid: string): void => {
    staged()?.layout.unpin(uuid);
    onPositionsChanged();
    onChange();
  };

  return {
    grab(at) {
      const uuid = staged()?.findNodeAt(at);
      const place = placeOf(uuid);
      const world = staged()?.toWorld(at, size());
      if (uuid === undefined || place === undefined || world === undefined) return "ground";
      held = { uuid, offX: place.x - world.x, offY: place.y - world.y };
      return "item";
    },
    drag(to) {
      // The pointer may leave the stage, but the node stays on it.
      const { width, height } = size();
      const inside = { x: clamp(to.x, RIM, width - RIM), y: clamp(to.y, RIM, height - RIM) };
      const world = staged()?.toWorld(inside, size());
      if (held === undefined || world === undefined) return;
      staged()?.hold(held.uuid, { x: world.x + held.offX, y: world.y + held.offY });
      onChange();
    },
    drop() {
      held = undefined;
      staged()?.layout.release();
      onChange();
      onPositionsChanged();
    },
    pan(byX, byY) {
      staged()?.viewport.pan(byX, byY);
      onChange();
    },
    zoom,
    fit() {
      staged()?.fit();
      onChange();
    },
    doubleClick(at) {
      // The first click may have unfolded the panel, which moves the node from under the pointer.
      const uuid = clicks.previous ?? staged()?.findNodeAt(at);
      if (uuid === undefined) return zoom(DOUBLE_CLICK_ZOOM, at);
      selection.select(uuid);
      if (staged()?.layout.pins.has(uuid) !== true) return selection.inspect?.("pointer");
      clearTimeout(clicks.waiting);
      selection.leaveInspector?.();
      free(uuid);
    },
    nudge(dx, dy) {
      const selected = selection.selected();
      const place = placeOf(selected);
      if (selected === undefined || place === undefined) return;
      pinAt(selected, { x: place.x + dx * NUDGE, y: place.y + dy * NUDGE });
      onPositionsChanged();
    },
    togglePin() {
      const selected = selection.selected();
      const place = placeOf(selected);
      if (selected === undefined || place === undefined) return;
      if (staged()?.layout.pins.has(selected) === true) {
        free(selected);
      } else {
        pinAt(selected, { x: place.x, y: place.y });
        onPositionsChanged();
      }
    },
  };
}

type SelectIntents = Omit<StageIntents, keyof MoveIntents>;

function createSelectIntents(deps: IntentDeps, clicks: Clicks): SelectIntents {
  const { selection, staged, hover } = deps;
  const deselect = (): void => {
    selection.select(undefined);
    selection.leaveInspector?.();
  };

  const atEnd = (last: boolean): string | undefined => staged()?.findNodeAtEnd(last);
  const linkAt = (at: Point, gesture: "click" | "hover"): NodePair | undefined =>
    selection.offersLinks?.(gesture) ? staged()?.findLinkAt(at) : undefined;

  /** A clicked node has no tooltip until the pointer has left it, since that would cover arrows. */
  let dismissed: string | undefined;
  return {
    click(at) {
      const inspects = selection.inspectsOnClick?.() ?? true;
      const uuid = staged()?.findNodeAt(at);
      clicks.previous = clicks.last;
      clicks.last = uuid;
      clearTimeout(clicks.waiting);

      if (uuid === undefined) {
        // The second click of a double click would deselect a link again.
        if (isRepeatedClick()) return undefined;
        selection.clickBesideNodes(linkAt(at, "click"));
        return selection.leaveInspector?.();
      }

      dismissed = uuid;
      hover(undefined, true);
      selection.select(uuid);

      if (!inspects) return;
      if (staged()?.layout.pins.has(uuid) !== true) return selection.inspect?.("pointer");

      clicks.waiting = setTimeout(() => selection.inspect?.("pointer"), DOUBLE_CLICK_MS);
    },
    hover(at) {
      const uuid = at && staged()?.findNodeAt(at);
      if (uuid !== dismissed) dismissed = undefined;
      const link = at && linkAt(at, "hover");
      hover(uuid === dismissed ? undefined : uuid, (uuid ?? link) !== undefined);
    },
    selectTowards(dx, dy) {
      const selected = selection.selected();
      selection.select(staged()?.findNodeTowards(selected, dx, dy));
    },
    inspect() {
      if (selection.selected() === undefined) selection.select(atEnd(false));
      selection.inspect?.("key");
    },
    deselect,
    selectEnd: (last) => selection.select(atEnd(last)),
  };
}

interface KeyIntents {
  /** Selects the next node in a direction. */
  selectTowards(dx: number, dy: number): void;
  /** Moves the selected node and pins it. */
  nudge(dx: number, dy: number): void;
  /** Moves the camera, in pixels. */
  pan(byX: number, byY: number): void;
  zoom(factor: number): void;
  fit(): void;
  togglePin(): void;
  inspect(): void;
  deselect(): void;
  /** Selects the first or the last node. */
  selectEnd(last: boolean): void;
}

const ZOOM_STEP = 1.25;
const PAN_PX = 48;

/** Binds the graph's keys. They work only while the stage itself has the focus. */
export function listenToKeys(host: HTMLElement, intents: KeyIntents): () => void {
  return bindKeys(host, GRAPH_KEYS, {
    selectTowards: (dx, dy) => intents.selectTowards(dx, dy),
    selectFirst: () => intents.selectEnd(false),
    selectLast: () => intents.selectEnd(true),
    inspect: () => intents.inspect(),
    nudge: (dx, dy) => intents.nudge(dx, dy),
    togglePin: () => intents.togglePin(),
    deselect: () => intents.deselect(),
    pan: (dx, dy) => intents.pan(-dx * PAN_PX, -dy * PAN_PX),
    zoomIn: () => intents.zoom(ZOOM_STEP),
    zoomOut: () => intents.zoom(1 / ZOOM_STEP),
    fit: () => intents.fit(),
  });
}

/** Listens to pointer and keys on the stage's element. `scale`: CSS pixels per picture unit. */
export function listenToHost(
  host: HTMLElement,
  intents: StageIntents,
  scale: () => number,
): () => void {
  const stops = [listenToPointer(host, intents, scale), listenToKeys(host, intents)];
  return () => {
    for (const stop of stops) stop();
  };
}
