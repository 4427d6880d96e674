/**
 * Decides which incidents are alarms, and how long each must last before it is one. To change when
 * an alarm is raised, change the constants here; for “no leader”, `leaderless-threshold.ts`.
 */
import { type Duration, type Instant, duration, since } from "../../base/index.ts";
import { type Incident, activeAs } from "../incidents/index.ts";
import type { Alarm } from "./alarm.ts";

export interface AlarmCondition extends Omit<Alarm, "raisedAt" | "isUnconfirmed"> {
  /** The alarm is raised after the condition has lasted this long. */
  readonly raiseAfter: Duration;
}

/** Raft allows two leaders in different terms for a moment. */
const TWO_LEADERS = duration(1_000);
/** Restarted nodes are back sooner. */
const QUORUM = duration(2_000);
/** Churn: `CHURN_ELECTIONS`, each within `CHURN_MS` of the last. Ends `CHURN_MS` after the last. */
export const CHURN_ELECTIONS = 3;
export const CHURN_MS = 60_000;

/** Ongoing conditions, and those that ended at `last` or later. */
export function conditionsOf(
  incidents: readonly Incident[],
  last: Instant,
  leaderlessThreshold: Duration,
): readonly AlarmCondition[] {
  const conditions: AlarmCondition[] = [];
  for (const incident of incidents) {
    if (incident.end !== undefined && incident.end < last) continue;
    const condition = conditionOf(incident, leaderlessThreshold);
    if (condition !== undefined) conditions.push(condition);
  }
  return [...conditions, ...churnOf(incidents, last)];
}

function conditionOf(
  incident: Incident,
  leaderlessThreshold: Duration,
): AlarmCondition | undefined {
  if (incident.type === "gap" || incident.type === "leader-change") return undefined;
  const { begin, end, cutOff } = incident;
  const range = { begin, ...(end !== undefined && { end }), ...(cutOff && { cutOff }) };
  const alarm = (
    type: Alarm["type"],
    raiseAfter: Duration,
    about: Pick<Alarm, "uuids"> & Partial<Alarm>,
  ): AlarmCondition => ({ ...range, key: type, type, raiseAfter, ...about });
  switch (incident.type) {
    case "leaderless":
      return alarm("no-leader", leaderlessThreshold, { uuids: [], ...exporterOf(incident) });
    case "two-leaders":
      return alarm("two-leaders", TWO_LEADERS, { uuids: incident.leaders });
    case "quorum-at-risk":
    case "quorum-lost": {
      const { type, spare, active, voters } = incident;
      const about = {
        uuids: [],
        spare,
        active,
        voters,
        activeAs: activeAs(incident),
        ...exporterOf(incident),
      };
      return alarm(type, QUORUM, { key: `${type} ${spare}`, ...about });
    }
    case "flapping":
      break;
  }
  const { uuid, times } = incident;
  return alarm("churn", duration(0), { key: `churn ${uuid}`, uuids: [uuid], times });
}

function exporterOf({ exporter }: { readonly exporter?: string }): Pick<Alarm, "exporter"> {
  return exporter === undefined ? {} : { exporter };
}

/** Finds elections that follow each other within `CHURN_MS`. */
function churnOf(incidents: readonly Incident[], last: Instant): readonly AlarmCondition[] {
  const wins: Instant[] = [];
  for (const incident of incidents) {
    if (!("winner" in incident)) continue;
    if (incident.end === undefined || incident.end <= last - 2 * CHURN_MS) continue;
    const before = wins.at(-1);
    if (before !== undefined && since(before, incident.end) > CHURN_MS) wins.length = 0;
    wins.push(incident.end);
  }
  const [begin] = wins;
  const newest = wins.at(-1);
  const enough = wins[CHURN_ELECTIONS - 1];
  if (begin === undefined || newest === undefined || enough === undefined) return [];
  const until = (newest + CHURN_MS) as Instant;
  if (until <= last) return [];
  const about = { key: "churn", type: "churn", uuids: [], times: wins.length } as const;
  return [{ ...about, begin, raiseAfter: since(begin, enough), end: until }];
}
