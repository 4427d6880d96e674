/** Says who is being sent a snapshot, or has installed one, and what it stands for. */
import type { ReplicatedLogs, SentSnapshot } from "./logs.ts";

interface SnapshotNews extends SentSnapshot {
  readonly lead: string;
  readonly rest: string;
}

/**
 * Describes the newest snapshot transfer: one that is under way, or else the one installed last.
 */
export function describeSnapshot(
  { members }: ReplicatedLogs,
  nameOf: (uuid: string) => string,
): SnapshotNews | undefined {
  const [newest] = [...members]
    .flatMap(([uuid, { sentSnapshot }]) => (sentSnapshot ? [{ ...sentSnapshot, uuid }] : []))
    .toSorted((a, b) => (b.installedAt ?? Number.MAX_VALUE) - (a.installedAt ?? Number.MAX_VALUE));
  if (newest === undefined) return undefined;

  const { uuid, leader, index, formerEnd, installedAt } = newest;
  const member = nameOf(uuid);
  const entries = `It stands for the entries up to ${index}`;
  if (installedAt === undefined) {
    const log = formerEnd === 0 ? "is empty" : `ends at ${formerEnd}`;
    const lead = `${nameOf(leader)} is sending ${member} a snapshot.`;
    return { ...newest, lead, rest: `${entries}; ${member}’s log ${log}.` };
  }

  const log = formerEnd === 0 ? "an empty log" : `a log that ended at ${formerEnd}`;
  const lead = `${member} installed a snapshot from ${nameOf(leader)}.`;
  return { ...newest, lead, rest: `${entries}, and replaced ${log}.` };
}
