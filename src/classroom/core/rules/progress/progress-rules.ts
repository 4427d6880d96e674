/**
 * Finds elections that keep coming although they are won: the winner doesn't lead, it sends
 * nothing, or its followers don't wait for it. One such term proves nothing, so only a series is
 * reported.
 */
import { type Instant, since } from "#viewer/core/base/index.ts";
import { type Sent, hasArrived, isLost } from "../evidence/rpcs.ts";
import type { TermRecords } from "../safety/term-record.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";

/** How many elections must be won, with no leader's message in between, to be reported. */
const IDLE_WINS = 10;
/** How many needless elections must begin within `NEEDLESS_TERMS` terms to be reported. */
const NEEDLESS_ELECTIONS = 5;
const NEEDLESS_TERMS = 10;
const LISTED = 3;

/** The messages of a leader to one follower, within a term. */
interface Heartbeats {
  readonly term: number;
  readonly firstAt: Instant;
  last: MessageEvidence;
  sent: number;
  answered: number;
  reply?: MessageEvidence;
}

export class ProgressRules {
  readonly #report: OnViolation;
  readonly #terms: TermRecords;
  readonly #nodes: ReadonlySet<string>;
  /** The heartbeats that were sent to each follower. */
  readonly #heartbeats = new Map<string, Heartbeats>();
  /** The deciding vote of each term that was won since the last message from any leader. */
  readonly #wins = new Map<number, MessageEvidence>();
  #needlessTerms: readonly number[] = [];

  constructor(report: OnViolation, terms: TermRecords, nodes: ReadonlySet<string>) {
    this.#report = report;
    this.#terms = terms;
    this.#nodes = nodes;
  }

  onEvent(proof: Sent): void {
    const { message, fields } = proof;
    const { term } = fields;
    const { source, target, details } = message;
    if (details === "append-entries" || details === "heartbeat") {
      if (this.#wins.size > 0) this.#wins.clear();
      if (term !== undefined) this.#onHeartbeat(target, term, proof);
    } else if (details === "append-entries-reply" || details === "heartbeat-reply") {
      const heartbeats = this.#heartbeats.get(source);
      if (heartbeats === undefined || heartbeats.term !== term) return;
      heartbeats.answered += 1;
      heartbeats.reply = proof;
    } else if (details === "timeout-now") {
      this.#heartbeats.delete(target);
    } else if (details === "request-vote" && term !== undefined) {
      this.#checkWins(term);
      this.#checkElection(source, term, proof);
    } else if (details === "request-vote-reply" && term !== undefined) {
      if (isLost(message)) {
        this.#wins.clear();
      } else if (fields.isGranted === true) {
        this.#onVote(target, term, proof);
      }
    }
  }

  #onHeartbeat(follower: string, term: number, last: MessageEvidence): void {
    const known = this.#heartbeats.get(follower);
    if (known === undefined || known.term < term) {
      this.#heartbeats.set(follower, { term, firstAt: last.at, last, sent: 1, answered: 0 });
    } else if (known.term === term) {
      known.sent += 1;
      known.last = last;
    }
  }

  #onVote(candidate: string, term: number, proof: MessageEvidence): void {
    const votes = [...this.#terms.of(term).votes.values()];
    const count = votes.filter(
      (vote) => vote.candidate === candidate && hasArrived(vote.proof),
    ).length;
    if (count * 2 > this.#nodes.size && !this.#wins.has(term)) this.#wins.set(term, proof);
  }

  /** When an election begins in `term`, reports a series of earlier winners that sent nothing. */
  #checkWins(term: number): void {
    if (this.#wins.size < IDLE_WINS || this.#wins.has(term)) return;
    const wins = [...this.#wins];
    this.#wins.clear();
    const leaders = wins.flatMap(([each]) => this.#terms.of(each).leader?.proof ?? []);
    const won = `${wins.length} elections before term ${term}`;
    if (leaders.length === 0) {
      const votes = wins.slice(-LISTED).map(([, vote]) => vote);
      this.#report("unused-majority", this.#allNodes(), votes, () => {
        return `A majority voted for one candidate in each of ${won}, but none was seen to lead.`;
      });
      return;
    }

    this.#report("silent-leader", this.#allNodes(), leaders.slice(-LISTED), () => {
      return `The winners of ${won} sent no heartbeat, or did not report it.`;
    });
  }

  /**
   * Counts an election as needless if it begins less than one heartbeat interval after the node
   * answered its leader. No election timeout is that short.
   */
  #checkElection(node: string, term: number, proof: MessageEvidence): void {
    const heartbeats = this.#heartbeats.get(node);
    if (heartbeats?.reply === undefined || heartbeats.term !== term - 1) return;

    this.#heartbeats.delete(node);
    const { firstAt, last, sent, answered, reply } = heartbeats;

    // If several heartbeats are unanswered, the reply may be an old one that was reported late.
    if (sent < 3 || answered < sent - 1) return;
    const interval = since(firstAt, last.at) / (sent - 1);
    const waited = since(reply.at, proof.at);
    if (waited >= interval || since(last.at, proof.at) >= interval) return;

    const recent = this.#needlessTerms.filter(
      (each) => each < term && each > term - NEEDLESS_TERMS,
    );
    this.#needlessTerms = [...recent, term];
    if (this.#needlessTerms.length < NEEDLESS_ELECTIONS) return;

    this.#report("needless-elections", this.#allNodes(), [reply, proof], (name) => {
      const early = `${name(node)} started an election ${Math.round(waited)} ms after it answered`;
      const often = `${NEEDLESS_ELECTIONS} recent elections began like this`;
      return `${early} its leader; ${often}. Do heartbeats restart the election timer?`;
    });
  }

  #allNodes(): readonly string[] {
    return [...this.#nodes].slice(0, 100);
  }
}
