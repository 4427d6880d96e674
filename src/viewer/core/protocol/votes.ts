/** Recognises the messages of an election. `details` is free text, so their names vary. */
import { isReply, knownKindOf, withoutUnread } from "./kinds.ts";
import type { EventMessage } from "./message.ts";

type ElectionKind = "request" | "reply" | "transfer";

const GRANTED = /^(?:vote.?granted|grant(?:ed)?.?vote)$/i;
const REFUSED = /^(?:vote.?(?:refused|denied|rejected)|(?:refuse|deny|reject).?vote)$/i;
const REQUEST = /^(?:request.?vote|vote.?request)$/i;
const REPLY = /^(?:request.?)?vote.?(?:reply|response)$/i;
/** A quick first test. It runs on every message, and rules out most before the slower patterns. */
const OF_ELECTION = /vote|now/i;

export function electionKindOf(details: string): ElectionKind | undefined {
  if (!OF_ELECTION.test(details)) return undefined;
  if (REQUEST.test(details)) return "request";
  // A reply whose answer is not understood is still a reply.
  const name = withoutUnread(details);
  if ([REPLY, GRANTED, REFUSED].some((words) => words.test(name))) return "reply";
  const kind = knownKindOf(details);
  if (kind === "timeout-now") return "transfer";
  return kind === "request-vote" ? "request" : kind === "request-vote-reply" ? "reply" : undefined;
}

/** Matches `MsgVoteResp`, but not `voter-ack`. */
const VOTE = /[Vv]ote(?!rs?(?![a-z]))|VOTE(?!RS?(?![A-Z]))/;

/** Whether a message belongs to an election, even if its name doesn't say what it does there. */
export function mentionsVote(details: string): boolean {
  return VOTE.test(details);
}

/**
 * Whether a message with these `details` is drawn as a reply. Unlike `isReply`, it also accepts
 * other spellings of known replies.
 */
export function readsAsReply(details: string): boolean {
  return isReply(knownKindOf(details) ?? details) || electionKindOf(details) === "reply";
}

/** The protocol's own name for a known kind or a vote, in any spelling. */
export function usualKindOf(details: string): string | undefined {
  const election = electionKindOf(details);
  if (election === "request") return "request-vote";
  return election === "reply" ? "request-vote-reply" : knownKindOf(details);
}

/** Classifies PreVote messages, with which a node asks whether it could win. */
export function preVoteKindOf(details: string): "request" | "reply" | undefined {
  const match = /^(?:request.?)?pre.?vote(?:.?request|(.?(?:reply|response)))?$/i.exec(details);
  return match === null ? undefined : match[1] === undefined ? "request" : "reply";
}

/** Returns the answer in a vote reply, or undefined if the event contains none. */
export function isVoteGranted({
  details,
  payload,
}: Pick<EventMessage, "details" | "payload">): boolean | undefined {
  if (electionKindOf(details) !== "reply") return undefined;
  const said = payload?.["granted"] ?? payload?.["voteGranted"] ?? payload?.["VoteGranted"];
  if (typeof said === "boolean") return said;
  return GRANTED.test(details) ? true : REFUSED.test(details) ? false : undefined;
}
