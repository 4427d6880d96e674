/** Finds the problems that lines state: whom each happened to, and when it was over. */
import { groupBy, extended } from "../../base/index.ts";
import {
  type Finding,
  KINDS,
  type ProblemKind,
  changeBetween,
  changeBy,
} from "../../diagnosis/index.ts";
import type { FailingLink } from "../../stream/protocol/index.ts";
import type { TimedSign } from "../history/log-history.ts";
import { plainSign } from "../read/records/sign-record.ts";
import { type Claim, withBlame, withLockout } from "./blame.ts";
import { type Course, mayOutvote, unlessLasting } from "./course.ts";
import { QUIET_MS, NOTICE_MS } from "../read/times.ts";
import { countIn, evidenceOf } from "./evidence.ts";
import { LINK_FAULTS, isCatchingUp, overAt } from "./stated-ends.ts";
import { isUnlisted, knowsNobody } from "./unlisted.ts";
import { isProbable, isHint } from "../read/signs/sign.ts";

/** These follow from the history, and their lines are only evidence. */
const INFERRED: ReadonlySet<string> = new Set<ProblemKind>([
  "unreachable",
  "sealed",
  "no-majority",
  "split-brain",
  "churn",
]);
/** These are logged again and again, so the first line of a paste is not their beginning. */
const REPEATED: ReadonlySet<string> = new Set([
  ...Object.keys(LINK_FAULTS),
  ..."not-joined wrong-address behind disk-full slow-disk slow-network overloaded".split(" "),
]);
/** A member that fails again within this time was not back. */
const RELAPSE_MS = 30_000;
/** The lines of one crash follow each other within this time. */
const CRASH_MS = 2_000;
/** A line that only suggests slowness must come in so many different seconds. */
const SUGGESTIONS = 3;

export function findStated(course: Course): readonly Finding[] {
  const kinds = Object.keys(KINDS).filter((kind) => !INFERRED.has(kind)) as ProblemKind[];
  return kinds.flatMap((kind) => {
    const said = signsOf(kind, course).flatMap((sign) =>
      claimOf(kind, dated(sign, course), course),
    );
    const isMutual = kind in LINK_FAULTS || kind === "clock-drift";
    const claims = isMutual
      ? withBlame(said, course)
      : kind === "not-joined"
        ? withLockout(said, course)
        : said;
    return [...groupBy(claims, ({ member }) => member).values()]
      .flatMap((own) => episodesOf(kind, own, course))
      .filter((episode) => isWorthTelling(kind, episode, course))
      .map((episode) => findingOf(kind, episode, course));
  });
}

/** A server that was removed may never learn of it, and only say that it has no leader. */
function signsOf(kind: ProblemKind, course: Course): readonly TimedSign[] {
  if (kind !== "removed") return course.signs(kind);
  const removals = groupBy(
    course.history.events.filter(({ type }) => type === "removed"),
    ({ member }) => member.name,
  );
  const shutdowns = course.signs("unreachable").filter(({ sign }) => sign.detail === "shutdown");
  const leaderless = course.signs("no-majority").filter(({ by, at, sign }) => {
    const removal = removals.get(by)?.findLast((each) => each.at < at);
    if (removal === undefined || sign.detail !== undefined || sign.basis === "supporting")
      return false;
    const started = course.last(`start ${by}`, at);
    const isLeaving = shutdowns.some(
      (each) => each.by === by && each.at > started && each.at <= at,
    );
    const isOut = course.statusAt(by, at)?.life === "absent" && course.reignAt(at) !== undefined;
    return isOut && !isLeaving && started < removal.at;
  });
  const stated = leaderless.map((timed) => ({ ...plainSign(timed), sign: { kind } }));
  return [...course.signs(kind), ...stated].toSorted((a, b) => a.at - b.at);
}

/** A crash without a time of its own happened when the others lost the member, if they say so. */
function dated(timed: TimedSign, course: Course): TimedSign {
  const { sign, by, at } = timed;
  if (!sign.isUndated || course.statusAt(by, at)?.life === "down") return timed;
  const restart = course.nextAfterLine(`start ${timed.by}`, timed, timed.at);
  const down = course.downtimesOf(by).find((downtime) => downtime.at > at && downtime.at < restart);
  return down === undefined
    ? timed
    : { ...plainSign(timed), at: down.at, lastAt: down.at, sign: { ...sign, isUndated: false } };
}

function claimOf(kind: ProblemKind, timed: TimedSign, course: Course): readonly Claim[] {
  const { sign, by, peer, at, lastAt } = timed;
  const isOfAll = kind === "restored" || (kind === "quota" && course.system?.name === "etcd");
  if (isOfAll) return [extended(plainSign(timed), { member: undefined, other: undefined })];
  const restart = (): number => course.nextAfterLine(`start ${by}`, timed, at);
  const isDown = (): boolean =>
    course.statusAt(by, restart() === at ? at - 1 : at)?.life === "down";
  // In a paste that ends with it, the failed start is what its author asks about.
  const isAskedAbout =
    course.reigns.length === 0 && (isHint(sign) || course.endOf(by) <= lastAt + CRASH_MS);
  if (sign.needsDowntime && !isDown() && !isAskedAbout) return [];
  if (sign.unlessAt !== undefined && !isUnlisted(timed, course)) return [];
  if (sign.detail === "sole voter" && course.next(`alone ${by}`, at) === Infinity) return [];
  // Without a leader every request is late.
  if (kind === "slow-disk" && isProbable(sign) && course.isAlone(by, at)) return [];
  // A process that goes on has not crashed.
  if (sign.isFatal && course.next(`writes ${by}`, lastAt + CRASH_MS) < restart()) return [];
  // A recovery that fails has changed nothing.
  const hasFailed = (each: TimedSign): boolean =>
    each.sign.isOver === true && each.by === by && each.at >= at && each.at <= at + NOTICE_MS;
  if (kind === "forced-cluster" && course.signs(kind).some(hasFailed)) return [];
  if (sign.peer === undefined || sign.isOwn)
    return [extended(plainSign(timed), { member: by, other: peer })];
  // Every member logs an alarm, also the one that it is about.
  if (kind === "quota")
    return [extended(plainSign(timed), { member: peer ?? by, other: undefined })];
  const isLink = kind in LINK_FAULTS;
  if (isLink && course.statusAt(by, at)?.life === "down") return [];
  if (kind === "not-a-member" && knowsNobody(timed, course)) return [];
  return [extended(plainSign(timed), { member: peer, other: by })];
}

interface Episode {
  readonly claims: readonly [Claim, ...Claim[]];
  readonly until: number;
}

function episodesOf(kind: ProblemKind, all: readonly Claim[], course: Course): readonly Episode[] {
  const episodes: Episode[] = [];
  let claims: Claim[] = [];
  const close = (until: number): void => {
    const [first, ...rest] = claims;
    if (first !== undefined) episodes.push({ claims: [first, ...rest], until });
    claims = [];
  };
  let lasts = false;
  for (const [index, claim] of all.entries()) {
    if (claim.sign.isOver) {
      close(claim.at);
      continue;
    }
    lasts =
      (lasts && claims.length > 0) || claim.sign.isLasting === true || claim.sign.isFatal === true;
    claims.push(claim);
    const until = overAt(kind, claim, lasts, course);
    const nextAt = all[index + 1]?.at ?? Infinity;
    const pauseMs =
      KINDS[kind].ends === "rejoined"
        ? RELAPSE_MS
        : KINDS[kind].ends === "moment"
          ? NOTICE_MS
          : QUIET_MS;
    if (nextAt === Infinity || until + pauseMs < nextAt) close(until);
  }
  return episodes;
}

function isWorthTelling(kind: ProblemKind, { claims, until }: Episode, course: Course): boolean {
  const [{ at: from, member = "" }] = claims;
  const telling = claims.filter(({ sign }) => sign.basis !== "supporting");
  if (telling.length === 0) return false;
  if (claims.some(({ sign }) => sign.isFatal || sign.isLasting)) return true;
  const lastAt = claims.at(-1)?.lastAt ?? from;
  const isAtStart =
    from - course.last("start", lastAt) < NOTICE_MS &&
    lastAt - course.last("start", lastAt) < NOTICE_MS;
  if (kind === "behind" && isCatchingUp(telling, until - from, course)) return false;
  if (KINDS[kind].ends === "quiet" && telling.every(({ sign }) => isProbable(sign)))
    return (
      !isAtStart && (telling.length >= SUGGESTIONS || course.reigns.length === 0 || course.isBrief)
    );
  if (kind === "not-a-member") {
    // Members that start, stop or catch up don't know each other for a moment.
    if (claims.every(({ isTurned }) => isTurned) || course.statusAt(member, from)?.isLearner)
      return false;
    if (lastAt - from < NOTICE_MS / 2 && course.isWithLeader(member, Math.min(until, course.end)))
      return false;
  }
  if (kind === "not-joined") {
    const isLate = (time: number): boolean =>
      time > Math.max(from, course.last("start", time)) + NOTICE_MS;
    return isLate(until) || claims.some((claim) => isLate(claim.lastAt));
  }
  if (kind === "not-a-member" && course.isExcerpt && course.isAlone(member, from)) return true;
  if (kind === "certificate" && course.beginsAmid(claims[0].by, from)) return true;
  return !(kind in LINK_FAULTS || kind === "wrong-address") || until > from + NOTICE_MS;
}

function findingOf(kind: ProblemKind, { claims, until }: Episode, course: Course): Finding {
  const [{ at: from, member }] = claims;
  const telling = claims.filter(({ sign }) => sign.basis !== "supporting");
  const stated = telling.filter(({ sign }) => !isProbable(sign) || (isHint(sign) && sign.isFatal));
  const best = stated.length > 0 ? stated : telling;
  const { detail, address, otherAddress, sender, isLearner } =
    // A summary of the error often follows the error.
    (
      best.findLast(({ sign }) => sign.detail && !sign.isSummary) ??
      best.findLast(({ sign }) => sign.detail) ??
      best.at(-1) ??
      claims[0]
    ).sign;
  const crashes = claims
    .filter(({ sign }) => sign.isFatal)
    .filter(
      ({ at }, index, all) =>
        at - (all[index - 1]?.at ?? -Infinity) > CRASH_MS ||
        course.last(`start ${member}`, at) > (all[index - 1]?.at ?? 0),
    );
  const isDistrust = kind === "certificate" && claims.every(({ isTurned }) => isTurned);
  const forMs = (stated.length > 0 ? stated : [...claims]).reduce(
    (most, { sign }) => Math.max(most, sign.forMs ?? 0),
    0,
  );
  const dropped = kind === "forced-cluster" ? droppedBy(claims[0], course) : [];
  const isAlarm = kind === "corrupt" && detail === "alarm";
  // A hint is too little to count a voter out, unless it says that the process has exited.
  const isHinted = telling.every(({ sign }) => isHint(sign) && !sign.isFatal);
  // A slow write is logged when it ends.
  const began = (kind === "slow-disk" ? stated : []).reduce(
    (first, { at, sign }) => Math.min(first, at - (sign.forMs ?? 0)),
    from,
  );
  // Those whom a lone member rejects may get on well with each other.
  const mayWork =
    kind in LINK_FAULTS &&
    course.reigns.length === 0 &&
    course.endOf(member ?? "") === -Infinity &&
    mayOutvote(course);
  return {
    kind,
    members: member === undefined ? [] : [member],
    others: [...new Set([...claims.flatMap(({ other }) => other ?? []), ...dropped])].toSorted(),
    from: Math.max(began, course.begin),
    until: KINDS[kind].ends === "moment" ? from : unlessLasting(until),
    began: claims[0].sign.isUndated
      ? changeBetween(from > course.begin ? from : -Infinity, Infinity)
      : changeBy(
          Math.max(began, course.begin),
          crashes.length > 0 || !mayBeOlder(kind, claims[0], began, stated, course),
        ),
    count:
      crashes.length ||
      countIn(best.filter(({ sign }) => detail !== "failing" || sign.detail === detail)),
    confidence: stated.length > 0 ? "proven" : "probable",
    detail: isDistrust ? "distrusts" : isAlarm ? "differs" : (crashes[0]?.sign.detail ?? detail),
    address,
    otherAddress,
    sender,
    isLearner,
    forMs: forMs || undefined,
    isFatal: crashes.length > 0,
    crashedAt: crashes[0]?.at,
    wasLeader: member !== undefined && course.leads(member, from - 1),
    effect: isAlarm ? "no-writes" : isHinted || mayWork ? "risk" : undefined,
    evidence: evidenceOf(claims, course),
    links: linksOf(kind, claims),
  };
}

/** Judged by its first line. `stated`: those of its lines that leave no doubt. */
function mayBeOlder(
  kind: ProblemKind,
  { sign, by }: Claim,
  began: number,
  stated: readonly Claim[],
  course: Course,
): boolean {
  if (began < course.begin) return true;
  // The start that was pasted may not be the first that has failed, and a server says only at its
  // first election timeout that it knows nobody.
  if (kind === "not-joined" && (sign.needsNoLeader || sign.detail === "alone")) return true;
  const isRepeated = REPEATED.has(kind) || (kind === "quota" && stated.length === 0);
  // Its author picks the lines of a paste, so earlier ones don't show that all was well.
  const isFirst = course.isBrief && began < course.beginOf(by) + NOTICE_MS;
  return isRepeated && (course.isPaste || isFirst || course.beginsAmid(by, began));
}

/** The members that the forced one had before, and has no more. */
function droppedBy({ by, at }: Claim, course: Course): readonly string[] {
  const { facts, members } = course.history;
  const list = facts.findLast(
    (each) =>
      each.owner.name === by &&
      Math.abs(each.at - at) < NOTICE_MS &&
      each.fact.type === "members" &&
      each.fact.learners !== undefined,
  )?.fact;
  const kept = list?.type === "members" ? list.names : undefined;
  return members.flatMap(({ name, names }) => {
    const wasMember = name !== by && course.statusAt(name, at - 1)?.life !== "absent";
    return wasMember && kept?.some((each) => names.includes(each)) === false ? name : [];
  });
}

/** From the one that is refused to the one that refuses. */
function linksOf(kind: ProblemKind, claims: readonly Claim[]): readonly FailingLink[] {
  const fault = LINK_FAULTS[kind];
  const links = new Map<string, FailingLink>();
  for (const { member, other, isTurned } of fault === undefined ? [] : claims) {
    if (member === undefined || other === undefined || fault === undefined) continue;
    const [from, to] = isTurned && kind === "certificate" ? [other, member] : [member, other];
    if (!links.has(other) || !isTurned) links.set(other, { from, to, fault });
  }
  return [...links.values()];
}
