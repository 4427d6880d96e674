/** The laws find planted faults in the slides of a real replay, which has none itself. */
import { expect, it } from "vitest";
import { findFaults } from "./judge.ts";
import { pressAll } from "./presses.ts";
import { slidesOf } from "./read-screen.ts";
import type { Member, Slide } from "./screen.ts";

const { watcher, truth } = pressAll(1, ["write"]);
const { replay } = [...watcher.offers()].findLast(({ kind }) => kind === "write")!;
const slides = slidesOf(watcher.page, replay);
const [first, last] = [slides[0]!, slides.at(-1)!];
const commit = slides.find(({ sentence }) => sentence.includes("is committed:"))!;
const question = slides.find((slide) => slide.question)!;

function withFollowers(
  slide: Slide,
  change: (member: Member, n: number) => Partial<Member>,
): Slide {
  const members = slide.members.map((member, n) =>
    member.role === "leader" ? member : { ...member, ...change(member, n) },
  );
  return { ...slide, members };
}

const withOldLogs = (slide: Slide) =>
  withFollowers(slide, (_, n) => ({ cells: first.members[n]!.cells }));

const PLANTED: Record<string, readonly Slide[]> = {
  majority: [withOldLogs(commit)],
  arrow: [withOldLogs(commit)],
  ring: [withOldLogs(commit)],
  disc: [withOldLogs(last)],
  table: [{ ...first, table: last.table }],
  terms: [withFollowers(last, () => ({ term: 0 }))],
  sentence: [{ ...first, sentence: commit.sentence }],
  forwards: [last, first],
  question: [{ ...commit, question: question.question }],
  lost: [{ ...commit, arrows: commit.arrows.map((arrow) => ({ ...arrow, isLost: true })) }],
  member: [withFollowers(last, () => ({ role: "candidate" }))],
  moment: [withFollowers(first, (_, n) => last.members[n]!)],
};

it("finds nothing in the replay of a write", () => {
  expect(slides.length).toBeGreaterThan(4);
  expect(findFaults(slides, truth)).toEqual([]);
});

it.each(Object.entries(PLANTED))("finds a breach of the law %s", (law, planted) => {
  expect(findFaults(planted, truth).map((fault) => fault.law)).toContain(law);
});

const crashed = pressAll(1, ["crash"]).watcher;
const election = [...crashed.offers()].findLast(({ kind }) => kind === "election")!;
const steps = slidesOf(crashed.page, election.replay);
const [cause, win] = [steps[0]!, steps.at(-1)!];
const request = steps.findLast(({ sentence }) => sentence.includes("asks for votes"))!;
const oldLeader = cause.members.find(({ role }) => role === "inactive")!;
const voter = win.members.find(({ role }) => role === "follower")!;
const place = { over: 0, answeredIn: 1, who: undefined };

const PLANTED_BALLOTS: readonly (readonly [law: string, readonly Slide[]])[] = [
  ["ahead", [{ ...cause, ballots: request.ballots }]],
  ["ahead", [{ ...request, ballots: win.ballots }]],
  ["filled", [{ ...win, ballots: request.ballots }]],
  ["kept", [request, { ...request, ballots: cause.ballots }]],
  [
    "rounds",
    [
      {
        ...request,
        ballots: { ...request.ballots!, hasTerms: false },
        sentence: "9 rounds show no winner.",
      },
    ],
  ],
  [
    "question",
    [
      {
        ...request,
        ballots: win.ballots,
        question: {
          ...place,
          kind: "new vote",
          answer: "yes",
          voters: [],
          whose: [voter.name],
          candidate: "",
          term: voter.term! - 1,
          laterTerm: voter.term!,
        },
      },
    ],
  ],
  [
    "question",
    [
      {
        ...cause,
        members: [{ ...oldLeader, role: "leader", term: cause.ballots!.columns[0]!.first }],
        question: {
          ...place,
          kind: "higher term",
          answer: "no",
          leader: "",
          whose: [oldLeader.name],
          member: "",
          term: voter.term!,
        },
      },
    ],
  ],
];

it("finds nothing in the replay of an election, whose table fills", () => {
  expect(findFaults(steps)).toEqual([]);
  expect([cause, request, win].map(({ ballots }) => ballots?.columns.at(-1)?.verdict)).toEqual([
    expect.stringContaining("until it went down"),
    expect.stringContaining("Voting"),
    expect.stringContaining("wins"),
  ]);
});

it.each(PLANTED_BALLOTS)("finds a ballot table that breaks the law %s (%#)", (law, planted) => {
  expect(findFaults(planted).map((fault) => fault.law)).toContain(law);
});
