/** Leaders keep changing. It is only an alarm: each election has its own card. */
import { type Instant, duration, later, since } from "../../../base/index.ts";
import { formatWholeSeconds } from "../../../stream/analysis/index.ts";
import type { Incident, IncidentBase, IncidentKind } from "../incident.ts";

interface ChurnIncident extends IncidentBase {
  readonly type: "churn";
  /** The number of elections. */
  readonly times: number;
  /** The first of them. An alarm keeps its `begin` when the oldest are forgotten. */
  readonly firstAt: Instant;
  /** When there were enough of them. */
  readonly enoughAt: Instant;
  readonly lastAt: Instant;
}

declare module "../incident.ts" {
  interface IncidentsByType {
    churn: ChurnIncident;
  }
}

/** So many elections, each within `CHURN_MS` of the last. It ends `CHURN_MS` after the last. */
const CHURN_ELECTIONS = 3;
const CHURN_MS = duration(60_000);

const ADVICE =
  "Leaders keep changing, so writes stall. Check whether the leaders' hosts or disks are slow, " +
  "and whether the election timeout is short for this network.";

export const CHURN: IncidentKind<ChurnIncident> = {
  severity: "warning",
  title,
  sentence: () => ADVICE,
  alarm: {
    brief: "leaders keep changing",
    afterMs: ({ begin, enoughAt }) => since(begin, enoughAt),
    isUrgent: () => false,
    text: (incident) => ({ title: title(incident), advice: ADVICE }),
  },
};

function title({ times, firstAt, lastAt }: ChurnIncident): string {
  return `${times} elections within ${formatWholeSeconds(since(firstAt, lastAt)) || "1 s"}`;
}

/** The churn that lasts after `last`, if there is one. */
export function churnOf(incidents: readonly Incident[], last: Instant): readonly Incident[] {
  const wins: Instant[] = [];
  for (const at of [...new Set(incidents.flatMap(winOf))].toSorted((a, b) => a - b)) {
    if (since(wins.at(-1) ?? at, at) > CHURN_MS) wins.length = 0;
    wins.push(at);
  }
  const [begin, enoughAt, lastAt] = [wins[0], wins[CHURN_ELECTIONS - 1], wins.at(-1)];
  if (begin === undefined || enoughAt === undefined || lastAt === undefined) return [];
  const end = later(lastAt, CHURN_MS);
  return end <= last
    ? []
    : [{ type: "churn", begin, end, times: wins.length, firstAt: begin, enoughAt, lastAt }];
}

/** A winner may be reported before the old leader's loss: then there is no time without one. */
function winOf(incident: Incident): Instant | readonly [] {
  if (incident.type !== "two-leaders") return "winner" in incident ? (incident.end ?? []) : [];
  const { hasReturned, beganUnseen, transferredTo, begin } = incident;
  const isBeforeWatching = beganUnseen && !incident.wasOutOfSight;
  return hasReturned || isBeforeWatching || transferredTo !== undefined ? [] : begin;
}
