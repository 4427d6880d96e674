/** The servers that the playground's actions are aimed at. */
import { inMilliseconds } from "#classroom/core/simulation/index.ts";
import type { SimulatedNode, SimulationState } from "../simulation-view.ts";

export function isRunningLeader({ status, role }: SimulatedNode): boolean {
  return status === "running" && role === "leader";
}

/** The leader of the highest term. */
export function newestLeader({ nodes }: SimulationState): SimulatedNode | undefined {
  return nodes.filter(isRunningLeader).toSorted((a, b) => b.term - a.term)[0];
}

/** The chosen server, else the newest leader, else the first one that runs. */
export function targetOf(
  state: SimulationState,
  selected: string | undefined,
): SimulatedNode | undefined {
  const nodes = state.nodes.filter(({ status }) => status !== "removed");
  return (
    nodes.find(({ uuid }) => uuid === selected) ??
    newestLeader(state) ??
    nodes.find(({ status }) => status === "running") ??
    nodes[0]
  );
}

/**
 * The server that "Time out" acts on: the selected one if it has an election timer, or else the one
 * that is next to time out.
 */
export function timeOutTarget(
  state: SimulationState,
  selected: string | undefined,
): SimulatedNode | undefined {
  const waiting = state.nodes.filter(({ timer }) => timer !== undefined);
  // Held timers never run out, so fall back to the first server that has a timer.
  if (state.setup.holdsTimers === true) {
    return waiting.find(({ uuid }) => uuid === selected) ?? waiting[0];
  }

  // Compare recently restarted timers by their full length. Heartbeats restart them one by one,
  // which would make the name on the button flicker.
  const lately = state.at - 2 * inMilliseconds(state.setup.pace.heartbeat);
  const left = ({ timer }: SimulatedNode): number =>
    timer === undefined ? Infinity : timer.expiresAt - Math.max(timer.startedAt, lately);

  return (
    waiting.find(({ uuid }) => uuid === selected) ??
    waiting.toSorted((a, b) => left(a) - left(b))[0]
  );
}
