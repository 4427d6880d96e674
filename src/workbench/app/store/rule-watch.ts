/**
 * Finds broken rules of Raft in what a session receives. The checker is loaded only when a message
 * first mentions a term, because most exporters never do.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Violation } from "#workbench/core/history/detect/violation.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import type { MessageListener } from "./inbox.ts";
import type { TestFault } from "./session.ts";

export interface RuleChecker {
  readonly rules: { reset(): void; onCut(): void } | undefined;
  add(message: Message, at: Instant): void;
}

/**
 * Loads the checker, which appends broken rules to `found` and a test's injected faults to
 * `faults`. Without `found` it checks no rules.
 */
export type LoadRuleChecker = (
  found: Violation[] | undefined,
  faults: TestFault[],
) => Promise<RuleChecker>;

/** If the checker can't be loaded, reports that, and gives one that checks nothing. */
export function reportingFailure(
  load: LoadRuleChecker,
  onFailure: (error: unknown) => void,
): LoadRuleChecker {
  return (found, faults) =>
    load(found, faults).catch((error: unknown) => {
      onFailure(error);
      return { rules: undefined, add() {} };
    });
}

interface Received {
  readonly message: Message;
  readonly at: Instant;
}

type Waiting = Received | "gap";

/**
 * The most messages that wait. While the checker loads, more are dropped, which causes no false
 * alarm. While it is postponed, the oldest is checked for each that comes.
 */
const WAITING_LIMIT = 100_000;

export class RuleWatch implements MessageListener {
  /** The broken rules found so far, oldest first. */
  readonly found: Violation[] = [];
  readonly testFaults: TestFault[] = [];
  #rules: RuleChecker | undefined;
  /** The messages and gaps that wait for the checker. It is defined only while that is loading. */
  #waiting: Waiting[] | undefined;
  /** The last `state` before the checker was needed, from which it will learn the nodes' names. */
  #lastState: Received | undefined;
  /** What the checker has yet to read, while it is postponed. `older` is in reverse order. */
  #postponed: { older: Waiting[]; readonly newer: Waiting[] } | undefined;
  readonly #loadChecker: LoadRuleChecker;
  readonly #isChecked: boolean | undefined;

  /** `isChecked` says that the source's reader checks the rules, so they aren't checked twice. */
  constructor(loadChecker: LoadRuleChecker, isChecked?: boolean) {
    this.#loadChecker = loadChecker;
    this.#isChecked = isChecked;
  }

  onMessage(message: Message, at: Instant): void {
    if (this.#rules !== undefined) {
      this.#pass({ message, at });
    } else if (this.#waiting !== undefined) {
      if (this.#waiting.length < WAITING_LIMIT) this.#waiting.push({ message, at });
    } else if (saysTerm(message)) {
      void this.#load({ message, at });
    } else if (message.type === "state") {
      this.#lastState = { message, at };
    }
  }

  /** Resets the checker, because the cluster may have changed while messages were missed. */
  onGap(): void {
    if (this.#rules !== undefined) this.#pass("gap");
    if (this.#waiting === undefined) return;
    this.#waiting = withoutOpeningPast(this.#waiting);
    if (this.#waiting.length > 0) this.#waiting.push("gap");
  }

  /** Forgets the broken rules after this instant, which the source has discarded. */
  onCut(at: Instant): void {
    while (this.isPostponed) this.checkNext();
    const kept = this.found.findLastIndex((violation) => violation.at <= at) + 1;
    this.found.length = kept;
    this.#rules?.rules?.onCut();
    this.#waiting = this.#waiting?.filter((each) => each === "gap" || each.at <= at);
    this.onGap();
  }

  get isPostponed(): boolean {
    return this.#postponed !== undefined;
  }

  /** Keeps all that comes for `checkNext`. The checker gets the same messages, only later. */
  postpone(): void {
    this.#postponed ??= { older: [], newer: [] };
  }

  /** Checks the oldest postponed message. If there is none, checking is no longer postponed. */
  checkNext(): void {
    const queue = this.#postponed;
    if (queue?.older.length === 0) queue.older = queue.newer.splice(0).toReversed();

    const each = queue?.older.pop();
    if (each === undefined) {
      this.#postponed = undefined;
    } else {
      this.#check(each);
    }
  }

  #pass(each: Waiting): void {
    const queue = this.#postponed;
    if (queue === undefined) return this.#check(each);

    queue.newer.push(each);
    if (queue.older.length + queue.newer.length > WAITING_LIMIT) this.checkNext();
  }

  #check(each: Waiting): void {
    if (each === "gap") {
      this.#rules?.rules?.reset();
    } else {
      this.#rules?.add(each.message, each.at);
    }
  }

  async #load(first: Received): Promise<void> {
    this.#waiting = this.#lastState === undefined ? [first] : [this.#lastState, first];
    this.#rules = await this.#loadChecker(
      this.#isChecked ? undefined : this.found,
      this.testFaults,
    );
    const waiting = this.#waiting;
    this.#waiting = undefined;
    for (const each of waiting) this.#pass(each);
  }
}

/** The past with which an exporter begins lacks most messages, so checking starts at its present. */
function withoutOpeningPast(waiting: Waiting[]): Waiting[] {
  if (isAbridged(waiting[0]) !== true) return waiting;
  const present = waiting.findIndex((each) => isAbridged(each) === false);
  return present < 0 ? [] : waiting.slice(present);
}

/** Undefined for anything but a `state`. */
function isAbridged(each: Waiting | undefined): boolean | undefined {
  if (each === undefined || each === "gap" || each.message.type !== "state") return undefined;
  return each.message.origin?.abridged === true;
}

function saysTerm(message: Message): boolean {
  if (message.type === "event") return message.payload !== undefined;
  const nodes = message.type === "state" ? message.nodes : [message.node];
  return nodes.some(({ raft }) => raft?.term !== undefined);
}
