/**
 * Judges whether the order of a *tie* matters: two lines from one member with the same timestamp.
 */
import { type KeptFact, type LogFact, type OwnedFact, isStop } from "../log-fact.ts";
import type { CandidateLine } from "../message-finder.ts";
import { termIn } from "../records/fact-record.ts";
import { digitStep } from "./text-order.ts";

/** The maximum number of facts with the same time that are compared with each other. */
const TIED_FACTS = 30;
const TIMELESS: ReadonlySet<string> = new Set(["named", "members", "mentions"]);
/** The order in which a member logs the steps of an election. */
const STEP = { start: 0, follower: 1, timeout: 2, candidate: 3, votes: 4, leader: 5 } as const;

/**
 * A fact's position in the sequence that a member logs during an election, or NaN if it has none.
 */
export function stepOf(fact: KeptFact, term = termIn(fact)): number {
  if (fact.type === "raft-started") return STEP.start;
  if (fact.type === "role") return fact.role === "pre-candidate" ? STEP.candidate : STEP[fact.role];
  if (fact.type === "requested" || fact.type === "received-vote") return STEP.votes;
  // A lost leader is logged before the change of role only if the line has no term.
  const isTimeout = fact.type === "follows" && fact.leader === undefined && term === undefined;
  return isTimeout ? STEP.timeout : Number.NaN;
}

/** Whether the fact says if its writer is running, is leading or has a leader. */
export function tellsState(fact: LogFact): boolean {
  return ["role", "follows", "started"].includes(fact.type) || isStop(fact);
}

/** Whether the two facts could have been logged in reverse order, with a different final state. */
function mayChangeState(first: LogFact, second: LogFact): boolean {
  if (!tellsState(first) || !tellsState(second)) return false;
  if (isStop(first) || isStop(second)) return first.type === "started" || second.type === "started";

  if (first.type === "started" || second.type === "started") {
    return first.type !== second.type && second.type === "started";
  }

  const terms = (termIn(second) ?? Number.NaN) - (termIn(first) ?? Number.NaN);
  if (terms !== 0 && !Number.isNaN(terms)) return terms < 0;

  const one = rankOf(first);
  const other = rankOf(second);

  // Without terms, a leader that steps down looks like a follower that wins.
  const mayStepDown =
    first.type === "role" && first.role === "follower" && stepOf(second) === STEP.leader;
  return other < one || mayStepDown;
}

/**
 * Orders the facts within a term: first losing a leader or campaigning, then winning or following.
 */
function rankOf(fact: LogFact): number {
  if (fact.type === "follows" && fact.leader !== undefined) return 2;
  return Number(stepOf(fact) === STEP.leader);
}

/** Whether swapping the two facts could change any part of the answer, such as a cause. */
function mayChangeAnswer(first: LogFact, second: LogFact): boolean {
  if (mayChangeState(first, second)) return true;
  if ("other" in first && "other" in second && first.other !== undefined) {
    return (
      first.other === second.other && (first.type === "trouble") !== (second.type === "trouble")
    );
  }
  const isReason = second.type === "trouble" && second.other === undefined && !isStop(second);
  return first.type === "role" && isReason;
}

/** One host's most recent change. */
interface LastChange {
  /** The last line that reported a change. `tied` has all facts that share its time, `at`. */
  text: string;
  at: number;
  tied: readonly OwnedFact[];
  /** When the host's state last changed. `doubtAt` is when it last depended on a tie's order. */
  stateAt: number;
  doubtAt: number;
}

/** Tracks the lines that report changes and share a timestamp, so that their order may matter. */
export class TiedChanges {
  count = 0;
  /** True if swapping two lines with the same time could change the answer. */
  decideAnswer = false;
  readonly #last = new Map<string | undefined, LastChange>();

  /** True if some member's final state depends on the order of lines with the same time. */
  get decideState(): boolean {
    return [...this.#last.values()].some(({ doubtAt, stateAt }) => doubtAt >= stateAt);
  }

  /** Compares a line with its host's previous ones. `isTurned`: the file is read from its end. */
  add({ text, line: { host, time }, found }: CandidateLine, isTurned: boolean): void {
    if (time === undefined || !found?.facts?.some(({ fact }) => !TIMELESS.has(fact.type))) return;
    const last = this.#last.get(host) ?? {
      text: "",
      at: 0,
      tied: [],
      stateAt: 0,
      doubtAt: -Infinity,
    };

    this.#last.set(host, last);
    // Lines with a sequence number after the time aren't tied, because sorting keeps their order.
    const isTie = last.at === time.at && digitStep(last.text, text) === undefined;
    const tied = last.at === time.at ? last.tied : [];
    if (isTie && last.text !== text) {
      this.count += 1;
      for (const { fact, member, group } of found.facts) {
        for (const first of tied.filter((each) => each.member === member && each.group === group)) {
          this.decideAnswer ||= mayChangeAnswer(first.fact, fact);
          // In a reversed file the ties may have been oldest first already, so check both orders.
          const isOpen = isTurned && mayChangeState(fact, first.fact);
          if (isOpen || mayChangeState(first.fact, fact)) {
            last.doubtAt = Math.max(last.doubtAt, time.at);
          }
        }
      }
    }

    if (found.facts.some(({ fact }) => tellsState(fact))) {
      last.stateAt = Math.max(last.stateAt, time.at);
    }

    last.tied = tied.length < TIED_FACTS ? [...tied, ...found.facts] : tied;
    last.at = time.at;
    last.text = text;
  }
}
