/** Holds the rings, the words for overdue heartbeats and the timer's step against the truth. */
import { sessionElections } from "#workbench/app/slow-motion/index.ts";
import { describeHeartbeats } from "#workbench/app/summary/heartbeat-summary.ts";
import { summaryText } from "#workbench/app/summary/summary.text.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { findOverdueHeartbeats } from "#viewer/core/picture/scene/overdue-heartbeats.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import type { Trial } from "./trial.ts";

export interface Verdict {
  /** How many claims of each kind were read. */
  readonly read: { rings: number; words: number; steps: number };
  /** The first false claim of each kind. */
  readonly mistakes: Map<string, string>;
}

const LOOK_MS = 200;
const HEARTBEAT_MS = 500;
/** The simulated exporters send every 50 ms, and a message travels for up to 12 ms. */
const SLACK_MS = 70;
/** They poll roles every 250 ms. */
const POLL_MS = 250 + SLACK_MS;

export function judge({ stream, truth, isSound, mayOmitCalls }: Trial): Verdict {
  const viewed = new ViewedPage(stream);
  const { store, live, inbox } = viewed.page;
  const { timers } = inbox;
  const read = { rings: 0, words: 0, steps: 0 };
  const mistakes = new Map<string, string>();

  const check = (isTrue: boolean, mistake: string, uuid: string, at: number): void => {
    if (!isTrue && !mistakes.has(mistake)) mistakes.set(mistake, `${uuid} at ${Math.round(at)} ms`);
  };

  const end = stream.findLast(({ at }) => at < Infinity)?.at ?? 0;
  for (let now = 0; now <= end; now += LOOK_MS) {
    viewed.show(now);
    const { cluster, greyed, isLastKnown } = store.getState();

    for (const node of isLastKnown ? [] : cluster.nodes.values()) {
      const { bound, endsAt = 0 } = timers.timerAt(node, cluster, now) ?? {};
      if (bound === undefined || now >= endsAt) continue;

      read.rings += 1;
      const { restarts, timeouts } = truth.get(node.uuid)!;
      const from = bound.restart.at;
      const wasRestarted = hasAny(restarts, from - SLACK_MS, now + SLACK_MS);
      check(wasRestarted, "a ring was refilled, and the timer was not", node.uuid, now);
      const isEarly = hasAny(timeouts, from + SLACK_MS, from + bound.minMs - SLACK_MS);
      check(!isEarly, "a timer ran out before the marked stretch", node.uuid, now);
    }

    const { texts } = findOverdueHeartbeats({
      timers,
      cluster,
      greyed,
      isLastKnown,
      at: instant(now),
    });
    for (const [uuid, text] of texts) {
      read.words += 1;
      const silentMs = Number(/\d+/.exec(text)?.[0]) * 1_000;
      // A source that samples its events may have left out the last heartbeats before the silence.
      const from = now - (mayOmitCalls ? HEARTBEAT_MS + SLACK_MS : silentMs - SLACK_MS);
      const hasCall = hasAny(truth.get(uuid)!.calls, from, now - SLACK_MS);
      check(!hasCall, "a follower got the heartbeat that it is said to miss", uuid, now);
      check(!isSound, "a heartbeat is overdue in a sound cluster", uuid, now);
    }

    const sentence = isLastKnown ? undefined : describeHeartbeats(store.getState(), instant(now));
    if (sentence === summaryText.heartbeatsMissing) {
      read.words += 1;
      const followers = [...cluster.nodes.values()].filter(({ role }) => role === "follower");
      const isMissed = followers.some(
        ({ uuid }) => !hasAny(truth.get(uuid)?.calls ?? [], now - HEARTBEAT_MS, now - SLACK_MS),
      );
      check(isMissed && !isSound, "the sentence misses heartbeats that arrive", "all", now);
    }
  }

  for (const election of sessionElections(live)) {
    const { steps = [], folded = [] } = viewed.replayOf(election) ?? {};
    for (const step of new Set([...steps, ...folded])) {
      if (step.timedOut === undefined) continue;
      read.steps += 1;
      for (const [mistake, uuid] of stepMistakes(step, truth)) check(false, mistake, uuid, step.at);
    }
  }

  return { read, mistakes };
}

/** What is wrong about the timers in a step in which one runs out, each with its member. */
export function* stepMistakes(
  { timedOut = "", at, race, parts }: Pick<ReplayStep, "timedOut" | "at" | "race" | "parts">,
  truth: Trial["truth"],
): Generator<readonly [string, string]> {
  // Of a member that comes back, a folded step says only that its timer ran out while it was away.
  const { timeouts, restarts } = truth.get(timedOut)!;
  const since = parts ? (restarts.findLast((each) => each < at - POLL_MS) ?? 0) : at - POLL_MS;
  if (!hasAny(timeouts, Math.min(since, at - POLL_MS), at + SLACK_MS)) {
    yield ["the step's timer did not run out then", timedOut];
  }

  for (const [uuid, { timeoutMs, leftMs }] of race?.timers ?? []) {
    const own = truth.get(uuid)!;
    const start = at + leftMs - timeoutMs;
    const end = own.timeouts.find((each) => each > start + SLACK_MS) ?? Infinity;
    const restart = own.restarts.findLast((each) => each < end) ?? -Infinity;
    if (end < at - POLL_MS) yield ["another timer ran out first", uuid];
    if (Math.abs(end - restart - timeoutMs) > POLL_MS) yield ["a timeout had another length", uuid];
    if (Math.abs(end - at - leftMs) > POLL_MS) yield ["a timer had another time left", uuid];
  }
}

function hasAny(instants: readonly number[], from: number, until: number): boolean {
  return instants.some((at) => from <= at && at <= until);
}
