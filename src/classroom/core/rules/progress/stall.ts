/** Says where progress stopped in a test that did not pass. */
import { type Instant, countOf, listOf, since, displayText } from "#viewer/core/base/index.ts";
import type { ApplyRules } from "../safety/apply-rules.ts";
import { type FollowerExchange, type LeaderProgress, endOf } from "./replication-rules.ts";
import { type Stall, lastElections, whyElectionsFail } from "./stalled-elections.ts";
import type { TermRecords } from "../safety/term-record.ts";
import type { RunningTest } from "./running-test.ts";
import { isReply } from "#viewer/core/protocol/index.ts";
import type { Sent } from "../evidence/rpcs.ts";

export interface EndOfTest {
  readonly test: RunningTest;
  readonly nodeCount: number;
  readonly terms: TermRecords;
  readonly leaderships: ReadonlyMap<number, LeaderProgress>;
  readonly applies: ApplyRules;
}

/**
 * A leader sends too often if each follower got over `messages`, on average under `intervalMs` apart.
 */
const HASTY = { messages: 20, intervalMs: 25 } as const;

/**
 * Explains where a test stalled, if it did. `isLast` means that the recording ends here, so a test
 * without a result has crashed or hung.
 */
export function findStall(
  end: EndOfTest,
  isLast: boolean,
): { kind: "stalled" | "failed-elections"; stall: Stall; isBlocked?: boolean } | undefined {
  const { test, terms, leaderships, nodeCount } = end;
  const { majority, changedAt, result } = test;
  const hasFailed = result.passed === false;
  const own = [...leaderships.values()].filter(({ node }) => majority.includes(node));
  const newest = own.toSorted((a, b) => a.term - b.term).at(-1);
  const failed = lastElections(terms, majority, changedAt);
  const blocked = hasFailed || result.name !== "" ? blockedNode(test) : undefined;

  // Count the elections that got replies: the test may have cut a candidate off without saying so.
  const answered = failed.filter(
    ({ refusals, votes }) =>
      refusals.size > 0 || [...votes].some(([voter, { candidate }]) => voter !== candidate),
  );

  const isLed = newest !== undefined && test.ago(newest.last.at) < LONG_MS;
  const isLong = hasFailed && !isLed ? failed.length > 0 : answered.length >= 2 * MANY;
  if (blocked !== undefined) return { kind: "stalled", stall: blocked, isBlocked: true };

  const unknown = isLed ? undefined : notShown(end);
  if (unknown === undefined && isLong) {
    return { kind: "failed-elections", stall: whyElectionsFail(failed, majority, nodeCount) };
  }

  if (!hasFailed) {
    return isLast && result.name !== ""
      ? { kind: "stalled", stall: unfinishedTest(test, end.applies, newest) }
      : undefined;
  }

  const later = own.filter(({ first }) => first.at >= changedAt);
  const stall =
    unknown ??
    (later.length < MANY ? undefined : (refusesAll(later, majority) ?? changingLeaders(later))) ??
    (isLed ? underLeader(newest, own, end) : nobodyStands(newest, test));

  return { kind: "stalled", stall };
}

/**
 * Says that the cause is unknown if messages are missing or not understood. In that case we can't
 * claim that there was no leader or candidate.
 */
function notShown({ test, terms }: EndOfTest): Stall | undefined {
  const { lastUnread, majority } = test;
  const isSilent = majority.every((node) => test.activityOf(node).lastSent === undefined);
  const hasLeader = [...terms.before(Infinity)].some(({ leader }) => leader !== undefined);
  if (majority.length === 0 || (lastUnread === undefined && !(isSilent && hasLeader))) {
    return undefined;
  }

  const why = lastUnread === undefined ? "no message is reported" : "messages are not understood";
  return {
    nodes: [],
    proof: lastUnread === undefined ? [] : [lastUnread],
    sentence: () => `It is not known where progress stopped: ${why}.`,
    advice: "Report each request and reply, with the field names of the paper's Figure 2.",
  };
}

function nobodyStands(newest: LeaderProgress | undefined, test: RunningTest): Stall {
  const { majority } = test;
  const last = majority.flatMap((node) => test.activityOf(node).lastSent ?? []);
  const proof = last.toSorted((a, b) => a.at - b.at).slice(-1);
  if (majority.length === 0) {
    const sentence = (): string => "At the end no majority of the nodes could reach each other.";
    return { nodes: [], proof, sentence, advice: "" };
  }

  const quiet = seconds(test.ago(Math.max(test.changedAt, newest?.last.at ?? 0) as Instant));
  return {
    nodes: majority,
    proof,
    sentence: (name) =>
      `In the last ${quiet} none of ${listOf(majority.map(name))} sent a heartbeat or began ` +
      "an election, though they could reach each other.",
    advice:
      "The election timer must run again after each election and each time that a node steps " +
      "down. If it does, look for a lock that is not released.",
  };
}

/**
 * Finds a follower that accepted nothing from any of these leaders, which may be why they change.
 */
function refusesAll(
  leaderships: readonly LeaderProgress[],
  majority: readonly string[],
): Stall | undefined {
  for (const node of majority) {
    const all = leaderships.map(({ followers }) => followers.get(node));
    if (all.some((each) => each === undefined || each.accepted !== undefined)) continue;

    const refused = all.findLast((each) => (each?.refused?.count ?? 0) >= MANY)?.refused;
    if (refused === undefined) continue;

    const { fields, message } = refused.last.request;
    return refusals(
      refused,
      (name) =>
        `${name(node)} accepted no message in the last ${leaderships.length} terms with a leader. ` +
        `In term ${fields.term} it refused ${refused.count} of ${name(message.source)}`,
    );
  }

  return undefined;
}

function refusals(
  { first, last }: NonNullable<FollowerExchange["refused"]>,
  begin: Stall["sentence"],
): Stall {
  const [from, to] = [first, last].map(({ request }) => request.fields.index("prevLogIndex"));
  const moved = from === to ? `stayed at ${from}` : `went from ${from} to ${to}`;
  const counted = to === last.request.fields.number("prevLogIndex") ? "" : " (counting from 1)";
  const during =
    from === undefined || to === undefined ? "" : `, while prevLogIndex ${moved}${counted}`;

  return {
    nodes: [last.reply.message.source, last.request.message.source],
    proof: [first.request, last.request, last.reply],
    sentence: (name) => `${begin(name)}${during}.`,
    advice:
      "After a refusal nextIndex must go back, if need be by a whole term at once. Check that " +
      "the follower compares the right entry.",
  };
}

function changingLeaders(later: readonly LeaderProgress[]): Stall | undefined {
  const [before, last] = later.slice(-2);
  if (before === undefined || last === undefined) return undefined;

  const heard = before.followers.get(last.node)?.lastSent;
  const interval = Math.round(last.first.at - (heard ?? before.last).at);

  return {
    nodes: [before.node, last.node],
    proof: [heard ?? before.last, last.first],
    sentence: (name) =>
      `${later.length} leaders followed each other while the test changed nothing. The last, ` +
      `${name(last.node)}, led ${interval} ms after the last message of ${name(before.node)}.`,
    advice:
      "Heartbeats must come several times within the shortest election timeout, and each must " +
      "restart the timer.",
  };
}

/** Explains a failed test whose newest leader was still sending messages at the end. */
function underLeader(
  leadership: LeaderProgress,
  all: readonly LeaderProgress[],
  end: EndOfTest,
): Stall {
  const { test, applies } = end;
  const { node: leader, term, commit, followers } = leadership;
  const old = all.find((each) => each.node !== leader && test.ago(each.last.at) < LONG_MS / 2);
  if (
    old !== undefined &&
    test.ago(Math.max(leadership.first.at, test.changedAt) as Instant) > LONG_MS
  ) {
    return {
      nodes: [old.node, leader],
      proof: [leadership.first, old.last],
      sentence: (name) =>
        `${name(old.node)} went on leading term ${old.term}, ` +
        `though ${name(leader)} led term ${term}.`,
      advice: "Become a follower at any message with a newer term, also a reply.",
    };
  }

  const others = test.majority.filter((node) => node !== leader);
  const behind = others.flatMap((node) => followerBehind(leadership, node, test) ?? [])[0];
  if (behind !== undefined) return behind;

  const slow = test.majority.find((node) => (applies.lastOf(node)?.index ?? 0) < commit);
  if (slow !== undefined && test.ago(leadership.commitProof.at) >= LONG_MS) {
    const applied = applies.lastOf(slow);
    const told = followers.get(slow)?.accepted ?? leadership.commitProof;
    const what = applied === undefined ? "nothing" : `nothing after entry ${applied.index}`;

    return {
      nodes: [slow],
      proof: [...(applied === undefined ? [] : [applied.proof]), told],
      sentence: (name) =>
        `${name(leader)} committed entry ${commit}, but ${name(slow)} applied ${what}.`,
      advice: "Move the commit index also at a heartbeat, and wake what applies the entries.",
    };
  }

  const repeats = [...followers.values()].reduce((sum, each) => sum + each.repeats, 0);
  const sent = leadership.lastIndex === 0 ? "no entry" : `entries up to ${leadership.lastIndex}`;
  const again =
    repeats < MANY ? "" : ` ${countOf(repeats, "message")} had only acknowledged entries.`;
  const interval =
    since(leadership.first.at, leadership.last.at) / (leadership.sent / followers.size);
  const isHasty = leadership.sent > HASTY.messages * followers.size && interval < HASTY.intervalMs;
  const often = isHasty ? ` It sent each follower a message every ${Math.round(interval)} ms.` : "";
  const still = test.ago(leadership.commitProof.at);

  const isStill =
    !leadership.hasUnread &&
    still >= LONG_MS &&
    commit === leadership.last.fields.index("leaderCommit");

  const log = isStill
    ? ` It had sent ${sent}, and its commit index had been ${commit} for ${seconds(still)}.`
    : "";
  return beforeFailure(test, (name) => `${name(leader)} led term ${term}.${log}${often}${again}`);
}

function followerBehind(
  leadership: LeaderProgress,
  node: string,
  test: RunningTest,
): Stall | undefined {
  const { node: leader, first, followers, lastIndex } = leadership;
  const { lastSent = first, refused, accepted } = followers.get(node) ?? {};
  const nodes = [node, leader];
  if (test.ago(lastSent.at) >= LONG_MS) {
    return {
      nodes,
      proof: [lastSent],
      sentence: (name) =>
        `${name(leader)} led, but sent ${name(node)} nothing ` +
        `in the last ${seconds(test.ago(lastSent.at))}.`,
      advice: "Send to each follower by itself, and go on after a call has failed.",
    };
  }

  if (refused !== undefined && refused.count >= MANY) {
    return refusals(
      refused,
      (name) => `${name(node)} refused the last ${refused.count} messages of ${name(leader)}`,
    );
  }

  if (leadership.hasUnread || accepted === undefined) return undefined;
  const { prevLog, snapshot } = accepted.fields;
  if ((prevLog ?? snapshot) === undefined || endOf(accepted) >= lastIndex) return undefined;

  if (test.ago(Math.max(first.at, test.changedAt, leadership.grownAt) as Instant) < LONG_MS) {
    return undefined;
  }

  return {
    nodes,
    proof: [accepted],
    sentence: (name) =>
      `${name(leader)} has entries up to ${lastIndex}, ` +
      `but sends ${name(node)} none after ${endOf(accepted)}.`,
    advice: "Send all entries from nextIndex on, also with a heartbeat and after a reconnection.",
  };
}

/** A wait of this length counts as a stall. Heartbeats, replies and commits take less. */
const LONG_MS = 1_000;
/** How often something must happen, such as a refusal, before it counts as a pattern. */
const MANY = 3;
const CRASHED = "The program crashed, hung or was stopped. Its own output says which.";

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}

function blockedNode(test: RunningTest): Stall | undefined {
  const waits = test.majority.flatMap((node) => {
    const { unanswered, lastSent } = test.activityOf(node);
    const isLong = unanswered !== undefined && test.ago(unanswered.first.at) >= LONG_MS;
    return isLong && unanswered.count >= MANY ? [{ node, lastSent, ...unanswered }] : [];
  });

  const [wait] = waits.toSorted((a, b) => a.first.at - b.first.at);
  if (wait === undefined) return undefined;

  const { node, first, count, lastSent } = wait;
  return {
    nodes: [node],
    proof: lastSent === undefined ? [first] : [lastSent, first],
    sentence: (name) =>
      `${name(node)} answered none of the ${count} requests of the last ` +
      `${seconds(test.ago(first.at))}, though it was running and connected.`,
    advice:
      "Look for a lock that is not released, or is held while a call or a channel waits, " +
      "beginning with what the node did last.",
  };
}

/**
 * Lists the last messages before a failure that no stall explains. `state` describes the cluster.
 */
function beforeFailure(test: RunningTest, state: Stall["sentence"]): Stall {
  const { lastMessages: proof = [] } = test.result;
  const requests = proof.map(({ message }) => message).filter(({ details }) => !isReply(details));
  const last = requests.filter(
    (each) => each === requests.findLast(({ details }) => details === each.details),
  );

  return {
    title: "The last messages before the failure",
    nodes: last.flatMap(({ source, target }) => [source, target]),
    proof,
    sentence(name) {
      const sent = last.map(
        ({ source, target, details }) =>
          `${displayText(details, 48)} from ${name(source)} to ${name(target)}`,
      );
      const after = sent.length === 0 ? "" : `, which came after ${listOf(sent)}`;
      return `No checked rule explains the failure${after}. ${state(name)}`;
    },
    advice: "Begin with the test's own message, and the code that handles these requests.",
  };
}

function unfinishedTest(
  test: RunningTest,
  applies: ApplyRules,
  newest: LeaderProgress | undefined,
): Stall {
  const all = test.majority.map((node) => test.activityOf(node));
  const byTime = (list: readonly Sent[]): readonly Sent[] => list.toSorted((a, b) => a.at - b.at);
  const open = byTime(all.flatMap(({ unanswered }) => unanswered?.last ?? []));
  const unapplied = open.length === 0 && newest && toldToApply(newest, applies);
  if (unapplied) return unapplied;

  const proof =
    open.length > 0 ? open : byTime(all.flatMap(({ lastSent }) => lastSent ?? [])).slice(-MANY);
  const nodes = open.map(({ message }) => message.target);
  const to = open.length === 1 ? ` to the last ${open[0]?.message.details}` : "";

  return {
    nodes,
    proof,
    sentence: (name) =>
      "The recording ends before the test does" +
      (nodes.length === 0 ? "." : `, with no answer yet from ${listOf(nodes.map(name))}${to}.`),
    advice:
      CRASHED +
      (nodes.length === 1 ? " If it crashed, begin with the code that handles this request." : ""),
  };
}

/** Finds the follower whose applied index is furthest behind the commit index that it was sent. */
function toldToApply({ followers }: LeaderProgress, applies: ApplyRules): Stall | undefined {
  const gaps = [...followers].flatMap(([node, { accepted }]) => {
    const applied = applies.lastOf(node);
    if (accepted === undefined || applied === undefined) return [];
    return [{ node, accepted, applied, gap: accepted.fields.leaderCommit - applied.index }];
  });

  const [widest] = gaps.toSorted((a, b) => b.gap - a.gap);
  if (widest === undefined || widest.gap < MANY) return undefined;

  const { node, accepted, applied } = widest;
  return {
    nodes: [node],
    proof: [applied.proof, accepted],
    sentence: (name) =>
      `The recording ends before the test does. ${name(node)} had been told that entry ` +
      `${accepted.fields.leaderCommit} is committed, ` +
      `but applied nothing after entry ${applied.index}.`,
    advice:
      `${CRASHED} If it crashed, check that a follower has all that it accepts, and commits no ` +
      "further than its log goes.",
  };
}
