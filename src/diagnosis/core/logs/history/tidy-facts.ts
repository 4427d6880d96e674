/** Corrects facts that mean something else in the context of the lines around them. */
import { groupBy, mapSome } from "#viewer/core/base/index.ts";
import { addressBook } from "../place/members/addresses.ts";
import type { LogMember, LogMembers } from "../place/members/members.ts";
import { PerMember } from "../place/members/per-member.ts";
import type { Habits, LogRole } from "../read/log-fact.ts";
import { besideElections, isBallot } from "../read/records/fact-kinds.ts";
import { factRecord } from "../read/records/fact-record.ts";
import { CLOCK_ERROR_MS, NOTICED_MS, SETTLE_MS } from "../read/times.ts";
import type { TimedFact } from "./log-history.ts";
import { withProcessStarts } from "./process-starts.ts";

const ADDRESS = /^(.+):\d+$/;

/** Applies all corrections. `facts` must be sorted by time, and the result is too. */
export function tidyFacts(
  facts: readonly TimedFact[],
  members: LogMembers,
  habits: Habits,
  ends: ReadonlyMap<LogMember, number>,
): readonly TimedFact[] {
  const roles = withNoticedRoles(withAnnouncedLeaders(facts, ends));
  const told = withConfirmedLeaders(
    habits.announcesStepDown ? withLastStepDowns(roles, habits) : roles,
  );
  return withTruePeers(withoutFalseLeaders(withProcessStarts(told, habits), members), members);
}

/**
 * Makes a member follow the leader that its application announces, but only if Raft's own lines are
 * missing. They tell a leader that the member has heard from one that it merely remembers.
 */
function withAnnouncedLeaders(
  facts: readonly TimedFact[],
  ends: ReadonlyMap<LogMember, number>,
): readonly TimedFact[] {
  if (!besideElections(facts).some(({ fact }) => fact.type === "announced")) return facts;

  const withRoles = new Set<LogMember>();
  for (const { fact, owner } of facts) if (fact.type === "role") withRoles.add(owner);

  const remembered = findRemembered(facts, ends);
  return mapSome(facts, (timed): TimedFact | undefined => {
    const { fact, owner, term = 0 } = timed;
    if (fact.type !== "announced") return timed;
    if (withRoles.has(owner) || remembered.has(timed)) return undefined;
    const { leader } = fact;
    return factRecord(timed, owner, { type: "follows", ...(leader && { leader }), term });
  });
}

/**
 * The announcements that may only repeat what a new process has read from its disk. One is believed
 * if its term is new, or if the log goes on for an election timeout without another.
 */
function findRemembered(
  facts: readonly TimedFact[],
  ends: ReadonlyMap<LogMember, number>,
): ReadonlySet<TimedFact> {
  const news = facts.filter(({ fact }) => ["announced", "noticed", "started"].includes(fact.type));
  const remembered = new Set<TimedFact>();
  for (const [owner, own] of groupBy(news, (timed) => timed.owner)) {
    let term = Infinity;
    own.forEach((timed, place) => {
      const isFirst = own[place - 1]?.fact.type === "started" && timed.fact.leader !== undefined;
      const heldMs = (own[place + 1]?.at ?? ends.get(owner) ?? timed.at) - timed.at;
      if (isFirst && (timed.term ?? 0) <= term && heldMs < NOTICED_MS) remembered.add(timed);
      term = timed.term ?? term;
    });
  }

  return remembered;
}

/**
 * Turns an application's reports about leadership into roles, but only if Raft's own lines are
 * missing. Those are preferred because they are logged without delay.
 */
function withNoticedRoles(facts: readonly TimedFact[]): readonly TimedFact[] {
  if (!besideElections(facts).some(({ fact }) => fact.type === "noticed")) return facts;
  const withRoles = new Set<LogMember>();
  const followers = new Set<LogMember>();
  for (const { fact, owner } of facts) {
    if (fact.type === "role") withRoles.add(owner);
    if (fact.role === "follower") followers.add(owner);
  }

  const loneTallies = findLoneTallies(facts);
  return mapSome(facts, (timed): TimedFact | undefined => {
    const { fact, owner, term } = timed;
    if (fact.type !== "noticed") return timed;
    const isRepeat = fact.isTally
      ? !loneTallies.has(timed)
      : (fact.leads ? withRoles : followers).has(owner);
    if (isRepeat) return undefined;

    const role = fact.leads ? "leader" : "follower";
    return factRecord(timed, owner, { type: "role", role, ...(term !== undefined && { term }) });
  });
}

/** The vote counts that stand for a win, because an excerpt lacks the winner's new role. */
function findLoneTallies(facts: readonly TimedFact[]): ReadonlySet<TimedFact> {
  const lone = new Set<TimedFact>();
  const latest = new Map<LogMember, TimedFact>();
  for (const timed of facts) {
    const { fact, owner, at } = timed;
    if (fact.type !== "role" && !fact.isTally) continue;

    const before = latest.get(owner);
    latest.set(owner, timed);
    if (fact.role === "leader" && before !== undefined) lone.delete(before);
    // Lines with one timestamp may be in either order.
    if (fact.isTally && !(before?.fact.role === "leader" && before.at === at)) lone.add(timed);
  }

  return lone;
}

/** Adds the new role of each leader that says that it steps down, and logs no role afterwards. */
function withLastStepDowns(facts: readonly TimedFact[], habits: Habits): readonly TimedFact[] {
  const stepsDown = ({ fact }: TimedFact): boolean =>
    fact.type === "transferred" ||
    fact.isReply === true ||
    fact.trouble === "lost-majority" ||
    (fact.type === "outdated" && habits.onlyLeadersLogNewerTerm === true);
  const lastOfEach = new Map(
    besideElections(facts)
      .filter(stepsDown)
      .map((timed) => [timed.owner, timed]),
  );

  let told = facts;
  for (const [owner, last] of lastOfEach) {
    const place = told.lastIndexOf(last);
    const role = told.findLastIndex((timed) => timed.owner === owner && timed.fact.type === "role");
    if (role > place) continue;

    // An excerpt may lack the win, and show only a leader's work.
    const isWork = (timed: TimedFact): boolean =>
      timed.owner === owner && habits.leadersOnly?.includes(timed.fact.type) === true;
    if (told[role]?.fact.role !== "leader" && !told.slice(role + 1, place).some(isWork)) continue;

    told = told.toSpliced(
      place + 1,
      0,
      factRecord(last, owner, { type: "role", role: "follower" }),
    );
  }

  return told;
}

/** Makes a member follow the leader that it remembers, once it has heard from that leader again. */
function withConfirmedLeaders(facts: readonly TimedFact[]): readonly TimedFact[] {
  if (!besideElections(facts).some(({ fact }) => fact.type === "expects")) return facts;
  const expected = new Map<LogMember, { readonly leader: string; readonly term: number }>();
  return facts.map((timed) => {
    const { fact, owner, term = 0 } = timed;
    if (fact.type === "expects") expected.set(owner, { leader: fact.leader, term });
    const known = fact.type === "replicates" ? expected.get(owner) : undefined;
    if (known === undefined || fact.type !== "replicates" || known.term !== term) return timed;
    return factRecord(timed, owner, { ...known, type: "follows" });
  });
}

/**
 * Corrects followers that name a false leader, so that they have only lost their old one. A leader
 * is false if its own log shows it entering and leaving the term without a win (rule 10), or if it
 * merely sent a reply with a higher term.
 */
function withoutFalseLeaders(
  facts: readonly TimedFact[],
  { named }: LogMembers,
): readonly TimedFact[] {
  const logs = new PerMember(() => new OwnTerm());
  const refuted = new Set<TimedFact>();

  facts.forEach((timed) => {
    const { fact, owner, term } = timed;
    if (isBallot(fact)) return;

    const own = logs.of(owner);
    const leader = fact.type === "follows" && fact.leader ? named(fact.leader) : undefined;
    if (fact.type === "outdated") {
      own.reply = fact.isReply && timed;
    } else if (fact.role === "leader" || leader === owner || fact.type === "started") {
      own.claims = undefined;
    } else if (fact.type === "role" && term !== undefined && term !== own.term) {
      for (const claim of own.claims ?? []) refuted.add(claim);
      own.enter(term, fact.role);
    } else if (leader !== undefined) {
      if (own.hasMistakenReply(timed)) {
        refuted.add(timed);
      } else if (logs.of(leader).term === term) {
        logs.of(leader).claims?.push(timed);
      }
    }

    if (fact.type === "follows") own.reply = undefined;
  });

  if (refuted.size === 0) return facts;
  return facts.map((timed) => {
    if (!refuted.has(timed)) return timed;
    const { fact, owner, term } = timed;
    const kept = { ...(fact.lost && { lost: fact.lost }), ...(term && { term }) };
    return factRecord(timed, owner, { type: "follows", ...kept });
  });
}

/** What a member's own log says about its latest term. */
class OwnTerm {
  term = Number.NaN;
  /**
   * Other members' claims that this one leads `term`. Undefined if it won the term, or may have.
   */
  claims: TimedFact[] | undefined;
  /** The line in which the member got a reply with a higher term, until it next names a leader. */
  reply: TimedFact | undefined;

  /** Begins a new term. Claims can be refuted only if the log shows the term from its beginning. */
  enter(term: number, role: LogRole): void {
    this.claims = role === "candidate" || term === this.term + 1 ? [] : undefined;
    this.term = term;
  }

  /** Whether the member's new leader is merely the sender of a recent reply with a higher term. */
  hasMistakenReply({ fact, at }: TimedFact): boolean {
    const { reply } = this;
    if (!reply || !fact.lost) return false;
    return reply.fact.other === fact.leader && at - reply.at <= CLOCK_ERROR_MS;
  }
}

/** Resolves addresses to members, and drops failures that say nothing about a member. */
function withTruePeers(facts: readonly TimedFact[], members: LogMembers): readonly TimedFact[] {
  if (!besideElections(facts).some(({ fact }) => fact.isAddress)) return facts;
  const ownerOf = addressBook(
    new Map(members.all.flatMap((member) => member.names.map((name) => [name, member] as const))),
  );

  /** The current address of each member that gets a new one at every start. */
  const addresses = new Map<LogMember, string>();
  const connectedAt = new Map<LogMember, number>();

  return mapSome(facts, (timed): TimedFact | undefined => {
    const { fact, owner, at } = timed;
    if (fact.type === "named" && fact.isSole && ADDRESS.test(fact.name)) {
      addresses.set(owner, fact.name);
    }

    if (!fact.isAddress || fact.other === undefined) return timed;
    const peer = ownerOf(fact.other);
    if (fact.type === "reconnected") connectedAt.set(owner, at);
    if (fact.type === "pinged" && peer !== undefined) addresses.set(peer, fact.other);
    const isSpare =
      fact.isRoute === true && at - (connectedAt.get(owner) ?? -Infinity) <= SETTLE_MS;
    const isFormer = peer !== undefined && (addresses.get(peer) ?? fact.other) !== fact.other;
    if (peer === owner || isSpare || isFormer) return undefined;

    const named = { ...fact, other: peer?.names[0] ?? fact.other };
    return factRecord(timed, owner, named);
  });
}
