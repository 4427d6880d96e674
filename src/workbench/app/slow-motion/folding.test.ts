/** Real elections in their folded steps, and the way between those and the single steps. */
import { expect, test } from "vitest";
import { replaysIn, watchRun } from "#tests/support/app/exporter-runs.ts";
import { toldStep } from "#tests/support/core/wins.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { foldAround, singlesOf, unfoldedStepIndex, toggleFolding } from "./folding.ts";
import { findStep, linkClock } from "./step-links.ts";

function told(name: string, election = 0) {
  const { live, cards } = watchRun(name);
  const replay = requireValue(replaysIn(live).at(election)?.replay, "a replay");
  const sentences = replay.folded.map(({ headline, explanation }) => `${headline} ${explanation}`);
  return { replay, sentences, cards: cards.map(({ text }) => text).join("\n") };
}

test("an election of five pfsd daemons has seven steps", { tags: "long" }, () => {
  const { replay, sentences } = told("pfsd-five-host-2");
  expect(replay.folded.map(({ label }) => label)).toEqual([
    "host-1 goes down",
    "host-4 times out",
    "host-4 asks for votes in term 2",
    "Term 2: nobody wins",
    "host-4 asks for votes in term 3",
    "2 nodes vote yes",
    toldStep("host-4"),
  ]);
  expect(sentences[3]).toContain("pfsd’s followers refuse until they time out");
});

test(
  "a lone survivor's rounds share a step, and a term that is taken over is no candidacy",
  { tags: "long" },
  () => {
    const { replay, sentences } = told("pfsd-seven-leaders-host-3", -1);
    expect(sentences[2]).toMatch(/terms 17–25\. 2 of 3 voters were down/);
    expect(sentences[3]).toMatch(/^host-1 is back\./);
    const singles = replay.steps.map(({ headline, explanation }) => headline + explanation);
    expect(singles.join()).not.toMatch(/split|host-2 tries again in term 28/);
  },
);

test("card and slow motion name the reply that deposed the leader, after the request behind it", () => {
  const { sentences, cards } = told("pfsd-deposed");
  expect(sentences[0]).toContain("host-1 asks for votes in term 16.");
  expect(sentences[1]).toContain("host-1 answers host-5, the leader, with term 16.");
  for (const text of [sentences[2], cards]) {
    expect(text).toMatch(/host-5.* deposed. host-1 answered it with the higher term 16/);
  }
});

test("a link to the candidacy that once began a failed round opens that round", () => {
  const url = new URL("pfsd-election.ndjson", import.meta.url);
  const replay = requireValue(replaysIn(watchRun(url).live)[0]?.replay, "a replay");
  const opened = (subject: string) => {
    const place = foldAround(
      replay,
      findStep(replay.steps, { time: 0, subject }, linkClock(undefined)),
    );
    return place.replay.steps[place.step]?.headline;
  };

  expect(opened("j0x4b8")).toBe("Nobody wins term 2.");
  expect(opened("1hlsam9")).toBe("Nobody wins term 2.");
  expect(opened("115v4pr")).toBe("host-3 asks host-2 for its vote.");
});

test("every single step has its number in a link, folded or not", () => {
  const { replay, sentences } = told("pfsd-split-merged");
  expect(sentences[0]).toContain("host-1 is cut off from the majority.");

  for (const [index, single] of replay.steps.entries()) {
    const place = foldAround(replay, index);
    const shown = place.replay.steps[place.step];
    // A step that begins with a timeout, or with answers, also stands for the candidacy after that.
    const within = index - (unfoldedStepIndex(place) ?? NaN);
    expect(singlesOf(shown ? [shown] : [])[within]).toBe(single);
    const skipped = shown?.parts?.slice(0, within) ?? [];
    const isCandidacy = single.changes[0]?.status === "candidate";
    expect(
      skipped.filter(({ timedOut, kind }) => !timedOut && !(isCandidacy && kind === "answer")),
    ).toEqual([]);
  }

  const unfolded = toggleFolding(foldAround(replay, 0));
  expect(unfolded.replay.steps[unfolded.step]).toBe(replay.steps[0]);
  expect(toggleFolding(unfolded).replay.steps).toBe(replay.folded);
});
