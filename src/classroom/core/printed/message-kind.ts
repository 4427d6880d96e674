/** Recognises a Raft message by its name and fields, whatever the program calls it. */
import {
  KNOWN_KINDS,
  type RaftFields,
  isReply,
  requestKindOf,
} from "#viewer/core/protocol/index.ts";

/** The kinds of message that only a leader sends. */
export const LEADER_KINDS: ReadonlySet<string> = new Set([
  "heartbeat",
  "append-entries",
  "install-snapshot",
]);

const REPLY = /-(?:response|resp|res|rsp|answer|result|ack|ok)$/;
const REPLY_FIRST = /^(?:reply|response|resp|answer|ack)-(?:to-)?(.+)$/;
/** A name in the past tense, such as `voted` or `vote-denied`, suggests a reply. */
const PAST_TENSE = /(?<!request)ed$/;
const KNOWN: ReadonlySet<string> = new Set([...KNOWN_KINDS, "pre-vote"]);
/** The names of pre-votes, which their fields don't distinguish from real votes. */
const PRE_VOTE = /(?:^|-)pre(?:-|vote|elect)|poll|canvass|straw|probe/;
/** The kind that each name suggests, for messages whose fields don't decide it. */
const BY_NAME = [
  [/vote|^rv$/, "request-vote"],
  [/heart-?beat|^hb$/, "heartbeat"],
  [/append|^ae$/, "append-entries"],
  [/snapshot/, "install-snapshot"],
] as const;

export function isKnownKind(kind: string): boolean {
  return KNOWN.has(requestKindOf(kind));
}

/** Converts a name to the Export API's style: `Raft.RequestVote` becomes `request-vote`. */
export function kindName(text: string): string {
  const words = text
    .replace(/^\w+\.(?=\w)/, "")
    .replaceAll(/([a-z])(?=[A-Z])|([A-Z])(?=[A-Z][a-z])/g, "$1$2-")
    .toLowerCase();
  return words
    .replaceAll(/[\s_]+/g, "-")
    .replace(REPLY_FIRST, "$1-reply")
    .replace(REPLY, "-reply");
}

/** The message's kind in the Export API, or `name` itself if the message is not recognised. */
export function messageKindOf(name: string, fields: RaftFields): string {
  const request = requestKindOf(name);
  const isAnswer = isReply(name) || (!KNOWN.has(name) && looksLikeReply(name, fields));
  const found = KNOWN.has(request) ? request : requestKindBy(request, fields, isAnswer);
  if (found === undefined) return name;
  const isPreVote = found === "request-vote" && (fields.isPreVote || PRE_VOTE.test(request));
  return `${isPreVote ? "pre-vote" : found}${isAnswer ? "-reply" : ""}`;
}

function looksLikeReply(name: string, fields: RaftFields): boolean {
  if (fields.isGranted === undefined || fields.has("prevLogIndex")) return false;
  // `false` beside a `lastLogTerm` is ambiguous: it may be a refusal, or a request's unused field.
  // The name decides then.
  return fields.isGranted || !fields.has("lastLogTerm") || PAST_TENSE.test(name);
}

function requestKindBy(name: string, fields: RaftFields, isAnswer: boolean): string | undefined {
  if (!isAnswer && fields.has("prevLogIndex")) return "append-entries";
  if (!isAnswer && fields.has("lastIncludedIndex")) return "install-snapshot";
  // Without a term it is not a Raft message, even if it has a name such as PutAppend.
  if (!fields.has("term")) return undefined;
  const named = BY_NAME.find(([pattern]) => pattern.test(name))?.[1];
  if (named !== undefined) return named;
  if (isAnswer) return fields.has("voteGranted") ? "request-vote" : undefined;
  const asksForVote = fields.has("candidateId") || fields.has("lastLogTerm");
  return asksForVote && !fields.has("leaderId") ? "request-vote" : undefined;
}
