/**
 * The keys that move through time, as in asciinema's player. All of them work while the transport
 * or the timeline has the focus; on a picture, only those that have no other meaning there.
 */
import { useLayoutEffect } from "react";
import { digitOf, hasModifier } from "#viewer/app/input/key-press.ts";
import { type KeyAction, actionOf } from "#viewer/app/input/key-table.ts";
import { SEEK_KEYS, TIMELINE_KEYS, PLAYBACK_KEYS } from "../../keys/keys.ts";
import type { TimeControls } from "./time-controls.ts";

const SKIP_MS = 5_000;
const FAR_SKIP_MS = 30_000;

/** Says which area the focused element is in; undefined where the playback keys don't work. */
type FocusAreaOf = (target: HTMLElement) => "picture" | "controls" | undefined;

type TimeKeyActions<Table extends typeof PLAYBACK_KEYS | typeof SEEK_KEYS> = Readonly<
  Record<KeyAction<Table>, (time: TimeControls, key: string) => void>
>;

const TIME_ACTIONS: TimeKeyActions<typeof PLAYBACK_KEYS> = {
  toggle: (time) => time.toggle(),
  previousMessage: (time) => time.step(-1, "message"),
  nextMessage: (time) => time.step(1, "message"),
  previousChange: (time) => time.step(-1, "change"),
  nextChange: (time) => time.step(1, "change"),
  slower: (time) => time.changeSpeed(-1),
  faster: (time) => time.changeSpeed(1),
  rewind: (time) => time.rewind(),
  toggleLoop: (time) => time.toggleLoop(),
  mark: (time) => time.mark(),
  previousMarker: (time) => time.toMarker(-1),
  nextMarker: (time) => time.toMarker(1),
};

const SEEK_ACTIONS: TimeKeyActions<typeof SEEK_KEYS> = {
  skipBack: (time) => time.skip(-SKIP_MS),
  skipForward: (time) => time.skip(SKIP_MS),
  skipFarBack: (time) => time.skip(-FAR_SKIP_MS),
  skipFarForward: (time) => time.skip(FAR_SKIP_MS),
  seekTenth: (time, digit) => time.seekFraction(Number(digit) / 10),
  seekBeginning: (time) => time.seekFraction(0),
  goLive: (time) => time.goLive(),
};

/** Handles a key that is not a playback key, and returns whether it did anything. */
type OnOtherKey = (event: KeyboardEvent) => boolean;
const ignore: OnOtherKey = () => false;

/**
 * Listens for the playback keys on the whole document. The arguments must keep their identity
 * between renders, or the listeners are added anew each time.
 */
export function useTimeKeys(focus: FocusAreaOf, time: TimeControls, onOther = ignore): void {
  // A layout effect, so that the keys work as soon as their buttons are visible.
  useLayoutEffect(() => {
    const pressed = (event: KeyboardEvent): void => {
      if (hasModifier(event) || event.defaultPrevented) return;
      const { target } = event;
      const area = target instanceof HTMLElement ? focus(target) : undefined;
      if (area === undefined || isTakenBy(target, event.key)) return;
      if (!runTimeKey(event, area, time) && !onOther(event)) return;
      event.preventDefault();
      event.stopPropagation();
    };

    const listening = new AbortController();
    // Keys are normally handled in the capture phase, ahead of the graph, where Space would inspect
    // a node. For an element with its own keys they are handled while bubbling, so that it goes
    // first.
    for (const capture of [true, false]) {
      const listener = (event: KeyboardEvent): void => {
        if (hasOwnKeys(event.target) !== capture) pressed(event);
      };
      document.addEventListener("keydown", listener, { capture, signal: listening.signal });
    }

    return () => listening.abort();
  }, [focus, time, onOther]);
}

/** Runs the playback command of this key, and returns whether the key has one. */
export function runTimeKey(
  event: KeyboardEvent,
  area: "picture" | "controls",
  time: TimeControls,
): boolean {
  const seek = area === "controls" ? seekActionOf(event) : undefined;
  const anywhere = actionOf(PLAYBACK_KEYS, event);
  if (seek !== undefined) {
    SEEK_ACTIONS[seek](time, digitOf(event) ?? event.key);
  } else if (anywhere !== undefined) {
    TIME_ACTIONS[anywhere](time, event.key);
  }
  return (seek ?? anywhere) !== undefined;
}

/** A sign in the row of digits keeps its own meaning, such as "-" on a French keyboard's 6. */
function seekActionOf(event: KeyboardEvent): KeyAction<typeof SEEK_KEYS> | undefined {
  const action = actionOf(SEEK_KEYS, event);
  const other = actionOf(PLAYBACK_KEYS, event) ?? actionOf(TIMELINE_KEYS, event);
  return action === "seekTenth" && other !== undefined ? undefined : action;
}

/**
 * Whether the focused element needs this key itself: Space presses a button, arrows move a slider,
 * and a text field or a menu takes every key.
 */
function isTakenBy(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof HTMLElement)) return false;
  if (target.closest("[role=menu]") !== null) return true;
  if (target.matches("button")) return key === " ";
  if (target.matches("input:not([type=range]), textarea")) return true;
  return target.matches("input, select") && key.length > 1;
}

/** Whether the element handles keys itself, which it declares with `data-own-keys`. */
function hasOwnKeys(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.matches("[data-own-keys]");
}
