/**
 * The playground's keys. They are handled last, so that menus, captions and lectures take priority.
 */
import { hasModifier } from "#viewer/app/input/key-press.ts";
import { actionOf } from "#viewer/app/input/key-table.ts";
import { TIMELINE_KEYS } from "#workbench/app/keys/keys.ts";
import { PLAYGROUND_KEYS } from "#workbench/app/keys/later-keys.ts";
import { needsOperatorView, passKeyOn } from "#workbench/app/keys/pass-key-on.ts";
import { hasSelection } from "#workbench/app/store/index.ts";
import { TEXT_FIELDS, useKeys, usePage } from "#workbench/app/ui/page/index.ts";
import { runTimeKey } from "#workbench/app/timeline/transport/time-keys.ts";
import type { ProjectorView } from "../lessons/index.ts";
import { type SimulationState, simulationOf } from "../simulation-view.ts";
import { captionControls } from "./captions/caption-controls.ts";
import { captionLossesOf } from "./captions/caption-loss.ts";
import { makeMove } from "./moves.ts";
import { undo } from "./undo.ts";
import { closeSide, playground, toggleProgress, toggleSide } from "./playground-state.ts";
import { stepDecision } from "./rules/rules-state.ts";
import { inspectMessage } from "./scene/inspect-message.ts";
import { usePlayControls } from "./use-play-controls.ts";
import { targetOf } from "./targets.ts";
import { shownState } from "../picture/index.ts";

/**
 * Elements that need keys themselves: `PRESSED` needs Space and Enter, and `SCROLLED` the arrows.
 */
const PRESSED = "a, button, summary, input:not([type=range])";
const SCROLLED = ".playground-side *, .play-logs *, input";

export function usePlaygroundKeys(projector: ProjectorView, canAct: boolean) {
  const page = usePage();
  const { store, actions } = page;
  const controls = { ...usePlayControls(), mark: captionControls(page).edit };

  const isInScope = ({ key, altKey }: KeyboardEvent, target: Element): boolean => {
    // Alt and ← is the browser's Back, unless a server is chosen.
    if (altKey && key === "ArrowLeft" && store.getState().selected === undefined) return false;
    if (key !== "Escape" && target.matches(TEXT_FIELDS)) return false;
    return !([" ", "Enter"].includes(key) && target.matches(PRESSED));
  };

  // A question that Undo has brought back must not block the next Undo.
  const isAllowed = (name: string): boolean =>
    !projector.isBlank &&
    (canAct || (name === "undo" && captionLossesOf(store).getState().length > 0));

  useKeys(PLAYGROUND_KEYS, isInScope, (name, event, target) => {
    const { selected } = store.getState();
    const state = simulationOf(store.getState())?.state;
    const isOnStrip = target.matches(".play-strip *");
    if (!hasModifier(event) && runTimeKey(event, isOnStrip ? "controls" : "picture", controls)) {
      return true;
    }

    const isForTimeline =
      isOnStrip && name === undefined && actionOf(TIMELINE_KEYS, event) !== undefined;
    if (isForTimeline || needsOperatorView(event)) {
      actions.setOperatorView(true);
      passKeyOn(event, isForTimeline ? "timeline" : "picture");
    } else if (name === undefined) {
      return false;
    } else if (name === "toggleProjector") {
      projector.toggle();
    } else if (name === "toggleProgress") {
      toggleProgress();
    } else if (name === "leave") {
      if (playground.getState().side !== undefined) {
        closeSide();
      } else if (hasSelection(store.getState())) {
        actions.select(undefined);
      } else if (projector.isOn) {
        projector.toggle();
      } else {
        return false;
      }
    } else if (!isAllowed(name) || state === undefined) {
      return false;
    } else if (name === "undo") {
      undo(store);
    } else if (name === "more") {
      toggleSide("more");
    } else if (name === "rules") {
      toggleSide("rules");
    } else if (name === "previousDecision") {
      stepDecision(page, "previous");
    } else if (name === "nextDecision") {
      stepDecision(page, "next");
    } else if (name === "inspect") {
      toggleSide("state");
    } else if (name === "inspectMessage") {
      inspectMessage(store.getState());
    } else if (name !== "choose") {
      // A key that is held down would crash and restart a server in turn.
      if (!event.repeat) makeMove(store.getState(), name);
    } else if (target.matches(SCROLLED)) {
      return false;
    } else {
      actions.select(serverFor(event.key, state, selected));
    }

    return true;
  });
}

/** The server that an arrow key, Home or End selects. Right and down go clockwise. */
function serverFor(key: string, state: SimulationState, selected: string | undefined) {
  const uuids = shownState(state).nodes.map(({ uuid }) => uuid);
  const at = uuids.indexOf(targetOf(state, selected)?.uuid ?? "");
  const next = { Home: 0, End: -1, ArrowLeft: at - 1, ArrowUp: at - 1 }[key] ?? at + 1;
  return uuids.at(next % uuids.length);
}
