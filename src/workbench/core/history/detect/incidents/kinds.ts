/** The kinds of incident. A new one is a file in `kinds`, like `flapping.ts`, and a line here. */
import type { Incident, IncidentKind, IncidentType, IncidentsByType } from "./incident.ts";
import { ABSENCE } from "./kinds/absence.ts";
import { BROKEN_RULE } from "./kinds/broken-rule.ts";
import { ELECTION } from "./kinds/election.ts";
import { FLAPPING } from "./kinds/flapping.ts";
import { GAP } from "./kinds/gap.ts";
import { LEADER_CHANGE } from "./kinds/leader-change.ts";
import { LEADERLESS } from "./kinds/leaderless.ts";
import { MEMBER_EVENT } from "./kinds/member-event.ts";
import { PROBLEM } from "./kinds/problem.ts";
import { QUORUM_AT_RISK, QUORUM_LOST } from "./kinds/quorum.ts";
import { SNAPSHOT } from "./kinds/snapshot.ts";
import { TWO_LEADERS } from "./kinds/two-leaders.ts";
import { WIN } from "./kinds/win.ts";

/**
 * All kinds of incident, the worst first. The order decides which incident gives a card its title,
 * and which alarm is shown first.
 */
export const INCIDENT_KINDS: {
  readonly [Type in IncidentType]: IncidentKind<IncidentsByType[Type]>;
} = {
  "quorum-lost": QUORUM_LOST,
  "two-leaders": TWO_LEADERS,
  leaderless: LEADERLESS,
  "leader-change": LEADER_CHANGE,
  win: WIN,
  gap: GAP,
  problem: PROBLEM,
  "quorum-at-risk": QUORUM_AT_RISK,
  absence: ABSENCE,
  flapping: FLAPPING,
  "broken-rule": BROKEN_RULE,
  election: ELECTION,
  "member-event": MEMBER_EVENT,
  snapshot: SNAPSHOT,
};

export const WORST_FIRST = Object.keys(INCIDENT_KINDS) as readonly IncidentType[];

export function kindOf({ type }: Pick<Incident, "type">): IncidentKind<Incident> {
  return INCIDENT_KINDS[type];
}
