/**
 * Remarks on a node that is sent with its name and address, but without a `state`. That may mean a
 * follower, whose blank state the encoder has left out, or that the exporter has no news of its role.
 *
 * There is no remark once the stream has settled which it is. An exporter that spells out a follower
 * doesn't leave out blanks. One that lists only some nodes with a state, and gives a peer one, does;
 * see `omitted-blanks.ts`.
 */
import { type BlankHabit, lacksOnlyState, withBlanks } from "#viewer/core/cluster/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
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

  /** Whether the frame has a node with a name and an address, whose missing state is ambiguous. */
  #leavesDoubt(wire: string): boolean {
    if (this.#isSettled) return false;

    return decode(wire).some((decoded) => {
      if (!decoded.ok) return false;

      // This also updates `#habit`, so the message itself may settle the question.
      const message = withBlanks(this.#habit, decoded.value);
      if (message.type === "event" || this.#isSettled) return false;

      if (message.type === "state") return message.nodes.some(lacksOnlyState);
      return message.action !== "delete" && lacksOnlyState(message.node);
    });
  }
}
