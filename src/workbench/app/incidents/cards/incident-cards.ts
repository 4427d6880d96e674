/**
 * Turns episodes into cards. A card's words depend on whether the source is
 * still sending, because nothing may be claimed about a silence.
 */
import {
  type Instant,
  duration,
  formatDuration,
  instant,
  memoizeWeak,
  sumOf,
} from "#viewer/core/base/index.ts";
import {
  type Episode,
  isHarmlessGap,
  repeatedGapsOf,
} from "#workbench/core/history/explain/index.ts";
import {
  episodeSentence,
  episodeSteps,
  episodeTitle,
  titleBegin,
  titleSince,
  titleUntil,
  titledIncidents,
} from "#workbench/core/history/tell/cards/index.ts";
import {
  type GroupContext,
  type IncidentStep,
  type NameOfUuid,
  heardLateText,
  isProblem,
  kindOf,
} from "#workbench/core/history/detect/incidents/index.ts";
import { QUIET_LOGS_MS, silenceLimits } from "#workbench/core/stream/failure-detector/index.ts";
import { isFromLogs } from "#viewer/core/cluster/index.ts";
import {
  type AppState,
  type Session,
  confirmedTime,
  testFaultAt,
  timedUntil,
  sessionHistory,
  sharedHistory,
} from "../../store/index.ts";
import { mayBeCausedByTest } from "../../ui/session-history.ts";
import { incidentsText } from "../incidents.text.ts";

export interface IncidentCard extends Episode {
  /** The card's heading, such as “No leader for 3.7 s”. */
  readonly title: string;
  /**
   * For an ongoing incident, since when its title has been true. That can be later than `begin`,
   * because the outage may have begun with something else.
   */
  readonly since: Instant | undefined;
  /** When what the title names began. */
  readonly titleAt: Instant;
  /** When that ended, if its beginning is unknown. */
  readonly until: Instant | undefined;
}

/**
 * Returns a card for each group, oldest first. A history can have thousands of groups, so pass only
 * those that are shown.
 */
export function incidentCards(
  session: Session,
  nameOf: NameOfUuid,
  groups: readonly Episode[] = sessionHistory(session).cards,
): readonly IncidentCard[] {
  const known = contextOf(session, nameOf);
  // A lost connection is timed up to now. Other incidents are timed only as far as messages confirm
  // them.
  const live = { now: session.liveTime(), nameOf };

  return groups.map((group) => {
    const isBlind = group.incidents.some((incident) => kindOf(incident).severity === "blind");
    return {
      ...group,
      title: episodeTitle(group, isBlind ? live : known),
      titleAt: titleBegin(group, known.now),
      until: titleUntil(group, known.now),
      since: group.end === undefined ? titleSince(group, known.now) : undefined,
    };
  });
}

/** The time that a card shows. */
export function shownTime({ since, until, titleAt }: IncidentCard): Instant {
  return since ?? until ?? titleAt;
}

/** Orders cards by the times that they show, which may be later than their episodes' beginnings. */
export function newestFirst<Card extends IncidentCard>(cards: readonly Card[]): readonly Card[] {
  return cards.toSorted((a, b) => shownTime(a) - shownTime(b)).toReversed();
}

/**
 * Whether this group is shown as the "first card", which covers all ongoing problems and is pinned
 * above the other cards.
 */
export function isFirstCard(card: Episode): boolean {
  return card.isFirstCard === true;
}

/** A gap is over and judged within this time, if the first retry succeeds. */
const RETRY_MS = 2_000;

/**
 * Whether a new gap will probably join an earlier card. Its own card and its advice then wait, or
 * they would push the others down for half a second at each idle timeout.
 */
export function isGapPassing(session: Session): boolean {
  const { cards } = sessionHistory(session);
  const last = cards.at(-1);
  return (
    last?.cause.type === "gap" &&
    !isHarmlessGap(last.cause) &&
    session.name.type !== "recording" &&
    session.liveTime() - last.begin < RETRY_MS &&
    cards.some(({ cause }) => isHarmlessGap(cause))
  );
}

export type CardChoice = Pick<AppState, "incidentAt" | "cardId">;

/** Finds the open card. If its episode has since joined another, its time leads to that one. */
export function chosenCard<Card extends Episode>(
  cards: readonly Card[],
  { incidentAt, cardId }: CardChoice,
): Card | undefined {
  if (incidentAt === undefined) return undefined;
  return cards.find(({ id }) => id === cardId) ?? cardAt(cards, incidentAt);
}

/** Finds the card of the incident that begins at `at`, or else the newest that was ongoing then. */
export function cardAt<Card extends Episode>(
  cards: readonly Card[],
  at: Instant,
): Card | undefined {
  const covers = ({
    begin,
    end = Infinity,
  }: {
    begin: number;
    end?: number | undefined;
  }): boolean => begin <= at && at <= end;

  return (
    cards.find(({ begin }) => begin === at) ??
    cards.findLast(({ incidents }) =>
      incidents.some((one) => isProblem(one) && one.begin === at),
    ) ??
    cards.findLast((card) => {
      const gaps = repeatedGapsOf(card);
      return gaps.length > 0 ? gaps.some(covers) : covers(card);
    }) ??
    cards.findLast(({ incidents }) => incidents.some(({ begin }) => begin === at))
  );
}

/** What happened and why, in a sentence or two. */
export function cardSentence(session: Session, card: IncidentCard, nameOf: NameOfUuid): string {
  const fault = card.incidents.some(mayBeCausedByTest)
    ? testFaultAt(session, card.begin)
    : undefined;
  const cause = fault?.cause ?? "";
  const sentence = episodeSentence(card, { ...contextOf(session, nameOf), isByTest: cause !== "" });
  const caveat = heardLateText(card.cause);
  return [cause, sentence, caveat, gapsSentence(session, card)].filter(Boolean).join(" ");
}

const gapsAmong = memoizeWeak((incidents: Episode["incidents"]) =>
  incidents.filter(({ type }) => type === "gap"),
);

/** Mentions the gaps within the time that the card's title gives. Empty if there are none. */
function gapsSentence(session: Session, card: IncidentCard): string {
  if (card.cause.type === "gap") return "";

  const titled = titledIncidents(card, lastKnownTime(session));
  const lengths = gapsAmong(sessionHistory(session).incidents).flatMap(({ begin, end }) => {
    if (end === undefined) return [];
    const isInside = (span: Pick<Episode, "begin"> & { end?: Instant | undefined }): boolean =>
      span.begin <= begin && end < (span.end ?? Infinity);
    return isInside(card) && titled.some(isInside) ? end - begin : [];
  });
  if (lengths.length === 0) return "";

  return incidentsText.spansGaps(lengths.length, formatDuration(duration(sumOf(lengths))));
}

/**
 * Returns the steps that an open card lists. A last step without a time says how things are now,
 * and is dropped while the source is silent.
 */
export function cardSteps(
  session: Session,
  card: IncidentCard,
  nameOf: NameOfUuid,
): readonly IncidentStep[] {
  const steps = episodeSteps(card, nameOf);
  return isSessionSilent(session) ? steps.filter(({ at }) => at !== undefined) : steps;
}

function contextOf(session: Session, nameOf: NameOfUuid): GroupContext {
  const knownAt = lastKnownTime(session);
  const now = timedUntil(session, knownAt);
  return {
    now,
    isSilent: now < knownAt || isSessionSilent(session),
    nameOf,
    lossesOf: sharedHistory(session).losses.count,
  };
}

export function isSessionSilent(session: Session): boolean {
  // Read the clock only once: two readings would differ, which would look like a silence.
  const now = session.liveTime();
  return confirmedTime(session, now) < now;
}

/**
 * Returns the instant up to which ongoing incidents are timed. If the source falls silent, that is
 * the end of its usual interval. Stopping at the last message instead would make a title's duration
 * jump backwards.
 */
function lastKnownTime(session: Session): Instant {
  const { cluster, pace } = session.journal.streamState;
  const quiet = isFromLogs(cluster) ? QUIET_LOGS_MS : silenceLimits(pace.usualInterval).quiet;
  return instant(Math.min(session.liveTime(), confirmedTime(session) + quiet));
}
