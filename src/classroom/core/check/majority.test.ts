import { expect, it } from "vitest";
import { type Step, TEST, appends, asks, checked } from "#tests/support/core/lab-script.ts";
import { shortOrLong } from "#tests/support/core/long.ts";
import { instant, randomFrom } from "#viewer/core/base/index.ts";
import { PrintedLineReader } from "../printed/index.ts";
import { StreamCheck } from "./stream-check.ts";
import { ClusterReporter, createWorld, replay } from "../simulation/index.ts";
import { randomRun } from "../simulation/search/random-run.ts";

function counted(...steps: readonly Step[]): readonly string[] {
  const found = checked(steps).findings.filter(({ kind }) => kind === "too-few-votes");
  return found.map(({ level, sentence }) => `${level}: ${sentence}`);
}

const refused = (link: string, term = 1): Step => asks(link, term, [0, 0], false);
const lost = (link: string, term = 1): Step =>
  asks(link, term, [0, 0], undefined, { outcome: "dropped" });
const leads = (term = 1): Step => appends("AB", term, [0, 0], [], true);
const REFUSED = [refused("AB"), refused("AC")];

it("calls a leader wrong that all others refused, also if it did not wait for them", () => {
  const wrong = ["wrong: A leads term 1 with 1 of 3 votes: B and C refused."];
  expect(counted(TEST, REFUSED, leads())).toEqual(wrong);
  expect(counted(TEST, refused("AB"), leads(), refused("AC"))).toEqual(wrong);
});

it("notes a leader whose requests were refused or lost", () => {
  expect(counted(TEST, refused("AB"), lost("AC"), leads())).toEqual([
    "noted: A leads term 1 with 1 of 3 votes: B refused, and its requests did not reach C. " +
      "That is too few, unless the voters have changed.",
  ]);
});

it("notes a leader that all others refused, if the members are not listed", () => {
  expect(counted(REFUSED, leads())).toEqual([
    "noted: A leads term 1 with 1 of 3 votes: B and C refused. " +
      "That is too few, unless the recording misses votes.",
  ]);
});

it.each<[string, Step]>([
  ["a reply is missing", [TEST, asks("AC", 1, [0, 0]), REFUSED, leads()]],
  ["a request is missing", [TEST, refused("AB"), leads()]],
  ["only a repeated request was refused", [TEST, asks("AC", 1, [0, 0], true), REFUSED, leads()]],
  ["it was refused in an earlier term", [TEST, REFUSED, refused("AB", 2), leads(2)]],
  ["the recording begins in the election", [TEST, lost("AB", 4), lost("AC", 4), leads(4)]],
  ["no members are listed, and one was not reached", [refused("AB"), lost("AC"), leads()]],
  ["no members are listed, and only two appear", [refused("AB"), leads()]],
  ["no members are listed, and the start is cut", [refused("AB", 4), refused("AC", 4), leads(4)]],
  ["a node has joined", [TEST, REFUSED, asks("AD", 1, [0, 0], true), leads()]],
  ["there are learners", [TEST, { node: "B", role: "learner" }, REFUSED, leads()]],
])("says nothing of a winner's votes if %s", (_, steps) => {
  expect(counted(steps)).toEqual([]);
});

it("notes such a leader in an exporter's stream", () => {
  const check = new StreamCheck();
  const reader = new PrintedLineReader();
  const at = instant(0);

  // Without the frame that says where they come from, these frames are an exporter's.
  for (const line of [TEST, ...REFUSED, leads()].flat(2)) {
    for (const wire of reader.read(JSON.stringify(line)) ?? []) check.addFrame({ at, wire });
  }

  expect(check.finish(at).findings).toContainEqual(
    expect.objectContaining({ kind: "too-few-votes", level: "noted" }),
  );
});

/** What a sound cluster would print in a random world, with faults and changes of members. */
function printedWorld(seed: number) {
  const { run } = randomRun(seed, 1_500, { rules: seed % 2 ? "paper" : "etcd", invariants: [] });
  const reporter = new ClusterReporter({});
  const members = reporter.state(createWorld(run.setup)).nodes.map(({ uuid }) => uuid);
  const { world } = replay(run, { onFact: reporter.onFact });

  const lines = reporter.takeMessages(world).flatMap((message) => {
    if (message.type !== "event") return [];
    const { source: from, target: to, details: kind, outcome, payload } = message;
    return [{ ...payload, from, to, kind, outcome, instance: 1 }];
  });

  return { members, lines };
}

it(
  "accuses no winner of a sound world, whatever is missing from its lines",
  { tags: "long" },
  () => {
    let caught = 0;
    for (let seed = 1; seed <= shortOrLong(5, 40); seed += 1) {
      const { members, lines } = printedWorld(seed);
      const random = randomFrom(seed);
      const cut = Math.floor((random() * lines.length) / 2);
      const everyone = [...new Set(lines.flatMap(({ from, to }) => [from, to]))];

      const found = [
        counted({ members }, lines),
        counted(lines.slice(cut).filter(() => random() < 0.8)),
        counted({ members: everyone }, lines.slice(cut)),
        counted(
          { members },
          lines.toSpliced(cut, 40).filter(() => random() < 0.8),
        ),
      ];

      expect({ seed, found: found.flat() }).toEqual({ seed, found: [] });
      // The same lines can show a bug: here every vote is turned into a refusal.
      const forged = lines
        .slice(0, 200)
        .map((line) => ("granted" in line ? { ...line, granted: false } : line));
      caught += counted({ members }, forged).length;
    }

    expect(caught).toBeGreaterThan(0);
  },
);
