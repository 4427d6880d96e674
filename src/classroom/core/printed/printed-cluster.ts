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
} from "../../../core/stream/protocol/index.ts";
import { LEADER_KINDS } from "./message-kind.ts";
import { type PrintedLine, frameOf, nodeChange } from "./printed-line.ts";
import { type TestMark, markEvent } from "./test-marks.ts";

interface Life {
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

/** The flag that marks a role as inferred from messages, and not reported by the node. */
const INFERRED = "|inferred";
const REQUESTS_LIMIT = 10_000;

export function isInferred({ state }: NodeReport): boolean {
  return state?.endsWith(INFERRED) === true;
}

export class PrintedCluster {
  readonly #lives = new Map<string, Life>();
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
    const life = this.#lifeOf(writer);
    if (mark?.type === "start" || mark?.type === "stop") {
      life.isStopped = mark.type === "stop";
      // A stop adds a half, so that the stopped instance's number is too low and the next one
      // passes.
      life.instance = Math.max(
        life.isStopped ? Math.floor(life.instance) + 0.5 : life.instance,
        instance ?? -Infinity,
      );
      life.role = life.isStopped ? "inactive" : "follower";
      // Reset the term after a restart, because a faulty program may have forgotten it.
      if (!life.isStopped && life.instance > 0) {
        life.term = 0;
        life.hasStood = false;
      }
      const state = life.isStopped ? life.role : life.role + INFERRED;
      return [frameOf(line, [nodeChange(writer, { state })])];
    }
    if (life.isStopped || (instance ?? life.instance) < life.instance) return this.#leaveOut();
    life.instance = instance ?? life.instance;
    if (message.type === "nodechange") return this.#onReport(line, message.node, life);
    if (message.type !== "event" || line.sent === undefined) return [frameOf(line)];
    const event = { ...message, details: this.#kindOf(message, line.sent) };
    return [frameOf({ message: event }, inferredFrom(event, line.sent.fields, life))];
  }

  #onReport(line: PrintedLine, { uuid, state, raft }: NodeReport, life: Life): readonly string[] {
    life.reportsRole ||= state !== undefined && state !== "inactive";
    if (state === "inactive") {
      // A stopped instance may go on reporting. Drop its report if the node has a newer term by
      // now.
      if ((raft?.term ?? life.term) < life.term) return this.#leaveOut();
      life.role = state;
      const ts = line.message?.ts;
      return [
        frameOf({ message: { ...nodeChange(uuid, { state }), ...(ts !== undefined && { ts }) } }),
      ];
    }
    life.term = raft?.term ?? life.term;
    const { instance } = line;
    if (instance === undefined || life.hasInstances) return [frameOf(line)];
    life.hasInstances = true;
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
      for (const key of [...this.#requests.keys()].slice(0, REQUESTS_LIMIT / 2))
        this.#requests.delete(key);
    }
    for (const key of keys(source, target)) this.#requests.set(key, details);
    return details;
  }

  #leaveOut(): readonly string[] {
    this.#onLeftOut();
    return [];
  }

  #lifeOf(node: string): Life {
    const life = this.#lives.get(node) ?? {
      isStopped: false,
      instance: Number.NEGATIVE_INFINITY,
      hasInstances: false,
      reportsRole: false,
      hasStood: false,
      role: "follower",
      term: 0,
    };
    this.#lives.set(node, life);
    return life;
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
  life: Life,
): readonly Message[] {
  const { term = 0 } = fields;
  if (life.reportsRole || life.role === "inactive" || term === 0 || term < life.term) return [];
  const isNewTerm = term > life.term;
  let role: string | undefined;
  if (LEADER_KINDS.has(details)) role = "leader";
  else if (details === "request-vote") role = isNewTerm || !life.hasStood ? "candidate" : undefined;
  else if (details === "request-vote-reply") role = isNewTerm ? "follower" : undefined;
  // A refusal doesn't show a follower: candidates and leaders also refuse an outdated leader.
  else if (LEADER_KINDS.has(requestKindOf(details)))
    role = isNewTerm || fields.isSuccess === true ? "follower" : undefined;
  if (role === undefined || (role === life.role && !isNewTerm)) return [];
  life.hasStood = role !== "follower" || (life.hasStood && !isNewTerm);
  life.role = role;
  life.term = term;
  return [nodeChange(source, { state: role + INFERRED, raft: { term } })];
}
