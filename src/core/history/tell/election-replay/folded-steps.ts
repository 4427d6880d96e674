/**
 * Sums up each phase of an election in one *folded step*, from what was known at the phase's end.
 *
 * For example, the single steps "b is a candidate", "b asks c" and "b asks d" are the phase of the
 * request, and fold into "b asks for votes in term 2". All steps of a round that failed fold into
 * "Term 2: nobody wins". A folded step keeps its single steps as `parts`.
 */
import { groupBy, plural } from "../../../base/index.ts";
import { isTakingPart, isUnreachable } from "../../../stream/cluster/index.ts";
import { LATE_REPORT_MS } from "../../../stream/protocol/index.ts";
import type { Campaign } from "./campaigns.ts";
import type { StepDraft } from "./causal-order.ts";
import { quoteExchange } from "./own-words.ts";
import { type Phase, isAnswerTo, isReturn } from "./phases.ts";
import { PFSD_FOLLOWERS } from "./refusals.ts";
import type { ReplayStep } from "./replay.ts";
import {
  type StepWording,
  type WordingContext,
  briefNames,
  describeOwnVote,
  describeStep,
  explainFailure,
  listNames,
  quote,
  termText,
} from "./step-text.ts";

export interface FoldedPhase {
  readonly step: ReplayStep;
  /** Set if the round is over and no winner was seen. */
  readonly failure?: Failure;
  /** A member came back during the round, so its step is not joined with others. */
  readonly hasReturn?: boolean;
  /** Two steps that tell the round better than `step`, unless it is joined with others. */
  readonly halves?: readonly ReplayStep[] | undefined;
}

/** How a round ended in which no winner was seen. */
export interface Failure {
  readonly term: number | undefined;
  /** Whether it is certain that nobody won the round. */
  readonly isLost: boolean;
  /** Why nobody won, as a sentence; empty if the stream doesn't show it. */
  readonly reason: string;
  /** Whether the reason says which term it is about. */
  readonly namesTerm: boolean;
  /** The candidates that were refused by a voter with a more recent log. */
  readonly behind: readonly string[];
}

type Steps = readonly [ReplayStep, ...ReplayStep[]];

/** The most sentences after a step's headline. */
const SENTENCES_LIMIT = 3;

/**
 * Sums up a phase in one step. `parts` are its single steps, and `isOpen` says that the election is
 * still in this phase.
 */
export function foldPhase(
  phase: Phase,
  parts: Steps,
  isOpen: boolean,
  context: WordingContext,
): FoldedPhase {
  const inReachAgain = phase.drafts
    .filter((draft) => isInReachAgain(draft, context))
    .flatMap(({ changes }) => changes.slice(0, 1));

  if (phase.kind === "round") {
    const round = foldRound(phase, parts, isOpen, context);
    const hasReturn = inReachAgain.length > 0 || phase.drafts.some(isReturn);
    return { ...round, step: { ...round.step, inReachAgain }, hasReturn };
  }

  if (parts.length === 1) return { step: parts[0] };

  // Unless the phase has words of its own, it takes those of one step and lists the others.
  const main = chooseMainStep(phase, parts, context);
  const otherHeadlines = parts.filter((part) => part !== main).map((part) => part.headline);

  return {
    step: {
      ...joinSteps(parts),
      label: main.label,
      headline: main.headline,
      explanation: joinSentences([main.explanation, ...otherHeadlines]),
      messages: messagesOf(phase.drafts),
      ...describePhase(phase, context),
      inReachAgain,
    },
  };
}

/**
 * Chooses the step after which a phase is named, which is usually its first. An election's cause is
 * named for the loss of the leader, whatever was reported just before.
 */
function chooseMainStep(
  { kind }: Phase,
  parts: Steps,
  { span: { lost } }: WordingContext,
): ReplayStep {
  const [first] = parts;
  const isAboutLoss = kind === "cause" && lost !== undefined && !lost.transferredTo;
  if (!isAboutLoss || first.kind === "gap") return first;

  const loss = parts.find(
    ({ changes, at }) => changes[0]?.node === lost.uuid && at - first.at < LATE_REPORT_MS,
  );
  return loss ?? first;
}

function describePhase(phase: Phase, context: WordingContext): Partial<ReplayStep> {
  if (phase.kind === "request") return describeRequest(phase, context);
  if (phase.kind === "answers") return describeAnswers(phase, context);
  return phase.kind === "pre-vote" ? describePreVotes(phase, context) : {};
}

/**
 * Joins steps into one, which has the time of the first and the members and tallies of the last.
 */
export function joinSteps(steps: Steps): ReplayStep {
  const { waited: _, refusals: _refusals, ...first } = steps[0];
  const { cluster, tallies, at, picturedAt = at } = steps.at(-1) ?? first;
  const parts = steps.flatMap((step) => step.parts ?? step);
  const changes = parts.flatMap((part) => part.changes);

  return {
    ...first,
    // A candidacy may begin a moment before its term deposes the leader, which is offset 0.
    offset: Math.max(0, first.offset),
    cluster,
    tallies,
    picturedAt,
    changes,
    requests: [],
    parts,
  };
}

/** Joins the first few sentences, without empty or repeated ones. */
export function joinSentences(all: readonly string[]): string {
  return [...new Set(all)].filter(Boolean).slice(0, SENTENCES_LIMIT).join(" ");
}

function messagesOf(drafts: readonly StepDraft[]): StepDraft["messages"] {
  return drafts.flatMap(({ messages }) => messages);
}

/**
 * Chooses the messages that a folded step draws. It leaves out the requests if there are answers:
 * two candidates ask each other, and an arrow has room for only one message.
 */
function chooseMessages(drafts: readonly StepDraft[]): Pick<ReplayStep, "kind" | "messages"> {
  return drafts.some(({ kind }) => kind === "answer")
    ? { kind: "answer", messages: messagesOf(drafts.filter(({ kind }) => kind !== "requests")) }
    : { kind: "role", messages: messagesOf(drafts) };
}

function candidatesOf(drafts: readonly StepDraft[]): readonly string[] {
  return [...new Set(drafts.flatMap(({ campaign }) => campaign?.node ?? []))];
}

/**
 * The headlines of the steps in which a member goes down or comes back, or the leader changes its
 * role. A folded step must still mention these.
 */
function listNews(drafts: readonly StepDraft[], context: WordingContext): readonly string[] {
  return drafts.flatMap((draft) => {
    const { node = "", before, after } = draft.changes[0] ?? {};
    if (isInReachAgain(draft, context)) return `${context.nameOf(node)} is in reach again.`;
    // A restarted member may first be seen when it campaigns or votes.
    if (draft.kind !== "role") return isReturn(draft) ? `${context.nameOf(node)} is back.` : [];
    const isNews = before?.role === "leader" || before?.isInactive !== after?.isInactive;
    return isNews ? describeStep(draft, context).headline : [];
  });
}

/**
 * Whether an unreachable member takes part again in this step, as when a frozen process resumes.
 * That doesn't count during a split: we may only have reached its exporter.
 */
function isInReachAgain({ kind, changes: [change] }: StepDraft, { span }: WordingContext): boolean {
  if (kind === "gap" || !change?.before || !change.after) return false;
  const { before, after, at } = change;
  if (span.splits.some(({ end = Infinity }) => at < end)) return false;
  return isUnreachable(before) && !isUnreachable(after) && isTakingPart(after) === "yes";
}

/** Folds a round of voting that is not the winner's: it has failed, or is still going on. */
function foldRound(
  { campaign, drafts }: Phase,
  parts: Steps,
  isOpen: boolean,
  context: WordingContext,
): FoldedPhase {
  const { state, nameOf } = context;
  const term = campaign?.term;
  // Leave out pre-votes, and campaigns for other terms that happened at the same time.
  const ofRound = drafts.filter(
    ({ campaign: each }) => !each || (!each.isPreVote && each.term === term),
  );
  const step = { ...joinSteps(parts), ...chooseMessages(ofRound) };
  const news = listNews(drafts, context);

  const candidates = candidatesOf(ofRound);
  const areCandidates = plural(candidates.length, "is a candidate", "are candidates");
  const headline = `${listNames(candidates, nameOf)} ${areCandidates}${termText(" in", term)}.`;
  const lone = candidates.length === 1 ? candidates[0] : undefined;
  const quoted = lone === undefined ? "" : quoteExchange(lone, messagesOf(ofRound), nameOf);

  // Don't call the round a failure if it is still going on, or if its term is the winner's or
  // later.
  const wonTerm = state.records.win?.after?.raft?.term ?? Infinity;
  if (isOpen || (term ?? 0) >= wonTerm) {
    const label = `${briefNames(candidates, nameOf)} ${areCandidates}`;
    const explanation = joinSentences([quoted, "No winner is seen yet.", ...news]);
    return { step: { ...step, label, headline, explanation } };
  }

  const { failure, lacksMajority } = judgeFailure(term, ofRound, context);

  // Without a term, all that is known is that the attempt was not seen to succeed.
  if (term === undefined && lone !== undefined) {
    const wording = {
      label: `${nameOf(lone)} tries, no win seen`,
      headline: `${nameOf(lone)} became a candidate, but was not seen to win this time.`,
      explanation: joinSentences([quoted, ...news]),
    };
    return { step: { ...step, ...wording }, failure };
  }

  const explanation = joinSentences([failure.reason || headline, ...news]);
  const campaigns = state.byTerm.get(term) ?? [];
  const withoutMajority = lacksMajority && {
    withoutMajority: campaigns.map(({ node, first }) => ({ node, at: first.at })),
  };

  const whole = { ...step, ...describeFailures([failure]), explanation, ...withoutMajority };
  const isPlain = explanation === PFSD_FOLLOWERS && !campaigns.some((each) => each.skipsOwnVote);
  const halves = isPlain ? divideRound(whole, candidates, term, context) : undefined;
  return { step: whole, failure, halves };
}

/**
 * Divides a round in which the first candidate was refused by followers that stood only afterwards.
 * At its end they are all candidates, so that one picture can't show why they refused.
 */
function divideRound(
  { parts = [], label, headline }: ReplayStep,
  [candidate = "", ...rivals]: readonly string[],
  term: number | undefined,
  { nameOf }: WordingContext,
): readonly ReplayStep[] | undefined {
  const middle = parts.findIndex(
    ({ kind, changes, messages }) =>
      changes.some(({ node, status }) => status === "candidate" && node !== candidate) ||
      (kind === "requests" && messages[0]?.source !== candidate),
  );
  const [first, ...early] = parts.slice(0, Math.max(0, middle));
  const [second, ...late] = parts.slice(middle);
  const answers = early.filter(({ kind }) => kind === "answer");
  const areWaiting = answers.every(({ refusals }) => refusals?.[0]?.reason === "earlier term");
  const hasBothHalves = answers.length > 0 && areWaiting && rivals.length > 0;
  if (!first || !second || !hasBothHalves) return undefined;

  const name = nameOf(candidate);
  const stand = plural(rivals.length, "times out too, and votes", "time out too, and each votes");

  return [
    {
      ...joinSteps([first, ...early]),
      kind: "answer",
      messages: answers.flatMap(({ messages }) => messages),
      label: `${name} is refused`,
      headline: `${name} is refused${termText(" in", term)}.`,
      explanation: PFSD_FOLLOWERS,
    },
    {
      ...joinSteps([second, ...late]),
      kind: "role",
      messages: [],
      label,
      headline,
      explanation: `${listNames(rivals, nameOf)} ${stand} for itself.`,
    },
  ];
}

/** Works out why a round failed. `lacksMajority` says that no candidate could reach a majority. */
function judgeFailure(
  term: number | undefined,
  drafts: readonly StepDraft[],
  context: WordingContext,
): { readonly failure: Failure; readonly lacksMajority: boolean } {
  const { state } = context;
  const {
    reason = "",
    namesTerm = false,
    lacksMajority = false,
  } = term === undefined ? {} : explainFailure(term, context);

  const behind = candidatesOf(
    drafts.filter(({ campaign }) => campaign && state.ahead.has(campaign)),
  );
  const isLost = term !== undefined && state.isLost(term);
  return { failure: { term, reason, namesTerm, behind, isLost }, lacksMajority };
}

/**
 * Names one or more failed rounds. It says "nobody wins" only if that is certain for every term
 * from the first to the last: a term that was skipped may have had a winner.
 */
export function describeFailures(run: readonly Failure[]): Omit<StepWording, "explanation"> {
  const first = run[0]?.term;
  const last = run.at(-1)?.term;
  const isNumbered = first !== undefined && last !== undefined;
  const one = isNumbered ? `Term ${first}` : "This round";
  const many = isNumbered ? `Terms ${first} to ${last}` : `${run.length} rounds`;
  const which = run.length === 1 ? one : many;

  const areAllLost = run.every(({ isLost, term }, n) => isLost && term === (first ?? 0) + n);
  return areAllLost
    ? { label: `${which}: nobody wins`, headline: `Nobody wins ${which.toLowerCase()}.` }
    : {
        label: `${which}: no winner seen`,
        headline: `No winner is seen in ${which.toLowerCase()}.`,
      };
}

function describePreVotes({ drafts }: Phase, context: WordingContext): Partial<ReplayStep> {
  const candidates = candidatesOf(drafts);
  const ask = `${plural(candidates.length, "asks whether it", "ask whether they")} could win`;

  // Of the pre-votes that were granted, mention only those of the last campaign.
  const granted = drafts.filter(
    ({ messages: [first] }) => first?.vote === "granted" && !first.isLost,
  );
  const lastGranted = granted.filter(({ campaign }) => campaign === granted.at(-1)?.campaign);

  return {
    ...chooseMessages(drafts),
    label: `${briefNames(candidates, context.nameOf)} ${ask}`,
    headline: `${listNames(candidates, context.nameOf)} ${ask}.`,
    explanation: joinSentences([
      describeEqual(lastGranted, context)?.headline ?? "",
      ...listNews(drafts, context),
    ]),
  };
}

/** Describes several steps of the same kind, such as granted votes, as if they were one. */
function describeEqual(
  drafts: readonly StepDraft[],
  context: WordingContext,
): StepWording | undefined {
  const messages = messagesOf(drafts);
  const answers = drafts.flatMap((draft) => draft.answers);
  return drafts[0] && describeStep({ ...drafts[0], messages, answers }, context);
}

/** Describes how the winner became a candidate, and asked for votes. */
function describeRequest(
  { campaign, drafts }: Phase,
  context: WordingContext,
): Partial<ReplayStep> {
  if (campaign === undefined) return {};
  const { node, term } = campaign;

  const requests = drafts.filter((each) => each.kind === "requests" && each.campaign === campaign);
  // A candidate's messages of an unknown kind may be its requests, so they are quoted.
  const begin = drafts.findIndex((each) => each.campaign === campaign);
  const unknown = drafts
    .slice(begin)
    .filter(({ kind, messages }) => kind === "message" && messages[0]?.source === node);

  const does = requests.length > 0 ? "asks for votes" : "is a candidate";
  const label = `${context.nameOf(node)} ${does}${termText(" in", term)}`;

  return {
    label,
    headline: `${label}.`,
    messages: messagesOf([...unknown, ...requests]),
    explanation: joinSentences([
      ...unknown.map((draft) => describeStep(draft, context).headline),
      describeOwnVote(campaign),
      describeRivals(campaign, drafts, context),
      ...listNews(drafts, context),
      describeEqual(requests.slice(-1), context)?.explanation ?? "",
    ]),
  };
}

/** Names the other candidates of a campaign's term. Empty if there are none. */
function describeRivals(
  { node, term }: Campaign,
  drafts: readonly StepDraft[],
  { state, nameOf }: WordingContext,
): string {
  const ofTerm = drafts.filter(
    ({ campaign }) => campaign?.isPreVote === false && campaign.term === term,
  );
  const rivals = candidatesOf(ofTerm).filter((uuid) => uuid !== node);
  if (rivals.length === 0) return "";

  const hasOneDroppedOut = rivals.some((uuid) => {
    const rival = state.cluster.nodes.get(uuid);
    return rival?.role === "follower" || rival?.isInactive === true;
  });
  const areCandidates = hasOneDroppedOut
    ? plural(rivals.length, "was a candidate", "were candidates")
    : plural(rivals.length, "is a candidate", "are candidates");

  return `${listNames(rivals, nameOf)} ${areCandidates}, too.`;
}

/**
 * Describes the answers to the winner, with one sentence for each group of equal answers. The first
 * group, which is usually that of the granted votes, gives the step its headline.
 */
function describeAnswers(
  { campaign, drafts }: Phase,
  context: WordingContext,
): Partial<ReplayStep> {
  const winner = context.state.records.win?.node;
  const answers = drafts.filter((each) => isAnswerTo(each, winner, campaign));
  const sorted = answers.toSorted((a, b) => rankAnswer(a) - rankAnswer(b));

  const groups = groupBy(
    sorted,
    ({ messages: [first] }) =>
      `${first?.vote ?? quote(first?.label ?? first?.details ?? "")} ${first?.isLost}`,
  );
  const [main, ...others] = [...groups.values()].flatMap(
    (group) => describeEqual(group, context) ?? [],
  );
  const rest = others.map(({ headline, explanation }) => `${headline} ${explanation}`.trim());

  return {
    ...main,
    kind: answers.some(({ kind }) => kind === "answer") ? "answer" : "message",
    explanation: joinSentences([main?.explanation ?? "", ...rest, ...listNews(drafts, context)]),
    messages: messagesOf(sorted),
    requests: answers.flatMap((draft) => draft.answers.flatMap(({ request }) => request ?? [])),
  };
}

/** Granted votes come first, then answers that state no vote, refusals, and lost answers. */
function rankAnswer({ messages: [first] }: StepDraft): number {
  return first?.isLost === true ? 3 : ["granted", undefined, "refused"].indexOf(first?.vote);
}
