/**
 * Judges conflicting entries in a system whose followers store entries under their own term. There
 * a conflict breaks a rule only if the entries' ids differ. All other conflicts together get one
 * note.
 */
import type { OnViolation } from "#workbench/core/history/detect/violation.ts";
import type { EventMessage } from "#viewer/core/protocol/index.ts";
import { EntryIds } from "#workbench/core/stream/replicated-log/index.ts";
import type { KnownPosition } from "./term-record.ts";
import { logPositionText } from "./vote-rules.ts";

/** Called with two entries whose terms conflict. `accuse` reports the rule that this breaks. */
export type OnConflict = (one: KnownPosition, other: KnownPosition, accuse: () => void) => void;

interface Conflict {
  readonly one: KnownPosition;
  readonly other: KnownPosition;
  readonly accuse: () => void;
}

const OPEN_LIMIT = 32;
const HABIT = "A pfsd follower stores entries under its own term";

export class RelabelledEntries {
  readonly ids = new EntryIds();
  /** The conflicts whose ids are not known yet. The leader's next call may bring them. */
  #open: readonly Conflict[] = [];
  #isNoted = false;

  onConflict(conflict: Conflict, note: OnViolation): void {
    if (!this.#settle(conflict, note)) this.#open = [...this.#open, conflict].slice(-OPEN_LIMIT);
  }

  onSent(event: EventMessage, note: OnViolation): void {
    this.ids.onSent(event);
    if (this.#open.length === 0 || event.details !== "append-entries") return;
    const stillOpen: Conflict[] = [];
    for (const conflict of this.#open) if (!this.#settle(conflict, note)) stillOpen.push(conflict);
    this.#open = stillOpen;
  }

  /** At the end of the stream, notes a conflict whose ids never became known. */
  onEnd(note: OnViolation): void {
    const [first] = this.#open;
    if (first !== undefined) {
      this.#note(first, note, `${HABIT}, and no ids show whether these logs differ.`);
    }
  }

  /** Judges a conflict by its entries' ids. Returns false if those are not known yet. */
  #settle(conflict: Conflict, note: OnViolation): boolean {
    const sameness = this.ids.compare(conflict.one, conflict.other);
    if (sameness === "different") {
      conflict.accuse();
    } else if (sameness === "same") {
      const remedy = "the leader sends this one again until the next write";
      this.#note(conflict, note, `By its id it is the same entry. ${HABIT}; ${remedy}.`);
    }
    return sameness !== "unknown";
  }

  #note({ one, other }: Conflict, note: OnViolation, meaning: string): void {
    if (this.#isNoted) return;
    this.#isNoted = true;
    const proof = [one.proof, other.proof].toSorted((a, b) => a.at - b.at);

    note("relabelled-entry", [...new Set([one.node, other.node])], proof, (name) => {
      if (one.node === other.node) {
        return `${name(one.node)} had ${logPositionText(one)}, and ${logPositionText(other)}. ${meaning}`;
      }
      const first = `${name(one.node)} has ${logPositionText(one)}`;
      return `${first}, and ${name(other.node)} ${logPositionText(other)}. ${meaning}`;
    });
  }
}
