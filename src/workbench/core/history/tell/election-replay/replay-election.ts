/**
 * Turns the records of one election into the steps of a slow-motion replay.
 *
 * The problem is that an election takes milliseconds, and that each member reports its own part. So
 * records arrive out of order, and some never do. A replay puts causes before their effects, and
 * invents nothing: every step rests on records of the stream.
 *
 * The election passes through five states:
 *
 * 1. Records: the changes of role and the vote messages of that time (`read-election.ts`).
 * 2. Campaigns: those records, sorted by each candidate's attempt (`campaigns.ts`).
 * 3. Drafts: steps in causal order, not yet in words (`causal-order.ts`).
 * 4. Single steps: each draft in words (`step-text.ts`), with the roles and votes that are known
 *    after it (`election-state.ts`).
 * 5. Folded steps, which the player shows: one for each idea (`beats.ts`). They tell the news about
 *    the members (`news.ts`), the first request and the winner's campaign (`phases.ts`,
 *    `folded-steps.ts`), and all failed rounds at once (`joined-failures.ts`).
 *
 * For example, a leads three voters and goes down. The stream then shows b's vote request to c, b
 * as a candidate in term 2, b as leader, and only then c's vote. The steps are: "a goes down", "b
 * is a candidate", "b asks c", "c votes yes", "b leads". The candidacy has moved before its
 * request, and the vote before the win that needed it.
 */
import { type Instant, countOf, instant } from "#viewer/core/base/index.ts";
import { type Cluster, countVoters } from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { LATE_REPORT_MS } from "#viewer/core/protocol/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import { findAsides } from "./asides.ts";
import { type Beat, type Single, mergeBeats, withParts } from "./beats.ts";
import { findCampaigns } from "./campaigns.ts";
import { type StepDraft, orderSteps, withDeposerFirst, withLossFirst } from "./causal-order.ts";
import { withDeposingStep } from "./deposing-step.ts";
import type { ElectionReplay, ReplayStep } from "./replay.ts";
import type { Election } from "../../explain/index.ts";
import { foldPhase } from "./folded-steps.ts";
import { type Round, judgeRound, withRounds } from "./joined-failures.ts";
import { findLosers } from "./losers.ts";
import { describeAbsence, tellNews } from "./news.ts";
import type { WasReadLate } from "./offset-bounds.ts";
import { findPhases } from "./phases.ts";
import { ElectionState } from "./election-state.ts";
import {
  type ElectionRecords,
  EARLY_MS,
  type TimedRecord,
  readElection,
  goneSince,
} from "./read-election.ts";
import { refusalsOf } from "./refusals.ts";
import { createSections } from "./sections.ts";
import {
  type StepWording,
  type WordingContext,
  describeCause,
  describeChange,
  describeStep,
} from "./step-text.ts";

/** A long election shows only this many steps from its beginning and its end. */
const FIRST_STEPS = 50;
const LAST_STEPS = 150;

type TimeOfRecord = (record: TimedRecord | undefined) => number;

/**
 * Makes the replay of one election. `cluster` is the state after the event log's last record.
 * Returns undefined if the event log no longer has the election's records.
 */
export function replayElection(
  eventLog: EventLog,
  cluster: Cluster,
  span: Election,
  nameOf: NameOfUuid,
  wasReadLate: WasReadLate = () => false,
): ElectionReplay | undefined {
  const records = readElection(eventLog, cluster, span);
  const campaigns = findCampaigns(records, cluster.origin);
  const counted = orderSteps(records, campaigns, span, votersAtEnd(records));
  const withDeposer = withDeposerFirst(counted);
  const drafts = withLossFirst(withDeposer, records);
  const all = drafts.filter(({ kind }) => kind !== "silent");
  if (all.length === 0) return undefined;

  const shown = all.filter((_, index) => index < FIRST_STEPS || index >= all.length - LAST_STEPS);
  const isStamped = shown.every((draft) => firstRecord(draft)?.ts !== undefined);
  const timeOf: TimeOfRecord = (record) => (isStamped ? record?.ts : record?.at) ?? NaN;
  const context = { state: new ElectionState(records, drafts, cluster, eventLog), span, nameOf };
  const first = firstRecord(shown[0]) as TimedRecord;
  const asides = findAsides([...new Set(shown.flatMap(({ campaign }) => campaign ?? []))], span);
  const isAside = ({ campaign }: StepDraft): boolean => !!campaign && asides.includes(campaign);
  const cause = createCause(
    drafts.filter((draft) => !isAside(draft)),
    first,
    withDeposer !== counted,
    context,
  );
  const clusterBefore = clusterAt(first.at, context.state);
  const start = timeOf(first) - (first.at - (cause ?? first).at);
  const offsetOf: TimeOfRecord = (record) => timeOf(record) - start;
  const makeStep = (draft: StepDraft): ReplayStep => ({
    ...createStep(draft, offsetOf, context),
    ...(drafts !== counted && { linkOrder: counted.indexOf(draft) }),
  });
  const { steps, folded, rounds } = createSteps(drafts, shown, isAside, makeStep, context);
  const leftOut = all.length - shown.length;

  const replay: ElectionReplay = {
    type: "election",
    span,
    clusterBefore,
    title: "An election",
    isComplete: eventLog.lastAt >= (span.to ?? Infinity) + LATE_REPORT_MS,
    steps,
    folded: [...(cause ? [cause] : []), ...folded],
    sections: createSections(shown, steps, rounds, isAside, context, wasReadLate),
    isTimedAsReceived: !isStamped,
    turnsOnLogs: context.state.ahead.size > 0,
    votes: countVotes(all),
    notes:
      leftOut > 0
        ? [`After single step ${FIRST_STEPS}, ${countOf(leftOut, "step")} are left out.`]
        : [],
  };
  return withDeposingStep(replay, nameOf);
}

/**
 * Puts the drafts into words, as single and as folded steps. Each is worded right after its last
 * draft is applied, so that it can't mention what came later.
 */
function createSteps(
  drafts: readonly StepDraft[],
  shown: readonly StepDraft[],
  isAside: (draft: StepDraft) => boolean,
  makeStep: (draft: StepDraft) => ReplayStep,
  context: WordingContext,
) {
  const all = drafts.filter((draft) => draft.kind !== "silent" && !isAside(draft));
  const phases = findPhases(all);
  const ends = new Map(phases.map((phase, n) => [phase.drafts.at(-1), n]));
  const steps: ReplayStep[] = [];
  const singles: Single[] = [];
  const voting: Beat[] = [];
  const rounds: Round[] = [];
  let folded = 0;
  for (const draft of drafts) {
    context.state.apply(draft);
    if (draft === shown[steps.length]) {
      const made = makeStep(draft);
      const step = {
        ...made,
        shownUntil: instant(Math.max(made.at, steps.at(-1)?.shownUntil ?? 0)),
      };
      if (!isAside(draft)) singles.push({ draft, step, index: steps.length });
      steps.push(step);
    }

    const n = ends.get(draft) ?? -1;
    const phase = phases[n];
    if (phase === undefined) continue;
    const own = singles.slice(folded);
    folded = singles.length;

    const isOpen = context.span.to === undefined && draft === all.at(-1);
    const round = phase.kind === "round" && judgeRound(phase, own, isOpen, context);
    if (round) rounds.push(round);

    // Of the attempts that came to nothing, only the first is told.
    const isVain =
      phase.kind === "round" || (phase.kind === "pre-vote" && phases[n + 1]?.kind !== "request");
    const beat = isVain && voting.length > 0 ? undefined : foldPhase(phase, own, context);
    if (beat) voting.push(beat);
  }

  const beats = mergeBeats(voting, tellNews(singles, context), singles);
  const told = withRounds(beats, rounds, singles, context.nameOf);
  return { steps, rounds, folded: told.length > 0 ? withParts(told, steps) : steps };
}

/**
 * Makes a step for the cause of the election, unless the single steps already begin with one. Call
 * it before any draft is applied to `context.state`.
 */
function createCause(
  drafts: readonly StepDraft[],
  first: TimedRecord,
  isDeposerFirst: boolean,
  context: WordingContext,
): ReplayStep | undefined {
  const { lost, from } = context.span;
  const [phase] = findPhases(drafts.filter(({ kind }) => kind !== "silent"));
  const opening = phase?.kind === "cause" ? phase.drafts : [];
  const makeCause = (words: StepWording, at: Instant): ReplayStep => ({
    ...words,
    at,
    kind: "role",
    offset: 0,
    cluster: clusterAt(at, context.state),
    changes: [],
    messages: [],
    requests: [],
    tallies: [],
    parts: [],
  });

  if (isDeposerFirst) {
    const absence = describeAbsence(phase?.drafts[0], context);
    return absence && makeCause(absence, first.at);
  }

  const words = describeCause(context);
  if (lost === undefined || words === undefined || opening[0]?.kind === "gap") return undefined;

  const at = lost.at ?? from;
  const own = opening.find(({ changes }) => changes[0]?.node === lost.uuid);
  const isTold =
    (firstRecord(own)?.at ?? Infinity) - at < LATE_REPORT_MS &&
    own?.changes[0]?.after?.inferred.hearsay?.kind !== "silent";
  if (isTold || at > first.at + LATE_REPORT_MS) return undefined;

  return makeCause(words, at < first.at ? at : first.at);
}

/** The records begin some seconds early, which may be in the middle of the previous election. */
function clusterAt(until: number, { cluster, records }: ElectionState): Cluster {
  const nodes = new Map(cluster.nodes);
  for (const { node, after, at } of records.changes) {
    if (after !== undefined && at < until) nodes.set(node, after);
  }
  return { ...cluster, nodes, counts: countVoters(nodes.values()) };
}

function votersAtEnd({ nodes, changes }: ElectionRecords): number {
  const members = new Map(nodes);
  for (const { node, after } of changes) if (after !== undefined) members.set(node, after);
  return countVoters(members.values()).voters;
}

/**
 * The record that gives a step its time. That may be earlier than the step's own change, because a
 * source can report a new role or a silence late.
 */
function firstRecord(draft: StepDraft | undefined): TimedRecord | undefined {
  if (draft?.kind === "candidacy") return draft.campaign?.first;
  // A step of several equal answers takes the time of the last.
  if (draft?.kind === "answer") return draft.messages.at(-1);

  const [change] = draft?.changes ?? [];
  if (draft?.kind === "gap") return change ?? draft.end;

  const deposedAt =
    change?.before?.role === "leader" ? change.after?.inferred.deposedBy?.at : undefined;
  const since =
    change && !change.before?.inferred.absence ? (deposedAt ?? goneSince(change)) : undefined;
  if (change === undefined || since === undefined) return draft?.messages[0] ?? change;

  return { record: change.record, at: since, ts: change.ts && change.ts - (change.at - since) };
}

function createStep(draft: StepDraft, offsetOf: TimeOfRecord, context: WordingContext): ReplayStep {
  const { kind, messages, changes } = draft;
  const first = firstRecord(draft) as TimedRecord;
  const answers = kind === "answer" ? draft.answers : [];
  const refusals = refusalsOf(draft, context);
  const waited = offsetOf(first) - offsetOf(answers[0]?.request);

  return {
    kind: kind === "silent" || kind === "candidacy" || kind === "win" ? "role" : kind,
    at: first.at,
    offset: offsetOf(first),
    ...((draft.isEarlyCause ?? isFromHindsight(kind, first.at, context.span)) && {
      isUnnumbered: true,
    }),
    ...(answers.length === 1 && waited >= 0 && { waited }),
    cluster: context.state.cluster,
    linkTerms: context.state.reportedTerms,
    changes: changes
      .filter(
        ({ before, after }, n) => (n === 0 && kind !== "answer") || before?.role !== after?.role,
      )
      .map((change) => describeChange(change, kind, context.span)),
    messages,
    requests: answers.flatMap(({ request }) => request ?? []),
    ...(refusals.length > 0 && { refusals }),
    tallies: context.state.tallies,
    ...(kind === "win" && { losingVotes: findLosers(draft, context).votes }),
    ...describeStep(draft, context),
  };
}

/**
 * Sums up the votes: "3 vote requests, 1 granted, 2 refused". A count of 0 is left out, because the
 * source may just not report replies.
 */
function countVotes(drafts: readonly StepDraft[]): string {
  const real = drafts.filter(({ campaign }) => campaign?.isPreVote === false);
  const asked = real.flatMap(({ kind, messages }) => (kind === "requests" ? messages : [])).length;
  const replies = real.flatMap(({ answers }) => answers).filter(({ reply }) => !reply.isLost);
  const [granted = 0, refused = 0, rest = 0] = ["granted", "refused", undefined].map(
    (vote) => replies.filter(({ reply }) => reply.vote === vote).length,
  );
  const other = granted + refused > 0 ? "other " : "";

  return [
    asked > 0 && countOf(asked, "vote request"),
    granted > 0 && `${granted} granted`,
    refused > 0 && `${refused} refused`,
    rest > 0 && countOf(rest, `${other}reply`, `${other}replies`),
  ]
    .filter(Boolean)
    .join(", ");
}

/**
 * Whether a step belongs to the election's early cause, such as a partition that began long before
 * any role changed. Such steps get no number, so that older links still lead to the same step.
 */
function isFromHindsight(
  kind: StepDraft["kind"],
  at: number,
  { shownAt, lost }: Election,
): boolean {
  const revealsCause = kind === "gap" && lost?.how === "lost contact with the majority";
  return at < shownAt - (revealsCause ? 0 : EARLY_MS);
}
