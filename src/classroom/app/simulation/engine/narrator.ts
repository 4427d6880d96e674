/** Collects the sentences about a run's facts, with each cause before its effects. */
import type { FactListener, Microseconds } from "#classroom/core/simulation/index.ts";
import type { TimedExplanation } from "../../simulation-view.ts";
import { narrate } from "./narrate.ts";

export class Narrator {
  readonly explanations: TimedExplanation[] = [];
  /** When a leader last took up a change of members, and how many sentences came before that. */
  #change: { readonly at: Microseconds; readonly place: number } | undefined;

  readonly onFact: FactListener = (fact, world) => {
    let place = this.explanations.length;
    if (fact.type === "stepped" && fact.input.type === "change-members") {
      this.#change = { at: fact.at, place };
    } else if (fact.type === "acted") {
      // An action's fact follows those of its effects, and the hashes of runs rely on that order.
      if (fact.action.type === "remove-node" && this.#change?.at === fact.at) {
        place = this.#change.place;
      }
      this.#change = undefined;
    }

    this.explanations.splice(place, 0, ...narrate(fact, world));
  };
}
