/** Draws a schedule of faults from a seed: spells of one or two faults, with a rest after each, and perhaps a storm. */
import { type Pick, picker } from "../truth/faults.ts";

export const FAULT_KINDS = [
  "kill",
  "restart",
  "restart-loop",
  "freeze",
  /** It reaches nobody, and nobody reaches it. */
  "isolate",
  /** One link is cut in both directions. */
  "link",
  /** Nobody can call it. */
  "deaf",
  /** It can call nobody. */
  "mute",
  /** It and one other member are cut off from the rest. */
  "split",
  /** Two sides reach each other only through one member. */
  "bridge",
  /** Raft's port is cut in both directions, while the exporters still hear each other. */
  "raftport",
  "export-dropped",
  "export-closed",
  "fail",
  "slow",
  "hang",
  "handover",
  /** It is removed and stopped, and returns with the repair. */
  "remove",
  /** A new member joins as a learner, and gets its vote with the repair. */
  "add",
] as const;

/** Only lectures have `three-sides`: it and a partner, one more member, and the rest are apart. */
export type FaultKind = (typeof FAULT_KINDS)[number] | "three-sides";

/** Times are milliseconds since the run began. Who is hit depends on who leads by then. */
export interface PlannedFault {
  readonly kind: FaultKind;
  readonly from: number;
  readonly until: number;
  /** A minority or majority of the voters is made up of followers. */
  readonly target: "leader" | "follower" | "followers" | "minority" | "majority";
  /** Chooses among the followers. */
  readonly choice: number;
}

interface Spell {
  readonly from: number;
  readonly writesPerSecond: number;
}

export interface Schedule {
  readonly voters: number;
  readonly spells: readonly Spell[];
  readonly faults: readonly PlannedFault[];
  readonly lengthMs: number;
}

export interface ScheduleOptions {
  readonly seed: number;
  readonly lengthMs: number;
  /** By default the seed decides. */
  readonly voters?: number | undefined;
  readonly kinds?: readonly FaultKind[];
  /** The last spell is a storm of at least this length: one short fault after another hits the leader. */
  readonly stormMs?: number;
}

const RATES = [0, 0, 3, 3, 3, 20];
const STORE_KINDS: ReadonlySet<FaultKind> = new Set(["fail", "slow", "hang"]);
const FIRST_SPELL_MS = 4_000;
/** hashicorp/raft waits up to 10 s before it tries a member again, and a sound time must follow. */
const REST_MS = 21_000;
const BRIEF_MS = 2_000;
/** The faults that cost a leader its office within one election timeout or two. */
const STORM_KINDS: ReadonlySet<FaultKind> = new Set([
  "kill",
  "freeze",
  "isolate",
  "deaf",
  "mute",
  "split",
]);
const STORM_RATE = 10;

export function drawSchedule(options: ScheduleOptions): Schedule {
  const { seed, lengthMs, kinds = FAULT_KINDS, stormMs = 0 } = options;
  const pick = picker(seed);
  const voters = [3, 5, 4, 5][seed % 4]!;
  const nextKind = deckOf(kinds, pick);
  const spells: Spell[] = [{ from: 0, writesPerSecond: 3 }];
  const faults: PlannedFault[] = [];
  const stormKinds = kinds.filter((kind) => STORM_KINDS.has(kind));
  const hasStorm = stormMs > 0 && stormKinds.length > 0;
  const spellsEnd = hasStorm ? lengthMs - REST_MS - stormMs : lengthMs;
  let from = FIRST_SPELL_MS;
  for (;;) {
    const drawn = [drawFault(nextKind(), from + 2_000, pick)];
    if (pick(1, 5) <= 3) drawn.push(drawFault(nextKind(), from + pick(4_000, 8_000), pick));
    const end = Math.max(...drawn.map(({ until }) => until)) + REST_MS;
    if (end > spellsEnd) break;
    spells.push({ from, writesPerSecond: RATES[pick(0, RATES.length - 1)]! });
    faults.push(...drawn);
    from = end;
  }

  if (hasStorm) {
    spells.push({ from, writesPerSecond: STORM_RATE });
    faults.push(...drawStorm(deckOf(stormKinds, pick), from, lengthMs - REST_MS, pick));
  }

  return { voters: options.voters ?? voters, spells, faults, lengthMs };
}

/** The faults last long enough for an election only where its timeout is about half a second. */
function drawStorm(
  nextKind: () => FaultKind,
  start: number,
  end: number,
  pick: Pick,
): readonly PlannedFault[] {
  const faults: PlannedFault[] = [];
  for (let from = start; ;) {
    const until = from + pick(1_200, 1_900);
    if (until > end) return faults;
    faults.push({ kind: nextKind(), from, until, target: "leader", choice: pick(0, 59) });
    from = until + pick(0, 400);
  }
}

/** Deals every kind once before any comes again, so that a few runs have them all. */
export function deckOf<Kind>(kinds: readonly Kind[], pick: Pick): () => Kind {
  const left: Kind[] = [];
  return () => {
    if (left.length === 0) left.push(...kinds);
    return left.splice(pick(0, left.length - 1), 1)[0]!;
  };
}

function drawFault(kind: FaultKind, from: number, pick: Pick): PlannedFault {
  const isBrief = kind === "restart" || kind === "handover";
  const until = from + (isBrief ? BRIEF_MS : pick(14_000, 22_000));
  const targets = ["leader", "follower", "followers"] as const;
  const target = targets[pick(0, STORE_KINDS.has(kind) ? 2 : 1)]!;

  return {
    kind,
    from,
    until,
    target: kind === "handover" ? "leader" : target,
    choice: pick(0, 59),
  };
}
