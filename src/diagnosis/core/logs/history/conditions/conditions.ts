/**
 * Finds the *conditions* that logs report, such as a full disk, with their member, start and end.
 */
import { groupBy } from "#viewer/core/base/index.ts";
import {
  KINDS,
  type ProblemKind,
  changeBetween,
  changeBy,
} from "#workbench/core/problems/index.ts";
import { silenceTells, timeRangeAt } from "../../place/coverage.ts";
import { besideElections } from "../../read/records/fact-kinds.ts";
import { isHint } from "../../read/sign.ts";
import { LOOP_MS, NOTICE_MS, QUIET_MS, REPEAT_MS, RETRY_MS } from "../../read/times.ts";
import { blamedSignsOf } from "./condition-lines.ts";
import { firstFrom } from "../fact-index.ts";
import type { BlamedSign, Condition } from "../log-history.ts";
import type { Lookup } from "../lookup.ts";

/**
 * A problem that recurs within this time counts as one condition. Keyed by how the problem ends.
 */
const RELAPSE = { rejoined: RETRY_MS, moment: NOTICE_MS, said: QUIET_MS, quiet: QUIET_MS };
const NEAR_SIGNS = 20;

export function conditionsIn(lookup: Lookup): readonly Condition[] {
  return (Object.keys(KINDS) as ProblemKind[]).flatMap((kind) =>
    [...groupBy(blamedSignsOf(kind, lookup), ({ member }) => member).values()].flatMap((own) =>
      spansOf(kind, own, lookup),
    ),
  );
}

function spansOf(
  kind: ProblemKind,
  all: readonly BlamedSign[],
  lookup: Lookup,
): readonly Condition[] {
  const spans: Condition[] = [];
  const relapseMs = RELAPSE[KINDS[kind].ends];
  let first = 0;
  let lasts = false;
  for (const [index, line] of all.entries()) {
    const { isOver, lastsUntilRestart, isFatal } = line.sign;
    lasts ||= lastsUntilRestart === true || isFatal === true;
    const nextAt = all[index + 1]?.at ?? Infinity;
    if (!isOver && nextAt <= line.at + relapseMs) continue;

    const shown = isOver ? line.at : overAt(kind, line, lasts, lookup);
    const until =
      shown < nextAt ? shown : Math.min(shown, cleanStartAfter(line, all[index + 1], lookup));

    // If the logs show no leader, a pause between complaints doesn't mean that the member rejoined.
    const isPause =
      until === line.lastAt && KINDS[kind].ends === "rejoined" && lookup.leaderships.length === 0;
    if (!isOver && nextAt < Infinity && (isPause || nextAt <= until + relapseMs)) continue;

    const [head, ...rest] = all.slice(first, isOver ? index : index + 1);
    if (head !== undefined) spans.push(...spanOf(kind, [head, ...rest], until, lookup));
    first = index + 1;
    lasts = false;
  }

  return spans;
}

function spanOf(
  kind: ProblemKind,
  lines: Condition["lines"],
  until: number,
  lookup: Lookup,
): readonly Condition[] {
  const signs = lines.map(({ sign }) => sign).filter(({ basis }) => basis !== "supporting");
  if (signs.length === 0) return [];

  // A fatal line counts as stated even if it only hints at the cause, because the exit is certain.
  const isStated = signs.some((sign) => sign.basis === undefined || (isHint(sign) && sign.isFatal));
  const { member, by, at, sign } = lines[0];
  const last = lines.at(-1) ?? lines[0];

  // Rule 3: a stall is logged when it ends, so subtract its duration.
  const earliest = (kind === "slow-disk" || kind === "overloaded" ? lines : []).reduce(
    (first, line) => Math.min(first, line.at - (line.sign.forMs ?? 0)),
    at,
  );

  const from = Math.max(earliest, lookup.begin);
  const log = lookup.history.coverage.get(by);

  // Check if this is the first occurrence. For a failed join, earlier starts may have failed too.
  const isFirst =
    !(kind === "not-joined" && (sign.needsNoLeader || sign.detail === "alone")) &&
    (timeRangeAt(log, at)?.beginsWithStart === true ||
      silenceTells(log, from - (lookup.leaderships.length > 0 ? NOTICE_MS : QUIET_MS), at));

  const isEvent = !KINDS[kind].repeats && (isStated || KINDS[kind].ends !== "said");
  const isExact =
    signs.some(({ isFatal }) => isFatal) || (from === earliest && (isEvent || isFirst));
  const began = sign.isUndated
    ? changeBetween(at > lookup.begin ? at : -Infinity, Infinity)
    : changeBy(from, isExact);
  const basis = isStated ? "stated" : signs.every(isHint) ? "hinted" : "inferred";
  const fadesAt = last.lastAt + fadingMs(kind, last);

  return [{ kind, member, from, began, until, lastAt: last.lastAt, fadesAt, basis, lines }];
}

/** How long a problem must go unreported to count as over. Infinity if silence doesn't end it. */
function fadingMs(kind: ProblemKind, { sign }: BlamedSign): number {
  // After any restart or election, a follower may lack entries until the leader has sent them.
  if (kind === "behind" && sign.basis === "symptom") return NOTICE_MS;
  return sign.fades || KINDS[kind].ends === "quiet" ? QUIET_MS : Infinity;
}

/** When a condition ends if `line` is its last report. With `lasts`, only a restart can end it. */
function overAt(kind: ProblemKind, line: BlamedSign, lasts: boolean, lookup: Lookup): number {
  const { member = "", other, lastAt, at, sign } = line;
  const { ends, endsWithProcess, fault } = KINDS[kind];
  if (ends === "moment") return at;

  const quiet = (forMs: number): number => (fallsSilent(line, forMs, lookup) ? lastAt : Infinity);
  // A removed member counts as gone once it has stopped contacting the others for a while.
  const left = lookup.end >= lastAt + QUIET_MS ? lastAt : Infinity;

  const gone = Math.min(
    kind === "removed" ? left : lookup.next(`absent ${member}`, lastAt),
    endsWithProcess && member ? lookup.next(`start ${member}`, lastAt) : Infinity,
  );

  const fading = fadingMs(kind, line);
  if (fading < QUIET_MS || sign.detail === "unanswered") {
    return Math.min(gone, quiet(fading), lookup.next(`hears ${other} ${member}`, lastAt - 1));
  }

  if (fading < Infinity || ends === "said") return Math.min(gone, quiet(fading));
  const back = Math.min(gone, rejoinedAt(kind, line, lasts, lookup));
  if (lasts) return back;

  // A running cluster keeps calling a member that it rejects, so a shorter silence is enough.
  const isCalled =
    fault !== undefined &&
    sign.peer !== undefined &&
    lookup.leaderships.length > 0 &&
    lookup.statusAt(member, lookup.end)?.life === "up";

  return Math.min(
    back,
    kind === "not-a-member" ? listedAt(line, lookup) : Infinity,
    kind === "not-joined" ? reachedAt(line, lookup) : Infinity,
    kind === "not-joined" ? acceptedAt(line, lookup) : Infinity,
    // A server logs "no known peers" only once, so silence doesn't end that problem.
    sign.detail === "alone" ? Infinity : quiet(isCalled ? REPEAT_MS : QUIET_MS),
  );
}

/**
 * The time of the member's next start, if its log then goes on without the problem (rule 2).
 * Otherwise infinite.
 */
function cleanStartAfter(line: BlamedSign, next: BlamedSign | undefined, lookup: Lookup): number {
  const { member, by, sign } = line;
  if (member !== by || !(sign.isFatal || sign.lastsUntilRestart || sign.detail === "alone")) {
    return Infinity;
  }
  const start = lookup.nextAfterLine(`start ${by}`, line);
  const isLoop =
    next !== undefined && next.sign.detail === sign.detail && next.at < start + LOOP_MS;
  return !isLoop && lookup.endOf(by) > start + RETRY_MS ? start : Infinity;
}

/**
 * Whether the writer's log goes on for `forMs` after this line. If the writer is gone, any log
 * does.
 */
function fallsSilent({ by, member, lastAt }: BlamedSign, forMs: number, lookup: Lookup): boolean {
  const { coverage } = lookup.history;
  const { life } = lookup.statusAt(by, lookup.end) ?? {};
  const isGone = member !== by && life !== "up";
  return (isGone ? [...coverage.keys()] : [by]).some((name) => {
    // Filters and restarts don't matter here, since a repeat of this line would still be logged.
    const begin = coverage.get(name)?.timeRanges[0]?.from ?? 0;
    return Math.max(lastAt, begin) + forMs <= lookup.endOf(name);
  });
}

/** When the member next leads, follows, or is in touch with another. */
function rejoinedAt(kind: ProblemKind, line: BlamedSign, lasts: boolean, lookup: Lookup): number {
  const { member = "", other, by, lastAt, at, sign } = line;
  const { habits, members } = lookup.history;

  const start =
    member === by
      ? lookup.nextAfterLine(`start ${member}`, line, at)
      : lookup.next(`start ${member}`, at);

  // A sole voter wins without any connection, so its win doesn't show that its certificate works.
  const needsRestart = lasts || (kind === "certificate" && members.length === 1);
  // With timestamps in whole seconds, the member may join at the same time as it starts.
  const since = needsRestart && lookup.endOf(member) > -Infinity ? start - 1 : lastAt;

  // A connection may be accepted and then refused, so prefer a line in which the member names a
  // leader.
  const isToldByItself =
    habits.namesLeader === true &&
    lookup.endOf(member) > lastAt &&
    // The exception is a peer that has just started, which accepts the member a moment later.
    !(kind === "not-a-member" && sign.isOwn) &&
    lookup.end < lastAt + REPEAT_MS;

  const heardAfter = (time: number): number =>
    Math.min(lookup.next(`heard ${member}`, time), lookup.next(`hears ${member} ${other}`, time));

  return Math.min(
    lookup.next(`joins ${member}`, since),
    isToldByItself ? Infinity : heardAfter(since),
    habits.rejoinsSilently && !sign.isFatal ? heardAfter(Math.max(start, lastAt)) : Infinity,
  );
}

/** When the writer that rejected an unknown member next logs a list that includes it. */
function listedAt({ member, by, lastAt, file, line }: BlamedSign, { history }: Lookup): number {
  const names = history.members.find(({ name }) => name === member)?.names ?? [];
  const list = besideElections(history.facts).find(
    (each) =>
      each.fact.type === "members" &&
      each.owner.name === by &&
      by !== member &&
      (each.at - lastAt || (each.file === file ? each.line - line : 0)) > 0 &&
      each.fact.names.some((name) => names.includes(name)),
  );

  return list?.at ?? Infinity;
}

/** When two Erlang nodes connect after a refusal, which shows that their cookies match. */
function acceptedAt({ by, peer, lastAt }: BlamedSign, lookup: Lookup): number {
  if (!lookup.history.habits.connectsNodes) return Infinity;
  return Math.min(
    lookup.next(`hears ${by} ${peer}`, lastAt),
    lookup.next(`hears ${peer} ${by}`, lastAt),
  );
}

/** When a leader first reached the member, in systems whose followers don't log that. */
function reachedAt({ member, at, lastAt, sign: said }: BlamedSign, lookup: Lookup): number {
  const { signs, habits } = lookup.history;
  const first = firstFrom(signs, lastAt);
  // Only a leader's entries make a member log that it lacks earlier ones.
  const lacks = signs
    .slice(first, first + NEAR_SIGNS)
    .find(({ sign, by, peer }) => sign.kind === "behind" && by === member && peer === undefined);
  if (habits.namesLeader || said.basis === "inferred") return lacks?.at ?? Infinity;

  // A win is dated by the winner's clock, so it only refines what the member's own log announces.
  const won = lookup.nextWin(at - NOTICE_MS);
  const told = lookup.next(`told ${member}`, lastAt - 1);
  const led = told === Infinity || Math.abs(told - won) <= NOTICE_MS ? won : told;
  return Math.min(lacks?.at ?? Infinity, Math.max(led, lastAt));
}
