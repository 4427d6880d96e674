/** Holds the answers for given logs against the simulator. */
import { expect, test } from "vitest";
import {
  type Action,
  type FactListener,
  PropertyMonitor,
  type World,
  worldAfter,
  advance,
  createWorld,
  decodeRun,
  encodeRun,
  leaderOf,
  milliseconds,
  setupOf,
} from "../index.ts";
import { RandomGenerator } from "../world/random-generator.ts";
import { candidaciesOf, fatesOf } from "./answers.ts";
import type { GivenLogs } from "../inputs/given-logs.ts";
import { readLogTable, writeLogTable } from "./log-table.ts";

const logsOf = (text: string): GivenLogs => text.split(" ").map((log) => Array.from(log, Number));
const FIGURE_7 = logsOf("1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333");
const FIGURE_8_C = logsOf("124 12 12 1 13");
const LOST_LATER = logsOf("1225 124 124 13 1");
const KEPT = { safe: "always", survives: "always", "may-survive": "sometimes", lost: "never" };

function worldOf(logs: GivenLogs, seed: number): World {
  return createWorld(
    setupOf({ seed, logs, voters: logs.length, holdsTimers: true, entriesPerMessage: 1 }),
  );
}

function logsIn({ hosts }: World): GivenLogs {
  return hosts.map(({ disk }) => disk.entries.map(({ term }) => term));
}

/** The logs after each of many short and interrupted terms. */
function randomPlay(start: World, random: RandomGenerator, onFact?: FactListener): GivenLogs[] {
  let world = start;
  const play = (action: Action, wait = 0): void => {
    world = advance(worldAfter(world, action, onFact).world, world.now + milliseconds(wait), {
      onFact,
    }).world;
  };

  const some = (permille: number): number[] =>
    world.hosts.filter(() => random.happens(permille)).map(({ id }) => id);

  return Array.from({ length: 10 }, () => {
    const node = random.between(1, world.hosts.length);
    play({ type: "resume-all" });
    play({ type: "partition", groups: [some(200)] });
    play({ type: "time-out-now", node }, random.between(30, 50));
    play({ type: "partition", groups: [some(500)] });
    play({ type: "write", node, key: "x", value: "A" }, random.below(120));
    play({ type: "crash", node });
    return logsIn(world);
  });
}

function produced(seed: number): readonly GivenLogs[] {
  const empty = Array.from({ length: 2 + (seed % 6) }, () => []);
  return randomPlay(worldOf(empty, seed), new RandomGenerator(seed));
}

const PRODUCED = Array.from({ length: 40 }, (_, seed) => produced(seed));
const TABLES = [FIGURE_7, FIGURE_8_C, LOST_LATER, ...PRODUCED.flatMap((all) => all.slice(-1))];

/** The fates of the given entries that a server had, and has no more. */
function lostFates(given: GivenLogs, now: GivenLogs): readonly string[] {
  return fatesOf(given).flatMap((log, n) => log.filter((_, at) => now[n]?.[at] !== given[n]?.[at]));
}

test("the figures of the paper get their known answers", () => {
  const winners = candidaciesOf(FIGURE_7).flatMap(({ canWin }, at) => (canWin ? [at] : []));
  expect(winners).toEqual([0, 1, 3, 4]);
  expect(fatesOf(FIGURE_7).map((log) => log.lastIndexOf("safe") + 1)).toEqual([
    9, 9, 4, 9, 9, 5, 3,
  ]);
  expect(fatesOf(FIGURE_8_C)[0]).toEqual(["safe", "may-survive", "may-survive"]);
  expect(fatesOf(logsOf("124 124 124 1 13"))[0]).toEqual(["safe", "safe", "safe"]);
  expect(fatesOf(LOST_LATER)[1]).toEqual(["safe", "survives", "may-survive"]);
  const [d, e, f] = fatesOf(FIGURE_7).slice(4);
  expect(d?.slice(9)).toEqual(["may-survive", "may-survive", "may-survive"]);
  expect(e?.slice(5)).toEqual(["lost", "lost"]);
  expect(new Set(f?.slice(3))).toEqual(new Set(["lost"]));
});

test("logs that the simulator produced are never refused", () => {
  for (const logs of PRODUCED.flat()) {
    expect(readLogTable(writeLogTable({ names: [], logs }))).toMatchObject({ value: { logs } });
  }
});

test(
  "each election goes as answered, and an entry outlasts all, some or none as its fate says",
  { tags: "long" },
  () => {
    for (const [seed, logs] of TABLES.entries()) {
      const outcomes = candidaciesOf(logs).flatMap(({ canWin, votes }, server) => {
        const node = server + 1;
        const asked = worldAfter(worldOf(logs, seed), { type: "time-out-now", node }).world;
        const { world } = advance(asked, milliseconds(800));
        expect(leaderOf(world)?.id).toBe(canWin ? node : undefined);
        expect(world.hosts.map(({ disk }) => (disk.vote === node ? "granted" : "refused"))).toEqual(
          votes,
        );
        if (!canWin) expect(logsIn(world)).toEqual(logs);
        return canWin ? [logsIn(world)] : [];
      });

      const kept = logs.map((log, n) =>
        log.map((term, at) => {
          const times = outcomes.filter((after) => after[n]?.[at] === term).length;
          if (times === 0) return "never";
          return times === outcomes.length ? "always" : "sometimes";
        }),
      );

      expect(kept).toEqual(fatesOf(logs).map((log) => log.map((fate) => KEPT[fate])));
    }

    const withLost = TABLES.filter((logs) => fatesOf(logs).flat().includes("lost"));
    expect(withLost.length).toBeGreaterThan(3);
  },
);

test("no random play overwrites a safe entry, or violates a property", { tags: "long" }, () => {
  const lost = [...TABLES, ...TABLES].flatMap((logs, seed) => {
    const world = worldOf(logs, seed);
    const monitor = new PropertyMonitor(world);
    const played = randomPlay(world, new RandomGenerator(1_000 + seed), monitor.onFact);
    expect(monitor.violation).toBeUndefined();
    return played.flatMap((now) => lostFates(logs, now));
  });

  expect(lost).toContain("may-survive");
  expect(lost).toContain("lost");
  expect(lost).not.toContain("safe");
});

test("a link keeps given logs, and is refused if they break a rule", () => {
  const run = { setup: worldOf(FIGURE_8_C, 1).setup, actions: [], until: 0 };
  expect(decodeRun(encodeRun(run))).toEqual({ ok: true, value: run });
  expect(decodeRun(encodeRun(run).replace("1,2,4", "1,4,2")).ok).toBe(false);
});
