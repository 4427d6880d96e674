/**
 * What a simulation adds to the operator's view: the "modified Raft" mark, a button back to the
 * playground, and a context menu for nodes.
 */
import { useEffect, useState } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { LESSON_KEYS } from "#workbench/app/keys/later-keys.ts";
import type { Point } from "#viewer/core/base/index.ts";
import { forgetOperatorView } from "#workbench/app/browser/index.ts";
import { listenToNodeMenu } from "#workbench/app/graph/node-menu-gestures.ts";
import { OverflowButton } from "#workbench/app/ui/OverflowButton.tsx";
import { takeFocus } from "#workbench/app/ui/take-focus.ts";
import { MenuList } from "#workbench/app/ui/MenuList.tsx";
import { usePage, useAppStore, useStepKeys } from "#workbench/app/ui/page/index.ts";
import type { Actions } from "#workbench/app/store/index.ts";
import type { StageControls } from "#viewer/app/graph/index.ts";
import { useIsOffered } from "../../exercises/index.ts";
import { LectureRun, finishedStep, placeInLecture } from "../../lessons/index.ts";
import { simulationOf } from "../../simulation-view.ts";
import { moreText as text } from "../../simulation.text.ts";
import { LostCaptions } from "../captions/LostCaptions.tsx";
import { captionControls } from "../captions/caption-controls.ts";
import { movesOf } from "../moves.ts";
import { type SideColumn, openSide } from "../playground-state.ts";
import { ModifiedMark } from "./ModifiedMark.tsx";
import { serverChoices } from "./ServerGroup.tsx";
import { useSimulation } from "../use-simulation.ts";

export function OperatorTools() {
  const { store, actions } = usePage();
  const isLecture = useAppStore(({ lesson, stageOnly }) => lesson !== undefined && !stageOnly);
  const errorMessage = useAppStore((state) => simulationOf(state)?.refusal);

  useEffect(() => {
    if (errorMessage !== undefined) store.getState().showError(errorMessage);
    return () => {
      if (store.getState().errorMessage === errorMessage) store.getState().dismissError();
    };
  }, [store, errorMessage]);

  useClicker();
  return (
    <>
      <ModifiedMark />
      <LostCaptions />
      {isLecture && <LectureRun />}
      <OverflowButton
        className="button to-playground"
        ref={takeFocus}
        action={{ id: "back", label: text.back, onChoose: () => leave(actions) }}
      />
    </>
  );
}

/**
 * Lets a presenter's clicker (Page Up and Page Down) move through a lecture in the operator's view.
 * The arrow keys are left to the graph and the timeline. Slow motion takes the clicker for itself.
 */
function useClicker(): void {
  const { goOn, goBack } = captionControls(usePage());
  const isLed = placeInLecture(useAppStore(({ lesson }) => lesson)).number > 0;
  const isFinished = useAppStore((state) => finishedStep(state) !== undefined);
  const isSlow = useAppStore((state) => state.slowMotion !== undefined);
  const steps = isLed ? { goOn, goBack } : isFinished ? { goBack } : {};
  useStepKeys(LESSON_KEYS, isSlow ? {} : steps, ["PageDown", "PageUp"]);
}

function leave(actions: Actions, side?: SideColumn): void {
  openSide(side);
  forgetOperatorView();
  actions.setOperatorView(false);
}

export function NodeMenu({ stage }: { stage: StageControls }) {
  const { store, actions } = usePage();
  const [at, setAt] = useState<Point | undefined>(undefined);
  useEffect(() => listenToNodeMenu(store, stage, setAt), [store, stage]);
  const open = useSimulation();
  const isOffered = useIsOffered();

  // Subscribe to the store only while the menu is open.
  const state = useAppStore((state) => at && state);
  const server = open?.simulation.state.nodes.find(({ uuid }) => uuid === state?.selected);
  if (!at || !state || !open || !server) return null;

  const moves = Object.entries(movesOf(state) ?? {}).filter(([id]) => !/restart|drop/.test(id));
  const items = [
    ...moves.map(([id, { label, action }]) => ({ id, label: label.join(" "), action })),
    ...serverChoices({ ...open, server }),
  ].flatMap(({ id, label, action }) =>
    action && isOffered(action.type)
      ? [{ id: id ?? label, label, onChoose: () => open.controls.act(action) }]
      : [],
  );

  const rest = { id: "more", label: text.rest, onChoose: () => leave(actions, "more") };
  return (
    <MenuList
      name={text.menu(server.name)}
      groups={[{ title: server.name, items: [...items, rest] }]}
      at={at}
      onClose={() => setAt(undefined)}
      returnFocus={() => moveFocus(document.getElementById("graph"))}
    />
  );
}
