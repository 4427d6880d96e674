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

/** The kind without `-reply`: a request and its reply look alike. */
export function requestKindOf(details: string): string {
  return isReply(details) ? details.slice(0, -REPLY.length) : details;
}

const LEADER_KINDS: ReadonlySet<string> = new Set<KnownKind>([
  "heartbeat",
  "append-entries",
  "install-snapshot",
  "timeout-now",
]);

/** Only a leader sends this kind. */
export function isLeaderKind(details: string): boolean {
  return LEADER_KINDS.has(details);
}

const HEARTBEAT = /heart.?beat|append.?entries|keep.?alive|\bping\b/i;

/** Whether an idle cluster sends this kind too. `details` is free text, so spellings vary. */
export function isHeartbeat(details: string): boolean {
  return HEARTBEAT.test(details);
}
