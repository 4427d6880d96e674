import { describe, expect, test } from "vitest";
import { LISTED_LIMIT } from "./findings.ts";
import {
  type At,
  START_STATE,
  checked,
  event,
  state,
  findingsIn,
  update,
} from "#tests/support/core/check-fixture.ts";

describe("two leaders", () => {
  test("without terms are noted, since a sound Raft has them in a partition", () => {
    const { findings } = checked(
      [0, START_STATE],
      [1_000, update("b", "candidate")],
      [1_500, update("b", "leader")],
      [3_600, update("a", "follower")],
    );

    expect(findings).toEqual([
      {
        level: "noted",
        kind: "two-leaders",
        at: 1_500,
        sentence: "a and b lead at once, for 2.1 s, but perhaps in different terms.",
        nodes: ["id-a", "id-b"],
      },
    ]);
  });

  test("until the end of the stream are noted too", () => {
    expect(findingsIn([0, state(["a", "leader"], ["b", "leader"])], [500, event()])).toEqual([
      "noted two-leaders: a and b lead at once, for 500 ms, but perhaps in different terms.",
    ]);
  });

  test("during one hand-over, reported in the wrong order, count as one", () => {
    expect(
      findingsIn(
        [0, START_STATE],
        [10, update("b", "candidate")],
        [20, update("b", "leader")],
        [60, update("a", "follower")],
      ),
    ).toEqual([]);
  });

  test("in different terms are noted: Raft allows it", () => {
    expect(
      findingsIn(
        [0, state(["a", "leader", { term: 3 }], ["b", "candidate", { term: 4 }])],
        [10, update("b", "leader", { term: 4 })],
        [5_000, update("a", "follower", { term: 4 })],
      ),
    ).toEqual([
      "noted two-leaders: a and b lead at once, for 5.0 s, " +
        "in different terms: the older does not know yet.",
    ]);
  });

  test("are noted if one is named without a term, where members report theirs", () => {
    expect(
      findingsIn(
        [0, state(["a", "leader"], ["b", "candidate", { term: 4 }])],
        [10, update("b", "leader", { term: 4 })],
        [5_000, update("a", "follower", { term: 4 })],
      ),
    ).toEqual([
      "noted two-leaders: a and b lead at once, for 5.0 s, but perhaps in different terms.",
    ]);
  });

  test("in one term are wrong, even one after the other", () => {
    expect(
      findingsIn(
        [0, state(["a", "leader", { term: 3 }], ["b", "candidate", { term: 3 }])],
        [10, update("a", "follower", { term: 3 })],
        [20, update("b", "leader", { term: 3, commitIndex: 1 })],
      ),
    ).toEqual(["wrong two-leaders: a and b both lead in term 3."]);
  });

  test("of which one was known before the connection was lost are no two", () => {
    expect(
      findingsIn(
        [0, START_STATE],
        [1_000, "lost"],
        [2_000, "open"],
        [2_001, state(["a", "follower"], ["b", "leader"])],
      ),
    ).toEqual(["wrong gap: The connection was lost for 1.0 s."]);
  });
});

describe("a role out of turn", () => {
  test.each([
    [
      "a leader that was no candidate, which may lie between two polls",
      [
        update("c", "candidate"),
        update("c", "follower"),
        update("a", "follower"),
        update("b", "leader"),
      ],
      "noted role-out-of-turn: b became leader without having been candidate.",
    ],
    [
      "a leader that stands for election",
      [update("a", "candidate")],
      "noted role-out-of-turn: a stands for election although it leads.",
    ],
    [
      "two roles at once",
      [update("b", "candidate|follower")],
      "wrong role-out-of-turn: b claims more than one role.",
    ],
    [
      "no candidate in the whole stream",
      [
        update("a", "follower"),
        update("b", "leader"),
        update("b", "follower"),
        update("c", "leader"),
      ],
      "noted role-out-of-turn: b became leader without having been candidate.",
    ],
  ])("%s", (_what, wires, finding) => {
    const frames = [START_STATE, ...wires].map((wire, index) => [index, wire] as const);
    expect(findingsIn(...frames)).toEqual([finding]);
  });

  test("is no wrong of a source that looks now and then", () => {
    const polled = START_STATE.replace(
      '"nodes"',
      '"origin":{"madeBy":"bridge","kind":"etcd"},"nodes"',
    );
    expect(
      findingsIn(
        [0, polled],
        [1, update("c", "candidate")],
        [2, update("c", "follower")],
        [3, update("a", "candidate")],
      ),
    ).toEqual(["noted role-out-of-turn: a stands for election although it leads."]);
  });

  test.each([
    [
      "an election in order",
      [
        update("a", "inactive"),
        update("b", "candidate"),
        update("b", "leader"),
        update("a", "follower"),
      ],
    ],
    ["a leader that comes back", [update("a", "inactive"), update("a", "leader")]],
    ["no information", [update("a", "unknown"), update("a", "leader")]],
  ])("is not %s", (_what, wires) => {
    const frames = [START_STATE, ...wires].map((wire, index) => [index, wire] as const);
    expect(findingsIn(...frames)).toEqual([]);
  });
});

describe("a fact that goes back", () => {
  test.each([
    [{ term: 5 }, { term: 4 }, ["wrong raft-rule: b went back from term 5 to 4."]],
    [
      { term: 5, votedFor: "x" },
      { term: 5, votedFor: "y" },
      ["wrong raft-rule: b voted for two nodes in term 5."],
    ],
    [{ term: 5, votedFor: "x" }, { term: 6, votedFor: "y" }, []],
    [{ term: 5, votedFor: "" }, { term: 5, votedFor: "y" }, []],
    [
      { commitIndex: 9 },
      { commitIndex: 8 },
      ["noted raft-rule: b went back from commit index 9 to 8."],
    ],
    [{ commitIndex: 9 }, { term: 4 }, []],
  ])("%j and then %j", (before, after, findings) => {
    expect(
      findingsIn([0, state(["b", "follower", before])], [1, update("b", "follower", after)]),
    ).toEqual(findings);
  });
});

test("a vote that changes to the leader of the term is no second one", () => {
  const follower = (votedFor: string): string => update("b", "follower", { term: 5, votedFor });
  expect(
    findingsIn(
      [0, state(["a", "leader", { term: 5 }], ["b", "follower", { term: 5, votedFor: "id-c" }])],
      [1, follower("id-a")],
    ),
  ).toEqual([]);
});

describe("a gap", () => {
  test("in the numbers of messages", () => {
    expect(
      findingsIn([0, START_STATE], [1, event(7)], [2, event(8)], [3, event(10)], [4, event(10)]),
    ).toEqual([
      "wrong gap: 1 message is missing before seq 10.",
      "wrong gap: seq went back from 10 to 10: the exporter began again, or repeats itself.",
    ]);
  });

  test("in time, by what is usual there", () => {
    const second = Array.from({ length: 30 }, (_, index) => [index * 1_000, event()] as const);
    expect(findingsIn(...second, [79_000, event()])).toEqual([
      "wrong gap: Nothing came for 50.0 s; usually something comes every 1.0 s.",
    ]);
    expect(findingsIn(...second, [39_000, event()])).toEqual([]);
  });

  test("that never ended", () => {
    expect(findingsIn([0, START_STATE], [900, "lost"])).toEqual([
      "wrong gap: The connection was lost and not made again.",
    ]);
  });
});

describe("a refusal", () => {
  test("is reported with its reason", () => {
    const { findings, refusals, messages } = checked(
      [0, START_STATE],
      [5, '{"type":"hello","data":{}}'],
    );

    expect(findings).toEqual([
      expect.objectContaining({
        level: "wrong",
        kind: "refusal",
        at: 5,
        sentence: 'The type "hello" is unknown; known are state, nodechange and event.',
      }),
    ]);

    expect([refusals, messages]).toEqual([1, 1]);
  });

  test("is listed a bounded number of times, and counted", () => {
    const result = checked(...Array.from({ length: 5_000 }, (_, index) => [index, "x"] as const));
    expect([result.wrong, result.findings.length]).toEqual([5_000, LISTED_LIMIT]);
  });
});

test("a double vote that messages and states show is named once, with its proof", () => {
  const message = (source: string, target: string, details: string, payload: object): string =>
    JSON.stringify({
      type: "event",
      data: { source, target, details, payload: { term: 2, ...payload } },
    });

  const { findings } = checked(
    [0, state(["a", "candidate"], ["b", "candidate"], ["c", "follower", { term: 2 }])],
    ...["id-a", "id-b"].flatMap((candidate, index): readonly At[] => [
      [100 + index, message(candidate, "id-c", "request-vote", {})],
      [200 + index, update("c", "follower", { term: 2, votedFor: candidate })],
      [300 + index, message("id-c", candidate, "request-vote-reply", { granted: true })],
    ]),
  );

  expect(findings.map(({ kind, proof = [] }) => [kind, proof.length])).toEqual([["two-votes", 2]]);
});

describe("a sound handover with a late demotion is not wrong", () => {
  const led: At = [0, state(["a", "leader", { term: 1 }], ["b", "follower"], ["c", "follower"])];
  const beats = [100, 200, 300, 400, 500].map((at): At => [at, event()]);

  test.each<[string, readonly At[]]>([
    [
      "after a report of the leader without its term",
      [[9_900, update("a", "leader", { commitIndex: 3 })]],
    ],
    ["after a silence", beats],
  ])("%s", (_, before) => {
    const { findings } = checked(
      led,
      ...before,
      [20_000, update("b", "candidate", { term: 2 })],
      [20_010, update("b", "leader", { term: 2 })],
      [20_600, update("a", "follower", { term: 2 })],
    );

    expect(findings.filter(({ kind }) => kind === "two-leaders")).toMatchObject([
      { level: "noted" },
    ]);
  });
});

test("leaders that follow each other within one instant all count", () => {
  const terms = ["a", "b", "c"].flatMap((name, index): At[] => [
    [5, update(name, "leader", { term: index + 1 })],
    [5, update(name, "follower", { term: index + 2 })],
  ]);
  expect(checked(...terms).leaders).toBe(3);
});
