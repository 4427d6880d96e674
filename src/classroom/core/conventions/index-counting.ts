/** Infers where a program's log indexes count from, as the shift that makes them count from 1. */
import type { LogPosition, RaftFields, Shift } from "#viewer/core/protocol/index.ts";

const KEPT_LIMIT = 100;

/** Infers where `prevLogIndex` counts from. The other index fields are measured against it. */
export class AppendCounting {
  shift: Shift = 0;
  /**
   * How sure `shift` is. It is `ambiguous` once an entry's index has fitted counting from both 0
   * and 1, and `final` once a request has decided it.
   */
  #certainty: "tentative" | "ambiguous" | "final" = "tentative";
  /** The `prevLogIndex` with which the log's first entry was sent. */
  #start: number | undefined;
  /** How many entries the requests from the log's start carried, by term and follower. */
  readonly #lengths = new Map<string, Set<number>>();

  /**
   * Learns from an append-entries. A `prevLogIndex` of -1 alone proves nothing: it may mean "none",
   * or precede a dummy entry of term 0.
   */
  learn(follower: string, fields: RaftFields): void {
    const index = fields.number("prevLogIndex");
    const term = fields.number("prevLogTerm");
    const isUnreadable = fields.isUnreadable("prevLogIndex") || fields.isUnreadable("prevLogTerm");

    // Give up at an unreadable index, unless it is in a heartbeat and the log's start is known.
    if (isUnreadable && (this.#start === undefined || fields.entryTerms?.length !== 0)) {
      this.#decide(undefined);
    }

    if (this.#certainty === "final" || index === undefined || term === undefined) return;
    const terms = fields.entryTerms ?? [];
    const link = `${fields.term} ${follower}`;
    if (index >= 0 && term > 0) {
      this.#onEntry(index, fields.entryTerms?.length !== 0, link);
    } else if (index > 0 || index < -1) {
      return;
    } else if (terms.length > 0) {
      this.#onStart((terms[0] ?? 0) > 0 ? index : 0, terms.length, link);
    } else if (index === -1 && this.#start === undefined) {
      this.shift = undefined;
    }
  }

  #onStart(start: number, length: number, link: string): void {
    if (this.#start === undefined && (start === 0 || this.#certainty === "tentative")) {
      this.shift = 0 - start;
    }
    this.#start ??= start;
    const lengths = this.#lengths.get(link) ?? new Set();
    if (this.#lengths.size + lengths.size < KEPT_LIMIT) {
      this.#lengths.set(link, lengths.add(length));
    }
  }

  /** Learns from a request whose `prevLogIndex` names a real entry. */
  #onEntry(index: number, hasEntries: boolean, link: string): void {
    if (this.#start === 0) {
      // Index 0 can't mean both "no entry" and a real one, so the shift is unknown then. Heartbeats
      // are excused, because many programs fill them in carelessly.
      if (index > 0 || hasEntries) this.#decide(index > 0 ? 0 : undefined);
    } else if (this.shift !== 0) {
      const lengths = this.#lengths.get(link) ?? new Set();
      this.#lengths.delete(link);
      const isEntryZero = index === 0 && (this.#start === -1 || hasEntries);
      if (isEntryZero || (lengths.has(index + 1) && !lengths.has(index))) {
        this.#decide(1);
      } else {
        this.shift = undefined;
        this.#certainty = "ambiguous";
      }
    }
  }

  #decide(shift: Shift): void {
    this.shift = shift;
    this.#certainty = "final";
  }
}

/** Infers where `lastLogIndex` counts from, in vote requests or in states. */
export class EndCounting {
  isShown = false;
  /** The shift that is suggested by the index which the program gives an empty log. */
  byEmptyLog: Shift;
  /** A log has ended at index 0 with a real term, so the program has an entry 0. */
  hasEntryZero = false;
  /** Where each node's log ended when it was last a candidate. */
  readonly #claims = new Map<string, LogPosition & { readonly inTerm: number }>();
  /** An entry's index in append-entries, minus the same entry's index as `lastLogIndex`. */
  #distance: number | undefined;
  #isFinal = false;

  get isMeasured(): boolean {
    return this.#distance !== undefined;
  }

  /**
   * Chooses among the `likely` shifts by the measured distance. Undefined if the choice is unclear.
   */
  shiftAmong(likely: readonly Shift[], ofAppends: Shift): Shift {
    if (this.#distance === undefined || ofAppends === undefined) {
      return likely.every((each) => each === likely[0]) ? likely[0] : undefined;
    }
    const measured = ofAppends + this.#distance;
    return likely.includes(measured) ? measured : undefined;
  }

  /**
   * Learns from the end of a node's log. `inTerm` is its term as candidate or leader, or else 0.
   */
  learn(node: string, inTerm: number, index?: number, term?: number): void {
    if (index === undefined) return;
    const isEmpty = index === -1 || ((term ?? 1) <= 0 && Math.abs(index) <= 1);
    if (isEmpty) this.byEmptyLog ??= 0 - index;
    if (term === undefined) return;

    this.isShown = true;
    if (isEmpty || term <= 0) return;

    this.hasEntryZero ||= index === 0;
    if (this.#isFinal || term >= inTerm) return;

    if (this.#claims.size >= KEPT_LIMIT) this.#claims.clear();
    this.#claims.set(node, { index, term, inTerm });
  }

  /**
   * Measures `#distance` from a leader's append-entries. The leader's own entries begin right after
   * the entry with which its log ended as a candidate.
   */
  measure(leader: string, fields: RaftFields): void {
    const claim = this.#claims.get(leader);
    if (this.#isFinal || claim === undefined || claim.inTerm !== fields.term) return;

    const terms = [fields.number("prevLogTerm"), ...(fields.entryTerms ?? [])];
    const before = fields.number("prevLogIndex");
    const place = terms.lastIndexOf(claim.term);
    if (before === undefined || place === -1) return;

    const distance = before + place - claim.index;
    // Ignore a distance that is too large to come from a different way of counting.
    if (Math.abs(distance) > (this.byEmptyLog === -1 ? 2 : 1)) return;

    this.#isFinal = terms[place + 1] === claim.inTerm;
    // Keep the largest distance: a request to a lagging follower may end before that entry.
    this.#distance = Math.max(distance, this.#distance ?? distance);
  }
}

/**
 * What to add to a commit index so that the first entry is 1. `first` is the first value that was
 * reported, and `ofLog` is what must be added to the log's indexes.
 *
 * A commit index should start at -1 if, and only if, the log counts from 0. Otherwise the result is
 * undefined. For example, 0 in such a log may mean “entry 0 is committed” or “no entries are”.
 */
export function commitShift(first: number | undefined, ofLog: Shift): Shift {
  if (first === undefined) return 0;
  if (ofLog === undefined || (ofLog === 1) !== (first === -1)) return undefined;
  return Math.max(0, ofLog);
}
