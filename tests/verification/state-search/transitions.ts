/**
 * Caches the steps of nodes and the histories after them. In very many worlds, the same few nodes
 * receive the same few messages.
 */

import type { CheckHistory } from "#classroom/core/invariants/history.ts";
import {
  type StepInput,
  type NodeId,
  type RaftOptions,
  type StepOutput,
  type RaftNode,
  emptyDisk,
  membershipOf,
  restartNode,
  step,
  applyWrite,
} from "#classroom/core/raft/index.ts";
import {
  type CheckedNode,
  type CheckedStep,
  emptyHistory,
  recordStep,
} from "#classroom/core/invariants/index.ts";
import { type NumberedHistory, type NumberedNode, InternedParts } from "./parts.ts";
import { nodeOf, withoutTimers } from "./timeless.ts";

interface Transition {
  readonly after: NumberedNode;
  /** Undefined when the node was restarted; `after` has the new node. */
  readonly output: StepOutput | undefined;
  /** The numbers of the messages sent. */
  readonly sent: readonly number[];
}

export class Transitions {
  readonly parts = new InternedParts();
  readonly #known = new Map<NumberedNode, Map<number | string, Transition>>();
  readonly #histories = new Map<NumberedHistory, Map<Transition, NumberedHistory>>();

  /** A new node. */
  first(id: NodeId, members: readonly NodeId[], options: RaftOptions): NumberedNode {
    const disk = emptyDisk(membershipOf(members));
    return this.#seen(restartNode(options, disk).node, {
      id,
      node: undefined,
      disk,
      hasLostDisk: false,
    });
  }

  firstHistory(): NumberedHistory {
    return this.parts.history(emptyHistory());
  }

  /** The cached result. Equal names mean equal inputs: the number of a message, or a text. */
  get(checked: NumberedNode, name: number | string): Transition | undefined {
    return this.#known.get(checked)?.get(name);
  }

  /** Runs the step and caches it. An undefined input restarts the node. */
  make(checked: NumberedNode, name: number | string, input: StepInput | undefined): Transition {
    const transition = this.#make(checked, input);
    mapIn(this.#known, checked).set(name, transition);
    return transition;
  }

  /** The history after this transition. */
  historyAfter(
    history: NumberedHistory,
    transition: Transition,
    made: CheckedStep,
  ): NumberedHistory {
    const ofHistory = mapIn(this.#histories, history);
    let after = ofHistory.get(transition);
    if (after === undefined) {
      const copy = copyHistory(history);
      recordStep(copy, made);
      after = this.parts.history(copy);
      ofHistory.set(transition, after);
    }
    return after;
  }

  #make(checked: NumberedNode, input: StepInput | undefined): Transition {
    const before = nodeOf(checked);
    if (input === undefined) {
      const { node } = restartNode(before.options, checked.disk);
      return { after: this.#seen(node, checked), output: undefined, sent: [] };
    }

    const output = step(before, input);
    const after = this.#seen(output.node, {
      ...checked,
      disk: applyWrite(checked.disk, output.write),
    });

    const sent = output.messages.map((message) => this.parts.numberOf(message));
    return { after, output: { ...output, node: nodeOf(after) }, sent };
  }

  #seen(node: RaftNode, { id, disk }: CheckedNode): NumberedNode {
    return this.parts.node({ id, node: withoutTimers(node), disk, hasLostDisk: false });
  }
}

function mapIn<Key, Inner, Value>(outer: Map<Key, Map<Inner, Value>>, key: Key): Map<Inner, Value> {
  let inner = outer.get(key);
  if (inner === undefined) {
    inner = new Map();
    outer.set(key, inner);
  }
  return inner;
}

function copyHistory(history: CheckHistory): CheckHistory {
  return {
    leaders: new Map(history.leaders),
    entries: new Map(history.entries),
    committed: new Map(history.committed),
    lastCommitted: history.lastCommitted,
  };
}
