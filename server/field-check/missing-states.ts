/** Notices an exporter that may be leaving out the blank state of followers, if that is in doubt. */
import { lacksOnlyState, spellsFollower, withBlanks } from "../../src/core/stream/cluster/index.ts";
import { decode } from "../../src/core/stream/protocol/index.ts";

export class MissingStates {
  readonly #habit = { omitsBlanks: false };
  /** An exporter that has named a follower leaves out only what has not changed. */
  #spellsFollowers = false;

  /** Whether the frame has a whole node without a state, which may or may not mean a follower. */
  leavesDoubt(wire: string): boolean {
    if (this.#spellsFollowers) return false;
    return decode(wire).some((decoded) => {
      if (!decoded.ok) return false;
      const message = withBlanks(this.#habit, decoded.value);
      if (message.type === "event" || this.#habit.omitsBlanks) return false;
      if (message.type === "nodechange" && message.action === "delete") return false;
      const nodes = message.type === "state" ? message.nodes : [message.node];
      this.#spellsFollowers ||= nodes.some(spellsFollower);
      return !this.#spellsFollowers && nodes.some(lacksOnlyState);
    });
  }
}
