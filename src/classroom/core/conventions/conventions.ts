/**
 * Learns from a program's lines the choices that the Raft paper leaves open, such as where indexes
 * count from. The rules and the picture read every index through this class, which shifts it to
 * count from 1, or drops it if the shift is unknown.
 */
import { type TestMark, testMarkOf } from "../printed/index.ts";
import {
  type EventMessage,
  type LogPosition,
  type Message,
  type MessageShifts,
  type NodeReport,
  RaftFields,
  type Shift,
  isReply,
} from "../../../core/stream/protocol/index.ts";

const STATE_INDEXES = ["lastLogIndex", "commitIndex", "lastApplied"] as const;

export class Conventions {
  /** Candidates send their vote request to themselves too, so a candidacy is not yet a vote. */
  asksItself = false;
  /** Replies carry outdated terms: they are filled in before the node adopts the request's term. */
  hasLaggingTerms = false;
  /**
   * Entries can't be read, because they are printed as bytes, as a count or without their terms.
   */
  hasUnreadEntries = false;
  /** Some message had an `entries` field. Until then, a missing field doesn't mean "no entries". */
  showsEntries = false;
  inMessages: MessageShifts = {
    prevLogIndex: 0,
    lastLogIndex: 0,
    leaderCommit: 0,
    lastIncludedIndex: 0,
  };
  inStates: Readonly<Record<(typeof STATE_INDEXES)[number], Shift>> = {
    lastLogIndex: 0,
    commitIndex: 0,
    lastApplied: 0,
  };
  #appliedShift = 0;
  #hasUnreadVotes = false;
  #hasUnreadCommits = false;
  readonly #appends = new AppendCounting();
  readonly #votes = new EndCounting();
  readonly #states = new EndCounting();
  /** The first value seen for each of these fields, which hints at where it counts from. */
  readonly #first: Partial<
    Record<"leaderCommit" | "commitIndex" | "lastApplied" | "applied", number | undefined>
  > = {};
  #settled = this.#settle();

  /** Whether the indexes in vote requests have been compared with those in append-entries. */
  get areVotesMeasured(): boolean {
    return this.#votes.isMeasured;
  }

  /** Whether nodes report where their logs end, with indexes whose shift is known. */
  get hasStateLogs(): boolean {
    return this.#states.isShown && this.inStates.lastLogIndex !== undefined;
  }

  get hasStateCommits(): boolean {
    const isShown = this.#first.commitIndex !== undefined;
    return this.hasStateLogs && isShown && this.inStates.commitIndex !== undefined;
  }

  /** Whether any index is shown with another number than the program printed. */
  get isRenumbered(): boolean {
    return [this.inMessages, this.inStates].some((shifts) => Object.values(shifts).some(Boolean));
  }

  /** Learns from a message. Returns true if that changes how the stream is read, which is rare. */
  learn(message: Message): boolean {
    if (message.type === "event") this.#learnEvent(message);
    else if (message.type === "nodechange") this.#learnState(message.node);
    else for (const node of message.nodes) this.#learnState(node);
    const before = this.#settled;
    this.#settled = this.#settle();
    return this.#settled.some((each, n) => each !== before[n]);
  }

  fieldsOf(event: EventMessage): RaftFields {
    return new RaftFields(event, this.inMessages);
  }

  stateOf(node: NodeReport): NodeReport {
    if (node.raft === undefined || STATE_INDEXES.every((name) => this.inStates[name] === 0))
      return node;
    const { lastLogIndex: _last, commitIndex: _commit, lastApplied: _applied, ...raft } = node.raft;
    for (const name of STATE_INDEXES) {
      const index = node.raft[name];
      const shift = this.inStates[name];
      if (index !== undefined && shift !== undefined)
        Object.assign(raft, { [name]: index + shift });
    }
    return { ...node, raft };
  }

  markOf(message: Message): TestMark | undefined {
    const mark = testMarkOf(message);
    return mark?.type === "applied" ? { ...mark, index: mark.index + this.#appliedShift } : mark;
  }

  #learnState({ uuid, state, raft = {} }: NodeReport): void {
    const inTerm = state === "candidate" || state === "leader" ? (raft.term ?? 0) : 0;
    this.#states.learn(uuid, inTerm, raft.lastLogIndex, raft.lastLogTerm);
    this.#first.commitIndex ??= raft.commitIndex;
    this.#first.lastApplied ??= raft.lastApplied;
  }

  #learnEvent(event: EventMessage): void {
    const { source, target, details } = event;
    const mark = testMarkOf(event);
    if (mark?.type === "applied" && !mark.isSnapshot) this.#first.applied ??= mark.index;
    if (source === "" || event.payload === undefined) return;
    const fields = new RaftFields(event);
    if (isReply(details)) {
      // A positive reply in term 0 has an outdated term, except for a pre-vote, which changes none.
      if (details !== "pre-vote-reply")
        this.hasLaggingTerms ||= fields.number("term") === 0 && fields.isGranted === true;
    } else if (details === "request-vote") {
      this.asksItself ||= source === target;
      const index = fields.number("lastLogIndex");
      const term = fields.number("lastLogTerm");
      this.#hasUnreadVotes ||= fields.isUnreadable("lastLogIndex");
      this.#votes.learn(source, fields.term ?? 0, index, term);
    } else if (details === "append-entries" || details === "heartbeat") {
      this.showsEntries ||= fields.has("entries");
      this.hasUnreadEntries ||= fields.entryTerms === undefined;
      this.#first.leaderCommit ??= fields.number("leaderCommit");
      this.#hasUnreadCommits ||= fields.isUnreadable("leaderCommit");
      this.#appends.learn(target, fields);
      this.#votes.measure(source, fields);
      this.#states.measure(source, fields);
    }
  }

  /**
   * Works out all shifts. Returns every value that readers depend on, so that a change is noticed.
   */
  #settle(): readonly unknown[] {
    const first = this.#first;
    const appends = this.#appends.shift;
    const votes = this.#hasUnreadVotes
      ? undefined
      : this.#votes.shiftAmong([this.#votes.byEmptyLog ?? appends, appends], appends);
    const states = this.#states.shiftAmong(this.#likelyInStates(appends), appends);
    const leaderCommit = this.#hasUnreadCommits
      ? undefined
      : commitShift(first.leaderCommit, appends);
    const commitIndex = commitShift(first.commitIndex, states);
    const lastApplied = commitShift(first.lastApplied, states);
    // A snapshot's index is trusted only if the log counts from 1: the service may count
    // differently.
    const lastIncludedIndex = appends === 0 ? 0 : undefined;
    this.inMessages = {
      prevLogIndex: appends,
      lastLogIndex: votes,
      leaderCommit,
      lastIncludedIndex,
    };
    this.inStates = { lastLogIndex: states, commitIndex, lastApplied };
    this.#appliedShift = first.applied === 0 && (appends === 1 || states === 1) ? 1 : 0;
    return [
      appends,
      votes,
      states,
      leaderCommit,
      commitIndex,
      lastApplied,
      this.#appliedShift,
      this.asksItself,
      this.hasLaggingTerms,
      this.hasUnreadEntries,
      this.showsEntries,
      this.areVotesMeasured,
      this.hasStateLogs,
      this.hasStateCommits,
    ];
  }

  /**
   * The plausible shifts of `lastLogIndex` in the nodes' reports. It may be 0 even if messages are
   * shifted, because Raftglass asks programs to report an empty log as 0.
   */
  #likelyInStates(appends: Shift): readonly Shift[] {
    const { byEmptyLog, hasEntryZero, isShown } = this.#states;
    if (hasEntryZero && (appends === 1 || byEmptyLog === 1))
      return byEmptyLog === 0 ? [undefined] : [1];
    if (byEmptyLog === undefined && !isShown) return [this.#first.commitIndex === -1 ? appends : 0];
    return byEmptyLog === 0 ? [0] : [byEmptyLog ?? 0, appends];
  }
}

const KEPT_LIMIT = 100;

/** Infers where `prevLogIndex` counts from. The other index fields are measured against it. */
class AppendCounting {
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
    if (isUnreadable && (this.#start === undefined || fields.entryTerms?.length !== 0))
      this.#decide(undefined);
    if (this.#certainty === "final" || index === undefined || term === undefined) return;
    const terms = fields.entryTerms ?? [];
    const link = `${fields.term} ${follower}`;
    if (index >= 0 && term > 0) this.#onEntry(index, fields.entryTerms?.length !== 0, link);
    else if (index > 0 || index < -1) return;
    else if (terms.length > 0) this.#onStart((terms[0] ?? 0) > 0 ? index : 0, terms.length, link);
    else if (index === -1 && this.#start === undefined) this.shift = undefined;
  }

  #onStart(start: number, length: number, link: string): void {
    if (this.#start === undefined && (start === 0 || this.#certainty === "tentative"))
      this.shift = 0 - start;
    this.#start ??= start;
    const lengths = this.#lengths.get(link) ?? new Set();
    if (this.#lengths.size + lengths.size < KEPT_LIMIT)
      this.#lengths.set(link, lengths.add(length));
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
      if (isEntryZero || (lengths.has(index + 1) && !lengths.has(index))) this.#decide(1);
      else {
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
class EndCounting {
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
    if (this.#distance === undefined || ofAppends === undefined)
      return likely.every((each) => each === likely[0]) ? likely[0] : undefined;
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
 * The shift of a commit index, from its first value and the log's shift. It is unknown if the two
 * disagree: in a log that counts from 0, a first value of 0 may be an index or a count.
 */
function commitShift(first: number | undefined, ofLog: Shift): Shift {
  if (first === undefined) return 0;
  if (ofLog === undefined || (ofLog === 1) !== (first === -1)) return undefined;
  return Math.max(0, ofLog);
}
