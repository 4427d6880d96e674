/** What each button and key of the playground does now, and to which server. */
import type { HostActionType } from "#classroom/core/simulation/index.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import { selectionText } from "#workbench/app/ui/actions/index.ts";
import {
  type SimulatedNode,
  type SimulationState,
  type ViewerAction,
  SHOWN_KEY,
  controlsOf,
  simulationOf,
} from "../simulation-view.ts";
import { playgroundText as text } from "./playground.text.ts";
import { isWayCut, selectedWay, toggleOf } from "./scene/links.ts";
import { newestLeader, targetOf, timeOutTarget } from "./targets.ts";
import { showRefusal } from "./playground-state.ts";

export type MoveName = keyof typeof text.impossible;

interface Move {
  /** The button's two words: "Write", "to S1". */
  readonly label: readonly [verb: string, target: string];
  /** The action to perform, or undefined if the move is impossible now. */
  readonly action: ViewerAction | undefined;
}

export function movesOf(appState: AppState): Readonly<Record<MoveName, Move>> | undefined {
  const simulation = simulationOf(appState);
  if (simulation === undefined) return undefined;

  const { state, explanations } = simulation;
  const { selected, session } = appState;

  const on = (type: HostActionType & keyof typeof text.verbs, node?: SimulatedNode): Move => ({
    label: [text.verbs[type], node?.name ?? ""],
    action: node && { type, node: node.id },
  });

  const target = targetOf(state, selected);
  const way = selectedWay(state, appState.selectedLink);
  const crashed = state.nodes.filter(({ status }) => status === "stopped");
  const crashOf = ({ uuid }: SimulatedNode): number =>
    explanations.findLastIndex((each) => each.kind === "stopped" && each.uuid === uuid);
  const latest = crashed.toSorted((a, b) => crashOf(b) - crashOf(a))[0];
  const now = simulation.playing ? (session?.playheadTime() ?? 0) : 0;
  const next =
    state.inFlight.find(({ id }) => id === simulation.chosenMessage) ??
    state.inFlight.find(({ arrivesAt }) => arrivesAt >= now);

  return {
    crash: on(target?.status === "stopped" ? "restart" : "crash", target),
    restart: on("restart", latest),
    write: writeTo(target?.uuid === selected ? target : newestLeader(state)),
    cut: way
      ? { label: selectionText.toggleLink(isWayCut(state, way)), action: toggleOf(state, way) }
      : on(target && state.isolated.includes(target.id) ? "reconnect" : "isolate", target),
    heal: { label: [text.verbs.heal, ""], action: hasCut(state) ? { type: "heal" } : undefined },
    drop: { label: text.drop, action: next && { type: "drop-message", id: next.id } },
    timeOut: on("time-out-now", timeOutTarget(state, selected)),
  };
}

function writeTo(node: SimulatedNode | undefined): Move {
  return {
    label: [text.verbs.write, node === undefined ? "" : text.to(node.name)],
    action: node && { type: "write", node: node.id, key: SHOWN_KEY },
  };
}

export function hasCut({ groups, isolated, cuts = [] }: SimulationState): boolean {
  return groups.length + isolated.length + cuts.length > 0;
}

export function makeMove(state: AppState, name: MoveName): void {
  const action = movesOf(state)?.[name].action;
  const cluster = simulationOf(state)?.state;
  if (action !== undefined) {
    controlsOf(state.session)?.act(action);
  } else if (cluster !== undefined) {
    const [what, why] = text.impossible[name];
    const cause = (name === "drop" ? whyUnsent(cluster) : undefined) ?? why;
    showRefusal({ at: cluster.at, kind: "action", uuid: "", text: what, why: cause });
  }
}

/** A server sends only after its disk write, but the rules already draw its messages. */
function whyUnsent({ nodes, unsent }: SimulationState): string | undefined {
  const sender = nodes.find(({ uuid }) => uuid === unsent[0]?.from);
  return sender && text.unsent(sender.name);
}
