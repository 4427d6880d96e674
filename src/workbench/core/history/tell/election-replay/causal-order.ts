/**
 * Groups an election's records into steps, and puts causes before their effects: a candidacy before
 * its requests, a request before its reply, the deciding votes before the win. Everything else
 * stays in the order of arrival, because the members' clocks may differ.
 */
import { groupBy } from "#viewer/core/base/index.ts";
import { hasSameStatus, isIsolated } from "#viewer/core/cluster/index.ts";
import { LATE_REPORT_MS, followsLeader } from "#viewer/core/protocol/index.ts";
import type { Campaign, VoteAnswer } from "./campaigns.ts";
import type { Election } from "../../explain/index.ts";
import {
  type ChangeRecord,
  type ElectionRecords,
  type MessageRecord,
  type TimedRecord,
  goneSince,
} from "./read-election.ts";

/** The records of a step, not yet in words. A `silent` one only keeps the members up to date. */
export interface StepDraft {
  readonly kind:
    | "silent"
    | "role"
    | "candidacy"
    | "requests"
    | "answer"
    | "message"
    | "win"
    | "gap";
  /** For a `gap` step, the record at which the stream resumed. */
  readonly end?: TimedRecord;
  /** Steps are sorted by this: the number of a record, or a fraction beside it. */
  position: number;
  readonly campaign?: Campaign | undefined;
  /** It is of a campaign from well before the leader's loss, which it brought about. */
  isEarlyCause?: true;
  readonly changes: ChangeRecord[];
  readonly messages: readonly MessageRecord[];
  /**
   * The step's replies with their requests. A `win` has those that came later and weren't needed.
   */
  readonly answers: readonly VoteAnswer[];
}

/**
 * Up to this many voters, each answer gets a step of its own. With more, equal answers share a
 * step, as those that state no vote always do.
 */
const SINGLE_ANSWERS = 5;
/**
 * How far a step's `position` is moved to put it just before another. It is small enough that a
 * chain of moved steps stays between two records.
 */
const JUST = 1 / 16;

export function orderSteps(
  records: ElectionRecords,
  all: readonly Campaign[],
  span: Election,
  voters: number,
): readonly StepDraft[] {
  const { win } = records;
  const isInTime = ({ at, record }: ChangeRecord | MessageRecord): boolean =>
    win === undefined ? at <= (span.to ?? at) : record <= win.record;
  const winning = findWinning(all, win);

  // A leader that was cut off may be deposed much later, which is then no cause.
  const loss = records.changes.find(
    (change) =>
      (!change.after?.inferred.deposedBy || span.lost?.deposedBy !== undefined) &&
      isLossReportedLate(change, records) &&
      isInTime(change),
  );

  // Leave out the campaigns from when the old leader still worked: they are not of this election.
  const ledUntil = span.isFromCause ? span.from : ((loss && goneSince(loss)) ?? -Infinity);
  const isEarly = (each: Campaign): boolean =>
    each !== winning && each.first.at < ledUntil - LATE_REPORT_MS;
  const campaigns = all.filter(
    (each) =>
      each === winning ||
      (isInTime(each.first) &&
        (!isEarly(each) || hasEndedTerm(each, records, span)) &&
        !isLeftOver(each, records, span)),
  );

  const late = winning && win ? findLateAnswers(winning, win, voters) : new Set<VoteAnswer>();
  const drafts = campaigns.flatMap((campaign) => {
    const answers = campaign.answers.filter((answer) =>
      campaign === winning ? !late.has(answer) : isInTime(answer.reply),
    );
    return draftCampaign(campaign, answers, voters, (request, round) =>
      campaign === winning && round === 0 ? true : isInTime(request),
    );
  });

  for (const each of drafts) if (each.campaign && isEarly(each.campaign)) each.isEarlyCause = true;

  putOwnVotesFirst(drafts);
  drafts.push(...draftOtherMessages(records, campaigns, span, isInTime));

  if (win !== undefined) {
    drafts.push({ ...draft("win", Infinity, winning), changes: [win], answers: [...late] });
  }

  const used = attachFollowers(drafts, records.changes);
  drafts.push(...draftGaps(records, span, used));

  for (const change of records.changes) {
    // A source that polls reports all changes of one poll in any order.
    if (used.has(change) || !(isInTime(change) || change.at === win?.at)) continue;
    const isShown = isRoleChange(change) && isAfterCause(change, span);
    drafts.push({ ...draft(isShown ? "role" : "silent", change.record), changes: [change] });
  }

  return withCauseFirst(
    drafts.toSorted((a, b) => a.position - b.position),
    loss,
  );
}

/**
 * Whether a campaign ended the term of a leader that gave way to a higher one: it began that term,
 * or drew voters out of the leader's.
 */
function hasEndedTerm(
  { term, isPreVote, answers }: Campaign,
  { leader }: ElectionRecords,
  { lost }: Election,
): boolean {
  const higherTerm = lost?.deposedBy?.term ?? lost?.higherTerm;
  if (isPreVote || term === undefined || higherTerm === undefined) return false;
  if (term > higherTerm || term <= (leader?.raft?.term ?? Infinity)) return false;
  return term === higherTerm || answers.some(({ reply }) => reply.term === term);
}

/**
 * Whether this change is the old leader's absence, which the source noticed only some time after
 * the leader's last message, or its deposal, which may be reported after the campaign behind it.
 */
function isLossReportedLate(change: ChangeRecord, { leader }: ElectionRecords): boolean {
  const { node, before, after, at } = change;
  const isLate = after?.inferred.deposedBy !== undefined || (goneSince(change) ?? at) < at;
  return node === leader?.uuid && before?.role === "leader" && isLate;
}

function isAfterCause(
  { at, node, before, after }: ChangeRecord,
  { from, shownAt, lost, isFromCause }: Election,
): boolean {
  // A crash begins no cut: during a split, it only costs the other side its majority too.
  const isNewlyCutOff = before && after && isIsolated(after) && !isIsolated(before);
  if (isNewlyCutOff && lost?.how === "went inactive" && Math.abs(at - from) < LATE_REPORT_MS / 4) {
    return false;
  }
  const isOther = isFromCause && node !== lost?.uuid && !before?.inferred.absence;
  if (at < shownAt - LATE_REPORT_MS) return false;
  const deposedAt = before?.role === "leader" ? after?.inferred.deposedBy?.at : undefined;
  const lostAt = deposedAt ?? after?.inferred.absence?.since;
  return ((isOther && lostAt) || at) >= from - LATE_REPORT_MS;
}

/**
 * Moves the leader's loss before the campaigns that it caused. A leader that was cut off may fall
 * silent when some have long begun, and those stay ahead of it.
 */
function withCauseFirst(drafts: StepDraft[], loss: ChangeRecord | undefined): readonly StepDraft[] {
  const cause = drafts.findIndex(({ kind, changes }) => kind === "role" && changes[0] === loss);
  const lostAt = (loss && !loss.after?.inferred.deposedBy && goneSince(loss)) || -Infinity;
  const first = drafts.findIndex(
    ({ campaign, isEarlyCause }) =>
      campaign !== undefined && !isEarlyCause && campaign.first.at >= lostAt - LATE_REPORT_MS,
  );
  if (first >= 0 && cause > first) {
    const moved = drafts.splice(cause, 1);
    drafts.splice(first, 0, ...moved);
  }
  return drafts;
}

/**
 * Moves a leader's deposal behind the request of the candidate whose term deposed it, and behind the
 * changes of role that came before it. Links by number count the order before this move.
 */
export function withDeposerFirst(drafts: readonly StepDraft[]): readonly StepDraft[] {
  const first = drafts.findIndex(({ campaign, isEarlyCause }) => campaign && !isEarlyCause);
  const { campaign } = drafts[first] ?? {};
  const place = drafts.findIndex(({ kind, changes: [change] }, index) => {
    const by = change?.before?.role === "leader" ? change.after?.inferred.deposedBy : undefined;
    const isByIt = by && by.uuid === campaign?.node && by.term === campaign.term;
    const isAfter = isByIt && !campaign.isPreVote && campaign.first.at < by.at + LATE_REPORT_MS;
    return kind === "role" && index < first && isAfter;
  });
  const deposal = drafts[place];
  if (deposal === undefined) return drafts;

  const next = drafts.findIndex(({ kind }, index) => index > first && kind !== "silent");
  const isAsked = drafts[next]?.kind === "requests" && drafts[next].campaign === campaign;
  const deposedAt = deposal.changes[0]?.after?.inferred.deposedBy?.at ?? 0;
  const earlier = drafts.findLastIndex(
    ({ kind, changes: [change] }) => kind === "role" && change && change.at < deposedAt,
  );
  const behind = Math.max(isAsked ? next : first, earlier);
  return drafts.toSpliced(place, 1).toSpliced(behind, 0, deposal);
}

/**
 * Without a known campaign, moves the leader's late loss before the quoted messages that followed it.
 * Links by number count the order before this move.
 */
export function withLossFirst(
  drafts: readonly StepDraft[],
  records: ElectionRecords,
): readonly StepDraft[] {
  const place = drafts.findIndex(
    ({ kind, changes: [change] }) =>
      kind === "role" && change && isLossReportedLate(change, records),
  );
  const loss = drafts[place];
  const lostAt = loss?.changes[0] && goneSince(loss.changes[0]);
  if (loss === undefined || lostAt === undefined) return drafts;

  const earlier = drafts.slice(0, place);
  const first = earlier.findIndex(({ messages }) => (messages[0]?.at ?? lostAt) > lostAt);
  if (first < 0 || earlier.some(({ campaign }) => campaign)) return drafts;
  return drafts.toSpliced(place, 1).toSpliced(first, 0, loss);
}

/**
 * Makes a step for each gap in the stream. The step takes the changes that were found right after
 * the gap, since they happened at an unknown time within it. These are added to `used`.
 */
function draftGaps(
  { gaps, changes }: ElectionRecords,
  span: Election,
  used: Set<ChangeRecord>,
): StepDraft[] {
  return gaps.flatMap((end) => {
    const found = changes.filter((change) => {
      const { record, at, before, after } = change;
      if (record < end.record || at - end.at >= LATE_REPORT_MS || used.has(change)) return false;
      return (
        at === end.at ||
        before?.isStale === true ||
        (after?.isFirstSight === true && after.changedAt === at)
      );
    });
    if (
      end.at < span.shownAt - LATE_REPORT_MS &&
      !found.some(
        ({ before, after }) =>
          before?.role === "leader" && !(after && hasSameStatus(before, after)),
      )
    ) {
      return [];
    }

    for (const change of found) used.add(change);
    return { ...draft("gap", end.record), end, changes: found };
  });
}

function draft(kind: StepDraft["kind"], position: number, campaign?: Campaign): StepDraft {
  return { kind, position, campaign, changes: [], messages: [], answers: [] };
}

/**
 * Whether a change deserves a step. Seeing a member for the first time, or again after a gap,
 * doesn't.
 */
function isRoleChange({ before, after }: ChangeRecord): boolean {
  if (before?.isDescribed !== true || before.isStale) return false;
  if (after === undefined) return true;
  const isFirstSight = before.role === "unknown" && !before.isInactive && followsLeader(after.role);
  return !hasSameStatus(before, after) && !isFirstSight;
}

function findWinning(campaigns: readonly Campaign[], win: ChangeRecord | undefined) {
  const term = win?.after?.raft?.term;
  const own = campaigns.filter(
    (each) =>
      each.node === win?.node && !each.isPreVote && (each.term ?? term) === (term ?? each.term),
  );
  return own.findLast(({ first }) => first.record < (win?.record ?? 0)) ?? own[0];
}

/** Whether a campaign belongs to the previous election, whose messages were still on their way. */
function isLeftOver(campaign: Campaign, { leader }: ElectionRecords, span: Election): boolean {
  const { term = Infinity, candidacy, first, rounds } = campaign;
  if (candidacy !== undefined) return first.at < span.from && term <= (leader?.raft?.term ?? 0);
  const isEcho =
    first.at - span.after < LATE_REPORT_MS && (rounds.length === 0 || first.at < span.from);
  return term === Infinity ? isEcho : term <= (leader?.raft?.term ?? 0);
}

/**
 * Finds the answers that came after the win, when the winner already had a majority without them.
 */
function findLateAnswers({ answers }: Campaign, win: ChangeRecord, voters: number) {
  const granted = new Set([win.node]);
  const late = new Set<VoteAnswer>();
  for (const answer of answers) {
    const { record, ts = Infinity, vote, isLost, source } = answer.reply;
    if (2 * granted.size > voters && record > win.record && ts > (win.ts ?? 0)) {
      late.add(answer);
    } else if (vote === "granted" && !isLost) {
      granted.add(source);
    }
  }

  return late;
}

function draftCampaign(
  campaign: Campaign,
  answers: readonly VoteAnswer[],
  voters: number,
  isInTime: (request: MessageRecord, round: number) => boolean,
): StepDraft[] {
  const replies = new Map(answers.toReversed().map(({ request, reply }) => [request, reply]));
  const drafts: StepDraft[] = [];
  for (const [index, round] of campaign.rounds.entries()) {
    const messages = [...round.values()].filter((one) => replies.has(one) || isInTime(one, index));
    const first = lowest(messages.flatMap((one) => [one, replies.get(one) ?? one]));
    if (messages.length > 0) {
      drafts.push({ ...draft("requests", first - JUST, campaign), messages });
    }
  }

  const equal = groupBy(answers, ({ reply }) =>
    voters > SINGLE_ANSWERS || reply.vote === undefined
      ? `${reply.vote} ${reply.isLost}`
      : `${reply.record}`,
  );

  const asked = drafts[0]?.position ?? -Infinity;
  for (const group of equal.values()) {
    const messages = group.map(({ reply }) => reply);
    const position = Math.max(messages.at(-1)?.record ?? 0, asked);
    drafts.push({ ...draft("answer", position, campaign), messages, answers: group });
  }

  const { candidacy } = campaign;
  if (candidacy === undefined) return drafts;

  const position = drafts.reduce((at, each) => Math.min(at, each.position), candidacy.record);
  return [{ ...draft("candidacy", position - JUST, campaign), changes: [candidacy] }, ...drafts];
}

function lowest(messages: readonly MessageRecord[]): number {
  return messages.reduce((least, { record }) => Math.min(least, record), Infinity);
}

/**
 * Moves a node's candidacy before its answers to rivals in the same term. A node can't become a
 * candidate of a term after it has answered in it.
 */
function putOwnVotesFirst(drafts: readonly StepDraft[]): void {
  const candidacies = new Map(
    drafts
      .filter(({ kind, campaign }) => kind === "candidacy" && campaign?.isPreVote === false)
      .map((each) => [`${each.campaign?.term} ${each.campaign?.node}`, each]),
  );
  for (const { position, answers, campaign } of drafts) {
    for (const { reply } of campaign?.isPreVote === true ? [] : answers) {
      const own = reply.term && candidacies.get(`${reply.term} ${reply.source}`);
      if (own) own.position = Math.min(own.position, position - JUST / 2);
    }
  }
}

/** Makes steps for handovers, and for the messages of unknown kinds that candidates send or get. */
function draftOtherMessages(
  { messages, win }: ElectionRecords,
  campaigns: readonly Campaign[],
  span: Election,
  isInTime: (message: MessageRecord) => boolean,
): StepDraft[] {
  const isUnderstood = ["request", "reply"].every((kind) => messages.some((m) => m.kind === kind));
  const candidates = new Set([win?.node, ...campaigns.map(({ node }) => node)]);
  const from = campaigns[0]?.first.at ?? span.from;

  // If the stream has vote requests and replies that we know, a kind of message that was already in
  // use before the election is ordinary traffic, and gets no step.
  const usual = new Set(
    messages.filter(({ at }) => isUnderstood && at < from).map(({ details }) => details),
  );
  const drafts: (StepDraft & { messages: MessageRecord[] })[] = [];
  for (const message of messages.filter(isInTime)) {
    const { kind, source, target, details, label, at, record } = message;
    const isQuoted = kind === "unknown" && !usual.has(details) && at >= from;
    if (!(isQuoted || kind === "transfer")) continue;
    if (span.isFromCause && at < span.from - LATE_REPORT_MS) continue;
    if (!candidates.has(source) && !candidates.has(target)) continue;

    const last = drafts.at(-1)?.messages ?? [];
    const [first] = last;
    const isAlike = first?.details === details && first.label === label;
    const isSame = isAlike && first.source === source && first.target !== target;
    if (isSame && at - first.at < LATE_REPORT_MS) {
      last.push(message);
    } else {
      drafts.push({ ...draft("message", record), messages: [message] });
    }
  }

  return drafts;
}

/**
 * Moves a voter's change to follower of the candidate's term into the step in which it answers.
 * Returns all changes that now belong to a step.
 */
function attachFollowers(drafts: readonly StepDraft[], changes: readonly ChangeRecord[]) {
  const used = new Set(drafts.flatMap((each) => each.changes));
  const followers = new Map(
    changes
      .filter(({ after }) => followsLeader(after?.role) && !after.isInactive)
      .filter(({ before, after }) => (after?.raft?.term ?? 0) > (before?.raft?.term ?? Infinity))
      .map((change) => [`${change.after?.raft?.term} ${change.node}`, change]),
  );
  for (const each of drafts.toSorted((a, b) => a.position - b.position)) {
    const { term, isPreVote } = each.campaign ?? {};
    for (const { reply } of isPreVote === true ? [] : each.answers) {
      const change = reply.term === term ? followers.get(`${term} ${reply.source}`) : undefined;
      if (change === undefined || used.has(change) || reply.at - change.at > LATE_REPORT_MS) {
        continue;
      }
      used.add(change);
      each.changes.push(change);
    }
  }

  return used;
}
