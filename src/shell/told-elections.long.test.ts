/** What the page tells of a killed and a cut-off leader, on real pfsd and on a plain exporter. */
import { expect, it } from "vitest";
import { replaysIn } from "#tests/support/app/exporter-runs.ts";
import { readRecording } from "#tests/support/app/told-sentences.ts";
import { toldStep, toldWin } from "#tests/support/core/wins.ts";

const pfsd = readRecording("../lectures/pfsd-failed-round", undefined, true);
const plain = readRecording("../lectures/plain-cut-off-leader", undefined, true);

function sentencesOf({ told }: typeof pfsd): readonly string[] {
  return told.map(({ text }) => text);
}

it("tells why nobody wins, and then who has won and why", () => {
  const sentences = sentencesOf(pfsd);
  const first = sentences.findIndex((text) => text.includes("No winner"));
  expect(sentences.slice(first, first + 2)).toEqual([
    "No winner yet. host-2 got 1 of the 3 votes needed: host-3, host-4 and host-5 refused. Unlike in Raft, they must time out first.",
    `${toldWin("host-2")} with 4 of 5 votes, after host-1 went down.`,
  ]);
});

it("explains the rings, and is calm only while heartbeats arrive", () => {
  const MISSING = "No heartbeat is seen to arrive, so election timers may run out.";
  const sentences = sentencesOf(pfsd);
  const split = sentences.findIndex((text) => text.includes("writes fail"));
  expect(sentences).toContain(
    "host-1 leads. Its heartbeats refill the rings: the followers’ election timers.",
  );
  expect(sentences[split - 1]).toBe(`host-2 leads. ${MISSING}`);
  expect(sentences.filter((text) => text.includes(MISSING))).toHaveLength(1);

  const quiet = sentencesOf(plain).findIndex((text) => text.startsWith("Nothing has arrived"));
  expect(sentencesOf(plain)[quiet - 1]).toBe(`node-3 leads. ${MISSING}`);
  expect(sentencesOf(plain).join()).not.toContain("rings");
});

it("tells the race of the timers, the first request, and the failed round as one aside", () => {
  const { folded = [] } = replaysIn(pfsd.page.live)[0]?.replay ?? {};
  expect(
    folded.map(({ headline, explanation, messages }) => [
      `${headline} ${explanation}`.trim(),
      messages.length,
    ]),
  ).toEqual([
    ["host-1 goes down. It was the leader of term 1.", 0],
    ["host-2’s timer runs out first. Timeouts are random: 3 to 6 s.", 0],
    ["host-2 asks for votes in term 2. It votes for itself.", 3],
    ["Nobody wins term 2. Unlike Raft’s, pfsd’s followers refuse until they time out.", 0],
    ["host-2 times out again, and asks for votes in term 3.", 3],
    ["host-3 and host-5 vote for host-2. With its own, 3 of 5: a majority.", 2],
    [`${toldStep("host-2", { term: 3 })}. host-4 voted for it too.`, 3],
  ]);

  expect(folded[1]?.race?.timers.size).toBe(4);
  const members = [...(folded.at(-1)?.cluster.nodes.values() ?? [])];
  expect(members.filter(({ role }) => role === "candidate")).toEqual([]);
});

it("says without terms whose heartbeats stopped, who replaced it, and when it calls again", () => {
  const { folded = [] } = replaysIn(plain.page.live).at(-1)?.replay ?? {};
  expect(folded[0]?.headline).toContain("node-3");
  expect(folded.find(({ timedOut }) => timedOut)?.explanation).toBe(
    "No heartbeat to it was seen for 4.9 s.",
  );
  expect(sentencesOf(plain)).toEqual(
    expect.arrayContaining([
      `${toldWin("node-1")} with 4 of 5 votes, after node-3 fell silent.`,
      "Two leaders: node-1, node-3. Only a leader of the newest term can commit.",
      "node-3 is back. node-1 leads.",
    ]),
  );
});

it("lets a restarted member wait for the first call of a leader that it has never heard", () => {
  const sentences = sentencesOf(pfsd);
  expect(sentences).toContain("host-1 has restarted in term 1, and waits for the leader.");
  expect(sentences).not.toContain("host-1 is not answering the leader.");
  expect(sentences).not.toContain("No heartbeat reaches host-1.");
});
