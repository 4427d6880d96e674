/** What a viewer of a bridge learns about problems, from facts as any bridge gives them. */
import { describe, expect, it } from "vitest";
import { assessHealth } from "#workbench/core/stream/analysis/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { clusterOf } from "#tests/support/bridge/viewed-cluster.ts";
import { createFactsReporter, stateMessageOf } from "../bridge-messages.ts";
import type { ClusterFacts, MemberFacts, Symptom } from "../cluster-facts.ts";

type Facts = Partial<MemberFacts>;
type Members = readonly Facts[] | ((at: number) => readonly Facts[]);

const LEADS: Facts = { role: "leader", term: 2 };
const FOLLOWS: Facts = { role: "follower", term: 2 };
const STANDS: Facts = { role: "candidate", term: 3, leaderless: 'lead: "0"' };
const SILENT: Facts = { silent: "no answer in time", fault: "timed out" };
const DOWN: Facts = { silent: "connection refused", fault: "refused", condition: "down" };
const WELL = [LEADS, FOLLOWS, FOLLOWS];

function factsAt(at: number, members: Members, symptoms: readonly Symptom[] = []): ClusterFacts {
  const all = (typeof members === "function" ? members(at) : members).map((own, index) => {
    const id = "abcde".charAt(index);
    return { id, name: id, addr: "", learner: false, ...own };
  });
  return { at, program: "etcd", members: all, symptoms };
}

/** Polls ten times a second, the first 10 s with `first`. */
function watching(first: Members = WELL) {
  let facts = factsAt(0, first);
  const reporter = createFactsReporter(facts);
  const sent: Problem[] = [];
  const all = (): readonly Problem[] => [...new Map(sent.map((each) => [each.id, each])).values()];
  const ongoing = (): readonly Problem[] => all().filter(({ until }) => until === undefined);

  const pass = (seconds: number, members: Members, symptoms?: readonly Symptom[]): void => {
    for (let round = 0; round < seconds * 10; round += 1) {
      facts = factsAt(facts.at + 100, members, symptoms);
      for (const message of reporter.messagesFor(facts)) {
        if (message.type !== "event") sent.push(...((message.problems ?? []) as Problem[]));
      }
    }
  };

  pass(10, first);
  const health = () => assessHealth(clusterOf(facts), ongoing());
  const state = () => stateMessageOf(facts, { kind: "etcd" }, reporter.problems());
  return { pass, sent, all, ongoing, health, state };
}

describe("a member that is down", () => {
  it("is a problem from its first sign to its return, and is sent twice", () => {
    const { pass, sent, state } = watching();
    pass(60, [LEADS, FOLLOWS, DOWN]);
    expect(state().problems).toEqual(sent);
    pass(1, WELL);
    const problem = { kind: "unreachable", members: ["c"], from: 10_100, effect: "no-vote" };
    expect(sent).toMatchObject([problem, { ...problem, until: 70_100 }]);
    expect(sent[0]?.links).toEqual([{ from: "a", to: "c" }]);
    pass(120, WELL);
    expect(state().problems).toEqual([]);
  });

  it("is found while the others answer only now and then", () => {
    const { pass, ongoing } = watching();
    pass(5, (at) => (at % 2_000 < 1_000 ? [LEADS, FOLLOWS, DOWN] : [SILENT, SILENT, SILENT]));
    expect(ongoing()).toMatchObject([{ kind: "unreachable", members: ["c"], from: 10_100 }]);
  });

  it("for a moment is none, and again and again is one", () => {
    const { pass, all } = watching();
    pass(2, [LEADS, FOLLOWS, DOWN]);
    pass(1, WELL);
    expect(all()).toEqual([]);
    for (const seconds of [4, 1, 1]) {
      pass(seconds, [LEADS, FOLLOWS, DOWN]);
      pass(2, WELL);
    }
    expect(all()).toMatchObject([{ from: 13_100, until: 23_100 }]);
  });
});

it.each([
  ["runs out of our reach", { ...SILENT, condition: "running" }],
  ["we have never reached", SILENT],
] as const)("a member that %s is no problem", (_, member) => {
  expect(watching([LEADS, FOLLOWS, member]).all()).toEqual([]);
});

it("a member that replies neither to us nor to the leader costs a vote", () => {
  const { ongoing, health } = watching([LEADS, FOLLOWS, { ...SILENT, isLostToLeader: true }]);
  expect(ongoing()).toMatchObject([{ kind: "unreachable", links: [{ from: "a", to: "c" }] }]);
  expect(health()).toMatchObject({ state: "degraded", spare: 0 });
});

it("a learner that can't join is called a learner, and costs no vote", () => {
  const { ongoing, health } = watching([...WELL, { ...DOWN, learner: true, hasNotJoined: true }]);
  expect(ongoing().map(({ sentence }) => sentence)).toEqual([
    "The learner d has been in the member list since 00:00:00 UTC or earlier without joining.",
  ]);
  expect(health()).toMatchObject({ state: "degraded", spare: 1 });
});

describe("a partition", () => {
  const APART: Facts = { ...STANDS, condition: "isolated" };
  const UNCLEAR: Facts = { ...STANDS, condition: "unclear" };
  const sidesIn = (problems: readonly Problem[]): readonly string[] =>
    problems.flatMap(({ sides }) => sides?.map((side) => side.join("")).join("|") ?? []);

  it("is one problem, though its members notice it and return at different times", () => {
    const { pass, all } = watching([FOLLOWS, FOLLOWS, ...WELL]);
    pass(5, [FOLLOWS, APART, ...WELL]);
    pass(20, [APART, APART, ...WELL]);
    pass(1, [APART, FOLLOWS, ...WELL]);
    pass(1, [FOLLOWS, FOLLOWS, ...WELL]);
    expect(all()).toMatchObject([{ members: ["a", "b"], from: 10_100, until: 36_100 }]);
    expect(sidesIn(all())).toEqual(["ab|cde"]);
  });

  it("lasts when the leader dies, and then nobody leads", () => {
    const { pass, ongoing, health } = watching([APART, APART, ...WELL]);
    pass(20, [UNCLEAR, UNCLEAR, SILENT, UNCLEAR, UNCLEAR]);
    expect(sidesIn(ongoing())).toEqual(["ab|dec"]);
    expect(health().state).toBe("no-leader");
    pass(1, [{ ...UNCLEAR, hears: ["d"] }, { ...UNCLEAR, hears: ["e"] }, SILENT, UNCLEAR, UNCLEAR]);
    expect(sidesIn(ongoing())).toEqual([]);
  });

  it("without a leader follows from the lost links", () => {
    const left = { ...UNCLEAR, lost: ["c", "d"] };
    expect(sidesIn(watching([left, left, UNCLEAR, UNCLEAR]).ongoing())).toEqual(["ab|cd"]);
  });

  it("is not claimed while a follower hears the member", () => {
    const { ongoing } = watching([LEADS, { ...FOLLOWS, hears: ["c"] }, APART]);
    expect(ongoing()).toMatchObject([{ members: ["c"], label: "cut off" }]);
    expect(sidesIn(ongoing())).toEqual([]);
  });

  it("is not what a member had that restarts", () => {
    const { pass, all } = watching();
    pass(5, [LEADS, FOLLOWS, DOWN]);
    pass(0.5, [LEADS, FOLLOWS, APART]);
    pass(5, WELL);
    expect(all()).toMatchObject([{ label: "unreachable", from: 10_100, until: 15_100 }]);
  });
});

describe("no majority", () => {
  it("is proven by members that are down", () => {
    const { ongoing, health } = watching([STANDS, DOWN, DOWN]);
    expect(ongoing().at(-1)).toMatchObject({ kind: "no-majority", confidence: "proven" });
    expect(health().state).toBe("no-leader");
  });

  it("is only probable while the silent ones could have a leader", () => {
    const { ongoing, health } = watching([STANDS, SILENT, SILENT]);
    expect(ongoing().at(-1)).toMatchObject({ kind: "no-majority", confidence: "probable" });
    expect(health().state).toBe("unknown");
  });
});

it("when no member answers, nothing ends and nothing is claimed", () => {
  const { pass, ongoing, health } = watching([STANDS, DOWN, DOWN]);
  const before = ongoing();
  pass(4, [SILENT, SILENT, SILENT]);
  expect(ongoing()).toMatchObject([...before, { title: "No member answers" }]);
  expect(health().state).toBe("unknown");
  pass(1, WELL);
  expect(ongoing()).toEqual([]);
});

it("two leaders are a split brain once the older one should have noticed", () => {
  const { pass, ongoing } = watching();
  const both = [LEADS, FOLLOWS, { ...LEADS, term: 3 }];
  pass(3, both);
  expect(ongoing()).toEqual([]);
  pass(3, both);
  expect(ongoing()).toMatchObject([{ kind: "split-brain", members: ["a", "c"] }]);
});

describe("a follower", () => {
  /** 20,000 writes a second; c has what was committed at `hasUntil`. */
  const busy = (hasUntil: (at: number) => number) => (at: number) => {
    const index = (time: number): Facts => ({ commitIndex: 1e6 + 20 * time });
    const c = { ...FOLLOWS, ...index(hasUntil(at)) };
    return [{ ...LEADS, ...index(at) }, { ...FOLLOWS, ...index(at) }, c];
  };

  it("that keeps two seconds behind heavy writes is not accused", () => {
    const { pass, all } = watching(busy((at) => at - 2_000));
    pass(
      60,
      busy((at) => at - 2_000),
    );
    expect(all()).toEqual([]);
  });

  it.each([
    [1.5, []],
    [1.1, [{ kind: "behind" }]],
  ])("that is 20 s behind and stores %s times as fast as the leader has %j", (pace, problems) => {
    const gaining = busy((at) => pace * at - 20_000);
    const { pass, ongoing } = watching(gaining);
    pass(25, gaining);
    expect(ongoing()).toMatchObject(problems);
  });

  it("that is stuck tolerates no failure, and its gap is sent every 5 s", () => {
    const { pass, sent, health } = watching(busy((at) => at));
    pass(
      30,
      busy(() => 10_000),
    );
    expect(sent.map(({ kind }) => kind)).toEqual(Array.from({ length: 5 }, () => "behind"));
    expect(health()).toMatchObject({ state: "degraded", working: 2, spare: 0 });
  });

  it("is behind by a lag that lasts, not by one that comes and goes", () => {
    const { pass, ongoing } = watching();
    const lagging = [
      { role: "leader" },
      { role: "follower" },
      { role: "follower", lag: 7 },
    ] as const;

    pass(10, lagging);
    pass(1, WELL);
    pass(10, lagging);
    expect(ongoing()).toEqual([]);
    pass(10, lagging);
    expect(ongoing()).toMatchObject([{ kind: "behind", members: ["c"] }]);
  });
});

describe("three changes of the leader", () => {
  const ledBy = (leader: number): readonly Facts[] =>
    WELL.map((_, index) => (index === leader % 3 ? LEADS : FOLLOWS));

  it("are churn, which ends at the last one once a leader has held", () => {
    const { pass, all } = watching();
    for (const leader of [1, 2, 3]) {
      pass(1, [STANDS, STANDS, STANDS]);
      pass(9, ledBy(leader));
    }
    expect(all()).toMatchObject([{ kind: "churn", count: 3, from: 11_100 }]);
    pass(30, WELL);
    expect(all()).toMatchObject([{ until: 31_100 }]);
  });

  it("are none if they were handovers", () => {
    const { pass, all } = watching();
    for (const leader of [1, 2, 3]) pass(10, ledBy(leader));
    expect(all()).toEqual([]);
  });
});

it("a restore is a moment, and is sent once", () => {
  const { pass, sent } = watching();
  pass(30, WELL, [
    { kind: "restored", members: [], from: 10_000, confidence: "probable", evidence: [] },
  ]);
  expect(sent).toMatchObject([{ from: 10_000, until: 10_000 }]);
});
