/** What an example of a rule is, and the incidents that examples are made of. Times are in seconds. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  type Absence,
  type Incident,
  type LeaderlessIncident,
  problemIncident,
} from "#workbench/core/history/detect/incidents/index.ts";
import type { Rules } from "#workbench/core/history/explain/rules/table.ts";
import type { ReportedProblem } from "#viewer/core/protocol/index.ts";
import { problem } from "../problem-fixture.ts";

export interface Example {
  readonly resultWith: (rules: Rules) => unknown;
  readonly expected: unknown;
}

/** Examples by the name of their rule. */
export type Examples = Readonly<Record<string, Example>>;

export function second(count: number): Instant {
  return instant(count * 1_000);
}

export function span(from: number, to: number): { begin: Instant; end: Instant } {
  return { begin: second(from), end: second(to) };
}

export function away(uuid: string, how: Absence["how"], from: number, to: number): Absence {
  return { type: "absence", uuid, how, wasLeader: false, isHearsay: false, ...span(from, to) };
}

export function memberEvent(uuid: string, event: "added" | "removed", at: number): Incident {
  return { type: "member-event", uuid, node: uuid, event, ...span(at, at) };
}

export function leaderless(
  from: number,
  to: number,
  more: Partial<LeaderlessIncident> = {},
): Incident {
  const votes = { candidacies: [], rounds: 1, votesAsked: 0, votesAnswered: 0 };
  return { type: "leaderless", ...votes, ...span(from, to), ...more };
}

/** b leads beside a. */
export function twoLeaders(from: number, to: number): Incident {
  return { type: "two-leaders", leaders: ["a", "b"], ...span(from, to) };
}

/** These of five voters are missing. */
export function missing(uuids: readonly string[], from: number, to: number): Incident {
  const lost = uuids.map((uuid) => ({ uuid, how: "went inactive" as const }));
  const active = 5 - lost.length;
  const type = active < 3 ? "quorum-lost" : "quorum-at-risk";
  return { type, lost, voters: 5, active, spare: active - 3, ...span(from, to) };
}

/** A problem that the source reports. Unless `more` differs, the member is unreachable. */
export function reported(
  uuid: string,
  from: number,
  to: number,
  more: Partial<ReportedProblem> = {},
): Incident {
  const times = { from: second(from), until: second(to) };
  return problemIncident({
    ...problem("unreachable", uuid, 0),
    effect: "no-vote",
    links: [],
    ...times,
    ...more,
  });
}

/** A problem that a detector has found. */
export function found(
  uuid: string,
  from: number,
  to: number,
  more: Partial<ReportedProblem>,
): Incident {
  return reported(uuid, from, to, { ...more, isObserved: true });
}

/** a is cut off from b and c. */
export function split(from: number, to: number): Incident {
  return found("a", from, to, { sides: [["a"], ["b", "c"]] });
}

/** Too few members answer a. */
export function unanswered(from: number, to: number): Incident {
  return found("a", from, to, { kind: "no-majority", effect: "no-writes" });
}

export function foundLate(incident: Incident): Incident {
  return { ...incident, beganUnseen: true };
}

export const STEPPED_DOWN = { uuid: "a", how: "stepped down" } as const;
