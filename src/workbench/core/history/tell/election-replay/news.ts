/**
 * Tells what happens to the members around the voting: a leader is lost, or a member goes down or
 * comes back. Members that do the same share a beat.
 */
import { duration, formatWholeSeconds } from "#viewer/core/base/index.ts";
import { isTakingPart, isUnreachable } from "#viewer/core/cluster/index.ts";
import { followsLeader } from "#viewer/core/protocol/index.ts";
import { type Beat, type Single, beatOf } from "./beats.ts";
import type { StepDraft } from "./causal-order.ts";
import { isReturn } from "./phases.ts";
import type { ReplayStep } from "./replay.ts";
import { type WordingContext, briefNames, listNames } from "./step-text.ts";

const BACK = "is back";
const PLURALS: Readonly<Record<string, string>> = { is: "are", does: "do", goes: "go" };

export function tellNews(singles: readonly Single[], context: WordingContext): readonly Beat[] {
  const voting = singles.find(({ draft }) => draft.campaign || draft.kind === "win");
  const causes = singles.slice(0, voting?.index);
  const main = causes.find(({ draft }) => isOfLeader(draft)) ?? causes[0];

  const groups: [Single, ...Single[]][] = [];
  let open: Single[] | undefined;
  for (const single of singles) {
    const verb = verbOf(single, context);
    if (single !== main && isToldLoss(single, singles, context)) continue;
    if (verb !== undefined && open?.[0] && verb === verbOf(open[0], context)) {
      open.push(single);
    } else if (single === main || isNews(single.draft, context)) {
      groups.push([single]);
      open = groups.at(-1);
    }

    if (single.draft.campaign) open = undefined;
  }

  return groups.map((group) => tellGroup(group, context));
}

function isOfLeader({ changes: [change] }: StepDraft): boolean {
  return change?.before?.role === "leader";
}

function isDeposal(draft: StepDraft): boolean {
  return (
    draft.kind === "role" &&
    isOfLeader(draft) &&
    draft.changes[0]?.after?.inferred.deposedBy !== undefined
  );
}

/**
 * Whether a list only catches up with a loss that the replay has shown: the leader fell silent
 * before the first step, or it has voted for a candidate.
 */
function isToldLoss(
  { draft, index }: Single,
  singles: readonly Single[],
  { span: { lost, from } }: WordingContext,
): boolean {
  const { node, after } = draft.changes[0] ?? {};
  if (draft.kind !== "role" || !isOfLeader(draft) || isDeposal(draft)) return false;
  if (!followsLeader(after?.role) || after.isInactive) return false;

  const earlier = singles.filter((each) => each.index < index);
  const isSilent = after.inferred.isUnheard && lost?.uuid === node && lost?.how === "fell silent";
  if (isSilent) return (lost.at ?? from) <= (earlier[0]?.step.at ?? -Infinity);
  return earlier
    .flatMap(({ draft: { campaign, messages } }) => (campaign?.isPreVote ? [] : messages))
    .some(({ source, vote }) => source === node && vote === "granted");
}

function isNews(draft: StepDraft, context: WordingContext): boolean {
  const { kind, changes, messages } = draft;
  const { before, after } = changes[0] ?? {};
  if (kind === "win") return false;
  if (kind === "gap" || messages[0]?.kind === "transfer" || isBack(draft, context)) return true;
  return kind === "role" && (isOfLeader(draft) || before?.isInactive !== after?.isInactive);
}

/** A restarted or thawed member may first be seen when it campaigns or votes. */
function isBack(draft: StepDraft, context: WordingContext): boolean {
  return !isDeposal(draft) && (isReturn(draft) || isInReachAgain(draft, context));
}

/**
 * Whether an unreachable member takes part again in this step, as when a frozen process resumes.
 * That doesn't count during a split: we may only have reached its exporter.
 */
function isInReachAgain({ kind, changes: [change] }: StepDraft, { span }: WordingContext): boolean {
  if (kind === "gap" || !change?.before || !change.after) return false;
  const { before, after, at } = change;
  if (span.partitions.some(({ end = Infinity }) => at < end)) return false;
  return isUnreachable(before) && !isUnreachable(after) && isTakingPart(after) === "yes";
}

function verbOf({ draft, step }: Single, context: WordingContext): string | undefined {
  if (draft.kind === "win") return undefined;
  if (isBack(draft, context)) return BACK;
  return draft.kind === "role" ? step.changes[0]?.text : undefined;
}

function tellGroup(group: readonly [Single, ...Single[]], context: WordingContext): Beat {
  const { nameOf, state } = context;
  const [first] = group;
  const last = group.at(-1) ?? first;
  const verb = verbOf(first, context);
  const changes = group.flatMap(({ draft }) => draft.changes.slice(0, 1));
  const nodes = [...new Set(changes.map(({ node }) => node))];

  if (verb === undefined || (verb !== BACK && nodes.length === 1)) {
    const by = isDeposal(first.draft) ? changes[0]?.after?.inferred.deposedBy : undefined;
    const reply = by && state.deposingReply(nodes[0] ?? "", by);
    return beatOf(first, last, reply ? { messages: [reply] } : {});
  }

  const does =
    nodes.length > 1 ? verb.replace(/^\w+s\b/, (word) => PLURALS[word] ?? word.slice(0, -1)) : verb;
  const leader = verb !== BACK && changes.find(({ before }) => before?.role === "leader");
  const stands = nodes.length === 1 && first.draft.kind === "candidacy" ? nodes[0] : undefined;

  return beatOf(first, last, {
    kind: "role",
    label: `${briefNames(nodes, nameOf)} ${does}`,
    headline: `${listNames(nodes, nameOf)} ${does}.`,
    explanation: leader ? `${nameOf(leader.node)} was the leader.` : "",
    ...(stands && { explanation: "Its timer has run out.", timedOut: stands }),
    changes: group.flatMap(({ step }) => step.changes),
    messages: [],
    inReachAgain: group
      .filter(({ draft }) => isInReachAgain(draft, context))
      .flatMap(({ draft }) => draft.changes.slice(0, 1)),
  });
}

/** Words the absence of a member whose return as a candidate begins the election. */
export function describeAbsence(
  draft: StepDraft | undefined,
  context: WordingContext,
): Pick<ReplayStep, "label" | "headline" | "explanation" | "away"> | undefined {
  const [change] = draft?.kind === "candidacy" && isBack(draft, context) ? draft.changes : [];
  if (change?.before === undefined) return undefined;
  const { node, before, at: until } = change;
  const since = before.inferred.absence?.since ?? before.changedAt;
  if (since === undefined) return undefined;

  const name = context.nameOf(node);
  const how = before.isInactive ? "down" : "silent";
  const length = formatWholeSeconds(duration(until - since));
  if (length === "") return undefined;

  return {
    label: `${name} is ${how}`,
    headline: `${name} has been ${how} for over ${length}.`,
    explanation: "",
    away: { node, since, until },
  };
}
