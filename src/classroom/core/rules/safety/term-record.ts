/** The facts that a stream has shown of one term. */
import type { LogPosition } from "#viewer/core/protocol/index.ts";
import { LogTerms } from "./log-terms.ts";
import type { Sent } from "../evidence/rpcs.ts";
import type { MessageEvidence } from "#workbench/core/history/detect/violation.ts";

/** A position in the log of a node, and what showed it. */
export interface KnownPosition extends LogPosition {
  readonly node: string;
  readonly proof: MessageEvidence;
}

interface KnownVote {
  readonly candidate: string;
  readonly proof: MessageEvidence;
}

export class TermRecord {
  readonly term: number;
  leader: { readonly node: string; readonly proof: MessageEvidence } | undefined;
  /**
   * Two nodes have led this term. `leaderLog` then stops growing, since it would mix their logs.
   */
  hasTwoLeaders = false;
  /** The term's candidates, each with the first evidence of its candidacy. */
  readonly candidates = new Map<string, MessageEvidence>();
  /** Where each candidate's log ended when it asked for votes. */
  readonly requests = new Map<string, KnownPosition>();
  /**
   * Each node's vote. A candidate's own is assumed, unless the program's candidates ask themselves.
   */
  readonly votes = new Map<string, KnownVote>();
  /** The nodes that have reported a vote for themselves. */
  readonly ownVotes = new Set<string>();
  /** Reports each node's double vote. It is held back while its own vote may be wrongly assumed. */
  readonly heldBack = new Map<string, () => void>();
  /** Each voter's refusals, by candidate. */
  readonly refusals = new Map<string, Map<string, Sent>>();
  /** The most up-to-date end of each node's log during this term, among entries of older terms. */
  readonly logs = new Map<string, KnownPosition>();
  /** Where each node's log ended when it voted. */
  readonly logsAtVote = new Map<string, KnownPosition>();
  readonly leaderLog = new LogTerms();
  /** The entry before the first one of this term: the same in each log that has both. */
  start: KnownPosition | undefined;
  /** The lowest index at which any log has an entry of this term. */
  firstEntry: KnownPosition | undefined;
  /** The most up-to-date entry that a node committed in this term. */
  committed: KnownPosition | undefined;
  /** The lowest commit index that the leader reported. */
  firstCommit: { readonly index: number; readonly proof: MessageEvidence } | undefined;

  constructor(term: number) {
    this.term = term;
  }
}

const TERMS_LIMIT = 1_000;

/** The records of the newest terms, sorted by term. */
export class TermRecords {
  readonly #records: TermRecord[] = [];

  of(term: number): TermRecord {
    let next = this.#records.length;
    while ((this.#records[next - 1]?.term ?? 0) > term) next -= 1;
    const found = this.#records[next - 1];
    if (found?.term === term) return found;
    const record = new TermRecord(term);
    this.#records.splice(next, 0, record);
    if (this.#records.length > TERMS_LIMIT) this.#records.shift();
    return record;
  }

  /** The records of earlier terms, newest first. */
  *before(term: number): Generator<TermRecord> {
    for (let n = this.#records.length - 1; n >= 0; n -= 1) {
      const record = this.#records[n];
      if (record !== undefined && record.term < term) yield record;
    }
  }

  /** The records of later terms, newest first. */
  *after(term: number): Generator<TermRecord> {
    for (let n = this.#records.length - 1; n >= 0; n -= 1) {
      const record = this.#records[n];
      if (record === undefined || record.term <= term) return;
      yield record;
    }
  }
}
