/** Follows the entries of the user's writes until they are applied or can no longer commit. */
import { type Log, type LogEntry, type RaftMessage, termAt } from "../../raft/index.ts";
import { commandIn, commandText } from "../world/operation.ts";
import type { WorldDraft } from "../world/draft.ts";
import { isAlive } from "../world/host.ts";
import type { StateMachine } from "../world/state-machine.ts";
import type { SimulatedCommit, World, TrackedRequest, WriteEntry } from "../world/world.ts";
import { trackedIn, updateRequest } from "../world/tracked-request.ts";

type Fate = WriteEntry["fate"];

/** The fates by priority. A write with several entries shows the fate that comes first here. */
const FATES: readonly Fate[] = [
  "repeated",
  "committed",
  "skipped",
  "shared",
  "uncommitted",
  "lost",
];

/** Records that a leader has appended the write. A deposed leader's entry may be lost at once. */
export function noteAppended(
  draft: WorldDraft,
  write: TrackedRequest,
  { index, term }: SimulatedCommit,
) {
  const fate = term < (draft.newest?.term ?? 0) ? "lost" : "uncommitted";
  updateRequest(draft, withEntries(draft, write, [...write.entries, { index, term, fate }]));
}

/** Updates the fates of the tracked writes when the first host applies an entry. */
export function noteApplied(
  draft: WorldDraft,
  entry: LogEntry,
  before: StateMachine,
  machine: StateMachine,
): void {
  const { newest, requests } = draft;
  if (newest && (entry.term - newest.term || entry.index - newest.machine.applied) <= 0) return;

  draft.newest = { term: entry.term, machine };
  if (requests === undefined) return;

  const client = commandIn(entry)?.client;
  const hasEffect = machine.values !== before.values;
  if (hasEffect && client !== undefined) noteEffect(draft, entry, client);

  changeFates(draft, (own, write) => {
    if (!isSame(own, entry) || write.operation?.client !== client) {
      return isDisplaced(own, entry) ? "lost" : own.fate;
    }
    if (isCommitted(own)) return own.fate;
    return hasEffect ? outcomeOfApplied(write, own) : "skipped";
  });
}

/**
 * Whether committing another entry rules out this write's entry: it takes the same index, or has a
 * later term. Only broken rules or lost disks displace an entry that was committed itself.
 */
function isDisplaced(own: WriteEntry, committed: SimulatedCommit): boolean {
  if (own.index === committed.index) return true;
  return own.term < committed.term && (own.index > committed.index || !isCommitted(own));
}

function noteEffect(draft: WorldDraft, { index, term }: SimulatedCommit, client: number): void {
  const effect = { index, term, client };
  for (const attempt of trackedIn(draft)) {
    const { clients = [], effects = [] } = attempt;
    if (clients.includes(client) && !effects.some((each) => isSame(each, effect))) {
      updateRequest(draft, { ...attempt, effects: [...effects, effect] });
    }
  }
}

/** What an applied entry did, whichever attempt at the write it came from. */
function outcomeOfApplied(
  { effects = [] }: TrackedRequest,
  entry: SimulatedCommit,
): "committed" | "repeated" | "skipped" {
  const [first = entry] = effects;
  if (isSame(first, entry)) return "committed";
  return effects.some((each) => isSame(each, entry)) ? "repeated" : "skipped";
}

/** Whether the entry took effect although an earlier one with its serial number had done so. */
function wasForgotten(
  { effects = [], operation }: TrackedRequest,
  entry: SimulatedCommit,
): boolean {
  const own = effects.filter(({ client }) => client === operation?.client);
  return own.slice(1).some((each) => isSame(each, entry));
}

/** Marks the write as committed, because its host has applied an entry with its serial number. */
export function confirmedBy(
  world: World,
  write: TrackedRequest,
  entry: SimulatedCommit,
): TrackedRequest {
  if (write.entries.some(isCommitted)) return write;
  const { index, term } = entry;
  return withEntries(world, write, [...write.entries, { index, term, fate: "shared" }]);
}

/** Marks entries as lost if a crash or a wiped disk has destroyed their last copy. */
export function noteLostCopies(draft: WorldDraft): void {
  changeFates(draft, (own) => (own.fate !== "lost" && hasCopy(draft, own) ? own.fate : "lost"));
  const { newest } = draft;
  if (newest && !hasCopy(draft, { index: newest.machine.applied, term: newest.term })) {
    delete draft.newest;
  }
}

/**
 * Updates the writes' outcomes after a disk write or a removal, which may take an entry's last copy.
 */
export function noteChangedLogs(draft: WorldDraft): void {
  if (draft.requests === undefined) return;
  changeFates(draft, (own) => (isCommitted(own) || hasCopy(draft, own) ? own.fate : "lost"));
}

function isInALog({ hosts }: World, { index, term }: SimulatedCommit): boolean {
  return hosts.some(
    (host) =>
      host.status !== "removed" &&
      (termAt(host.disk, index) === term ||
        (isAlive(host) && termAt(host.raft.log, index) === term)),
  );
}

function hasCopy(world: World, entry: SimulatedCommit): boolean {
  const isIn = (log: Log): boolean =>
    entry.index < log.snapshot.index || termAt(log, entry.index) === entry.term;

  const carries = (message: RaftMessage): boolean => {
    if ("snapshot" in message) return entry.index <= message.snapshot.index;
    return "entries" in message && message.entries.some((sent) => isSame(sent, entry));
  };

  return (
    world.hosts.some((host) => isIn(host.disk) || (isAlive(host) && isIn(host.raft.log))) ||
    unreadMessages(world).some(carries)
  );
}

function unreadMessages({ hosts, network }: World): readonly RaftMessage[] {
  const waiting = [...network.inFlight, ...hosts.flatMap(({ inbox }) => inbox)];
  return waiting.flatMap((each) => ("message" in each ? [each.message] : []));
}

function changeFates(draft: WorldDraft, fateOf: (own: WriteEntry, write: TrackedRequest) => Fate) {
  for (const write of trackedIn(draft)) {
    const isUnchanged = write.entries.every((own) => fateOf(own, write) === own.fate);
    if (isUnchanged && write.request.outcome !== "uncommitted") continue;
    const entries = write.entries.map((own) => ({ ...own, fate: fateOf(own, write) }));
    updateRequest(draft, withEntries(draft, write, entries));
  }
}

function withEntries(
  world: World,
  write: TrackedRequest,
  entries: readonly WriteEntry[],
): TrackedRequest {
  const [first] = entries.toSorted((a, b) => FATES.indexOf(a.fate) - FATES.indexOf(b.fate));
  if (first === undefined) return write;

  const { index, term, fate } = first;
  const { forgotten: _, ...request } = write.request;
  let outcome = fate === "shared" ? outcomeOfApplied(write, first) : fate;

  // An entry that can no longer commit is only called lost once it has vanished from the logs.
  if (fate === "lost" && (isInALog(world, first) || isStillOnItsWay(world, write))) {
    outcome = "uncommitted";
  }

  const isKnown = request.outcome === outcome && request.index === index && request.term === term;
  if (isKnown) return { ...write, entries };

  const forgotten = outcome === "repeated" && wasForgotten(write, first);
  const facts = { outcome, index, term, ...(forgotten && { forgotten }) };
  return { ...write, entries, request: { ...request, ...facts } };
}

/** Whether a copy of a forwarded write is still undelivered, and so may reach another leader. */
function isStillOnItsWay(world: World, { operation, isForwarded }: TrackedRequest): boolean {
  if (operation === undefined || isForwarded !== true) return false;
  return unreadMessages(world).some((message) => forwardedText(message) === commandText(operation));
}

/** The command that a follower passes on with this message, if it does. */
export function forwardedText(message: RaftMessage): string | undefined {
  if (message.type !== "write-request" || message.data.type !== "normal") return undefined;
  return message.data.value;
}

function isCommitted({ fate }: WriteEntry): boolean {
  return fate !== "uncommitted" && fate !== "lost";
}

function isSame(one: SimulatedCommit, other: SimulatedCommit): boolean {
  return one.index === other.index && one.term === other.term;
}
