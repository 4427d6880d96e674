/**
 * Joins a long run of failed rounds into one step, so that a replay stays short.
 *
 * For example, terms 2 to 6 fail. Their five folded steps become the one step "Terms 2 to 6: nobody
 * wins", which gives the reason that most of them share.
 */
import { groupBy } from "../../../base/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import {
  type Failure,
  type FoldedPhase,
  describeFailures,
  joinSentences,
  joinSteps,
} from "./folded-steps.ts";
import type { ReplayStep, Spoiler } from "./replay.ts";

/** This many failed rounds in a row, or more, share one step. */
const SHORTEST_RUN = 3;

type Run = [FoldedPhase, ...FoldedPhase[]];

/** Returns the steps of these phases, with one step for each long run of failed rounds. */
export function joinFailures(
  phases: readonly FoldedPhase[],
  nameOf: NameOfUuid,
): readonly ReplayStep[] {
  return findRuns(phases).flatMap((run) =>
    run.length < SHORTEST_RUN
      ? run.flatMap(({ step, halves }) => halves ?? step)
      : joinRun(run, nameOf),
  );
}

/** Groups the failed rounds that follow each other. Any other phase is a run of its own. */
function findRuns(phases: readonly FoldedPhase[]): readonly Run[] {
  const runs: Run[] = [];
  for (const phase of phases) {
    const run = runs.at(-1);
    if (run !== undefined && mayBeJoined(run[0]) && mayBeJoined(phase)) {
      run.push(phase);
    } else {
      runs.push([phase]);
    }
  }

  return runs;
}

function mayBeJoined({ failure, hasReturn }: FoldedPhase): boolean {
  return failure !== undefined && !hasReturn;
}

function joinRun(run: Run, nameOf: NameOfUuid): ReplayStep {
  // Group the rounds by why they failed, with the commonest reason first.
  const explained = run.filter(({ failure }) => failure?.reason);
  const byReason = [...groupBy(explained, ({ failure }) => failure?.reason).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  const [commonest = []] = byReason;
  // That nobody could win for several rounds matters more than the commonest reason.
  const main =
    byReason.find((rounds) => rounds.length > 1 && rounds[0]?.step.withoutMajority) ?? commonest;

  // Unless one reason explains all rounds, a second sentence names a spoiler or the commonest one.
  const failures = run.flatMap(({ failure }) => failure ?? []);
  const spoiler = commonest.length === run.length ? undefined : findSpoiler(failures);
  const explanation = joinSentences([
    describeReason(main, run),
    spoiler ? describeSpoiler(spoiler, nameOf) : describeReason(commonest, run),
  ]);

  // The picture is that of the round which the first sentence explains.
  const { step: pictured } = main[0] ?? run[0];
  const { kind, messages, cluster, tallies, picturedAt = pictured.at } = pictured;
  const [first, ...later] = run;

  return {
    ...joinSteps([first.step, ...later.map(({ step }) => step)]),
    kind,
    messages,
    cluster,
    tallies,
    picturedAt,
    ...describeFailures(failures),
    ...(spoiler && { spoiler }),
    withoutMajority: main.flatMap(({ step }) => step.withoutMajority ?? []),
    explanation,
  };
}

/**
 * Gives the reason that these rounds share. If they are only a part of the run, it says which:
 * "Term 3 and 2 more: …".
 */
function describeReason(rounds: readonly FoldedPhase[], run: Run): string {
  const { term, reason = "", namesTerm = false } = rounds[0]?.failure ?? {};
  const isPart = rounds.length > 0 && rounds.length < run.length;
  if (!isPart || namesTerm) return reason;

  const more = rounds.length > 1 ? ` and ${rounds.length - 1} more` : "";
  return `Term ${term}${more}: ${reason}`;
}

/**
 * Finds the *spoiler*: the member that was most often a candidate with a log that was behind, if
 * that happened more than once.
 */
function findSpoiler(failures: readonly Failure[]): Spoiler | undefined {
  const candidates = [...new Set(failures.flatMap(({ behind }) => behind))].map((node) => ({
    node,
    terms: failures.filter(({ behind }) => behind.includes(node)).flatMap(({ term }) => term ?? []),
  }));
  const [first] = candidates.toSorted((a, b) => b.terms.length - a.terms.length);
  return first !== undefined && first.terms.length > 1 ? first : undefined;
}

function describeSpoiler({ node, terms }: Spoiler, nameOf: NameOfUuid): string {
  return `${nameOf(node)} stood at least ${terms.length} times with a log that was behind.`;
}
