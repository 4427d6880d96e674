/**
 * Reduces an event's `details` to what Raftglass understood. The result is read again, and is used
 * only if it proves what the source did: `heartbeat overdue by 3s` must not become a heartbeat.
 */
import {
  type EventMessage,
  UNREAD,
  isHeartbeat,
  isPlainName,
  isReply,
  preVoteKindOf,
  readDetails,
  unquoted,
  usualKindOf,
  withMemberNames,
  withoutUnread,
} from "#viewer/core/protocol/index.ts";
import type { CutNames } from "./cut-names.ts";
import type { MemberNames } from "./member-names.ts";
import { DROPPED, Placeholders } from "./placeholders.ts";
import { UnderstoodWords } from "./understood-words.ts";

/** What one recording's messages share while they are reduced. */
export interface SharingContext {
  readonly members: MemberNames;
  readonly placeholders: Placeholders;
  readonly cutNames: CutNames;
}

/** Returns the `details` to write for an event. */
export function shareDetails(event: EventMessage, context: SharingContext): unknown {
  const { source, target, details, sentDetails = details } = event;
  if (isPlainName(sentDetails)) return sentDetails;
  // A number alone has the kind `number`, whichever it is.
  if (typeof sentDetails === "number") return 0;

  const { members, placeholders, cutNames } = context;
  const names = [members.nameOf(source), members.nameOf(target)];
  const kind = withMemberNames(event, names).details;
  const name = withoutUnread(kind);

  // The words after a known name decide nothing more, once they have let it prove its claim.
  const isSettled = kind === name && raftKindOf(kind) !== undefined;
  const isMember = (text: string): boolean =>
    text === source || text === target || members.has(text);
  const words = new UnderstoodWords(name, isMember, isSettled ? undefined : placeholders);

  const value = unquoted(sentDetails);
  const understood = words.ofValue(value);
  const rewritten = value === sentDetails ? understood : JSON.stringify(understood);
  if (rewritten === sentDetails) return sentDetails;

  const sharedName = words.ofText(name);
  if (sharedName !== name) cutNames.add(name);

  const provesSame = (candidate: unknown): boolean => {
    const read = {
      type: "event",
      source,
      target,
      ...readDetails(candidate, [source, target]),
    } as const;
    const readKind = withMemberNames(read, names).details;
    const hasNewVote = read.payload !== undefined && event.payload === undefined;
    const isSameKind =
      sharedName === name ? readKind === kind : proofOf(readKind) === proofOf(kind);
    return isSameKind && !hasNewVote;
  };
  if (provesSame(rewritten)) return rewritten;

  // Otherwise only the name stays, with a word that nobody can read if the source had one.
  const unread = `${sharedName} ${placeholders.of(DROPPED)}${DROPPED}`;
  return [`${sharedName} ${DROPPED}`, unread, sharedName].find(provesSame) ?? unread;
}

/** All images of a page have the same placeholders, so that their parts agree. */
const OF_IMAGES = new Placeholders();

/** Returns a kind as an image for others names it. */
export function shareKind(kind: string): string {
  const name = withoutUnread(kind);
  const rest = kind.slice(name.length);
  const isPlain: boolean = isPlainName(name);
  return isPlain ? kind : new UnderstoodWords(name, () => false, OF_IMAGES).ofText(name) + rest;
}

function raftKindOf(kind: string): string | undefined {
  return usualKindOf(kind) ?? preVoteKindOf(kind);
}

/** Sums up all that readers conclude from a kind, apart from telling it from other kinds. */
function proofOf(kind: string): string {
  return [raftKindOf(kind), kind.endsWith(UNREAD), isReply(kind), isHeartbeat(kind)].join();
}
