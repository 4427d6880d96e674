/** Holds the clicker's questions and answers against the truth of simulated lectures. */
import { expect, test } from "vitest";
import { drawLecture, drawPlainLecture } from "../faults/lectures/lecture.ts";
import { play } from "../faults/lectures/play.ts";
import { type Asked, isTrue, judgeTables, readQuestions } from "./judge.ts";

const SEEDS = Array.from({ length: process.env["RAFTGLASS_LONG"] ? 60 : 12 }, (_, n) => n + 1);
const FAULTS = 6;
/** Every other lecture has only faults after which a member returns. */
const RETURNS = { possible: ["freeze", "isolate", "link"], isApart: true } as const;

/** The same question with another answer, or about somebody or something else. */
function spoiled({ question, ...times }: Asked): Asked {
  const changes = {
    commit: { answer: question.answer === "yes" ? "no" : "yes" },
    conflict: "rival" in question && { entry: question.rival, rival: question.entry },
    check: "entry" in question && { entry: { ...question.entry, term: 99 } },
    "old term": "leader" in question && { member: question.leader, leader: "nobody" },
    "new vote": "voters" in question && { candidate: question.voters[0] },
    "higher term": "member" in question && { leader: "nobody" },
  }[question.kind];
  return { ...times, question: { ...question, ...changes } as Asked["question"] };
}

test("every answer is what really happened, the table keeps it back, and the judge refuses any other", () => {
  const kinds = new Map<string, number>();
  for (const seed of SEEDS) {
    const played = play(drawLecture(seed, { count: FAULTS, ...(seed % 2 === 0 && RETURNS) }));
    const all = readQuestions(played);
    expect
      .soft(
        all.filter((each) => !isTrue(played, each)),
        `seed ${seed}`,
      )
      .toEqual([]);
    expect
      .soft(
        all.map(spoiled).filter((each) => isTrue(played, each)),
        `seed ${seed}`,
      )
      .toEqual([]);

    expect
      .soft(
        all.flatMap(({ givenAway }) => givenAway),
        `seed ${seed}`,
      )
      .toEqual([]);

    for (const { question } of all) {
      const kind = `${question.kind}: ${question.answer}`;
      kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
    }
  }

  console.info(kinds);
  expect([...kinds.keys()]).toEqual(
    expect.arrayContaining([
      "commit: yes",
      "conflict: the committed one",
      "check: yes",
      "check: no",
      "old term: no",
      "new vote: yes",
      "higher term: no",
    ]),
  );
}, 1_200_000);

test("an exporter without terms or logs gets no question", () => {
  expect(readQuestions(play(drawPlainLecture(1, 3)))).toEqual([]);
});

test.each([
  ["with terms", (seed: number) => drawLecture(seed, { count: FAULTS })],
  ["without terms", (seed: number) => drawPlainLecture(seed, FAULTS)],
])("the ballot table fills step by step, %s", { timeout: 600_000 }, (_, draw) => {
  const replays = SEEDS.slice(0, SEEDS.length / 3).flatMap((seed) => judgeTables(play(draw(seed))));
  console.info(`${replays.length} replays have a table`);
  expect(replays.length).toBeGreaterThan(0);
  expect(replays.flat()).toEqual([]);
});
