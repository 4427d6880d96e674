/**
 * Keeps a sentence about an election or a write on screen long enough to be read, unless it may no
 * longer be true.
 */
import type { Instant } from "../../core/base/index.ts";
import { statusOf } from "../../core/stream/cluster/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import { type AppState, splitInView } from "../store/index.ts";
import type { SummarySentence } from "./summary.text.ts";

const HOLD_MS = 3_000;

export interface ShownSentence {
  readonly sentence: SummarySentence;
  /** When these words appeared. */
  readonly since: Instant;
  /** A fingerprint of the cluster's state. While that is unchanged, the sentence is still true. */
  readonly facts: string;
}

/**
 * Chooses between the sentence that is `shown` and the newer one, `next`. A sentence about an
 * election or a write stays for `HOLD_MS`, unless the cluster's state changes. Any other sentence
 * is replaced at once. News of a lost write doesn't wait for an election's sentence: it goes in
 * front of it, and the two stay together for `HOLD_MS`.
 */
export function holdSentence(
  shown: ShownSentence | undefined,
  next: SummarySentence,
  state: AppState,
  now: Instant,
  line: ExplainedLine,
): ShownSentence {
  const facts = factsOf(state, line);
  if (shown === undefined) return { sentence: next, since: now, facts };
  if (wordsOf(shown.sentence) === wordsOf(next)) return { ...shown, sentence: next, facts };
  // Sentences are held only while live. A viewer who seeks wants the sentence of that instant.
  const isLive = state.session?.name.type === "live" && state.time === undefined;
  const isUnread = now >= shown.since && now - shown.since < HOLD_MS;
  const isNews = shown.sentence.election === "first" || shown.sentence.isAboutEntry === true;
  const isHeld = isLive && isUnread && isNews && shown.facts === facts;
  if (!isHeld) return { sentence: next, since: now, facts };
  if (shown.sentence.isAboutEntry || next.displaced === undefined) return shown;
  return { sentence: { ...next, rest: `${next.rest} ${next.displaced}` }, since: now, facts };
}

/**
 * The sentence without ages such as “5 s ago”, so that a ticking age doesn't make it count as new.
 */
function wordsOf({ lead, rest }: SummarySentence): string {
  return `${lead} ${rest}`.replaceAll(/just now|\b\d+\s(?:s|min|h)\b(?: ago)?/g, "");
}

function factsOf(appState: AppState, line: ExplainedLine): string {
  const members = [...appState.cluster.nodes.values()].map((node) => [node.uuid, statusOf(node)]);
  const sides = splitInView(appState)?.sides.map((side) => side.members);
  const { state, trouble, problem, cause, doubt, facts, isUnconfirmed } = line;
  return JSON.stringify([
    members,
    sides,
    state,
    trouble,
    problem,
    cause,
    doubt,
    facts,
    isUnconfirmed,
  ]);
}
