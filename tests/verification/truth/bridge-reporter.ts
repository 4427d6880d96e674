/** Sends the page what a bridge sends: first a state, then what changes in its facts. */
import {
  type FactsReporter,
  createFactsReporter,
  stateMessageOf,
} from "#server/diagnosis/bridge/bridge-messages.ts";
import type { ClusterFacts } from "#server/diagnosis/bridge/cluster-facts.ts";
import type { Page } from "./page.ts";

export class BridgeReporter {
  readonly #page: Page;
  readonly #kind: string;
  #reporter: FactsReporter | undefined;

  constructor(page: Page, kind: string) {
    this.#page = page;
    this.#kind = kind;
  }

  report(facts: ClusterFacts): void {
    if (this.#reporter === undefined) {
      this.#page.open();
      this.#page.receive(stateMessageOf(facts, { kind: this.#kind }));
      this.#reporter = createFactsReporter(facts);
    } else {
      for (const message of this.#reporter.messagesFor(facts)) this.#page.receive(message);
    }
  }
}
