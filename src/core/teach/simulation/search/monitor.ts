/** Watches a simulated world and remembers the first violation. */

import { requireValue } from "../../../base/index.ts";
import type { Disk, NodeId } from "../../raft/index.ts";
import type { Fact, FactListener, SteppedFact } from "../world/fact.ts";
import {
  PropertyChecker,
  INVARIANTS,
  type Invariant,
  type Violation,
} from "../../invariants/index.ts";
import { linearizabilityViolation } from "../linearizability/linearizability.ts";
import type { Host } from "../world/host.ts";
import type { Operation } from "../clients/operation.ts";
import type { Run } from "../run/run.ts";
import { type World, hostOf } from "../world/world.ts";

type PendingStep = Pick<SteppedFact, "before" | "output">;

export class PropertyMonitor {
  /** Pass it to whatever advances the world. */
  readonly onFact: FactListener = (fact, world) => this.#onFact(fact, world);
  violation: Violation | undefined;
  /** Operations that were answered or abandoned. */
  readonly operations: Operation[] = [];
  readonly #checker: PropertyChecker;
  /** Steps whose write is not on disk yet. */
  readonly #pending = new Map<NodeId, PendingStep>();
  /** Nodes whose write had already started when the monitor was created. */
  readonly #unfinished = new Set<NodeId>();
  #now = 0;
  #isLed = false;

  /** Can start with a new world or a running one. It knows nothing of what happened earlier. */
  constructor(world: World, invariants: readonly Invariant[] = INVARIANTS) {
    this.#checker = new PropertyChecker(invariants);
    // Register all nodes before the first check, which compares their logs.
    const settled: Host[] = [];
    for (const host of world.hosts) {
      const { id, raft, disk, wiped, pendingWrite, status } = host;
      const runs = status === "running" || status === "paused";
      if (runs && pendingWrite !== undefined) this.#unfinished.add(id);
      if (runs && pendingWrite === undefined) settled.push(host);
      const node = settled.at(-1) === host ? raft : undefined;
      this.#checker.addNode({ id, node, disk, hasLostDisk: wiped });
    }
    for (const { raft, disk } of settled) this.#note(this.#checker.onStart(raft, disk));
  }

  /** The first violation of the run, including those that only show at its end. */
  violationAtEnd(run: Run, world: World): Violation | undefined {
    const pending = world.clients.flatMap((client) =>
      client.pending === undefined ? [] : [client.pending],
    );
    this.violation ??= linearizabilityViolation([...this.operations, ...pending]);
    if (!this.#isLed) this.violation ??= leaderless(run, world);
    return this.violation;
  }

  #onFact(fact: Fact, world: World): void {
    this.#now = fact.at;
    if (fact.type === "stepped") this.#onStep(fact.host, fact, world);
    else if (fact.type === "wrote") this.#onWrite(fact.host, world);
    else if (fact.type === "status") this.#onStatus(fact.host, fact.cause, world);
    else if (fact.type === "returned" || fact.type === "given-up") {
      this.operations.push(fact.operation);
    }
  }

  #onStep(id: NodeId, { before, output }: PendingStep, world: World): void {
    if (output.node.role === "leader") this.#isLed = true;
    if (output.write !== undefined) this.#pending.set(id, { before, output });
    else this.#note(this.#checker.onStep(before, output, diskOf(world, id)));
  }

  #onWrite(id: NodeId, world: World): void {
    const disk = diskOf(world, id);
    const pending = this.#pending.get(id);
    if (this.#unfinished.delete(id)) {
      const host = requireValue(hostOf(world, id), `node ${id}`);
      return this.#note(this.#checker.onStart(host.raft, disk));
    }
    if (pending === undefined) return this.#checker.onDiskLost(id, disk);
    this.#pending.delete(id);
    this.#note(this.#checker.onStep(pending.before, pending.output, disk));
  }

  #onStatus(id: NodeId, cause: string, world: World): void {
    if (cause === "pause" || cause === "resume") return;
    this.#pending.delete(id);
    this.#unfinished.delete(id);
    const host = hostOf(world, id);
    if (host === undefined) return;
    if (host.status === "running") this.#note(this.#checker.onStart(host.raft, host.disk));
    else this.#checker.onStop(id);
  }

  #note(violation: Violation | undefined): void {
    if (violation !== undefined) this.violation ??= { at: this.#now, ...violation };
  }
}

function diskOf(world: World, id: NodeId): Disk {
  return requireValue(hostOf(world, id), `node ${id}`).disk;
}

/** An undisturbed cluster elects a leader within this many election timeouts. */
const PATIENCE = 50;

function leaderless({ setup, actions, until }: Run, { hosts }: World): Violation | undefined {
  if (actions.length > 0 || setup.loss > 0 || until < PATIENCE * setup.pace.election) {
    return undefined;
  }
  const terms = Math.max(...hosts.map(({ raft }) => raft.term));
  return {
    invariant: "Liveness",
    sentence:
      `All ${hosts.length} nodes run and hear each other, ` +
      `but in ${terms} terms nobody was elected: the votes were split each time.`,
    nodes: hosts.map(({ id }) => id),
    at: until,
  };
}
