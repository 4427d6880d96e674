/**
 * Finds the requests that have restarted a member's election timer. Only the reply proves that a request
 * has arrived, and that the member took its term for current.
 *
 * | the member has                          | the paper | pfsd | hashicorp/raft |
 * | --------------------------------------- | --------- | ---- | -------------- |
 * | accepted a heartbeat or entries         | yes       | yes  | yes            |
 * | refused them, because its log differs   | yes       | yes  | no             |
 * | installed a snapshot, or granted a vote | yes       | no   | yes            |
 */
import { type Instant } from "#viewer/core/base/index.ts";
import { type KnownNodes, isLeading } from "#viewer/core/cluster/index.ts";
import {
  ElectionFields,
  type EventMessage,
  habitsOf,
  isReply,
  isVoteGranted,
  requestKindOf,
} from "#viewer/core/protocol/index.ts";
import type { TimerRestart } from "#viewer/core/picture/overlays/index.ts";

interface OpenRequest {
  readonly event: EventMessage;
  readonly at: Instant;
}

/** More than a cluster with rings has, unless its members keep changing. */
const REQUESTS_LIMIT = 1_024;

export class TimerRestarts {
  /** The last request of each kind from one member to another. */
  readonly #requests = new Map<string, OpenRequest>();

  /** Takes in a request or a reply, whose `kind` is in the protocol's spelling. */
  read(
    event: EventMessage,
    kind: string,
    at: Instant,
    known: KnownNodes,
  ): TimerRestart | undefined {
    const { source, target } = event;
    if (!isReply(kind)) {
      if (this.#requests.size >= REQUESTS_LIMIT) this.#requests.clear();
      this.#requests.set(`${kind} ${source} ${target}`, { event, at });
      return undefined;
    }

    const requestKind = requestKindOf(kind);
    const request = this.#requests.get(`${requestKind} ${target} ${source}`);
    if (request === undefined || !hasRestarted(requestKind, request.event, event, known)) {
      return undefined;
    }
    return { at: request.at, caller: target, isVote: requestKind === "request-vote" };
  }
}

function hasRestarted(
  kind: string,
  request: EventMessage,
  reply: EventMessage,
  { nodes, origin }: KnownNodes,
): boolean {
  const habits = habitsOf(origin);
  const isAppend = kind === "heartbeat" || kind === "append-entries";
  if (!isAppend && habits.restartsTimerOnlyForAppends) return false;

  const answer = new ElectionFields(reply);
  if (kind === "request-vote") return isVoteGranted(reply) === true && !answer.isPreVote;

  const { term } = new ElectionFields(request);
  if ((term ?? Infinity) < (answer.term ?? 0)) return false;
  if (answer.isGranted === true) return true;

  const caller = nodes.get(request.source);
  if (habits.restartsTimerOnlyOnSuccess || !caller?.isDescribed) return false;
  if (term !== undefined && answer.term !== undefined) return true;

  // Without the terms, a request is current only if its sender has no rival, and is not refused.
  const ownTerm = nodes.get(reply.source)?.raft?.term ?? 0;
  const isCurrent = (term ?? caller.raft?.term ?? Infinity) >= ownTerm;
  const leaders = [...nodes.values()].filter(isLeading);
  return answer.isGranted === undefined && isCurrent && leaders.length === 1 && isLeading(caller);
}
