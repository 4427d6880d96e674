/** Sums up each phase of an election in one folded step, from what was known at the phase's end. */
import { groupBy, plural } from "../../../base/index.ts";
import { isTakingPart, isUnreachable } from "../../../stream/cluster/index.ts";
import { LATE_REPORT_MS } from "../../../stream/protocol/index.ts";
import type { StepDraft } from "./causal-order.ts";
import { quoteExchange } from "./own-words.ts";
import { type Phase, isAnswerTo, isReturn } from "./phases.ts";
import type { ReplayStep, Spoiler, StepMessage } from "./replay.ts";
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
}

interface Failure {
  readonly term: number | undefined;
  /** Whether it is certain that nobody won the round. */
  readonly isLost: boolean;
  readonly reason: string;
  /** Whether the reason says which term it is about. */
  readonly namesTerm: boolean;
  /** The candidates that were refused by a voter with a more recent log. */
  readonly behind: readonly string[];
}

/** This many failed rounds in a row, or more, share one step. */
const RUN = 3;
/** The most sentences after a step's headline. */
const SENTENCES = 3;

/**
 * Sums up a phase in one step. `parts` are its single steps, and `isOpen` says that the election is
 * still in this phase.
 */
export function foldPhase(
  phase: Phase,
  parts: readonly [ReplayStep, ...ReplayStep[]],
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
  // The first step is named for the loss of the leader, whatever was reported just before.
  const { lost } = context.span;
  const isCause =
    phase.kind === "cause" && lost !== undefined && !lost.transferredTo && parts[0].kind !== "gap";

  const main =
    parts.find(
      ({ changes, at }) =>
        isCause && at - parts[0].at < LATE_REPORT_MS && changes[0]?.node === lost.uuid,
    ) ?? parts[0];

  const { label, headline, explanation } = main;
  const rest = parts.filter((part) => part !== main).map((part) => part.headline);
  const inOrder = { label, headline, explanation: sentences([explanation, ...rest]) };
  const messages = messagesOf(phase.drafts);
  const wording = { ...inOrder, messages, ...describePhase(phase, context) };

  return { step: { ...join(parts), ...wording, inReachAgain } };
}

function describePhase(phase: Phase, context: WordingContext): Partial<ReplayStep> {
  if (phase.kind === "request") return describeRequest(phase, context);
  if (phase.kind === "answers") return describeAnswers(phase, context);
  return phase.kind === "pre-vote" ? describePreVotes(phase, context) : {};
}

/**
 * Joins steps into one, which has the time of the first and the members and tallies of the last.
 */
function join(steps: readonly [ReplayStep, ...ReplayStep[]]): ReplayStep {
  const { waited: _, ...first } = steps[0];
  const { cluster, tallies, at, picturedAt = at } = steps.at(-1) ?? first;
  const parts = steps.flatMap((step) => step.parts ?? step);
  const changes = parts.flatMap((part) => part.changes);

  // A candidate may stand a moment before its term deposes the leader.
  return {
    ...first,
    offset: Math.max(0, first.offset),
    cluster,
    tallies,
    picturedAt,
    changes,
    requests: [],
    parts,
  };
}

function sentences(all: readonly string[]): string {
  return [...new Set(all)].filter(Boolean).slice(0, SENTENCES).join(" ");
}

function messagesOf(drafts: readonly StepDraft[]): readonly StepMessage[] {
  return drafts.flatMap(({ messages }) => messages);
}

/**
 * Chooses the messages that a folded step draws. It leaves out the requests if there are answers:
 * two candidates ask each other, and an arrow has room for only one message.
 */
function exchangeOf(drafts: readonly StepDraft[]): Pick<ReplayStep, "kind" | "messages"> {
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
function newsIn(drafts: readonly StepDraft[], context: WordingContext): readonly string[] {
  return drafts.flatMap((draft) => {
    const { node = "", before, after } = draft.changes[0] ?? {};
    if (isInReachAgain(draft, context)) return `${context.nameOf(node)} is in reach again.`;
    // A restarted member may first be seen when it stands or votes.
    if (draft.kind !== "role") return isReturn(draft) ? `${context.nameOf(node)} is back.` : [];
    const isNews = before?.role === "leader" || before?.isInactive !== after?.isInactive;
    return isNews ? describeStep(draft, context).headline : [];
  });
}

/** Whether a member thaws in this step. During a split, we may only have found its exporter. */
function isInReachAgain({ kind, changes: [change] }: StepDraft, { span }: WordingContext): boolean {
  if (kind === "gap" || !change?.before || !change.after) return false;
  const { before, after, at } = change;
  if (span.splits.some(({ end = Infinity }) => at < end)) return false;
  return isUnreachable(before) && !isUnreachable(after) && isTakingPart(after) === "yes";
}

function foldRound(
  { campaign, drafts }: Phase,
  parts: readonly [ReplayStep, ...ReplayStep[]],
  isOpen: boolean,
  context: WordingContext,
): FoldedPhase {
  const { state, nameOf } = context;
  const term = campaign?.term;
  const own = drafts.filter(
    ({ campaign: each }) => !each || (!each.isPreVote && each.term === term),
  );
  const step = { ...join(parts), ...exchangeOf(own) };
  const candidates = candidatesOf(own);
  const news = newsIn(drafts, context);
  const stand = plural(candidates.length, "is a candidate", "are candidates");
  const headline = `${listNames(candidates, nameOf)} ${stand}${termText(" in", term)}.`;
  const lone = candidates.length === 1 ? candidates[0] : undefined;

  const words =
    lone === undefined
      ? ""
      : quoteExchange(
          lone,
          own.flatMap(({ messages }) => messages),
          nameOf,
        );

  // Don't call the round a failure if it is still going on, or if its term is the winner's or
  // later.
  if (isOpen || (term ?? 0) >= (state.records.win?.after?.raft?.term ?? Infinity)) {
    const label = `${briefNames(candidates, nameOf)} ${stand}`;
    const explanation = sentences([words, "No winner is seen yet.", ...news]);
    return { step: { ...step, label, headline, explanation } };
  }

  const {
    reason = "",
    namesTerm = false,
    isStranded = false,
  } = term === undefined ? {} : explainFailure(term, context);

  const refused = own.filter((draft) => draft.campaign && state.ahead.has(draft.campaign));
  const behind = candidatesOf(refused);

  const failure = {
    term,
    reason,
    namesTerm,
    behind,
    isLost: term !== undefined && state.isLost(term),
  };
  if (term === undefined && lone !== undefined) {
    const wording = {
      label: `${nameOf(lone)} tries, no win seen`,
      headline: `${nameOf(lone)} became a candidate, but was not seen to win this time.`,
      explanation: sentences([words, ...news]),
    };
    return { step: { ...step, ...wording }, failure };
  }

  const explanation = sentences([reason || headline, ...news]);
  const candidacies = (state.byTerm.get(term) ?? []).map(({ node, first }) => ({
    node,
    at: first.at,
  }));

  const stranded = isStranded && { stranded: candidacies };
  return { step: { ...step, ...describeFailures([failure]), explanation, ...stranded }, failure };
}

function describeFailures(run: readonly Failure[]): Omit<StepWording, "explanation"> {
  const first = run[0]?.term;
  const last = run.at(-1)?.term;
  const isNumbered = first !== undefined && last !== undefined;
  const one = isNumbered ? `Term ${first}` : "This round";
  const many = isNumbered ? `Terms ${first} to ${last}` : `${run.length} rounds`;
  const which = run.length === 1 ? one : many;

  return run.every(({ isLost, term }, n) => isLost && term === (first ?? 0) + n)
    ? { label: `${which}: nobody wins`, headline: `Nobody wins ${which.toLowerCase()}.` }
    : {
        label: `${which}: no winner seen`,
        headline: `No winner is seen in ${which.toLowerCase()}.`,
      };
}

/** Gives a long run of failed rounds one step, with the commonest reason. */
export function joinFailures(
  phases: readonly FoldedPhase[],
  nameOf: WordingContext["nameOf"],
): readonly ReplayStep[] {
  const runs: [FoldedPhase, ...FoldedPhase[]][] = [];
  for (const phase of phases) {
    const run = runs.at(-1);
    if (run && [run[0], phase].every(({ failure, hasReturn }) => failure && !hasReturn)) {
      run.push(phase);
    } else {
      runs.push([phase]);
    }
  }

  return runs.flatMap((run) => {
    const steps = run.map(({ step }) => step);
    if (run.length < RUN) return steps;

    const failures = run.flatMap(({ failure }) => failure ?? []);
    const explained = run.filter(({ failure }) => failure?.reason);
    const byReason = [...groupBy(explained, ({ failure }) => failure?.reason).values()].toSorted(
      (a, b) => b.length - a.length,
    );
    const [most = []] = byReason;

    // That nobody could win for several rounds matters more than the commonest reason.
    const first = byReason.find((rounds) => rounds.length > 1 && rounds[0]?.step.stranded) ?? most;
    const tell = (rounds: readonly FoldedPhase[]): string => {
      const { term, reason = "", namesTerm = false } = rounds[0]?.failure ?? {};
      const more = rounds.length > 1 ? ` and ${rounds.length - 1} more` : "";
      const isPlain = [0, run.length].includes(rounds.length) || namesTerm;
      return isPlain ? reason : `Term ${term}${more}: ${reason}`;
    };

    const spoiler = most.length === run.length ? undefined : spoilerOf(failures);
    const spoiled = spoiler
      ? `${nameOf(spoiler.node)} stood at least ${spoiler.terms.length} times with a log that was behind.`
      : "";
    const explanation = sentences([tell(first), spoiled || tell(most)]);

    // The picture is that of the round which the sentence explains.
    const { step } = first[0] ?? run[0];
    const { kind, messages, cluster, tallies, picturedAt = step.at } = step;
    const joined = join([run[0].step, ...steps.slice(1)]);

    return {
      ...joined,
      kind,
      messages,
      cluster,
      tallies,
      picturedAt,
      ...describeFailures(failures),
      ...(spoiler && { spoiler }),
      stranded: first.flatMap((round) => round.step.stranded ?? []),
      explanation,
    };
  });
}

/** The member that stood most often with a log that was behind, if it did so more than once. */
function spoilerOf(failures: readonly Failure[]): Spoiler | undefined {
  const candidates = [...new Set(failures.flatMap(({ behind }) => behind))].map((node) => ({
    node,
    terms: failures.filter(({ behind }) => behind.includes(node)).flatMap(({ term }) => term ?? []),
  }));
  const [first] = candidates.toSorted((a, b) => b.terms.length - a.terms.length);
  return first !== undefined && first.terms.length > 1 ? first : undefined;
}

function describePreVotes({ drafts }: Phase, context: WordingContext): Partial<ReplayStep> {
  const candidates = candidatesOf(drafts);
  const ask = `${plural(candidates.length, "asks whether it", "ask whether they")} could win`;
  const granted = drafts.filter(
    ({ messages: [first] }) => first?.vote === "granted" && !first.isLost,
  );
  const last = granted.filter(({ campaign }) => campaign === granted.at(-1)?.campaign);

  return {
    ...exchangeOf(drafts),
    label: `${briefNames(candidates, context.nameOf)} ${ask}`,
    headline: `${listNames(candidates, context.nameOf)} ${ask}.`,
    explanation: sentences([
      describeEqual(last, context)?.headline ?? "",
      ...newsIn(drafts, context),
    ]),
  };
}

/** Describes several steps of the same kind, such as granted votes, as if they were one. */
function describeEqual(
  drafts: readonly StepDraft[],
  context: WordingContext,
): StepWording | undefined {
  const messages = drafts.flatMap((draft) => draft.messages);
  const answers = drafts.flatMap((draft) => draft.answers);
  return drafts[0] && describeStep({ ...drafts[0], messages, answers }, context);
}

function describeRequest(
  { campaign, drafts }: Phase,
  context: WordingContext,
): Partial<ReplayStep> {
  if (campaign === undefined) return {};
  const { node, term } = campaign;
  const { nameOf } = context;
  const requests = drafts.filter((each) => each.kind === "requests" && each.campaign === campaign);
  const stands = drafts.findIndex((each) => each.campaign === campaign);
  const words = drafts
    .slice(stands)
    .filter(({ kind, messages }) => kind === "message" && messages[0]?.source === node);
  const rivals = candidatesOf(
    drafts.filter((each) => each.campaign?.isPreVote === false && each.campaign.term === term),
  ).filter((uuid) => uuid !== node);

  const isOver = rivals.some((uuid) => {
    const rival = context.state.cluster.nodes.get(uuid);
    return rival?.role === "follower" || rival?.isInactive === true;
  });

  const does = requests.length > 0 ? "asks for votes" : "is a candidate";
  const label = `${nameOf(node)} ${does}${termText(" in", term)}`;
  const stand = isOver
    ? plural(rivals.length, "was a candidate", "were candidates")
    : plural(rivals.length, "is a candidate", "are candidates");

  return {
    label,
    headline: `${label}.`,
    messages: messagesOf([...words, ...requests]),
    explanation: sentences([
      ...words.map((draft) => describeStep(draft, context).headline),
      describeOwnVote(campaign),
      rivals.length > 0 ? `${listNames(rivals, nameOf)} ${stand}, too.` : "",
      ...newsIn(drafts, context),
      describeEqual(requests.slice(-1), context)?.explanation ?? "",
    ]),
  };
}

function describeAnswers(
  { campaign, drafts }: Phase,
  context: WordingContext,
): Partial<ReplayStep> {
  const own = drafts.filter((each) => isAnswerTo(each, context.state.records.win?.node, campaign));
  const rank = ({ messages: [first] }: StepDraft): number =>
    first?.isLost === true ? 3 : ["granted", undefined, "refused"].indexOf(first?.vote);
  const sorted = own.toSorted((a, b) => rank(a) - rank(b));

  const equal = groupBy(
    sorted,
    ({ messages: [first] }) =>
      `${first?.vote ?? quote(first?.label ?? first?.details ?? "")} ${first?.isLost}`,
  );

  const [main, ...others] = [...equal.values()].flatMap(
    (group) => describeEqual(group, context) ?? [],
  );
  const rest = others.map(({ headline, explanation }) => `${headline} ${explanation}`.trim());

  return {
    ...main,
    kind: own.some(({ kind }) => kind === "answer") ? "answer" : "message",
    explanation: sentences([main?.explanation ?? "", ...rest, ...newsIn(drafts, context)]),
    messages: messagesOf(sorted),
    requests: own.flatMap(({ answers }) => answers.flatMap(({ request }) => request ?? [])),
  };
}
