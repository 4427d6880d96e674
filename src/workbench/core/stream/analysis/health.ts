/**
 * Turns a `Situation` into the texts of the page's header and of `status`: who leads or what is
 * wrong, how many voters are up, and how many may fail. The verdict itself is made in
 * `situation.ts`.
 */
import { type Duration, displayText, since, formatDuration } from "#viewer/core/base/index.ts";
import { majorityOf, nameOf, isFromLogs } from "#viewer/core/cluster/index.ts";
import { noLeaderTextOf } from "./no-leader-text.ts";
import { absenceClause, briefsOf, candidatesText, causeText, leadersText } from "./reasons.ts";
import { type Situation, isHearsay } from "./situation.ts";
import { isOutageState } from "./cluster-health.ts";
import { learnersText, toleranceText, votersText } from "./voters-text.ts";

/** The words for a situation. Those that don't apply are empty. */
export interface Health extends Pick<Situation, "state" | "level"> {
  /** The main statement: “node-3 leads”, “No leader for 4.2 s”, “No majority for 12 s”. */
  readonly headline: string;
  /** The headline in the past tense, for when the state is out of date: “node-3 led”. */
  readonly lastKnown: string;
  /** Whether the headline says for how long. */
  readonly hasDuration: boolean;
  /** The name of the node whose view the headline gives, unless it says so itself. */
  readonly viewer: string | undefined;
  /** Why the cluster is in trouble: “node-4 went down”. */
  readonly cause: string;
  /** A problem that is not known to stop writes: “c can't join”. */
  readonly problem: string;
  /** “Health not confirmed: no reply from c has been seen yet”, while evidence is missing. */
  readonly doubt: string | undefined;
  /** What is happening or follows: “node-2 is asking for votes”, “Nothing can be committed”. */
  readonly outlook: string;
  /** Whose view this is, and the count of voters: “seen from a”, “5 of 5 voters up”. */
  readonly voters: readonly string[];
  /** How many voters may fail: “tolerates 2 failures”. */
  readonly tolerance: string;
  /** `voters`, `tolerance` and any learners that are down. */
  readonly figures: readonly string[];
  /** The problems and the figures in one line: “5 of 5 voters up · tolerates 2 failures”. */
  readonly quorum: string;
}

/** Words a situation. `formatSpan` formats how long an outage has lasted; "" hides the duration. */
export function describeSituation(
  situation: Situation,
  formatSpan: (span: Duration) => string = formatDuration,
): Health {
  const { kind, state, level, trouble, cluster, at, begin = at, cause, viewer, doubt } = situation;

  const isTimed = (kind === "leaderless" || kind === "no-majority") && begin < at;
  const lasted = isTimed ? formatSpan(since(begin, at)) : "";
  const span = lasted && ` for ${lasted}${situation.beganUnseen ? " or longer" : ""}`;
  const problems = problemsText(situation);
  const [headline, lastKnown] = chooseHeadlines(situation, span, problems);

  const isOutageByProblem = trouble === "problem" && isOutageState(state);
  const counts = describeCounts(situation, isOutageByProblem);
  const needsViewer = trouble === "leaderless" || situation.outlook === "too-few";
  // With "only-problem", the headline names the problem already.
  const needsProblem = trouble === "problem" && kind !== "only-problem";

  return {
    ...counts,
    state,
    level,
    headline,
    lastKnown,
    hasDuration: lasted !== "",
    viewer: needsViewer && viewer ? viewerName(viewer) : undefined,
    cause: cause ? causeText(cause, cluster) : isOutageByProblem ? problems : "",
    problem: situation.hasProblem ? problems : "",
    doubt:
      situation.isInDoubt && doubt && `Health not confirmed: ${displayText(doubt.clause, 400)}`,
    outlook: outlookText(situation),
    quorum: [needsProblem && problems, ...counts.figures].filter(Boolean).join(" · "),
  };
}

function problemsText({ kind, cluster, causes }: Situation): string {
  if (kind === "groups") return cluster.origin?.status?.trouble ?? "";
  // Say “last reported”, because filtered logs may lack the line that ended the problem.
  return `${cluster.origin?.inconclusive ? "Last reported: " : ""}${briefsOf(causes, cluster)}`;
}

type Headlines = readonly [present: string, lastKnown: string];

/** `span` is the outage's duration, such as " for 4.2 s", or empty. */
function chooseHeadlines(situation: Situation, span: string, problems: string): Headlines {
  const { kind, cluster, subjects = [], causes } = situation;
  const names = subjects.map(nameOf);
  const [name] = names;

  switch (kind) {
    case "no-members":
      return ["No node known yet", "no node"];
    case "groups":
      return withLastKnown(cluster.origin?.status?.headline ?? "");
    case "led":
      return [`${name} leads`, `${name} led`];
    case "writes-fail":
      return [`${name} leads, but writes fail`, `${name} led, but writes failed`];
    case "rival-leaders":
      return withLastKnown(
        names.length > 1 ? leadersText(names) : displayText(causes[0]?.title ?? ""),
      );
    case "leaderless":
      return withLastKnown(`${noLeaderTextOf(cluster, situation.outageClock?.hadClaimant)}${span}`);
    case "no-majority":
      return describeNoMajority(situation, span);
    case "electing":
      return withLastKnown("Election under way");
    case "claimed":
      return [`${name} claims to lead`, `${name} claimed to lead`];
    case "leader-unconfirmed":
      return ["Leader not confirmed", ""];
    case "no-known-leader":
      return withLastKnown(`None of ${cluster.counts.voters} known nodes leads`);
    case "only-problem":
      return [problems, ""];
    case "unknown":
      break;
  }

  return ["Leader not known", ""];
}

function describeNoMajority({ viewer, minority, outlook }: Situation, span: string): Headlines {
  if (viewer === undefined) return withLastKnown(`No majority${span}`);
  if (minority && outlook === "too-few") {
    return [
      `No majority: ${absenceClause(minority.inactive.map(nameOf), "inactive")}`,
      "no majority",
    ];
  }
  return [`${nameOf(viewer)} reaches no majority`, `${nameOf(viewer)} reached no majority`];
}

/**
 * Returns a headline, such as “No majority”, with the form that follows “Last known:” once the
 * state is out of date. That form only has its first letter in lower case. So the headline must not
 * begin with a node's name, nor have a verb, which would need the past tense.
 */
function withLastKnown(headline: string): Headlines {
  return [headline, `${headline.charAt(0).toLowerCase()}${headline.slice(1)}`];
}

function outlookText({ outlook, candidates, cluster }: Situation): string {
  if (outlook === "election") return candidatesText(candidates);
  if (outlook === "too-few") return `A majority takes ${majorityOf(cluster.counts)}`;
  return outlook ? OUTLOOK_TEXTS[outlook] : "";
}

const OUTLOOK_TEXTS = {
  "no-commits": "Nothing can be committed",
  "may-be-cut-off": "It may be cut off",
  "out-of-reach": "No majority in reach",
} as const;

/**
 * The texts that count voters. They are left out where a count would mislead: “5 of 5 voters up”
 * would, during an outage that a problem causes, such as a full disk.
 */
function describeCounts(
  situation: Situation,
  isOutageByProblem: boolean,
): Pick<Health, "voters" | "tolerance" | "figures"> {
  const { kind, cluster, view, isInDoubt } = situation;
  const isUncounted = kind === "groups" || cluster.origin?.inconclusive;
  const voters = isUncounted || (isOutageByProblem && !view) ? [] : votersText(situation);

  if (kind === "only-problem") {
    // If the logs don't name all members, a count of voters would mislead, so ask for more logs.
    const lacksLogs = !isUncounted && isFromLogs(cluster) && cluster.counts.listed === 0;
    const figures = ["leader not known", ...(lacksLogs ? ["add more logs"] : voters)];
    return { voters: figures, tolerance: "", figures };
  }

  if (kind === "groups" && situation.state === "healthy") {
    return { voters, tolerance: "", figures: [problemsText(situation)] };
  }

  if (isUncounted || isOutageByProblem) return { voters, tolerance: "", figures: [] };
  if (isInDoubt) return { voters, tolerance: "", figures: [...voters, "health not confirmed"] };

  const tolerance = toleranceText(situation);
  const learners = isHearsay(situation) ? "" : learnersText(cluster);
  return { voters, tolerance, figures: [...voters, tolerance, learners] };
}

/** A member that is down sees nothing, though its exporter may still report. */
function viewerName(viewer: NonNullable<Situation["viewer"]>): string {
  return viewer.isInactive ? `${nameOf(viewer)}’s exporter` : nameOf(viewer);
}
