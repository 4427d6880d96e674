/**
 * Lists a card for each incident. While the past is shown, later incidents are listed too, so that
 * the viewer can jump to them.
 */
import { moveFocus } from "../../../../viewer/app/input/focus.ts";
import type { Episode } from "../../../core/history/explain/index.ts";
import { isOutage } from "../../../core/history/tell/cards/index.ts";
import {
  type Session,
  type AppState,
  type FormatInstant,
  instantFormat,
  lastConfirmation,
  sessionHistory,
} from "../../store/index.ts";
import { needsAnswer } from "../../store/session-logs.ts";
import { incidentsText } from "../incidents.text.ts";
import { jumpToStart, memberNames } from "../../ui/session-history.ts";
import { watchElection } from "../../slow-motion/index.ts";
import {
  dayOf,
  usePage,
  useSampled,
  useAppStore,
  useEventLogVersion,
} from "../../ui/page/index.ts";
import { Icon } from "../../ui/controls/index.ts";
import { useStatusLine } from "../../ui/use-status-line.ts";
import { type CardControls, CardDetails, CardView } from "./CardView.tsx";
import { CardsInOrder } from "./CardsInOrder.tsx";
import { calmSince } from "./calm-since.ts";
import {
  type IncidentCard,
  chosenCard,
  isFirstCard,
  isGapPassing,
  newestFirst,
  shownTime,
} from "./incident-cards.ts";
import { wordedCards } from "./worded-cards.ts";
import { FirstCard } from "./FirstCard.tsx";
import { type KeyboardEvent, useLayoutEffect, useMemo, useRef, useState } from "react";

const LISTED = 200;
/**
 * How many cards are listed while a recording loads. The newest cards keep changing then, and
 * rendering many would slow the loading down.
 */
const LISTED_WHILE_READING = 10;
/** How often the list is refreshed. Titles of ongoing incidents count whole seconds. */
const EVERY_MS = 1_000;

export function CardList({ session }: { session: Session }) {
  // Subscribe to new messages, so that the list is updated even while the past is shown.
  useEventLogVersion();
  useAppStore((state) => state.time?.newMessages);
  const cluster = useAppStore((state) => state.tableCluster);
  const format = useAppStore(instantFormat);
  const playheadTime = useSampled((_view, now) => now, Object.is, EVERY_MS, viewedSession);
  const isLive = useAppStore((state) => state.time === undefined);

  // While a source is silent, nobody knows whether the cluster is healthy.
  const isConfirmed = useSampled((state, now) => lastConfirmation(state, now) === undefined);
  // Render whenever the header does, so that both show the same number of seconds.
  useStatusLine();
  const most = useSampled(isReading) ? LISTED_WHILE_READING : LISTED;
  const { cards: all, from } = sessionHistory(session);
  const cards = isGapPassing(session) ? all.slice(0, -1) : all;
  const nameOf = memberNames(session, cluster);
  const incidentAt = useAppStore((state) => state.incidentAt);
  const cardId = useAppStore((state) => state.cardId);
  const openId = chosenCard(cards, { incidentAt, cardId })?.id;
  const hasProblem = cards.some(isFirstCard);
  const hasFirst = hasProblem || needsAnswer(session.logs);
  const newest = cards.filter((group) => !isFirstCard(group)).slice(-most);
  const listed = newestFirst(wordedCards(session, nameOf, newest));
  const { controls, tabStop } = useControls(session, listed, openId);
  const isByTest = Boolean(session.testFaults?.at(-1)?.cause);
  const calm = isLive && isConfirmed && !hasFirst ? calmSince(session) : undefined;

  return (
    <>
      {calm !== undefined && (
        <p className="calm row">
          <Icon name="good" />
          {incidentsText.calm(format(calm))}
        </p>
      )}
      {hasFirst && <FirstCard />}
      {listed.length === 0 && !hasFirst && <p className="hint">{incidentsText.none}</p>}
      {listed.length > 0 && (
        <CardsInOrder session={session} cards={listed}>
          {listed.map((card) => (
            <CardView
              key={card.id}
              id={card.id}
              title={card.title}
              time={timeOf(card, format, session)}
              sentence={card.sentence}
              hasElection={card.elections.length > 0}
              isLater={card.begin > playheadTime}
              isNow={card.end === undefined && isOutage(card) && isLive && !isByTest}
              tabIndex={card.id === tabStop ? 0 : -1}
              controls={controls}
              details={
                card.id === openId ? (
                  <CardDetails card={card} session={session} nameOf={nameOf} />
                ) : undefined
              }
            />
          ))}
        </CardsInOrder>
      )}
      {cards.length - Number(hasProblem) > most && (
        <p className="hint">{incidentsText.onlyNewest(most)}</p>
      )}
      {from > 0 && <p className="hint">{incidentsText.forgotten(format(from))}</p>}
    </>
  );
}

const isReading = ({ session }: AppState): boolean =>
  session?.name.type === "recording" && session.journal.observer.status?.type !== "ended";

const viewedSession = ({ session, time }: AppState): unknown => time ?? session;

function timeOf(card: IncidentCard, format: FormatInstant, session: Session): string {
  const at = shownTime(card);
  const time = `${dayOf(format, at, session)}${format(at)}`;
  if (card.until !== undefined) return incidentsText.until(time);
  if (card.cause.heardAfter !== undefined) return incidentsText.by(time);
  return card.since === undefined ? time : incidentsText.since(time);
}

/**
 * Returns the cards' controls, and the id of the card that is the list's only tab stop. Opening a
 * card also seeks to the start of its incident, unless that is still going on in a live source.
 */
function useControls(session: Session, listed: readonly Episode[], openId: string | undefined) {
  const { store, actions } = usePage();
  const [focused, focus] = useState<string | undefined>(undefined);

  // A card that was not rendered again must still act on its newest episode.
  const shown = useRef({ listed, openId });
  useLayoutEffect(() => {
    shown.current = { listed, openId };
  });

  const controls = useMemo((): CardControls => {
    const cardOf = (id: string): Episode | undefined =>
      shown.current.listed.find((card) => card.id === id);

    const toggle = (id: string): void => {
      const card = cardOf(id);
      if (card === undefined || id === shown.current.openId) {
        actions.openIncident(undefined);
      } else if (card.end === undefined && session.name.type !== "recording") {
        actions.openIncident(card.begin, id);
      } else {
        jumpToStart(actions, card, session);
      }
    };

    const watch = (id: string): void => {
      const elections = cardOf(id)?.elections ?? [];
      const won = elections.findLast(({ winner }) => winner !== undefined);
      watchElection(store, won ?? elections.at(-1));
    };

    return { toggle, watch, focus, moveAmongCards };
  }, [store, actions, session]);

  return { controls, tabStop: (listed.find(({ id }) => id === focused) ?? listed[0])?.id };
}

const STEPS: Readonly<Record<string, (index: number, count: number) => number>> = {
  ArrowDown: (index) => index + 1,
  ArrowUp: (index) => index - 1,
  Home: () => 0,
  End: (_, count) => count - 1,
};

/** Arrow keys move between the cards' buttons. Each button must be in an `h3` inside an `ol`. */
function moveAmongCards(event: KeyboardEvent<HTMLButtonElement>): void {
  const step = Object.hasOwn(STEPS, event.key) ? STEPS[event.key] : undefined;
  if (step === undefined) return;
  const buttons = [
    ...(event.currentTarget.closest("ol")?.querySelectorAll<HTMLElement>("h3 button") ?? []),
  ];
  event.preventDefault();
  moveFocus(buttons[step(buttons.indexOf(event.currentTarget), buttons.length)]);
}
