/** Draws a lecture from a seed: twenty actions of a teacher in a row, which often overlap. */
import { picker } from "../../truth/faults.ts";
import { type FaultKind, type PlannedFault, type Schedule, deckOf } from "../schedule.ts";
import { hashOf } from "../views/habits.ts";

const SOURCES = ["demo", "pfsd", "witnesses"] as const;
export type SourceName = (typeof SOURCES)[number];

export interface Lecture extends Schedule {
  readonly seed: number;
  readonly source: SourceName;
  /** When a late viewer comes, and when another reloads the page. */
  readonly lateAt: number;
  readonly reloadAt: number;
}

/** Each fault takes two actions: causing it, and repairing it. */
export const FAULTS = 10;
export const LECTURE_KINDS: readonly FaultKind[] = [
  "kill",
  "kill",
  "freeze",
  "link",
  "isolate",
  "split",
  "split",
  "three-sides",
  "handover",
  "remove",
];
const END_MS = 20_000;

export function drawLecture(
  seed: number,
  count: number = FAULTS,
  possible: readonly FaultKind[] = LECTURE_KINDS,
): Lecture {
  const pick = picker(hashOf(`lecture ${seed}`));
  const source = SOURCES[seed % SOURCES.length]!;
  // The simulated witnesses have a fixed list of members.
  const kinds = possible.filter((kind) => kind !== "remove" || source !== "witnesses");
  const nextKind = deckOf(kinds, pick);
  const faults: PlannedFault[] = [];
  let from = 10_000;
  let end = 0;
  while (faults.length < count) {
    const kind = nextKind();
    const until = from + (kind === "handover" ? 2_000 : 100 * pick(90, 220));
    const crowd = kind === "kill" || kind === "freeze" ? "majority" : "follower";
    const target = (["leader", "leader", "follower", crowd] as const)[pick(0, 3)]!;
    faults.push({ kind, from, until, target, choice: pick(0, 59) });
    end = Math.max(end, until);
    // The next fault comes during this one, takes its place as a moved split does, or follows a rest.
    const rested = end + 100 * pick(50, 140);
    from = [from + 100 * pick(40, 85), until, rested, rested][pick(0, 3)]!;
  }
  const spells = faults.map((fault) => ({
    from: fault.from - 2_000,
    writesPerSecond: pick(0, 2) / 2,
  }));
  const lengthMs = end + END_MS;
  const [lateAt, reloadAt] = [pick(30, 60), pick(55, 85)].map((share) => (lengthMs * share) / 100);
  return {
    seed,
    source,
    voters: 5,
    spells,
    faults,
    lengthMs,
    lateAt: lateAt!,
    reloadAt: reloadAt!,
  };
}

/** The shortest lecture found that still `fails`: without later faults, then without any other. */
export function shortestLecture(lecture: Lecture, fails: (each: Lecture) => boolean): Lecture {
  let shortest = lecture;
  for (const fault of lecture.faults.toReversed()) {
    const faults = shortest.faults.filter((each) => each !== fault);
    const lengthMs = Math.max(0, ...faults.map(({ until }) => until)) + END_MS;
    const shorter = { ...shortest, faults, lengthMs };
    if (fails(shorter)) shortest = shorter;
  }
  return shortest;
}
