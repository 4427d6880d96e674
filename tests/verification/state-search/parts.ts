/**
 * Stores nodes, histories and messages once each, and numbers them. Very many worlds consist of
 * only a few different ones.
 */

import type { CheckHistory } from "#classroom/core/invariants/history.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import type { RaftMessage } from "#classroom/core/raft/index.ts";
import type { CheckedNode } from "#classroom/core/invariants/index.ts";
import { mirroredHistory, mirroredMessage, mirroredSeen } from "./symmetry-reduction.ts";

/** Equal nodes are the same object, and have one number, counted from 0. */
export interface NumberedNode extends CheckedNode {
  readonly number: number;
}

/** The same for histories. It is no longer changed. */
export interface NumberedHistory extends CheckHistory {
  readonly number: number;
}

export class InternedParts {
  readonly #nodes = new Map<string, NumberedNode>();
  readonly #histories = new Map<string, NumberedHistory>();
  readonly #numbers = new Map<string, number>();
  readonly #messages: RaftMessage[] = [];

  /** By number. Each is the mirror image of the other. */
  readonly #mirroredNodes: NumberedNode[] = [];
  readonly #mirroredHistories: NumberedHistory[] = [];
  readonly #mirroredMessages: number[] = [];

  mirroredNode(checked: NumberedNode): NumberedNode {
    const { number } = checked;
    this.#mirroredNodes[number] ??= this.node(mirroredSeen(checked));
    return this.#mirroredNodes[number];
  }

  mirroredHistory(history: NumberedHistory): NumberedHistory {
    const { number } = history;
    this.#mirroredHistories[number] ??= this.history(mirroredHistory(history));
    return this.#mirroredHistories[number];
  }

  mirroredMessage(number: number): number {
    this.#mirroredMessages[number] ??= this.numberOf(mirroredMessage(this.message(number)));
    return this.#mirroredMessages[number];
  }

  node(checked: CheckedNode): NumberedNode {
    const text = textOf(checked);
    let known = this.#nodes.get(text);
    if (known === undefined) {
      known = { ...checked, number: this.#nodes.size };
      this.#nodes.set(text, known);
    }
    return known;
  }

  history(history: CheckHistory): NumberedHistory {
    const text = textOfHistory(history);
    let known = this.#histories.get(text);
    if (known === undefined) {
      known = { ...history, number: this.#histories.size };
      this.#histories.set(text, known);
    }
    return known;
  }

  /** The number of a message. Equal messages have equal numbers. */
  numberOf(message: RaftMessage): number {
    const text = JSON.stringify(message);
    let number = this.#numbers.get(text);
    if (number === undefined) {
      number = this.#messages.length;
      this.#numbers.set(text, number);
      this.#messages.push(message);
    }
    return number;
  }

  message(number: number): RaftMessage {
    return requireValue(this.#messages[number], `message ${number}`);
  }
}

/** Everything that decisions depend on. Unless a rule is broken, memory and disk are the same. */
function textOf({ id, node, disk }: CheckedNode): string {
  const { role, leader, commitIndex, progress, votes, log } = requireValue(node, `node ${id}`);
  const known = progress.map(({ matchIndex, nextIndex, state, probeSent }) => {
    return [matchIndex, nextIndex, state, probeSent];
  });
  const memory = [id, role, leader, commitIndex, votes, known];
  const { term, vote } = disk;
  const isSame =
    node?.term === term && node.vote === vote && log.entries.length === disk.entries.length;
  const more = isSame ? 0 : [node?.term, node?.vote, log.entries];

  return JSON.stringify([memory, more, term, vote, disk.commitIndex, disk.entries]);
}

/** Everything that the checks use. */
function textOfHistory({ leaders, entries, committed }: CheckHistory): string {
  return JSON.stringify([
    inOrder(leaders),
    inOrder(committed).map(([index, { entry, inTerm }]) => [index, entry, inTerm]),
    inOrder(entries).map(([key, { entry, previousTerm }]) => [key, entry.data, previousTerm]),
  ]);
}

function inOrder<T>(map: ReadonlyMap<number, T>): readonly (readonly [number, T])[] {
  return [...map].toSorted(([one], [other]) => one - other);
}
