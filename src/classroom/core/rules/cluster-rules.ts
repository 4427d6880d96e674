/** Passes the messages of one cluster to all rules, and keeps doubtful evidence out of proofs. */
import type { Conventions } from "../conventions/index.ts";
import type { Instant } from "#viewer/core/base/index.ts";
import { LEADER_KINDS, type TestMark } from "../printed/index.ts";
import { type NodeReport, isReply, parseNodeState } from "#viewer/core/protocol/index.ts";
import type { MessageEvidence, OnViolation } from "#workbench/core/history/detect/violation.ts";
import { ApplyRules } from "./safety/apply-rules.ts";
import { type Rpc, Rpcs, type Sent, isLost } from "./evidence/rpcs.ts";
import { ContactRules } from "./progress/contact-rules.ts";
import { ElectionRules } from "./progress/election-rules.ts";
import { type NodeInstances, unproved } from "./evidence/node-instances.ts";
import { MajorityRules } from "./safety/majority-rules.ts";
import { MessageRules } from "./safety/message-rules.ts";
import { ProgressRules } from "./progress/progress-rules.ts";
import { PromiseRules } from "./safety/promise-rules.ts";
import { ReplicationRules } from "./progress/replication-rules.ts";
import type { OnConflict } from "./safety/relabelled-entries.ts";
import { SafetyRules } from "./safety/safety-rules.ts";
import type { EndOfTest } from "./progress/stall.ts";
import { RunningTest } from "./progress/running-test.ts";
import { TimerRules } from "./progress/timer-rules.ts";

interface Reports {
  readonly sure: OnViolation;
  /** Reports a violation, except in a simulation, whose user may have caused it on purpose. */
  readonly unsure: OnViolation;
  /** Reports a violation that a stopped instance's messages may explain. */
  readonly doubtful: OnViolation;
  readonly onConflict: OnConflict;
}

function unordered(sentence: string): string {
  return `Not proved: ${sentence} A message that was reported late, or not at all, may explain this.`;
}

export class ClusterRules {
  readonly nodes = new Set<string>();
  readonly test: RunningTest;
  /** Tracks stopped instances. Present only if the stream is a program's printed lines. */
  readonly #instances: NodeInstances | undefined;
  /**
   * The safety rules run twice. `#proved` gets no line that a stopped instance may have written,
   * and `#seen` gets every line.
   */
  readonly #proved: SafetyRules;
  readonly #seen: SafetyRules;
  /**
   * Requests that are withheld from `#proved` until they are answered, and whether each was late.
   */
  readonly #doubtful = new WeakMap<Sent, boolean>();
  readonly #rpcs: Rpcs;
  readonly #majorities: MajorityRules;
  readonly #messages: MessageRules;
  readonly #promises: PromiseRules;
  readonly #replication: ReplicationRules;
  readonly #applies: ApplyRules;
  readonly #elections: ElectionRules;
  readonly #progress: ProgressRules;
  readonly #timers: TimerRules;
  readonly #contacts: ContactRules;

  /** `isInOrder`: all nodes report into one stream as things happen, and leave nothing out. */
  constructor(
    { sure, unsure, doubtful, onConflict }: Reports,
    instances: NodeInstances | undefined,
    from: Instant,
    conventions: Conventions,
    isInOrder: boolean,
  ) {
    this.#rpcs = new Rpcs(conventions);
    this.test = new RunningTest(from, this.nodes);
    this.#instances = instances;
    this.#majorities = new MajorityRules(sure, this.nodes);
    this.#proved = new SafetyRules(sure, conventions, isInOrder, onConflict, this.#majorities);

    const inDoubt: OnViolation = (kind, nodes, proof, sentence) => {
      // If replies carry outdated terms, one of the two votes may really belong to a later term.
      if (kind === "two-votes" && conventions.hasLaggingTerms) return;
      doubtful(kind, nodes, proof, (name) => unproved(sentence(name)));
    };

    this.#seen =
      instances === undefined
        ? this.#proved
        : new SafetyRules(inDoubt, conventions, isInOrder, onConflict);

    const { terms } = this.#seen;
    this.#messages = new MessageRules(sure, conventions);

    // In an unordered stream a lost entry is only a note: the overwrite may be reported later.
    const byOrder: OnViolation = (kind, nodes, proof, sentence) =>
      sure(kind, nodes, proof, (name) => unordered(sentence(name)), "noted");
    this.#promises = new PromiseRules(isInOrder ? sure : byOrder, this.#proved.terms, conventions);
    this.#replication = new ReplicationRules(unsure, terms, this.nodes, conventions);
    this.#applies = new ApplyRules(sure, terms);
    this.#elections = new ElectionRules(sure, this.#proved.terms, this.nodes);
    this.#progress = new ProgressRules(unsure, terms, this.nodes);
    this.#timers = new TimerRules(sure);
    this.#contacts = new ContactRules(sure, unsure);
  }

  get end(): EndOfTest {
    const { test, nodes } = this;
    const { leaderships } = this.#replication;
    return {
      test,
      nodeCount: nodes.size,
      terms: this.#seen.terms,
      leaderships,
      applies: this.#applies,
    };
  }

  /**
   * Sets the cluster's size for counting votes, but only for printed lines. An exporter may show
   * just some of the calls, or a cluster in joint consensus.
   */
  onMembers(count: number): void {
    if (this.#instances !== undefined) this.#majorities.onMembers(count);
  }

  onMark(mark: TestMark, proof: MessageEvidence): void {
    this.test.onMark(mark, proof.at);
    if (mark.type === "start") {
      this.#applies.onRestart(mark.node);
    } else if (mark.type === "applied" && this.#instances !== undefined) {
      this.#applies.onApplied(
        { ...mark, proof },
        this.#instances.writerOf(mark.node, mark.index, proof),
      );
    } else if (mark.type === "received") {
      const rpc = this.#rpcs.onReceipt(mark.node, mark.call, mark.isReceived);
      if (rpc !== undefined) this.#onArrival({ ...rpc.reply, at: proof.at }, rpc);
    }
  }

  /** Checks a node's report. `isDirect` means that it comes from the node, and not an observer. */
  onNode(node: NodeReport, proof: MessageEvidence, isDirect: boolean): void {
    const { uuid, state, raft: { term = 0 } = {} } = node;
    const { role, isInactive, isUnknown } = parseNodeState(state ?? "unknown");
    if (isInactive) {
      this.#instances?.onDown(uuid, proof.at);
      this.#applies.onRestart(uuid);
    }

    const isLeader = role === "leader" && !isInactive && !isUnknown;
    if (isDirect && (term > 0 || isInactive)) {
      this.#timers.onReport(node, proof);
      this.#contacts.onReport(node, isLeader, proof);
    }

    this.#majorities.onReport(node);
    if (term < 1) return;

    for (const rules of this.#rulesFor(this.#instances?.isOfEarlierCluster(node) === true)) {
      if (isLeader) rules.onLeader(term, uuid, proof);
      if (isDirect) rules.onReport(node, isLeader, proof);
    }
  }

  onSent(sent: Sent): void {
    const { message } = sent;
    this.nodes.add(message.source).add(message.target);
    this.#timers.onEvent(sent);
    this.#contacts.onSent(sent);
    const rpc = isReply(message.details) ? this.#onReply(sent) : this.#onRequest(sent);
    if (sent.isUnreceived !== true) this.#onArrival(sent, rpc);
  }

  /**
   * Runs the rules that expect a reaction. A reply gets here only once its caller has received it.
   */
  #onArrival(sent: Sent, rpc: Rpc | undefined): void {
    const { message, fields } = sent;
    if (fields.term !== undefined) this.#contacts.onEvent(message, fields.term, sent);
    this.#progress.onEvent(sent);
    if (rpc !== undefined && !isLost(message) && !this.test.isOver) {
      this.#replication.onArrival(rpc);
    }
  }

  #onRequest(sent: Sent): undefined {
    const { message, fields } = sent;
    const { term } = fields;
    const isLeaders = LEADER_KINDS.has(message.details);
    if (!this.test.isOver) this.test.onRequest(sent);
    if (term === undefined || (!isLeaders && message.details !== "request-vote")) return;

    const isLate = this.#messages.isLate(sent);
    const isDoubtful = this.#instances?.isDoubtfulRequest(sent) === true;
    this.#rpcs.onRequest(sent);
    this.#majorities.onRequest(sent, term);
    this.#messages.onAnyRequest(sent);
    if (isDoubtful) this.#doubtful.set(sent, isLate);
    for (const rules of this.#rulesFor(isDoubtful)) rules.onRequest(sent, isLate);
    if (!isDoubtful) this.#messages.onRequest(sent);
    this.#promises.onRequest(sent, isLate || isDoubtful);

    // A leader that sends to itself is not its own follower.
    if (!isLeaders || message.source === message.target) return;
    this.#contacts.onLeaderMessage(message, term, sent);
    if (!this.test.isOver) this.#replication.onLeaderMessage(sent, term, isLate);
  }

  #onReply(reply: Sent): Rpc | undefined {
    if (!this.test.isOver) this.test.onReply(reply);
    const rpc = this.#rpcs.onReply(reply);
    if (rpc !== undefined) {
      const { request } = rpc;
      const isLate = this.#doubtful.get(request);
      if (isLate !== undefined && rpc.provesArrival) {
        this.#proved.onRequest(request, isLate);
        this.#messages.onRequest(request);
      }

      this.#messages.onRpc(rpc);
      this.#promises.onRpc(rpc, this.#messages.isLate(reply));

      if (LEADER_KINDS.has(request.message.details) && !this.test.isOver) {
        this.#replication.onRpc(rpc);
      }
    }

    if (reply.message.details === "request-vote-reply") this.#onVote(reply, rpc);
    return rpc;
  }

  #onVote(reply: Sent, rpc: Rpc | undefined): void {
    const term = this.#rpcs.termOfVote(reply, rpc);
    const { isGranted, term: said } = reply.fields;
    this.#majorities.onReply(reply, rpc);
    if (isGranted === undefined) return;

    if (term !== undefined) {
      for (const rules of this.#rulesFor(false)) rules.onVote(term, reply, isGranted);
      this.#elections.onVotes(this.#proved.terms.of(term), reply);
    } else if (said !== undefined && this.#seen !== this.#proved) {
      this.#seen.onVote(said, reply, isGranted);
    }
  }

  #rulesFor(isDoubtful: boolean): readonly SafetyRules[] {
    return isDoubtful || this.#seen === this.#proved ? [this.#seen] : [this.#proved, this.#seen];
  }
}
