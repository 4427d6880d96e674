/** The judge of own views can fail, can be passed, and excuses only what no stream shows. */
import { expect, it } from "vitest";
import { folderOf } from "../../../support/server/temporary.ts";
import { CHOICES, type Habits, drawHabits } from "./habits.ts";
import { recordOf } from "./host-record.ts";
import { madeFalse } from "./laws.ts";
import { showsMajority } from "./majority.ts";
import { type Claims, type Mark, markClaims } from "./marks.ts";
import { scoreReigns } from "./score.ts";
import { simulatedViews } from "./simulated-views.ts";
import { type ViewRun, readViewRun, saveViewRun } from "./view-run.ts";
import { type Watch, fromStart, watchesOf } from "./watches.ts";

const REAL = readViewRun("tests/verification/faults/views/runs/pysyncobj-five");
const SIMULATED = simulatedViews(1, { quirk: "none" });
/** Calm, and without the word that a majority answers. */
const CALM: Claims = {
  code: 3,
  isCalm: true,
  end: 0,
  state: "unknown",
  leaders: ["py-1"],
  view: undefined,
  confirmed: 0,
  isUnchecked: true,
  churn: undefined,
};

function watchAt(run: ViewRun, host: string): Watch {
  return fromStart(run, [recordOf(run.hosts.find(({ name }) => name === host)!)]);
}

it.each<[string, string, number, Partial<Claims>, Mark]>([
  ["a frozen majority", "py-1", 88, { view: "py-1" }, "falseHealthy"],
  ["a follower that speaks for all", "py-4", 88, {}, "falseHealthy"],
  ["a follower that names its view", "py-4", 88, { view: "py-4" }, "unknowable"],
  ["a frozen follower", "py-1", 57, { view: "py-1" }, "missed"],
  ["voters that are not heard", "py-4", 57, { view: "py-4", confirmed: 5 }, "overcounted"],
  ["another leader", "py-4", 12, {}, "wrongLeader"],
  ["an alarm", "py-3", 12, { code: 4, isCalm: false, leaders: ["py-3"] }, "falseAlarms"],
  [
    "churn without changes",
    "py-3",
    12,
    { code: 4, isCalm: false, leaders: ["py-3"], churn: 3 },
    "falseAlarms",
  ],
  ["a count of those that still answer", "py-1", 57, { view: "py-1", confirmed: 4 }, "missed"],
  ["a doubt", "py-3", 12, { isCalm: false, leaders: ["py-3"] }, "unconfirmed"],
  ["a 3 in spite of a majority's replies", "py-3", 12, { leaders: ["py-3"] }, "unconfirmed"],
  ["a 0 at a follower", "py-4", 12, { code: 0, end: 12_000, leaders: ["py-3"] }, "unproven"],
  [
    "a cut-off host",
    "py-2",
    150,
    { isCalm: false, state: "no-leader", leaders: [] },
    "falseOutage",
  ],
])("marks %s", (_, host, at, claims, mark) => {
  const second = REAL.seconds[at]!;
  expect(markClaims({ ...CALM, ...claims }, watchAt(REAL, host), second)).toEqual([
    second.kind,
    mark,
  ]);
});

it("finds no fault with the truth", () => {
  for (const watch of [REAL, SIMULATED].flatMap((run) => watchesOf(run))) {
    for (const second of watch.seconds) {
      const isSound = second.kind === "sound";
      const end = second.at * 1_000 - watch.from;
      const calm = showsMajority(watch, second) ? { ...CALM, code: 0, end } : CALM;
      const verdict = isSound
        ? calm
        : { ...CALM, code: 4, isCalm: false, state: "degraded" as const };
      const claims = { ...verdict, leaders: second.claimToLead, confirmed: second.takePart.length };
      expect(markClaims(claims, watch, second)).toEqual(isSound ? ["sound"] : ["faulty", "caught"]);
    }
  }
});

it.each<[Partial<Habits>, Mark]>([
  [{ events: "sent", inactive: "never" }, "unknowable"],
  [{ events: "sent", inactive: "failed" }, "missed"],
  [{ events: "received", inactive: "never", replies: "always" }, "missed"],
])("with %o, a leader's lost follower is %s", (habits, mark) => {
  const run = SIMULATED.withHabits!({ ...SIMULATED.habits!, ...habits });
  const second = run.seconds.findLast(
    ({ kind, fault }) => kind === "faulty" && fault?.endsWith("follower"),
  )!;
  const leader = second.leader!;
  const claims = { ...CALM, leaders: [leader], view: leader };
  expect(markClaims(claims, watchAt(run, leader), second)).toEqual(["faulty", mark]);
});

/** At second 92, n1 has taken over from the frozen n3, and hears only n2. */
const TAKEN_OVER = simulatedViews(4, { quirk: "none" });

it.each<[Partial<Habits>, number, readonly Mark[]]>([
  [{ events: "received" }, 2, ["ambiguous"]],
  [{ events: "received" }, 3, ["missed", "overcounted"]],
  [{ events: "received" }, 0, ["missed"]],
  [{ events: "received", inactive: "failed" }, 2, ["missed"]],
  [{ events: "both", sample: "all" }, 2, ["missed"]],
])("with %o, a calm count of %i voters is %j", (habits, confirmed, marks) => {
  const run = TAKEN_OVER.withHabits!({ ...TAKEN_OVER.habits!, ...habits });
  const claims = { ...CALM, leaders: ["n1"], view: "n1", confirmed };
  expect(markClaims(claims, watchAt(run, "n1"), run.seconds[92]!)).toEqual(["faulty", ...marks]);
});

it("accepts no calm count once a member has answered and stopped", () => {
  const habits = { events: "received", sample: "all", inactive: "never" } as const;
  const run = TAKEN_OVER.withHabits!({ ...TAKEN_OVER.habits!, ...habits });
  const second = run.seconds.findLast(
    ({ kind, fault }) => kind === "faulty" && fault?.endsWith("follower"),
  )!;
  const leader = second.leader!;
  const claims = { ...CALM, leaders: [leader], view: leader, confirmed: 2 };
  expect(markClaims(claims, watchAt(run, leader), second)).toEqual(["faulty", "missed"]);
});

it.each<[number, number, readonly Mark[]]>([
  [3, 0, []],
  [2, 0, ["falseAlarms"]],
  [4, 0, ["falseAlarms"]],
  [3, 5_000, ["falseAlarms"]],
])("holds a churn of %i, watched from %i, against three true changes", (churn, from, marks) => {
  const reigns = [0, 3, 6, 9, 20].map((at) => ({ name: "py-3", from: at, until: at + 2 }));
  const watch = { ...watchAt({ ...REAL, reigns }, "py-3"), from };
  const claims = { ...CALM, code: 4, isCalm: false, leaders: ["py-3"], churn };
  expect(markClaims(claims, watch, REAL.seconds[12]!)).toEqual(["sound", ...marks]);
});

it("notices one reign that is told as two, also in a law", () => {
  const watch = watchAt(REAL, "py-4");
  const first = { name: "py-1", from: 21_000, until: 30_000 };
  const once = scoreReigns([first], watch);
  const twice = scoreReigns([first, { ...first, from: 35_000, until: 50_000 }], watch);
  expect(madeFalse(once, twice)).toMatchObject([{ at: 35, marks: ["reigns", "inventedReigns"] }]);
  expect(madeFalse(twice, twice)).toEqual([]);
});

it("has every choice of every habit in the first six seeds", () => {
  const drawn = [1, 2, 3, 4, 5, 6].flatMap((seed) => Object.entries(drawHabits(seed)).map(String));
  expect(new Set(drawn).size).toBe(Object.values(CHOICES).flat().length);
});

it("reads a saved run as it was", async () => {
  const folder = await folderOf({});
  saveViewRun(folder, SIMULATED);
  const { hosts, seconds, habits } = SIMULATED;
  expect(readViewRun(folder)).toMatchObject({ hosts, seconds, habits });
});
