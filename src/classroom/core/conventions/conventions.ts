/**
 * The choices that the Raft paper leaves to a program, as its lines show them. Rules and picture
 * read every index through this: it counts from 1, or is absent if that can't be settled.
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
  /** A candidate sends its request to itself too, so standing is not yet a vote. */
  asksItself = false;
  /** Replies are filled in before the node takes over the request's term. */
  hasLaggingTerms = false;
  /** Entries travel as bytes, as a count or without their terms. */
  hasUnreadEntries = false;
  /** Without that, a missing list does not mean that there are no entries. */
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
  /** The first value of each field. */
  readonly #first: Partial<
    Record<"leaderCommit" | "commitIndex" | "lastApplied" | "applied", number | undefined>
  > = {};
  #settled = this.#settle();

  /** Requests for votes were seen to number an entry as append-entries do, after their shift. */
  get areVotesMeasured(): boolean {
    return this.#votes.isMeasured;
  }

  /** States say where logs end, in a way that is understood. */
  get hasStateLogs(): boolean {
    return this.#states.isShown && this.inStates.lastLogIndex !== undefined;
  }

  get hasStateCommits(): boolean {
    const isShown = this.#first.commitIndex !== undefined;
    return this.hasStateLogs && isShown && this.inStates.commitIndex !== undefined;
  }

  /** Some of the program's indexes differ from those that are shown. */
  get isRenumbered(): boolean {
    return [this.inMessages, this.inStates].some((shifts) => Object.values(shifts).some(Boolean));
  }

  /** True if the message changes how the stream is read. That happens only a few times. */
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
      // A pre-vote changes nobody's term.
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

  /** Draws the conclusions, and lists all that a reader may depend on. */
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
    // A service numbers its snapshots, and may count otherwise than its log.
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

  /** States are written for Raftglass, which asks for an empty log to end at 0. */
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
  #isFinal = false;
  /** An entry was named whose number fits both ways. */
  #isInDoubt = false;
  /** The index after which the log's first entry was sent. */
  #start: number | undefined;
  /** By term and follower: how many entries the requests after index -1 had. */
  readonly #lengths = new Map<string, Set<number>>();

  /** -1 alone proves nothing: it may mean “none”, or precede a dummy entry of term 0. */
  learn(follower: string, fields: RaftFields): void {
    const index = fields.number("prevLogIndex");
    const term = fields.number("prevLogTerm");
    const isUnreadable = fields.isUnreadable("prevLogIndex") || fields.isUnreadable("prevLogTerm");
    // Once the log's start is known, a careless heartbeat hides nothing.
    if (isUnreadable && (this.#start === undefined || fields.entryTerms?.length !== 0))
      this.#decide(undefined);
    if (this.#isFinal || index === undefined || term === undefined) return;
    const terms = fields.entryTerms ?? [];
    const link = `${fields.term} ${follower}`;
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
      else {
        this.shift = undefined;
        this.#isInDoubt = true;
      }
    }
  }

  #decide(shift: Shift): void {
    this.shift = shift;
    this.#isFinal = true;
  }
}

/** Infers where `lastLogIndex` counts from, in vote requests or in states. */
class EndCounting {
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
    const before = fields.number("prevLogIndex");
    const place = terms.lastIndexOf(claim.term);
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
function commitShift(first: number | undefined, ofLog: Shift): Shift {
  if (first === undefined) return 0;
  if (ofLog === undefined || (ofLog === 1) !== (first === -1)) return undefined;
  return Math.max(0, ofLog);
}
