/**
 * Recognises votes among the messages of unknown kinds, such as `response_vote`. Only the words of
 * their steps follow from this: grouping them like known votes would renumber the steps in links.
 */
import type { MessageRecord } from "./read-election.ts";

const ANSWER = "(?:resp(?:onse|ond)?|res(?:ult)?|reply|answer|ack)";
const REPLY = new RegExp(
  `^(?:msg.?)?(?:voted|${ANSWER}.?vote|(?:request.?)?vote.?${ANSWER})$`,
  "i",
);
const REQUEST = /^(?:msg.?)?vote(?:.?req)?$/i;

export function readsAsVoteReply(details: string): boolean {
  return REPLY.test(details);
}

/** “vote” may as well be a reply, so it asks only if the election's replies have another name. */
export function readsAsVoteRequest(details: string, all: readonly MessageRecord[]): boolean {
  return (
    REQUEST.test(details) &&
    all.some((each) => readsAsVoteReply(each.details)) &&
    all.every(({ kind }) => kind !== "request")
  );
}
