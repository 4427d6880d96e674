/** Watches a simulated world and remembers the first violation. */

import { plural, requireValue } from "#viewer/core/base/index.ts";
import {
  type CheckedNode,
  type CheckedStep,
  INVARIANTS,
  type Invariant,
  type SimulatedViolation,
  checkStep,
  emptyHistory,
  namesOf,
  recordStep,
} from "../../invariants/index.ts";
import type { Mutable, NodeId, RaftNode, StepOutput } from "../../raft/index.ts";
import { type Operation, parseCommand } from "../world/operation.ts";
import { linearizabilityViolation } from "../clients/linearizability.ts";
import type { Run } from "../run/run.ts";
import type { FactListener } from "../world/fact.ts";
import { type Host, isAlive } from "../world/host.ts";
import { type World, hostOf, nameOfHost } from "../world/world.ts";

type PendingStep = Pick<CheckedStep, "before" | "output">;

/** Stands in for a step when a node starts, or is seen for the first time. */
const START: PendingStep = { before: undefined, output: undefined };

export class PropertyMonitor {
  violation: SimulatedViolation | undefined;
  /** Operations that were answered or abandoned. */
  readonly operations: Operation[] = [];
  readonly #invariants: readonly Invariant[];
  readonly #history = emptyHistory();
  /** Each node's state after its last completed step. */
  readonly #nodes: Mutable<CheckedNode>[] = [];
  /** Steps whose write is not on disk yet. If the host crashes first, the step is never checked. */
  readonly #pending = new Map<NodeId, PendingStep>();
  #now = 0;
  #isLed = false;

  /** The world may already be running. What happened in it earlier is not checked. */
  constructor(world: World, invariants: readonly Invariant[] = INVARIANTS) {
    this.#invariants = invariants;
    // Register all nodes before the first check, which compares their logs.
    const settled = world.hosts.filter((host) => isAlive(host) && host.pendingWrite === undefined);
    for (const host of world.hosts) {
      const { id, raft, disk, wiped: hasLostDisk } = host;
      this.#nodes.push({ id, node: settled.includes(host) ? raft : undefined, disk, hasLostDisk });
      if (host.pendingWrite !== undefined) this.#pending.set(id, START);
    }
    for (const host of settled) this.#check(world, host, START);
  }

  /** The first violation of the run, including those that only show at its end. */
  violationAtEnd(run: Run, world: World): SimulatedViolation | undefined {
    const pending = world.clients.flatMap((client) => client.pending ?? []);
    this.violation ??= withDisplayNames(
      linearizabilityViolation([...this.operations, ...pending]),
      world,
    );
    if (!this.#isLed) this.violation ??= leaderless(run, world);
    return this.violation;
  }

  /** The listener to pass to `advance`, `worldAfter` or `replay`. */
  readonly onFact: FactListener = (fact, world) => {
    this.#now = fact.at;
    if (fact.type === "returned" || fact.type === "given-up") this.operations.push(fact.operation);
    if (fact.type !== "stepped" && fact.type !== "wrote" && fact.type !== "status") return;

    const host = requireValue(hostOf(world, fact.host), "the host of a fact");
    if (fact.type === "stepped") {
      if (fact.output.node.role === "leader") this.#isLed = true;
      if (fact.output.write === undefined) {
        this.#check(world, host, fact);
      } else {
        this.#pending.set(host.id, fact);
      }
    } else if (fact.type === "wrote") {
      const pending = this.#pending.get(host.id);
      this.#pending.delete(host.id);
      if (pending !== undefined) {
        this.#check(world, host, pending);
      }
      // No step has asked for this write, so the disk was wiped.
      else {
        Object.assign(this.#note(host, undefined), { hasLostDisk: true });
      }
    } else if (fact.cause !== "pause" && fact.cause !== "resume") {
      this.#pending.delete(host.id);
      if (host.status === "running") {
        this.#check(world, host, START);
      } else {
        this.#note(host, undefined);
      }
    }
  };

  #note({ id, disk }: Host, node: RaftNode | undefined): Mutable<CheckedNode> {
    let known = this.#nodes.find((each) => each.id === id);
    if (known === undefined) {
      known = { id, node, disk, hasLostDisk: false };
      this.#nodes.push(known);
    }
    known.node = node;
    known.disk = disk;
    return known;
  }

  /** Checks a step once its write is on the host's disk, just before its messages are sent. */
  #check(world: World, host: Host, { before, output }: PendingStep): void {
    const after = output?.node ?? host.raft;
    this.#note(host, after);
    if (before !== undefined && output !== undefined && isQuiet(before, output)) return;

    const step: CheckedStep = { before, after, disk: host.disk, output, nodes: this.#nodes };
    const violation = checkStep(step, this.#history, this.#invariants);
    recordStep(this.#history, step);

    if (violation) {
      this.violation ??= withDisplayNames(
        { at: this.#now, ...withExcuse(violation, this.#nodes) },
        world,
      );
    }
  }
}

/** Rewrites a violation's sentences with the hosts' names, and with commands as "x=1". */
function withDisplayNames(
  violation: SimulatedViolation | undefined,
  world: World,
): SimulatedViolation | undefined {
  if (violation === undefined) return undefined;
  const word = (text: string): string =>
    text.replace(/"((?:\\.|[^"\\])*)"|node-(\d+)/g, (all, quoted?: string, id?: string) => {
      if (quoted === undefined) return nameOfHost(world, Number(id));
      const command = parseCommand(quoted);
      return command ? `${command.key}=${command.value}` : all;
    });
  const { sentence, excuse } = violation;
  return { ...violation, sentence: word(sentence), ...(excuse && { excuse: word(excuse) }) };
}

/** Whether the step changed and sent nothing that needs a check, which is true of most ticks. */
function isQuiet(before: RaftNode, output: StepOutput): boolean {
  const after = output.node;
  return (
    output.messages.length + output.committed.length === 0 &&
    output.write === undefined &&
    output.restore === undefined &&
    before.log === after.log &&
    before.role === after.role &&
    before.term === after.term &&
    before.commitIndex === after.commitIndex &&
    before.membership === after.membership
  );
}

/** Adds an excuse to the violation if a disk was lost, which Raft does not promise to survive. */
function withExcuse(
  violation: SimulatedViolation,
  nodes: readonly CheckedNode[],
): SimulatedViolation {
  const lost = nodes.filter((checked) => checked.hasLostDisk).map(({ id }) => id);
  if (lost.length === 0) return violation;
  const excuse =
    `${namesOf(lost)} lost the ${plural(lost.length, "disk")}, with votes and entries that ` +
    "others count on: Raft does not promise to survive that.";
  return { ...violation, excuse };
}

/** An undisturbed cluster elects a leader within this many election timeouts. */
const MAX_LEADERLESS_TIMEOUTS = 50;

function leaderless(
  { setup, actions, until }: Run,
  { hosts }: World,
): SimulatedViolation | undefined {
  if (
    actions.length > 0 ||
    setup.loss > 0 ||
    until < MAX_LEADERLESS_TIMEOUTS * setup.pace.election
  ) {
    return undefined;
  }

  const terms = Math.max(...hosts.map(({ raft }) => raft.term));
  return {
    invariant: "Liveness",
    sentence:
      `All ${hosts.length} servers run and hear each other, ` +
      `but in ${terms} terms nobody was elected: the votes were split each time.`,
    nodes: hosts.map(({ id }) => id),
    at: until,
  };
}
