/** What is known of the order of two lines that one member has written at the same time. */
import { type KeptFact, type LogFact, type OwnedFact, isStop } from "../log-fact.ts";
import type { CandidateLine } from "../message-finder.ts";
import { termIn } from "../records/fact-record.ts";
import { digitStep } from "./text-order.ts";

/** So many facts with the same time are compared. */
const TIED_FACTS = 30;
const TIMELESS: ReadonlySet<string> = new Set(["named", "members", "mentions"]);

/** Its place among the lines that one member writes in one election. */
export function stepOf(fact: KeptFact, term = termIn(fact)): number {
  if (fact.type === "raft-started") return 0;
  if (fact.type === "role") return fact.role === "leader" ? 5 : fact.role === "follower" ? 1 : 3;
  if (fact.type === "requested" || fact.type === "received-vote") return 4;
  // With a term, it follows the change of role.
  const isTimeout = fact.type === "follows" && fact.leader === undefined && term === undefined;
  return isTimeout ? 2 : Number.NaN;
}

/** It says whether its writer runs, leads or has a leader. */
export function tellsState(fact: LogFact): boolean {
  return ["role", "follows", "started"].includes(fact.type) || isStop(fact);
}

/** The member may have written `second` first, and would then be in another state. */
function mayChangeState(first: LogFact, second: LogFact): boolean {
  if (!tellsState(first) || !tellsState(second)) return false;
  if (isStop(first) || isStop(second)) return first.type === "started" || second.type === "started";
  if (first.type === "started" || second.type === "started")
    return first.type !== second.type && second.type === "started";
  const terms = (termIn(second) ?? Number.NaN) - (termIn(first) ?? Number.NaN);
  if (terms !== 0 && !Number.isNaN(terms)) return terms < 0;
  const one = rankOf(first);
  const other = rankOf(second);
  // Without terms, a leader that steps down looks like a follower that wins.
  const mayStepDown = first.type === "role" && first.role === "follower" && stepOf(second) === 5;
  return other < one || mayStepDown;
}

/** A member loses its leader, stands for election, and then leads or has a leader. */
function rankOf(fact: LogFact): number {
  if (fact.type === "follows" && fact.leader !== undefined) return 2;
  return Number(stepOf(fact) === 5);
}

/** The same for any part of the answer, such as a reason that comes after its effect. */
function mayChangeAnswer(first: LogFact, second: LogFact): boolean {
  if (mayChangeState(first, second)) return true;
  if ("other" in first && "other" in second && first.other !== undefined)
    return (
      first.other === second.other && (first.type === "trouble") !== (second.type === "trouble")
    );
  const isReason = second.type === "trouble" && second.other === undefined && !isStop(second);
  return first.type === "role" && isReason;
}

/** What is kept of each host. */
interface LastChange {
  /** The last line that told of a change, and all facts with its time. */
  text: string;
  at: number;
  tied: readonly OwnedFact[];
  /** When its state last changed, and when that last depended on the order of a tie. */
  stateAt: number;
  doubtAt: number;
}

/** The order of two lines with the same time matters if both tell of a change. */
export class TiedChanges {
  count = 0;
  /** The other order of some tie could give another answer. */
  isOpen = false;
  readonly #last = new Map<string | undefined, LastChange>();

  /** Some member's last change of state is among them. */
  get decideState(): boolean {
    return [...this.#last.values()].some(({ doubtAt, stateAt }) => doubtAt >= stateAt);
  }

  /** `isTurned`: the lines come from the end of their file. */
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
    // A counter after the time keeps the order.
    const isTie = last.at === time.at && digitStep(last.text, text) === undefined;
    const tied = last.at === time.at ? last.tied : [];
    if (isTie && last.text !== text) {
      this.count += 1;
      for (const { fact, member, group } of found.facts)
        for (const first of tied.filter((each) => each.member === member && each.group === group)) {
          this.isOpen ||= mayChangeAnswer(first.fact, fact);
          // Newest first, the ties may yet be taken in the order of the file.
          const isOpen = isTurned && mayChangeState(fact, first.fact);
          if (isOpen || mayChangeState(first.fact, fact))
            last.doubtAt = Math.max(last.doubtAt, time.at);
        }
    }
    if (found.facts.some(({ fact }) => tellsState(fact)))
      last.stateAt = Math.max(last.stateAt, time.at);
    last.tied = tied.length < TIED_FACTS ? [...tied, ...found.facts] : tied;
    last.at = time.at;
    last.text = text;
  }
}
