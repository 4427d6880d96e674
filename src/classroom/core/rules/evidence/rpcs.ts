/** Finds the request that a reply answers. */
import type { Conventions } from "../../conventions/index.ts";
import { since, entryOf } from "#viewer/core/base/index.ts";
import { type EventMessage, type RaftFields, requestKindOf } from "#viewer/core/protocol/index.ts";
import type { MessageEvidence } from "#workbench/core/history/detect/violation.ts";

/** A message between two nodes, with its time and its Raft fields. */
export interface Sent extends MessageEvidence {
  readonly message: EventMessage;
  readonly fields: RaftFields;
  /** The caller did not get this reply, or not yet. */
  isUnreceived?: boolean;
}

/** A request and its reply. */
export interface Rpc {
  readonly request: Sent;
  readonly reply: Sent;
  /** The pairing is certain: both have the same call number, or no other request fits the reply. */
  readonly isCertain: boolean;
  /** The reply proves that this request, or one with the same content, has arrived. */
  readonly provesArrival: boolean;
}

/** How long a request waits for its reply before it is forgotten. */
const WAITING_MS = 10_000;
/** The time within which nearly all replies come. */
const REPLY_MS = 1_000;
const WAITING_LIMIT = 256;
const IN_TRANSIT_LIMIT = 10_000;

export function isLost({ outcome }: EventMessage): boolean {
  return outcome === "dropped" || outcome === "refused";
}

export function hasArrived(proof: MessageEvidence): boolean {
  return !("isUnreceived" in proof) || proof.isUnreceived !== true;
}

export class Rpcs {
  /** The unanswered requests, oldest first, by caller, callee and kind. */
  readonly #waiting = new Map<string, Sent[]>();
  readonly #conventions: Conventions;

  /** The RPCs whose replies were sent but not received yet, by call number and caller. */
  readonly #inTransit = new Map<string, Rpc>();
  /** The recording says whether a reply reaches its caller. */
  #hasReceipts = false;

  constructor(conventions: Conventions) {
    this.#conventions = conventions;
  }

  onRequest(request: Sent): void {
    const { source, target, details } = request.message;
    if (isLost(request.message)) return;

    const waiting = this.#between(source, target, details);
    const isOver = (each: Sent | undefined): boolean =>
      each !== undefined && since(each.at, request.at) > WAITING_MS;
    while (waiting.length >= WAITING_LIMIT || isOver(waiting[0])) waiting.shift();
    waiting.push(request);
    if (details !== "request-vote" || request.fields.call !== undefined) return;

    const asked = this.#between(source, target, "asked");
    while (asked.length >= WAITING_LIMIT || isOver(asked[0])) asked.shift();
    asked.push(request);
  }

  /**
   * Pairs a reply with its request: by call number, or else with the newest request of its term.
   */
  onReply(reply: Sent): Rpc | undefined {
    const { source, target, details } = reply.message;
    const waiting = this.#between(target, source, requestKindOf(details));
    const { call, term = 0, isGranted } = reply.fields;
    const fits = ({ fields }: Sent): boolean =>
      call === undefined ? fields.term === term : fields.call === call;
    let index = waiting.findLastIndex(fits);
    if (call === undefined && (index === -1 || this.#conventions.hasLaggingTerms)) {
      index = waiting.length - 1;
    }

    // A positive reply can't belong to a request of an older term.
    const possible = waiting.filter(({ fields }) => !isGranted || (fields.term ?? 0) >= term);
    const isCertain =
      call !== undefined || (possible.length === 1 && possible[0] === waiting[index]);
    const [request] = index === -1 ? [] : waiting.splice(index, 1);
    if (request === undefined) return undefined;

    const provesArrival = call !== undefined || this.#isOnly(request, reply, waiting);
    const found = { request, reply, isCertain, provesArrival };
    if (this.#hasReceipts && call !== undefined) {
      reply.isUnreceived = true;
      this.#inTransit.set(`${call} ${target}`, found);
      if (this.#inTransit.size > IN_TRANSIT_LIMIT) this.#inTransit.clear();
    }

    return found;
  }

  /** Records whether a reply has reached its caller, and returns the RPC if it has. */
  onReceipt(caller: string, number: number, isReceived: boolean): Rpc | undefined {
    this.#hasReceipts = true;
    const key = `${number} ${caller}`;
    const rpc = this.#inTransit.get(key);
    this.#inTransit.delete(key);
    if (rpc === undefined || !isReceived) return undefined;
    rpc.reply.isUnreceived = false;
    return rpc;
  }

  /** The term in which a vote was given; undefined if that can't be told. */
  termOfVote(reply: Sent, rpc: Rpc | undefined): number | undefined {
    const asked = rpc?.request.fields.term;
    const { term = 0, isGranted } = reply.fields;
    if (reply.fields.call !== undefined && (isGranted === true || term <= (asked ?? 0))) {
      return asked;
    }
    if (!this.#conventions.hasLaggingTerms) return reply.fields.term;
    return rpc?.isCertain === true && term <= (asked ?? 0) ? asked : undefined;
  }

  /**
   * Whether all requests that the reply could answer have the same content. For votes that includes
   * answered requests, because one may be answered twice.
   */
  #isOnly(request: Sent, reply: Sent, waiting: readonly Sent[]): boolean {
    const { source, target, details } = request.message;
    const { term = 0, isGranted = false } = reply.fields;
    const isVote = details === "request-vote";

    const fits = ({ fields: { term: asked = 0 } }: Sent): boolean =>
      this.#conventions.hasLaggingTerms
        ? !isGranted || asked >= term
        : isGranted
          ? asked === term
          : asked <= term;

    const says = ({ fields }: Sent): string =>
      JSON.stringify([fields.term, fields.lastLog, fields.corners, fields.leaderCommit]);
    const others = isVote
      ? this.#between(source, target, "asked")
      : waiting.filter(({ at }) => since(at, reply.at) < REPLY_MS);

    return fits(request) && others.every((each) => !fits(each) || says(each) === says(request));
  }

  #between(caller: string, callee: string, kind: string): Sent[] {
    const key = `${caller.length} ${caller}${callee} ${kind}`;
    return entryOf(this.#waiting, key, () => []);
  }
}
