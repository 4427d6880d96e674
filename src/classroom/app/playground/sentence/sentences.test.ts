import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import {
  type Action,
  type Run,
  encodeRun,
  milliseconds,
  replay,
} from "#classroom/core/simulation/index.ts";
import { randomRun } from "#classroom/core/simulation/search/random-run.ts";
import { EXERCISES, briskCluster, startOf } from "#classroom/core/exercises/index.ts";
import type { TimedExplanation } from "../../simulation-view.ts";
import { simulationState } from "../../simulation/index.ts";
import { firstRun, endOfSetup } from "../open-playground.ts";
import { type PlaygroundSentence, invitationOf, nextShown, wordsOf } from "./sentences.ts";
import { narrate } from "../../simulation/engine/narrate.ts";

function played(run: Run) {
  const explanations: TimedExplanation[] = [];
  const { world } = replay(run, {
    onFact: (fact, now) => explanations.push(...narrate(fact, now)),
  });
  return { state: simulationState(world), explanations };
}

/** The playground, `until` milliseconds after these actions began. */
function after(until: number, ...done: readonly (readonly [number, Action])[]) {
  const start = firstRun(1);
  const actions = done.map(([at, action]) => ({ at: start.until + milliseconds(at), action }));
  return played({
    ...start,
    actions: [...start.actions, ...actions],
    until: start.until + milliseconds(until),
  });
}

const newest = ({ state, explanations }: ReturnType<typeof played>): string =>
  wordsOf(explanations.at(-1), state).join(" ");
const stateSentence = ({ state }: ReturnType<typeof played>): string =>
  wordsOf(undefined, state).join(" ");
const crash = (node: number) => [0, { type: "crash", node }] as const;
const CUT = [0, { type: "partition", groups: [[1, 2]] }] as const;
const WRITE = [100, { type: "write", node: 1, key: "x", value: "C" }] as const;

test.each([1, 2, 3, 4, 5])("play begins with S%i leading and three entries committed", (leader) => {
  const { state } = played(firstRun(leader));
  expect(state.nodes.map(({ commitIndex }) => commitIndex)).toEqual([3, 3, 3, 3, 3]);
  expect(invitationOf(state)?.[0]).toBe(`S${leader} leads term 1.`);
});

test("the reason after an action follows the state", () => {
  expect(newest(after(0, crash(1)))).toBe(
    "S1 crashed: the others wait until an election timer runs out.",
  );
  expect(newest(after(0, crash(2)))).toBe("S2 crashed: S1 leads term 1 and reaches a majority.");
  expect(stateSentence(after(9_000, crash(1), crash(2), crash(4)))).toMatch(
    /^S[35] cannot win: only two of five servers are running\.$/,
  );
});

test("a leader that is cut off still leads, until it hears of a later term", () => {
  expect(newest(after(0, CUT))).toBe(
    "The network was cut: S1 leads term 1, but reaches no majority.",
  );
  expect(newest(after(200, CUT, WRITE))).toBe(
    "S1 added entry 4 but cannot commit it: it reaches only S2, and a majority takes three.",
  );
  expect(stateSentence(after(9_000, CUT))).toMatch(
    /^S1 and S. both lead: S1 has not heard of term 2/,
  );
  const { state, explanations } = after(12_000, CUT, WRITE, [9_000, { type: "heal" }]);
  const told = explanations.map((each) => wordsOf(each, state).join(" "));
  expect(told).toContain("S1 stepped down: it heard of term 2.");
  expect(told.filter((text) => /^S[12] lost entry 4:/.test(text))).toHaveLength(2);
});

test("a link is told with its direction, and with what stays cut", () => {
  const ends = { from: 1, to: 2 };
  const both = [0, { type: "cut-link", ...ends }] as const;
  const heal = (isBoth: boolean) => [0, { type: "heal-link", ...ends, both: isBoth }] as const;

  const runs = [
    after(0, both),
    after(0, [0, { type: "cut", ...ends }]),
    after(0, both, heal(true)),
    after(0, both, heal(false)),
    after(0, both, [0, { type: "isolate", node: 2 }], heal(true)),
  ];

  expect(runs.map((run) => newest(run).trim())).toEqual([
    "The link between S1 and S2 was cut.",
    "The link from S1 to S2 was cut, but not the one from S2 to S1.",
    "The link between S1 and S2 was mended.",
    "The link from S1 to S2 was mended, but not the one from S2 to S1.",
    "The link between S1 and S2 was mended, but another cut still separated them.",
  ]);

  expect(runs.map(({ state }) => state.cuts?.length)).toEqual([2, 1, 0, 1, 0]);
});

test("a leader whose messages still arrive is not said to reach nobody", () => {
  const cuts = [2, 3, 4, 5].map((from) => [0, { type: "cut", from, to: 1 }] as const);
  expect(stateSentence(after(0, ...cuts))).toContain("cannot commit: it gets replies from nobody,");
});

test("an added server continues the names of the others", () => {
  const { nodes } = after(100, [0, { type: "add-voter" }]).state;
  expect([nodes.at(-1)?.name, nodes[0]?.log.at(-1)?.text]).toEqual(["S6", "add S6"]);
});

test("a leader among servers of a later term is not called sound", () => {
  const overtaken = after(50, [0, { type: "time-out-now", node: 2 }]);
  expect(stateSentence(overtaken)).toBe("S1 still leads term 1: it has not heard of term 2.");
});

test("no sentence of random runs has more than 20 words", { tags: "long" }, () => {
  const told = Array.from({ length: 6 }, (_, seed) => played(randomRun(seed, 1_500).run)).flatMap(
    ({ state, explanations }) =>
      [undefined, ...explanations].map((each) => wordsOf(each, state).join(" ")),
  );
  expect(told.length).toBeGreaterThan(200);
  expect(told.filter((text) => text.split(" ").length > 20)).toEqual([]);
});

test("a sentence stays three seconds unless the viewer acts, and the weightiest follows", () => {
  const { state } = after(0);
  const news = [
    [100, "action"],
    [200, "committed"],
    [300, "stepped-down"],
    [400, "replaced"],
    [6_500, "added"],
  ] as const;

  const all = news.map(([at, kind]) => ({ at: instant(at), kind, uuid: "", text: kind }));
  let shown: PlaygroundSentence | undefined;

  const texts = [0, 100, 3_000, 3_100, 6_100, 6_500, 13_500].map((now) => {
    const explanations: readonly TimedExplanation[] = all.filter(({ at }) => at <= now);
    const view = { explanations, state: { ...state, at: instant(now) }, playing: true, speed: 1 };
    shown = nextShown(shown, view, now);
    return shown.news?.text;
  });

  expect(texts).toEqual([
    undefined,
    "action",
    "action",
    "stepped-down. replaced",
    "stepped-down. replaced",
    "added",
    undefined,
  ]);
});

test("a lost write is told within three seconds, and never before the ring shows it", () => {
  const { state, explanations } = after(16_000, CUT, WRITE, [9_000, { type: "heal" }]);
  const lostAt = explanations.find(({ text }) => text === "S1 lost entry 4")?.at ?? Infinity;
  let shown: PlaygroundSentence | undefined;
  let toldAt = Infinity;
  for (let now = 11_000; now < 19_000; now += 100) {
    // All explanations are there already; the state lags behind them.
    const view = { explanations, state: { ...state, at: instant(now) }, playing: true, speed: 1 };
    shown = nextShown(shown, view, now);
    expect(shown.news?.at ?? 0).toBeLessThanOrEqual(now);
    if (shown.news?.text.includes("x = C was lost") === true) toldAt = Math.min(toldAt, now);
  }

  expect(toldAt - lostAt).toBeLessThan(3_000);
});

test("who voted, who stored, a lost election, a snapshot and new members are told", () => {
  const { state, explanations } = after(
    20_000,
    crash(4),
    crash(5),
    WRITE,
    [2_000, { type: "compact", node: 1 }],
    [2_500, { type: "restart", node: 5 }],
    [7_000, { type: "add-voter" }],
    [12_000, { type: "time-out-now", node: 2 }],
    [12_000, { type: "time-out-now", node: 3 }],
  );

  const told = explanations.map((each) => wordsOf(each, state).join(" ")).join("\n");
  expect(told).toMatch(/^S1 won term 1: a majority voted for it \(S1, S\d and S\d\)\.$/m);
  expect(told).toContain(
    "Entry 4 (x=C) is committed: three of five have stored it, and it is from S1’s own term.",
  );
  expect(told).toContain("S1 sent S5 a snapshot:");
  expect(told).toContain("S1 changed the members: a majority then took four of six voters.");
  expect(told).toMatch(/^S[23] gave up its election: /m);
});

test("the actions that set up the playground or an exercise are not the viewer's", () => {
  const endOf = (run: Run, exercise?: string): number => endOfSetup(encodeRun(run), exercise);
  expect(endOf(firstRun(4))).toBe(milliseconds(3_000));
  expect(endOf({ ...firstRun(1), actions: [{ at: 5, action: crash(1)[1] }] })).toBe(0);
  for (const exercise of EXERCISES) {
    const start = startOf(exercise);
    expect(start.actions.filter(({ at }) => at >= endOf(start, exercise.id))).toEqual([]);
  }
});

test("entries of an older term are committed by one of the leader's own, not by their copies", () => {
  const restarted = after(
    8_000,
    [0, { type: "big-outage" }],
    [10, { type: "resume-all" }],
    [20, { type: "time-out-now", node: 1 }],
  );
  expect(allTold(restarted)).toContain(
    "Entries 1–4 are committed: three of five have stored entry 4 (no-op), and it is from S1’s own term.",
  );
});

const allTold = ({ state, explanations }: ReturnType<typeof played>): readonly string[] =>
  explanations.map((each) => wordsOf(each, state).join(" ").trim());

/** Given logs, `until` milliseconds after S1 timed out. */
function given(until: number, ...logs: readonly (readonly number[])[]) {
  return played({
    setup: briskCluster(1, { voters: logs.length, logs, holdsTimers: true }),
    actions: [{ at: 0, action: { type: "time-out-now", node: 1 } }],
    until: milliseconds(until),
  });
}

test("an entry that was or may have been committed is never called not committed", () => {
  const restarted = after(
    900,
    [0, { type: "big-outage" }],
    [10, { type: "resume-all" }],
    [20, { type: "time-out-now", node: 1 }],
  );
  for (const run of [given(800, [1], [1], [1]), restarted]) {
    expect(stateSentence(run)).toMatch(/^S1 cannot tell whether entry 1 is committed:/);
  }
});

test("a refused vote tells whether the last term or the length decided", () => {
  const told = allTold(given(800, [1, 1, 1], [1, 2], [1, 1, 1, 1]));
  expect(told).toContain("S2 refused to vote for S1: its own log ended in a later term.");
  expect(told).toContain(
    "S3 refused to vote for S1: its own log ended in the same term, and was longer.",
  );
});

test("an election without a majority in reach says so", () => {
  expect(allTold(after(9_000, crash(1), crash(2), crash(4))).join()).toMatch(
    /S[35] asks for votes but cannot win: only two of five servers are running/,
  );
  expect(allTold(after(9_000, crash(1))).join()).not.toContain("cannot win");
});

test("a delayed AppendEntries is told, and so is what it leaves alone when it arrives", () => {
  const { id = 0 } =
    after(150, WRITE).state.inFlight.find(
      ({ body }) => body.type === "append-entries" && body.to === 2,
    ) ?? {};

  const delay = [150, { type: "delay-message", id, by: milliseconds(3_000) }] as const;
  const second = [200, WRITE[1]] as const;
  const told = allTold(after(4_000, WRITE, delay, second));
  expect(told).toContain("S1's AppendEntries to S2 was delayed by 3000 ms.");
  expect(told.at(-1)).toBe(
    "S2 kept entry 5: an AppendEntries ended at entry 4, but only a conflict removes entries.",
  );
  expect(allTold(after(4_000, WRITE, second)).join()).not.toContain("kept");
});

test("a lost write is told, and the entry that took its index is named", () => {
  const told = allTold(after(16_000, CUT, WRITE, [12_000, { type: "heal" }]));
  expect(told).toContain("The write x = C was lost. Its client was never told that it was saved.");
  expect(told.filter((text) => text.startsWith("Entry 4"))).toEqual([
    expect.stringContaining("Entry 4 (no-op) is committed"),
  ]);
});

test("a write that is passed on to a crashed leader is said to get no answer", () => {
  const told = allTold(after(9_000, crash(1), [100, { ...WRITE[1], node: 3 }]));
  expect(told).toContainEqual(expect.stringMatching(/^The write x = C got no answer\./));
});

test("a read in the minority is told when it begins, and when its client gives up", () => {
  const read = [0, { type: "read", node: 1, key: "x" }] as const;
  expect(newest(after(0, CUT, read))).toMatch(/^The client asks S1 for x\./);
  expect(allTold(after(9_000, CUT, read))).toContain(
    "S1 didn’t answer the read. S1 had no majority.",
  );
});

test("a crashed server holds no values, and is said to rebuild them", () => {
  expect(after(0, crash(2)).state.nodes[1]?.keys).toEqual([]);
  const back = after(3_000, crash(2), [10, { type: "restart", node: 2 }]);
  expect(newest(back)).toBe("S2 rebuilt its values: it applied entries 1 to 3 of its log.");
  expect(back.state.nodes[1]?.keys).toEqual([{ key: "x", value: "B" }]);
});

test.each<Action>([
  { type: "transfer-leadership", node: 2 },
  { type: "remove-node", node: 2 },
  { type: "clock-speed", node: 2, speed: 500 },
  { type: "local-read", node: 2, key: "x" },
  { type: "pre-vote", on: true },
  { type: "loss", permille: 100 },
  { type: "align-timers" },
])("$type gets a sentence at once", (action) => {
  const { explanations, state } = after(0, [0, action]);
  expect(explanations.at(-1)?.at).toBe(state.at);
});

test("a new majority is told at once, and stays in place of the invitation", () => {
  const add = [0, { type: "add-voter" }] as const;
  expect(newest(after(0, add))).toMatch(/a majority (now takes|then took) four of six/);
  const later = after(20_000, add);
  expect(invitationOf(later.state)).toBeUndefined();
  expect(stateSentence(later)).toContain("a majority now takes four of six");
  expect(later.state.nodes[0]?.log.at(-1)?.changeSign).toBe("+S6");
});

test("a split vote is told once, but not of candidates that a cut keeps apart", () => {
  const stand = [2, 3, 4, 5].map((node) => [0, { type: "time-out-now", node }] as const);
  const splitsIn = (run: ReturnType<typeof played>) =>
    allTold(run).filter((text) => text.includes("split"));
  expect(splitsIn(after(2_000, crash(1), ...stand))).toEqual([
    "The vote in term 2 was split: no candidate could get the three votes needed.",
  ]);
  const apart = [0, { type: "partition", groups: [[2, 3]] }] as const;
  expect(splitsIn(after(2_000, crash(1), apart, ...stand))).toEqual([]);
});

test("in random runs, nobody wins a term whose vote was called split", { tags: "long" }, () => {
  let splits = 0;
  for (let seed = 1; seed <= 100; seed++) {
    const { explanations } = played(randomRun(seed, 1_000, { invariants: [] }).run);
    const termsOf = (wanted: string) =>
      explanations.filter(({ kind }) => kind === wanted).map(({ term }) => term);
    splits += termsOf("split").length;
    expect(termsOf("split").filter((term) => termsOf("election-won").includes(term))).toEqual([]);
  }
  expect(splits).toBeGreaterThan(10);
});
