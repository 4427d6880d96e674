/** Says which servers hold each of many Raft groups, and whether enough of them are left. */
import { during, entryOf } from "../../../../../core/base/index.ts";
import type { ProblemFinding } from "../../../../../core/problems/index.ts";
import type { AllGroups } from "../../history/all-groups.ts";
import type { IndexedHistory } from "../../history/history.ts";
import type { TimedFact } from "../../history/log-history.ts";
import type { Lookup } from "../../history/lookup.ts";
import { majorityAmong } from "../../history/majority.ts";
import { CLOCK_ERROR_MS } from "../../read/times.ts";

export class Replicas {
  /** The servers that hold each group: those that log about it, or are named as its leader. */
  readonly holders: AllGroups["holders"];
  readonly #lookup: Lookup;
  readonly #absences: readonly ProblemFinding[];

  /** `facts` are the groups' facts. They are read only if `findings` has a lost majority. */
  constructor(
    facts: readonly TimedFact[],
    { lookup, members }: IndexedHistory,
    findings: readonly ProblemFinding[],
  ) {
    const holders = new Map<string, Set<string>>();
    const lacksMajority = findings.some(({ kind }) => kind === "no-majority");
    for (const { fact, owner, group = "" } of lacksMajority ? facts : []) {
      const own = entryOf(holders, group, () => new Set<string>());
      own.add(owner.name);
      if (fact.leader !== undefined) own.add(members.named(fact.leader).name);
    }
    this.holders = holders;
    this.#lookup = lookup;
    this.#absences = findings.filter(({ effect }) => effect === "no-vote");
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
      Array.from(this.holders, ([group, own]) => {
        const out = [...own].filter(isDown).length;
        const working = [...own].filter(works).length;
        return [group, majorityAmong({ count: own.size, isWhole: false }, { working, out })];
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
