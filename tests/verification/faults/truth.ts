/**
 * Works out the truth of each second from the schedule, the members' own state and real writes.
 * It takes nothing from the recording but the times of its lines.
 */
import type {
  DiskRecord,
  MemberState,
  ScheduleEvent,
  Testimony,
  TrueSecond,
  Win,
  WriteResult,
} from "./saved-run.ts";

export interface Observations {
  /** The lines of the recording. */
  readonly lines: readonly string[];
  readonly schedule: readonly ScheduleEvent[];
  readonly testimony: readonly Testimony[];
  readonly disks?: readonly DiskRecord[];
}

/** A second is faulty from this long into a fault, and sound from this long after a repair. */
const FAULTY_AFTER_S = 7;
const SOUND_AFTER_MS = 12_000;
/** A sound second also needs this many before it in which nothing was wrong or late. */
const CALM_S = 3;
/** Members report three times a second, so one that is quiet for this long is dead or frozen. */
const OUT_MS = 1_500;
/** One election timeout. A sound member needs far less to hear a leader or to store an entry. */
const LATE_MS = 2_000;
/** What takes this long has failed, as in the reference's rule for "Healthy". */
const FAILED_MS = 5_000;
/** A member's report may be this old, so a fault counts only if it is still there after this. */
const REPORT_MS = 500;
/** An exporter misses a member after a silence of 2 s, and until then may show its old role. */
const OLD_LEADER_MS = 3_500;
/** Writes come three times a second, so a longer pause may be a short outage. */
const WRITE_PAUSE_MS = 600;
/** So many changes of leader without a fault are a trouble of their own, as on a busy machine. */
const CHURN = 3;
const WRITE_FAILS = "write fails";

export function trueSeconds({ lines, schedule, testimony }: Observations): readonly TrueSecond[] {
  const witnesses = new Witnesses(testimony);
  const seconds: TrueSecond[] = [];
  const firstAt = schedule[0]?.t ?? 0;
  let troubledS = 0;
  let calmS = 0;
  for (const second of secondsOf(lines, schedule.at(-1)?.t ?? 0)) {
    const { ts } = second;
    const leader = witnesses.leaderAt(ts)?.member;
    const active = activeFaults(schedule, ts);
    const why = witnesses.troublesAt(ts);
    const isDiskHung = active.some(({ kind, on }) => kind === "hang" && on === leader);
    const visible = (troubles: readonly string[]) =>
      troubles.filter((each) => !(isDiskHung && each === WRITE_FAILS));
    troubledS = visible(why).length > 0 ? troubledS + 1 : 0;
    calmS = why.length === 0 && witnesses.isPromptAt(ts) ? calmS + 1 : 0;

    const changedAt = Math.max(
      schedule.findLast(({ t, fault, repair }) => t <= ts && (fault ?? repair))?.t ?? firstAt,
      witnesses.votersChangedAt(ts),
    );

    const successions = witnesses.successionsBetween(changedAt, ts);
    const settledAt = successions.length >= CHURN ? successions.at(-1)! : changedAt;
    const isQuiet = active.every(({ benign }) => benign) && ts - settledAt >= SOUND_AFTER_MS;
    const lasts = visible(witnesses.troublesAt(ts + REPORT_MS)).length > 0;

    // A fault that begins as another one's trouble ends has not lasted any longer for that.
    const begunAt = schedule.findLast(({ t, fault }) => t <= ts && fault)?.t ?? 0;
    const isOld =
      ts - begunAt >= FAULTY_AFTER_S * 1_000 ||
      visible(witnesses.troublesAt(begunAt)).some((each) => why.includes(each));

    let kind: TrueSecond["kind"] = "unjudged";
    if (troubledS > FAULTY_AFTER_S && isOld && lasts) {
      kind = "faulty";
    } else if (why.length > 0 && troubledS === 0) {
      kind = "unseen";
    } else if (isQuiet && calmS >= CALM_S) {
      kind = "sound";
    }

    seconds.push({
      ...second,
      kind,
      leader,
      mayLead: witnesses.leadersBetween(ts - OLD_LEADER_MS, ts + 1_000),
      writes: witnesses.hasWritten(ts, FAILED_MS),
      isIdle: schedule.findLast(({ t, rate }) => t <= ts && rate !== undefined)?.rate === 0,
      writesAround: witnesses.isWritingAround(ts),
      why,
      faults: active.map((fault) => `${fault.kind}:${fault.on}`),
    });
  }

  return seconds;
}

/** The whole seconds of the recording, up to the Unix time `end`. */
function* secondsOf(lines: readonly string[], end: number) {
  const { start } = JSON.parse(lines[0] ?? "") as { start: number };
  const intervalOf = (line: string): number => Number.parseFloat(line.slice(1));
  let count = 1;
  let ms = 0;
  for (let at = 1; start + at * 1_000 <= end; at++) {
    while (count < lines.length && ms + intervalOf(lines[count]!) <= at * 1_000) {
      ms += intervalOf(lines[count]!);
      count += 1;
    }
    yield { at, lines: count, ts: start + at * 1_000 };
  }
}

function activeFaults(schedule: readonly ScheduleEvent[], at: number): readonly ScheduleEvent[] {
  const past = schedule.filter(({ t }) => t <= at);
  return past.filter(({ fault }) => fault && !past.some(({ repair }) => repair === fault));
}

/** The items from `from` to `until`, both included, of a list that is sorted by time. */
function between<T extends { t: number }>(list: readonly T[], from: number, until: number): T[] {
  const firstFrom = (t: number): number => {
    let low = 0;
    let high = list.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (list[middle]!.t < t) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }

    return low;
  };

  return list.slice(firstFrom(from), firstFrom(until + 1));
}

/** Answers questions about an instant from what the members said. */
class Witnesses {
  readonly #states: readonly MemberState[];
  readonly #writes: readonly WriteResult[];
  readonly #wins: readonly Win[];
  /** When another member than before was first seen to lead, in a later term. */
  readonly #successions: number[] = [];
  /** When a leader first had other voters than the one before. */
  readonly #voterChanges: readonly number[];

  constructor(testimony: readonly Testimony[]) {
    const sorted = testimony.toSorted((a, b) => a.t - b.t);
    this.#states = sorted.filter((said) => "s" in said);
    this.#writes = sorted.filter((said): said is WriteResult => "ok" in said && said.ok);
    const led = this.#states.filter(({ s }) => s === "Leader");
    this.#voterChanges = led.flatMap(({ t, conf }, index) =>
      index > 0 && conf !== led[index - 1]!.conf ? t : [],
    );
    this.#wins = sorted.filter((said) => "won" in said);
    let newest = led[0]!;
    for (const state of led) {
      if (state.term <= newest.term) continue;
      if (state.member !== newest.member) this.#successions.push(state.t);
      newest = state;
    }
  }

  /** Of those that say so, the one with the highest term. */
  leaderAt(at: number): MemberState | undefined {
    const leaders = [...this.#statesAt(at).values()].filter(({ s }) => s === "Leader");
    return leaders.toSorted((a, b) => b.term - a.term)[0];
  }

  leadersBetween(from: number, until: number): readonly string[] {
    const led = between(this.#states, from, until).filter(({ s }) => s === "Leader");
    const won = between(this.#wins, from, until);
    return [...new Set([...led, ...won].map(({ member }) => member))].toSorted();
  }

  successionsBetween(from: number, until: number): readonly number[] {
    return this.#successions.filter((t) => t > from && t <= until);
  }

  votersChangedAt(at: number): number {
    return this.#voterChanges.findLast((t) => t <= at) ?? 0;
  }

  /** Whether a write that took at most `withinMs` succeeded in the second before. */
  hasWritten(at: number, withinMs: number): boolean {
    return between(this.#writes, at - 1_000, at).some(({ t, w }) => t - w <= withinMs);
  }

  isWritingAround(at: number): boolean {
    const from = at - 3_000;
    const until = at + 1_000;
    const quick = between(this.#writes, from, until).filter(({ t, w }) => t - w <= LATE_MS);
    const times = [from, ...quick.map(({ t }) => t), until];
    const isSteady = times.slice(1).every((t, index) => t - times[index]! <= WRITE_PAUSE_MS);
    return isSteady && this.leaderAt(from)?.term === this.leaderAt(until)?.term;
  }

  troublesAt(at: number): readonly string[] {
    const leader = this.leaderAt(at);
    if (leader === undefined) return ["no leader"];

    const states = this.#statesAt(at);
    const troubles = this.#areWritesFailing(at) ? [WRITE_FAILS] : [];
    for (const name of leader.conf.split(",").filter((each) => each !== leader.member)) {
      const state = states.get(name);
      if (state === undefined) {
        troubles.push(`${name} out`);
      } else if (state.lc < 0 || state.lc > LATE_MS) {
        troubles.push(`${name} no contact`);
      } else if (this.#isBehind(state, at)) {
        troubles.push(`${name} behind`);
      }
    }

    return troubles;
  }

  /** Whether writes are quick, and every voter has the entries of a moment ago. */
  isPromptAt(at: number): boolean {
    const states = this.#statesAt(at);
    const committed = this.#committedAt(at - LATE_MS);
    const voters = this.leaderAt(at)?.conf.split(",") ?? [];
    const areAllThere = voters.every((name) => (states.get(name)?.last ?? 0) >= committed);
    return areAllThere && this.hasWritten(at, LATE_MS);
  }

  /** A slow store completes its writes in bursts, and a short pause between them is no failure. */
  #areWritesFailing(at: number): boolean {
    if (this.hasWritten(at, FAILED_MS)) return false;
    const near = between(this.#writes, at - FAILED_MS, at + FAILED_MS);
    const times = near.flatMap(({ t, w }) => (t - w <= FAILED_MS ? t : []));
    const before = times.findLast((t) => t <= at) ?? -Infinity;
    const after = times.find((t) => t > at) ?? Infinity;
    return after - before > FAILED_MS;
  }

  /** It lacks entries and gains none, or it lacks old ones and the gap doesn't shrink. */
  #isBehind({ member, last }: MemberState, at: number): boolean {
    const lastAt = (t: number): number => this.#statesAt(t).get(member)?.last ?? last;
    if (last < this.#committedAt(at - LATE_MS) && last <= lastAt(at - LATE_MS)) return true;
    const before = at - FAILED_MS;
    const oldGap = this.#committedAt(before) - lastAt(before);
    return last < this.#committedAt(before) && this.#committedAt(at) - last >= oldGap;
  }

  #committedAt(at: number): number {
    return Math.max(0, ...[...this.#statesAt(at).values()].map(({ commit }) => commit));
  }

  /** The newest state of each member that runs. */
  #statesAt(at: number): ReadonlyMap<string, MemberState> {
    return new Map(between(this.#states, at - OUT_MS, at).map((state) => [state.member, state]));
  }
}
