/**
 * Settles the absences that only other evidence can bound. A silence counts for as long as the member
 * is known to miss calls. And merged local views need a while to tell a dead member from a frozen
 * one, so their passing verdicts are dropped.
 */
import { groupBy, instant } from "#viewer/core/base/index.ts";
import { type Origin, type Problem, listsLate } from "#viewer/core/protocol/index.ts";
import type { Absence } from "./kinds/absence.ts";

type Found = Pick<
  Problem,
  "kind" | "members" | "from" | "until" | "sides" | "effect" | "beganUnseen"
>;

/** An exporter reports a dead member as `inactive` within this time, if it ever does. */
const TIMEOUT_MS = 30_000;
/** A verdict that holds for longer is no passing one. */
const PASSING_MS = 7_000;

/** Each member's absences must be in the order of time. `found` is what the messages have shown. */
export function settledAbsences(
  all: readonly Absence[],
  origin: Origin | undefined,
  found: readonly Found[],
): readonly Absence[] {
  if (origin?.witnesses !== undefined) return withoutPassingVerdicts(all);

  const silences = groupBy(found.filter(isSilence), ({ members }) => members[0]);

  return all.map((absence) => {
    const own = silences.get(absence.uuid) ?? [];
    if (absence.how === "silent") return whileMissed(absence, own);
    return listsLate(origin) ? fromSilence(absence, own) : absence;
  });
}

function isSilence({ kind, sides, effect }: Found): boolean {
  return kind === "unreachable" && sides === undefined && effect === "no-vote";
}

/** A demoted leader is silent only where its replies are missed. Elsewhere it may run unheard. */
function whileMissed(absence: Absence, silences: readonly Found[]): Absence {
  const { demotedAt, end = Infinity } = absence;
  if (demotedAt === undefined) return absence;
  const isMissed = silences.some(({ from, until = Infinity }) => from < end && until > demotedAt);
  const isConfirmed =
    absence.cutOff === true && !absence.isLastKnown && end - demotedAt < TIMEOUT_MS;
  return isMissed || isConfirmed ? absence : { ...absence, end: demotedAt, cutOff: true };
}

/** An exporter notices a death by a timeout, so `inactive` continues the silence that it ends. */
function fromSilence(absence: Absence, silences: readonly Found[]): Absence {
  const { how, begin } = absence;
  if (how !== "down" && how !== "out of reach") return absence;
  const silence = silences.find(({ from, until }) => from < begin && until === begin);
  if (silence === undefined) return absence;

  const unseen = silence.beganUnseen && { beganUnseen: silence.beganUnseen };
  return { ...absence, begin: instant(silence.from), reportedAt: begin, ...unseen };
}

function withoutPassingVerdicts(all: readonly Absence[]): readonly Absence[] {
  const settled: Absence[] = [];
  const lastIndexes = new Map<string, number>();
  for (const absence of all) {
    const index = lastIndexes.get(absence.uuid) ?? -1;
    const before = settled[index];
    const joined = before && asOne(before, absence);
    if (joined) {
      settled[index] = joined;
    } else {
      lastIndexes.set(absence.uuid, settled.push(absence) - 1);
    }
  }

  return settled;
}

/** “Unreachable” is also true of a member that is down, so only that verdict may cover both times. */
function asOne(first: Absence, next: Absence): Absence | undefined {
  if (first.end === undefined || first.end < next.begin) return undefined;
  const { begin, wasLeader, beganUnseen } = first;
  const { beganUnseen: _, ...rest } = next;

  const whole: Absence = {
    ...rest,
    how: "unreachable",
    begin,
    wasLeader,
    ...(beganUnseen && { beganUnseen }),
  };
  if (first.how === "down" && next.how === "unreachable") {
    return isPassing(first) ? whole : undefined;
  }

  if (first.how !== "unreachable" || next.how !== "down") return undefined;
  // A leader's silence dates its outage, so it stays.
  if (isPassing(first)) return wasLeader ? undefined : next;

  return isPassing(next) ? whole : undefined;
}

function isPassing({ begin, end, isLastKnown }: Absence): boolean {
  return (end ?? Infinity) - begin < PASSING_MS && !isLastKnown;
}
