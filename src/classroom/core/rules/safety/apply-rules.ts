/** Checks that all nodes apply the same commands, in the order of the log. */
import { displayText } from "#viewer/core/base/index.ts";
import type { TestMark } from "../../printed/index.ts";
import type { Writer } from "../evidence/node-instances.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";
import type { TermRecords } from "./term-record.ts";

type AppliedMark = Extract<TestMark, { type: "applied" }>;

interface Applied extends AppliedMark {
  readonly proof: MessageEvidence;
}

/** How many of the newest applied commands are kept for comparison. */
const COMMANDS_LIMIT = 100_000;
/** So many keys are told apart at one index. */
const KEYS_LIMIT = 16;

export class ApplyRules {
  readonly #report: OnViolation;
  readonly #terms: TermRecords;
  /** The first command that any node applied at each index, and the first with each other key. */
  readonly #commands = new Map<number, Applied[]>();
  /** The last command or snapshot that each node has applied since it started. */
  readonly #last = new Map<string, Applied>();

  constructor(report: OnViolation, terms: TermRecords) {
    this.#terms = terms;
    this.#report = report;
  }

  lastOf(node: string): Applied | undefined {
    return this.#last.get(node);
  }

  /** Forgets how far the node has applied its log, because it starts over after a restart. */
  onRestart(node: string): void {
    this.#last.delete(node);
  }

  onApplied(applied: Applied, { showsRestarts, mayBeStopped, mayBeOfEarlierTest }: Writer): void {
    const { node, index, isSnapshot } = applied;
    const last = this.#last.get(node);
    if (mayBeStopped) {
      this.#last.delete(node);
    } else {
      this.#last.set(node, applied);
      const isBack = last !== undefined && index < last.index + (isSnapshot ? 0 : 1);
      const isGap = last !== undefined && !isSnapshot && !this.#areNoOps(last.index + 1, index);
      if (last !== undefined && (isGap || (isBack && showsRestarts))) {
        this.#reportOrder(last, applied, isBack);
      }
    }

    if (!isSnapshot && !mayBeOfEarlierTest) this.#checkCommand(applied);
  }

  /** Whether all skipped entries may be no-ops that open a term, which nobody applies (§8). */
  #areNoOps(from: number, until: number): boolean {
    for (let index = from; index < until; index += 1) {
      const isFirst = [...this.#terms.before(Infinity)].some(
        ({ start }) => start?.index === index - 1,
      );
      if (!isFirst || this.#commands.has(index)) return false;
    }
    return true;
  }

  #reportOrder(last: Applied, next: Applied, isBack: boolean): void {
    const { node, index, isSnapshot } = next;
    const what = (each: Applied): string =>
      `${each.isSnapshot ? "a snapshot up to " : ""}entry ${each.index}`;

    const sentence = (name: (uuid: string) => string): string =>
      index === last.index && !last.isSnapshot
        ? `${name(node)} applied entry ${index} twice.`
        : `${name(node)} applied ${what(next)} right after ${what(last)}.`;

    // An old snapshot may be harmless, and a skipped entry may be internal to Raft. So a gap is
    // proved only if some node has applied the skipped entry.
    const isProved = isBack ? !isSnapshot : this.#commands.has(index - 1);
    const proof = [last.proof, next.proof];
    this.#report("applied-out-of-order", [node], proof, sentence, isProved ? undefined : "noted");
  }

  #checkCommand(applied: Applied): void {
    const { node, index, command } = applied;
    const firsts = this.#commands.get(index);
    if (firsts === undefined) {
      this.#commands.set(index, [applied]);
      const [oldest = index] = this.#commands.keys();
      if (this.#commands.size > COMMANDS_LIMIT) this.#commands.delete(oldest);
      return;
    }

    const first = firsts.find((each) => areComparable(each, applied));
    if (first === undefined && firsts.length < KEYS_LIMIT) firsts.push(applied);
    if (command === undefined || first?.command === undefined || command === first.command) return;

    const [was, is] = [first.command, command].map((text) => displayText(text, 40));

    this.#report("different-commands", [first.node, node], [first.proof, applied.proof], (name) => {
      const other = node === first.node ? `later ${is}` : `${name(node)} applied ${is}`;
      const where = was === is ? " They differ in a part that is not shown." : "";
      return `${name(first.node)} applied ${was} at index ${index}, but ${other}.${where}`;
    });
  }
}

/** Commands that were hashed with different keys differ even if they were the same. */
function areComparable({ keys: a = "" }: Applied, { keys: b = "" }: Applied): boolean {
  return a.startsWith(b) || b.startsWith(a);
}
