/** Says which servers hold each of many Raft groups, and whether enough of them are left. */
import { during, entryOf } from "#viewer/core/base/index.ts";
import type { ProblemFinding } from "#workbench/core/problems/index.ts";
import type { AllGroups } from "../../history/all-groups.ts";
import { between } from "../../history/fact-index.ts";
import type { IndexedHistory } from "../../history/history.ts";
import type { TimedFact } from "../../history/log-history.ts";
import type { Lookup } from "../../history/lookup.ts";
import { majorityAmong } from "../../history/majority.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { CLOCK_ERROR_MS, NOTICE_MS, QUIET_MS } from "../../read/times.ts";

/**
 * Drops the removal of a server if a group then failed to give up its replica there, as it does
 * without a majority. That group still counts the server as a voter.
 */
export function withoutFailedRemovals(facts: readonly TimedFact[]): readonly TimedFact[] {
  const failures = besideElections(facts).filter(({ fact }) => fact.replica === "kept");
  if (failures.length === 0) return facts;
  const hasFailed = ({ fact, at }: TimedFact): boolean =>
    between(failures, at - QUIET_MS, at + QUIET_MS).some((each) => each.fact.other === fact.other);
  return facts.filter((timed) => timed.fact.type !== "removed" || !hasFailed(timed));
}

export class Replicas {
  /** The servers that hold each group: those that log about it, or are named as its leader. */
  readonly holders: AllGroups["holders"];
  /** For each group, when the servers' replicas were removed. */
  readonly #dropped = new Map<string, Map<string, number>>();
  /** Like `holders`, but with the servers whose replicas were removed. */
  readonly #everHolders = new Map<string, Set<string>>();
  readonly #lookup: Lookup;
  readonly #absences: readonly ProblemFinding[];

  /** `facts` are the groups' facts. They are read only if `findings` has a lost majority. */
  constructor(
    facts: readonly TimedFact[],
    { lookup, members }: IndexedHistory,
    findings: readonly ProblemFinding[],
  ) {
    const lacksMajority = findings.some(({ kind }) => kind === "no-majority");
    for (const { fact, owner, at, group = "" } of lacksMajority ? facts : []) {
      const own = entryOf(this.#everHolders, group, () => new Set<string>());
      own.add(owner.name);
      if (fact.leader !== undefined) own.add(members.named(fact.leader).name);
      const dropped = entryOf(this.#dropped, group, () => new Map<string, number>());

      // A server that takes part well after its removal has got a new replica.
      if (at > (dropped.get(owner.name) ?? Infinity) + NOTICE_MS && fact.type !== "mentions") {
        dropped.delete(owner.name);
      }

      if (fact.replica === undefined) continue;
      const { name } = members.named(fact.other);
      own.add(name);

      if (fact.replica === "dropped") {
        dropped.set(name, at);
      } else {
        dropped.delete(name);
      }
    }

    this.holders = new Map(
      Array.from(this.#everHolders.keys(), (group) => [group, new Set(this.#holdersAt(group))]),
    );
    this.#lookup = lookup;
    this.#absences = findings.filter(({ effect }) => effect === "no-vote");
  }

  #holdersAt(group: string, at = Number.MAX_VALUE): readonly string[] {
    const dropped = this.#dropped.get(group);
    const all = [...(this.#everHolders.get(group) ?? [])];
    return all.filter((name) => at < (dropped?.get(name) ?? Infinity));
  }

  /**
   * Whether each group has a majority at `at`. Only servers that are down count against it, since
   * those that are out of reach may have a majority among themselves.
   */
  majoritiesAt(at: number): ReadonlyMap<string, ReturnType<typeof majorityAmong>> {
    const away = new Set(during(this.#absences, at).flatMap(({ members }) => members));
    const isDown = (name: string): boolean => this.#lookup.statusAt(name, at)?.life === "down";
    const works = (name: string): boolean =>
      !away.has(name) && this.#lookup.endOf(name) >= at - CLOCK_ERROR_MS;

    return new Map(
      Array.from(this.#everHolders, ([group, { size }]) => {
        const own = this.#holdersAt(group, at);
        const out = own.filter(isDown).length;
        const working = own.filter(works).length;
        // A group that was shrunk may be smaller than any usual size.
        const isWhole = own.length < size && working === own.length;
        return [group, majorityAmong({ count: own.length, isWhole }, { working, out })];
      }),
    );
  }

  /** The times in an outage at which a group may lose its majority: when another server fails. */
  failuresIn({ from, until = Infinity }: ProblemFinding): readonly number[] {
    const later = this.#absences.filter((each) => from < each.from && each.from < until);
    return [from, ...later.map((each) => each.from)];
  }

  /** The number of groups that lose their majority in an outage. */
  countLostIn(outage: ProblemFinding): number {
    const all = this.failuresIn(outage).flatMap((at) => [...this.majoritiesAt(at)]);
    return new Set(all.flatMap(([group, majority]) => (majority === "no" ? group : []))).size;
  }

  /** Whether every group keeps its majority while the servers lack one. */
  outlast(outage: ProblemFinding): boolean {
    return this.failuresIn(outage).every((at) =>
      [...this.majoritiesAt(at).values()].every((majority) => majority === "yes"),
    );
  }
}
