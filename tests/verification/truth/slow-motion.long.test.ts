/** What holds for the replay of every election, in simulated worlds and in real recordings. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { replaysIn } from "../../support/app/exporter-runs.ts";
import { fakePage } from "../../support/app/fake-session.ts";
import { shortOrLong } from "../../support/core/long.ts";
import { readRun } from "../../support/server/exporter-runs.ts";
import { instant, randomFrom } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { statusOf } from "#viewer/core/cluster/index.ts";
import { FrameDecoder, encode, isVoteGranted } from "#viewer/core/protocol/index.ts";
import {
  ClusterReporter,
  type FactListener,
  PACES,
  worldAfter,
  advance,
  createWorld,
  milliseconds,
  setupOf,
} from "#classroom/core/simulation/index.ts";
import { ElectionTruth } from "./election-truth.ts";
import { randomFaults } from "./faults.ts";

type Frames = readonly { readonly at: number; readonly text: string }[];

function simulate(seed: number, truth: ElectionTruth): Frames {
  const voters = [3, 5, 7][seed % 3] ?? 5;
  const pace = { ...PACES.paper, heartbeat: milliseconds(400), election: milliseconds(1_000) };
  let world = createWorld(setupOf({ seed, voters, pace, preVote: seed % 2 === 0 }));
  const reporter = new ClusterReporter({ startedAt: 1 });

  const onFact: FactListener = (fact, now) => {
    reporter.onFact(fact, now);
    truth.onFact(fact, now);
  };

  const first = reporter.state(world);
  const kinds = { hasSingleCuts: true, hasOneWayCuts: true, hasMemberChanges: seed % 4 === 0 };
  for (const { atMs, actions } of randomFaults(seed, voters, 90_000, kinds)) {
    ({ world } = advance(world, milliseconds(atMs), { onFact }));
    for (const action of actions) ({ world } = worldAfter(world, action, onFact));
  }

  return [first, ...reporter.takeMessages(world)].map((one) => ({
    at: one.ts ?? 0,
    text: encode(one),
  }));
}

/** Events come up to 30 ms late, and some never: each member reports by itself. */
function disturb(frames: Frames, seed: number): Frames {
  const random = randomFrom(seed);
  return frames
    .flatMap(({ at, text }) => {
      if (!text.includes('"type":"event"')) return [{ at, text }];
      return random() < 0.05 ? [] : [{ at: at + 30 * random(), text }];
    })
    .toSorted((a, b) => a.at - b.at);
}

/** What the frames say, read without the code under test. */
function readVotes(frames: Frames) {
  const granted = new Set<string>();
  const chosen = new Set<string>();
  const won = new Set<string>();
  const decoder = new FrameDecoder();
  for (const decoded of frames.flatMap(({ text }) => [...decoder.decode(text)])) {
    const message = decoded.ok ? decoded.value : undefined;
    if (message?.type === "nodechange") {
      const { uuid, raft, state = "" } = message.node;
      if (raft?.votedFor || state.endsWith("candidate")) chosen.add(`${uuid} ${raft?.term}`);
      if (state.includes("leader")) won.add(`Term ${raft?.term}`);
    }

    if (message?.type !== "event") continue;
    const { source, target, payload, details, outcome = "delivered" } = message;
    const term = String(payload?.["term"]);
    const isGranted = payload?.["granted"] === true || isVoteGranted(message) === true;
    if (details === "request-vote" || (isGranted && details !== "pre-vote-reply")) {
      chosen.add(`${source} ${term}`);
    }

    if (isGranted && outcome === "delivered") {
      granted.add(`${source} ${target} ${term} ${details.startsWith("pre")}`);
    }
  }

  return { granted, chosen, won };
}

/** Returns the number of steps that were checked. */
function checkReplays(frames: Frames, truth: ElectionTruth): number {
  const { inbox, live, eventLog, advance: wait } = fakePage(undefined, 131_072);
  for (const { at, text } of frames) inbox.onFrame({ at: instant(at), wire: text });
  wait(frames.at(-1)?.at ?? 0);
  const said = readVotes(frames);
  const statuses = new Set<string>();
  for (let seq = 0; seq < eventLog.next; seq++) {
    const note = eventLog.noteAt(seq);
    const { before, after } = note?.type === "change" ? note.change : {};
    statuses.add(`${(after ?? before)?.uuid} ${after ? statusOf(after) : "unknown"}`);
  }

  const faults: string[] = [];
  let count = 0;
  for (const { span, replay } of replaysIn(live)) {
    const { steps = [], sections = [], folded = [], notes = [] } = replay ?? {};
    if (replay) faults.push(...truth.contradictions(replay));
    const parts = folded.flatMap((step) => step.parts ?? step);
    const shown = new Set<number>();
    const check = (step: ReplayStep | undefined, rule: string, holds: boolean): void => {
      if (!holds) faults.push(`${rule}: ${span.to} ${step?.headline} ${step?.explanation}`);
    };

    check(
      undefined,
      "unfolds to its steps",
      parts.length === steps.length && parts.every((part, n) => part === steps[n]),
    );

    const winner = steps.at(-1)?.changes[0]?.node;
    check(
      steps.at(-1),
      "ends with the winner",
      steps.length > 0 && (span.winner ?? winner) === winner,
    );

    for (const { title, outcome } of sections) {
      check(undefined, `nobody won ${title}`, outcome !== "nobody won" || !said.won.has(title));
    }

    for (const step of steps) {
      count += 1;
      const { messages, changes, requests, tallies, explanation } = step;
      check(step, "rests on a record", restsOnRecord(step));

      check(
        step,
        "was reported",
        changes.every((one) => statuses.has(`${one.node} ${one.status}`)),
      );

      // Of a long election, the step with the request may be left out.
      const isAsked = notes.length > 0 || requests.every(({ record }) => shown.has(record));
      check(step, "follows its request", isAsked);

      for (const { record, source, target, details } of messages) {
        expect(eventLog.eventAt(record)).toMatchObject({ source, target, details });
        check(step, "is shown once", !shown.has(record));
        shown.add(record);
        const [, term] = /has already voted .* in term (\d+)/.exec(explanation) ?? [];
        check(step, "had voted", term === undefined || said.chosen.has(`${source} ${term}`));
      }

      for (const { candidate, ballots, granted, text, term } of tallies) {
        const isGranted = ({ voter }: { voter: string }): boolean =>
          voter === candidate ||
          said.granted.has(`${voter} ${candidate} ${term} ${text.includes("pre-vote")}`);
        check(step, "counts granted votes", granted <= ballots.filter(isGranted).length);
        const voters = new Set(ballots.map(({ voter }) => voter));
        check(step, "counts a voter once", voters.size === ballots.length);
      }
    }
  }

  expect(faults).toEqual([]);
  return count;
}

function checkWorld(seed: number): void {
  const truth = new ElectionTruth();
  const frames = simulate(seed, truth);
  expect(checkReplays(frames, truth)).toBeGreaterThan(3);
  expect(checkReplays(disturb(frames, seed), truth)).toBeGreaterThan(2);
}

test.each([1, 2, 3, 4])("the replays of simulated world %i are true", checkWorld);

test("the replays of many simulated worlds are true", () => {
  for (let seed = 5; seed < shortOrLong(30, 500); seed++) checkWorld(seed);
});

test("the replays of real recordings are true, also when disturbed", () => {
  const names = readdirSync(new URL("../../fixtures/exporter-runs", import.meta.url))
    .filter((name) => name.endsWith(".ndjson.gz"))
    .map((name) => name.replace(".ndjson.gz", ""));
  let steps = 0;
  for (const [seed, name] of names.entries()) {
    const frames = readRun(name).entries.filter(({ type }) => type === "f");
    const truth = new ElectionTruth();
    const decoder = new FrameDecoder();
    for (const { text } of frames) {
      for (const decoded of decoder.decode(text)) if (decoded.ok) truth.onMessage(decoded.value);
    }
    steps += checkReplays(frames, truth) + checkReplays(disturb(frames, seed), truth);
  }

  expect(steps).toBeGreaterThan(1_000);
});

/** A timer's step rests on the candidacy after it, and `verify -- timers` judges it. */
function restsOnRecord({ kind, messages, changes, timedOut }: ReplayStep): boolean {
  return messages.length + changes.length > 0 || kind === "gap" || timedOut !== undefined;
}
