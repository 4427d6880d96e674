/** Logs of etcd that begin late, and never say their writer's id. */
import { expect, it } from "vitest";
import { type LogLines, historyOfLines } from "../support/server/log-samples.ts";

const A = "aaaaaa";
const B = "bbbbbb";
const C = "cccccc";
const say = (time: string, text: string): string => `2026-01-05 10:${time}.000000 I | ${text}`;
const hears = (time: string, id: string): string => say(time, `rafthttp: peer ${id} became active`);
const lists = (time: string, ...ids: readonly string[]): string => {
  const voters = ids.map((id) => Number.parseInt(id, 16)).join(" ");
  return say(time, `raft: ${A} switched to configuration voters=(${voters})`);
};
const WINS = [
  say("00:10", `raft: ${A} became candidate at term 3`),
  ...[B, C].map((id) =>
    say("00:10", `raft: ${A} [logterm: 2, index: 9] sent MsgVote request to ${id} at term 3`),
  ),
  say("00:30", `raft: ${A} became leader at term 3`),
];

function idsOf(logs: LogLines, file: string): readonly string[] {
  const member = historyOfLines(logs).members.find(({ files }) => files.includes(file));
  return [A, B, C].filter((id) => member?.names.includes(id));
}

it("a log is of the one voter that it does not name, and that has no other log", () => {
  const logs = { one: WINS, two: [hears("00:20", C)] };
  expect(idsOf(logs, "two")).toEqual([B]);
  expect(historyOfLines(logs).members).toHaveLength(3);
});

it("one log that is found tells whose the next is", () => {
  const logs = {
    one: WINS,
    three: [hears("00:20", A)],
    two: [hears("00:15", C), hears("00:25", A)],
  };
  expect(idsOf(logs, "three")).toEqual([C]);
  expect(historyOfLines(logs).areAllMembersKnown).toBe(true);
});

it.each<[string, LogLines]>([
  ["two voters are left", { one: WINS, two: [hears("00:20", A)] }],
  ["it may be the other log's sequel", { one: WINS, two: [hears("00:40", C)] }],
  ["it is of another time", { one: WINS, two: [hears("30:00", A), hears("30:00", C)] }],
  [
    "no line names all members",
    {
      one: [...WINS.slice(-1), hears("00:30", B), hears("00:50", C)],
      two: [hears("00:40", C)],
    },
  ],
  [
    "the logs end while old configurations are replayed",
    { one: [lists("00:20", A), lists("00:20", A, B)], two: [hears("00:20", A)] },
  ],
])("nothing is guessed if %s", (_, logs) => {
  expect(idsOf(logs, "two")).toEqual([]);
});

it("a member that says its id gets no other", () => {
  expect(idsOf({ one: [lists("00:20", B, C), hears("00:30", B)] }, "one")).toEqual([A]);
});
