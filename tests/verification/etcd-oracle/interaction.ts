/** A cluster of ours as in etcd's test environment: nodes hold back output until processed. */

import { closeNodeDraft, openNodeDraft } from "#classroom/core/raft/draft.ts";
import { applyOnce } from "#classroom/core/raft/apply.ts";
import { takeInput } from "#classroom/core/raft/step.ts";
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import {
  type StepInput,
  type Log,
  type LogIndex,
  type MembershipChange,
  type RaftMessage,
  type NodeId,
  type RaftOptions,
  type StepOutput,
  type RaftNode,
  type Snapshot,
  emptyDisk,
  entriesBetween,
  membershipOf,
  optionsFor,
  restartNode,
  termAt,
} from "#classroom/core/raft/index.ts";
import { deviationOf } from "./deviations.ts";
import { chooseMessages } from "./flight.ts";
import { type NodeSummary, summaryOf } from "./node-summary.ts";

/** No limit, for options that need a number; the same value as in etcd's environment. */
const UNLIMITED = 2_147_483_647;
const MAX_ROUNDS = 1_000;
const MAX_NODES = 100;

/**
 * A node as in etcd's test environment: its output waits until its "ready" is processed, which
 * writes, sends and applies it.
 */
interface InteractionMember {
  node: RaftNode;
  /** The log on disk. */
  log: Log;
  applied: LogIndex;
  /** The state machine, which concatenates all values. */
  state: string;
  outbox: readonly RaftMessage[];
  /** Output is waiting to be processed. */
  hasReady: boolean;
  /** Its newest state, which it sends as a snapshot. */
  newest: Snapshot;
}

/** A node's summary with the contents of its state machine. */
export interface InteractionSummary extends NodeSummary {
  readonly state: string;
}

export class Interaction {
  private readonly members: InteractionMember[] = [];
  private flight: readonly RaftMessage[] = [];
  /** The script has reached an intended deviation from etcd. */
  hasDeviated = false;
  /** Why inputs were rejected. */
  private readonly refusals: string[] = [];
  private readonly v1Changes = new WeakSet<MembershipChange>();

  get size(): number {
    return this.members.length;
  }

  /** Adds nodes with the next ids, which start from the snapshot or empty. */
  addNodes(
    count: number,
    snapshot: Snapshot | undefined,
    changes: Partial<RaftOptions>,
  ): Result<undefined, string> {
    if (this.size + count > MAX_NODES) return fail(`There can be ${MAX_NODES} nodes at most.`);
    for (let i = 0; i < count; i++) {
      const id = this.size + 1;
      const options = optionsFor(id, {
        rules: "etcd",
        electionTicks: 3,
        maxInflight: UNLIMITED,
        maxEntriesPerMessage: UNLIMITED,
        ...changes,
      });

      const blank = emptyDisk(membershipOf([]));
      const disk =
        snapshot === undefined ? blank : { ...blank, commitIndex: snapshot.index, snapshot };
      const { node } = restartNode(options, disk);

      this.members.push({
        node,
        log: node.log,
        applied: node.applied,
        state: disk.snapshot.data,
        outbox: [],
        hasReady: false,
        newest: disk.snapshot,
      });
    }

    return ok(undefined);
  }

  /** Gives an input to a node. Its messages wait until its ready is processed. */
  give(id: NodeId, input: StepInput): Result<undefined, string> {
    const member = this.members[id - 1];
    if (member === undefined) return fail(`There is no node ${id}.`);

    if (input.type === "campaign" && this.isBusy(member)) {
      this.refusals.push(`Node ${id}: A change of the members is still to be applied.`);
      return ok(undefined);
    }

    const before = member.node;
    if (deviationOf(before, input) !== undefined) this.hasDeviated = true;
    this.finish(member, stepWithoutApplying(before, input));
    const { role, leader } = member.node;
    if (role !== before.role || leader !== before.leader) member.hasReady = true;

    return ok(undefined);
  }

  /** Marks a change that was proposed in the older format (v1). */
  markV1Change(change: MembershipChange): void {
    this.v1Changes.add(change);
  }

  /** Lets as many ticks pass as a heartbeat or an election takes. */
  tick(id: NodeId, ticks: "heartbeat" | "election"): Result<undefined, string> {
    const options = this.members[id - 1]?.node.options;
    const count = (ticks === "heartbeat" ? options?.heartbeatTicks : options?.electionTicks) ?? 1;
    for (let i = 0; i < count; i++) {
      const result = this.give(id, { type: "tick", count: 1 });
      if (!result.ok) return result;
    }
    return ok(undefined);
  }

  setElectionTimeout(id: NodeId, ticks: number): Result<undefined, string> {
    const member = this.members[id - 1];
    if (member === undefined) return fail(`There is no node ${id}.`);
    member.node = { ...member.node, electionTimeout: ticks };
    return ok(undefined);
  }

  /** Compacts the node's log up to an applied entry. */
  compact(id: NodeId, index: LogIndex): Result<undefined, string> {
    const member = this.members[id - 1];
    if (member === undefined) return fail(`There is no node ${id}.`);

    if (index > member.applied) {
      return fail(`Node ${id} has applied ${member.applied} entries: it cannot compact more.`);
    }

    if (index <= member.node.log.snapshot.index) {
      return fail(`Node ${id} has forgotten entry ${index} already.`);
    }

    const { hasReady } = member;
    const result = this.give(id, { type: "compact", index, data: member.state });

    // Unlike everything else, this happens at once.
    member.hasReady = hasReady;
    const { snapshot } = member.node.log;
    member.log = { snapshot, entries: member.log.entries.filter((entry) => entry.index > index) };
    return result;
  }

  /** Sends one node's newest snapshot to another. */
  sendSnapshot(from: NodeId, to: NodeId): Result<undefined, string> {
    const member = this.members[from - 1];
    if (member === undefined) return fail(`There is no node ${from}.`);
    const { term } = member.node;
    const snapshot = member.newest;
    this.flight = [...this.flight, { type: "install-snapshot", from, to, term, snapshot }];
    return ok(undefined);
  }

  /** Processes a node's ready: sends its messages and applies its entries. */
  processReady(id: NodeId): Result<undefined, string> {
    const member = this.members[id - 1];
    if (member === undefined) return fail(`There is no node ${id}.`);

    this.flight = [...this.flight, ...member.outbox];
    member.outbox = [];
    member.hasReady = false;
    member.log = member.node.log;

    // Entries that came with a snapshot are already applied.
    this.finish(member, applyStep(member.node));
    member.applied = member.node.applied;
    return ok(undefined);
  }

  /** Delivers or drops the messages to this node. */
  deliver(
    to: NodeId,
    type: RaftMessage["type"] | undefined,
    drop: boolean,
  ): Result<boolean, string> {
    const { taken, rest } = chooseMessages(this.flight, { to });
    const meant = taken.filter((message) => type === undefined || message.type === type);
    if (meant.length === 0) return ok(false);
    if (!drop && to > this.size) return fail(`There is no node ${to} to deliver to.`);

    this.flight =
      type === undefined ? rest : this.flight.filter((message) => !meant.includes(message));

    for (const message of drop ? [] : meant) {
      const result = this.give(to, { type: "message", message });
      if (!result.ok) return result;
    }

    return ok(true);
  }

  /** Processes and delivers between these nodes, until nothing is left to do. */
  stabilize(ids: readonly NodeId[]): Result<undefined, string> {
    const wrong = ids.find((id) => this.members[id - 1] === undefined);
    if (wrong !== undefined) return fail(`There is no node ${wrong}.`);

    const nodes = ids.length > 0 ? ids : this.members.map((_, i) => i + 1);
    for (let round = 0; round < MAX_ROUNDS; round++) {
      let isQuiet = true;
      for (const id of nodes) {
        if (this.members[id - 1]?.hasReady !== true) continue;
        isQuiet = false;
        this.processReady(id);
      }

      for (const id of nodes) {
        const delivered = this.deliver(id, undefined, false);
        if (!delivered.ok) return delivered;
        if (delivered.value) isQuiet = false;
      }

      if (isQuiet) return ok(undefined);
    }

    return fail(`The nodes still talk after ${MAX_ROUNDS} rounds.`);
  }

  /** Returns the rejections since the last call. */
  takeRefusals(): readonly string[] {
    return this.refusals.splice(0);
  }

  outcomes(): readonly InteractionSummary[] {
    return this.members.map(({ node, log, applied, state }) => ({
      ...summaryOf({ ...node, log, applied }),
      state,
    }));
  }

  /** In etcd, a node does not start an election while a v1 change waits to be applied. */
  private isBusy({ node }: InteractionMember): boolean {
    return entriesBetween(node.log, node.applied + 1, node.commitIndex).some(
      ({ data }) => data.type === "change-members" && this.v1Changes.has(data.change),
    );
  }

  private finish(member: InteractionMember, output: StepOutput): void {
    const { id } = output.node;
    member.node = output.node;
    if (output.refusal !== undefined) this.refusals.push(`Node ${id}: ${output.refusal}`);

    if (output.restore !== undefined) {
      member.newest = output.restore;
      member.state = output.restore.data;
    }

    for (const { data } of output.committed) {
      if (data.type === "normal") member.state += data.value;
    }

    const { applied, commitIndex, membership, log } = member.node;
    if (output.committed.length > 0) {
      const term = termAt(log, applied) ?? 0;
      member.newest = { index: applied, term, membership, data: member.state };
    }

    // The environment always sends the newest state, whatever the log was compacted to.
    const outgoing = output.messages.map((message) =>
      message.type === "install-snapshot" ? { ...message, snapshot: member.newest } : message,
    );
    member.outbox = [...member.outbox, ...outgoing];
    const { write, reads } = output;
    const isChanged = write !== undefined || outgoing.length > 0 || reads.length > 0;
    if (isChanged || applied < commitIndex) member.hasReady = true;
  }
}

/** Like `step`, but leaves applying committed entries to `applyStep`. */
function stepWithoutApplying(node: RaftNode, input: StepInput): StepOutput {
  const draft = openNodeDraft(node);
  takeInput(draft, input);
  return closeNodeDraft(draft, node);
}

/** Applies everything committed so far. Entries that this commits wait for the next call. */
function applyStep(node: RaftNode): StepOutput {
  const draft = openNodeDraft(node);
  applyOnce(draft);
  return closeNodeDraft(draft, node);
}
