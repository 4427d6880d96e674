import { expect, it } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import { instant, ok, randomFrom } from "#viewer/core/base/index.ts";
import { PastStreamState } from "#workbench/core/history/playhead/index.ts";
import { TAPE_LIMIT } from "#workbench/core/stream/journal/log-tape.ts";
import type { Message, RaftFacts } from "#viewer/core/protocol/index.ts";
import { type LogView, cellAt } from "#workbench/core/stream/replicated-log/index.ts";
import { originOf } from "#tests/support/core/origins.ts";

function state(...members: readonly RaftFacts[]): Message {
  const nodes = members.map((raft, n) => ({
    uuid: `n${n}`,
    state: n ? "follower" : "leader",
    raft,
  }));
  return { type: "state", nodes };
}

function log(lastLogIndex: number, commitIndex = lastLogIndex, term = 1): RaftFacts {
  return { term, lastLogIndex, lastLogTerm: term, commitIndex };
}

/** The leader's call to n1, and its acceptance. */
function call(id: string, fields: Record<string, unknown>): readonly Message[] {
  const payload = { term: 1, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1, ...fields };
  const reply = { details: "append-entries-reply", id: `${id}-reply`, payload: { success: true } };
  return [
    { type: "event", source: "n0", target: "n1", details: "append-entries", id, payload },
    { type: "event", source: "n1", target: "n0", ...reply },
  ];
}

function request(source: string, payload = {}): Message {
  return { type: "event", source, target: "n0", details: "write-request", payload };
}

/** Each log's terms. Those of uncommitted entries are in brackets. */
function rows(view: LogView): readonly string[] {
  if (view.type !== "cells") return [];
  return Array.from(view.members.values(), (member) =>
    Array.from({ length: member.lastIndex }, (_, n) => cellAt(member, n + 1, view.committed))
      .map(({ term = "?", state: kind }) =>
        kind === "snapshot" ? "S" : kind === "stored" ? `(${term})` : term,
      )
      .join(" "),
  );
}

it.each<[string, readonly RaftFacts[], object]>([
  ["no indexes", [{ term: 1 }], { type: "none" }],
  [
    "commit indexes",
    [{ commitIndex: 9 }, { commitIndex: 2 }],
    { measure: "commitIndex", bars: [{ behind: 0 }, { behind: 7 }] },
  ],
  [
    "match indexes",
    [{ lastLogIndex: 9 }, { matchIndex: 4 }],
    { measure: "matchIndex", bars: [{ end: 9 }, { end: 4 }] },
  ],
  [
    "a match index that only a silent member has",
    [{ commitIndex: 9 }, { commitIndex: 9 }, { commitIndex: 7, matchIndex: 0 }],
    { measure: "commitIndex", bars: [{ end: 9 }, { end: 7 }, { end: 9 }] },
  ],
  [
    "followers that have no index in common",
    [{ commitIndex: 9 }, { commitIndex: 9 }, { matchIndex: 7 }],
    { measure: "matchIndex", bars: [{ end: 9 }, { end: 7 }, { end: 9 }] },
  ],
  ["nine members", Array.from({ length: 9 }, () => log(1)), { type: "cells" }],
  [
    "sixty members",
    Array.from({ length: 60 }, (_, n) => log(60 - n)),
    { omitted: 51, bars: [60, 1, 2, 3, 4, 5, 6, 7, 8].map((end) => ({ end })) },
  ],
])("chooses the view for %s", (_, members, view) => {
  const { send, history } = watchLog();
  send(0, state(...members));
  expect(history.viewAt()).toMatchObject(view);
});

it("keeps entries committed after a restart, but not those of a cluster that was set up anew", () => {
  const { send, history } = watchLog();
  send(0, state(log(1), log(1)), state(log(3, 2), log(3, 2)));
  send(10, state(log(3, 0), log(3, 0)));
  expect(rows(history.viewAt())).toEqual(["1 1 (1)", "1 1 (1)"]);
  send(20, state(log(1, 0), log(1, 0)));
  expect(rows(history.viewAt())).toEqual(["(1)", "(1)"]);
});

it("reads reported terms and snapshots, and copies neither to another member", () => {
  const { send, history, inbox } = watchLog();
  send(0, state({ ...log(3, 3, 2), logTerms: "1:1 3:2", snapshotIndex: 1 }, log(3, 3, 2)));
  expect(rows(history.viewAt())).toEqual(["S 1 2", "? ? 2"]);
  send(1, state({ ...log(17, 3, 2), logTerms: "2:1 3:2", snapshotIndex: 1 }));
  expect(
    new PastStreamState(inbox.journal).at(instant(1)).cluster.nodes.get("n0")?.raft?.logTerms,
  ).toBe("2:1 3:2");
});

it("keeps nothing of idle heartbeats, and returns the same view", () => {
  const { send, history, inbox } = watchLog();
  send(0, state(log(1), log(1)), ...call("a", {}));
  const view = history.viewAt();
  const kept = inbox.journal.logTape.next;
  send(1_000, state(log(1), log(1)), ...call("b", {}));
  expect(history.viewAt()).toBe(view);
  expect(inbox.journal.logTape.next).toBe(kept);
});

it("follows the playhead and a rewound simulation, and isn't set back by a late report", () => {
  const { send, history, inbox } = watchLog();
  send(0, state(log(1), log(1)));
  send(10, ...call("a", { entryCount: 2 }), state(log(2, 1), log(2, 1)));
  expect(rows(history.viewAt())).toEqual(["1 (1) (1)", "1 (1) (1)"]);
  expect(rows(history.viewAt(instant(9)))).toEqual(["1", "1"]);
  inbox.onCut(instant(5));
  send(5, state(log(1), log(1)), state(log(2), log(1)));
  expect(rows(history.viewAt(instant(10)))).toEqual(["1 1", "1"]);
});

it("ties overlapping requests to their entries only by ids", () => {
  const { send, history } = watchLog();
  send(0, state(log(1), log(1), log(1)), request("n1"), request("n2", { entryId: "x" }));
  send(1, ...call("a", { entryCount: 1 }));
  send(2, ...call("b", { entryCount: 2, lastEntries: [{ index: 3, kind: "key", id: "x" }] }));

  expect(history.write({ index: 2, term: 1 })).toMatchObject({
    request: undefined,
    appended: { at: 1 },
  });

  expect(history.write({ index: 3, term: 1 })).toMatchObject({
    request: { member: "n2" },
    kind: "key",
  });
});

it("names the entry with which an older term's entry is committed", () => {
  const { send, history } = watchLog();
  send(0, state(log(2, 1), log(2, 1)));
  send(1, state({ ...log(2, 1), term: 2 }, log(2, 1)), state(log(3, 3, 2), log(3, 1, 2)));
  expect(history.write({ index: 2, term: 1 })).toMatchObject({
    appended: undefined,
    committed: { withEntry: { index: 3, term: 2 } },
  });
});

it("doesn't take a log of an older term for up to date, however long it is", () => {
  const { send, history } = watchLog();
  for (let n = 1; n <= 80; n += 1) send(n * 100, state(log(n, n, 2), log(n, n, 2), log(900, 0, 1)));
  const bars = [
    { endsInOlderTerm: false },
    { endsInOlderTerm: false },
    { behind: 0, endsInOlderTerm: true },
  ];
  expect(history.viewAt(instant(8_000))).toMatchObject({ bars });
});

it("shows bars from five busy seconds on, until thirty were calm", () => {
  const { send, history } = watchLog();
  for (let n = 0; n <= 200; n += 1) send(n * 100, state(log(900 + n), log(3 * n), log(900)));
  const typeAt = (at: number): string => history.viewAt(instant(at)).type;
  expect([4_900, 6_000, 49_000, 51_000].map(typeAt)).toEqual(["cells", "bars", "bars", "cells"]);
  const view = history.viewAt(instant(15_000));

  const bars = [
    { behind: 0 },
    { behind: 600, isCatchingUp: true },
    { behind: 150, isCatchingUp: false, stalledSince: 900 },
  ];

  expect(view).toMatchObject({ entriesPerSecond: 10, span: 1_000, bars });
  expect(history.viewAt(instant(15_900))).toBe(view);
});

it("drops the oldest facts, and shows bars for their time", () => {
  const { send, history, inbox } = watchLog();
  send(0, state(log(1), log(1)));
  const calls = call("a", { entries: Array.from({ length: 16 }, () => ({ term: 1 })) }).map(ok);
  for (let n = 1; n < TAPE_LIMIT / 16; n += 1) inbox.onFrame({ at: instant(n), wire: "" }, calls);
  const weights = inbox.journal.logTape.chunks.map(({ weight }) => weight);
  expect(weights.reduce((a, b) => a + b)).toBeLessThanOrEqual(TAPE_LIMIT);
  expect(history.viewAt(instant(0))).toMatchObject({ type: "bars", head: 1 });
  expect(history.viewAt().type).toBe("cells");
});

it("keeps runs sorted and few, whatever numbers an exporter sends", { tags: "long" }, () => {
  const random = randomFrom(1);
  const any = (): number =>
    [-1, 0.5, 2 ** 53 - 1, 1e300][Math.floor(random() * 40)] ?? Math.floor(random() * 9);
  for (const kind of ["pfsd", "other"]) {
    const { send, history } = watchLog();
    send(0, { type: "state", nodes: [], origin: originOf(kind) });

    for (let n = 0; n < 200; n += 1) {
      const facts = (): RaftFacts => ({
        ...log(any(), any(), any()),
        term: any(),
        logTerms: `${any()}:${any()} ${any()}:${any()}`,
      });

      const fields = {
        term: any(),
        prevLogIndex: any(),
        prevLogTerm: any(),
        leaderCommit: any(),
        entryCount: any(),
      };

      send(
        n * 500,
        state(facts(), facts()),
        ...call("a", { ...fields, lastEntries: [null, { term: any() }] }),
      );

      const { members, committed } = history.logsAt(instant(n * 500));
      for (const runs of [committed, ...Array.from(members.values(), (each) => each.runs)]) {
        expect(
          runs.filter(({ first, last }, at) => first > last || first <= (runs[at - 1]?.last ?? 0)),
        ).toEqual([]);
        expect(runs.length).toBeLessThanOrEqual(32);
      }
    }
  }
});

it("stops calling a member catching up when it has gained nothing for ten seconds", () => {
  const { send, history } = watchLog();
  for (let n = 0; n <= 20; n += 1) {
    send(n * 1_000, state({ commitIndex: 900 + n }, { commitIndex: 200 * Math.min(n, 4) }));
  }
  expect(history.viewAt(instant(5_000))).toHaveProperty("bars.1.isCatchingUp", true);
  expect(history.viewAt(instant(20_000))).toHaveProperty("bars.1.isCatchingUp", false);
});
