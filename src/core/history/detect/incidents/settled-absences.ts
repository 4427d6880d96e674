/**
 * Merged local views need a while to tell a dead member from a frozen one. This drops their passing
 * verdicts.
 */
import type { Origin } from "../../../stream/protocol/index.ts";
import type { Absence } from "./kinds/absence.ts";

/** A verdict that holds for longer is no passing one. */
const PASSING_MS = 7_000;

/** Each member's absences must be in the order of time. */
export function settledAbsences(
  all: readonly Absence[],
  origin: Origin | undefined,
): readonly Absence[] {
  if (origin?.witnesses === undefined) return all;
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
