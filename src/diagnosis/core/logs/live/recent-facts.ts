/**
 * Keeps only what the newest lines of growing logs need: the recent facts, and of the older ones
 * each Raft group's last state. A new line then costs the same however long the logs are.
 */
import { groupBy } from "#viewer/core/base/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { clockOffsetAt } from "../place/clocks/clocks.ts";
import { factRecord } from "../read/records/fact-record.ts";
import { timed } from "../place/clocks/one-clock.ts";
import type { LogEvidence } from "../place/log-evidence.ts";
import { JUMP_MS, QUIET_MS } from "../read/times.ts";
import { signsOf } from "../place/timed-signs.ts";
import { firstFrom } from "../history/fact-index.ts";
import type { LogLeadership, TimedFact } from "../history/log-history.ts";
import { writerOf } from "../read/fact-log.ts";
import type { LoggedFact, ReadLogs } from "../read/log-reader.ts";
import { anonymousSources } from "../place/members/anonymous-sources.ts";
import { findMembers } from "../place/members/members.ts";
import { lineKey } from "../read/log-fact.ts";

/** During a long outage, the number of kept facts may grow by this factor. */
const OUTAGE_FACTOR = 4;

export class RecentFacts {
  /** From this time on, the recent facts give the same result as all facts would. */
  from = -Infinity;
  /** All facts from this time on are kept. */
  begin = -Infinity;
  #evidence: LogEvidence;
  #facts: readonly TimedFact[];
  /** How many facts have been read in total. */
  #count: number;
  readonly #kept: number;
  /** The last fact of each writer that belongs to the cluster. */
  readonly #writers = new Map<string, TimedFact>();
  /** The kinds of line that were used to decide who belongs to the cluster. */
  readonly #kinds: ReadonlySet<string>;

  /** `evidence` must come from all of `logs`. At least `kept` facts are always kept. */
  constructor(evidence: LogEvidence, logs: ReadLogs, kept: number) {
    this.#evidence = evidence;
    this.#facts = evidence.facts;
    this.#count = logs.facts.length;
    this.#kept = kept;
    this.#kinds = new Set(logs.facts.map(kindOf));
    for (const fact of evidence.facts) this.#writers.set(clusterWriterOf(fact), fact);
  }

  /**
   * Adds the new facts of `logs` to the evidence. Returns undefined if they change what the old
   * facts mean; the caller must then analyse all facts again.
   */
  evidenceWith(logs: ReadLogs, signsSince: number): LogEvidence | undefined {
    const { members: before, clocks } = this.#evidence;
    const added = logs.facts.slice(this.#count);
    this.#count = logs.facts.length;
    const isSettled = (fact: LoggedFact): boolean =>
      this.#kinds.has(kindOf(fact)) ||
      (fact.fact.type !== "requested" && this.#writers.has(clusterWriterOf(fact)));
    if (!added.every(isSettled)) return undefined;

    const offsetOf = (fact: LoggedFact): number => {
      const last = this.#writers.get(clusterWriterOf(fact));
      return last === undefined ? 0 : clockOffsetAt(last, clocks);
    };

    const own = added.filter((fact) => this.#writers.has(clusterWriterOf(fact)));
    const isOld = (fact: LoggedFact): boolean =>
      fact.time.at - offsetOf(fact) < this.from ||
      fact.time.at < (this.#writers.get(clusterWriterOf(fact))?.time.at ?? 0) - JUMP_MS;
    if (own.some(isOld)) return undefined;

    // Check only the recent facts. The older ones have gaps, so one member could look like several.
    const anonymous = anonymousSources([
      ...this.#facts.filter(({ at }) => at >= this.begin),
      ...own,
    ]);
    if (anonymous.size > 0) return undefined;

    const fresh = own.map((fact) =>
      Object.assign(factRecord(fact, undefined), { at: fact.time.at - offsetOf(fact) }),
    );
    const members = findMembers([...this.#facts, ...fresh], { known: before.all, anonymous });
    const byName = new Map(members.all.map((member) => [member.name, member]));
    if (before.all.some(({ name }) => !byName.has(name))) return undefined;

    const facts = timed(members, ({ time, at }) => time.at - at);
    const sameClocks = [...clocks].map(
      ([old, clock]) => [byName.get(old.name) ?? old, clock] as const,
    );
    this.#facts = facts;
    for (const fact of facts) this.#writers.set(clusterWriterOf(fact), fact);
    const placed = { members, facts, ...signsOf(logs, members, facts, signsSince) };
    this.#evidence = { ...this.#evidence, ...placed, clocks: new Map(sameClocks) };

    return this.#evidence;
  }

  /**
   * Drops old facts, except each group's last state and the facts of an ongoing outage. The older
   * half of the kept facts serves only as context for the newer half.
   */
  forget(leaders: readonly LogLeadership[], problems: readonly Problem[]): void {
    const facts = this.#facts;
    const from = facts.at(-(this.#kept >> 1))?.at ?? -Infinity;
    const { until = Infinity } = leaders.findLast((leadership) => leadership.from < from) ?? {};
    const open = problems.filter((problem) => (problem.until ?? Infinity) >= from);
    const troubleAt = Math.min(from, until, ...open.map((problem) => problem.from));

    // Keep some time before the trouble: a leader change there may turn out to be the first of
    // many.
    const beforeOutage = firstFrom(facts, troubleAt - QUIET_MS);
    const most = facts.length - OUTAGE_FACTOR * this.#kept;
    const first = Math.min(facts.length - this.#kept, Math.max(beforeOutage, most));
    if (first <= 0) return;

    const lines = new Set(lastStates(facts.slice(0, first)).map(lineKey));
    this.#facts = facts.filter((fact, index) => index >= first || lines.has(lineKey(fact)));
    this.begin = Math.max(this.begin, facts[first]?.at ?? 0);
    this.from = Math.max(this.from, from);
  }
}

/**
 * Picks the old facts that describe the current state. Among equal facts it keeps the last one, and
 * the first one since their group's last election win, which shows when the state began.
 */
function lastStates(facts: readonly TimedFact[]): readonly TimedFact[] {
  const isWin = ({ fact }: TimedFact): boolean => fact.role === "leader" || Boolean(fact.leader);
  const wins = new Map(facts.filter(isWin).map(({ group, at }) => [group, at]));
  const states = [...groupBy(facts, meaningOf).values()].flatMap((same) =>
    [same.find(({ group, at }) => at >= (wins.get(group) ?? 0)) ?? [], same.slice(-1)].flat(),
  );
  // The first win shows whether the logs go back to the cluster's beginning.
  return states.concat(facts.find(isWin) ?? []);
}

function clusterWriterOf(fact: LoggedFact): string {
  return `${writerOf(fact)}\n${fact.system}`;
}

/**
 * Classifies a fact by what it reveals about membership. A program belongs to a cluster once it
 * logs a role or a leader, and vote requests name all members.
 */
function kindOf(logged: LoggedFact): string {
  const { type } = logged.fact;
  if (type === "requested") return type;
  return `${clusterWriterOf(logged)}\n${type === "role" || type === "follows"}`;
}

function meaningOf({ source, owner, group, fact }: TimedFact): string {
  // Ignore ephemeral ports, which differ for each connection.
  const other = fact.other?.replace(/:\d{5}$/, "");
  return `${source}\n${owner.name}\n${group}\n${JSON.stringify({ ...fact, other, forMs: 0 })}`;
}
