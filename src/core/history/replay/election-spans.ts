/** Finds the elections of a history, and the time range that each one is replayed from. */
import { type Instant, firstIndexWhere, instant, memoizeWeak } from "../../base/index.ts";
import { type EventLogHistory, electionsOf } from "../fold/index.ts";
import type { Incident, IncidentGroup, LeaderLoss } from "../incidents/index.ts";

/** A candidate usually has its answers within this time. */
const VOTING_MS = 1_000;

export interface ElectionSpan {
  /** The end of the election before this one, unless this one continues it. */
  readonly after: number;
  /** When the leader was lost, or the first candidate stood. */
  readonly from: Instant;
  /** Absent while the election goes on. */
  readonly to: Instant | undefined;
  readonly winner: string | undefined;
  /** How the previous leader was lost, as the incident's card tells it. */
  readonly lost?: LeaderLoss | undefined;
  /** Who voted for the winner, if the source says that beside its messages. */
  readonly voters?: readonly string[] | undefined;
}

/** Returns the elections, oldest first. */
export function findElectionSpans(history: EventLogHistory): readonly ElectionSpan[] {
  return listElections(history.incidents, history);
}

/**
 * Lists the elections of a history. The result is cached by `incidents`, which stays the same list
 * until something changes.
 */
const listElections = memoizeWeak((incidents: readonly Incident[], history: EventLogHistory) => {
  const leaderships = history.leaderships.toSorted((a, b) => a.begin - b.begin);
  const predecessors = new Map(
    leaderships.map((leadership, index) => [leadership, leaderships[index - 1]]),
  );
  const explained = new Map(
    history.reported.explanations?.list
      .filter(({ type, term }) => type === "election" && term !== undefined)
      .map(({ term, node, voters }) => [`${term} ${node}`, voters]),
  );
  const losses = new Map(
    incidents
      .filter((each) => each.type === "leaderless" || each.type === "leader-change")
      .map(({ end, lost }) => [end, lost]),
  );
  const seen = electionsOf(leaderships, incidents).map(({ at, leadership, incident }) => {
    const before = leadership && predecessors.get(leadership);
    const lostAt = incident?.type === "leaderless" ? incident.lost?.at : before?.end;
    return {
      from: instant(Math.min(at, incident?.begin ?? at, lostAt ?? at)),
      to: leadership?.begin ?? incident?.end,
      winner: leadership?.uuid,
      voters: explained.get(`${leadership?.term} ${leadership?.uuid}`),
    };
  });
  // Logs also report elections that left no time without a leader, or whose winner was unknown.
  const ends = new Set(seen.map(({ to }) => to));
  const reported = incidents.flatMap((incident) =>
    (incident.type === "election" || incident.type === "leader-change") && !ends.has(incident.end)
      ? [{ from: incident.begin, to: incident.end, winner: incident.winner }]
      : [],
  );
  return [...seen, ...reported]
    .toSorted((a, b) => (a.to ?? Infinity) - (b.to ?? Infinity))
    .filter(({ to, winner }, index, all) => index === 0 || winner || to !== all[index - 1]?.to)
    .map((span, index, all) => ({
      ...span,
      lost: losses.get(span.to),
      after: all[index - (isContinued(all[index - 1], span) ? 2 : 1)]?.to ?? -Infinity,
    }));
});

type Outcome = Pick<ElectionSpan, "to" | "winner">;

/**
 * Whether an election continues the one before it, which ended without a winner just earlier. A
 * time without a leader also ends when the old leader is reconnected. A node that wins right after
 * that may have asked for its votes before.
 */
function isContinued(before: Outcome | undefined, { to, winner }: Outcome): boolean {
  if (before?.to === undefined || before.winner !== undefined) return false;
  return winner !== undefined && to !== undefined && to - before.to <= VOTING_MS;
}

/** The elections that belong to a group of incidents, which the page shows as one card. */
export function electionsOfCard(
  { incidents, begin, end }: IncidentGroup,
  spans: readonly ElectionSpan[],
): readonly ElectionSpan[] {
  const types = new Set(["leaderless", "leader-change", "two-leaders", "election"]);
  if (!incidents.some(({ type }) => types.has(type))) return [];
  const firstAfter = (at: number): number =>
    firstIndexWhere(0, spans.length, (index) => (spans[index]?.to ?? Infinity) > at);
  // Allow 1 ms, because groups that begin together are moved apart by a fraction of that.
  return spans.slice(firstAfter(begin - 1), firstAfter(end ?? Infinity));
}
