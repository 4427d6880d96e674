/** Follows the leaders of all Raft groups in one pass over the facts. */
import { type TimedFact, changesWhere } from "../../history/log-history.ts";
import type { Finding } from "../../../diagnosis/index.ts";
import { justAfter } from "../../history/fact-index.ts";
import {
  NOTICED_MS,
  NOTICE_MS,
  QUIET_MS,
  REPEAT_MS,
  RETRY_MS,
  STARTING_MS,
} from "../../read/times.ts";
import type { Members } from "../../place/members/members.ts";
import { type Lookup, mayOutvote } from "../../history/lookup.ts";
import type { GroupChange, GroupComplaint } from "../../history/all-groups.ts";

/** So many rounds without a winner are no ordinary election. */
const ROUNDS = 3;

type Change = { -readonly [Key in keyof GroupChange]: GroupChange[Key] };

interface GroupState {
  readonly name: string;
  last?: Change;
  /** That of its latest leader. */
  term?: number | undefined;
  /** Each server's tries to get elected since it had a leader. */
  tries?: Map<string, Readonly<Record<"since" | "at" | "count", number>>> | undefined;
  complainedAt?: number;
  /** The leader that was replaced without a word of its own, and may not know it yet. */
  deposed?: string | undefined;
}

/** `ends`: its process does. `leaves`, `returns`: it is out of reach, and back. */
interface ServerEvent {
  readonly type: "ends" | "leaves" | "returns";
  readonly server: string;
  readonly at: number;
}

/**
 * `facts`: of the groups, sorted by time. `lookup` and `findings` tell of the servers, and of their
 * metadata group if they have one.
 */
export function groupChangesOf(
  facts: readonly TimedFact[],
  named: Members["named"],
  lookup: Lookup,
  findings: readonly Finding[],
): readonly GroupChange[] {
  const reader = new GroupReader(named, lookup);
  const events = serverEventsOf(lookup, findings);
  let next = 0;
  const advance = (until: number): void => {
    for (let event = events[next]; event !== undefined && event.at <= until; event = events[++next])
      reader.befall(event);
  };
  for (const timed of facts) {
    advance(timed.at);
    reader.add(timed);
  }
  advance(lookup.end);
  return reader.end();
}

function serverEventsOf(lookup: Lookup, findings: readonly Finding[]): readonly ServerEvent[] {
  const { facts, statuses, members, uncovered } = lookup.history;
  const ends = [
    ...facts.flatMap(({ fact, owner, at }) => (fact.type === "started" ? { owner, at } : [])),
    ...changesWhere(statuses, ({ status }) => status.life === "down").map(({ member, at }) => ({
      owner: member,
      at,
    })),
  ];
  // Any group may have lost its leader in a time that no log covers.
  const gaps = uncovered.flatMap(({ from }) =>
    members.map(({ name }): ServerEvent => ({ type: "ends", server: name, at: justAfter(from) })),
  );
  const absences = findings.flatMap(({ kind, effect, members: own, from, until = Infinity }) => {
    // Without a metadata group, the leaders that are left don't say that they have no majority.
    const isOfAll = kind === "no-majority" && lookup.reigns.length === 0 && effect === undefined;
    const servers = isOfAll ? members.map(({ name }) => name) : effect === "no-vote" ? own : [];
    return servers.flatMap((server): readonly ServerEvent[] => [
      { type: "leaves", server, at: from },
      { type: "returns", server, at: until },
    ]);
  });
  return [
    ...ends.map(({ owner, at }): ServerEvent => ({ type: "ends", server: owner.name, at })),
    ...gaps,
    ...absences,
  ].toSorted((a, b) => (a.at === b.at ? 0 : a.at - b.at));
}

class GroupReader {
  readonly #changes: Change[] = [];
  readonly #groups = new Map<string, GroupState>();
  /** By server: the groups that it leads, and those that it led when it went out of reach. */
  readonly #led = new Map<string, Set<GroupState>>();
  readonly #left = new Map<string, Map<GroupState, Change | undefined>>();
  /** How many problems keep each server out at present. */
  readonly #out = new Map<string, number>();
  readonly #returnedAt = new Map<string, number>();
  readonly #named: Members["named"];
  readonly #lookup: Lookup;
  /** The servers without a log may have leaders that these logs don't show. */
  readonly #isPartial: boolean;

  constructor(named: Members["named"], lookup: Lookup) {
    this.#named = named;
    this.#lookup = lookup;
    this.#isPartial = mayOutvote(lookup);
  }

  befall({ type, server, at }: ServerEvent): void {
    const left = this.#left.get(server) ?? new Map<GroupState, Change | undefined>();
    this.#left.set(server, left);
    if (type === "returns") {
      this.#returnedAt.set(server, at);
      this.#out.set(server, (this.#out.get(server) ?? 1) - 1);
      if (this.#isOut(server)) return;
      for (const [group, change] of left)
        if (group.last === change && change?.complaint === undefined)
          this.#set(group, { at, state: "led", leader: server });
      return left.clear();
    }
    for (const group of this.#led.get(server) ?? []) {
      this.#set(group, { at, state: "unknown" });
      left.set(group, group.last);
    }
    if (type === "leaves") this.#out.set(server, (this.#out.get(server) ?? 0) + 1);
    if (type === "ends" || this.#lookup.statusAt(server, at)?.life === "down") left.clear();
  }

  add(timed: TimedFact): void {
    const { fact, owner, at, group: name = "" } = timed;
    const group = this.#groups.get(name) ?? { name };
    this.#groups.set(name, group);
    const leads = group.last?.leader === owner.name;
    if (fact.type === "role" && fact.role === "leader") this.#win(group, timed, timed.term);
    else if (fact.type === "follows" && fact.leader !== undefined)
      this.#follow(group, timed, this.#named(fact.leader).name, timed.term);
    else if (fact.type === "trouble" && fact.trouble === "lost-majority") {
      if (!this.#outlives(group, timed)) this.#complain(group, timed);
    } else if (fact.type === "role" || fact.type === "follows") {
      // A pre-vote deposes nobody.
      const isNewer =
        fact.type === "role" && fact.role === "candidate" && (timed.term ?? 0) > (group.term ?? 0);
      const isLost = (isNewer || fact.type === "follows") && !this.#outlives(group, timed);
      if (group.last?.state === "led" && (leads || isLost))
        this.#set(group, { at, state: "unknown" });
      if (fact.type === "role" && fact.role !== "follower") this.#try(group, timed, fact.role);
    }
    if (group.deposed === owner.name) group.deposed = undefined;
    if (group.last === undefined) this.#set(group, { at, state: "unknown" });
  }

  /** A group that stops complaining among sound servers was deleted, or has an unseen leader. */
  end(): readonly GroupChange[] {
    const isSound = ![...this.#out.keys()].some((server) => this.#isOut(server));
    for (const group of this.#groups.values()) {
      const at = Math.max(group.complainedAt ?? Infinity, ...this.#returnedAt.values()) + QUIET_MS;
      // As in rule 2, its last word stands until its own log has been silent for long enough.
      const by = group.last?.complaint?.by;
      if (by !== undefined && isSound && at <= this.#lookup.endOf(by))
        this.#set(group, { at: at - QUIET_MS + 1, state: "unknown" });
    }
    return this.#changes.toSorted((a, b) => a.at - b.at);
  }

  #win(group: GroupState, timed: TimedFact, term: number | undefined): void {
    const { owner, at, file, line } = timed;
    const { last } = group;
    // Clocks differ a little, so a leader's line may follow that of its successor.
    const isLate = (term ?? Infinity) < (group.term ?? 0) && at - (last?.at ?? 0) <= STARTING_MS;
    if (isLate || this.#isStopping(owner.name, at)) return;
    const isKnown = last?.leader === owner.name && (term ?? group.term) === (group.term ?? term);
    group.term = term ?? group.term;
    if (!isKnown) this.#set(group, { at, state: "led", leader: owner.name, place: { file, line } });
  }

  #follow(group: GroupState, timed: TimedFact, leader: string, term: number | undefined): void {
    const { at, file, line } = timed;
    const { last } = group;
    const isNew = (term ?? Infinity) > (group.term ?? -1);
    const isBack = term === group.term && last?.state !== "led" && last?.former?.name === leader;
    const isDown = this.#lookup.statusAt(leader, at)?.life === "down";
    if (isDown || !(isNew || isBack)) return;
    group.term = term;
    this.#set(group, { at, state: "led", leader, ...(isNew && { place: { file, line } }) });
  }

  /** As in rule 10, a leader's own log outranks what another server says that it has lost. */
  #outlives({ last, deposed }: GroupState, { owner, at }: TimedFact): boolean {
    const { leader, at: since = at } = last ?? {};
    if (leader === undefined || leader === owner.name) return false;
    // It tells of the end of its own reign.
    if (deposed === owner.name) return true;
    const isJustBack = at - (this.#returnedAt.get(owner.name) ?? -Infinity) <= NOTICED_MS;
    if (this.#isOut(owner.name) || isJustBack || at - since <= NOTICED_MS / 3) return true;
    // Its own log goes on, and would say so.
    const restart = this.#lookup.next(`start ${leader}`, at);
    return restart < Infinity
      ? this.#lookup.next(`writes ${leader}`, at + STARTING_MS) < restart
      : this.#lookup.endOf(leader) > at + STARTING_MS;
  }

  #try(group: GroupState, timed: TimedFact, role: string): void {
    if (this.#outlives(group, timed)) return;
    const { at, owner } = timed;
    const key = `${role} ${owner.name}`;
    const before = group.tries?.get(key);
    const { since = at, count = 0 } = before && at - before.at <= REPEAT_MS ? before : {};
    group.tries = (group.tries ?? new Map()).set(key, { since, at, count: count + 1 });
    if (count + 1 >= ROUNDS && at - since >= NOTICE_MS) this.#complain(group, timed);
  }

  #complain(group: GroupState, { owner, at, file, line }: TimedFact): void {
    const { last } = group;
    group.complainedAt = at;
    if (last?.complaint !== undefined) return;
    const complaint: GroupComplaint = { by: owner.name, at, file, line };
    const state = this.#isPartial ? "unknown" : "none";
    // It has had no leader since it lost the last one.
    const isSince = last?.state === "unknown" && at - last.at <= REPEAT_MS;
    const isAfterGap = this.#lookup.history.uncovered.some(
      ({ to }) => to <= at && to > (last?.at ?? at),
    );
    if (isSince && !isAfterGap) Object.assign(last, { state, complaint });
    else this.#set(group, { at, state, complaint });
  }

  #set(group: GroupState, what: Omit<GroupChange, "group" | "former">): void {
    const { last } = group;
    const former =
      last?.leader === undefined ? last?.former : { name: last.leader, until: what.at };
    if (last?.leader !== undefined) this.#led.get(last.leader)?.delete(group);
    if (what.leader !== undefined) {
      this.#led.set(what.leader, (this.#led.get(what.leader) ?? new Set()).add(group));
      group.tries = undefined;
      const hasLeft = this.#lookup.statusAt(former?.name ?? "", what.at)?.why === "shutdown";
      group.deposed = hasLeft || last?.complaint ? undefined : former?.name;
    }
    group.last = { group: group.name, ...what, ...(former && { former }) };
    this.#changes.push(group.last);
  }

  #isOut(server: string): boolean {
    return (this.#out.get(server) ?? 0) > 0;
  }

  #isStopping(server: string, at: number): boolean {
    const whyAt = (time: number): string | undefined => this.#lookup.statusAt(server, time)?.why;
    return whyAt(at) === "shutdown" && whyAt(at - RETRY_MS) !== "shutdown";
  }
}
