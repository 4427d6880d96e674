import { expect, it } from "vitest";
import type { Occurrence, Setup } from "../finding.ts";
import { problemOf } from "../problems.ts";

const SETUP: Setup = {
  program: "etcd",
  members: ["n1", "n2", "n3"],
  voters: 3,
  nameOf: String,
  isLearner: () => false,
  lacksLog: () => false,
  settingsOf: () => ({}),
  time: (at) => `${at / 1_000} s`,
};
const FOUND = { members: [], others: ["n1"], from: 10_000, count: 1, evidence: [] } as const;
const NEEDS = "A leader needs 2 of the 3 voters";

/** The problem that n1 is left without a majority from second 10 on. */
function problem(found: Partial<Occurrence>) {
  return problemOf({ ...FOUND, kind: "no-majority", confidence: "proven", ...found }, SETUP);
}

it.each<[string, Partial<Occurrence>, string]>([
  [
    "speaks only for the side of an exporter that sees a minority",
    { detail: "out of sight" },
    "n1 reaches only a minority, so writes on its side fail: a leader needs 2 of the 3 voters.",
  ],
  [
    "gives a lower bound of the elections if the logs begin during the outage",
    { detail: "votes", count: 4, began: { earliest: -Infinity, latest: 10_000 } },
    `${NEEDS}, and n1 has asked for votes at least 4 times, but no line shows a winner.`,
  ],
  [
    "says that the outage is older than the logs if the last entry is",
    { amount: 1_200 },
    `${NEEDS}, and n1 can't reach enough of the others. The last entry is 1,200 terms old, so this probably began long before the logs do.`,
  ],
  [
    "shows an unknown detail as it is",
    { detail: "the quorum is lost", count: 2 },
    "The quorum is lost. 2 elections failed.",
  ],
  [
    "says who lacked a majority if the others may have had one",
    { detail: "unanswered", until: 20_000 },
    "n1 lacked a majority from 10 s to 20 s: a leader needs 2 of the 3 voters, and too few answered n1.",
  ],
])("the sentence %s", (_, found, sentence) => {
  expect(problem(found).sentence).toBe(sentence);
});

it("the title names the members that lack a majority only if the others may have one", () => {
  expect(problem({ effect: "risk" }).title).toBe("n1 lacks a majority");
  expect(problem({ effect: "risk", others: ["n1", "n2"] }).brief).toBe("n1 and n2 lack a majority");
  expect(problem({ effect: "risk", others: [] }).title).toBe("No majority");
  expect(problem({}).brief).toBe("there is no majority");
});
