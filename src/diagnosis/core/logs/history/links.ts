/** Works out which links between members failed, and when. Members are identified by name. */
import { entryOf, groupBy } from "#viewer/core/base/index.ts";
import { changeBetween, changeBy } from "#workbench/core/problems/index.ts";
import { hostOf } from "../place/members/addresses.ts";
import { saidOf } from "../read/records/wording.ts";
import { isProbable } from "../read/sign.ts";
import { CLOCK_ERROR_MS, NOTICED_MS, NOTICE_MS, RETRY_MS, SAME_EVENT_MS } from "../read/times.ts";
import { dropTimesIn } from "./dropped-peers.ts";
import { around, firstFrom, between, justAfter } from "./fact-index.ts";
import type { FailedLink, MemberEvent, Period, TimedSign } from "./log-history.ts";
import type { Happening, Lookup } from "./lookup.ts";

/**
 * Whether the sign is a reply with a higher term. That is a problem, but shows that the link works.
 */
export const isAnswer = (timed?: TimedSign): boolean => timed?.sign.detail === "higher term";

/**
 * Whether calls got no answer, as in a partition. A dead process's host refuses or closes instead.
 */
export function isSilent({ fault }: Pick<FailedLink, "fault">): boolean {
  return fault === "timed out" || fault === "no route";
}

export function countIn(signs: readonly { readonly count: number }[]): number {
  return signs.reduce((sum, { count }) => sum + count, 0);
}

export function lastEnd(periods: readonly Period[]): number {
  return periods.reduce((last, { until }) => Math.max(last, until), -Infinity);
}

/** Groups overlapping periods together. Each group is sorted by start time. */
export function overlapping<Each extends { from: number; until?: number | undefined }>(
  periods: readonly Each[],
  endOf = (each: Each): number => each.until ?? Infinity,
): [Each, ...Each[]][] {
  const spells: [Each, ...Each[]][] = [];
  let until = -Infinity;
  for (const period of periods.toSorted((a, b) => a.from - b.from)) {
    if (period.from > until) {
      spells.push([period]);
    } else {
      spells.at(-1)?.push(period);
    }
    until = Math.max(until, endOf(period));
  }

  return spells;
}

/** From `at` on, a member has failing links to `count` peers. */
interface Step {
  readonly at: number;
  count: number;
}

/**
 * How many peers each member has lost, over time. A link counts for both ends, whoever reported it.
 */
export function lostPeers(links: readonly FailedLink[]): ReadonlyMap<string, readonly Step[]> {
  const steps = new Map<string, Step[]>();
  const pairs = groupBy(links, ({ by, peer }) => (by < peer ? `${by}\n${peer}` : `${peer}\n${by}`));
  for (const spell of [...pairs.values()].flatMap((own) => overlapping(own))) {
    const [{ by, peer, from }] = spell;
    for (const name of new Set([by, peer])) {
      entryOf(steps, name, () => []).push(
        { at: from, count: 1 },
        { at: lastEnd(spell), count: -1 },
      );
    }
  }

  for (const own of steps.values()) {
    own.sort((a, b) => a.at - b.at);
    own.forEach((step, place) => {
      step.count += own[place - 1]?.count ?? 0;
    });
  }

  return steps;
}

/** All failed links, sorted by start time. */
export function linksIn(lookup: Lookup): readonly FailedLink[] {
  const removals = lookup.signs("removed").filter(({ peer }) => peer === undefined);
  const removedAt = new Map(removals.map(({ by, at }) => [by, at]));
  const closings = lookup.signs("unreachable").filter(({ sign }) => sign.detail === "closes");
  const isOwnClosing = ({ by, peer, at }: TimedSign): boolean =>
    around(closings, at).some((closing) => closing.by === by && closing.peer === peer);
  const droppedAt = dropTimesIn(lookup);

  // Ignore expected errors, such as those of a member that is shutting down or was removed.
  const complaints = lookup
    .signs("unreachable")
    .filter(({ peer, by, at }) => peer !== undefined && lookup.statusAt(by, at)?.life !== "down")
    .filter(({ by, at }) => Math.abs(at - (removedAt.get(by) ?? Infinity)) > CLOCK_ERROR_MS)
    .filter(({ sign, by, at }) => !isProbable(sign) || lookup.statusAt(by, at)?.life !== "absent")
    .filter((complaint) => !isOwnClosing(complaint) && !isLateRetry(complaint, lookup))
    .filter((complaint) => complaint.at < droppedAt(complaint))
    // An Erlang node stays connected after its removal, until it is stopped.
    .filter(
      ({ peer = "", at }) =>
        !lookup.history.habits.connectsNodes || lookup.statusAt(peer, at)?.life !== "absent",
    )
    // If the writer has lost its leader too, a peer's campaign doesn't show that the peer is cut
    // off.
    .filter(
      ({ sign, by, at }) =>
        sign.detail !== "disrupts" ||
        ![at, at + SAME_EVENT_MS].some((then) => lookup.isAlone(by, then)),
    )
    .filter(
      ({ sign, peer, by, lastAt }) =>
        !sign.lags || lastAt - lookup.last(`hears ${by} ${peer}`, lastAt) > NOTICE_MS,
    );

  const links = groupBy(complaints, (each) => `${each.by}\n${each.peer}\n${isAnswer(each)}`);
  const found = [...links.values()].flatMap((logged) => {
    const [{ by, peer = "" }] = logged;
    const answers = isAnswer(logged[0]) ? [] : (links.get(`${by}\n${peer}\ntrue`) ?? []);
    if (logged.every(({ sign }) => sign.basis === "supporting")) return [];

    const contactAfter = (sign: TimedSign): number =>
      Math.min(
        findContact(sign, peer, lookup),
        answers[firstFrom(answers, sign.lastAt)]?.at ?? Infinity,
        droppedAt(sign),
      );
    return linksAmong(logged, contactAfter, lookup);
  });

  return found.toSorted((a, b) => a.from - b.from);
}

/** Cuts one link's complaints into spells, at each contact and where a complaint isn't repeated. */
function linksAmong(
  logged: readonly TimedSign[],
  contactAfter: (sign: TimedSign) => number,
  lookup: Lookup,
): readonly FailedLink[] {
  const links: FailedLink[] = [];
  let first = 0;
  for (const [index, sign] of logged.entries()) {
    const contactAt = contactAfter(sign);
    const next = logged[index + 1];
    if (next !== undefined && next.at < Math.min(contactAt, dueAt(sign, lookup))) continue;

    const spell = logged.slice(first, index + 1);
    first = index + 1;
    const failures = spell.filter((each) => !each.sign.isWarning);
    if (failures.length === spell.length || !showFailure(failures, lookup)) {
      if (showFailure(spell, lookup)) links.push(linkOf(spell, contactAt, lookup));
      continue;
    }

    // Only the failed calls make a failure. It begins with the first of them, and so with its warning.
    for (const link of linksAmong(failures, contactAfter, lookup)) {
      const [firstAt = 0, lastAt = 0] = [link.signs[0]?.at, link.signs.at(-1)?.lastAt];
      const signs = between(spell, firstAt - NOTICE_MS - CLOCK_ERROR_MS, justAfter(lastAt));
      const from = Math.min(link.from, signs[0]?.at ?? Infinity);
      links.push({ ...link, signs, ...(from < link.from && { from, began: changeBy(from) }) });
    }
  }

  return links;
}

/** Supporting lines need a real complaint beside them, or the loss of that peer as the leader. */
function showFailure(signs: readonly TimedSign[], lookup: Lookup): boolean {
  return signs.some((each) => each.sign.basis !== "supporting" || followsLoss(each, lookup));
}

/** Whether the writer had just lost that peer as its leader. */
function followsLoss({ by, peer, at }: TimedSign, { history }: Lookup): boolean {
  const names = history.members.find(({ name }) => name === peer)?.names ?? [];
  return between(history.facts, at - NOTICED_MS, at + 1).some(
    ({ fact, owner }) => owner.name === by && !fact.leader && names.includes(fact.lost ?? ""),
  );
}

/**
 * By when a complaint is repeated, if its cause lasts. Infinity if the line states the peer's state,
 * which holds until another line ends it.
 */
function dueAt(complaint: TimedSign, lookup: Lookup): number {
  const { sign, lastAt } = complaint;
  const everyMs = isOnlyAsking(complaint, lookup) ? RETRY_MS : Infinity;
  return lastAt + (sign.repeatsInMs ?? lookup.history.habits.complainsEveryMs ?? everyMs);
}

/** Whether all that is known of the peer is that it asks for votes, and is turned away each time. */
function isOnlyAsking({ sign, peer = "" }: TimedSign, lookup: Lookup): boolean {
  return sign.detail === "disrupts" && lookup.endOf(peer) === -Infinity;
}

/**
 * Rule 2: whether complaints that no contact follows are an ongoing problem. They must go on to the
 * end of the logs, and be repeated or have an effect that a line states.
 */
function lastsToEnd(last: TimedSign, lookup: Lookup): boolean {
  const { by, peer = "", at, lastAt, sign } = last;
  const due = dueAt(last, lookup);
  // A prober that stays quiet after its member has rejoined no longer finds the fault.
  const back =
    sign.lags && lookup.isAlone(by, lastAt) ? lookup.next(`joins ${by}`, lastAt) : Infinity;
  if (due === Infinity) return lookup.endOf(by) <= back + RETRY_MS;

  const isAlone = lookup.isAlone(by, lookup.end);
  if (due < (isAlone ? lookup.endOf(by) : lookup.end) || hasStoppedCalling(last, lookup)) {
    return false;
  }
  if (isAlone) return true;

  const recent = between(lookup.signsAbout(peer), at - (due - lastAt), Infinity);
  if (countIn(recent.filter((each) => each.sign.basis !== "supporting")) > 1) return true;

  // Only the peer's host refuses or closes. An excerpt without a leader has nothing but its lines.
  const isStated = sign.fault === "refused" || sign.fault === "closed";
  const isAllThereIs = lookup.leaderships.length === 0 && (!isProbable(sign) || !sign.fault);
  return isStated || isAllThereIs || followsLoss(last, lookup);
}

/** Whether the writer has become a follower, which calls nobody. Its last calls may fail late. */
function hasStoppedCalling({ by, lastAt }: TimedSign, lookup: Lookup): boolean {
  const { complainsEveryMs, namesLeader } = lookup.history.habits;
  // A member that fails to get elected may be a follower between two attempts.
  if (complainsEveryMs === undefined || (namesLeader && lookup.isAlone(by, lookup.end))) {
    return false;
  }

  const calledAt = Math.max(lookup.last(`alone ${by}`, lastAt), lookup.last(`joins ${by}`, lastAt));
  const wasFollower = lookup.last(`follower ${by}`, lastAt) > calledAt;
  return (wasFollower ? lastAt : lookup.next(`follower ${by}`, lastAt)) + NOTICE_MS < lookup.end;
}

/** The link that these complaints show. `contactAt` is the first contact after them, if any. */
function linkOf(signs: readonly TimedSign[], contactAt: number, lookup: Lookup): FailedLink {
  const first = signs[0] as TimedSign;
  const { by, peer = "" } = first;
  const from = silentSince(first, lookup);

  // Only a closed connection dates a failure exactly: timeouts, refusals and retries come later.
  // Where only leaders keep calling, a candidate also notices a closed connection late.
  const isEvent =
    (lookup.history.habits.complainsEveryMs === undefined || !lookup.isAlone(by, from)) &&
    first.sign.fault === "closed" &&
    lookup.history.habits.retry?.test(saidOf(first)) !== true &&
    !lookup.beginsAmid(by, from);

  const last = signs.at(-1) ?? first;
  const due = dueAt(last, lookup);
  const holds = contactAt < Infinity ? contactAt <= due : lastsToEnd(last, lookup);
  const until = holds ? contactAt : justAfter(last.lastAt);
  const began = changeBy(from, isEvent || isAnswer(first));
  const faults = signs.flatMap(({ sign }) => sign.fault ?? []);
  const fault = faults.findLast((each) => each !== "closed") ?? faults[0];

  const isRepeated = lookup.history.habits.complainsEveryMs !== undefined || !holds;
  const isEndSeen = [by, peer].some((end) => lookup.last(`connects ${end}`, until) === until);
  const ended = isRepeated ? changeBetween(last.lastAt, contactAt) : changeBy(until, isEndSeen);

  return { by, peer, from, until, began, ended, isRepeated, fault, signs };
}

/**
 * Whether a call failed only because its peer had just been removed. Queued calls still fail after
 * the removal, and the peer may exit a moment before the others log it.
 */
function isLateRetry({ peer = "", at }: TimedSign, lookup: Lookup): boolean {
  const isRemoval = ({ type, member, at: removedAt }: MemberEvent): boolean =>
    type === "removed" &&
    member.name === peer &&
    removedAt <= at + CLOCK_ERROR_MS &&
    at - removedAt < RETRY_MS;
  return lookup.statusAt(peer, at)?.life === "absent" && lookup.history.events.some(isRemoval);
}

/**
 * When a failed link went silent. A timeout is logged late, so this looks for earlier evidence: a
 * leader's warning about overdue replies, or a follower losing its leader.
 */
function silentSince({ sign, at, by, peer }: TimedSign, lookup: Lookup): number {
  if (sign.fault !== "timed out") return at;
  const slow = lookup.signs("slow-network");
  const heard = lookup.last(`hears ${by} ${peer}`, at);
  const since = Math.max(at - NOTICED_MS, heard);
  const before = between(slow, since, at);
  const waits = before.filter((each) => each.by === by && each.peer === peer);

  // Where the wait is shorter than the one before, the peer has answered in between.
  const renewed = waits.findLast(
    (each, index) => (each.sign.amount ?? 0) < (waits[index - 1]?.sign.amount ?? 0),
  );
  const overdue = (renewed ?? waits[0])?.at ?? at;
  const leadership = lookup.leadershipsBefore(at).findLast(({ leader }) => leader.name === peer);
  if (leadership === undefined) return overdue;

  const led = Math.min(at, leadership.until ?? at);
  const together = Math.max(lookup.last(`joins ${by}`, led), heard, leadership.from, at - RETRY_MS);
  const alone = lookup.next(`alone ${by}`, Math.max(together, lookup.last(`start ${peer}`, at)));
  return alone <= led + CLOCK_ERROR_MS ? Math.min(overdue, alone) : overdue;
}

/** The first line after a complaint which shows that the link works, or no longer matters. */
function findContact(complaint: TimedSign, peer: string, lookup: Lookup): number {
  const { by, lastAt, sign } = complaint;
  const { habits } = lookup.history;
  const next = (event: Happening): number => lookup.next(event, lastAt);

  // Don't take a disruptive member's vote requests for a recovery: they are the problem.
  if (isOnlyAsking(complaint, lookup)) return next(`joins ${by}`);

  // Any member's contact counts once the writer no longer calls the peer, or its log has ended.
  const isIdle = habits.complainsEveryMs !== undefined && !lookup.leads(by, lastAt);
  const gone = Math.min(next(`start ${by}`), lookup.endOf(by), dueAt(complaint, lookup));
  const since = isIdle ? lastAt : Math.max(gone, lastAt);
  const contacts = [
    lookup.nextAfterLine(`hears ${by} ${peer}`, complaint),
    next(`hears ${peer} ${by}`),
    next(`joins ${peer}`),
    lookup.next(`heard ${peer}`, since),
  ];

  // A port is open again once its process takes a role.
  if (sign.fault === "refused") {
    contacts.push(lookup.next(`writes ${peer}`, Math.max(gone, lastAt)));
    if (habits.complainsEveryMs !== undefined) contacts.push(next(`follower ${peer}`));
  }

  // A connection that closed before a restart says nothing about the new process.
  if (sign.fault === "closed" && habits.complainsEveryMs !== undefined) {
    contacts.push(lookup.next(`follower ${peer}`, next(`start ${peer}`) - 1));
  }

  if (lookup.isMember(peer)) {
    contacts.push(next(`absent ${peer}`), next(`absent ${by}`));
  } else if (!habits.connectsNodes) {
    // A host name can't be matched to its IP address, so any new connection counts for it.
    const host = hostOf(peer);
    contacts.push(next(/[a-z]/i.test(host) ? `connects ${by}` : `hears ${by} ${host}`));
  }

  // If the writer rejoins while the peer keeps running, a lasting fault would be logged again.
  const back = next(`joins ${by}`);
  if (lookup.next(`writes ${peer}`, back) < next(`start ${peer}`)) contacts.push(back);

  // Filtered logs never show a reconnection, but a peer that was gone is back once it logs again.
  const wasGone = sign.fault === "refused" || sign.fault === "closed";
  if (lookup.history.isInconclusive && wasGone && lookup.endOf(peer) > lastAt + NOTICE_MS) {
    contacts.push(lookup.endOf(peer));
  }

  const contactAt = Math.min(...contacts);
  if (contactAt === Infinity) return findOpenPort(complaint, peer, lookup);

  // An Erlang node that has restarted since a peer connected hears only later that it serves.
  const linkedAt = next(`links ${peer}`);
  return lookup.next(`start ${by}`, linkedAt) <= contactAt ? linkedAt : contactAt;
}

/** When any member reached a peer that had refused connections, if no complaint follows that. */
function findOpenPort({ by, lastAt, sign }: TimedSign, peer: string, lookup: Lookup): number {
  if (sign.fault !== "refused") return Infinity;
  // A process that was running all along may be behind a firewall that rejects only this link.
  const since = lookup.isMember(peer) ? lookup.next(`start ${peer}`, lastAt) : lastAt;
  const { members } = lookup.history;
  const reachedAt = Math.min(
    ...members.map(({ name }) => lookup.next(`hears ${name} ${peer}`, since)),
  );
  if (lookup.endOf(by) <= reachedAt + NOTICE_MS) return Infinity;

  const last = lookup.complaintsOf(peer).findLast((each) => each.by === by);
  return last?.lastAt === lastAt ? reachedAt : Infinity;
}
