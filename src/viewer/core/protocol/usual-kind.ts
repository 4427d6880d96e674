/**
 * Says what an event's `details` names. Exporters spell the protocol's kinds in many ways, so whoever
 * draws, orders, pairs or replays messages asks `usualKindOf`, and compares no text itself.
 */
import { copyString } from "../base/index.ts";
import {
  type KnownKind,
  isLeaderKind,
  isReply,
  knownKindOf,
  requestKindOf,
  withoutUnread,
} from "./kinds.ts";

export type UsualKind = KnownKind | `${KnownKind}-reply`;

/** These names of a vote state its answer. */
export const GRANTED = /^(?:vote.?granted|grant(?:ed)?.?vote)$/i;
export const REFUSED = /^(?:vote.?(?:refused|denied|rejected)|(?:refuse|deny|reject).?vote)$/i;
const VOTE_REQUEST = /^(?:request.?vote|vote.?request)$/i;
const VOTE_REPLY = /^(?:request.?)?vote.?(?:reply|response)$/i;

/** The question is asked for every message, so the answers for so many short texts are kept. */
const KEPT = { count: 1_024, length: 64 };
const answers = new Map<string, UsualKind | null>();

/** The protocol's own name for a known kind or its reply, in any spelling. */
export function usualKindOf(details: string): UsualKind | undefined {
  if (details.length > KEPT.length) return undefined;
  const kept = answers.get(details);
  if (kept !== undefined) return kept ?? undefined;

  const kind = findUsualKind(details);
  if (answers.size >= KEPT.count) answers.clear();
  answers.set(copyString(details), kind ?? null);
  return kind;
}

function findUsualKind(details: string): UsualKind | undefined {
  if (VOTE_REQUEST.test(details)) return "request-vote";
  // A vote whose answer is not understood is still a reply.
  const name = withoutUnread(details);
  const isVote = [VOTE_REPLY, GRANTED, REFUSED].some((words) => words.test(name));
  return isVote ? "request-vote-reply" : knownKindOf(details);
}

/** Whether a message is a reply: by the suffix `-reply`, or as a known one in another spelling. */
export function readsAsReply(details: string): boolean {
  return isReply(usualKindOf(details) ?? details);
}

/** Whether a message answers one that only a leader sends. */
export function isLeaderReply(details: string): boolean {
  const kind = usualKindOf(details) ?? "";
  return isReply(kind) && isLeaderKind(requestKindOf(kind));
}
