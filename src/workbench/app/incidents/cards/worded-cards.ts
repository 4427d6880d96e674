/** Words the listed cards. A finished one keeps its words until something they follow from changes. */
import { isSameList, memoizeWeak } from "#viewer/core/base/index.ts";
import type { NameOfUuid } from "#workbench/core/history/detect/incidents/index.ts";
import type { Episode } from "#workbench/core/history/explain/index.ts";
import { type Session, sessionHistory, testFaultAt } from "../../store/index.ts";
import {
  type IncidentCard,
  cardSentence,
  incidentCards,
  isSessionSilent,
} from "./incident-cards.ts";

export interface WordedCard extends IncidentCard {
  readonly sentence: string;
}

interface KeptCard {
  readonly card: WordedCard;
  /** The members that its words name. */
  readonly uuids: readonly string[];
  /** What the words follow from, besides the history. */
  readonly inputs: readonly unknown[];
}

/** Any change of the history, such as a late cause, makes new incidents, and so drops all cards. */
const keptFor = memoizeWeak((_incidents: object) => new Map<Episode, KeptCard>());

export function wordedCards(
  session: Session,
  nameOf: NameOfUuid,
  episodes: readonly Episode[],
): readonly WordedCard[] {
  const kept = keptFor(sessionHistory(session).incidents);
  const isSourceSilent = isSessionSilent(session);

  const inputsOf = ({ begin }: Episode, uuids: readonly string[]): readonly unknown[] => [
    isSourceSilent,
    testFaultAt(session, begin),
    ...uuids.map(nameOf),
  ];

  // Until a later message has come, the clock or a lost message may still change the words.
  const isOver = ({ end = Infinity }: { end?: number | undefined }): boolean =>
    end < session.fullEventLog.lastAt;

  return episodes.flatMap((episode) => {
    const before = kept.get(episode);
    if (before && isSameList(before.inputs, inputsOf(episode, before.uuids))) return before.card;

    const uuids: string[] = [];
    const noteName = (uuid: string): string => {
      uuids.push(uuid);
      return nameOf(uuid);
    };

    return incidentCards(session, noteName, [episode]).map((titled) => {
      const card = { sentence: cardSentence(session, titled, noteName), ...titled };
      if (isOver(episode) && episode.incidents.every(isOver)) {
        kept.set(episode, { card, uuids, inputs: inputsOf(episode, uuids) });
      }
      return card;
    });
  });
}
