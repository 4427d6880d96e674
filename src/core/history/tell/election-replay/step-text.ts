/** Puts a step of an election into words. A reason is given only where the stream shows it. */
import { compareNames, displayText, plural } from "../../../base/index.ts";
import {
  isCandidate,
  isIsolated,
  isUnreachable,
  majorityOf,
  statusOf,
  isFrozen,
  isSilentLeader,
} from "../../../stream/cluster/index.ts";
import { habitsOf, originTraits } from "../../../stream/protocol/index.ts";
import {
  LOSS_TEXTS,
  type NameOfUuid,
  deposalText,
  lossSummary,
  namesText,
} from "../../detect/incidents/index.ts";
import type { Campaign } from "./campaigns.ts";
import type { StepDraft } from "./causal-order.ts";
import type { ReplayStep, RoleChange, StepMessage } from "./replay.ts";
import { type Election, isInMinority } from "../../explain/index.ts";
import type { ElectionState } from "./election-state.ts";
import type { ChangeRecord } from "./read-election.ts";
import { PFSD_FOLLOWERS, PFSD_LEADERS, refusalsOf } from "./refusals.ts";
import { readsAsVoteReply, readsAsVoteRequest } from "./vote-words.ts";

export type StepWording = Pick<ReplayStep, "label" | "headline" | "explanation">;

export interface WordingContext {
  /** The state after the step. */
  readonly state: ElectionState;
  readonly span: Election;
  readonly nameOf: NameOfUuid;
}

const DETAILS_LENGTH = 40;

export function describeStep(draft: StepDraft, context: WordingContext): StepWording {
  const { kind, campaign } = draft;
  const [change] = draft.changes;
  if (kind === "gap") return describeGap(draft, context);
  if (kind === "win" && change) return describeWin(draft, change, context);
  if (kind === "candidacy" && campaign) return describeCandidacy(campaign, context);
  if (kind === "requests" && campaign) return describeRequests(draft, campaign, context);
  if (kind === "answer" && campaign) return describeAnswer(draft, campaign, context);
  if (change === undefined) return describeMessage(draft, context);
  return describeRole(change, context);
}

/** Words how the leader was lost, for the ways that no change of its role need show. */
export function describeCause({
  span: { lost },
  state,
  nameOf,
}: WordingContext): StepWording | undefined {
  if (lost === undefined) return undefined;
  const { uuid, how, isProbable, isLate } = lost;
  const name = nameOf(uuid);
  const term = state.records.nodes.get(uuid)?.raft?.term;
  const explanation = `It was the leader${termText(" of", term)}.${isLate ? " This may have been noticed late." : ""}`;
  if (how === "was cut off") {
    const label = `${name} is ${isProbable ? "probably " : ""}cut off`;
    return { label, headline: `${label} from the majority.`, explanation };
  }

  if (how === "fell silent") {
    return { label: `${name} falls silent`, headline: `${name} falls silent.`, explanation };
  }

  if (how !== "was deposed" && how !== "lost contact with the majority") return undefined;
  return {
    label: `${name} ${LOSS_TEXTS[how]}`,
    headline: lossSummary(lost, nameOf),
    explanation: "",
  };
}

function describeGap({ changes }: StepDraft, { state, nameOf }: WordingContext): StepWording {
  const down = changes.filter(({ after }) => after?.isInactive).map(({ node }) => node);
  const { uuid = "" } = state.records.leader ?? {};
  const isLost = changes.some(({ node, after }) => node === uuid && after?.role === "follower");

  const found = [
    down.length > 0 && `${listNames(down, nameOf)} ${plural(new Set(down).size, "is", "are")} down`,
    isLost && `${nameOf(uuid)} no longer leads`,
  ].filter(Boolean);

  return {
    label: "A gap in the stream",
    headline: "The stream was interrupted for a while.",
    explanation:
      found.length > 0
        ? `Afterwards ${found.join(", and ")}.`
        : "Some of what happened meanwhile may be missing.",
  };
}

function describeRole(change: ChangeRecord, context: WordingContext): StepWording {
  const label = `${context.nameOf(change.node)} ${describeChange(change).text}`;
  const { before, after } = change;
  if (after?.deposedBy && before?.role === "leader") {
    return {
      label,
      headline: `${label}.`,
      explanation: `${deposalText(after.deposedBy, context.nameOf)}.`,
    };
  }

  const isLoss = before?.role === "leader" && !before.isInactive && !isIsolated(before);
  const isLeading = after !== undefined && statusOf(after) === "leader";
  const isLate = context.state.begun.length > 0 && (after?.isInactive || after?.role === "unknown");
  const late = isLate ? " This may have been noticed late." : "";
  const led = `It ${isLeading ? "is" : "was"} the leader${termText(" of", before?.raft?.term)}.`;

  return { label, headline: `${label}.`, explanation: isLoss ? `${led}${late}` : "" };
}

export function describeChange(change: ChangeRecord, kind?: StepDraft["kind"]): RoleChange {
  const { node, after } = change;
  const status = after === undefined ? "unknown" : statusOf(after);
  const term = after?.raft?.term;
  if (kind === "gap") return { node, status, text: status };
  if (kind === "candidacy") return { node, status, text: `${status}${termText(",", term)}` };
  const isWin = kind === "win" && status === "leader";
  return { node, status, text: isWin ? `leads${termText("", term)}` : verbOf(change) };
}

function verbOf({ before, after }: ChangeRecord): string {
  if (after === undefined) return "leaves the cluster";
  if (after.hearsay) return after.isInactive ? "does not answer" : "is no longer followed";
  if (after.isInactive) return isFrozen(after) ? "is frozen" : "goes down";
  if (before?.isInactive === true) return "is back";

  const was = before ?? after;
  if (after.deposedBy && was.role === "leader") return "is deposed";

  if (isIsolated(after) !== isIsolated(was)) {
    return isIsolated(was) ? "is reconnected" : "is cut off";
  }

  if (isUnreachable(after) !== isUnreachable(was)) {
    return isUnreachable(was) ? "is heard from" : "does not answer";
  }

  if (isSilentLeader(after)) return "falls silent";
  if (after.role === "unknown") return "is out of sight";
  if (after.role === "leader") return "claims to lead";
  if (isCandidate(after)) return `is a ${after.role}`;

  if (after.isUnheard) return "no longer leads";
  return was.role === "leader" ? "steps down" : "follows";
}

export function termText(before: string, term: number | undefined): string {
  return term === undefined ? "" : `${before} term ${term}`;
}

export function listNames(uuids: readonly string[], nameOf: NameOfUuid): string {
  return namesText([...new Set(uuids)].map(nameOf).toSorted(compareNames));
}

/** The name of a single node, or "3 nodes". A step's label has no room for several names. */
export function briefNames(uuids: readonly string[], nameOf: NameOfUuid): string {
  const { size } = new Set(uuids);
  return size > 1 ? `${size} nodes` : listNames(uuids, nameOf);
}

function describeCandidacy(campaign: Campaign, context: WordingContext): StepWording {
  const { state, nameOf } = context;
  const { node, term, isPreVote } = campaign;
  const name = nameOf(node);
  if (isPreVote) {
    const label = `${name} is a pre-candidate`;
    const explanation = "Before it starts an election, it asks whether it could win.";
    return { label, headline: `${label}.`, explanation };
  }

  const isAgain = hasStood(campaign, state);
  const label = `${name} ${isAgain ? "tries again" : "is a candidate"}`;
  if (term === undefined) return { label, headline: `${label}.`, explanation: "" };

  const isFirst = state.byTerm.get(term)?.[0] === campaign;
  return {
    label,
    headline: `${label} in term ${term}${isFirst ? "" : ", too"}.`,
    explanation: (isFirst && explainTallies(term - 1, context)) || describeOwnVote(campaign),
  };
}

export function describeOwnVote({ term, skipsOwnVote }: Campaign): string {
  if (term === undefined) return "";
  return skipsOwnVote ? "Its own vote goes to another candidate." : "It votes for itself.";
}

function hasStood(campaign: Campaign, { begun }: ElectionState): boolean {
  const { node, isPreVote } = campaign;
  return begun.some((one) => one !== campaign && one.node === node && one.isPreVote === isPreVote);
}

/**
 * Why the candidates of a term did not win; empty if the steps so far don't show it. `lacksMajority`
 * means that they could not have won, whatever the voters had answered.
 */
export function explainFailure(
  term: number,
  context: WordingContext,
): { readonly reason: string; readonly namesTerm: boolean; readonly lacksMajority: boolean } {
  const shortage = explainShortage(term, context);
  const obstacle = shortage ?? explainObstacle(term, context);
  return {
    reason: obstacle ?? explainTallies(term, context),
    namesTerm: obstacle === undefined,
    lacksMajority: shortage !== undefined,
  };
}

/** Why no candidate of the term could reach a majority; undefined if one may have. */
function explainShortage(term: number, { state, span }: WordingContext): string | undefined {
  const campaigns = state.byTerm.get(term) ?? [];
  const { counts } = state.cluster;
  const down = state.down.get(term) ?? 0;
  const needed = majorityOf(counts);
  if (counts.listed > 0 && counts.voters - down < needed) {
    return `${down} of ${counts.voters} voters ${plural(down, "was", "were")} down, and a majority takes ${needed}.`;
  }

  if (campaigns.length === 0) return undefined;
  const inReachOf = (campaign: Campaign): string[] => [...(state.inReach.get(campaign) ?? [])];

  const lacksMajority = (split: Election["splits"][number], campaign: Campaign): boolean => {
    const { node, first, answers } = campaign;
    if (first.at < split.begin || first.at >= (split.end ?? Infinity)) return false;
    const { sides } = split.problem;
    const beyond = new Set(sides.filter((side) => !side.includes(node)).flat());
    // A split is seen to end a moment after it has healed. An answer that crosses it knows better.
    if (answers.some(({ reply }) => !reply.isLost && beyond.has(reply.source))) return false;

    // The larger side has no majority either, once too many of its members are away.
    const left = inReachOf(campaign).filter((voter) => !beyond.has(voter));
    const isOnSide = sides.flat().includes(node);
    return isInMinority(split, node) || (counts.listed > 0 && isOnSide && left.length < needed);
  };

  const split = span.splits.find((each) => campaigns.every((one) => lacksMajority(each, one)));
  if (split?.problem.confidence === "proven") {
    return `The cluster had split into ${split.problem.sides.length} sides, and no candidate could reach a majority.`;
  }

  const { size } = new Set(campaigns.flatMap(inReachOf));
  if (counts.listed === 0 || size >= needed) return undefined;

  return `Only ${size} of ${counts.voters} voters ${plural(size, "was", "were")} in reach, and a majority takes ${needed}.`;
}

/** What else stood in the candidates' way; undefined if only the votes can say. */
function explainObstacle(term: number, { state, nameOf }: WordingContext): string | undefined {
  const campaigns = state.byTerm.get(term) ?? [];
  const { counts, origin } = state.cluster;
  const needed = majorityOf(counts);
  const isHopeless = ({ answers }: Campaign): boolean =>
    new Set(answers.flatMap(({ reply }) => (reply.isLost ? [] : reply.source))).size + 1 < needed;

  const showsAnswers =
    state.hasVotes &&
    originTraits(origin).isDirect &&
    campaigns.some(({ rounds }) => rounds.length > 0);
  if (counts.listed > 0 && showsAnswers && campaigns.every(isHopeless)) {
    return `No candidate was seen to reach a majority, which takes ${needed} of the ${counts.voters} voters.`;
  }

  const [only] = campaigns.length === 1 ? campaigns : [];
  const ahead = only && state.ahead.get(only);
  if (only && ahead) {
    return `${nameOf(only.node)}’s log was behind that of ${listNames(ahead, nameOf)}.`;
  }

  if (habitsOf(origin).votesOnlyAsCandidate && state.unjoined.has(term)) return PFSD_FOLLOWERS;
  if (campaigns.some(({ skipsOwnVote }) => skipsOwnVote)) return undefined;
  if (campaigns.length < 2 || (state.hasVotes && state.isLost(term))) return undefined;

  return `${listNames(
    campaigns.map(({ node }) => node),
    nameOf,
  )} each voted for itself.`;
}

function explainTallies(term: number, { state, nameOf }: WordingContext): string {
  const campaigns = state.byTerm.get(term) ?? [];
  const tallies = campaigns.flatMap((campaign) => state.tally(campaign) ?? []);
  const [best] = tallies.toSorted((a, b) => b.granted - a.granted);
  const needed = majorityOf(state.cluster.counts);
  if (best?.fraction === undefined || best.granted >= needed) return "";
  if (!state.isLost(term)) return `In term ${term}, nobody was seen to get ${needed} votes.`;
  return tallies.length > 1
    ? `The votes of term ${term} were split: nobody got the ${needed} needed.`
    : `In term ${term}, ${nameOf(best.candidate)} did not get the ${needed} votes needed.`;
}

function describeRequests(
  { messages }: StepDraft,
  campaign: Campaign,
  { state, nameOf }: WordingContext,
): StepWording {
  const { node, term, isPreVote, candidacy } = campaign;
  const again = candidacy === undefined && hasStood(campaign, state) ? " again" : "";
  const targets = messages.map(({ target }) => target);
  const what = isPreVote
    ? "whether it could win"
    : `for ${plural(targets.length, "its vote", "their votes")}`;
  const inTerm = candidacy === undefined ? termText(" in", term) : "";
  const { counts } = state.cluster;
  const needs =
    counts.listed > 0 ? `A majority takes ${majorityOf(counts)} of ${counts.voters}.` : "";
  const asked = (targets.length > 3 ? briefNames : listNames)(targets, nameOf);

  return {
    label: `${nameOf(node)} asks ${briefNames(targets, nameOf)}${again}`,
    headline: `${nameOf(node)} asks ${asked}${again} ${what}${inTerm}.`,
    explanation: explainLosses(`${nameOf(node)}’s request`, messages, nameOf) || needs,
  };
}

/**
 * Says whom the lost messages don't reach. `what` names the message and is never “It”, because a
 * folded step may speak of other nodes just before.
 */
function explainLosses(what: string, messages: StepDraft["messages"], nameOf: NameOfUuid): string {
  const lost = messages.filter(({ isLost }) => isLost).map(({ target }) => target);
  if (lost.length === 0) return "";
  return `${what} does not reach ${listNames(lost, nameOf)}.`;
}

function describeAnswer(
  draft: StepDraft,
  campaign: Campaign,
  context: WordingContext,
): StepWording {
  const { state, nameOf } = context;
  const voters = [...new Set(draft.messages.map(({ source }) => source))];
  const { vote, isLost, latencyMs, term } = draft.messages[0] ?? {};
  const verb = (word: string): string => plural(voters.length, `${word}s`, word);
  const votes = campaign.isPreVote ? "would vote" : verb("vote");
  const does = vote === "granted" ? votes : verb(vote === undefined ? "answer" : "refuse");
  const [yes, to] = vote === "granted" ? [" yes", " for"] : ["", ""];

  const explain = (): string => {
    if (isLost === true) return `But the ${plural(voters.length, "reply is", "replies are")} lost.`;
    if (vote === undefined) return "The source does not say whether that is a yes or a no.";
    if (vote === "granted") return explainTally(campaign, latencyMs !== undefined, context);

    const clauses = new Map(refusalsOf(draft, context).map((each) => [each.record, each.clause]));
    const [reason = "", ...others] = new Set(
      draft.answers.map(({ reply }) => clauses.get(reply.record)),
    );
    if (others.length > 0) return "";

    // Don't say of log files that no reason is given: they may have one outside the reply.
    if (reason === "") {
      return originTraits(state.cluster.origin).isLogs ? "" : "No reason is given.";
    }

    const isWaiting =
      habitsOf(state.cluster.origin).votesOnlyAsCandidate &&
      (term ?? Infinity) < (campaign.term ?? 0);
    if (!isWaiting) return `${voters.length > 1 ? "Each" : "It"} ${reason}.`;

    const hasLeader = voters.some((uuid) => state.cluster.nodes.get(uuid)?.role === "leader");
    return hasLeader ? PFSD_LEADERS : PFSD_FOLLOWERS;
  };

  return {
    label: `${briefNames(voters, nameOf)} ${does}${yes}${isLost === true ? " (lost)" : ""}`,
    headline: `${listNames(voters, nameOf)} ${does}${to} ${nameOf(campaign.node)}.`,
    explanation: explain(),
  };
}

function explainTally(
  campaign: Campaign,
  isInFlight: boolean,
  { state, nameOf }: WordingContext,
): string {
  const name = nameOf(campaign.node);
  if (!state.isRunning(campaign)) return `By now, that attempt of ${name} is over.`;

  const tally = state.tally(campaign);
  if (tally?.fraction === undefined) return "";

  const { granted, ballots } = tally;
  const missing = majorityOf(state.cluster.counts) - granted;
  const own = ballots[0]?.voter === campaign.node ? "With its own vote, " : "";
  const verb = campaign.isPreVote ? "would have" : isInFlight ? "will have" : "has";
  const has = `${verb} ${granted} of ${ballots.length}`;

  return `${own}${name} ${has}${missing > 0 ? `, and needs ${missing} more` : ": a majority"}.`;
}

/** The details of messages of one kind as they were sent, or only the kind if they differ. */
export function sharedWords(messages: readonly StepMessage[]): string {
  const { details = "", label } = messages[0] ?? {};
  return messages.every((each) => each.label === label) ? (label ?? details) : details;
}

function describeMessage({ messages }: StepDraft, { state, nameOf }: WordingContext): StepWording {
  const { source = "", details = "", kind } = messages[0] ?? {};
  const name = nameOf(source);

  const targets = listNames(
    messages.map(({ target }) => target),
    nameOf,
  );

  const explanation = explainLosses("The message", messages, nameOf);
  if (kind === "transfer") {
    const headline = `${name} asks ${targets} to take over.`;
    return { label: `${name} hands over`, headline, explanation };
  }

  const sources = [...new Set(messages.map((message) => message.source))];
  const words = sharedWords(messages);

  // Values may well say yes or no, so a reply that has any is quoted.
  if (readsAsVoteReply(details) && messages.every(({ label }) => label === undefined)) {
    const answer = plural(sources.length, "answers", "answer");
    return {
      label: `${briefNames(sources, nameOf)} ${answer}`,
      headline: `${listNames(sources, nameOf)} ${answer} the vote request of ${targets}.`,
      explanation: explanation || `The name ${quote(details)} does not say yes or no.`,
    };
  }

  if (sources.length === 1 && readsAsVoteRequest(details, state.records.messages)) {
    const headline = `${name} asks ${targets} to vote for it.`;
    return { label: `${name} asks for votes`, headline, explanation };
  }

  const sends = `${plural(sources.length, "sends", "send")} ${quote(words)}`;
  const headline = `${listNames(sources, nameOf)} ${sends} to ${targets}.`;
  return { label: `${briefNames(sources, nameOf)} ${sends}`, headline, explanation };
}

export function quote(details: string): string {
  return `“${displayText(details, DETAILS_LENGTH)}”`;
}

function describeWin(draft: StepDraft, win: ChangeRecord, context: WordingContext): StepWording {
  const { state, nameOf } = context;
  const label = `${nameOf(win.node)} leads`;
  const { before, after } = win;
  const wasWatched = before !== undefined && before.role !== "unknown" && !before.isStale;
  if (draft.campaign === undefined && (!wasWatched || after?.isFirstSight === true)) {
    const headline = `${nameOf(win.node)} is seen to lead${termText("", after?.raft?.term)}.`;
    return {
      label,
      headline,
      explanation: "Its election was not seen, and may have been earlier.",
    };
  }

  const tally = draft.campaign && state.tally(draft.campaign);
  const counted = (tally?.ballots ?? [])
    .filter(({ voter, vote }) => vote === "granted" && voter !== win.node)
    .map(({ voter }) => voter);

  const voters =
    counted.length > 0
      ? counted
      : (context.span.voters ?? []).filter((voter) => voter !== win.node);

  const late = draft.answers
    .filter(({ reply }) => reply.vote === "granted" && !voters.includes(reply.source))
    .map(({ reply }) => reply.source);
  const isShort = voters.length + 1 < majorityOf(state.cluster.counts);

  const sentences = [
    voters.length > 0 && `${listNames(voters, nameOf)} voted for it.`,
    voters.length > 0 && isShort && "No other vote for it was reported.",
    late.length > 0 &&
      `The ${plural(late.length, "vote", "votes")} of ${listNames(late, nameOf)} came later.`,
    voters.length === 0 &&
      (state.records.hasEvents || originTraits(state.cluster.origin).isLogs
        ? "Who voted for it is not known."
        : "No messages were reported."),
  ];

  return {
    label,
    headline: `${label}${termText("", win.after?.raft?.term)}.`,
    explanation: sentences.filter(Boolean).join(" "),
  };
}
