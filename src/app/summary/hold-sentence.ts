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
}

/**
 * Chooses between the sentence that is `shown` and the newer one, `next`. A sentence about an
 * election or a write stays for `HOLD_MS`, unless the cluster's state changes, or there is another
 * election or write to tell of. Any other sentence is replaced at once.
 * The reason for a candidate's count also stays while the answers of its next round come in.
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
  if (next.votes?.areArriving && next.votes.count === shown.sentence.votes?.count) return shown;
  const subject = subjectOf(shown.sentence);
  const isUnread = now >= shown.since && now - shown.since < HOLD_MS;
  if (subject === subjectOf(next)) return { ...fresh, since: shown.since };
  if (!isUnread || subject === undefined || next.isAboutEntry) return fresh;
  return next.election === "first" && !shown.sentence.isAboutEntry ? fresh : shown;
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
