/** The cards of all incidents up to now, also while the past is shown: to go there. */
import { useState } from "react";
import {
  type IncidentGroup,
  type NameOfUuid,
  isOutage,
} from "../../../core/history/incidents/index.ts";
import { type Session, type View, instantFormat, lastConfirmation } from "../../store/index.ts";
import { needsAnswer, openedLogsOf } from "../../logs/opened/opened-logs.ts";
import { incidentsText } from "../incidents.text.ts";
import { jumpToStart, sessionHistory } from "../session-history.ts";
import { useActions, useSampled, useView } from "../../parts/page/index.ts";
import { Icon, shortLabel } from "../../parts/controls/index.ts";
import { useStatusLine } from "../../parts/status/index.ts";
import { CardView } from "./CardView.tsx";
import { calmSince } from "./calm-since.ts";
import { cardAt, cardSentence, incidentCards, isFirstCard } from "./incident-cards.ts";
import { useRovingTabIndex } from "./use-roving-tab-index.ts";
import { FirstCard } from "../lazy-problems.ts";

const LISTED = 200;
/** Titles of what lasts count whole seconds. */
const EVERY_MS = 1_000;

export function CardList({ session }: { session: Session }) {
  // Renders when messages arrive, also while the past is shown.
  useView((view) => view.version);
  useView((view) => view.time?.newMessages);
  const cluster = useView((view) => view.tableCluster);
  const format = useView(instantFormat);
  const playheadTime = useSampled((_view, now) => now, Object.is, EVERY_MS, viewedSession);
  const isLive = useView((view) => view.time === undefined);
  // While a source is silent, nobody knows whether the cluster is healthy.
  const isConfirmed = useSampled((view, now) => lastConfirmation(view, now) === undefined);
  // Renders together with the header, so that both count the same seconds.
  useStatusLine();
  const { groups, from, tracks } = sessionHistory(session);
  // Only the history still has the name of a member that was removed.
  const nameOf: NameOfUuid = (uuid) =>
    (!cluster.nodes.get(uuid)?.isDescribed && tracks.nodes.get(uuid)?.name) ||
    shortLabel(cluster, uuid);
  const { isOpen, toggle } = useOpenCards(session, groups, isLive);
  const hasProblem = groups.some(isFirstCard);
  const hasFirst = hasProblem || needsAnswer(openedLogsOf(session.name));
  const newest = groups.filter((group) => !isFirstCard(group)).slice(-LISTED);
  const listed = incidentCards(session, nameOf, newest).toReversed();
  const buttonOf = useRovingTabIndex(listed.map(({ key }) => key));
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
              key={card.key}
              card={card}
              session={session}
              sentence={cardSentence(session, card, nameOf)}
              nameOf={nameOf}
              isOpen={isOpen(card)}
              isLater={card.begin > playheadTime}
              isNow={card.end === undefined && isOutage(card) && isLive && !isByTest}
              onToggle={() => toggle(card)}
              button={buttonOf(card.key)}
            />
          ))}
        </ol>
      )}
      {groups.length - Number(hasProblem) > LISTED && (
        <p className="hint">{incidentsText.onlyNewest(LISTED)}</p>
      )}
      {from > 0 && <p className="hint">{incidentsText.forgotten(format(from))}</p>}
    </>
  );
}

const viewedSession = ({ session, time }: View): unknown => time ?? session;

/** The chosen card is open, and so is that of an outage now, unless the viewer closes it. */
function useOpenCards(session: Session, groups: readonly IncidentGroup[], isLive: boolean) {
  const actions = useActions();
  const incidentAt = useView((view) => view.incidentAt);
  const chosen = incidentAt === undefined ? undefined : cardAt(groups, incidentAt);
  /** The last outage that happened while the list was shown. */
  const [followed, setFollowed] = useState<{ readonly begin: number; readonly isOpen: boolean }>();
  const last = groups.findLast(isOutage);
  // An election may be over when it first shows, as after the watched exporter froze.
  const [shownSince] = useState(() => session.liveTime());
  const isNew =
    last !== undefined &&
    (last.end === undefined || last.begin > shownSince) &&
    last.begin !== followed?.begin;
  if (isLive && isNew) setFollowed({ begin: last.begin, isOpen: true });
  const isOpen = ({ begin }: IncidentGroup): boolean =>
    begin === chosen?.begin || (isLive && followed?.isOpen === true && begin === followed.begin);
  const toggle = (card: IncidentGroup): void => {
    if (card.begin === followed?.begin) setFollowed({ begin: card.begin, isOpen: !isOpen(card) });
    if (isOpen(card)) actions.openIncident(undefined);
    else if (card.end === undefined && session.name.type !== "recording") {
      actions.openIncident(card.begin);
    } else jumpToStart(actions, card.begin, session);
  };
  return { isOpen, toggle };
}
