/**
 * Finds the broken rules of Raft that a stream shows. No breach of safety follows from what is
 * absent: messages may be missing, late, or out of order, and nodes may restart. What one message
 * says of a node was true at one instant, so it is never mixed with what another said.
 */
import { type Instant, displayText, instant } from "../../base/index.ts";
import {
  type EventMessage,
  type Message,
  type NodeReport,
  originTraits,
  parseNodeState,
} from "../../stream/protocol/index.ts";
import { CommitRules } from "./commit-rules.ts";
import { ContactRules } from "./contact-rules.ts";
import { ElectionRules } from "./election-rules.ts";
import { LogRules } from "./log-rules.ts";
import { ProgressRules } from "./progress-rules.ts";
import { type LogPosition, RaftFields, positionOf } from "./raft-fields.ts";
import { type TermRecord, TermRecords } from "./term-record.ts";
import { TimerRules } from "./timer-rules.ts";
import { type Evidence, type Report, SECTIONS, type Violation } from "../violations/violation.ts";
import { VoteRules } from "./vote-rules.ts";

export const LEADER_KINDS: ReadonlySet<string> = new Set([
  "heartbeat",
  "append-entries",
  "install-snapshot",
]);
/** Each kind is reported once for the same nodes. */
const REPORTED_LIMIT = 10_000;

interface Rules {
  readonly nodes: Set<string>;
  readonly progress: ProgressRules;
  readonly terms: TermRecords;
  readonly votes: VoteRules;
  readonly logs: LogRules;
  readonly commits: CommitRules;
  readonly elections: ElectionRules;
  readonly timers: TimerRules;
  readonly contacts: ContactRules;
}

export class RaftRules {
  readonly #onViolation: (violation: Violation) => void;
  readonly #names = new Map<string, string>();
  readonly #reported = new Set<string>();
  /** The messages come from the program that runs Raft, and not from an observer. */
  isDirect = true;
  /** There the user starts elections and delays messages at will. */
  #isSimulated = false;
  #rules = this.#createRules();

  constructor(onViolation: (violation: Violation) => void) {
    this.#onViolation = onViolation;
  }

  add(message: Message, at: Instant): void {
    if (message.type === "event") {
      if (!this.isDirect || message.source === "" || message.target === "") return;
      const proof = { at, message };
      this.#onEvent(message, proof);
      this.#rules.progress.onEvent(message, proof);
    } else if (message.type === "nodechange") this.#onNode(message.node, at);
    else if (message.origin?.kind === "Raft program") {
      // It only repeats what the program's lines have said: no node says it now.
      this.isDirect = true;
      for (const { uuid } of message.nodes) this.#rules.nodes.add(uuid);
    } else {
      // Another cluster may begin here, with the same names.
      if (message.partial !== true) this.reset();
      if (message.origin !== undefined) {
        this.isDirect = originTraits(message.origin).isDirect;
        this.#isSimulated = message.origin.kind === "simulation";
      }
      for (const node of message.nodes) this.#onNode(node, at);
    }
  }

  /** Forgets what was shown, because it may have changed unseen. */
  reset(): void {
    this.#reported.clear();
    this.#rules = this.#createRules();
  }

  #createRules(): Rules {
    const terms = new TermRecords();
    const report: Report = (...violation) => this.#report(...violation);
    const reportUnsure: Report = (...violation) => {
      if (!this.#isSimulated) report(...violation);
    };
    const nodes = new Set<string>();
    return {
      nodes,
      progress: new ProgressRules(reportUnsure, terms, nodes),
      terms,
      votes: new VoteRules(report),
      logs: new LogRules(report, terms),
      commits: new CommitRules(report),
      elections: new ElectionRules(report, terms, nodes),
      timers: new TimerRules(report),
      contacts: new ContactRules(report, reportUnsure),
    };
  }

  #onNode(node: NodeReport, at: Instant): void {
    const { uuid, commonName, state, raft = {} } = node;
    if (commonName !== undefined && commonName.trim() !== "") this.#names.set(uuid, commonName);
    const { terms, logs, votes, commits, nodes, timers, contacts } = this.#rules;
    nodes.add(uuid);
    const { term = 0, commitIndex = 0 } = raft;
    if (term < 1) return;
    const record = terms.of(term);
    const proof = { at, message: node };
    const { role, isInactive, isUnknown } = parseNodeState(state ?? "unknown");
    const isLeader = role === "leader" && !isInactive && !isUnknown;
    if (isLeader) this.#onLeader(record, uuid, proof);
    if (!this.isDirect) return;
    timers.onReport(node, proof);
    contacts.onReport(node, isLeader, proof);
    const lastLog = positionOf(raft.lastLogIndex, raft.lastLogTerm);
    if (lastLog === undefined || lastLog.term > term) return;
    const log = { ...lastLog, node: uuid, proof };
    votes.onLog(record, log, raft.votedFor ?? "");
    logs.onEntry(log);
    commits.onReport({ node: uuid, commitIndex, lastLog, proof });
    if (isLeader) {
      if (lastLog.term < term) this.#onRequest(record, uuid, log, proof);
      logs.onLeaderLog(record, uuid, [log], proof);
      commits.onLeader(record, { node: uuid, commitIndex, lastLog, proof });
      this.#onLeaderCommit(record, uuid, commitIndex, proof);
    } else if (commitIndex > 0 && commitIndex === lastLog.index) logs.onCommit(record, log);
  }

  #onEvent(message: EventMessage, proof: Evidence): void {
    const { source, target, details } = message;
    const { terms, logs, votes, nodes, elections, timers, contacts } = this.#rules;
    const fields = new RaftFields(message);
    const { term } = fields;
    nodes.add(source).add(target);
    timers.onEvent(message, proof);
    if (term === undefined) return;
    contacts.onEvent(message, term, proof);
    if (details === "request-vote") {
      this.#onRequest(terms.of(term), source, fields.lastLog, proof);
    } else if (details === "request-vote-reply") {
      const { isGranted } = fields;
      if (isGranted === undefined) return;
      const record = terms.of(term);
      votes.onReply(record, source, target, isGranted, proof);
      elections.onVotes(record, proof);
    } else if (LEADER_KINDS.has(details)) {
      const record = terms.of(term);
      this.#onLeader(record, source, proof);
      contacts.onLeaderMessage(message, term, proof);
      logs.onLeaderLog(record, source, fields.entries, proof);
      this.#onLeaderCommit(record, source, fields.leaderCommit, proof);
    }
  }

  #onRequest(
    record: TermRecord,
    node: string,
    log: LogPosition | undefined,
    proof: Evidence,
  ): void {
    const { votes, logs } = this.#rules;
    votes.onRequest(record, node, log, proof);
    if (log === undefined) return;
    const known = { ...log, node, proof };
    logs.onEntry(known);
    if (record.leader?.node !== node) return;
    logs.onStart(record, known);
    logs.onLeader(record);
  }

  #onLeader(record: TermRecord, node: string, proof: Evidence): void {
    const { leader, requests } = record;
    if (leader?.node === node) return;
    record.leader = { node, proof };
    if (leader === undefined) {
      const request = requests.get(node);
      if (request !== undefined) this.#rules.logs.onStart(record, request);
      this.#rules.logs.onLeader(record);
      this.#rules.votes.onLeader(record);
      return;
    }
    this.#report("two-leaders", [leader.node, node], [leader.proof, proof], (name) => {
      return `${name(leader.node)} and ${name(node)} both lead in term ${record.term}.`;
    });
  }

  #onLeaderCommit(record: TermRecord, node: string, index: number, proof: Evidence): void {
    const term = record.leaderLog.termAt(index);
    if (term !== undefined) this.#rules.logs.onCommit(record, { index, term, node, proof });
  }

  #report(...[kind, nodes, proof, sentence]: Parameters<Report>): void {
    const key = `${kind} ${nodes.toSorted().join(" ")}`;
    if (this.#reported.has(key) || this.#reported.size >= REPORTED_LIMIT) return;
    this.#reported.add(key);
    const name = (uuid: string): string => displayText(this.#names.get(uuid) ?? uuid, 48);
    const distinct = [...new Set(nodes)];
    const at = instant(Math.max(...proof.map((evidence) => evidence.at)));
    const section = SECTIONS[kind];
    this.#onViolation({ kind, at, sentence: sentence(name), nodes: distinct, section, proof });
  }
}
