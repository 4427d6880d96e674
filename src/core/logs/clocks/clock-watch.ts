/** Notices where a log's timestamps go back. It samples lines, since most are not about Raft. */
import { type UnwrappedLine, unwrap, yearOf } from "../unwrap.ts";

/** Lines that are written at the same time may be out of order, and some lack fractions. */
export const JUMP_MS = 2_000;
/** One line is sampled per this many characters. */
const SAMPLE_LETTERS = 8_192;
/** A log with more jumps than this is sorted newest first, or mixes many clocks. */
const JUMPS_LIMIT = 100;

export interface TimeJump {
  /** The machine or container, where lines name it. */
  readonly host: string | undefined;
  /** The first line after the jump. */
  readonly line: number;
  readonly byMs: number;
}

export class ClockWatch {
  #jumps: TimeJump[] = [];
  /** By `clockOf`. */
  readonly #latest = new Map<string, number>();
  #isOver = false;

  get jumps(): readonly TimeJump[] {
    return this.#jumps;
  }

  /** Takes whole lines; `first` is the number of the first one. `year`: for times without one. */
  add(lines: string, first: number, year: number): void {
    let from = 0;
    while (from < lines.length && !this.#isOver) {
      const next = lines.indexOf("\n", Math.min(from + SAMPLE_LETTERS, lines.length - 1)) + 1;
      const end = next === 0 ? lines.length : next;
      const last = lines.slice(lines.lastIndexOf("\n", end - 2) + 1, end);
      const line = this.#read(last, year);
      const { time } = line;
      const latest = this.#latest.get(clockOf(line)) ?? -Infinity;
      if (time !== undefined && latest - time.at > JUMP_MS)
        this.#find(lines.slice(from, end), first + lineEndsIn(lines, from), year);
      else if (time !== undefined) this.#latest.set(clockOf(line), Math.max(latest, time.at));
      from = end;
    }
  }

  #read(text: string, year: number): UnwrappedLine {
    const line = unwrap(text, year);
    const newYear = yearOf(line, text, year, this.#latest.get(clockOf(line)) ?? -Infinity);
    return newYear === year ? line : unwrap(text, newYear);
  }

  #find(lines: string, first: number, year: number): void {
    for (const [index, text] of lines.split("\n").entries()) {
      const line = this.#read(text, year);
      const { host, time } = line;
      if (time === undefined) continue;
      const byMs = (this.#latest.get(clockOf(line)) ?? -Infinity) - time.at;
      const isJump = byMs > JUMP_MS + time.precisionMs;
      if (isJump) this.#jumps.push({ host, line: first + index, byMs });
      if (isJump || byMs < 0) this.#latest.set(clockOf(line), time.at);
    }
    if (this.#jumps.length <= JUMPS_LIMIT) return;
    this.#jumps = [];
    this.#isOver = true;
  }
}

/** A journal has local times on some lines, and UTC on others. */
function clockOf({ host, time }: UnwrappedLine): string {
  return `${host} ${time?.hasZone}`;
}

function lineEndsIn(lines: string, end: number): number {
  let count = 0;
  for (let at = lines.indexOf("\n"); at >= 0 && at < end; at = lines.indexOf("\n", at + 1))
    count += 1;
  return count;
}

/** Some log stores export the newest line first. */
export function isNewestFirst(times: readonly number[]): boolean {
  const steps = times.map((time, index) => time - (times[index - 1] ?? time));
  return steps.filter((step) => step < 0).length > steps.filter((step) => step > 0).length;
}
