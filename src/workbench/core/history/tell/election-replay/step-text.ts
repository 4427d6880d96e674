/** Puts a step of an election into words. A reason is given only where the stream shows it. */
import { compareNames, displayText, plural } from "#viewer/core/base/index.ts";
import {
  isCandidate,
  isIsolated,
  isUnreachable,
  majorityOf,
  statusOf,
  isFrozen,
  isSilentLeader,
} from "#viewer/core/cluster/index.ts";
import { habitsOf, originTraits, followsLeader } from "#viewer/core/protocol/index.ts";
import {
  LOSS_TEXTS,
  type NameOfUuid,
  deposalText,
  lossSummary,
  namesText,
  shortWin,
} from "../../detect/incidents/index.ts";
import type { Campaign } from "./campaigns.ts";
import type { StepDraft } from "./causal-order.ts";
import type { ReplayStep } from "./replay.ts";
import type { RoleChange, StepMessage } from "#viewer/core/picture/overlays/index.ts";
import type { Election } from "../../explain/index.ts";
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
  const explanation = `It was the leader${termText(" of", term)}.${isLate ? " Perhaps noticed late." : ""}`;
  if (how === "was cut off") {
    const label = `${name} is ${isProbable ? "probably " : ""}cut off`;
    return { label, headline: `${label}${isProbable ? "" : " from the majority"}.`, explanation };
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
  const isLost = changes.some(({ node, after }) => node === uuid && followsLeader(after?.role));

  const found = [
    down.length > 0 && `${listNames(down, nameOf)} ${plural(new Set(down).size, "is", "are")} down`,
    isLost && `${nameOf(uuid)} no longer leads`,
  ].filter(Boolean);

  return {
    label: "A gap in the stream",
    headline: "The stream was interrupted for a while.",
    explanation:
      found.length > 0 ? `Afterwards ${found.join(", and ")}.` : "Some steps may be missing.",
  };
}

function describeRole(change: ChangeRecord, context: WordingContext): StepWording {
  const label = `${context.nameOf(change.node)} ${describeChange(change, "role", context.span).text}`;
  const { before, after } = change;
  if (after?.inferred.deposedBy && before?.role === "leader") {
    return {
      label,
      headline: `${label}.`,
      explanation: `${deposalText(after.inferred.deposedBy, context.nameOf)}.`,
    };
  }

  const isLoss = before?.role === "leader" && !before.isInactive && !isIsolated(before);
  const isLeading = after !== undefined && statusOf(after) === "leader";
  const isLate = context.state.begun.length > 0 && (after?.isInactive || after?.role === "unknown");
  const late = isLate ? " Perhaps noticed late." : "";
  const led = `It ${isLeading ? "is" : "was"} the leader${termText(" of", before?.raft?.term)}.`;

  return { label, headline: `${label}.`, explanation: isLoss ? `${led}${late}` : "" };
}

export function describeChange(
  change: ChangeRecord,
  kind?: StepDraft["kind"],
  span?: Election,
): RoleChange {
  const { node, after } = change;
  const status = after === undefined ? "unknown" : statusOf(after);
  const term = after?.raft?.term;
  if (kind === "gap") return { node, status, text: status };
  if (kind === "candidacy") return { node, status, text: `${status}${termText(",", term)}` };
  const isWin = kind === "win" && status === "leader";
  return { node, status, text: isWin ? `leads${termText("", term)}` : verbOf(change, span?.lost) };
}

function verbOf({ node, before, after }: ChangeRecord, lost: Election["lost"]): string {
  if (after === undefined) return "leaves the cluster";
  if (after.isInactive) return isFrozen(after) ? "is frozen" : "goes down";
  if (after.inferred.hearsay) return "is no longer followed";
  if (before?.isInactive === true) return "is back";

  const was = before ?? after;
  if (after.inferred.deposedBy && was.role === "leader") return "is deposed";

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

  // A later sign of life proves a step-down, and the history has weighed that.
  const hasSteppedDown = lost?.uuid === node && lost.how === "stepped down";
  if (after.inferred.isUnheard && !hasSteppedDown) return "no longer leads";
  return was.role === "leader" ? "steps down" : "follows";
}

export function termText(before: string, term: number | undefined): string {
  return term === undefined ? "" : `${before} term ${term}`;
}

/** One or two names, or else "3 nodes". The picture shows who they are. */
export function listNames(uuids: readonly string[], nameOf: NameOfUuid): string {
  const names = [...new Set(uuids)].map(nameOf).toSorted(compareNames);
  return names.length > 2 ? `${names.length} nodes` : namesText(names);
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
    const explanation = "It first asks whether it could win.";
    return { label, headline: `${label}.`, explanation };
  }

  const isAgain = hasStood(campaign, state);
  const label = `${name} ${isAgain ? "tries again" : "is a candidate"}`;
  if (term === undefined) return { label, headline: `${label}.`, explanation: "" };

  const isFirst = state.byTerm.get(term)?.[0] === campaign;
  return {
    label,
    headline: `${label} in term ${term}${isFirst ? "" : ", too"}.`,
    explanation: describeOwnVote(campaign),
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
  const needs = counts.listed > 0 ? `It needs ${majorityOf(counts)} of ${counts.voters}.` : "";
  // Without a candidacy before it, the headline has all that fits.
  const isShort = candidacy !== undefined && !isPreVote;

  return {
    label: `${nameOf(node)} asks ${briefNames(targets, nameOf)}${again}`,
    headline: `${nameOf(node)} asks ${listNames(targets, nameOf)}${again} ${what}${inTerm}.`,
    explanation: isShort ? explainLosses(messages, nameOf) || needs : "",
  };
}

function explainLosses(messages: StepDraft["messages"], nameOf: NameOfUuid): string {
  const lost = messages.filter(({ isLost }) => isLost).map(({ target }) => target);
  return lost.length === 0 ? "" : `It misses ${listNames(lost, nameOf)}.`;
}

function describeAnswer(
  draft: StepDraft,
  campaign: Campaign,
  context: WordingContext,
): StepWording {
  const { state, nameOf } = context;
  const voters = [...new Set(draft.messages.map(({ source }) => source))];
  const { vote, isLost, term } = draft.messages[0] ?? {};
  const verb = (word: string): string => plural(voters.length, `${word}s`, word);
  const votes = campaign.isPreVote ? "would vote" : verb("vote");
  const does = vote === "granted" ? votes : verb(vote === undefined ? "answer" : "refuse");
  const [yes, to] = vote === "granted" ? [" yes", " for"] : ["", ""];

  const explain = (): string => {
    if (isLost === true) return `But the ${plural(voters.length, "reply is", "replies are")} lost.`;
    if (vote === undefined) return "The source doesn't say yes or no.";
    if (vote === "granted") return explainTally(campaign, context);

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

function explainTally(campaign: Campaign, { state }: WordingContext): string {
  if (!state.isRunning(campaign)) return "That attempt is over by now.";

  const tally = state.tally(campaign);
  if (tally?.fraction === undefined) return "";

  const { granted, ballots } = tally;
  const isMajority = granted >= majorityOf(state.cluster.counts);
  const own = ballots[0]?.voter === campaign.node ? "With its own," : "That is";
  return `${own} ${granted} of ${ballots.length}: ${isMajority ? "a" : "no"} majority.`;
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

  const explanation = explainLosses(messages, nameOf);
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
  const { before, after } = win;
  const winner = nameOf(win.node);
  const term = after?.raft?.term;
  const label = shortWin({ winner });
  const wasWatched = before !== undefined && before.role !== "unknown" && !before.isStale;
  if (draft.campaign === undefined && (!wasWatched || after?.isFirstSight === true)) {
    const headline = `${shortWin({ winner, term, shownBy: "sight" })}.`;
    return {
      label,
      headline,
      explanation: "Its election was not seen.",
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
    voters.length > 0 && isShort && "No other was reported.",
    late.length > 0 && !isShort && `${briefNames(late, nameOf)} voted later.`,
    voters.length === 0 &&
      (state.records.hasEvents || originTraits(state.cluster.origin).isLogs
        ? "Who voted for it is not known."
        : "No messages were reported."),
  ];

  return {
    label,
    headline: `${shortWin({ winner, term })}.`,
    explanation: sentences.filter(Boolean).join(" "),
  };
}
