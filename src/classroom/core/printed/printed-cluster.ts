/**
 * Follows the lines of one cluster: leaves out those of stopped instances, gives a reply the kind
 * of its request, and adds the roles that follow from messages.
 */
import {
  type EventMessage,
  type Message,
  type NodeReport,
  type RaftFields,
  isReply,
  requestKindOf,
} from "#viewer/core/protocol/index.ts";
import { INFERRED } from "./inferred-role.ts";
import { LEADER_KINDS } from "./message-kind.ts";
import { type PrintedLine, frameOf, nodeChange } from "./printed-line.ts";
import { type TestMark, markEvent } from "./test-marks.ts";

interface PrintedNode {
  isStopped: boolean;
  instance: number;
  /** The node's state reports carry an instance number. */
  hasInstances: boolean;
  /** The node reports its role itself. */
  reportsRole: boolean;
  /** The node was candidate or leader in this term. */
  hasStood: boolean;
  role: string;
  term: number;
}

const REQUESTS_LIMIT = 10_000;

export class PrintedCluster {
  readonly #nodes = new Map<string, PrintedNode>();
  /** The recognised kinds of recent requests, so that their replies can be given the same kind. */
  readonly #requests = new Map<string, string>();

  readonly #onLeftOut: () => void;

  constructor(onLeftOut: () => void) {
    this.#onLeftOut = onLeftOut;
  }

  /** The line's frame; none if a stopped instance wrote it. */
  frames(line: PrintedLine): readonly string[] {
    const { message, mark, members, wire, instance } = line;
    if (message === undefined || wire !== undefined) return [frameOf(line)];
    if (mark?.type === "test") return [frameOf(line, [markEvent({ test: mark.name, members })])];

    const writer = writerOf(message, mark);
    if (writer === undefined) return [frameOf(line)];

    const known = this.#stateOf(writer);
    if (mark?.type === "start" || mark?.type === "stop") {
      known.isStopped = mark.type === "stop";
      // A stop adds a half, so that the stopped instance's number is too low and the next one
      // passes.
      known.instance = Math.max(
        known.isStopped ? Math.floor(known.instance) + 0.5 : known.instance,
        instance ?? -Infinity,
      );

      known.role = known.isStopped ? "inactive" : "follower";
      // Reset the term after a restart, because a faulty program may have forgotten it.
      if (!known.isStopped && known.instance > 0) {
        known.term = 0;
        known.hasStood = false;
      }

      const state = known.isStopped ? known.role : known.role + INFERRED;
      return [frameOf(line, [nodeChange(writer, { state })])];
    }

    if (known.isStopped || (instance ?? known.instance) < known.instance) return this.#leaveOut();
    known.instance = instance ?? known.instance;
    if (message.type === "nodechange") return this.#onReport(line, message.node, known);
    if (message.type !== "event" || line.sent === undefined) return [frameOf(line)];

    const event = { ...message, details: this.#kindOf(message, line.sent) };
    return [frameOf({ message: event }, inferredFrom(event, line.sent.fields, known))];
  }

  #onReport(
    line: PrintedLine,
    { uuid, state, raft }: NodeReport,
    known: PrintedNode,
  ): readonly string[] {
    known.reportsRole ||= state !== undefined && state !== "inactive";
    if (state === "inactive") {
      // A stopped instance may go on reporting. Drop its report if the node has a newer term by
      // now.
      if ((raft?.term ?? known.term) < known.term) return this.#leaveOut();
      known.role = state;
      const ts = line.message?.ts;
      return [
        frameOf({ message: { ...nodeChange(uuid, { state }), ...(ts !== undefined && { ts }) } }),
      ];
    }

    known.term = raft?.term ?? known.term;
    const { instance } = line;
    if (instance === undefined || known.hasInstances) return [frameOf(line)];

    known.hasInstances = true;
    return [frameOf(line, [markEvent({ node: uuid, instance })])];
  }

  #kindOf(
    { source, target, details }: EventMessage,
    sent: NonNullable<PrintedLine["sent"]>,
  ): string {
    const name = requestKindOf(sent.name);
    const keys = (caller: string, callee: string): readonly string[] => {
      const pair = JSON.stringify([name, caller, callee]);
      return [`${pair}${sent.fields.call}`, pair];
    };
    if (isReply(details)) {
      if (this.#requests.size === 0) return details;
      const kind = keys(target, source).flatMap((key) => this.#requests.get(key) ?? [])[0];
      return kind === undefined ? details : `${kind}-reply`;
    }

    if (details === name && this.#requests.size === 0) return details;
    if (this.#requests.size >= REQUESTS_LIMIT) {
      // Forget the older half of the requests, which were answered long ago.
      for (const key of [...this.#requests.keys()].slice(0, REQUESTS_LIMIT / 2)) {
        this.#requests.delete(key);
      }
    }

    for (const key of keys(source, target)) this.#requests.set(key, details);
    return details;
  }

  #leaveOut(): readonly string[] {
    this.#onLeftOut();
    return [];
  }

  #stateOf(node: string): PrintedNode {
    const known = this.#nodes.get(node) ?? {
      isStopped: false,
      instance: Number.NEGATIVE_INFINITY,
      hasInstances: false,
      reportsRole: false,
      hasStood: false,
      role: "follower",
      term: 0,
    };

    this.#nodes.set(node, known);
    return known;
  }
}

function writerOf(message: Message, mark: TestMark | undefined): string | undefined {
  if (mark !== undefined) return "node" in mark ? mark.node : undefined;
  if (message.type === "state") return undefined;
  return message.type === "event" ? message.source : message.node.uuid;
}

/**
 * Infers the sender's role from its message. A vote request makes it a candidate only once in a
 * term, because a request may be printed after its election is decided.
 */
function inferredFrom(
  { source, details }: EventMessage,
  fields: RaftFields,
  known: PrintedNode,
): readonly Message[] {
  const { term = 0 } = fields;
  if (known.reportsRole || known.role === "inactive" || term === 0 || term < known.term) return [];

  const isNewTerm = term > known.term;
  let role: string | undefined;
  if (LEADER_KINDS.has(details)) {
    role = "leader";
  } else if (details === "request-vote") {
    role = isNewTerm || !known.hasStood ? "candidate" : undefined;
  } else if (details === "request-vote-reply") {
    role = isNewTerm ? "follower" : undefined;
  }
  // A refusal doesn't show a follower: candidates and leaders also refuse an outdated leader.
  else if (LEADER_KINDS.has(requestKindOf(details))) {
    role = isNewTerm || fields.isSuccess === true ? "follower" : undefined;
  }

  if (role === undefined || (role === known.role && !isNewTerm)) return [];
  known.hasStood = role !== "follower" || (known.hasStood && !isNewTerm);
  known.role = role;
  known.term = term;

  return [nodeChange(source, { state: role + INFERRED, raft: { term } })];
}
