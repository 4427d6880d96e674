/** Works out where a program's indexes count from. Each field may count in its own way. */
import type { LogPosition, RaftFields, Shift } from "../printed/index.ts";

const KEPT_LIMIT = 100;

/** `prevLogIndex`, by which the other fields are measured. */
export class AppendCounting {
  shift: Shift = 0;
  #isFinal = false;
  /** An entry was named whose number fits both ways. */
  #isInDoubt = false;
  /** The index after which the log's first entry was sent. */
  #start: number | undefined;
  /** By term and follower: how many entries the requests after index -1 had. */
  readonly #lengths = new Map<string, Set<number>>();

  /** -1 alone proves nothing: it may mean “none”, or precede a dummy entry of term 0. */
  learn(follower: string, fields: RaftFields): void {
    const [index, term] = [fields.number("prevLogIndex"), fields.number("prevLogTerm")];
    const isUnreadable = fields.isUnreadable("prevLogIndex") || fields.isUnreadable("prevLogTerm");
    // Once the log's start is known, a careless heartbeat hides nothing.
    if (isUnreadable && (this.#start === undefined || fields.entryTerms?.length !== 0))
      this.#decide(undefined);
    if (this.#isFinal || index === undefined || term === undefined) return;
    const [terms, link] = [fields.entryTerms ?? [], `${fields.term} ${follower}`];
    if (index >= 0 && term > 0) this.#onEntry(index, fields.entryTerms?.length !== 0, link);
    else if (index > 0 || index < -1) return;
    else if (terms.length > 0) this.#onStart((terms[0] ?? 0) > 0 ? index : 0, terms.length, link);
    else if (index === -1 && this.#start === undefined) this.shift = undefined;
  }

  #onStart(start: number, length: number, link: string): void {
    if (this.#start === undefined && (start === 0 || !this.#isInDoubt)) this.shift = 0 - start;
    this.#start ??= start;
    const lengths = this.#lengths.get(link) ?? new Set();
    if (this.#lengths.size + lengths.size < KEPT_LIMIT)
      this.#lengths.set(link, lengths.add(length));
  }

  /** A request goes on after a real entry, and so shows that entry's number. */
  #onEntry(index: number, hasEntries: boolean, link: string): void {
    if (this.#start === 0) {
      // Many programs fill in a heartbeat carelessly. Otherwise 0 has two meanings.
      if (index > 0 || hasEntries) this.#decide(index > 0 ? 0 : undefined);
    } else if (this.shift !== 0) {
      const lengths = this.#lengths.get(link) ?? new Set();
      this.#lengths.delete(link);
      const isEntryZero = index === 0 && (this.#start === -1 || hasEntries);
      if (isEntryZero || (lengths.has(index + 1) && !lengths.has(index))) this.#decide(1);
      else [this.shift, this.#isInDoubt] = [undefined, true];
    }
  }

  #decide(shift: Shift): void {
    this.shift = shift;
    this.#isFinal = true;
  }
}

/** `lastLogIndex`, in requests for votes or in states. */
export class EndCounting {
  isShown = false;
  /** What the index of an empty log suggests. */
  byEmptyLog: Shift;
  /** Index 0 was named with a real term. */
  hasEntryZero = false;
  /** By node: the end of the log with which it stood last. */
  readonly #claims = new Map<string, LogPosition & { readonly inTerm: number }>();
  /** How much higher a winner's append-entries number that same entry. */
  #distance: number | undefined;
  #isFinal = false;

  get isMeasured(): boolean {
    return this.#distance !== undefined;
  }

  /** `likely`: the shifts for which there is a reason. A measurement chooses among them. */
  shiftAmong(likely: readonly Shift[], ofAppends: Shift): Shift {
    if (this.#distance === undefined || ofAppends === undefined)
      return likely.every((each) => each === likely[0]) ? likely[0] : undefined;
    const measured = ofAppends + this.#distance;
    return likely.includes(measured) ? measured : undefined;
  }

  /** `inTerm`: the term in which the node stands or leads, or else 0. */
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

  /** A leader's own entries begin where its log ended when it stood. */
  measure(leader: string, fields: RaftFields): void {
    const claim = this.#claims.get(leader);
    if (this.#isFinal || claim === undefined || claim.inTerm !== fields.term) return;
    const terms = [fields.number("prevLogTerm"), ...(fields.entryTerms ?? [])];
    const [before, place] = [fields.number("prevLogIndex"), terms.lastIndexOf(claim.term)];
    if (before === undefined || place === -1) return;
    const distance = before + place - claim.index;
    // No way of counting explains more.
    if (Math.abs(distance) > (this.byEmptyLog === -1 ? 2 : 1)) return;
    this.#isFinal = terms[place + 1] === claim.inTerm;
    // A request for a follower that is behind may end earlier.
    this.#distance = Math.max(distance, this.#distance ?? distance);
  }
}

/** In a log that counts from 0, a commit index that starts at 0 may be an index or a count. */
export function commitShift(first: number | undefined, ofLog: Shift): Shift {
  if (first === undefined) return 0;
  if (ofLog === undefined || (ofLog === 1) !== (first === -1)) return undefined;
  return Math.max(0, ofLog);
}
