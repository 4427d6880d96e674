/** Where a program hung or crashed, by what its nodes did last. */
import { displayText, listOf } from "../../../base/index.ts";
import { isReply } from "../../../stream/protocol/index.ts";
import type { Sent } from "../calls.ts";
import type { ApplyRules } from "../safety/apply-rules.ts";
import type { Leadership } from "./replication-rules.ts";
import type { Stall } from "./stalled-elections.ts";
import type { TestRun } from "./test-run.ts";

/** Heartbeats, replies and commits take less. */
export const LONG_MS = 1_000;
/** So many of anything in a row are no accident. */
export const MANY = 3;
const CRASHED = "The program crashed, hung or was stopped. Its own output says which.";

export function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}

export function blockedNode(test: TestRun): Stall | undefined {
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

/** Nothing had stalled. `state`: how the cluster stood. */
export function beforeFailure(test: TestRun, state: Stall["sentence"]): Stall {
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

export function lastWords(
  test: TestRun,
  applies: ApplyRules,
  newest: Leadership | undefined,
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

/** The follower that is furthest from applying what it was told is committed. */
function toldToApply({ followers }: Leadership, applies: ApplyRules): Stall | undefined {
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
