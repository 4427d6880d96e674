/**
 * Keeps the signs of problems in logs. A member may repeat one many times a second for days, so
 * repeats are counted, and only the first of a run keeps its line.
 */
import { hasSameFields } from "../records/fact-record.ts";
import type { KeptFact } from "../log-fact.ts";
import { storeLine } from "../records/line-record.ts";
import { type LoggedSign, SignRecord } from "../records/sign-record.ts";
import { type Wording, saidOf, withoutNumbers, wordingOf } from "../records/wording.ts";
import { CLOCK_ERROR_MS } from "../times.ts";
import type { Sign } from "../sign.ts";

interface SignLine extends Omit<LoggedSign, "count" | "isMixed" | "spanMs" | keyof Wording> {
  /** The whole line. `said` is only its message, with any error field appended. */
  readonly text: string;
  readonly said: string;
}

/** The first this many runs of a repeated sign last a second each. Later runs get ever longer. */
const EXACT_RUNS = 200;
const TEXT_LIMIT = 2_000;
/** Only about this many repeats are checked for a different message, as a flood rarely changes. */
const COMPARED = 50;
const RECENT_KEYS = 24;

/** The runs of one sign so far: the record of the last one, and how many there are. */
interface Runs {
  last: LoggedSign;
  count: number;
  /**
   * How often the writer had started, reconnected or changed its leader when the last run began.
   */
  turn: number;
}

interface RecentKey extends Pick<Sign, "kind" | "peer"> {
  readonly sign: Sign;
  readonly source: string;
  readonly key: string;
}

export class SignLog {
  /** One record for each run of repeats, file by file and in line order. */
  readonly signs: SignRecord[] = [];
  /** The number of signs so far, including repeats. */
  count = 0;
  readonly #runs = new Map<string, Runs>();
  readonly #turns = new Map<string, number>();
  readonly #recent: RecentKey[] = [];

  /** Stores a sign, or counts it as a repeat. Returns true if its writer never logged it before. */
  add(logged: SignLine): boolean {
    const { sign, source, time } = logged;
    const key = this.#keyOf(sign, source);
    const runs = this.#runs.get(key);
    const turn = this.#turns.get(source) ?? 0;
    this.count += 1;

    if (runs !== undefined) {
      const sinceMs = time.at - runs.last.time.at;
      if (continuesRun(runs, sign, sinceMs, turn)) {
        extendRun(runs, logged, sinceMs);
        return false;
      }
    }

    const last = createRecord(logged, runs?.last);
    this.signs.push(last);
    this.#runs.set(key, { last, turn, count: (runs?.count ?? 0) + 1 });
    return runs === undefined;
  }

  /** A cached `keyOf`. A map finds a string that it has seen much faster than a newly built one. */
  #keyOf(sign: Sign, source: string): string {
    const { kind, peer, group } = sign;
    if (group !== undefined) return keyOf(sign, source);
    for (const known of this.#recent) {
      if (known.kind !== kind || known.peer !== peer || known.source !== source) continue;
      if (known.sign === sign || hasSameFields(known.sign, sign)) return known.key;
    }
    const key = keyOf(sign, source);
    if (this.#recent.unshift({ kind, peer, sign, source, key }) > RECENT_KEYS) this.#recent.pop();
    return key;
  }

  /**
   * Ends a source's runs of repeats if the fact is a start, a reconnection or a change of leader.
   */
  notice(source: string, { type }: KeptFact): void {
    if (type === "started" || type === "reconnected" || type === "follows") {
      this.#turns.set(source, (this.#turns.get(source) ?? 0) + 1);
    }
  }
}

/**
 * Whether a repeat belongs to the last run, which began `sinceMs` earlier. A run may last 1 s at
 * first, 4 s after 400 runs, and 100 s after 2,000, so that a flood needs few records.
 */
function continuesRun(runs: Runs, sign: Sign, sinceMs: number, turn: number): boolean {
  const { last, count } = runs;

  // Until there is a flood, a new turn begins a new run, and so does a longer reported duration.
  if (runs.turn !== turn && count <= EXACT_RUNS) return false;
  if ((sign.forMs ?? 0) > (last.sign.forMs ?? 0) && count < EXACT_RUNS) return false;

  // Equal settings are no news, however much later they are logged.
  if (sign.settings !== undefined) return true;

  const runMs = CLOCK_ERROR_MS * Math.max(1, (count / EXACT_RUNS) ** 2);
  return sinceMs < runMs && last.spanMs - sinceMs < runMs;
}

/** Counts a repeat in the last run, which began `sinceMs` earlier. */
function extendRun({ last, count }: Runs, { sign, said, time }: SignLine, sinceMs: number): void {
  last.count += 1;
  if (count + last.count < COMPARED) {
    last.isMixed ||= withoutNumbers(saidOf(last)) !== withoutNumbers(shortened(said));
  }

  // In a log that begins with its newest line, a run grows backwards.
  if (sinceMs < 0 && sign.settings === undefined) {
    last.spanMs -= sinceMs;
    last.time = time;
  } else {
    last.spanMs = Math.max(last.spanMs, sinceMs);
  }
}

/** Creates the record of a new run. It shares what it can with that of the `previous` run. */
function createRecord(logged: SignLine, previous: LoggedSign | undefined): SignRecord {
  const text = shortened(logged.text);
  const said = shortened(logged.said);
  const { model, changes } = wordingOf(text, said, previous?.model);

  const isSameSign = previous !== undefined && hasSameFields(previous.sign, logged.sign);
  const sign = isSameSign ? previous.sign : logged.sign;
  return new SignRecord(storeLine(logged, ""), { sign, model, changes });
}

/** A key that is equal for a sign and its repeats. */
function keyOf(sign: Sign, source: string): string {
  const { kind, peer, writer, group, detail, fault, isOver, isOwn, isFatal, settings } = sign;
  // Ignore ephemeral ports, which differ for each incoming connection.
  const other = peer?.replace(/:\d{5}$/, "");
  const whom = `${source}\n${writer}\n${other}\n${group}`;
  // Fatal lines count as repeats even if their reasons differ, unless only one gives a reason.
  const said = isFatal ? detail !== undefined : detail;
  const what = settings === undefined ? `${isFatal} ${said} ${fault}` : JSON.stringify(settings);
  return `${kind} ${isOver} ${isOwn} ${sign.basis} ${whom}\n${what}`;
}

/** Drops a line's stack trace, and cuts a long line in the middle: an error's end says the most. */
export function shortened(text: string, limit = TEXT_LIMIT): string {
  const line = text.replace(/,"stacktrace":"(?:[^"\\]|\\.)*"/, "");
  if (line.length <= limit) return line;
  return `${line.slice(0, limit / 3)} … ${line.slice(-(2 * limit) / 3)}`;
}
