/** Logs in which elections or complaints follow each other within milliseconds. */
import { expect, test } from "vitest";
import { LogReader, historyOf } from "#diagnosis/core/logs/index.ts";

const time = (ms: number): string => new Date(Date.UTC(2026, 2, 10, 9) + ms).toISOString();
const raft = (ms: number, message: string): string => `${time(ms)} [INFO]  raft: ${message}`;
const enters = (ms: number, id: number, role: string, term: number): string =>
  raft(ms, `entering ${role} state: node="Node at 10.0.0.${id}:8300 [${role}]" term=${term}`);
const fails = (ms: number, id: number): string =>
  raft(ms, `failed to heartbeat to: peer=10.0.0.${id}:8300 error="i/o timeout"`);

function read(...logs: string[][]) {
  const reader = new LogReader(2026);
  for (const [index, lines] of logs.entries()) {
    const file = reader.open(`m${index}.log`, true);
    file.add(`${lines.join("\n")}\n`);
    file.end();
  }
  return reader.result;
}

test("a handover cites none of those that follow it", () => {
  const logs = [1, 2, 3].map((id) =>
    [0, 3, 6].flatMap((round) => {
      const term = 1 + round + id;
      return [
        enters(20 * term, id, "candidate", term),
        enters(20 * term + 2, id, "leader", term),
        raft(20 * term + 18, "starting leadership transfer"),
        enters(20 * term + 21, id, "follower", term + 1),
        raft(20 * term + 24, "successfully transferred leadership"),
      ];
    }),
  );

  const { cause, evidence = [] } = historyOf(read(...logs)).elections[1] ?? {};
  expect(cause).toBe("transfer");
  expect(evidence.map(({ line }) => line)).toEqual([3, 5]);
});

test("a flood of complaints doesn't hide why a leader stepped down", () => {
  const first = [
    enters(0, 1, "candidate", 2),
    enters(5, 1, "leader", 2),
    raft(60_000, "failed to contact quorum of nodes, stepping down"),
    enters(60_001, 1, "follower", 2),
    ...Array.from({ length: 500 }, (_, index) => fails(60_002 + index, 2)),
  ];
  const second = [enters(61_000, 2, "candidate", 3), enters(61_005, 2, "leader", 3)];
  expect(historyOf(read(first, second)).elections[1]?.cause).toBe("lost-majority");
});

test.each([2, 80])("repeated messages about %i peers each keep their own peer", (peers) => {
  const ids = Array.from({ length: 600 }, (_, index) => 10 + (index % peers));
  const { facts } = read(ids.map((id, index) => fails(index, id)));
  const others = facts.flatMap(({ fact }) => fact.other ?? []);
  expect(others).toEqual(ids.map((id) => `10.0.0.${id}:8300`));
});

test.each([20, 2_000])("%i elections without votes show a clock that is ahead", (count) => {
  const logs = [0, 1].map((member) =>
    Array.from({ length: count / 2 }, (_, round) => {
      const term = 2 + 2 * round + member;
      const at = 60_000 * term + 7_000 * member;
      return [
        enters(at, member + 1, "candidate", term),
        enters(at + 5, member + 1, "leader", term),
        enters(at + 60_005, member + 1, "follower", term + 1),
      ];
    }).flat(),
  );

  const { clocks } = historyOf(read(...logs));
  expect([...clocks.values()].map(({ offsetMs }) => offsetMs)).toEqual([0, 7_000]);
});
