/** A cluster with random failures, for tests. A seed decides everything; each step is checked. */

import { nextRandom, requireValue } from "#viewer/core/base/index.ts";
import {
  type Disk,
  type LogEntry,
  type FaultId,
  type StepInput,
  type RaftMessage,
  type NodeChange,
  type RaftOptions,
  type StepOutput,
  type RaftNode,
  emptyDisk,
  lastIndex,
  membershipOf,
  optionsFor,
  restartNode,
  step,
  termAt,
  applyWrite,
} from "#classroom/core/raft/index.ts";

interface Committed {
  readonly entry: LogEntry;
  /** The term in which it was first committed. */
  readonly inTerm: number;
}

/** Runs until a property is violated and returns the violation; undefined when all hold. */
export function violationInRandomRun(
  seed: number,
  steps: number,
  broken: readonly FaultId[] = [],
  options: Partial<RaftOptions> = {},
): string | undefined {
  const run = new RandomFaultRun(seed, { ...options, broken });
  for (let i = 0; i < steps && run.violation === undefined; i++) run.next();
  return run.violation;
}

class RandomFaultRun {
  violation: string | undefined;
  #random: number;
  #count = 0;
  readonly #options: Partial<RaftOptions>;
  readonly #ids = [1, 2, 3, 4, 5];
  readonly #nodes = new Map<number, RaftNode>();
  readonly #disks = new Map<number, Disk>();
  #queue: RaftMessage[] = [];
  #cut: readonly number[] = [];
  readonly #leaders = new Map<number, number>();
  readonly #committed: Committed[] = [];
  readonly #reads = new Map<string, number>();

  constructor(seed: number, options: Partial<RaftOptions>) {
    this.#random = seed;
    this.#options = { maxEntriesPerMessage: 2, electionTicks: 5, ...options };
    for (const id of this.#ids) this.#boot(id, emptyDisk(membershipOf([1, 2, 3])));
  }

  #draw(below: number): number {
    const [state, value] = nextRandom(this.#random);
    this.#random = state;
    return value % below;
  }

  next(): void {
    const kind = this.#draw(100);
    const id = 1 + this.#draw(5);
    if (kind < 55) {
      this.#deliver();
    } else if (kind < 72) {
      for (const each of this.#ids) this.#give(each, { type: "tick", count: 1 });
    } else if (kind < 83) {
      this.#propose(id);
    } else if (kind < 86) {
      this.#read(id);
    } else if (kind < 89) {
      this.#change(id);
    } else if (kind < 90) {
      this.#give(id, { type: "transfer-leadership", transferee: this.#other(id) });
    } else if (kind < 92) {
      this.#give(id, { type: "campaign" });
    } else if (kind < 94) {
      this.#compact(id);
    } else if (kind < 97) {
      this.#boot(id, requireValue(this.#disks.get(id), "a disk"));
    } else if (kind < 98) {
      this.#queue = this.#queue.filter(() => this.#draw(3) === 0);
    } else {
      this.#cut = this.#draw(3) === 0 ? [] : [id, this.#other(id)];
    }
  }

  #other(id: number): number {
    return 1 + ((id + this.#draw(4)) % 5);
  }

  #boot(id: number, disk: Disk): void {
    this.#disks.set(id, disk);
    this.#take(id, restartNode(optionsFor(id, { ...this.#options, seed: this.#draw(1e6) }), disk));
  }

  #deliver(): void {
    for (let i = 0; i < 4 && this.#queue.length > 0; i++) {
      // Mostly in order, sometimes late, sometimes twice.
      const position = this.#draw(4) === 0 ? this.#draw(this.#queue.length) : 0;
      const message = requireValue(this.#queue[position], "a message");
      if (this.#draw(12) > 0) this.#queue.splice(position, 1);
      const passes = this.#cut.includes(message.from) === this.#cut.includes(message.to);
      if (passes) this.#give(message.to, { type: "message", message });
    }
    if (this.#queue.length > 200) this.#queue = this.#queue.slice(-100);
  }

  #propose(id: number): void {
    const value = String(this.#count);
    this.#count += 1;
    this.#give(id, { type: "propose", value });
  }

  #read(id: number): void {
    const context = `r${this.#count}`;
    this.#count += 1;
    this.#reads.set(context, this.#committed.length);
    this.#give(id, { type: "read", context });
  }

  #change(id: number): void {
    const types = ["add-voter", "add-voter", "remove", "add-learner"] as const;
    const changes = Array.from({ length: 1 + this.#draw(3) }, (): NodeChange => {
      return { type: requireValue(types[this.#draw(4)], "a type"), node: 1 + this.#draw(5) };
    });
    const isEnd = this.#draw(5) === 0;
    const change = { transition: "auto", changes: isEnd ? [] : changes } as const;
    this.#give(id, { type: "change-members", change });
  }

  #compact(id: number): void {
    const { applied } = requireValue(this.#nodes.get(id), "a node");
    this.#give(id, { type: "compact", index: applied - this.#draw(2), data: "" });
  }

  #give(id: number, input: StepInput): void {
    const before = requireValue(this.#nodes.get(id), "a node");
    const output = step(before, input);
    if (this.#draw(60) === 0) {
      // The node crashes before the write, or after the write but before it sends anything.
      const disk = requireValue(this.#disks.get(id), "a disk");
      this.#boot(id, this.#draw(2) === 0 ? disk : applyWrite(disk, output.write));
      return;
    }

    if (before.role === "leader" && output.node.role === "leader") {
      const lastEntry = before.log.entries.at(-1);
      if (
        lastEntry &&
        (termAt(output.node.log, lastEntry.index) ?? lastEntry.term) !== lastEntry.term
      ) {
        this.#report(`LeaderAppendOnly: ${id} at ${lastEntry.index}`);
      }

      if (lastIndex(output.node.log) < lastIndex(before.log)) {
        this.#report(`LeaderAppendOnly: ${id}`);
      }
    }

    this.#take(id, output);
  }

  #take(id: number, output: StepOutput): void {
    const { node, messages, committed, reads } = output;
    this.#nodes.set(id, node);

    this.#disks.set(
      id,
      applyWrite(this.#disks.get(id) ?? emptyDisk(node.membership), output.write),
    );

    this.#queue.push(...messages);
    if (node.role === "leader") this.#checkLeader(node);
    for (const entry of committed) this.#checkCommitted(entry, node.term);

    for (const { context, index } of reads) {
      if (index < (this.#reads.get(context) ?? 0)) this.#report(`Linearizability: ${context}`);
    }

    this.#checkLogs(node);
  }

  #checkLeader({ id, term, log }: RaftNode): void {
    const leader = this.#leaders.get(term) ?? id;
    this.#leaders.set(term, leader);
    if (leader !== id) this.#report(`ElectionSafety: ${id} and ${leader} in term ${term}`);
    for (const { entry, inTerm } of this.#committed) {
      if (inTerm >= term || entry.index < log.snapshot.index) continue;
      if (termAt(log, entry.index) !== entry.term) {
        this.#report(`LeaderCompleteness: ${id} lacks ${entry.index}`);
      }
    }
  }

  #checkCommitted(entry: LogEntry, inTerm: number): void {
    const known = this.#committed[entry.index - 1];
    if (known === undefined) {
      this.#committed[entry.index - 1] = { entry, inTerm };
    } else if (known.entry.term !== entry.term || known.entry.data !== entry.data) {
      if (JSON.stringify(known.entry) !== JSON.stringify(entry)) {
        this.#report(`StateMachineSafety: ${entry.index}`);
      }
    }
  }

  #checkLogs(node: RaftNode): void {
    for (const other of this.#nodes.values()) {
      let agree = false;
      const first = Math.max(node.log.snapshot.index, other.log.snapshot.index);
      const last = Math.min(lastIndex(node.log), lastIndex(other.log));
      for (let index = last; index >= first; index--) {
        const same = termAt(node.log, index) === termAt(other.log, index);
        if (agree && !same) this.#report(`LogMatching: ${node.id} and ${other.id} at ${index}`);
        agree ||= same;
      }
    }
  }

  #report(violation: string): void {
    this.violation ??= violation;
  }
}
