/** What the page tells of the writes, refusals and restarts in a lecture on five real pfsd daemons. */
import { expect, it } from "vitest";
import { replaysIn, shownIn } from "#tests/support/app/exporter-runs.ts";
import { plainExporter, readRecording } from "#tests/support/app/told-sentences.ts";
import { toldWin, toldStep } from "#tests/support/core/wins.ts";
import { lostWriteCards } from "#workbench/app/incidents/cards/lost-write-cards.ts";
import { singlesOf } from "#workbench/app/slow-motion/folding.ts";
import { openPlayhead } from "#workbench/app/playback/past-playhead.ts";
import { Drawing } from "#workbench/app/store/drawing.ts";
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import { instant } from "#viewer/core/base/index.ts";
import { findLastWrite } from "#workbench/app/slow-motion/index.ts";

const { told, page } = readRecording("../lectures/pfsd-writes-and-restarts");
const sentences = told.map(({ text }) => text);
const cards = shownIn(page).cards.map(({ text }) => text);
const history = replicatedLogOf(page.live);

it("tells a write, and offers its entry", () => {
  const write = told.find(({ text }) => text.includes("passed a write"));
  expect(findLastWrite(page.live, instant(write?.from ?? 0))).toMatchObject({
    lead: "host-5 passed a write to host-4:",
    rest: "entry 10 (V), committed in 16 ms.",
    entry: { index: 10, term: 3 },
  });
});

it("draws a write's entry once its request has landed, and its commit after the answers", () => {
  const sentAt = history.write({ index: 10, term: 3 })?.request?.at ?? NaN;
  const { store } = readRecording("../lectures/pfsd-writes-and-restarts").page;
  let wall = 0;
  const playhead = openPlayhead(store, { now: () => wall })!;
  playhead.seek(instant(sentAt - 1));
  playhead.play();

  const drawing = new Drawing(store.getState().session!);
  const stages = Array.from({ length: 125 }, () => {
    playhead.publish(wall);
    wall += 20;
    const { session } = drawing.read(store.getState()).state;
    const { members, committed } = history.logsAt(session!.playheadTime());
    const copies = [...members.values()].filter(({ lastIndex }) => lastIndex === 10).length;
    return committed.at(-1)?.last === 10 ? "committed" : `${copies} of 5`;
  });

  expect(new Set(stages.slice(0, 20))).toEqual(new Set(["0 of 5"]));
  expect(new Set(stages.slice(25, 60))).toEqual(new Set(["1 of 5"]));
  expect(stages.at(-1)).toBe("committed");
});

it("gives the lost write a card, and another letter than its rival", () => {
  expect(lostWriteCards(page.live).map((card) => ({ ...card, ...card.words() }))).toMatchObject([
    {
      entry: { index: 11, term: 15 },
      title: "A write was lost",
      sentence:
        "J (entry 11 of term 15) was never committed, so Raft never reported it as saved. host-4 had appended it. Entry 11 (U) of term 17 was committed instead.",
    },
  ]);
});

it("tells each restart in Raft's words", () => {
  expect(
    sentences.filter((text) => text.includes("waits for") || text.includes("wait for")),
  ).toEqual([
    "host-1 has restarted in term 1, and waits for the leader.",
    "host-5 has restarted in term 3, and waits for the leader.",
    "host-2 has restarted in term 17, and waits for the leader.",
    "host-2 and host-5 have restarted in term 19, and wait for the leader.",
    "host-2 has restarted in term 19, and waits for the leader.",
    "host-5 has restarted in term 25, and waits for the leader.",
  ]);
  expect(sentences.join()).not.toContain("exporters disagree");
  expect(cards.filter((text) => text.includes("restart"))).toEqual([
    expect.stringContaining("host-2’s restart caused an election"),
  ]);
});

it("tells none of a cut-off member's campaigns, and keeps its single steps", () => {
  const { replay } = replaysIn(page.live).find(({ span }) => span.leadership?.term === 27) ?? {};
  const { folded = [], steps } = replay ?? {};
  expect(folded.map(({ label }) => label)).toEqual([
    "host-5 goes down",
    "host-1 times out",
    "host-1 asks for votes in term 26",
    "Term 26: nobody wins",
    "host-1 asks for votes in term 27",
    "2 nodes vote yes",
    toldStep("host-1"),
  ]);
  expect(steps?.map(({ label }) => label)).toContain("host-4 tries again");
  expect(singlesOf(folded)).toEqual(steps);
  expect(cards.at(-1)).toContain(`${toldWin("host-1", { rounds: 2 })}.`);
});

it("has a reason in the sentence of each refusal", () => {
  const steps = replaysIn(page.live).flatMap(({ replay }) => replay?.steps ?? []);
  // The answer that deposes a leader has its term in the headline.
  const refusals = steps.filter(
    ({ messages, headline }) =>
      messages[0]?.vote === "refused" && !headline.includes("the leader, with term"),
  );
  const reasons = refusals.map((step) => step.explanation.replaceAll(/\d+/g, "N"));
  expect(new Set(reasons)).toEqual(
    new Set([
      "Unlike Raft’s, pfsd’s followers refuse until they time out.",
      "Unlike Raft’s, pfsd’s leaders refuse, and stay.",
      "It has already voted for itself in term N.",
      "It has already voted for host-N in term N.",
      "It is already in term N, not N.",
    ]),
  );
});

it("claims no commit, restart or reason that an exporter without extensions doesn't prove", () => {
  const plain = plainExporter(["leader", "follower", "follower"]);
  plain.pass(5_000);
  plain.event("b", "a", "write-request");
  plain.pass(2_000);
  plain.change("update", "a", "inactive");
  plain.pass(2_000);
  plain.change("update", "b", "candidate");
  plain.ask("b", "c");
  plain.event("c", "b", "request-vote-reply", { payload: { granted: false } });
  plain.pass(12_000);
  plain.change("update", "a", "follower");
  plain.change("update", "b", "leader");
  plain.pass(3_000);

  const steps = replaysIn(plain.page.live).flatMap(({ replay }) => replay?.steps ?? []);
  expect(steps.some(({ messages }) => messages[0]?.vote === "refused")).toBe(true);
  expect(steps.flatMap(({ refusals = [] }) => refusals)).toEqual([]);
  expect(plain.sentence()).toContain("a is back");
  expect(plain.told.map(({ text }) => text).join()).not.toMatch(/stored|committed|restart/);
  expect(lostWriteCards(plain.page.live)).toEqual([]);
});
