/** A small cluster for tests, with disks and a message queue that the test controls. */

import { assert, requireValue } from "#viewer/core/base/index.ts";
import {
  type Disk,
  type StepInput,
  type RaftMessage,
  type RaftOptions,
  type StepOutput,
  type RaftNode,
  emptyDisk,
  membershipOf,
  optionsFor,
  restartNode,
  step,
  applyWrite,
} from "#classroom/core/raft/index.ts";

export type Changes = Partial<Omit<RaftOptions, "id">>;

export class TestNetwork {
  readonly nodes = new Map<number, RaftNode>();
  readonly disks = new Map<number, Disk>();
  /** The values that each state machine has applied since its last start. */
  readonly applied = new Map<number, string[]>();
  readonly reads = new Map<number, string[]>();
  queue: RaftMessage[] = [];
  /** Messages for which this returns false are lost. */
  passes: (message: RaftMessage) => boolean = () => true;
  readonly #options: Changes;

  constructor(voters: readonly number[], options: Changes = {}, learners: readonly number[] = []) {
    this.#options = options;
    for (const id of [...voters, ...learners]) {
      this.boot(id, emptyDisk(membershipOf(voters, learners)));
    }
  }

  /** Starts a node from a disk. */
  boot(id: number, disk: Disk): void {
    this.disks.set(id, disk);
    this.applied.set(id, []);
    this.reads.set(id, []);
    this.#take(id, restartNode(optionsFor(id, this.#options), disk));
  }

  /** Crashes a node and restarts it from its disk. */
  restart(id: number): void {
    this.boot(id, requireValue(this.disks.get(id), `node ${id}`));
  }

  node(id: number): RaftNode {
    return requireValue(this.nodes.get(id), `node ${id}`);
  }

  /** Gives a node one input and queues the messages that it sends. */
  give(id: number, input: StepInput): StepOutput {
    const output = step(this.node(id), input);
    this.#take(id, output);
    return output;
  }

  /** Delivers messages until none is left. */
  settle(max = 10_000): void {
    for (let count = 0; this.queue.length > 0; count++) {
      assert(count < max, "the network does not come to rest");
      const message = requireValue(this.queue.shift(), "a message");
      if (this.nodes.has(message.to) && this.passes(message)) {
        this.give(message.to, { type: "message", message });
      }
    }
  }

  act(id: number, input: StepInput): void {
    this.give(id, input);
    this.settle();
  }

  campaign(id: number): void {
    this.act(id, { type: "campaign" });
  }

  propose(id: number, ...values: readonly string[]): void {
    for (const value of values) this.act(id, { type: "propose", value });
  }

  /** Lets time pass tick by tick, and delivers all messages after each tick. */
  tick(id: number, count = 1): void {
    for (let i = 0; i < count; i++) this.act(id, { type: "tick", count: 1 });
  }

  /** Only delivers messages within this group, and within the rest. */
  isolate(...alone: readonly number[]): void {
    this.passes = ({ from, to }) => alone.includes(from) === alone.includes(to);
  }

  heal(): void {
    this.passes = () => true;
  }

  /** The log as "index:term:value", for readable tests. */
  log(id: number): readonly string[] {
    return this.node(id).log.entries.map(({ term, data }) =>
      data.type === "normal" ? `${term}:${data.value}` : `${term}:${data.type}`,
    );
  }

  roles(): readonly string[] {
    return [...this.nodes.values()].map(({ id, role, term }) => `${id} ${role} ${term}`);
  }

  #take(id: number, output: StepOutput): void {
    this.nodes.set(id, output.node);
    this.disks.set(id, applyWrite(requireValue(this.disks.get(id), `disk ${id}`), output.write));
    this.queue.push(...output.messages);
    for (const { data } of output.committed) {
      if (data.type === "normal") this.applied.get(id)?.push(data.value);
    }
    for (const { context, index } of output.reads) this.reads.get(id)?.push(`${context}@${index}`);
  }
}

/** A node that has never run. */
export function loneNode(id: number, voters: readonly number[], options: Changes = {}): RaftNode {
  return restartNode(optionsFor(id, options), emptyDisk(membershipOf(voters))).node;
}
