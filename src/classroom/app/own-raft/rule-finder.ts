/** Finds broken rules, and the times in which a test has cut the network or crashed nodes. */
import { type Instant, displayText, listOf } from "#viewer/core/base/index.ts";
import { RaftRules } from "#classroom/core/rules/index.ts";
import type { Violation } from "#workbench/core/history/detect/violation.ts";
import { testMarkOf } from "#classroom/core/printed/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import type { TestFault } from "#workbench/app/store/session.ts";

const FAULTS_LIMIT = 10_000;
const STOPPED_LIMIT = 1_000;

export class RuleFinder {
  readonly rules: RaftRules | undefined;
  readonly #faults: TestFault[];
  readonly #stopped = new Set<string>();
  #groups: readonly (readonly string[])[] = [];

  /** Appends its results to `found` and `faults`. If `found` is undefined, no rules are checked. */
  constructor(found: Violation[] | undefined, faults: TestFault[]) {
    this.#faults = faults;
    this.rules =
      found &&
      new RaftRules(
        (violation) => {
          // Skip mere notes unless the messages are in order: late or missing reports could explain
          // them.
          if (violation.level === "noted" && !this.rules?.isInOrder) return;
          // Trust only direct reports. Other sources sample terms and roles at different instants,
          // which can look like a violation.
          if (this.rules?.isDirect) found.push(violation);
        },
        () => found.splice(0),
      );
  }

  add(message: Message, at: Instant): void {
    this.rules?.add(message, at);
    const mark = testMarkOf(message);
    if (mark?.type === "network") {
      this.#groups = mark.groups;
    } else if (mark?.type === "start") {
      this.#stopped.delete(mark.node);
    } else if (mark?.type === "stop" && this.#stopped.size < STOPPED_LIMIT) {
      this.#stopped.add(mark.node);
    } else if (message.type === "state" && message.origin === undefined) {
      this.#stopped.clear();
      this.#groups = [];
    } else {
      return;
    }

    const cause = this.#cause();
    if (cause === (this.#faults.at(-1)?.cause ?? "")) return;

    if (this.#faults.push({ at, cause }) > FAULTS_LIMIT) this.#faults.shift();
  }

  #cause(): string {
    const running = this.#groups.filter((group) => group.some((node) => !this.#stopped.has(node)));
    const names = [...this.#stopped].slice(0, 7).map((node) => displayText(node, 20));
    const done = [
      ...(running.length > 1 ? ["cut the network"] : []),
      ...(names.length > 0 ? [`crashed ${listOf(names.toSorted())}`] : []),
    ];
    return done.length === 0 ? "" : `The test has ${done.join(" and ")}.`;
  }
}
