/** Notices an exporter that may be leaving out the blank state of followers, if that is in doubt. */
import {
  type BlankHabit,
  lacksOnlyState,
  withBlanks,
} from "../../src/core/stream/cluster/index.ts";
import { decode } from "../../src/core/stream/protocol/index.ts";

export class MissingStates {
  readonly #habit: BlankHabit = { omitsBlanks: undefined };

  /** Whether the frame has a whole node without a state, which may or may not mean a follower. */
  leavesDoubt(wire: string): boolean {
    if (this.#habit.omitsBlanks !== undefined) return false;
    return decode(wire).some((decoded) => {
      if (!decoded.ok) return false;
      const message = withBlanks(this.#habit, decoded.value);
      if (message.type === "event" || this.#habit.omitsBlanks !== undefined) return false;
      if (message.type === "state") return message.nodes.some(lacksOnlyState);
      return message.action !== "delete" && lacksOnlyState(message.node);
    });
  }
}
