/** What a test did to its cluster, how it ended, and who could still reach whom. */
import { type Instant, since, entryOf } from "#viewer/core/base/index.ts";
import { type TestMark, isKnownKind } from "../../printed/index.ts";
import { requestKindOf } from "#viewer/core/protocol/index.ts";
import { type Sent, isLost } from "../evidence/rpcs.ts";

export interface TestResult {
  /** The test's name. Empty if the recording doesn't give one. */
  readonly name: string;
  readonly from: Instant;
  until: Instant;
  /** Absent if the recording doesn't say whether the test passed. */
  passed?: boolean;
  /** A node had stopped answering requests by the end of the test. */
  isBlocked?: true;
  failure?: { readonly at: Instant; readonly text: string };
  /** The messages just before the test failed, if it did. */
  lastMessages?: readonly Sent[];
}

/** A node's last signs of life. */
interface Activity {
  lastSent?: Sent;
  /** The requests that were sent to the node since it last answered one. */
  unanswered?: { readonly first: Sent; last: Sent; count: number };
}

const LAST_MESSAGES = 6;
const RECENT_MS = 500;
const ROUTINE = /^(?:append-entries|heartbeat)/;

export class RunningTest {
  result: TestResult;
  /** When the test last changed the network, or stopped or started a node. */
  changedAt: Instant;
  /** The last request whose kind or term can't be read: it may be a leader's or a candidate's. */
  lastUnread: Sent | undefined;
  readonly #nodes: ReadonlySet<string>;
  /** The kinds of request to which replies are recorded. */
  readonly #answeredKinds = new Set<string>();
  readonly #stopped = new Set<string>();
  readonly #activity = new Map<string, Activity>();
  readonly #last: Sent[] = [];
  /**
   * The last request other than an append or heartbeat, which would soon push it out of `#last`.
   */
  #lastUnusual: Sent | undefined;
  #groups: readonly (readonly string[])[] | undefined;

  constructor(from: Instant, nodes: ReadonlySet<string>) {
    this.result = { name: "", from, until: from };
    this.changedAt = from;
    this.#nodes = nodes;
  }

  /**
   * Whether the test has passed or failed. What follows, such as stopping all nodes, is ignored.
   */
  get isOver(): boolean {
    return this.result.passed !== undefined;
  }

  /**
   * The running nodes that can reach each other and form a majority. Empty if there is no majority.
   */
  get majority(): readonly string[] {
    const groups = (this.#groups ?? [[...this.#nodes]]).map((group) =>
      group.filter((node) => !this.#stopped.has(node)),
    );
    return groups.find((group) => group.length * 2 > this.#nodes.size) ?? [];
  }

  activityOf(node: string): Activity {
    return entryOf(this.#activity, node, () => ({}));
  }

  onMark(mark: TestMark, at: Instant): void {
    if (mark.type === "test") {
      this.result = { ...this.result, name: mark.name };
    } else if (mark.type === "passed") {
      this.result.passed ??= true;
    } else if (mark.type === "failed") {
      this.result.passed = false;
      // Keep the first failure's time, and the first text that is not empty.
      const { failure = { at, text: "" } } = this.result;
      this.result.failure = { at: failure.at, text: failure.text || mark.text };
      const unusual = this.#lastUnusual;
      const recent = unusual && this.ago(unusual.at) < RECENT_MS && !this.#last.includes(unusual);
      this.result.lastMessages = recent ? [unusual, ...this.#last] : this.#last;
    } else if (this.isOver) {
      return;
    } else if (mark.type === "network") {
      this.#groups = mark.groups;
    } else if (mark.type === "stop") {
      this.#stopped.add(mark.node);
    } else if (mark.type === "start") {
      this.#stopped.delete(mark.node);
    }

    if (mark.type !== "network" && mark.type !== "start" && mark.type !== "stop") return;
    this.changedAt = at;
    for (const activity of this.#activity.values()) delete activity.unanswered;
  }

  onRequest(sent: Sent): void {
    const { source, target, details } = sent.message;
    const sender = this.activityOf(source);
    const receiver = this.activityOf(target);
    this.#onSent(sent);
    if (!ROUTINE.test(details)) this.#lastUnusual = sent;
    if (!isKnownKind(details) || !sent.fields.has("term")) this.lastUnread = sent;

    if (!isKnownKind(details)) {
      // A message of an unknown kind may be an answer.
      delete sender.unanswered;
      return;
    }

    if (sent.fields.call === undefined && !this.#answeredKinds.has(details)) return;
    const { majority } = this;
    if (isLost(sent.message) || !majority.includes(source) || !majority.includes(target)) return;

    receiver.unanswered ??= { first: sent, last: sent, count: 0 };
    receiver.unanswered.last = sent;
    receiver.unanswered.count += 1;
  }

  onReply(sent: Sent): void {
    const { source, details } = sent.message;
    if (isKnownKind(details)) this.#answeredKinds.add(requestKindOf(details));
    const sender = this.activityOf(source);
    this.#onSent(sent);
    delete sender.unanswered;
  }

  #onSent(sent: Sent): void {
    this.activityOf(sent.message.source).lastSent = sent;
    if (this.#last.push(sent) > LAST_MESSAGES) this.#last.shift();
  }

  /** The milliseconds from `at` to the test's failure, or else to its last message. */
  ago(at: Instant): number {
    return since(at, this.result.failure?.at ?? this.result.until);
  }
}
