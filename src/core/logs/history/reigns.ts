/** Tells who led from when to when, by the leaders' own words and those of the others. */
import type { FactIndex } from "./fact-index.ts";
import type { Reign, TimedFact } from "../log-history.ts";
import type { LogMember, Members } from "../members/members.ts";

interface OpenReign {
  readonly leader: LogMember;
  /** It says so itself. */
  isOwnWord: boolean;
  readonly term?: number;
  readonly from: number;
  until?: number;
  untilLatest?: number;
}

/** Some lines come before the one that says that a member starts. */
export const STARTING_MS = 2_000;

/** Followers give a leader up within that time. */
const NOTICED_MS = 15_000;

export function reignsOf(
  facts: readonly TimedFact[],
  { named, all }: Members,
  index: FactIndex,
): readonly Reign[] {
  const withLogs = all.filter(({ files }) => files.length > 0).length;
  const reader = new ReignReader(named, index);
  for (const fact of facts) reader.add(fact);
  return reader.end(withLogs);
}

class ReignReader {
  readonly #reigns: OpenReign[] = [];
  readonly #known = new Set<string>();
  readonly #haveLed = new Set<LogMember>();
  readonly #terms = new Map<LogMember, number>();
  /** Who has given up the current leader, and when. One alone may just be cut off itself. */
  readonly #doubts = new Map<LogMember, number>();
  readonly #named: Members["named"];
  readonly #index: FactIndex;

  constructor(named: Members["named"], index: FactIndex) {
    this.#named = named;
    this.#index = index;
  }

  add(timed: TimedFact): void {
    const { fact, owner, at } = timed;
    if (fact.type === "role" && fact.term !== undefined) this.#terms.set(owner, fact.term);
    const current = this.#reigns.at(-1);
    const leader = this.#leaderIn(timed);
    if (leader !== undefined) {
      // Whoever hears of the leader again has not given it up.
      if (leader === current?.leader) this.#doubts.delete(owner);
      // hashicorp/raft names the term only when somebody starts an election.
      const own = fact.type === "role" ? this.#terms.get(owner) : undefined;
      const term = ("term" in fact ? fact.term : undefined) ?? own;
      const isOwnWord = fact.type === "role";
      if (isOwnWord) this.#haveLed.add(leader);
      else if (term === undefined && this.#speaksForItself(leader, at)) return;
      this.#open({ leader, isOwnWord, from: at, ...(term !== undefined && { term }) });
    } else if (current === undefined || current.until !== undefined) return;
    else if (owner === current.leader) this.#hearLeader(current, timed);
    else if (this.#doubtsLeader(current, timed) && !this.#doubts.has(owner))
      this.#doubts.set(owner, at);
  }

  /** `withLogs`: how many members wrote logs. */
  end(withLogs: number): readonly Reign[] {
    const last = this.#reigns.at(-1);
    if (last !== undefined && last.until === undefined && 2 * this.#doubts.size >= withLogs)
      last.until = Math.min(...this.#doubts.values());
    return this.#reigns.map((reign) => this.#endedByClosing(reign));
  }

  /** The connections of a process close when it ends, before any election timer runs out. */
  #endedByClosing(reign: Reign): Reign {
    const { leader, from, until, untilLatest } = reign;
    if (until === undefined || untilLatest !== undefined) return reign;
    const next = this.#index.next(leader, until);
    if (next !== undefined && this.#lastSignBefore(leader, next.at) === undefined) return reign;
    const alive = Math.max(from, this.#index.last(leader, until)?.at ?? 0, until - NOTICED_MS);
    const about = this.#index.about(leader, alive, until);
    const closed = about
      .slice(about.findLastIndex(({ fact }) => fact.type === "reconnected") + 1)
      .find(({ fact }) => "loss" in fact && fact.loss === "closed");
    return closed === undefined ? reign : { ...reign, until: closed.at, noticedAt: until };
  }

  /** Without a term, a follower that was away can't be told from one that hears of an election. */
  #speaksForItself(leader: LogMember, at: number): boolean {
    const soon = this.#index.own(leader, at, at + STARTING_MS);
    if (soon.some(({ fact }) => fact.type === "role" && fact.role === "leader")) return true;
    return this.#haveLed.has(leader) && this.#index.next(leader, at) !== undefined;
  }

  #leaderIn({ fact, owner }: TimedFact): LogMember | undefined {
    if (fact.type === "role" && fact.role === "leader") return owner;
    return fact.type === "follows" && fact.leader !== undefined
      ? this.#named(fact.leader)
      : undefined;
  }

  #open(next: OpenReign): void {
    const { leader, term, from } = next;
    const current = this.#reigns.at(-1);
    const key = `${leader.name}\n${term}`;
    if (current?.leader === leader && term === current.term) current.isOwnWord ||= next.isOwnWord;
    // Somebody hears of a leader late, or of one of the past.
    if (term !== undefined && this.#known.has(key)) return;
    if (term !== undefined && current?.term !== undefined && term < current.term) return;
    if (current?.leader === leader && term === undefined && current.until === undefined) return;
    if (term !== undefined && term === current?.term) {
      // A term has one leader. Followers may still name the one before.
      if (current.isOwnWord || !next.isOwnWord) return;
      this.#reigns.pop();
    }
    this.#known.add(key);
    if (current !== undefined)
      current.until ??= this.#doubts.get(leader) ?? Math.min(from, ...this.#doubts.values());
    this.#doubts.clear();
    this.#reigns.push(next);
  }

  /** The leader itself has another role or starts anew, or it lives. */
  #hearLeader(current: OpenReign, { fact, owner, at }: TimedFact): void {
    // Where times are coarse, a follower may name it before its own lines of that election.
    if (!current.isOwnWord && at - current.from <= STARTING_MS && fact.type !== "started") return;
    const isOver =
      fact.type === "role" ||
      (fact.type === "started" && at - current.from > STARTING_MS) ||
      // A leader votes for nobody in its own term.
      (fact.type === "voted" && fact.granted && (fact.term ?? 0) > (current.term ?? Infinity)) ||
      (fact.type === "follows" && fact.leader === undefined);
    if (!isOver) {
      this.#doubts.clear();
      return;
    }
    const lastSign = this.#lastSignBefore(owner, at);
    const doubted = lastSign === undefined ? [] : [...this.#doubts.values()];
    current.until =
      doubted.length > 0 ? Math.min(...doubted) : Math.max(current.from, lastSign ?? at);
    if (lastSign !== undefined && doubted.length === 0) current.untilLatest = at;
  }

  /** The last time of a log that breaks off and begins again at `at`; undefined if it goes on. */
  #lastSignBefore(owner: LogMember, at: number): number | undefined {
    const next = this.#index.own(owner, at, at + STARTING_MS);
    if (!next.some(({ fact }) => fact.type === "started")) return undefined;
    return this.#index.last(owner, at - STARTING_MS)?.at;
  }

  #doubtsLeader({ leader, term }: OpenReign, { fact }: TimedFact): boolean {
    if (fact.type === "role")
      return fact.role === "candidate" && (term === undefined || (fact.term ?? 0) > term);
    if (fact.type !== "follows") return false;
    return fact.lost === undefined || this.#named(fact.lost) === leader;
  }
}
