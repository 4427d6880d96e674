/**
 * Checks the rules on leaders, votes and logs. Messages may be missing, late or out of order, and
 * nodes may restart. So a missing message never proves a violation, and fields from different
 * messages are never combined into one state of a node.
 */
import type { Conventions } from "../../conventions/index.ts";
import { LEADER_KINDS } from "../../printed/index.ts";
import { type LogPosition, type NodeReport, positionOf } from "#viewer/core/protocol/index.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";
import type { Sent } from "../evidence/rpcs.ts";
import { CommitRules } from "./commit-rules.ts";
import { LogRules } from "./log-rules.ts";
import type { MajorityRules } from "./majority-rules.ts";
import { contradictionIn } from "./message-rules.ts";
import type { OnConflict } from "./relabelled-entries.ts";
import { type TermRecord, TermRecords } from "./term-record.ts";
import { VoteRules } from "./vote-rules.ts";

export class SafetyRules {
  readonly terms = new TermRecords();
  readonly #report: OnViolation;
  readonly #votes: VoteRules;
  readonly #logs: LogRules;
  readonly #commits: CommitRules;
  readonly #majorities: MajorityRules | undefined;

  /** `isInOrder`: the reports of different nodes come in the order in which they were true. */
  constructor(
    report: OnViolation,
    conventions: Conventions,
    isInOrder: boolean,
    onConflict: OnConflict,
    majorities?: MajorityRules,
  ) {
    this.#majorities = majorities;
    this.#report = report;
    this.#votes = new VoteRules(report, conventions);
    this.#logs = new LogRules(report, this.terms, onConflict);
    this.#commits = new CommitRules(report, this.terms, isInOrder, onConflict);
  }

  onReport(
    { uuid: node, state, raft = {} }: NodeReport,
    isLeader: boolean,
    proof: MessageEvidence,
  ): void {
    const { term = 0, commitIndex = 0 } = raft;
    const record = this.terms.of(term);
    this.#votes.onReport(record, node, raft.votedFor ?? "");
    const lastLog = positionOf(raft.lastLogIndex, raft.lastLogTerm);
    if (lastLog === undefined || lastLog.term > term) return;

    const log = { ...lastLog, node, proof };
    // Skip a candidate's log: it may come from a stopped instance, which keeps starting elections.
    if (state !== "candidate") this.#votes.onLog(record, log, raft.votedFor ?? "");
    this.#logs.onEntry(log);
    this.#commits.onReport({ node, commitIndex, lastLog, proof });
    if (isLeader && record.hasTwoLeaders) return;

    if (isLeader) {
      if (lastLog.term < term) this.#onCandidate(record, node, log, proof);
      this.#logs.onLeaderLog(record, node, [log], proof);
      const report = { node, commitIndex, lastLog, proof };
      this.#commits.onLeader(record, report);
      // Don't take a missing commit index for 0, or the first real one would seem to have grown.
      if (raft.commitIndex !== undefined) this.#commits.onLeaderCommit(record, report);
      this.#onLeaderCommit(record, node, commitIndex, proof);
    } else if (commitIndex > 0 && commitIndex === lastLog.index) {
      this.#logs.onCommit(record, log);
    }
  }

  /**
   * Checks a request. `isLate` means that the sender is already in a newer term. The request's log
   * fields may then be from that term, so they are ignored.
   */
  onRequest(sent: Sent, isLate: boolean): void {
    const { source, details } = sent.message;
    const { term, lastLog, corners, leaderCommit } = sent.fields;
    if (term === undefined) return;

    const record = this.terms.of(term);
    const hasLog = !isLate && contradictionIn(sent) === undefined;
    if (details === "request-vote") {
      const log = hasLog && (lastLog?.term ?? term) < term ? lastLog : undefined;
      this.#onCandidate(record, source, log, sent);
    } else if (LEADER_KINDS.has(details)) {
      if (record.leader === undefined) this.#checkElected(record, sent);
      this.onLeader(term, source, sent);
      if (!hasLog || record.hasTwoLeaders) return;
      this.#logs.onLeaderLog(record, source, corners, sent);
      this.#onLeaderCommit(record, source, leaderCommit, sent);
      this.#commits.checkMade(record, sent.at);
    }
  }

  onVote(term: number, reply: Sent, isGranted: boolean): void {
    const { source, target } = reply.message;
    this.#votes.onReply(this.terms.of(term), source, target, isGranted, reply);
  }

  onLeader(term: number, node: string, proof: MessageEvidence): void {
    const record = this.terms.of(term);
    const { leader, requests } = record;
    if (leader?.node === node) return;

    // Count the votes first, so that too few votes are reported before the two leaders they cause.
    this.#majorities?.onLeader(term, node, proof);
    record.leader = { node, proof };

    if (leader === undefined) {
      const request = requests.get(node);
      if (request !== undefined) this.#logs.onStart(record, request);
      this.#logs.onLeader(record);
      this.#votes.onLeader(record);
      return;
    }

    record.hasTwoLeaders = true;
    const idle = [leader.node, node].filter((each) => !record.candidates.has(each));
    const unelected = idle.length === 1 && "type" in proof.message ? idle[0] : undefined;

    this.#report("two-leaders", [leader.node, node], [leader.proof, proof], (name) => {
      const who = unelected === undefined ? "" : ` ${name(unelected)} was not seen to stand in it.`;
      return `${name(leader.node)} and ${name(node)} both lead in term ${term}.${who}`;
    });
  }

  /**
   * Reports a leader that never asked for votes. This needs numbered calls and instances, because
   * only such recordings are known to show every request.
   */
  #checkElected({ term, candidates }: TermRecord, sent: Sent): void {
    const { source, payload } = sent.message;
    const isTapped = sent.fields.call !== undefined && payload?.["instance"] != null;
    if (!isTapped || candidates.has(source)) return;
    if (![...this.terms.before(term)].some((each) => each.candidates.size > 0)) return;
    this.#report("unelected-leader", [source], [sent], (name) => {
      return `${name(source)} acts as leader of term ${term}, but was not seen to stand in it.`;
    });
  }

  #onCandidate(
    record: TermRecord,
    node: string,
    log: LogPosition | undefined,
    proof: MessageEvidence,
  ): void {
    this.#votes.onRequest(record, node, log, proof);
    if (log === undefined) return;
    const known = { ...log, node, proof };
    this.#logs.onEntry(known);
    if (record.leader?.node !== node) return;
    this.#logs.onStart(record, known);
    this.#logs.onLeader(record);
  }

  #onLeaderCommit(record: TermRecord, node: string, index: number, proof: MessageEvidence): void {
    const term = record.leaderLog.termAt(index);
    if (term !== undefined) this.#logs.onCommit(record, { index, term, node, proof });
  }
}
