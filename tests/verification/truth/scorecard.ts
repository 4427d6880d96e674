/** Counts the statements of one page in one world, and times those that are false. */
import type { OnClaim, Statement } from "./judge.ts";

/** The statements that answer one question. */
export const QUESTIONS = {
  "who leads": ["one leads", "several lead", "nobody leads"],
  "is there a majority": ["majority", "no majority"],
  "how many may fail": ["tolerates N failures"],
  "which nodes are up": ["node is up", "node is down"],
} as const satisfies Readonly<Record<string, readonly Statement[]>>;
const QUESTION_LIST = Object.entries<readonly Statement[]>(QUESTIONS);

/** One kind of statement, or one question. */
export interface Tally {
  /** How often it was claimed; for a question also how often nothing was claimed. */
  claimed: number;
  unknown: number;
  /** The longest time that its observer took to notice. */
  longestMs: number;
}

export interface FalseClaim {
  readonly statement: Statement;
  readonly detail: string | number;
  readonly atMs: number;
  readonly forMs: number;
}

export interface WorldTimes {
  readonly ms: number;
  /** The last fault or repair. */
  readonly faultAtMs: number;
  /** The last of those, or the last change in who leads or takes part. */
  readonly changedAtMs: number;
}

export class Scorecard {
  readonly tallies = new Map<string, Tally>();
  /** Those that were false for longer than the observer needs to notice. */
  readonly falseClaims = new Map<string, FalseClaim>();
  readonly #allowedMs: number;
  readonly #falseSince = new Map<string, number>();

  constructor(allowedMs: number) {
    this.#allowedMs = allowedMs;
  }

  /**
   * `judge` names all claims of that instant. A false one is timed from the cluster's last change,
   * so that one which comes and goes is no excuse; in a cluster that keeps changing, from when it
   * became false, or from the last fault or repair since.
   */
  addInstant({ ms, faultAtMs, changedAtMs }: WorldTimes, judge: (onClaim: OnClaim) => void): void {
    const said: Statement[] = [];
    const wrong: string[] = [];

    judge((statement, isTrue, detail = "") => {
      said.push(statement);
      let atMs = ms;
      if (!isTrue) {
        const key = `${statement} ${detail}`;
        const since = Math.max(this.#falseSince.get(key) ?? ms, faultAtMs);
        this.#falseSince.set(key, since);
        wrong.push(key);
        atMs = Math.min(since, changedAtMs);
      }

      this.add(statement, detail, atMs, ms - atMs);
    });

    for (const key of this.#falseSince.keys()) {
      if (!wrong.includes(key)) this.#falseSince.delete(key);
    }

    for (const [question, statements] of QUESTION_LIST) {
      const tally = this.#tallyOf(question);
      if (statements.some((statement) => said.includes(statement))) {
        tally.claimed += 1;
      } else {
        tally.unknown += 1;
      }
    }
  }

  /** One claim, which is still false `forMs` after `atMs`. */
  add(statement: Statement, detail: string | number, atMs: number, forMs: number): void {
    const tally = this.#tallyOf(statement);
    tally.claimed += 1;
    tally.longestMs = Math.max(tally.longestMs, forMs);
    if (forMs <= this.#allowedMs) return;
    this.falseClaims.set(`${statement} ${detail} ${atMs}`, { statement, detail, atMs, forMs });
  }

  #tallyOf(name: string): Tally {
    let tally = this.tallies.get(name);
    if (tally === undefined) {
      tally = { claimed: 0, unknown: 0, longestMs: 0 };
      this.tallies.set(name, tally);
    }
    return tally;
  }
}
