/**
 * Divides the single steps of an election into sections, one for each term, and says how each term
 * ended. For example: "Term 1: a led", "Term 2: nobody won", "Term 3: won in 12 ms".
 */
import { duration } from "#viewer/core/base/index.ts";
import { type NameOfUuid, boundOf, lengthText } from "../../detect/incidents/index.ts";
import type { StepDraft } from "./causal-order.ts";
import { type Round, describeRun } from "./joined-failures.ts";
import type { WasReadLate } from "./offset-bounds.ts";
import type { ReplaySection, ReplayStep } from "./replay.ts";
import type { WordingContext } from "./step-text.ts";

type Ending = Pick<ReplaySection, "outcome" | "reason">;

/** `drafts` has the draft of each of the `steps`. A stream without terms gets no sections. */
export function createSections(
  drafts: readonly StepDraft[],
  steps: readonly ReplayStep[],
  rounds: readonly Round[],
  isAside: (draft: StepDraft) => boolean,
  { state, span, nameOf }: WordingContext,
  wasReadLate: WasReadLate,
): readonly ReplaySection[] {
  const { leader, win } = state.records;
  const ledTerm = leader?.raft?.term;
  const wonTerm = win && (win.after?.raft?.term ?? drafts.at(-1)?.campaign?.term);

  const findTerm = ({ kind, campaign }: StepDraft, index: number): number | undefined => {
    if (kind === "win") return wonTerm;
    const isCause = index === 0 && campaign === undefined;
    return isCause ? ledTerm : campaign?.term;
  };

  const describeEnding = (term: number, first: number): Ending => {
    if (leader !== undefined && term === ledTerm) {
      return { outcome: `${nameOf(leader.uuid)} led`, reason: "" };
    }
    if (term === wonTerm) return describeWin(steps[first], steps.at(-1), wasReadLate);
    const isOpen = span.to === undefined && !state.byTerm.has(term + 1);
    const round = rounds.find((each) => each.term === term && !each.isOpen);
    return isOpen ? { outcome: "no winner yet", reason: "" } : describeFailure(round, nameOf);
  };

  const sections: ReplaySection[] = [];
  for (const [first, draft] of drafts.entries()) {
    const term = isAside(draft) ? undefined : findTerm(draft, first);
    const isPreVote = draft.campaign?.isPreVote === true;
    const title = `${isPreVote ? "Pre-vote for term" : "Term"} ${term}`;
    if (term === undefined || title === sections.at(-1)?.title) continue;

    // The steps of two terms may alternate. Only a term's first section says how it ended.
    const hasEnding = !isPreVote && !sections.some((each) => each.title === title);
    const ending = hasEnding ? describeEnding(term, first) : { outcome: "", reason: "" };
    sections.push({ first, title, ...ending });
  }

  return sections;
}

function describeWin(
  first: ReplayStep | undefined,
  last: ReplayStep | undefined,
  wasReadLate: WasReadLate,
): Ending {
  const tookMs = (last?.offset ?? 0) - (first?.offset ?? 0);
  const bound = boundOf([
    {
      ...(first && wasReadLate(first.at) && { beganUnseen: true }),
      ...(last && wasReadLate(last.at) && { endedUnseen: true }),
    },
  ]);
  const length = tookMs >= 1 ? lengthText(duration(tookMs), bound) : "";

  return {
    outcome: length === "" ? "won" : `won in ${length}`,
    reason: `${last?.headline} ${last?.explanation}`,
  };
}

function describeFailure(round: Round | undefined, nameOf: NameOfUuid): Ending {
  return {
    outcome: round?.isLost ? "nobody won" : "no winner seen",
    reason: round?.reason ? `${describeRun([round], nameOf).headline} ${round.reason}` : "",
  };
}
