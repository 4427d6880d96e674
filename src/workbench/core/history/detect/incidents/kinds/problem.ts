/** A problem that the source reports, in its own words: a full disk, a rejected certificate. */
import { capital, displayText, instant } from "#viewer/core/base/index.ts";
import { stopsWrites, worstFirst } from "../../../../stream/analysis/index.ts";
import type { ReportedProblem } from "#viewer/core/protocol/index.ts";
import type { Incident, IncidentBase, IncidentKind, NameOfUuid } from "../incident.ts";
import { namesText } from "../phrases.ts";

export interface ProblemIncident extends IncidentBase {
  readonly type: "problem";
  readonly problem: ReportedProblem;
}

declare module "../incident.ts" {
  interface IncidentsByType {
    problem: ProblemIncident;
  }
}

const TITLE_LENGTH = 120;
const SENTENCE_LENGTH = 600;
/** The end of a title that names the members without a majority, which the label doesn't. */
const LACKS_MAJORITY = / lacks? a majority$/;

export const PROBLEM: IncidentKind<ProblemIncident> = {
  severity: "reported",
  title,
  sentence,
  alarm: {
    brief: () => "a problem",
    // Wait before raising the alarm, since a member that merely restarts is back sooner.
    afterMs: () => 2_000,
    key: ({ problem }) => problem.id,
    // A mere risk is not urgent, except for unreachable members: they may still work, but nobody
    // can see whether they do.
    isUrgent: ({ problem }) => problem.effect !== "risk" || problem.kind === "unreachable",
    text: ({ problem }) => ({
      title: displayText(problem.title, TITLE_LENGTH),
      advice: displayText(`${problem.sentence} ${problem.next.check}`.trim(), SENTENCE_LENGTH),
    }),
  },
};

/**
 * Returns the card's title. The source's own title is in the present tense, so a problem that has
 * ended uses its short label instead.
 */
function title({ problem, begin, end }: ProblemIncident, span: string, nameOf: NameOfUuid): string {
  const own = displayText(problem.title, TITLE_LENGTH);
  if (end === undefined) return own;

  const lasted = end > begin ? span : "";
  if (problem.effect === "split") return `${own}${lasted}`;

  if (problem.sides !== undefined && problem.sides.length > 2) {
    return `Split into ${problem.sides.length} sides${lasted}`;
  }

  // One member's lack of a majority is not the cluster's.
  if (problem.isObserved && problem.kind === "no-majority") {
    return `${stopsWrites(problem) ? "Leader without a majority" : "No majority in reach"}${lasted}`;
  }

  if (problem.effect === "risk" && LACKS_MAJORITY.test(own)) {
    return `${own.replace(LACKS_MAJORITY, " lacked a majority")}${lasted}`;
  }

  const label = `${displayText(problem.label, TITLE_LENGTH)}${lasted}`;
  return stopsWrites(problem) || problem.members.length === 0
    ? capital(label)
    : `${namesText(problem.members.map(nameOf))} · ${label}`;
}

function sentence({ problem, cutOff }: ProblemIncident): string {
  return `${cutOff && !problem.isObserved ? "Last known: " : ""}${displayText(problem.sentence, SENTENCE_LENGTH)}`;
}

export function problemIncident(problem: ReportedProblem): ProblemIncident {
  const { from, until, cutOff, beganUnseen, endedUnseen } = problem;
  const unseen = {
    ...(beganUnseen && { beganUnseen }),
    ...(endedUnseen && { endedUnseen }),
    ...(cutOff && { cutOff }),
  };
  const end = until !== undefined && { end: instant(until) };
  return { type: "problem", begin: instant(from), ...end, ...unseen, problem };
}

export function isProblem(incident: Incident): incident is ProblemIncident {
  return incident.type === "problem";
}

/** The problem that does the most harm. */
export function worstProblem(incidents: readonly Incident[]): ProblemIncident | undefined {
  const own = incidents.filter(isProblem);
  const [worst] = worstFirst(own.map(({ problem }) => problem));
  return own.find(({ problem }) => problem === worst);
}
