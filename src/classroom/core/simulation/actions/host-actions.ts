/** Actions on single processes: crash, pause, restart and others. */
import { type StepInput, emptyDisk, restartNode } from "../../raft/index.ts";
import type { ActionRefusal } from "../inputs/action.ts";
import { inTicks } from "../inputs/setup.ts";
import { NEVER } from "../inputs/time.ts";
import { deliverInput, putOnDisk, releaseOutput, wake } from "../process/process.ts";
import { answerReads } from "../requests/client-answers.ts";
import { noteLostCopies } from "../requests/write-outcomes.ts";
import { firstMembership, nodeOptions } from "../world/create.ts";
import { type HostDraft, type WorldDraft, emitFact, halt, editableHost } from "../world/draft.ts";
import type { StatusCause } from "../world/fact.ts";
import { isAlive, tickLengthAt, timeoutOf } from "../world/host.ts";
import { machineFrom, machineText } from "../world/state-machine.ts";

export function crash(
  draft: WorldDraft,
  host: HostDraft,
  cause: StatusCause = "crash",
): ActionRefusal {
  const { id, name, pendingWrite } = host;
  if (!isAlive(host)) return `${name} does not run.`;

  halt(host, "stopped");
  // A write that reached the disk stays, even if the process did not learn of it.
  if (pendingWrite !== undefined && pendingWrite.onDiskAt <= draft.now) {
    putOnDisk(draft, host, pendingWrite.write);
  }

  emitFact(draft, { type: "status", host: id, status: "stopped", cause });
  noteLostCopies(draft);
  return undefined;
}

export function restart(draft: WorldDraft, host: HostDraft): ActionRefusal {
  const { id, name, status, disk } = host;
  if (status === "removed") return `${name} was removed for good; add a new node in its place.`;
  if (status !== "stopped") return `${name} runs already.`;

  host.starts++;
  // The node starts with the rules that are in force now, not with those from before it stopped.
  const output = restartNode(nodeOptions(draft.setup, id, host.starts), disk);
  host.status = "running";
  host.raft = output.node;
  host.machine = machineFrom(disk.snapshot);
  host.tickedAt = draft.now;
  emitFact(draft, { type: "status", host: id, status: "running", cause: "restart" });
  releaseOutput(draft, host, { ...output, restore: undefined });
  wake(draft, host);

  return undefined;
}

export function pause(draft: WorldDraft, host: HostDraft): ActionRefusal {
  if (host.status !== "running") return `${host.name} does not run.`;
  host.status = "paused";
  host.dueAt = NEVER;
  emitFact(draft, { type: "status", host: host.id, status: "paused", cause: "pause" });
  return undefined;
}

/** Resumes a paused host. Its clock catches up, but by at most two election timeouts. */
export function resume(draft: WorldDraft, host: HostDraft): ActionRefusal {
  if (host.status !== "paused") return `${host.name} is not paused.`;
  const { pace } = draft.setup;
  const seen = 2 * inTicks(pace, pace.election) * host.tickLength;
  host.status = "running";
  host.tickedAt = Math.max(host.tickedAt, draft.now - seen);
  host.dueAt = Math.max(draft.now, host.pendingWrite?.doneAt ?? draft.now);
  emitFact(draft, { type: "status", host: host.id, status: "running", cause: "resume" });
  answerReads(draft, host);
  return undefined;
}

export function wipeDisk(draft: WorldDraft, host: HostDraft): ActionRefusal {
  if (host.status === "removed") return `${host.name} was removed for good.`;
  if (host.status !== "stopped") crash(draft, host, "wipe");
  host.disk = emptyDisk(firstMembership(draft.setup));
  host.wiped = true;
  emitFact(draft, { type: "wrote", host: host.id, disk: host.disk });
  noteLostCopies(draft);
  return undefined;
}

export function timeOutNow(draft: WorldDraft, host: HostDraft): ActionRefusal {
  if (host.status !== "running") return `${host.name} does not run.`;
  if (host.raft.role === "leader") return `${host.name} leads, and has no election timer.`;
  return deliverOrRefuse(draft, host, { type: "campaign" });
}

export function compactLog(draft: WorldDraft, host: HostDraft): ActionRefusal {
  const { name, status, machine, raft } = host;
  if (status !== "running") return `${name} does not run.`;
  const { applied } = machine;
  if (applied <= raft.log.snapshot.index) return `${name} has nothing applied to compact.`;
  return deliverOrRefuse(draft, host, {
    type: "compact",
    index: applied,
    data: machineText(machine),
  });
}

/** Changes the length of the host's future ticks. Ticks that have passed still count. */
export function setClockSpeed(
  draft: WorldDraft,
  host: HostDraft,
  clockSpeed: number,
): ActionRefusal {
  const tickLength = tickLengthAt(draft.setup.pace, clockSpeed);
  const since = Math.floor(((draft.now - host.tickedAt) * tickLength) / host.tickLength);
  host.clockSpeed = clockSpeed;
  host.tickLength = tickLength;
  host.tickedAt = draft.now - since;
  if (host.status === "running" && host.pendingWrite === undefined) host.dueAt = timeoutOf(host);
  return undefined;
}

/** Lets all election timers run out one after the other, or together after one timeout. */
export function setTimers(draft: WorldDraft, isSpread: boolean): ActionRefusal {
  const { pace } = draft.setup;
  const ticks = inTicks(pace, pace.election);
  const waiting = draft.hosts.filter(
    ({ status, raft }) => status === "running" && raft.role !== "leader",
  );
  if (draft.setup.holdsTimers === true) return "The election timers are held.";
  if (waiting.length === 0) return "No election timer runs.";

  for (const [position, { id }] of waiting.entries()) {
    const ticksLeft = ticks + (isSpread ? Math.floor((ticks * position) / waiting.length) : 0);
    deliverInput(draft, editableHost(draft, id), { type: "set-election-timer", ticksLeft });
  }

  return undefined;
}

function deliverOrRefuse(draft: WorldDraft, host: HostDraft, input: StepInput): ActionRefusal {
  return deliverInput(draft, host, input) ? undefined : `${host.name} has too much to do already.`;
}
