/**
 * A host's process: takes one input after the other. When a step needs a write, it waits for the
 * disk before it sends anything.
 */
import {
  type DiskWrite,
  type LogEntry,
  type NodeId,
  type StepInput,
  type StepOutput,
  applyWrite,
  isMember,
  lastIndex,
  step,
  ticksUntilDue,
} from "../../raft/index.ts";
import { answerReads, answerWrite } from "../requests/client-answers.ts";
import { noteStep } from "../requests/request-steps.ts";
import { noteApplied, noteChangedLogs } from "../requests/write-outcomes.ts";
import { type HostDraft, type WorldDraft, emitFact, halt, editableHost } from "../world/draft.ts";
import { noteCommit } from "../world/commits.ts";
import { type Host, INBOX_CAPACITY, timeoutOf } from "../world/host.ts";
import { send } from "./send.ts";
import { applyEntry, machineFrom, machineText } from "../world/state-machine.ts";
import { NEVER } from "../inputs/time.ts";
import { hostOf } from "../world/world.ts";

/** Gives the process an input; returns false when its inbox is full. */
export function deliverInput(draft: WorldDraft, host: HostDraft, input: StepInput): boolean {
  const isFree = host.status === "running" && host.pendingWrite === undefined;
  if (isFree && host.inbox.length === 0) {
    processInputs(draft, host, input);
    return true;
  }
  if (host.inbox.length >= INBOX_CAPACITY) return false;
  host.inbox = [...host.inbox, input];
  if (isFree) processInputs(draft, host);
  return true;
}

/** Does whatever is due: the end of a write, ticks, and waiting inputs. */
export function wake(draft: WorldDraft, host: HostDraft): void {
  const { pendingWrite } = host;
  if (pendingWrite !== undefined) {
    host.pendingWrite = undefined;
    putOnDisk(draft, host, pendingWrite.write);
    releaseOutput(draft, host, pendingWrite);
  }
  processInputs(draft, host);
}

/** Processes inputs until the process must wait for its disk, its clock or other nodes. */
function processInputs(draft: WorldDraft, host: HostDraft, first?: StepInput): void {
  let waiting = first;
  while (host.status === "running" && host.pendingWrite === undefined) {
    const input = nextInput(draft, host, waiting);
    if (input === undefined) break;
    if (input === waiting) waiting = undefined;
    runStep(draft, host, input);
  }

  // A tick came first and started a write, so the input has to wait.
  if (waiting !== undefined) host.inbox = [waiting, ...host.inbox];
  host.dueAt = host.status === "running" ? (host.pendingWrite?.doneAt ?? timeoutOf(host)) : NEVER;
}

/** Picks the process's next input: first a due compaction, then elapsed ticks, then the inbox. */
function nextInput(
  draft: WorldDraft,
  host: HostDraft,
  waiting: StepInput | undefined,
): StepInput | undefined {
  const compaction = compactionDue(draft, host);
  if (compaction !== undefined) return compaction;

  const elapsed = Math.floor((draft.now - host.tickedAt) / host.tickLength);
  const isIdle = waiting === undefined && host.inbox.length === 0;
  if (elapsed > 0) {
    const due = ticksUntilDue(host.raft);
    const count = Math.min(elapsed, due);
    if (!isIdle || count === due) {
      host.tickedAt += count * host.tickLength;
      return { type: "tick", count };
    }
  }

  if (waiting !== undefined || isIdle) return waiting;
  const [input, ...inbox] = host.inbox;
  host.inbox = inbox;
  return input;
}

function compactionDue({ setup }: WorldDraft, { machine, raft }: Host): StepInput | undefined {
  if (setup.snapshotEvery === 0) return undefined;
  const { applied } = machine;
  const isDue = applied - raft.log.snapshot.index >= setup.snapshotEvery;
  // With broken rules, the node may have lost entries that the state machine has applied.
  if (!isDue || applied > Math.min(raft.applied, lastIndex(raft.log))) return undefined;
  return { type: "compact", index: applied, data: machineText(machine) };
}

/** Runs one step of the algorithm. */
function runStep(draft: WorldDraft, host: HostDraft, input: StepInput): void {
  const before = host.raft;
  let output: StepOutput;
  try {
    output = step(before, input);
  } catch (error) {
    // Real Raft never throws. With a rule switched off the process crashes, like etcd's would.
    if (before.options.broken.length === 0) throw error;
    return fail(draft, host, error instanceof Error ? error.message : String(error));
  }

  host.raft = output.node;
  for (const entry of output.committed) noteCommit(draft, entry);

  if (draft.onFact !== undefined) {
    emitFact(draft, { type: "stepped", host: host.id, before, input, output });
  }

  if (draft.requests !== undefined) noteStep(draft, host, input, output);
  const { write } = output;
  if (write !== undefined && mustWait(host, write)) {
    const { messages, restore, committed, reads, removed } = output;
    const { diskLatency } = draft.setup.pace;
    // The data is on disk before the process knows it. A crash in between loses only the messages.
    const onDiskAt = draft.now + Math.floor(diskLatency / 2);
    const doneAt = draft.now + diskLatency;
    host.pendingWrite = { write, onDiskAt, doneAt, messages, restore, committed, reads, removed };
    return;
  }

  if (write !== undefined) putOnDisk(draft, host, write);
  releaseOutput(draft, host, output);
}

/**
 * Whether the process must wait for this write. It need not if only the commit index changed,
 * because no message depends on that being on disk.
 */
function mustWait({ disk }: Host, write: DiskWrite): boolean {
  return (
    write.term !== disk.term ||
    write.vote !== disk.vote ||
    write.entries.length > 0 ||
    write.snapshot !== undefined ||
    write.keepTo < lastIndex(disk)
  );
}

export function putOnDisk(draft: WorldDraft, host: HostDraft, write: DiskWrite): void {
  host.disk = applyWrite(host.disk, write);
  emitFact(draft, { type: "wrote", host: host.id, disk: host.disk });
  noteChangedLogs(draft);
}

function fail(draft: WorldDraft, host: HostDraft, sentence: string): void {
  halt(host, "stopped");
  emitFact(draft, { type: "status", host: host.id, status: "stopped", cause: "failure", sentence });
}

/** Processes a step's output once its write is on disk: messages, committed entries and reads. */
export function releaseOutput(
  draft: WorldDraft,
  host: HostDraft,
  { messages, restore, committed, reads, removed }: Omit<StepOutput, "node" | "write">,
): void {
  for (const message of messages) send(draft, message);
  if (restore !== undefined) {
    host.machine = machineFrom(restore);
    emitFact(draft, { type: "restored", host: host.id, snapshot: restore });
  }

  if (committed.length > 0) apply(draft, host, committed);
  if (reads.length > 0) host.reads = [...host.reads, ...reads];
  if (host.reads.length > 0) answerReads(draft, host);

  if (draft.setup.rules !== "etcd") {
    shutDown(draft, removed);
  } else if (
    restore !== undefined ||
    committed.some(({ data }) => data.type === "change-members")
  ) {
    noteMembership(draft, host);
  }
}

function apply(draft: WorldDraft, host: HostDraft, entries: readonly LogEntry[]): void {
  for (const entry of entries) {
    const before = host.machine;
    host.machine = applyEntry(before, entry);
    noteApplied(draft, entry, before, host.machine);
  }
  if (draft.onFact !== undefined) emitFact(draft, { type: "applied", host: host.id, entries });
  if (draft.clients.length === 0) return;
  for (const entry of entries) answerWrite(draft, host.id, entry);
}

/** Updates `isMember`. As in etcd, a process ends once it has applied its own removal. */
function noteMembership(draft: WorldDraft, host: HostDraft): void {
  const belongs = isMember(host.raft.appliedMembership, host.id);
  if (belongs === host.isMember) return;
  host.isMember = belongs;
  if (!belongs) endRemoved(draft, host);
}

/**
 * Shuts down nodes whose removal is committed, as an operator would. By the paper's rules a removed
 * node gets no more messages, so it can't find out itself (dissertation, section 4.2.3).
 */
function shutDown(draft: WorldDraft, removed: readonly NodeId[]): void {
  for (const id of removed) {
    const { status = "removed" } = hostOf(draft, id) ?? {};
    if (status !== "removed") endRemoved(draft, editableHost(draft, id));
  }
}

function endRemoved(draft: WorldDraft, host: HostDraft): void {
  halt(host, "removed");
  host.isMember = false;
  emitFact(draft, { type: "status", host: host.id, status: "removed", cause: "removal" });
  noteChangedLogs(draft);
}
