/**
 * The kinds of event that the protocol knows: the words in `details`. Other words are legal, and
 * shown as they are written. Source: docs/reference/export-api.md, "details".
 */
export const KNOWN_KINDS = [
  "heartbeat",
  "append-entries",
  "request-vote",
  "write-request",
  "write",
  "install-snapshot",
  "timeout-now",
] as const;

export type KnownKind = (typeof KNOWN_KINDS)[number];

const REPLY = "-reply";

export function isReply(details: string): boolean {
  return details.length > REPLY.length && details.endsWith(REPLY);
}

/** Removes the suffix `-reply`, so that a request and its reply have the same kind. */
export function requestKindOf(details: string): string {
  return isReply(details) ? details.slice(0, -REPLY.length) : details;
}

/** Ends the kind of an event that has a known name, and other words that are not understood. */
export const UNREAD = " …";

/** The name of such a kind, which gives the event its look and its replies, but proves no role. */
export function withoutUnread(details: string): string {
  return details.endsWith(UNREAD) ? details.slice(0, -UNREAD.length) : details;
}

const BY_LETTERS = new Map(KNOWN_KINDS.map((kind) => [kind.replaceAll("-", ""), kind]));
const SUFFIX = /(?:request|req|args|(reply|response|resp|result))$/;
/** No spelling of a known kind is longer, so longer texts are not read. */
const LONGEST_SPELLING = 32;

/**
 * The protocol's spelling of a known kind or its reply, and undefined for any other word. Only
 * case, separators and the suffix may differ: `AppendEntriesResponse` is `append-entries-reply`.
 */
export function knownKindOf(details: string): KnownKind | `${KnownKind}-reply` | undefined {
  if (details.length > LONGEST_SPELLING) return undefined;
  const letters = details.toLowerCase().replaceAll(/[-_.:/ ]/g, "");
  const suffix = BY_LETTERS.has(letters) ? null : SUFFIX.exec(letters);
  const kind = BY_LETTERS.get(letters.slice(0, suffix?.index));
  return kind !== undefined && suffix?.[1] !== undefined ? `${kind}-reply` : kind;
}

const LEADER_KINDS: ReadonlySet<string> = new Set<KnownKind>([
  "heartbeat",
  "append-entries",
  "install-snapshot",
  "timeout-now",
]);

/** Whether only a leader sends this kind of message. */
export function isLeaderKind(details: string): boolean {
  return LEADER_KINDS.has(details);
}

const HEARTBEAT = /heart.?beat|append.?entries|keep.?alive|\bping\b/i;

/**
 * Whether the message is a heartbeat or the like, which even an idle cluster sends. `details` is
 * free text, so spellings vary.
 */
export function isHeartbeat(details: string): boolean {
  return HEARTBEAT.test(details);
}
