/** Leaders keep changing. It is only an alarm: each election has its own card. */
import { type Instant, duration, later, since } from "../../../base/index.ts";
import { formatWholeSeconds } from "../../../stream/analysis/index.ts";
import type { Incident, IncidentBase, IncidentKind } from "../incident.ts";

interface ChurnIncident extends IncidentBase {
  readonly type: "churn";
  /** The number of elections. */
  readonly times: number;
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

function title({ times, begin, lastAt }: ChurnIncident): string {
  return `${times} elections within ${formatWholeSeconds(since(begin, lastAt)) || "1 s"}`;
}

/** The churn that lasts after `last`, if there is one. */
export function churnOf(incidents: readonly Incident[], last: Instant): readonly Incident[] {
  const wins: Instant[] = [];
  for (const incident of incidents) {
    if (!("winner" in incident)) continue;
    if (incident.end === undefined || incident.end <= last - 2 * CHURN_MS) continue;
    const before = wins.at(-1);
    if (before !== undefined && since(before, incident.end) > CHURN_MS) wins.length = 0;
    wins.push(incident.end);
  }
  const [begin, enoughAt, lastAt] = [wins[0], wins[CHURN_ELECTIONS - 1], wins.at(-1)];
  if (begin === undefined || enoughAt === undefined || lastAt === undefined) return [];
  const end = later(lastAt, CHURN_MS);
  return end <= last ? [] : [{ type: "churn", begin, end, times: wins.length, enoughAt, lastAt }];
}
