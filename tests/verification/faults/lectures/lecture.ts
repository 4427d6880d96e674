/** Draws a lecture from a seed: a teacher's actions in a row, which often overlap. */
import { type Pick, picker } from "../../truth/faults.ts";
import { type FaultKind, type PlannedFault, type Schedule, deckOf } from "../schedule.ts";
import { hashOf } from "../views/habits.ts";

const SOURCES = ["demo", "pfsd", "witnesses"] as const;
export type SourceName = (typeof SOURCES)[number] | "plain";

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
const APART_MS = 10_000;

interface Plan {
  readonly count?: number;
  readonly possible?: readonly FaultKind[];
  /** Whether each fault comes 10 s after the repair of the one before. */
  readonly isApart?: boolean;
  /** By default the seeds take turns with the sources that have terms. */
  readonly source?: SourceName;
}

export function drawLecture(seed: number, plan: Plan = {}): Lecture {
  const { count = FAULTS, possible = LECTURE_KINDS, isApart = false } = plan;
  const { source = SOURCES[seed % SOURCES.length]! } = plan;
  const pick = picker(hashOf(`lecture ${seed}`));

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
    const next = [from + 100 * pick(40, 85), until, rested, rested][pick(0, 3)]!;
    from = isApart ? until + APART_MS : next;
  }

  const spells = faults.map((fault) => ({
    from: fault.from - 2_000,
    writesPerSecond: pick(0, 2) / 2,
  }));

  const [lateAt, reloadAt] = [pick(30, 60), pick(55, 85)].map(
    (share) => ((end + END_MS) * share) / 100,
  );
  if (!isApart && pick(0, 1) === 0) faults.push(...outageWithRestarts(end + APART_MS, pick));

  return {
    seed,
    source,
    voters: 5,
    spells,
    faults,
    lengthMs: lengthOf(faults),
    lateAt: lateAt!,
    reloadAt: reloadAt!,
  };
}

/** A lecture on an exporter without terms. Its members crash, freeze and hand over, one fault at a time. */
export function drawPlainLecture(seed: number, count: number): Lecture {
  const possible = ["kill", "kill", "freeze", "freeze", "handover"] as const;
  return drawLecture(seed, { count, possible, isApart: true, source: "plain" });
}

function lengthOf(faults: readonly PlannedFault[]): number {
  return Math.max(0, ...faults.map(({ until }) => until)) + END_MS;
}

/**
 * Three or four members crash, the leader last, and are started again in turn. Of four, the first
 * that is back makes no majority yet.
 */
function outageWithRestarts(from: number, pick: Pick): readonly PlannedFault[] {
  const choice = pick(0, 59);
  const first = from + 100 * pick(80, 110);
  const second = first + 100 * pick(40, 70);
  const faults: readonly PlannedFault[] = [
    { kind: "kill", target: "minority", choice, from, until: second + 8_000 },
    { kind: "kill", target: "follower", choice: choice + 2, from: from + 100, until: first },
    { kind: "kill", target: "leader", choice, from: from + 200, until: second },
  ];
  return pick(0, 1) === 0 ? faults : faults.filter(({ target }) => target !== "follower");
}

/** The shortest lecture found that still `fails`: without later faults, then without any other. */
export function shortestLecture(lecture: Lecture, fails: (each: Lecture) => boolean): Lecture {
  let shortest = lecture;
  for (const fault of lecture.faults.toReversed()) {
    const faults = shortest.faults.filter((each) => each !== fault);
    const shorter = { ...shortest, faults, lengthMs: lengthOf(faults) };
    if (fails(shorter)) shortest = shorter;
  }
  return shortest;
}
