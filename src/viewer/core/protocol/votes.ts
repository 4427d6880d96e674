/** Recognises the messages of an election. `details` is free text, so their names vary. */
import type { EventMessage } from "./message.ts";
import { GRANTED, REFUSED, type UsualKind, usualKindOf } from "./usual-kind.ts";

type ElectionKind = "request" | "reply" | "transfer";

const ELECTION_KINDS: Partial<Record<UsualKind, ElectionKind>> = {
  "request-vote": "request",
  "request-vote-reply": "reply",
  "timeout-now": "transfer",
};

export function electionKindOf(details: string): ElectionKind | undefined {
  const kind = usualKindOf(details);
  return kind && ELECTION_KINDS[kind];
}

/** Matches `MsgVoteResp`, but not `voter-ack`. */
const VOTE = /[Vv]ote(?!rs?(?![a-z]))|VOTE(?!RS?(?![A-Z]))/;

/** Whether a message belongs to an election, even if its name doesn't say what it does there. */
export function mentionsVote(details: string): boolean {
  return VOTE.test(details);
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
