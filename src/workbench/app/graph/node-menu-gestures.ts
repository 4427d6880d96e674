/**
 * Listens for the gestures that open a node's menu on the graph: a right click, a long press, or
 * the menu key.
 */
import { type Point, distance } from "#viewer/core/base/index.ts";
import type { AppStore } from "../store/index.ts";
import type { StageControls } from "#viewer/app/graph/index.ts";
import { actionOf } from "#viewer/app/input/key-table.ts";
import { SIMULATION_KEYS } from "../keys/keys.ts";

const LONG_PRESS_MS = 500;
/**
 * A press within `REACH` pixels of a node's centre is on that node. A finger that moves more than
 * `SLIP` pixels is dragging, not pressing.
 */
const REACH = 28;
const SLIP = 10;

/**
 * On each of those gestures, selects the node and calls `open` with its position in the window.
 * Returns a function that stops listening.
 */
export function listenToNodeMenu(
  store: AppStore,
  stage: StageControls,
  open: (at: Point) => void,
): () => void {
  const listening = new AbortController();
  const host = document.getElementById("graph");

  const on = <Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (event: HTMLElementEventMap[Type]) => unknown,
  ): void => host?.addEventListener(type, listener, { signal: listening.signal });

  const placeOf = (uuid: string): Point | undefined => {
    const place = stage.positionOf(uuid);
    const box = host?.getBoundingClientRect();
    return place && box && { x: box.left + place.x, y: box.top + place.y };
  };

  let hasOpened = false;
  const openFor = (selected: string | undefined): void => {
    const at = selected === undefined ? undefined : placeOf(selected);
    // The menu acts on the simulation, which slow motion hides.
    if (at === undefined || store.getState().slowMotion !== undefined) return;
    store.getState().select(selected);
    hasOpened = true;
    open(at);
  };

  const openNear = (press: Point): void => {
    const away = (uuid: string): number => distance(press, placeOf(uuid) ?? { x: Infinity, y: 0 });
    const near = [...store.getState().cluster.nodes.keys()].filter((uuid) => away(uuid) <= REACH);
    openFor(near.toSorted((a, b) => away(a) - away(b))[0]);
  };

  on("contextmenu", (event) => {
    event.preventDefault();
    // Handle only the right button here. A long press and the menu key fire this event too, but
    // have their own handlers below.
    if (event.button === 2) openNear(event);
  });

  on("keydown", (event) => {
    if (actionOf(SIMULATION_KEYS, event) !== "openNodeMenu") return;
    event.preventDefault();
    openFor(store.getState().selected);
  });

  // Detect a long press with a timer, because Safari on a phone fires no `contextmenu`.
  let held: { readonly at: Point; readonly timer: number } | undefined;
  const release = (): void => window.clearTimeout(held?.timer);

  const onLongPress = (at: PointerEvent): void => {
    openNear(at);
    // Cancel the press, so that the graph doesn't take its end for a click.
    if (hasOpened) {
      host?.dispatchEvent(new PointerEvent("pointercancel", { pointerId: at.pointerId }));
    }
  };

  on("pointerdown", (at) => {
    hasOpened = false;
    release();
    if (at.pointerType === "mouse" || !at.isPrimary) return;
    held = { at, timer: window.setTimeout(() => onLongPress(at), LONG_PRESS_MS) };
  });

  // Lifting the finger must not take the focus from the menu.
  on("touchend", (event) => hasOpened && event.cancelable && event.preventDefault());
  on("pointermove", (to) => held && distance(held.at, to) > SLIP && release());
  on("pointerup", release);
  on("pointercancel", release);

  return () => {
    release();
    listening.abort();
  };
}
