/**
 * Keeps a sentence about an election or a write on screen long enough to be read, unless it may no
 * longer be true.
 */
import type { Instant } from "../../core/base/index.ts";
import { statusOf, isLeading, isTakingPart } from "../../core/stream/cluster/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import { type AppState, splitInView } from "../store/index.ts";
import type { SummarySentence } from "./summary.text.ts";

const HOLD_MS = 3_000;

export interface ShownSentence {
  readonly sentence: SummarySentence;
  /** When a sentence on this subject appeared. */
  readonly since: Instant;
  /** A fingerprint of the cluster's state. While that is unchanged, the sentence is still true. */
  readonly facts: string;
  /** The unread sentence about an election that follows the news of a lost write. */
  readonly unread?: string;
}

/**
 * Chooses between the sentence that is `shown` and the newer one, `next`. A sentence about an
 * election or a write stays for `HOLD_MS`, unless the cluster's state changes, or there is another
 * election or write to tell of. Any other sentence is replaced at once. News of a lost write doesn't
 * wait for an election's sentence: it goes in front of it, and the two stay together for `HOLD_MS`.
 */
export function holdSentence(
  shown: ShownSentence | undefined,
  next: SummarySentence,
  state: AppState,
  now: Instant,
  line: ExplainedLine,
): ShownSentence {
  const fresh = { sentence: next, since: now, facts: factsOf(state, line) };
  // Sentences are held only while live. A viewer who seeks wants the sentence of that instant.
  const isLive = state.session?.name.type === "live" && state.time === undefined;
  if (!isLive || shown?.facts !== fresh.facts) return fresh;
  const subject = subjectOf(shown.sentence);
  const isUnread = now >= shown.since && now - shown.since < HOLD_MS;
  if (subject === subjectOf(next))
    return followedBy({ ...fresh, since: shown.since }, isUnread ? shown.unread : undefined);
  if (!isUnread || subject === undefined) return fresh;
  if (shown.sentence.isAboutEntry) return next.isAboutEntry ? fresh : shown;
  const isReplaced = next.election === "first" || next.displaced !== undefined;
  return isReplaced ? followedBy(fresh, next.displaced) : shown;
}

function followedBy(shown: ShownSentence, unread: string | undefined): ShownSentence {
  if (unread === undefined) return shown;
  const { sentence } = shown;
  return { ...shown, unread, sentence: { ...sentence, rest: `${sentence.rest} ${unread}` } };
}

/** A key for the write or the election that the sentence begins with, if it does. */
function subjectOf({ isAboutEntry, entry, election, claims }: SummarySentence): string | undefined {
  if (isAboutEntry) return JSON.stringify(entry);
  return election === "first" ? JSON.stringify(claims?.election) : undefined;
}

function factsOf(appState: AppState, { state, occasion, isUnconfirmed }: ExplainedLine): string {
  const members = [...appState.cluster.nodes.values()].map((node) => [
    node.uuid,
    statusOf(node),
    isTakingPart(node),
    isLeading(node) && node.raft?.term,
  ]);
  const sides = splitInView(appState)?.sides.map((side) => side.members);
  return JSON.stringify([members, sides, state, occasion, isUnconfirmed]);
}
