/** Counts the statements of one page in one world, and times those that are false. */
import { type OnClaim, type Statement, UNSEEN } from "./judge.ts";

/** The statements that answer one question. */
export const QUESTIONS = {
  "who leads": ["one leads", "several lead", "nobody leads"],
  "is there a majority": ["majority", "no majority"],
  "how many may fail": ["tolerates N failures", UNSEEN],
  "which nodes are up": ["node is up", "node is down"],
} as const satisfies Readonly<Record<string, readonly Statement[]>>;
const QUESTION_LIST = Object.entries<readonly Statement[]>(QUESTIONS);

/** One kind of statement, or one question. */
export interface Tally {
  /** How often it was claimed; for a question also how often nothing was claimed. */
  claimed: number;
  unknown: number;
  /** The longest time for which a claim stayed false after the last fault or repair. */
  longestMs: number;
}

export interface FalseClaim {
  readonly statement: Statement;
  readonly detail: string | number;
  readonly atMs: number;
  readonly forMs: number;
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

  /** `judge` names all claims of that instant. Each fault or repair takes its time to notice. */
  addInstant(ms: number, faultAtMs: number, judge: (onClaim: OnClaim) => void): void {
    const said: Statement[] = [];
    const wrong: string[] = [];
    judge((statement, isTrue, detail = "") => {
      said.push(statement);
      let atMs = ms;
      if (!isTrue) {
        const key = `${statement} ${detail}`;
        atMs = Math.max(this.#falseSince.get(key) ?? ms, faultAtMs);
        this.#falseSince.set(key, atMs);
        wrong.push(key);
      }
      this.add(statement, detail, atMs, ms - atMs);
    });
    for (const key of this.#falseSince.keys())
      if (!wrong.includes(key)) this.#falseSince.delete(key);
    for (const [question, statements] of QUESTION_LIST) {
      const tally = this.#tallyOf(question);
      if (statements.some((statement) => said.includes(statement))) tally.claimed += 1;
      else tally.unknown += 1;
    }
  }

  /** One claim, which has been false for `forMs`. */
  add(statement: Statement, detail: string | number, atMs: number, forMs: number): void {
    const tally = this.#tallyOf(statement);
    tally.claimed += 1;
    tally.longestMs = Math.max(tally.longestMs, forMs);
    if (forMs <= this.#allowedMs || statement === UNSEEN) return;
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
