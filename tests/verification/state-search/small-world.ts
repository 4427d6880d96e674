/**
 * A world of a few nodes for the search. It has no clock, and every message ever sent can arrive at
 * any time, repeatedly or never. So delays, losses and duplicates need no moves of their own.
 */

import { hasBecomeLeader } from "#classroom/core/invariants/checked-step.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import {
  type FaultId,
  type StepInput,
  type RaftMessage,
  type NodeId,
  type RaftOptions,
  type RaftVariant,
  type StepOutput,
  type RaftNode,
  optionsFor,
} from "#classroom/core/raft/index.ts";
import {
  INVARIANTS,
  type SimulatedViolation,
  checkStep,
} from "#classroom/core/invariants/index.ts";
import { ENDLESS_INFLIGHT, NEVER_TICKS, nodeOf } from "./timeless.ts";
import type { SmallWorld } from "./small-shape.ts";
import type { Transitions } from "./transitions.ts";

export interface Bounds {
  readonly rules: RaftVariant;
  readonly nodes: number;
  readonly terms: number;
  /** Maximum number of elections in the whole run. */
  readonly campaigns: number;
  /** Maximum number of client writes, in addition to the no-op of each term. */
  readonly writes: number;
  readonly crashes: number;
  /** Maximum number of additional heartbeats in the whole run. */
  readonly heartbeats: number;
  readonly broken: readonly FaultId[];
}

export type Move =
  | { readonly type: "campaign" | "write" | "crash" | "heartbeat"; readonly node: NodeId }
  | { readonly type: "deliver"; readonly message: RaftMessage; readonly number: number };

export interface MoveResult {
  readonly world: SmallWorld;
  readonly before: RaftNode;
  /** Undefined when the node was restarted. */
  readonly output: StepOutput | undefined;
  /** The numbers of the messages sent. */
  readonly sent: readonly number[];
  readonly after: RaftNode;
  readonly violation: SimulatedViolation | undefined;
}

function optionsOf(id: NodeId, bounds: Bounds): RaftOptions {
  const { rules, broken } = bounds;
  return optionsFor(id, {
    rules,
    electionTicks: NEVER_TICKS,
    seed: 0,
    broken,
    maxInflight: ENDLESS_INFLIGHT,
    maxEntriesPerMessage: 1,
  });
}

export function firstWorld(bounds: Bounds, transitions: Transitions): SmallWorld {
  const ids = Array.from({ length: bounds.nodes }, (_, index) => index + 1);
  return {
    nodes: ids.map((id) => transitions.first(id, ids, optionsOf(id, bounds))),
    campaigns: 0,
    writes: 0,
    crashes: 0,
    heartbeats: 0,
    history: transitions.firstHistory(),
  };
}

/** All moves that are possible next, except for deliveries. */
export function movesOf(world: SmallWorld, bounds: Bounds): readonly Move[] {
  const moves: Move[] = [];
  // At the start all nodes are equal, so the first candidate can be called node 1.
  const isFirst = world.campaigns === 0;
  for (const checked of world.nodes) {
    const node = nodeOf(checked);
    const { id, role, term } = node;
    if (role === "leader") {
      if (world.writes < bounds.writes) moves.push({ type: "write", node: id });
      if (world.heartbeats < bounds.heartbeats) moves.push({ type: "heartbeat", node: id });
    } else if (
      world.campaigns < bounds.campaigns &&
      term < bounds.terms &&
      (!isFirst || id === 1)
    ) {
      moves.push({ type: "campaign", node: id });
    }

    if (world.crashes < bounds.crashes && !isFirst) moves.push({ type: "crash", node: id });
  }

  return moves;
}

export function applyMove(world: SmallWorld, move: Move, transitions: Transitions): MoveResult {
  const id = move.type === "deliver" ? move.message.to : move.node;
  const checked = requireValue(world.nodes[id - 1], `node ${id}`);
  const name = move.type === "deliver" ? move.number : `${move.type} ${world.writes}`;
  const transition =
    transitions.get(checked, name) ?? transitions.make(checked, name, inputOf(move, world));
  const { after, output, sent } = transition;
  const nodeBefore = nodeOf(checked);
  const nodeAfter = nodeOf(after);
  const result = { before: nodeBefore, output, sent, after: nodeAfter };

  // Nothing changes and nothing is sent.
  if (after === checked && move.type === "deliver" && sent.length === 0) {
    return { ...result, world, violation: undefined };
  }

  const nodes = after === checked ? world.nodes : world.nodes.with(id - 1, after);
  const event = {
    before: output === undefined ? undefined : nodeBefore,
    after: nodeAfter,
    disk: after.disk,
    output,
    nodes,
  };

  const violation = checkStep(event, world.history, INVARIANTS);
  const isMemorable =
    nodeBefore.log !== nodeAfter.log ||
    nodeBefore.commitIndex !== nodeAfter.commitIndex ||
    hasBecomeLeader(event);

  const history = isMemorable
    ? transitions.historyAfter(world.history, transition, event)
    : world.history;
  return { ...result, world: nextWorld(world, move, nodes, history), violation };
}

function nextWorld(
  world: SmallWorld,
  { type }: Move,
  nodes: SmallWorld["nodes"],
  history: SmallWorld["history"],
): SmallWorld {
  if (type === "deliver" && nodes === world.nodes && history === world.history) return world;
  const { campaigns, writes, crashes, heartbeats } = world;

  return {
    nodes,
    campaigns: campaigns + (type === "campaign" ? 1 : 0),
    writes: writes + (type === "write" ? 1 : 0),
    crashes: crashes + (type === "crash" ? 1 : 0),
    heartbeats: heartbeats + (type === "heartbeat" ? 1 : 0),
    history,
  };
}

function inputOf(move: Move, world: SmallWorld): StepInput | undefined {
  switch (move.type) {
    case "deliver":
      return { type: "message", message: move.message };
    case "write":
      return { type: "propose", value: `w${world.writes + 1}` };
    case "heartbeat":
      return { type: "tick", count: 1 };
    case "campaign":
      return { type: "campaign" };
    case "crash":
      break;
  }

  return undefined;
}
