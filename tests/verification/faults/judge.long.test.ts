/** The judge itself: its truth, its schedules, and that it finds and shows a false verdict. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { runCommand } from "../../support/server/run-command.ts";
import { folderOf } from "../../support/server/temporary.ts";
import { describeMistakes, rowsOf } from "./aims.ts";
import { type Run, type TrueSecond, readRun, readTestimony } from "./saved-run.ts";
import { FAULT_KINDS, type FaultKind, drawSchedule } from "./schedule.ts";
import { type MistakeKind, scoreRun } from "./score.ts";
import { runSimulated } from "./simulated-run.ts";
import { trueSeconds } from "./truth.ts";

/** One follower has this fault from 6 s to 26 s. */
function runWith(kind: FaultKind): Run {
  const faults = [{ kind, from: 6_000, until: 26_000, target: "follower", choice: 0 }] as const;
  const spells = [{ from: 0, writesPerSecond: 3 }];
  const observed = runSimulated({ voters: 3, spells, faults, lengthMs: 45_000 }, 1);
  return { ...observed, name: kind, seed: 1, seconds: trueSeconds(observed) };
}

const timesOf = ({ seconds }: Run, kind: TrueSecond["kind"]): readonly number[] =>
  seconds.flatMap((second) => (second.kind === kind ? second.at : []));

/** Scores the run against a truth that is wrong in one second. */
function scoreWithLie(run: Run, at: number, lie: Partial<TrueSecond>) {
  const seconds = run.seconds.map((second) => (second.at === at ? { ...second, ...lie } : second));
  return scoreRun({ ...run, seconds });
}

describe("schedules", () => {
  it("have every kind of fault in a trial, often two at once, and repeat with their seed", () => {
    const draw = (seed: number) => drawSchedule({ seed, lengthMs: 390_000 });
    const schedules = [1, 2, 3, 4].map(draw);
    const faults = schedules.flatMap((schedule) => schedule.faults);
    expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(FAULT_KINDS));

    const overlapping = faults.filter(({ from }, index) => {
      const before = faults[index - 1];
      return before !== undefined && from > before.from && from < before.until;
    });

    expect(overlapping.length).toBeGreaterThan(faults.length / 4);
    expect(new Set(schedules.map(({ voters }) => voters))).toEqual(new Set([3, 4, 5]));
    expect(draw(1)).toEqual(schedules[0]);
  });

  it("can end with a storm of faults on the leader, one at a time, and a rest", () => {
    const { faults, spells } = drawSchedule({ seed: 1, lengthMs: 240_000, stormMs: 96_000 });
    const storm = faults.filter(({ from }) => from >= spells.at(-1)!.from);
    expect(storm.length).toBeGreaterThan(50);
    expect(storm.length).toBeLessThan(faults.length);
    expect(new Set(storm.map(({ target }) => target))).toEqual(new Set(["leader"]));
    expect(storm.slice(1).every(({ from }, index) => from >= storm[index]!.until)).toBe(true);
    expect(storm.at(-1)!.until).toBeLessThan(220_000);
  });
});

describe("the truth", () => {
  it("is faulty from 7 s after a death shows, and sound from 12 s after the repair", () => {
    const run = runWith("kill");
    expect(timesOf(run, "faulty")).toEqual([15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25]);
    expect(timesOf(run, "sound")).toEqual([38, 39, 40, 41, 42, 43, 44, 45]);
  });

  it("is not sound while leaders keep changing without a fault", () => {
    const spells = [{ from: 0, writesPerSecond: 3 }];
    const faults = [14_000, 19_000, 24_000].map(
      (from) =>
        ({ kind: "handover", from, until: from + 2_000, target: "leader", choice: 0 }) as const,
    );

    const observed = runSimulated({ voters: 3, spells, faults, lengthMs: 45_000 }, 1);
    const schedule = observed.schedule.filter(({ fault, repair }) => !(fault ?? repair));
    const seconds = trueSeconds({ ...observed, schedule });
    expect(seconds.find(({ at }) => at === 33)?.kind).toBe("unjudged");
    expect(seconds.at(-1)?.kind).toBe("sound");
  });

  it("finds no fault in a cluster that only lacks an export port", () => {
    const { seconds } = runWith("export-closed");
    expect(seconds.flatMap(({ why }) => why)).toEqual([]);
    expect(seconds.slice(5).every(({ writesAround }) => writesAround)).toBe(true);
  });

  it("agrees with the one that another program gave for a real run", () => {
    const folder = "tests/verification/faults/runs/three-members";
    const given = readRun(folder);
    const ours = { ...given, seconds: trueSeconds({ ...given, testimony: readTestimony(folder) }) };
    for (const [kind, opposite] of [
      ["faulty", "sound"],
      ["sound", "faulty"],
    ] as const) {
      const times = timesOf(ours, kind);
      const shared = times.filter((at) => timesOf(given, kind).includes(at));
      expect(times.filter((at) => timesOf(given, opposite).includes(at))).toEqual([]);
      expect(shared.length).toBeGreaterThan(0.75 * timesOf(given, kind).length);
    }
  });
});

describe("the score", () => {
  it.each<[MistakeKind, number, Partial<TrueSecond>]>([
    ["calledHealthy", 40, { kind: "faulty" }],
    ["falseAlarm", 20, { kind: "sound" }],
    ["wrongLeader", 40, { mayLead: [] }],
  ])("misses only the aim for %s if the truth is changed", async (kind, at, lie) => {
    const score = await scoreWithLie(runWith("kill"), at, lie);
    const missed = rowsOf([score]).filter(({ isMet }) => !isMet);
    expect(missed).toMatchObject([{ kind, count: 1 }]);
  });

  it("names the seed, and writes a short cut of which status says the same", async () => {
    const score = await scoreWithLie(runWith("kill"), 20, { kind: "sound" });
    const [text = ""] = await describeMistakes(score, ["falseAlarm"], await folderOf({}));
    expect(text).toContain("(seed 1), for 1 s from 20 s");
    const file = /raftglass status (.*)/.exec(text)?.[1] ?? "";
    expect(readFileSync(file, "utf8").split("\n").length).toBeLessThan(score.run.lines.length / 5);
    expect((await runCommand(["status", file])).code).toBe(4);
  });
});
