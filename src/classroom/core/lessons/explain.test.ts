import { describe, expect, it } from "vitest";
import {
  type Action,
  type FactListener,
  type World,
  worldAfter,
  advance,
  createWorld,
  hostOf,
  leaderOf,
  seconds,
  setupOf,
} from "../simulation/index.ts";
import { explain } from "#tests/support/core/explain/explain.ts";
import type { Explanation } from "#tests/support/core/explain/explanation-text.ts";

/** A world that records the explanations of everything that happens. */
function recorded(start: World): {
  readonly all: Explanation[];
  readonly world: () => World;
  readonly run: (span: number, ...actions: readonly Action[]) => void;
} {
  const all: Explanation[] = [];
  let world = start;
  const onFact: FactListener = (fact, now) => {
    all.push(...explain(fact, (node) => hostOf(now, node)?.name ?? `node-${node}`));
  };

  return {
    all,
    world: () => world,
    run(span, ...actions) {
      for (const action of actions) ({ world } = worldAfter(world, action, onFact));
      ({ world } = advance(world, world.now + seconds(span), { onFact }));
    },
  };
}

function texts(all: readonly Explanation[], kind: Explanation["kind"]): readonly string[] {
  return all.filter((explanation) => explanation.kind === kind).map(({ text }) => text);
}

describe("an explanation", () => {
  it("says why an election started, whose votes won it, and what was committed", () => {
    const explanations = recorded(createWorld(setupOf({ seed: 8 })));
    explanations.run(1, { type: "time-out-now", node: 3 });
    expect(texts(explanations.all, "election-started")[0]).toBe(
      "node-3 starts an election in term 1: its election timer was triggered by hand.",
    );
    expect(texts(explanations.all, "election-won")[0]).toMatch(
      /^node-3 won term 1 with 3 of 5 votes: (node-\d, )?node-\d(, node-\d)? and node-\d\.$/,
    );
    expect(texts(explanations.all, "committed")[0]).toMatch(
      /^Entry 1 \(no-op\) is committed: three of five have .* were node-.*\.$/,
    );
  });

  it("says why a vote was refused", () => {
    const explanations = recorded(createWorld(setupOf({ seed: 8, voters: 3 })));
    explanations.run(1, { type: "time-out-now", node: 1 });

    explanations.run(
      1,
      { type: "isolate", node: 3 },
      { type: "write", node: 1, key: "x", value: "1" },
    );

    explanations.run(
      0.2,
      { type: "heal" },
      { type: "crash", node: 1 },
      { type: "time-out-now", node: 3 },
    );

    expect(texts(explanations.all, "vote-refused").at(-1)).toBe(
      "node-2 refused node-3 its vote in term 6: its own log is longer, " +
        "term 1 index 2 against term 1 index 1.",
    );

    const split = recorded(createWorld(setupOf({ seed: 8, voters: 2 })));
    split.run(0.1, { type: "time-out-now", node: 1 }, { type: "time-out-now", node: 2 });
    expect(texts(split.all, "vote-refused")).toContain(
      "node-2 refused node-1 its vote in term 1: it is a candidate itself.",
    );
  });

  it("says why a leader stepped down", () => {
    const explanations = recorded(createWorld(setupOf({ seed: 8, checkQuorum: true })));
    explanations.run(1, { type: "time-out-now", node: 1 });
    explanations.run(1, { type: "isolate", node: 1 });

    expect(texts(explanations.all, "stepped-down")).toEqual([
      "node-1 stepped down in term 1: for a whole election timeout it had not heard from a " +
        "quorum, which may have another leader by now.",
    ]);

    const other = recorded(createWorld(setupOf({ seed: 8 })));
    other.run(1, { type: "time-out-now", node: 1 });
    other.run(0.2, { type: "time-out-now", node: 2 });
    expect(texts(other.all, "stepped-down")).toEqual([
      "node-1 stepped down in term 1: node-2 is in term 2 already.",
    ]);
  });

  it("says why entries were rejected, and why a snapshot was sent", () => {
    const explanations = recorded(createWorld(setupOf({ seed: 8, voters: 3 })));
    explanations.run(1, { type: "time-out-now", node: 1 });

    explanations.run(
      1,
      { type: "crash", node: 3 },
      { type: "write", node: 1, key: "x", value: "1" },
    );

    explanations.run(1, { type: "time-out-now", node: 2 });
    explanations.run(1, { type: "restart", node: 3 });
    expect(texts(explanations.all, "append-refused")[0]).toBe(
      "node-3 rejected node-2's heartbeat after entry 2: its own log ends at 1.",
    );

    explanations.run(
      1,
      { type: "crash", node: 3 },
      { type: "write", node: 1, key: "x", value: "2" },
    );

    explanations.run(1, { type: "compact", node: 2 }, { type: "restart", node: 3 });
    expect(texts(explanations.all, "snapshot-sent").at(-1)).toBe(
      "node-2 sends node-3 a snapshot at entry 4: its log begins at 5, " +
        "after the entries that are missing there.",
    );

    expect(texts(explanations.all, "snapshot-installed")[0]).toBe(
      "node-3 installed the snapshot from node-2 up to entry 4: its own log ended at 3.",
    );
  });

  it("says whose majority decides after a membership change", () => {
    const explanations = recorded(createWorld(setupOf({ seed: 8, voters: 3 })));
    explanations.run(1, { type: "time-out-now", node: 1 });
    explanations.run(1, { type: "add-learner" });
    expect(leaderOf(explanations.world())?.id).toBe(1);

    // The change itself is decided by the previous members.
    expect(texts(explanations.all, "committed").at(-1)).toMatch(
      /^Entry 2 \(membership\) is committed: two of three have .* were node-1 and node-[23]\.$/,
    );

    expect(texts(explanations.all, "membership-changed")).toEqual([
      "By the change that node-1 has in its log, committed or not, decisions need a majority of " +
        "node-1, node-2 and node-3; node-4 only receives entries.",
    ]);
  });

  it.each([
    [
      "etcd",
      [
        /Entry 2 \(membership\) is committed: three of four have .* were node-1, /,
        /Entry 3 \(membership\) is committed: \w+ of five have .* were node-1, .*: a majority of the old and/,
        /Entry 4 \(membership\) is committed: three of four have .* were node-1, node-\d and node-\d/,
      ],
    ],
    [
      "paper",
      [
        /Entry 2 \(membership\) is committed: \w+ of five have .* were node-1, .*: a majority of the old and/,
        /Entry 3 \(membership\) is committed: three of four have .* were node-1, /,
        /Entry 4 \(membership\) is committed: two of three have .* were node-[345] and node-[345]\.$/,
      ],
    ],
  ] as const)("counts the nodes that decided, by the rules of %s", (rules, expected) => {
    const explanations = recorded(createWorld(setupOf({ seed: 8, voters: 4, rules })));
    explanations.run(1, { type: "time-out-now", node: 1 });

    explanations.run(1, {
      type: "change-members",
      change: {
        transition: "explicit",
        changes: [
          { type: "add-voter", node: 5 },
          { type: "remove", node: 2 },
        ],
      },
    });

    explanations.run(1, { type: "leave-joint" });
    explanations.run(1, { type: "remove-node", node: 1 });
    const sentences = texts(explanations.all, "committed").slice(1, 4);
    for (const [index, sentence] of expected.entries()) expect(sentences[index]).toMatch(sentence);
  });
});
