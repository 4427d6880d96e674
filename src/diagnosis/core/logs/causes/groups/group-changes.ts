/** Follows the leaders of all Raft groups in one pass over the facts. */
import { entryOf } from "#viewer/core/base/index.ts";
import type { IndexedHistory } from "../../history/history.ts";
import type { ProblemFinding } from "#workbench/core/problems/index.ts";
import { justAfter } from "../../history/fact-index.ts";
import {
  NOTICED_MS,
  STARTING_MS,
  NOTICE_MS,
  QUIET_MS,
  REPEAT_MS,
  RETRY_MS,
} from "../../read/times.ts";
import type { TimedFact } from "../../history/log-history.ts";
import type { LogMembers } from "../../place/members/members.ts";
import { type Lookup, mayOutvote } from "../../history/lookup.ts";
import type { GroupChange, GroupComplaint } from "../../history/all-groups.ts";
import { type Handover, HandoverTracker } from "../../history/handovers.ts";
import type { Replicas } from "./replicas.ts";

/** After this many election rounds without a winner, a group may count as leaderless. */
const ROUNDS = 3;

type Change = { -readonly [Key in keyof GroupChange]: GroupChange[Key] };

interface GroupState {
  readonly name: string;
  last?: Change;
  /** The term of the group's latest leader. */
  term?: number | undefined;
  /** Each server's attempts to get elected since the group last had a leader. */
  tries?: Map<string, Readonly<Record<"since" | "at" | "count", number>>> | undefined;
  loss?: LostLead | undefined;
  complainedAt?: number;
  /** The previous leader, if it has logged nothing since it was replaced and may not know yet. */
  deposed?: string | undefined;
  readonly handover: HandoverTracker;
}

/**
 * A server's loss of one group's leadership. `at`: when it happened. `led`: how many groups the
 * server led just before. `ledAt`: when the group elected its next leader.
 */
export type LostLead = Record<"at" | "led" | "ledAt", number>;

class Server {
  /** `led`: the groups that the server leads. `left`: those it led when it became unreachable. */
  readonly led = new Set<GroupState>();
  readonly left = new Map<GroupState, Change | undefined>();
  readonly losses: LostLead[] = [];
  /** The number of ongoing problems that keep the server from voting. */
  out = 0;
  returnedAt = -Infinity;
}

/**
 * `ends`: the server's process ends. `leaves`: it becomes unreachable. `returns`: it is back. The
 * server goes on leading the groups that the event `spares`.
 */
type ServerEvent = readonly [
  at: number,
  type: "ends" | "leaves" | "returns",
  server: string,
  spares?: (group: string) => boolean,
];

function serverEventsOf(
  lookup: Lookup,
  findings: readonly ProblemFinding[],
  replicas: Replicas,
): readonly ServerEvent[] {
  const { facts, members, uncovered } = lookup.history;
  const names = members.map(({ name }) => name);
  const events = [] as ServerEvent[];
  for (const { fact, owner, at } of facts) {
    if (fact.type === "started") events.push([at, "ends", owner.name]);
  }

  for (const name of names) {
    for (const { at } of lookup.downtimesOf(name)) events.push([at, "ends", name]);
    // Any group may have lost its leader in a time that no log covers.
    for (const { from } of uncovered) events.push([justAfter(from), "ends", name]);
  }

  for (const finding of findings) {
    const { kind, effect, members: own, from, until = Infinity } = finding;
    if (kind === "no-majority" && effect === undefined) {
      events.push(...eventsOfOutage(finding, lookup, replicas));
    }
    for (const name of effect === "no-vote" ? own : []) {
      events.push([from, "leaves", name], [until, "returns", name]);
    }
  }

  return events.filter(([at]) => at <= lookup.end).toSorted(([a], [b]) => a - b);
}

/** Rule 5: while the servers lack a majority, a leader that wouldn't log so isn't believed. */
function eventsOfOutage(
  outage: ProblemFinding,
  lookup: Lookup,
  replicas: Replicas,
): readonly ServerEvent[] {
  const { from, until = Infinity } = outage;
  const { members, habits } = lookup.history;

  // Where no leader ever logs it, each group's own replicas decide, as far as they are known.
  const times = habits.stallsSilently ? replicas.failuresIn(outage) : [from];
  return times.flatMap((at) => {
    const majorities = habits.stallsSilently ? replicas.majoritiesAt(at) : undefined;
    const isAnyLost = [...(majorities?.values() ?? [])].includes("no");

    return members.flatMap(({ name }): readonly ServerEvent[] => {
      // A server doesn't log that it lost the majority if there is no metadata group, or if its log
      // has already ended.
      const wouldSay = lookup.leaderships.length > 0 && lookup.endOf(name) >= from;
      if (wouldSay && !isAnyLost) return [];

      const spares = (group: string): boolean =>
        wouldSay ? majorities?.get(group) !== "no" : majorities?.get(group) === "yes";

      return [
        [at, "leaves", name, spares],
        [until, "returns", name],
      ];
    });
  });
}

export class GroupLeaders {
  /** Sorted by time. */
  readonly changes: Change[] = [];
  readonly servers = new Map<string, Server>();
  readonly #groups = new Map<string, GroupState>();
  readonly #lookup: Lookup;
  /** Whether the servers without a log could elect leaders that these logs don't show. */
  readonly #isPartial: boolean;

  /**
   * `facts` are the groups' facts, sorted by time. `known` and `findings` describe the servers and
   * their metadata group.
   */
  constructor(
    facts: readonly TimedFact[],
    known: IndexedHistory,
    findings: readonly ProblemFinding[],
    replicas: Replicas,
  ) {
    this.#lookup = known.lookup;
    this.#isPartial = mayOutvote(known.lookup);
    const events = serverEventsOf(known.lookup, findings, replicas);
    let next = 0;
    for (const timed of facts) {
      for (; next < events.length; next++) {
        const event = events[next];
        if (event === undefined || event[0] > timed.at) break;
        this.#applyServerEvent(event);
      }
      this.#add(timed, known.members);
    }

    for (const event of events.slice(next)) this.#applyServerEvent(event);
    this.#end();
    this.changes.sort((a, b) => a.at - b.at);
  }

  /** The groups' handovers that no known leader has followed. */
  get handovers(): ReadonlyMap<string, Handover> {
    const open = new Map<string, Handover>();
    for (const [name, { handover }] of this.#groups) {
      const last = handover.openAt(this.#lookup.end);
      if (last !== undefined) open.set(name, last);
    }
    return open;
  }

  #server(name: string): Server {
    return entryOf(this.servers, name, () => new Server());
  }

  #applyServerEvent([at, type, name, spares]: ServerEvent): void {
    const server = this.#server(name);
    if (type === "returns") {
      server.returnedAt = at;
      server.out -= 1;
      if (server.out > 0) return;
      for (const [group, change] of server.left) {
        if (group.last === change && change?.complaint === undefined) {
          this.#set(group, { at, state: "led", leader: name });
        }
      }
      return server.left.clear();
    }

    for (const group of server.led) {
      if (spares?.(group.name)) continue;
      this.#set(group, { at, state: "unknown" });
      server.left.set(group, group.last);
    }

    if (type === "leaves") server.out += 1;
    if (type === "ends" || this.#lookup.statusAt(name, at)?.life === "down") server.left.clear();
  }

  #add(timed: TimedFact, { named }: LogMembers): void {
    const { fact, owner, at, group: name = "" } = timed;
    const group = entryOf(this.#groups, name, (): GroupState => ({
      name,
      handover: new HandoverTracker(),
    }));
    group.handover.add(timed, named);
    const leads = group.last?.leader === owner.name;
    if (fact.role === "leader") {
      this.#win(group, timed);
    } else if (fact.type === "follows" && fact.leader !== undefined) {
      this.#follow(group, timed, named(fact.leader).name);
    } else if (fact.trouble === "lost-majority") {
      if (!this.#leaderRemains(group, timed)) this.#complain(group, timed);
    } else if (fact.type === "role" || fact.type === "follows") {
      // A pre-vote deposes nobody.
      const isNewer = fact.role === "candidate" && (timed.term ?? 0) > (group.term ?? 0);
      const isLost = (isNewer || fact.type === "follows") && !this.#leaderRemains(group, timed);
      if (group.last?.state === "led" && (leads || isLost)) {
        this.#set(group, { at, state: "unknown" });
      }
      if (fact.type === "role" && fact.role !== "follower") this.#try(group, timed, fact.role);
    }

    if (group.deposed === owner.name) group.deposed = undefined;
    if (group.last === undefined) this.#set(group, { at, state: "unknown" });
  }

  /**
   * Marks the leader as unknown for each group whose complaints stopped while all servers were up.
   * Such a group was deleted, or has a leader that the logs don't show.
   */
  #end(): void {
    const servers = [...this.servers.values()];
    if (servers.some(({ out }) => out > 0)) return;

    for (const group of this.#groups.values()) {
      const at = Math.max(group.complainedAt ?? Infinity, ...servers.map((one) => one.returnedAt));
      // As in rule 2, a complaint holds until its server has not repeated it for long enough.
      const by = group.last?.complaint?.by;
      if (by !== undefined && at + QUIET_MS <= this.#lookup.endOf(by)) {
        this.#set(group, { at: at + 1, state: "unknown" });
      }
    }
  }

  #win(group: GroupState, { owner, at, term, file, line }: TimedFact): void {
    const { last } = group;
    // Clocks differ a little, so a leader's line may follow that of its successor.
    const isLate = (term ?? Infinity) < (group.term ?? 0) && at - (last?.at ?? 0) <= STARTING_MS;
    const isShutDown = (time: number) =>
      this.#lookup.statusAt(owner.name, time)?.why === "shutdown";
    if (isLate || (isShutDown(at) && !isShutDown(at - RETRY_MS))) return;
    const isKnown = last?.leader === owner.name && (term ?? group.term) === (group.term ?? term);
    group.term = term ?? group.term;
    if (!isKnown) this.#set(group, { at, state: "led", leader: owner.name, place: { file, line } });
  }

  #follow(group: GroupState, { at, term, file, line }: TimedFact, leader: string): void {
    const { last } = group;
    const isNew = (term ?? Infinity) > (group.term ?? -1);
    const isBack = term === group.term && last?.state !== "led" && last?.former?.name === leader;
    const isDown = this.#lookup.statusAt(leader, at)?.life === "down";
    if (isDown || !(isNew || isBack)) return;
    group.term = term;
    this.#set(group, { at, state: "led", leader, ...(isNew && { place: { file, line } }) });
  }

  /**
   * Whether the group's leader remains, although another server reports having none. As in rule 10,
   * the leader's own log outranks what others say.
   */
  #leaderRemains({ last, deposed }: GroupState, { owner, at }: TimedFact): boolean {
    const { leader, at: since = at } = last ?? {};
    if (leader === undefined || leader === owner.name) return false;

    // A deposed leader is only reporting the end of its own leadership.
    if (deposed === owner.name) return true;
    const { out, returnedAt } = this.#server(owner.name);
    if (out > 0 || at - returnedAt <= NOTICED_MS || at - since <= NOTICED_MS / 3) return true;

    // If the leader's own log continues, it would have mentioned losing the lead.
    const restart = this.#lookup.next(`start ${leader}`, at);
    return restart < Infinity
      ? this.#lookup.next(`writes ${leader}`, at + STARTING_MS) < restart
      : this.#lookup.endOf(leader) > at + STARTING_MS;
  }

  #try(group: GroupState, timed: TimedFact, role: string): void {
    if (this.#leaderRemains(group, timed)) return;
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

    // If the leader became unknown only recently, date the outage from that change.
    const isSince = last?.state === "unknown" && at - last.at <= REPEAT_MS;
    const isAfterGap = this.#lookup.history.uncovered.some(
      ({ to }) => to <= at && to > (last?.at ?? at),
    );
    if (isSince && !isAfterGap) {
      Object.assign(last, { state, complaint });
    } else {
      this.#set(group, { at, state, complaint });
    }
  }

  #set(group: GroupState, what: Omit<GroupChange, "group" | "former">): void {
    const { last } = group;
    const former =
      last?.leader === undefined ? last?.former : { name: last.leader, until: what.at };
    if (last?.leader !== undefined && last.leader !== what.leader) {
      const { led, losses } = this.#server(last.leader);
      group.loss = { at: what.at, led: led.size, ledAt: Infinity };
      losses.push(group.loss);
      led.delete(group);
    }

    if (what.leader !== undefined) {
      this.#server(what.leader).led.add(group);
      if (group.loss && what.place) group.loss.ledAt = what.at;
      group.tries = undefined;
      group.loss = undefined;
      const hasLeft = this.#lookup.statusAt(former?.name ?? "", what.at)?.why === "shutdown";
      group.deposed = hasLeft || last?.complaint ? undefined : former?.name;
    }

    group.last = { group: group.name, ...what, ...(former && { former }) };
    this.changes.push(group.last);
  }
}
