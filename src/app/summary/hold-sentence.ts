/** Keeps the news of an election or a write in view long enough to be read, unless it may have become false. */
import type { Instant } from "../../core/base/index.ts";
import { statusOf } from "../../core/stream/cluster/index.ts";
import { splitInView } from "../graph/stage/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import type { AppState } from "../store/index.ts";
import type { SummarySentence } from "./summary.text.ts";

const HOLD_MS = 3_000;

export interface ShownSentence {
  readonly sentence: SummarySentence;
  /** When these words appeared. */
  readonly since: Instant;
  /** All that it may say of the present. While this is the same, the sentence is still true. */
  readonly facts: string;
}

/**
 * What to show, now that `next` is the newest sentence. What has happened stays true, so other news
 * can wait for it. A sentence about the present is replaced only because the present has changed.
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
  // Whoever moves through time wants the sentence of that instant.
  const isLive = state.session?.name.type === "live" && state.time === undefined;
  const isUnread = now >= shown.since && now - shown.since < HOLD_MS;
  const isNews = shown.sentence.election === "first" || shown.sentence.isAboutEntry === true;
  const isHeld = isLive && isUnread && isNews && shown.facts === facts;
  return isHeld ? shown : { sentence: next, since: now, facts };
}

/** A sentence whose ages count up need not be read again. */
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
