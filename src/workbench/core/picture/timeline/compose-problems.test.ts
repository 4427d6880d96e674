import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { composed, read } from "#tests/support/core/composed-fixture.ts";
import { NOON, problem } from "#tests/support/core/problem-fixture.ts";
import { createTimelineFixture } from "#tests/support/core/timeline-fixture.ts";
import { type Problem, shiftProblem } from "#viewer/core/protocol/index.ts";
import { windowPlacing } from "../axis/time-window.ts";
import { labelStart, problemUnder } from "./compose-problems.ts";
import type { TimelineInput } from "./compose-timeline.ts";
import { instantText } from "./instant-text.ts";
import { NO_INCIDENTS, adjacentIncident } from "./timeline-incidents.ts";
import { problemsAt, timelineProblemsOf } from "./timeline-problems.ts";
import type { TimelineScene } from "./timeline-scene.ts";

/** From x = 80 on, a pixel is a second. */
const WINDOW = windowPlacing(0, 0, 1_168_000);
const NOW = 1_000_000;
const LEFT = 80;

/** Its times are in seconds. */
const during = (kind: Parameters<typeof problem>[0], who: string, from: number, until?: number) =>
  shiftProblem(problem(kind, who, from * 1_000, until && until * 1_000), -NOON);

/** a leads. `changes`: a second, a member, and its state from then on. */
function cluster(members: string, ...changes: readonly (readonly [number, string, string])[]) {
  const fixture = createTimelineFixture();
  const nodes = members
    .split("")
    .map((uuid) => ({ uuid, commonName: uuid, state: uuid === "a" ? "leader" : "follower" }));
  fixture.receive({ at: 0, message: { type: "state", nodes } });

  for (const [second, uuid, state] of changes) {
    const message = { type: "nodechange", action: "update", node: { uuid, state } } as const;
    fixture.receive({ at: second * 1_000, message });
  }

  return fixture;
}

function sceneOf(
  list: readonly Problem[],
  fixture = cluster("abc"),
  more?: Partial<TimelineInput>,
) {
  return composed(fixture, NOW, { window: WINDOW, problems: timelineProblemsOf(list), ...more });
}

const bandsOf = ({ problems, rows }: TimelineScene) =>
  problems.map(({ row, x0, x1, texts }) => {
    const name = row === undefined ? "leader" : rows[row]?.label;
    return `${name} ${x0 - LEFT}-${x1 - LEFT} ${texts[0]}`;
  });
const barsOf = ({ bars }: TimelineScene) =>
  bars
    .toSorted((a, b) => a.x0 - b.x0)
    .map(({ x0, x1, texts }) => `${x0 - LEFT}-${x1 - LEFT} ${texts[0]}`);

describe("a member's problem", () => {
  it("is a band on its lane, for as long as it is known to last", () => {
    const list = [during("slow-disk", "ab", 100, 200), during("certificate", "c", 300)];
    expect(bandsOf(sceneOf(list, undefined, { confirmedTime: 900_000 }))).toEqual([
      "a 100-200 slow disk",
      "b 100-200 slow disk",
      "c 300-900 certificate rejected",
    ]);
  });

  it("gives way to a worse one, and to a moment, which is wide enough to be seen", () => {
    const list = [
      during("slow-disk", "b", 100, 500),
      during("crash", "b", 200, 400),
      during("forced-cluster", "b", 300, 300),
    ];

    expect(bandsOf(sceneOf(list))).toEqual([
      "b 100-200 slow disk",
      "b 200-300 crashed",
      "b 300-304 forced a new cluster",
      "b 304-400 crashed",
      "b 400-500 slow disk",
    ]);
  });

  it("is seen if it begins at the last instant", () => {
    expect(bandsOf(sceneOf([during("crash", "b", 1_000)]))).toEqual(["b 996-1000 crashed"]);
  });

  it("says why the member is unreachable, where there is room", () => {
    const links = [{ from: "a", to: "c", fault: "timed out" }] as const;
    const { problems } = sceneOf([{ ...during("unreachable", "c", 0), links }]);
    expect(problems[0]?.texts).toEqual(["unreachable: timed out", "unreachable"]);
  });

  it("gets the member a lane of its own in a crowd, or else names it in the last one", () => {
    const scene = sceneOf([during("crash", "efghi", 500)], cluster("abcdefghi"));
    expect(scene.rows.map(({ label }) => label)).toEqual(["a", "e", "f", "g", "h", "4 more"]);
    expect(bandsOf(scene).at(-1)).toBe("4 more 500-1000 i crashed");
  });

  it("has its label where it hides no change of the lane, and none on a narrow band", () => {
    const startOf = (until: number, ...seconds: readonly number[]) => {
      const changes = seconds.map((at, i) => [at, "b", i % 2 ? "follower" : "inactive"] as const);
      const scene = sceneOf([during("crash", "b", 100, until)], cluster("abc", ...changes));
      const start = scene.problems.map((band) => labelStart(scene, band, 70))[0];
      return start && start - LEFT;
    };

    const flapping = Array.from({ length: 40 }, (_, i) => 100 + 20 * i);
    expect([startOf(400, 100), startOf(400, 100, 130)]).toEqual([100, 130]);
    expect([startOf(160, 100), startOf(200, ...flapping)]).toEqual([undefined, undefined]);
    expect(startOf(400, ...flapping)).toBe(100);
  });

  it("is the worst at every instant, however problems overlap", async () => {
    const kind = fc.constantFrom("crash", "slow-disk", "unreachable", "quota" as const);
    const one = fc.tuple(kind, fc.nat(30), fc.option(fc.integer({ min: 1, max: 30 })));

    const property = fc.property(fc.array(one), (all) => {
      const list = all.map(([k, from, length]) =>
        during(k, "a", from, length === null ? undefined : from + length),
      );
      const problems = timelineProblemsOf(list);
      for (let at = 500; at < 62_000; at += 1_000) {
        const found = problems.ofMembers.get("a")?.filter((r) => r.begin <= at && at < r.end) ?? [];
        expect(found.map((range) => range.problem)).toEqual(problemsAt(problems, at).slice(0, 1));
      }
    });

    await fc.assert(property, { seed: 23, numRuns: 30 });
  });

  it("makes no more bands than fit, however many there are", () => {
    const crash = during("crash", "b", 0);
    const list = Array.from({ length: 20_000 }, (_, i) => ({ ...crash, from: i * 50 }));
    expect(sceneOf(list).problems.length).toBeLessThanOrEqual(250);
  });
});

describe("a problem of the whole cluster", () => {
  const outage = cluster("abc", [400, "a", "inactive"], [400, "b", "inactive"]);

  it("is a block on the band of the leaders, with its length once that is known", () => {
    const list = [during("no-majority", "", 400)];
    expect(barsOf(sceneOf(list, outage))).toEqual(["0-400 a", "400-1000 no majority"]);
    expect(barsOf(sceneOf(list, outage, { hasNow: false }))[1]).toMatch(/no majority · 10.min/);
  });

  it("gives way to a second leader, if only the first lacks a majority", () => {
    const list = [{ ...during("no-majority", "", 400), effect: "no-writes" as const }];
    expect(barsOf(sceneOf(list, cluster("abc", [500, "b", "leader"])))).toEqual([
      "0-400 a",
      "400-498 leader lacks a majority",
      "500-1000 two leaders",
    ]);
  });

  it("takes the place of the plain “no majority” in the line above the timeline", () => {
    const { timeline, marks } = read(outage, NOW);
    const probable = { ...during("no-majority", "", 400), label: "probably no majority" };
    const input = { liveTime: NOW, problems: timelineProblemsOf([probable]) };
    expect(instantText(timeline, marks, 500_000, input).match(/[a-z ]*no majority/g)).toEqual([
      " probably no majority",
    ]);
  });

  it("only frames who led, if the cluster still works", () => {
    const scene = sceneOf([during("churn", "", 100, 300)]);
    expect(barsOf(scene)).toEqual(["0-1000 a"]);
    expect(bandsOf(scene)).toEqual(["leader 100-300 leaders keep changing"]);
  });
});

describe("the ways to a problem", () => {
  const list = [during("restored", "b", 100, 100), during("quota", "", 200, 300)];
  const [restored] = list;

  it("the pointer finds it in its own row, also just beside a narrow band", () => {
    const scene = sceneOf(list);
    const kindAt = (x: number, y: number) => problemUnder(scene, { x: LEFT + x, y })?.kind;
    const [inA = 0, inB = 0] = scene.rows.map(({ y, height }) => y + height / 2);
    expect([kindAt(98, inB), kindAt(250, 10)]).toEqual(["restored", "quota"]);
    expect([kindAt(101, inA), kindAt(120, inB), kindAt(150, 10)].filter(Boolean)).toEqual([]);
  });

  it("the keys for incidents stop at its beginning", () => {
    const next = (at: number, by: 1 | -1) => adjacentIncident(NO_INCIDENTS, at, by, list);
    expect([next(0, 1), next(100_000, 1), next(200_000, -1)]).toEqual([100_000, 200_000, 100_000]);
  });

  it("the line above the timeline gives its label, in place of “down”", () => {
    const { timeline, marks } = read(cluster("abc", [400, "c", "inactive"]), NOW);
    const lineAt = (second: number, all: readonly Problem[], pointed?: Problem) => {
      const input = { liveTime: NOW, problems: timelineProblemsOf(all), pointed };
      return instantText(timeline, marks, second * 1_000, input).replace(/^\S+ · /, "");
    };

    expect(lineAt(100, list)).toBe("a leads · b restored");
    expect(lineAt(102, list)).toBe("a leads · 3 nodes up");
    expect(lineAt(102, list, restored)).toBe("a leads · b restored");
    expect(lineAt(250, list)).toBe("a leads · over quota");
    expect(lineAt(500, [during("crash", "c", 400)])).toBe("a leads · c crashed");

    const many = [
      during("sealed", "b", 2),
      during("sealed", "a", 1),
      during("slow-disk", "abc", 2),
      during("slow-network", "a", 1),
      during("clock-drift", "a", 0),
    ];

    expect(lineAt(300, many)).toBe(
      "a leads · a and b sealed · 3 nodes slow disk · a slow link · 1 more problem",
    );
  });

  it.each([
    ["cut off", "a leads · c cut off · b is cut off"],
    ["slow link", "a leads · c slow link · b and c are cut off"],
  ])("that line says once that a member is cut off, with the label “%s”", (label, line) => {
    const fixture = cluster("abcde", [1, "b", "follower|isolated"], [1, "c", "follower|isolated"]);
    const { timeline, marks } = read(fixture, NOW);
    const problems = timelineProblemsOf([{ ...during("unreachable", "c", 1), label }]);
    const text = instantText(timeline, marks, 5_000, { liveTime: NOW, problems });
    expect(text.replace(/^\S+ · /, "")).toBe(line);
  });
});
