/** Notices an exporter that may be leaving out the blank state of followers, if that is in doubt. */
import {
  type BlankHabit,
  lacksOnlyState,
  withBlanks,
} from "../../src/core/stream/cluster/index.ts";
import { decode } from "../../src/core/stream/protocol/index.ts";
import type { FieldRemark } from "./field-check.ts";

const REMARK: FieldRemark = {
  found: "`node.state` is missing, so the node keeps its last role.",
  advice: 'For a follower, send "follower" or "". In Go, remove `omitempty`.',
};

export class MissingStates {
  readonly #habit: BlankHabit = { omitsBlanks: undefined };
  #hasRemarked = false;

  /** Returns the remark for the first frame that calls for it. */
  add(wire: string): readonly FieldRemark[] {
    if (this.#hasRemarked) return [];
    this.#hasRemarked = this.#leavesDoubt(wire);
    return this.#hasRemarked ? [REMARK] : [];
  }

  get #isSettled(): boolean {
    return typeof this.#habit.omitsBlanks === "boolean";
  }

  /** Whether the frame has a whole node without a state, which may or may not mean a follower. */
  #leavesDoubt(wire: string): boolean {
    if (this.#isSettled) return false;
    return decode(wire).some((decoded) => {
      if (!decoded.ok) return false;
      const message = withBlanks(this.#habit, decoded.value);
      if (message.type === "event" || this.#isSettled) return false;
      if (message.type === "state") return message.nodes.some(lacksOnlyState);
      return message.action !== "delete" && lacksOnlyState(message.node);
    });
  }
}
