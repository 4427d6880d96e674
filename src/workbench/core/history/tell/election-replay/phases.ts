/** Divides an election's steps into its cause, its failed rounds, the request, answers and win. */
import type { Campaign } from "./campaigns.ts";
import type { StepDraft } from "./causal-order.ts";

export interface Phase {
  readonly kind: "cause" | "pre-vote" | "round" | "return" | "request" | "answers" | "win";
  /** The winner's attempt, or else the one that begins the phase. */
  readonly campaign: Campaign | undefined;
  /** The steps of the phase, in their order. There is at least one. */
  readonly drafts: readonly StepDraft[];
}

export function findPhases(drafts: readonly StepDraft[]): readonly Phase[] {
  const win = drafts.find(({ kind }) => kind === "win");
  if (win === undefined) return findRounds(drafts);

  const { campaign } = win;
  const winner = win.changes[0]?.node;

  const stands = drafts.findIndex(
    (each) =>
      each === win || (campaign ? each.campaign === campaign : each.messages[0]?.source === winner),
  );

  const before = findRounds(drafts.slice(0, stands));
  const rivals = campaign && isRoundOf(before.at(-1), campaign) ? before.pop() : undefined;
  const rest = drafts.slice(stands, -1);
  const answered = rest.findIndex((each) => isAnswerTo(each, winner, campaign));
  const answers = answered < 0 ? [] : rest.splice(answered);

  const last: Phase[] = [
    { kind: "request", campaign, drafts: [...(rivals?.drafts ?? []), ...rest] },
    { kind: "answers", campaign, drafts: answers },
    { kind: "win", campaign, drafts: [win] },
  ];

  return [...before.flatMap(withReturnApart), ...last.filter((phase) => phase.drafts.length > 0)];
}

/** Whether a member that was down is back in this step, which may decide the election. */
export function isReturn({ kind, changes: [change] }: StepDraft): boolean {
  return (
    kind !== "gap" && change?.before?.isInactive === true && change.after?.isInactive === false
  );
}

/** Gives a member's return after a failed round a phase of its own. */
function withReturnApart(phase: Phase): readonly Phase[] {
  const { drafts } = phase;
  const lastVote = drafts.findLastIndex(({ campaign }) => campaign !== undefined);
  const back = drafts.findIndex((draft, index) => index > lastVote && isReturn(draft));
  if (lastVote < 0 || back < 0) return [phase];
  return [
    { ...phase, drafts: drafts.slice(0, back) },
    { kind: "return", campaign: undefined, drafts: drafts.slice(back) },
  ];
}

/**
 * Whether a step answers `attempt`: with a vote, or with a message of an unknown kind to `node`.
 */
export function isAnswerTo(
  { kind, campaign, messages: [first] }: StepDraft,
  node: string | undefined,
  attempt: Campaign | undefined,
): boolean {
  return kind === "answer"
    ? campaign === attempt
    : first?.kind === "unknown" && first.target === node;
}

function findRounds(drafts: readonly StepDraft[]): Phase[] {
  const phases: (Phase & { drafts: StepDraft[] })[] = [];
  const begun = new Set<Campaign | undefined>([undefined]);
  for (const draft of drafts) {
    const { campaign } = draft;
    const last = phases.at(-1);
    const kind = campaign === undefined ? "cause" : campaign.isPreVote ? "pre-vote" : "round";
    const isNew = draft.kind === "gap" || (!begun.has(campaign) && beginsPhase(last, campaign));
    begun.add(campaign);

    if (last === undefined || isNew) {
      phases.push({ kind, campaign, drafts: [draft] });
    } else {
      last.drafts.push(draft);
    }
  }

  return phases;
}

/**
 * Whether a new campaign begins a new phase. One in an older term doesn't: a node that comes back
 * with an old term may campaign in it during a later round.
 */
function beginsPhase(last: Phase | undefined, campaign: Campaign | undefined): boolean {
  if (last?.campaign === undefined || campaign === undefined) return true;
  if (campaign.isPreVote) return false;
  if (last.kind === "pre-vote") return true;
  return !isRoundOf(last, campaign) && (campaign.term ?? Infinity) > (last.campaign.term ?? 0);
}

/**
 * Whether a campaign belongs to this round, which usually means to its term. Without terms, a round
 * lasts until a node campaigns for the second time, or each candidate has had its turn.
 */
function isRoundOf(phase: Phase | undefined, { term, node }: Campaign): boolean {
  if (phase?.kind !== "round") return false;
  if (term !== undefined && phase.campaign?.term !== undefined) return term === phase.campaign.term;
  const { drafts } = phase;
  const candidates = new Set(
    drafts.flatMap(({ campaign }) => (campaign?.isPreVote === false ? campaign.node : [])),
  );
  return !candidates.has(node) && ![...candidates].every((each) => hasHadTurn(each, drafts));
}

/**
 * Whether a candidate's attempt is over: it is no longer a candidate, or a node to which it sent a
 * message of an unknown kind has replied.
 */
function hasHadTurn(node: string, drafts: readonly StepDraft[]): boolean {
  const last = drafts.flatMap(({ changes }) => changes).findLast((each) => each.node === node);
  if (last && (last.after?.role !== "candidate" || last.after.isInactive)) return true;
  const asked = new Set<string>();
  for (const { kind, source, target } of drafts.flatMap(({ messages }) => messages)) {
    if (kind === "unknown" && source === node) asked.add(target);
    if (target === node && asked.has(source)) return true;
  }
  return false;
}
