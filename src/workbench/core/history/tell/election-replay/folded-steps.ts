/**
 * Shortens the replay of an election, by merging its many single steps into a few that a teacher can
 * talk about: the candidate asks, the others answer, and it wins. A merged step is a *beat*. Its
 * words use only what was known at its end, so they don't give away the result.
 *
 * For example, the single steps "b is a candidate" and "b asks c and d" become "b asks for votes in
 * term 2", and "c votes yes", "d refuses" become "c votes for b". A refusal that changed nothing is
 * only a hollow segment in the winner's ring.
 */
import { groupBy, plural } from "#viewer/core/base/index.ts";
import { LATE_REPORT_MS, followsLeader } from "#viewer/core/protocol/index.ts";
import { type Beat, type Single, beatOf } from "./beats.ts";
import type { Campaign } from "./campaigns.ts";
import { findLosers } from "./losers.ts";
import { type Phase, isAnswerTo } from "./phases.ts";
import type { ReplayStep } from "./replay.ts";
import {
  type WordingContext,
  describeOwnVote,
  describeStep,
  listNames,
  quote,
  termText,
} from "./step-text.ts";

/** `singles` are the steps of the phase. Of a failed round, this tells only the first request. */
export function foldPhase(
  phase: Phase,
  singles: readonly Single[],
  context: WordingContext,
): Beat | undefined {
  const { kind, campaign } = phase;
  if (kind === "pre-vote") return tellPreVote(singles, context);
  if (kind === "answers") return tellAnswers(campaign, singles, context);
  if (kind === "win") return singles[0] && tellWin(singles[0], context);
  if (campaign !== undefined) return tellRequest(campaign, singles, context);
  return kind === "request" && singles[0] ? beatOf(singles[0], singles[0], {}) : undefined;
}

/** Tells how a member became a candidate, and asked for votes. */
function tellRequest(
  campaign: Campaign,
  singles: readonly Single[],
  context: WordingContext,
): Beat | undefined {
  const { node, term } = campaign;
  const begin = singles.findIndex(({ draft }) => draft.campaign === campaign);
  const end = singles.findIndex(({ draft }, n) => n > begin && isAnswerTo(draft, node, campaign));

  // A candidate's messages of an unknown kind may be its requests, so they are quoted.
  const own = singles
    .slice(begin, end < 0 ? undefined : end)
    .filter(
      ({ draft }) =>
        (draft.campaign === campaign && draft.kind !== "answer") ||
        (draft.kind === "message" && draft.messages[0]?.source === node),
    );
  const [first] = own;
  const last = own.at(-1);
  if (first === undefined || last === undefined) return undefined;

  const requests = own.filter(({ draft }) => draft.kind === "requests");
  const quoted = requests.length > 0 ? undefined : own.find(({ step }) => step.kind === "message");
  const does = requests.length > 0 ? "asks for votes" : "is a candidate";
  const label = `${context.nameOf(node)} ${does}${quoted ? "" : termText(" in", term)}`;

  return beatOf(first, last, {
    label,
    headline: `${label}.`,
    explanation:
      quoted?.step.headline ||
      describeRivals(campaign, last.step, context) ||
      describeOwnVote(campaign),
    messages: (quoted ? [quoted] : requests).flatMap(({ step }) => step.messages),
  });
}

/** Names the other candidates of a campaign's term. Empty if there are none. */
function describeRivals(
  { node, term }: Campaign,
  { cluster }: ReplayStep,
  { nameOf }: WordingContext,
): string {
  const rivals = [...cluster.nodes.values()]
    .filter(
      ({ role, isInactive, raft }) => role === "candidate" && !isInactive && raft?.term === term,
    )
    .flatMap(({ uuid }) => (uuid === node ? [] : uuid));
  const stand = plural(rivals.length, "stands", "stand");
  return rivals.length === 0 ? "" : `${listNames(rivals, nameOf)} ${stand} too.`;
}

/** Of several pre-votes, tells the last that got a yes, or else the last of all. */
function tellPreVote(singles: readonly Single[], { nameOf }: WordingContext): Beat | undefined {
  const granted = singles.filter((single) => rankAnswer(single) === 0);
  const { campaign } =
    (granted.at(-1) ?? singles.findLast(({ draft }) => draft.campaign))?.draft ?? {};
  const own = singles.filter(({ draft }) => draft.campaign === campaign);
  const [first] = own;
  if (campaign === undefined || first === undefined) return undefined;

  const yeses = granted.filter((single) => own.includes(single));
  const drawn = yeses.length > 0 ? yeses : own.filter(({ draft }) => draft.kind === "requests");
  const messages = drawn.flatMap(({ step }) => step.messages);
  const voters = messages.map(({ source }) => source);
  const label = `${nameOf(campaign.node)} asks whether it could win`;

  return beatOf(first, drawn.at(-1) ?? first, {
    label,
    headline: `${label}.`,
    explanation: yeses.length > 0 ? `${listNames(voters, nameOf)} would vote for it.` : "",
    messages,
  });
}

/** Tells one group of equal answers to the winner, which is usually that of the granted votes. */
function tellAnswers(
  campaign: Campaign | undefined,
  singles: readonly Single[],
  context: WordingContext,
): Beat | undefined {
  const winner = context.state.records.win?.node;
  const answers = singles.filter(({ draft }) => isAnswerTo(draft, winner, campaign));
  const [group = []] = groupBy(
    answers.toSorted((a, b) => rankAnswer(a) - rankAnswer(b)),
    ({
      draft: {
        messages: [first],
      },
    }) => `${first?.vote ?? quote(first?.label ?? first?.details ?? "")} ${first?.isLost}`,
  ).values();
  const [first] = answers;
  const [main] = group;
  if (first === undefined || main === undefined) return undefined;

  const messages = group.flatMap(({ draft }) => draft.messages);
  const all = { ...main.draft, messages, answers: group.flatMap(({ draft }) => draft.answers) };
  return beatOf(first, answers.at(-1) ?? first, {
    ...describeStep(all, context),
    kind: main.step.kind,
    messages,
  });
}

/** Granted votes come first, then answers that state no vote, refusals, and lost answers. */
function rankAnswer({
  draft: {
    messages: [first],
  },
}: Single): number {
  return first?.isLost === true ? 3 : ["granted", undefined, "refused"].indexOf(first?.vote);
}

/**
 * Tells the win with the winner's first calls. The picture has the members that follow it at once,
 * also if they report that after the win.
 */
function tellWin(win: Single, context: WordingContext): Beat {
  const { state, nameOf } = context;
  const { at, cluster, changes, tallies, explanation } = win.step;
  const winner = changes[0]?.node ?? "";
  const term = cluster.nodes.get(winner)?.raft?.term;
  const nodes = new Map(cluster.nodes);
  for (const { node, after, at: reportedAt } of state.records.changes) {
    const follows = followsLeader(after?.role) && !after.isInactive && after.raft?.term === term;
    const isPrompt = reportedAt >= at && reportedAt < at + LATE_REPORT_MS;
    if (follows && isPrompt && node !== winner) nodes.set(node, after);
  }

  // The beat before has named the voters, if the stream shows them.
  const tally = win.draft.campaign && state.tally(win.draft.campaign);
  const late = win.draft.answers.flatMap(({ reply }) =>
    reply.vote === "granted" && !reply.isLost ? reply.source : [],
  );
  const came = `${listNames(late, nameOf)} voted for it too.`;
  const isTold = tally?.fraction !== undefined && tally.granted > 1;
  const whole = isTold && win.draft.campaign && state.tally(win.draft.campaign, late);
  const voters = isTold ? (late.length > 0 ? came : "") : explanation;

  return beatOf(win, win, {
    cluster: { ...cluster, nodes },
    tallies: whole ? [whole] : tallies,
    explanation: `${voters} ${findLosers(win.draft, context).words}`.trim(),
    messages: win.draft.campaign ? state.firstCalls(winner, at) : [],
  });
}
