/**
 * Finds nodes that restart their election timer when they refuse a vote. A node should restart it
 * only when it hears from the leader, grants a vote or starts an election.
 */
import { since } from "#viewer/core/base/index.ts";
import type { NodeReport } from "#viewer/core/protocol/index.ts";
import type { Sent } from "../evidence/rpcs.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";

/** A wait of more than this multiple of the longest timeout shows that the timer was restarted. */
const TOO_LONG = 1.3;
/** The factor by which a correct timer may overrun its timeout. */
const TOLERANCE = 1.1;
const LISTED_STEPS = 5;
/** How many votes must be seen with their requests before the stream counts as complete. */
const COMPLETE_VOTES = 15;
/** The messages that restart a timer. Replies count too, in case their request was not reported. */
const RESTARTING = /^(?:append-entries|heartbeat|install-snapshot|timeout-now)(-reply)?$/;

/** What happened since a leader or a granted vote restarted a node's election timer. */
interface Wait {
  readonly start: MessageEvidence;
  readonly refusals: MessageEvidence[];
}

export class TimerRules {
  readonly #report: OnViolation;
  readonly #waits = new Map<string, Wait>();
  readonly #states = new Map<string, string>();
  #longestTimeout = 0;
  /** The last term in which each candidate asked each voter for its vote. */
  readonly #requested = new Map<string, number>();
  #completeVotes = 0;

  constructor(report: OnViolation) {
    this.#report = report;
  }

  onReport({ uuid, state, raft }: NodeReport, proof: MessageEvidence): void {
    this.#longestTimeout = Math.max(this.#longestTimeout, raft?.electionTimeoutMs ?? 0);
    // Assume that any change besides the term restarted the timer: its cause may be unreported.
    const { term: _term, ...facts } = raft ?? {};
    const now = JSON.stringify([state, facts]);
    if (now !== this.#states.get(uuid)) this.#restart(uuid, proof);
    this.#states.set(uuid, now);
  }

  onEvent(proof: Sent): void {
    const { source, target, details } = proof.message;
    const leaderMessage = RESTARTING.exec(details);
    if (leaderMessage !== null) {
      this.#restart(leaderMessage[1] === undefined ? target : source, proof);
    } else if (details === "request-vote-reply") {
      if (proof.fields.isGranted !== false) {
        this.#restart(source, proof);
        this.#countVote(proof);
      } else {
        this.#waits.get(source)?.refusals.push(proof);
      }
    } else if (details === "request-vote" || details === "pre-vote") {
      this.#requested.set(`${source} ${target}`, proof.fields.term ?? 0);
      this.#checkWait(source, proof);
      this.#restart(source, proof);
    }
  }

  /**
   * Counts a vote whose request was seen. A vote without one turns this rule off, because the
   * stream then lacks messages that may have restarted a timer.
   */
  #countVote({ message: vote, fields }: Sent): void {
    const { term = 0 } = fields;
    const requested = this.#requested.get(`${vote.target} ${vote.source}`) ?? 0;
    this.#completeVotes = requested < term ? Number.NEGATIVE_INFINITY : this.#completeVotes + 1;
  }

  #restart(node: string, proof: MessageEvidence): void {
    this.#waits.set(node, { start: proof, refusals: [] });
  }

  /**
   * Reports a node that started its election too late, if its refusals explain the whole wait: each
   * came within one timeout of the one before.
   */
  #checkWait(node: string, proof: MessageEvidence): void {
    const wait = this.#waits.get(node);
    const limit = this.#longestTimeout;
    if (wait === undefined || wait.refusals.length === 0 || limit === 0) return;
    if (this.#completeVotes < COMPLETE_VOTES) return;

    const waited = since(wait.start.at, proof.at);
    const steps = [wait.start, ...wait.refusals, proof];
    const isDense = steps.every(({ at }, n) => at - (steps[n - 1]?.at ?? at) <= limit * TOLERANCE);
    if (waited <= limit * TOO_LONG || !isDense) return;

    this.#report("restarted-timer", [node], steps.slice(-LISTED_STEPS), (name) => {
      const late = `${name(node)} waited ${Math.round(waited)} ms before it started an election`;
      const timeout = `its timeout is at most ${Math.round(limit)} ms`;
      return `${late}, but ${timeout}: refused votes restarted its timer.`;
    });
  }
}
