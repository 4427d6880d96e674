/** Builds a `TestRun` from the messages of one test: each node's state over time, and its news. */
import { type Instant, entryOf } from "../../../core/base/index.ts";
import { type ClusterNode, nameOf, statusOf } from "../../../core/stream/cluster/index.ts";
import type { Conventions } from "../conventions/index.ts";
import { LEADER_KINDS, type TestMark } from "../printed/index.ts";
import {
  type EventMessage,
  type LogPosition,
  type NodeReport,
  type RaftFields,
  requestKindOf,
} from "../../../core/stream/protocol/index.ts";
import { type LogOwner, UNKNOWN_LOG, afterRestart, withEnd, withEntries } from "./known-log.ts";
import type { KnownNodeState, NodeGroups, NodeNews, TestRun } from "./test-run.ts";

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
    } else if (before.status === status && before.term === term) return;
    this.#change(uuid, at, { status, term });
    // Unless the node is a candidate or down, its log may now grow without our seeing it.
    const mayGrow = status !== "candidate" && status !== "inactive" && !this.#reportsEnd.has(uuid);
    if (mayGrow && before?.log.isOpen === false)
      this.#change(uuid, at, { log: { ...before.log, isOpen: true } });
    const lead = before?.status === "leader" && leads.findLast((each) => each.node === uuid);
    if (lead) lead.until = at;
    if (status === "leader") leads.push({ at, until: undefined, node: uuid, term });
    const isDown = status === "inactive" && before?.isStopped === false;
    if (lead || isDown || status === "leader" || status === "candidate")
      news.push({ type: "role", at, node: uuid, status, term });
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
    if (mark.type === "stop") this.#change(node, at, { isStopped: true });
    else if (mark.type === "start" && facts !== undefined) {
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
      if (outcome === "delivered")
        this.#requests.add(event, { at, call: fields.call, term, entries });
      if (!isCurrent(term)) return;
      this.#change(source, at, { log: withEntries(facts.log, entries, owner) });
      if (!this.#reportsCommit.has(source) && fields.leaderCommit > owner.commitIndex)
        this.#change(source, at, { commitIndex: fields.leaderCommit });
    } else if (kind === "request-vote") {
      const { lastLog: end } = fields;
      if (end === undefined || !isCurrent(term) || (owner.reportsEnd && !facts.log.isOpen)) return;
      if (facts.status === "candidate")
        this.#change(source, at, { log: withEnd(facts.log, end.index, end.term, owner) });
    } else if (kind === "request-vote-reply") this.#onVote(event, fields, at);
    else if (LEADER_KINDS.has(requestKindOf(kind))) {
      const request = this.#requests.answer(event, fields);
      if (fields.isSuccess === false)
        this.run.news.push({ type: "refused", at, node: source, asker: target, isVote: false });
      else if (fields.isSuccess === true && isCurrent(request?.term))
        this.#change(source, at, { log: withEntries(facts.log, request?.entries ?? [], owner) });
    }
  }

  #onVote({ source, target }: EventMessage, fields: RaftFields, at: Instant): void {
    const { isGranted } = fields;
    // If the program's replies carry outdated terms, the term of this vote is unknown.
    const term = this.run.conventions.hasLaggingTerms ? undefined : fields.term;
    if (isGranted === false)
      this.run.news.push({ type: "refused", at, node: source, asker: target, isVote: true });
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
    if (log.length > before.log.length) news.push({ type: "grew", at, node, index: log.length });
    else if (log.length < before.log.length && !log.isOpen)
      news.push({ type: "cut", at, node, from: before.log.length, to: log.length });
    if (commitIndex > (before.commitIndex ?? 0))
      news.push({ type: "committed", at, node, index: commitIndex });
  }
}

function isIndex(value: number | undefined): value is number {
  return Number.isSafeInteger(value) && (value ?? 0) >= 0;
}

// Matches replies with their requests, to find the entries that a reply acknowledges.

interface SentEntries {
  readonly at: Instant;
  readonly call: number | undefined;
  readonly term: number | undefined;
  readonly entries: readonly LogPosition[];
}

/** How long a request waits for its reply. A lab's test network delays replies by less. */
const REPLY_MS = 3_000;
const OPEN_LIMIT = 500;

class OpenRequests {
  /** The requests on each link. Replies without a `call` number are only counted, in `answered`. */
  readonly #links = new Map<string, { sent: SentEntries[]; answered: number }>();

  add({ source, target }: EventMessage, request: SentEntries): void {
    const key = JSON.stringify([source, target]);
    const link = entryOf(this.#links, key, () => ({ sent: [], answered: 0 }));
    link.sent.push(request);
    while (link.sent.length > OPEN_LIMIT || (link.sent[0] ?? request).at < request.at - REPLY_MS) {
      link.sent.shift();
      link.answered = Math.max(0, link.answered - 1);
    }
  }

  /**
   * The request that a reply answers. If several may, only the entries common to all are returned.
   */
  answer({ source, target }: EventMessage, { call }: RaftFields): SentEntries | undefined {
    const link = this.#links.get(JSON.stringify([target, source]));
    if (link === undefined) return undefined;
    const { sent } = link;
    if (call !== undefined) {
      const at = sent.findLastIndex((request) => request.call === call);
      return at === -1 ? undefined : sent.splice(at, 1)[0];
    }
    link.answered += 1;
    if (link.answered >= sent.length) Object.assign(link, { sent: [], answered: 0 });
    const [oldest] = sent;
    const isInAll = ({ index, term }: LogPosition): boolean =>
      sent.every(({ entries }) => entries[index - (entries[0]?.index ?? 0)]?.term === term);
    return oldest && { ...oldest, entries: oldest.entries.filter(isInAll) };
  }
}

// Turns the lines that a test prints about itself into the steps of its run.

/** Crashes and cuts that follow each other within this time are one step. */
const BURST_MS = 15;

interface Burst {
  at: Instant;
  /** The network's groups before the burst. */
  readonly groups: NodeGroups;
  readonly crashed: Set<string>;
  readonly restarted: Set<string>;
}

class TestSteps {
  readonly #run: TestRun;
  readonly #stopped = new Set<string>();
  #groups: NodeGroups = [];
  #burst: Burst | undefined;
  /** The index of the step that says whether the test passed or failed. */
  #resultIndex: number | undefined;

  constructor(run: TestRun) {
    this.#run = run;
  }

  add(mark: TestMark, at: Instant): void {
    const run = this.#run;
    if (mark.type === "applied" || mark.type === "received" || mark.type === "instance") return;
    if (mark.type === "start" || mark.type === "stop" || mark.type === "network") {
      // Ignore the cleanup after the test has passed or failed.
      if (this.#resultIndex !== undefined) return;
      if (at - (this.#burst?.at ?? at) > BURST_MS) this.endBurst();
      this.#burst ??= { at, groups: this.#groups, crashed: new Set(), restarted: new Set() };
      this.#burst.at = at;
      if (mark.type === "network") {
        this.#groups = mark.groups.length > 1 ? mark.groups : [];
        run.networks.push({ at, groups: this.#groups });
      } else if (mark.type === "start") {
        if (this.#stopped.delete(mark.node)) this.#burst.restarted.add(mark.node);
      } else if (!this.#stopped.has(mark.node)) {
        this.#stopped.add(mark.node);
        this.#burst.crashed.add(mark.node);
      }
      return;
    }
    this.endBurst();
    if (mark.type === "test") run.name = mark.name;
    if (mark.type === "test" || "node" in mark) return;
    const result = run.steps[this.#resultIndex ?? -1];
    if (mark.type === "failed" && result?.type === "failed") {
      // Merge repeated failures into one step. The first may have come without a text.
      run.steps[this.#resultIndex ?? 0] = { ...result, text: result.text || mark.text };
      return;
    }
    if (mark.type === "failed" || mark.type === "passed") this.#resultIndex = run.steps.length;
    run.steps.push({ ...mark, at });
  }

  endBurst(): void {
    if (this.#burst === undefined) return;
    const { at, groups: before, crashed, restarted } = this.#burst;
    this.#burst = undefined;
    // Compare only running nodes: a test disconnects a node to crash it, which is no partition.
    const running = (groups: NodeGroups, also: ReadonlySet<string>): NodeGroups =>
      groups
        .map((group) => group.filter((node) => !this.#stopped.has(node) && !also.has(node)))
        .filter((group) => group.length > 0)
        .toSorted((a, b) => b.length - a.length);
    const groups = running(this.#groups, new Set());
    const isSame = keyOf(groups) === keyOf(running(before, restarted));
    // Restarts before the first message are only the test setting up its cluster.
    const isSetUp = this.#run.messages.length === 0;
    const faults = {
      crashed: [...crashed].filter((node) => this.#stopped.has(node)),
      restarted: isSetUp ? [] : [...restarted],
      groups: isSame ? undefined : groups,
    };
    if (faults.crashed.length + faults.restarted.length > 0 || !isSame)
      this.#run.steps.push({ type: "faults", at, ...faults });
  }
}

function keyOf(groups: NodeGroups): string {
  const keys = groups.map((group) => JSON.stringify(group.toSorted()));
  return keys.length < 2 ? "" : keys.toSorted().join();
}
