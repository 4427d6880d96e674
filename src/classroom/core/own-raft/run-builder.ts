/** Builds a `TestRun` from the messages of one test: each node's state over time, and its news. */
import type { Instant } from "#viewer/core/base/index.ts";
import { type ClusterNode, nameOf, statusOf } from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  type NodeReport,
  type RaftFields,
  requestKindOf,
} from "#viewer/core/protocol/index.ts";
import type { Conventions } from "../conventions/index.ts";
import { LEADER_KINDS, type TestMark } from "../printed/index.ts";
import { type LogOwner, UNKNOWN_LOG, afterRestart, withEnd, withEntries } from "./known-log.ts";
import { OpenRequests } from "./open-requests.ts";
import type { KnownNodeState, NodeNews, TestRun } from "./test-run.ts";
import { TestSteps } from "./test-steps.ts";

/** The most nodes that the picture has room for. */
const NODES_LIMIT = 50;
const NOTHING_KNOWN = { log: UNKNOWN_LOG, commitIndex: undefined, applied: undefined };

export class RunBuilder {
  readonly run: TestRun;
  readonly #steps: TestSteps;
  readonly #requests = new OpenRequests();
  readonly #reportsEnd = new Set<string>();
  readonly #reportsCommit = new Set<string>();
  /** The votes that each candidate has got in its newest term. */
  readonly #votes = new Map<string, Extract<NodeNews, { type: "votes" }>>();

  constructor(from: Instant, conventions: Conventions) {
    const lists = { networks: [], news: [], leads: [], messages: [], findings: [] };
    this.run = {
      name: undefined,
      from,
      until: from,
      conventions,
      nodes: new Map(),
      steps: [{ type: "start", at: from }],
      ...lists,
    };

    this.#steps = new TestSteps(this.run);
  }

  finish(): TestRun {
    this.#steps.endBurst();
    return this.run;
  }

  /** Records a node's role and term when the observed cluster changes. */
  onNode(node: ClusterNode, at: Instant): void {
    const { nodes, leads, news } = this.run;
    const { uuid } = node;
    const status = node.isDescribed ? statusOf(node) : "unknown";
    const term = node.raft?.term;
    const before = this.#facts(uuid);
    if (before === undefined) {
      if (nodes.size >= NODES_LIMIT || uuid === "") return;
      const first = { at: this.run.from, status: "unknown", term: undefined } as const;
      const history = [{ ...first, isStopped: false, ...NOTHING_KNOWN }];
      nodes.set(uuid, { uuid, name: nameOf(node), history });
    } else if (before.status === status && before.term === term) {
      return;
    }

    this.#change(uuid, at, { status, term });
    // Unless the node is a candidate or down, its log may now grow without our seeing it.
    const mayGrow = status !== "candidate" && status !== "inactive" && !this.#reportsEnd.has(uuid);
    if (mayGrow && before?.log.isOpen === false) {
      this.#change(uuid, at, { log: { ...before.log, isOpen: true } });
    }

    const lead = before?.status === "leader" && leads.findLast((each) => each.node === uuid);
    if (lead) lead.until = at;
    if (status === "leader") leads.push({ at, until: undefined, node: uuid, term });
    const isDown = status === "inactive" && before?.isStopped === false;
    if (lead || isDown || status === "leader" || status === "candidate") {
      news.push({ type: "role", at, node: uuid, status, term });
    }
  }

  onReport({ uuid, raft = {} }: NodeReport, at: Instant): void {
    const facts = this.#facts(uuid);
    // Ignore reports of a node that is down: its stopped instance may still be printing.
    if (facts === undefined || facts.status === "inactive") return;

    const { lastLogIndex, lastLogTerm, commitIndex, lastApplied } = raft;
    if (isIndex(lastLogIndex)) {
      this.#reportsEnd.add(uuid);
      const term = isIndex(lastLogTerm) && lastLogTerm > 0 ? lastLogTerm : undefined;
      this.#change(uuid, at, { log: withEnd(facts.log, lastLogIndex, term, this.#owner(uuid)) });
    }

    if (isIndex(commitIndex)) {
      this.#reportsCommit.add(uuid);
      this.#change(uuid, at, { commitIndex });
    }

    if (isIndex(lastApplied)) this.#change(uuid, at, { applied: lastApplied });
  }

  onMark(mark: TestMark, at: Instant): void {
    this.#steps.add(mark, at);
    if (!("node" in mark)) return;

    const { node } = mark;
    const facts = this.#facts(node);
    if (mark.type === "stop") {
      this.#change(node, at, { isStopped: true });
    } else if (mark.type === "start" && facts !== undefined) {
      this.#change(node, at, { ...NOTHING_KNOWN, isStopped: false, log: afterRestart(facts.log) });
    } else if (mark.type === "applied" && isIndex(mark.index)) {
      this.#change(node, at, { applied: mark.index });
      this.run.news.push({ type: "applied", at, node, index: mark.index, command: mark.command });
    }
  }

  onEvent(event: EventMessage, at: Instant): void {
    const { source, target, details: kind, outcome = "delivered" } = event;
    this.#steps.endBurst();
    this.run.messages.push({ at, source, target, kind, isLost: outcome !== "delivered" });
    const facts = this.#facts(source);
    if (facts === undefined || facts.status === "inactive") return;

    const fields = this.run.conventions.fieldsOf(event);
    const { term } = fields;

    // What was sent in an earlier term says nothing of the log as it is now.
    const isCurrent = (sentIn: number | undefined): boolean =>
      (sentIn ?? Infinity) >= (facts.term ?? 0);
    const owner = this.#owner(source);
    if (LEADER_KINDS.has(kind)) {
      const entries = fields.snapshot === undefined ? fields.entries : [fields.snapshot];
      if (outcome === "delivered") {
        this.#requests.add(event, { at, call: fields.call, term, entries });
      }
      if (!isCurrent(term)) return;
      this.#change(source, at, { log: withEntries(facts.log, entries, owner) });
      if (!this.#reportsCommit.has(source) && fields.leaderCommit > owner.commitIndex) {
        this.#change(source, at, { commitIndex: fields.leaderCommit });
      }
    } else if (kind === "request-vote") {
      const { lastLog: end } = fields;
      if (end === undefined || !isCurrent(term) || (owner.reportsEnd && !facts.log.isOpen)) return;
      if (facts.status === "candidate") {
        this.#change(source, at, { log: withEnd(facts.log, end.index, end.term, owner) });
      }
    } else if (kind === "request-vote-reply") {
      this.#onVote(event, fields, at);
    } else if (LEADER_KINDS.has(requestKindOf(kind))) {
      const request = this.#requests.answer(event, fields);
      if (fields.isSuccess === false) {
        this.run.news.push({ type: "refused", at, node: source, asker: target, isVote: false });
      } else if (fields.isSuccess === true && isCurrent(request?.term)) {
        this.#change(source, at, { log: withEntries(facts.log, request?.entries ?? [], owner) });
      }
    }
  }

  #onVote({ source, target }: EventMessage, fields: RaftFields, at: Instant): void {
    const { isGranted } = fields;
    // If the program's replies carry outdated terms, the term of this vote is unknown.
    const term = this.run.conventions.hasLaggingTerms ? undefined : fields.term;
    if (isGranted === false) {
      this.run.news.push({ type: "refused", at, node: source, asker: target, isVote: true });
    }

    if (isGranted !== true || !this.run.nodes.has(target)) return;
    const before = this.#votes.get(target);
    const others = term !== undefined && before?.term === term ? before.voters : [];
    const voters = [...new Set([...others, source])];
    const votes = { type: "votes", at, node: target, voters, term } as const;
    this.#votes.set(target, votes);
    this.run.news.push(votes);
  }

  #facts(uuid: string): KnownNodeState | undefined {
    return this.run.nodes.get(uuid)?.history.at(-1);
  }

  #owner(uuid: string): LogOwner {
    const { status, commitIndex = 0 } = this.#facts(uuid) ?? {};
    return { isLeading: status === "leader", commitIndex, reportsEnd: this.#reportsEnd.has(uuid) };
  }

  #change(node: string, at: Instant, change: Partial<KnownNodeState>): void {
    const history = this.run.nodes.get(node)?.history ?? [];
    const before = history.at(-1);
    const keys = Object.keys(change) as (keyof KnownNodeState)[];
    if (before === undefined || keys.every((key) => change[key] === before[key])) return;

    if (before.at === at) history.pop();
    history.push({ ...before, ...change, at });
    const { log = before.log, commitIndex = 0 } = change;
    const { news } = this.run;
    if (log.length > before.log.length) {
      news.push({ type: "grew", at, node, index: log.length });
    } else if (log.length < before.log.length && !log.isOpen) {
      news.push({ type: "cut", at, node, from: before.log.length, to: log.length });
    }

    if (commitIndex > (before.commitIndex ?? 0)) {
      news.push({ type: "committed", at, node, index: commitIndex });
    }
  }
}

function isIndex(value: number | undefined): value is number {
  return Number.isSafeInteger(value) && (value ?? 0) >= 0;
}
