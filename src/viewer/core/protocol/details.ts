/**
 * Reads a `details` that is more than a word, in two steps: `kindOfDetails` finds its name, and
 * `provenKind` decides what that name proves. See docs/reference/export-api.md, "details".
 */
import { type JsonObject, copyString, rewriteJson } from "../base/index.ts";
import { fieldsInDetails, kindOfDetails, withoutMembers } from "./details-kind.ts";
import { TOO_LONG, findUnreadPart, provenKind } from "./details-proof.ts";
import { UNREAD, withoutUnread } from "./kinds.ts";
import type { EventMessage } from "./message.ts";
import { ElectionFields } from "./raft-fields.ts";
import { redactDetails } from "./redaction.ts";
import { electionKindOf, preVoteKindOf } from "./votes.ts";

/** `members` are the uuids or names of the event's source and target, which count as values. */
export function readDetails(
  sent: unknown,
  members: readonly string[] = [],
): Pick<EventMessage, "details" | "sentDetails" | "payload"> {
  const name = withoutMembers(kindOfDetails(sent), members);
  if (name === sent) return { details: name };
  // `rewriteJson` limits the depth, so that the value can be encoded again.
  const sentDetails = rewriteJson(sent, { text: (_, text) => text });
  const kind = provenKind(name, sentDetails, members);
  const isOfVote = (electionKindOf(kind) ?? preVoteKindOf(kind)) !== undefined;
  const payload = isOfVote ? voteIn(sent) : undefined;
  // Tables keep the kind for long, and a slice would keep the whole text with it.
  return { details: copyString(kind), sentDetails, ...(payload && { payload }) };
}

/**
 * Reads an event's details again, once the names of its two members are known. The decoder knows
 * only their uuids, so it takes the `beta` in `ping beta` for a part of the name.
 */
export function withMemberNames(event: EventMessage, names: readonly string[]): EventMessage {
  const { source, target, details, sentDetails = details, payload } = event;
  const mayChange = details.endsWith(UNREAD) || withoutMembers(details, names) !== details;
  const hasNewName = names.some((name) => name !== "" && name !== source && name !== target);
  if (!mayChange || !hasNewName) return event;

  const read = readDetails(sentDetails, [source, target, ...names]);
  return read.details === details ? event : { ...event, ...read, ...(payload && { payload }) };
}

/** Names the field or word that has cost an event its meaning, if any, unless it may be a secret. */
export function findLostMeaning(event: EventMessage, names: readonly string[]): string | undefined {
  const { source, target, details, sentDetails } = event;
  if (!details.endsWith(UNREAD) || sentDetails === undefined) return undefined;

  const part = findUnreadPart(withoutUnread(details), sentDetails, [source, target, ...names]);
  if (part === undefined || part === TOO_LONG) return part;
  const isOnlyWord = /^[\p{L}_-]{1,32}$/u.test(part);
  return isOnlyWord && redactDetails(textOf(sentDetails)).includes(part) ? part : "…";
}

/** Matches an answer in one word, as in `request-vote-reply granted`, but not in `not granted`. */
const ANSWER =
  /(?:reply|response|resp|result|\d)[\s:,(]{1,3}(?:(granted)|refused|denied|rejected)(?:\)?$|,? \w+=)/i;

/** Returns what the details of an election's message say about the vote, as a payload. */
function voteIn(sent: unknown): JsonObject | undefined {
  const { term, isGranted, isPreVote } = new ElectionFields({ payload: fieldsInDetails(sent) });
  const answer = typeof sent === "string" ? ANSWER.exec(sent) : null;
  const granted = isGranted ?? (answer === null ? undefined : answer[1] !== undefined);
  const payload = {
    ...(term !== undefined && { term }),
    ...(granted !== undefined && { granted }),
    ...(isPreVote && { preVote: true }),
  };
  return Object.keys(payload).length > 0 ? payload : undefined;
}

/** The most characters of an event's label. */
export const LABEL_LIMIT = 200;

/** Returns `sentDetails` as a short text without secrets. Show it through `displayText`. */
export function detailsLabel(sent: unknown): string {
  const text = redactDetails(textOf(sent));
  return text.length <= LABEL_LIMIT ? text : copyString(`${text.slice(0, LABEL_LIMIT - 1)}…`);
}

function textOf(sent: unknown): string {
  return typeof sent === "string" ? sent : JSON.stringify(sent);
}
