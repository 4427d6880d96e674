/** Words a card for each write that was lost. Those that one leader lost together share a card. */
import { type Instant, memoizeWeak } from "#viewer/core/base/index.ts";
import {
  type EntryId,
  type SettledWrites,
  type WriteFacts,
  describeLoss,
  describeReplacement,
} from "#workbench/core/stream/replicated-log/index.ts";
import { findWritesToName } from "../../slow-motion/index.ts";
import { type Session, sessionHistory } from "../../store/index.ts";
import { replicatedLogOf } from "../../store/replicated-log.ts";
import { memberNames } from "../../ui/session-history.ts";

export interface LostWriteCard {
  /** The first of the entries, which slow motion follows. */
  readonly entry: EntryId;
  /** When a copy was overwritten. */
  readonly at: Instant;
  /** Finding the words takes long, so a card that is only counted has none yet. */
  readonly words: () => CardWords;
}

export interface CardWords {
  readonly title: string;
  readonly sentence: string;
}

/** A card stays after the messages behind them have been dropped. */
const cardsFor = memoizeWeak(
  (_session: Session) => new WeakMap<SettledWrites, readonly LostWriteCard[]>(),
);

/** The cards, oldest first. */
export function lostWriteCards(session: Session): readonly LostWriteCard[] {
  // Only an incident loses a write, so a calm cluster's logs needn't be worked out.
  const { cards, from } = sessionHistory(session);
  if (cards.length === 0) return [];

  const kept = cardsFor(session);
  return replicatedLogOf(session)
    .lostWrites()
    .filter(({ at }) => at >= from)
    .flatMap((lost) => {
      const card = kept.get(lost) ?? createCard(session, lost);
      kept.set(lost, card);
      return card;
    });
}

/** Nobody misses a leader's no-op, so that alone gets no card. */
function createCard(session: Session, lost: SettledWrites): readonly LostWriteCard[] {
  const facts = replicatedLogOf(session).write(lost);
  if (facts === undefined || (lost.index === lost.last && facts.kind === "no-op")) return [];

  const { index, term, at } = lost;
  const wordsOf = memoizeWeak((known: WriteFacts) => wordCard(session, lost, known));
  return [{ entry: { index, term }, at, words: () => wordsOf(facts) }];
}

function wordCard(session: Session, lost: SettledWrites, facts: WriteFacts): CardWords {
  const history = replicatedLogOf(session);
  const { title, sentence: loss } = describeLoss(lost, findWritesToName(history, lost));
  const rival = facts.lost && history.write(facts.lost.to);
  const nameOf = memberNames(session, session.journal.streamState.cluster);
  const sentence = `${loss} ${describeReplacement(lost, facts, rival, nameOf)}`;
  return { title, sentence: sentence.trim() };
}
