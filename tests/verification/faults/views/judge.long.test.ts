/** The judge of own views can fail, can be passed, and excuses only what no stream shows. */
import { expect, it } from "vitest";
import { folderOf } from "../../../support/server/temporary.ts";
import { CHOICES, type Habits, drawHabits } from "./habits.ts";
import { recordOf } from "./host-record.ts";
import { madeFalse } from "./laws.ts";
import { type Claims, type Mark, marksOf } from "./marks.ts";
import { scoreReigns } from "./score.ts";
import { simulatedViews } from "./simulated-views.ts";
import { type ViewRun, readViewRun, saveViewRun } from "./view-run.ts";
import { type Watch, fromStart, watchesOf } from "./watches.ts";

const REAL = readViewRun("tests/verification/faults/views/runs/pysyncobj-five");
const SIMULATED = simulatedViews(1);
const HEALTHY: Claims = {
  code: 0,
  state: "healthy",
  leaders: ["py-1"],
  view: undefined,
  vouched: 0,
  isUnchecked: true,
  isOnlyChurn: false,
};

function watchAt(run: ViewRun, host: string): Watch {
  return fromStart(run, [recordOf(run.hosts.find(({ name }) => name === host)!)]);
}

it.each<[string, string, number, Partial<Claims>, Mark]>([
  ["a frozen majority", "py-1", 88, { view: "py-1" }, "falseHealthy"],
  ["a follower that speaks for all", "py-4", 88, {}, "falseHealthy"],
  ["a follower that names its view", "py-4", 88, { view: "py-4" }, "unknowable"],
  ["a frozen follower", "py-1", 57, { view: "py-1" }, "missed"],
  ["voters that are not heard", "py-4", 57, { view: "py-4", vouched: 5 }, "overcounted"],
  ["another leader", "py-4", 12, {}, "wrongLeader"],
  ["an alarm", "py-3", 12, { code: 4, leaders: ["py-3"] }, "falseAlarms"],
  ["a doubt", "py-3", 12, { code: 3, leaders: ["py-3"] }, "unconfirmed"],
  ["a cut-off host", "py-2", 150, { code: 3, state: "no-leader", leaders: [] }, "falseOutage"],
])("marks %s", (_, host, at, claims, mark) => {
  const second = REAL.seconds[at]!;
  expect(marksOf({ ...HEALTHY, ...claims }, watchAt(REAL, host), second)).toEqual([
    second.kind,
    mark,
  ]);
});

it("finds no fault with the truth", () => {
  for (const watch of [REAL, SIMULATED].flatMap((run) => watchesOf(run))) {
    for (const second of watch.seconds) {
      const isSound = second.kind === "sound";
      const verdict = isSound ? HEALTHY : { ...HEALTHY, code: 4, state: "degraded" as const };
      const claims = { ...verdict, leaders: second.claimToLead, vouched: second.takePart.length };
      expect(marksOf(claims, watch, second)).toEqual(isSound ? ["sound"] : ["faulty", "caught"]);
    }
  }
});

it.each<[Partial<Habits>, Mark]>([
  [{ events: "sent", inactive: "never" }, "unknowable"],
  [{ events: "sent", inactive: "failed" }, "missed"],
  [{ events: "received", inactive: "never", replies: "always" }, "missed"],
])("with %o, a leader's lost follower is %s", (habits, mark) => {
  const run = SIMULATED.withHabits!({ ...drawHabits(1), ...habits });
  const second = run.seconds.findLast(
    ({ kind, fault }) => kind === "faulty" && fault?.endsWith("follower"),
  )!;
  const leader = second.leader!;
  const claims = { ...HEALTHY, leaders: [leader], view: leader };
  expect(marksOf(claims, watchAt(run, leader), second)).toEqual(["faulty", mark]);
});

it("notices one reign that is told as two, also in a law", () => {
  const watch = watchAt(REAL, "py-4");
  const first = { name: "py-1", from: 21_000, until: 30_000 };
  const once = scoreReigns([first], watch);
  const twice = scoreReigns([first, { ...first, from: 35_000, until: 50_000 }], watch);
  expect(madeFalse(once, twice)).toMatchObject([{ at: 35, marks: ["reigns", "inventedReigns"] }]);
  expect(madeFalse(twice, twice)).toEqual([]);
});

it("has every choice of every habit in the first four seeds", () => {
  const drawn = [1, 2, 3, 4].flatMap((seed) => Object.entries(drawHabits(seed)).map(String));
  expect(new Set(drawn).size).toBe(Object.values(CHOICES).flat().length);
});

it("reads a saved run as it was", async () => {
  const folder = await folderOf({});
  saveViewRun(folder, SIMULATED);
  const { hosts, seconds, habits } = SIMULATED;
  expect(readViewRun(folder)).toMatchObject({ hosts, seconds, habits });
});
