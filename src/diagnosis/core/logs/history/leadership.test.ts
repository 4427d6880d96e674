/** The tables of rules 2, 5, 7 and 10, on etcd's lines. */
import { expect, test } from "vitest";
import { type LogHistory, LogReader, historyEnd, historyOf } from "../index.ts";
import { viewsAt } from "./views.ts";

const START = Date.UTC(2026, 0, 5, 10);
const id = (letter = ""): string => letter.repeat(16);
const second = (at: number): number => Math.round((at - START) / 1_000);

/** A step is "second writer verb term other". */
function historyAfter(steps: string): LogHistory {
  const logs = new Map<string, string>();
  for (const step of steps.split(", ")) {
    const [at, writer = "", verb = "", term, whom] = step.split(" ");
    const own = id(writer);
    const other = id(whom);
    const higher = `message with higher term from ${other} [term: ${term}]`;

    const text =
      {
        follows: `raft.node: ${own} elected leader ${other} at term ${term}`,
        yields: `raft.node: ${own} changed leader from ${own} to ${other} at term ${term}`,
        loses: `raft.node: ${own} lost leader ${other} at term ${term}`,
        reply: `${own} [term: 2] received a MsgAppResp ${higher}`,
        heartbeat: `${own} [term: 2] received a MsgHeartbeat ${higher}`,
      }[verb] ?? `${own} became ${verb} at term ${term}`;

    const time = new Date(START + Number(at) * 1_000).toISOString().slice(11, 23);
    logs.set(writer, `${logs.get(writer) ?? ""}2026-01-05 ${time}000 I | raft: ${text}\n`);
  }

  const reader = new LogReader(2026);
  for (const [writer, text] of logs) {
    const file = reader.open(`${writer}.log`);
    file.add(text);
    file.end();
  }

  return historyOf(reader.result);
}

test.each([
  ["0 a follows 2 b, 5 a loses 2 b", ["5 exactly"]],
  ["5 a candidate 3, 7 a candidate 4, 900 b follower 4", ["5 or earlier"]],
  ["5 a candidate 3, 6 a follower 4", ["5 or earlier"]],
  ["5 a candidate 3, 90 a candidate 9", ["90 or earlier"]],
  ["5 a candidate 3, 7 a follows 4 b", []],
  ["5 a candidate 3, 5 a leader 3", []],
])("rule 2: after %s, a has had no leader since %j", (steps, since) => {
  const history = historyAfter(steps);
  const views = viewsAt(history, historyEnd(history));
  expect(
    views.map(({ from, isSeen }) => `${second(from)} ${isSeen ? "exactly" : "or earlier"}`),
  ).toEqual(since);
});

test.each([
  ["0 b follows 2 a", undefined],
  ["9 a follower 2", [9, 9]],
  ["30 a candidate 3", [0, 30]],
  ["30 a follower 3, 30 a yields 3 b", [0, 30]],
  ["30 a follower 3, 30 a loses 3 a", [30, 30]],
  ["0 b follows 2 a, 9 b candidate 3, 10 b leader 3", [9, 9]],
  ["0 b follows 2 a, 9 b candidate 3", [9, Infinity]],
  ["9 b candidate 3, 10 c candidate 3", [0, 9]],
])("rule 5: after %s, the reign of a ends within %j", (steps, limits) => {
  const end = historyAfter(`0 a leader 2, ${steps}`).leaders[0]?.end;
  expect(end && [end.earliest, end.latest].map(second)).toEqual(limits);
});

test.each([
  ["1 a candidate 3", "open"],
  ["1 a pre-candidate 2, 1 a candidate 3", "open"],
  ["1 a pre-candidate 2, 3 a pre-candidate 2, 3 a candidate 3, 3 a leader 3", "failed won"],
  ["1 a candidate 3, 2 a follower 3, 3 a candidate 3, 3 a leader 3", "failed won"],
  ["1 a candidate 3, 3 a candidate 4", "failed open"],
  ["1 a candidate 3, 2 a follower 4", "failed"],
  ["1 a candidate 3, 3 b candidate 4", "open open"],
  ["1 a candidate 3, 3 b candidate 4, 3 b leader 4", "failed won"],
  ["1 a candidate 3, 1.1 b candidate 3, 1.2 b leader 3", "lost won"],
])("rule 7: the attempts in %s are %s", (steps, outcomes) => {
  expect(
    historyAfter(steps)
      .attempts.map(({ outcome }) => outcome)
      .join(" "),
  ).toBe(outcomes);
});

test.each([
  ["4 b candidate 3, 5 a yields 3 b, 6 b candidate 4", [2]],
  ["1 b follower 2, 4 b follower 3, 5 a yields 3 b, 6 b follower 4", [2]],
  ["5 a reply 3 b, 5 a follower 3, 5 a yields 3 b", [2]],
  ["5 a heartbeat 3 b, 5 a follower 3, 5 a yields 3 b", [2, 3]],
  ["4 b candidate 3, 4 b leader 3, 5 a yields 3 b, 6 b follower 4", [2, 3]],
  ["4 b candidate 3, 5 a yields 3 b", [2, 3]],
  ["5 a yields 3 b, 9 b follower 4", [2, 3]],
])("rule 10: after %s, terms %j had a leader", (steps, terms) => {
  expect(historyAfter(`0 a leader 2, ${steps}`).leaders.map(({ term }) => term)).toEqual(terms);
});

test("a reign has no exact end in a time that its leader's log does not cover", () => {
  const { leaders } = historyAfter("0 b follows 2 a, 20 a candidate 3, 22 b candidate 3");
  expect(leaders[0]?.end).toMatchObject({ latest: START + 20_000, isInGap: true });
  expect(leaders[0]?.until).toBeCloseTo(START);
});
