/** Works out which links between members failed, and when. Members are identified by name. */
import { entryOf, groupBy, memoizeWeak } from "../../../../core/base/index.ts";
import { changeBetween, changeBy } from "../../../../core/problems/index.ts";
import { silenceTells } from "../place/coverage.ts";
import { hostOf } from "../place/members/addresses.ts";
import { saidOf } from "../read/records/wording.ts";
import { isProbable } from "../read/sign.ts";
import {
  CLOCK_ERROR_MS,
  NOTICED_MS,
  NOTICE_MS,
  QUIET_MS,
  RETRY_MS,
  SAME_EVENT_MS,
  SETTLE_MS,
} from "../read/times.ts";
import { dropTimesIn } from "./dropped-peers.ts";
import { around, firstFrom, between } from "./fact-index.ts";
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

/** From `at` on, a member has failing links to `count` peers. `link` caused this change. */
interface Step {
  readonly at: number;
  count: number;
  readonly link: FailedLink;
}

/**
 * How many peers each member has lost, over time. A link counts for both ends, whoever reported it.
 */
export function lostPeers(links: readonly FailedLink[]): ReadonlyMap<string, readonly Step[]> {
  const steps = new Map<string, Step[]>();
  const pairs = groupBy(links, ({ by, peer }) => (by < peer ? `${by}\n${peer}` : `${peer}\n${by}`));
  for (const spell of [...pairs.values()].flatMap((own) => overlapping(own))) {
    const first = spell[0];
    const last = spell.reduce((a, b) => (b.until > a.until ? b : a));
    for (const name of new Set([first.by, first.peer])) {
      entryOf(steps, name, () => []).push(
        { at: first.from, count: 1, link: first },
        { at: last.until, count: -1, link: last },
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

    const all = withoutIdleClosings(logged, lookup);
    const own: FailedLink[] = [];
    let first = 0;
    for (const [index, sign] of all.entries()) {
      const answer = answers[firstFrom(answers, sign.lastAt)];
      const until = Math.min(
        linkMended(sign, peer, lookup),
        answer?.at ?? Infinity,
        droppedAt(sign),
      );

      const next = all[index + 1];
      if (next !== undefined && (until > next.at || isNextAttempt(sign, next))) continue;

      const spell = all.slice(first, index + 1);
      if (showFailure(spell, lookup)) own.push(linkOf(spell, until, lookup));
      first = index + 1;
    }

    return own;
  });

  return found.toSorted((a, b) => a.from - b.from);
}

const lastTroubleIn = memoizeWeak(
  (signs: readonly TimedSign[]): number =>
    signs.findLast(({ sign }) => sign.basis !== "supporting")?.lastAt ?? -Infinity,
);

/** Supporting lines need a real complaint beside them, or the loss of that peer as the leader. */
function showFailure(signs: readonly TimedSign[], { history }: Lookup): boolean {
  const followsLoss = ({ by, peer, at }: TimedSign): boolean => {
    const names = history.members.find(({ name }) => name === peer)?.names ?? [];
    return between(history.facts, at - NOTICE_MS, at + 1).some(
      ({ fact, owner }) => owner.name === by && !fact.leader && names.includes(fact.lost ?? ""),
    );
  };
  return signs.some(({ sign }) => sign.basis !== "supporting") || signs.some(followsLoss);
}

/**
 * Drops the supporting lines of a link that are too far from any real complaint to belong to it,
 * such as the closing of an idle connection.
 */
function withoutIdleClosings(signs: readonly TimedSign[], lookup: Lookup): readonly TimedSign[] {
  const { complainsEveryMs } = lookup.history.habits;
  if (complainsEveryMs === undefined) return signs;
  const periods = signs.map((timed) => ({
    timed,
    from: timed.at,
    until: timed.lastAt + (timed.sign.repeatsInMs ?? complainsEveryMs),
  }));
  const runs = overlapping(periods).map((run) => run.map(({ timed }) => timed));
  return runs.filter((run) => showFailure(run, lookup)).flat();
}

/** Whether the timeout that `next` states covers the time since the complaint before it. */
function isNextAttempt({ lastAt }: TimedSign, next: TimedSign): boolean {
  const { waitedMs } = next.sign;
  return waitedMs !== undefined && next.at - waitedMs <= lastAt + SETTLE_MS;
}

function linkOf(signs: readonly TimedSign[], until: number, lookup: Lookup): FailedLink {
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

  const isEndLogged = [lookup.history.facts, lookup.history.signs].some(
    (lines) => lines[firstFrom(lines, until)]?.at === until,
  );
  const began = changeBy(from, isEvent || isAnswer(first));
  const ended = isEndLogged ? undefined : changeBetween(signs.at(-1)?.lastAt ?? from, until);
  const faults = signs.flatMap(({ sign }) => sign.fault ?? []);
  const fault = faults.findLast((each) => each !== "closed") ?? faults[0];

  return { by, peer, from, until, began, ended, fault, signs };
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

/**
 * Whether a leader's log falls silent after a complaint, and then resumes with the same complaint.
 * The link has then stayed down, if the leader would have logged the peer's return (rule 1).
 */
function leadsAcrossGap({ by, lastAt }: TimedSign, peer: string, lookup: Lookup): boolean {
  if (!lookup.history.habits.leadersOnly?.includes("reconnected")) return false;
  const next = lookup.next(`writes ${by}`, lastAt);
  if (next - lastAt <= RETRY_MS || !lookup.leads(by, lastAt) || !lookup.leads(by, next)) {
    return false;
  }
  return around(lookup.complaintsOf(peer), next).some((each) => each.by === by);
}

/** When the link works again after this complaint, or stops mattering. */
function linkMended(complaint: TimedSign, peer: string, lookup: Lookup): number {
  const { by, lastAt, sign } = complaint;
  const next = (event: Happening): number => lookup.next(event, lastAt);

  // Don't take a disruptive member's vote requests for a recovery: they are the problem.
  const isAsking = sign.detail === "disrupts" && lookup.endOf(peer) === -Infinity;
  const quiet = lookup.endOf(by) > lastAt + RETRY_MS ? lastAt + NOTICE_MS : Infinity;
  if (isAsking) return Math.min(next(`joins ${by}`), quiet);

  const ends = [
    lookup.nextAfterLine(`hears ${by} ${peer}`, complaint),
    next(`hears ${peer} ${by}`),
  ];
  if (lookup.isMember(peer)) {
    ends.push(next(`absent ${peer}`), next(`absent ${by}`));
  }
  // A host name can't be matched to its IP address, so any new connection counts for it.
  // An Erlang node has only one name, so another node's return says nothing about it.
  else if (!lookup.history.habits.connectsNodes) {
    ends.push(next(/[a-z]/i.test(hostOf(peer)) ? `connects ${by}` : `hears ${by} ${hostOf(peer)}`));
  }

  // After the complainer restarts or its log ends, it is enough that anyone hears from the peer.
  const gone = Math.min(next(`start ${by}`), lookup.endOf(by));
  ends.push(lookup.next(`heard ${peer}`, Math.max(gone, lastAt)), next(`joins ${peer}`));

  // A refused connection is also over if the peer logs anything after that.
  if (sign.fault === "refused") ends.push(lookup.next(`writes ${peer}`, Math.max(gone, lastAt)));
  // If the complainer rejoins while the peer keeps running, a persistent fault would be logged again.
  const back = next(`joins ${by}`);
  if (lookup.next(`writes ${peer}`, back) < lookup.next(`start ${peer}`, lastAt)) ends.push(back);

  // A prober that stays quiet after its member rejoins shows that the fault is over (rule 2).
  if (sign.lags && lookup.isAlone(by, lastAt) && lookup.endOf(by) > back + RETRY_MS) {
    ends.push(back + NOTICE_MS);
  }

  // Filtered logs never show a reconnection. Assume one if the peer logs after the complaints stop.
  const wasGone = sign.fault === "refused" || sign.fault === "closed";
  if (lookup.history.isInconclusive && wasGone && lookup.endOf(peer) > lastAt + NOTICE_MS) {
    ends.push(lastAt + NOTICE_MS);
  }

  const complainsEveryMs = sign.repeatsInMs ?? lookup.history.habits.complainsEveryMs;
  if (complainsEveryMs !== undefined) {
    // A member's last calls may fail late.
    ends.push(lastCallAfter(complaint, lookup) + NOTICE_MS);
    if (!lookup.leads(by, lastAt)) ends.push(next(`heard ${peer}`), next(`start ${by}`));

    // Once the peer logs a role its port is open, even if the leader is slow to log replication.
    if (sign.fault === "refused") ends.push(next(`follower ${peer}`));
    // Without a leader or a start, a pause between complaints may be lines that were left out.
    const { coverage, signs } = lookup.history;
    const isWhole = lookup.last("start", lastAt) > -Infinity;
    const due = isWhole ? lastAt + complainsEveryMs : lastTroubleIn(signs) + QUIET_MS;
    if (leadsAcrossGap(complaint, peer, lookup)) {
      ends.push(next(`start ${peer}`));
    } else if (
      lookup.leaderships.length > 0
        ? lookup.end > lastAt + complainsEveryMs
        : silenceTells(coverage.get(by), lastAt, due)
    ) {
      ends.push(Math.min(next(`start ${peer}`), lastAt + complainsEveryMs));
    }
  }

  const until = Math.min(...ends);
  return until > lookup.end ? portOpened(complaint, peer, lookup) : until;
}

/** When the complainer stops connecting to the others, which only leaders and candidates do. */
function lastCallAfter({ by, lastAt }: TimedSign, lookup: Lookup): number {
  // A member that fails to get elected may be a follower between two attempts.
  if (lookup.history.habits.namesLeader && lookup.isAlone(by, lastAt)) {
    return lookup.next(`follower ${by}`, lookup.next(`joins ${by}`, lastAt) - 1);
  }
  const isActive =
    lookup.last(`follower ${by}`, lastAt) <=
    Math.max(lookup.last(`alone ${by}`, lastAt), lookup.last(`joins ${by}`, lastAt));
  return isActive ? lookup.next(`follower ${by}`, lastAt) : lastAt;
}

/**
 * When any member reached a peer that had refused connections, provided that the complainer's log
 * goes on without another complaint. Otherwise infinite.
 */
function portOpened({ by, lastAt, sign }: TimedSign, peer: string, lookup: Lookup): number {
  if (sign.fault !== "refused") return Infinity;
  const isMember = lookup.isMember(peer);

  // A process that was running all along may be behind a firewall that rejects only this link.
  const since = isMember ? lookup.next(`start ${peer}`, lastAt) : lastAt;
  if (since === Infinity) return Infinity;

  const contacts = lookup.history.members.map(({ name }) =>
    lookup.next(`hears ${name} ${peer}`, since),
  );
  const reachedAt = Math.min(...contacts);
  if (lookup.endOf(by) <= reachedAt + NOTICE_MS) return Infinity;

  const last = lookup.complaintsOf(peer).findLast((each) => each.by === by);
  return last?.lastAt === lastAt ? reachedAt : Infinity;
}
