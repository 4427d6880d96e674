/**
 * Works out the beginning of the logs whose end isn't reported. A member has the leader's entries
 * up to its `matchIndex`, and the committed ones up to its `commitIndex`.
 */
import { type ReplicationFact, wholeNumber } from "../../../stream/journal/index.ts";
import {
  type MemberLog,
  type ReplicatedLogs,
  within,
} from "../../../stream/replicated-log/index.ts";
import type { RebuiltLogs } from "./rebuild-logs.ts";

export class PartialLogs {
  readonly #rebuilt: RebuiltLogs;
  /** The members whose `matchIndex` dates from before the newest leader, and so may be another's. */
  #outdated = new Set<string>();

  constructor(rebuilt: RebuiltLogs) {
    this.#rebuilt = rebuilt;
  }

  /** Call this before the rebuilt logs get the fact. */
  add(fact: ReplicationFact): void {
    if (fact.type !== "report") return;
    const { members } = this.#rebuilt;
    const before = members.get(fact.member)?.report;
    if (fact.raft.matchIndex !== before?.raft.matchIndex) this.#outdated.delete(fact.member);
    if (fact.role !== "leader" || before === undefined) return;
    if (before.role !== "leader" || (before.ledTerm ?? fact.ledTerm) !== fact.ledTerm) {
      this.#outdated = new Set(members.keys());
    }
  }

  addedTo(logs: ReplicatedLogs): ReplicatedLogs {
    const reports = [...this.#rebuilt.members.values()].flatMap(({ report }) => report ?? []);
    const [leader, rival] = reports.filter(({ role }) => role === "leader");
    const led = leader && rival === undefined ? logs.members.get(leader.member) : undefined;
    const members = new Map<string, MemberLog>(logs.members);
    for (const { member, raft, isOld } of reports) {
      if (members.has(member) || isOld) continue;
      const source = this.#outdated.has(member) ? undefined : led;
      const matched = Math.min(wholeNumber(raft.matchIndex) ?? 0, source?.lastIndex ?? 0);
      const commitIndex = wholeNumber(raft.commitIndex);
      const lastIndex = Math.max(matched, commitIndex ?? 0);
      if (lastIndex === 0) continue;

      const runs = within(
        source && matched === lastIndex ? source.runs : logs.committed,
        1,
        lastIndex,
      );

      members.set(member, { runs, lastIndex, commitIndex, isPartial: true });
    }

    return { ...logs, members };
  }
}
