/** What the page tells of a killed and a cut-off leader, on real pfsd and on a plain exporter. */
import { expect, it } from "vitest";
import { readRecording } from "../../tests/support/app/told-sentences.ts";

const pfsd = readRecording("../lectures/pfsd-failed-round", undefined, true);
const plain = readRecording("../lectures/plain-cut-off-leader", undefined, true);

function sentencesOf({ told }: typeof pfsd): readonly string[] {
  return told.map(({ text }) => text);
}

it("counts each candidate as it stands, and then tells why none has won", () => {
  const sentences = sentencesOf(pfsd);
  const first = sentences.findIndex((text) => text.includes("asking"));
  expect(sentences.slice(first, first + 5)).toEqual([
    "host-1 went down. host-2 is asking for votes, and needs 3.",
    "host-1 went down. host-2 and host-3 are asking for votes, and need 3.",
    "host-1 went down. 3 nodes are asking for votes, and need 3.",
    "host-1 went down. 4 nodes are asking for votes, and need 3.",
    "No winner yet. Unlike in Raft, pfsd’s followers refuse to vote until they time out.",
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
