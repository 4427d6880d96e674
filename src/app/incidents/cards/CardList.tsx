/**
 * Lists a card for each incident. While the past is shown, later incidents are listed too, so that
 * the viewer can jump to them.
 */
import type { Episode } from "../../../core/history/explain/index.ts";
import { isOutage } from "../../../core/history/tell/cards/index.ts";
import {
  type Session,
  type AppState,
  instantFormat,
  lastConfirmation,
  sessionHistory,
} from "../../store/index.ts";
import { needsAnswer } from "../../store/session-logs.ts";
import { incidentsText } from "../incidents.text.ts";
import { jumpToStart, memberNames } from "../../ui/session-history.ts";
import { useActions, useSampled, useAppStore, useEventLogVersion } from "../../ui/page/index.ts";
import { Icon } from "../../ui/controls/index.ts";
import { useStatusLine } from "../../ui/use-status-line.ts";
import { CardView } from "./CardView.tsx";
import { calmSince } from "./calm-since.ts";
import {
  cardSentence,
  chosenCard,
  incidentCards,
  isFirstCard,
  isGapPassing,
} from "./incident-cards.ts";
import { FirstCard } from "./FirstCard.tsx";
import { type KeyboardEvent, useState } from "react";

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
  const { isOpen, toggle } = useOpenCard(session, cards);
  const hasProblem = cards.some(isFirstCard);
  const hasFirst = hasProblem || needsAnswer(session.logs);
  const newest = cards.filter((group) => !isFirstCard(group)).slice(-most);
  const listed = incidentCards(session, nameOf, newest).toReversed();
  const buttonOf = useRovingTabIndex(listed.map(({ id }) => id));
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
        <ol className="card-list" aria-label={incidentsText.list}>
          {listed.map((card) => (
            <CardView
              key={card.id}
              card={card}
              session={session}
              sentence={cardSentence(session, card, nameOf)}
              nameOf={nameOf}
              elections={card.elections}
              isOpen={isOpen(card)}
              isLater={card.begin > playheadTime}
              isNow={card.end === undefined && isOutage(card) && isLive && !isByTest}
              onToggle={() => toggle(card)}
              button={buttonOf(card.id)}
            />
          ))}
        </ol>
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

/**
 * Tracks which card is open. Opening one also seeks to the start of its incident, unless that
 * incident is still going on in a live source.
 */
function useOpenCard(session: Session, cards: readonly Episode[]) {
  const actions = useActions();
  const incidentAt = useAppStore((state) => state.incidentAt);
  const cardId = useAppStore((state) => state.cardId);
  const chosen = chosenCard(cards, { incidentAt, cardId });
  const isOpen = ({ id }: Episode): boolean => id === chosen?.id;
  const toggle = (card: Episode): void => {
    if (isOpen(card)) actions.openIncident(undefined);
    else if (card.end === undefined && session.name.type !== "recording") {
      actions.openIncident(card.begin, card.id);
    } else jumpToStart(actions, card, session);
  };
  return { isOpen, toggle };
}

const STEPS: Readonly<Record<string, (index: number, count: number) => number>> = {
  ArrowDown: (index) => index + 1,
  ArrowUp: (index) => index - 1,
  Home: () => 0,
  End: (_, count) => count - 1,
};

/**
 * Makes the cards' buttons one tab stop, with arrow keys to move between them. `keys` has one key
 * for each button, in order. Each button must be in an `h3` inside an `ol`.
 */
function useRovingTabIndex(keys: readonly string[]) {
  const [focused, setFocused] = useState<string | undefined>(undefined);
  const stop = focused !== undefined && keys.includes(focused) ? focused : keys[0];
  return (key: string) => ({
    tabIndex: key === stop ? 0 : -1,
    onFocus: () => setFocused(key),
    onKeyDown: moveFocus,
  });
}

function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  const step = Object.hasOwn(STEPS, event.key) ? STEPS[event.key] : undefined;
  if (step === undefined) return;
  const buttons = [
    ...(event.currentTarget.closest("ol")?.querySelectorAll<HTMLElement>("h3 button") ?? []),
  ];
  event.preventDefault();
  buttons[step(buttons.indexOf(event.currentTarget), buttons.length)]?.focus();
}
