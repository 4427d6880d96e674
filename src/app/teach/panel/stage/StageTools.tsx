/** The additions of a simulation to the stage: node menu, line drawing, and refusals. */
import { useEffect } from "react";
import type { MountedStage } from "../../../store/index.ts";
import { useActions, usePage } from "../../../parts/page/index.ts";
import { DrawLine } from "../actions/DrawLine.tsx";
import { splitGroups } from "../actions/split-groups.ts";
import { NodeMenu } from "./NodeMenu.tsx";
import { classroom, useClassroom } from "../classroom.ts";
import { useSimulation } from "../use-simulation.ts";
import { useStageMenu } from "./use-stage-menu.ts";

export function StageTools({ stage }: { stage: MountedStage | undefined }) {
  const open = useSimulation();
  const menu = useClassroom(({ menu: open }) => open);
  const isDrawing = useClassroom((open) => open.isDrawing);
  useStageMenu(stage);
  useOpenPanel(open?.simulation.chosenMessage);
  useComplaint(open?.simulation.refusal);
  if (open === undefined) return null;
  const { state } = open.simulation;
  const node = state.nodes.find(({ uuid }) => uuid === menu?.uuid);
  return (
    <>
      {isDrawing && stage !== undefined && (
        <DrawLine
          state={state}
          stage={stage}
          onCut={(side) =>
            open.controls.act({ type: "partition", groups: splitGroups(state, side) })
          }
          onEnd={() => classroom.setState({ isDrawing: false })}
        />
      )}
      {menu !== undefined && node !== undefined && (
        <NodeMenu
          key={node.uuid}
          node={node}
          state={state}
          at={menu}
          onAction={(action) => open.controls.act(action)}
          onClose={() => classroom.setState({ menu: undefined })}
        />
      )}
    </>
  );
}

/** Says why the simulation refused an action where the page says all such things. */
function useComplaint(refusal: string | undefined): void {
  const { view } = usePage();
  useEffect(() => {
    if (refusal === undefined) return undefined;
    view.setState({ complaint: refusal });
    return () => {
      if (view.getState().complaint === refusal) view.setState({ complaint: undefined });
    };
  }, [view, refusal]);
}

/** Opens the panel when a message is chosen on the stage. */
function useOpenPanel(chosen: number | undefined): void {
  const actions = useActions();
  useEffect(() => {
    if (chosen === undefined) return;
    actions.setTab("simulation");
    actions.setPanelOpen(true);
  }, [actions, chosen]);
}
