import { expect, test } from "vitest";
import { statusAt } from "../causes/status.ts";
import { LogReader } from "../read/log-reader.ts";
import { historyOf } from "../analyse.ts";
import { historyEnd } from "./log-history.ts";

const NAMES = ["r1", "r2", "r3"];
const VOTERS = NAMES.map((name) => `{Suffrage:Voter ID:${name} Address:${name}:4002}`).join(" ");

test.each([
  [["snapshot taken"], "healthy", undefined],
  [["shutting down a connection pool", "snapshot taken"], "healthy", undefined],
  [["closing the store", "kv server stopped"], "unknown", "server stopped"],
  [["got SIGTERM"], "unknown", "SIGTERM"],
  [["Shutdown complete"], "unknown", "Shutdown complete"],
  [['received signal "interrupt"', "kv server stopped"], "no-leader", undefined],
])("after an election, logs that end with %j are %s", (last, state, words) => {
  const reader = new LogReader(2026);
  for (const name of NAMES) {
    const file = reader.open(`${name}.log`);
    const add = (time: string, text: string): void =>
      file.add(`2026/03/09 10:${time} [INFO]  ${text}\n`);
    add("00:01", `raft: initial configuration: index=1 servers="[${VOTERS}]"`);
    add("00:01", `raft: entering follower state: follower="Node at ${name}:4002 [Follower]"`);

    if (name === "r1") {
      add("00:03", 'raft: entering leader state: leader="Node at r1:4002 [Leader]"');
    }

    for (const text of last) add("01:03", text);
    file.end();
  }

  const history = historyOf(reader.result);
  expect(statusAt(history, [], historyEnd(history)).situation.state).toBe(state);
  expect(history.caveat?.split('"')[1]).toBe(words);
});

const follower = (name: string): string =>
  `entering follower state: follower="Node at ${name}:4002 [Follower]"`;
const leader = (name: string): string =>
  `entering leader state: leader="Node at ${name}:4002 [Leader]"`;

test.each([
  ["falls silent", [], "No line shows r1 running since it led"],
  ["steps down", [["r1", "00:58", follower("r1")]], undefined],
  [
    "is heard from",
    [["r2", "01:04", 'pipelining replication: peer="{Voter r1 r1:4002}"']],
    undefined,
  ],
])("a replaced leader that %s", (_, more, caveat) => {
  const lines = [
    ...NAMES.map((name) => [name, "00:01", `initial configuration: index=1 servers="[${VOTERS}]"`]),
    ...NAMES.map((name) => [name, "00:01", follower(name)]),
    ["r1", "00:03", leader("r1")],
    ["r2", "01:03", leader("r2")],
    ["r3", "01:03", follower("r3")],
    ...more,
    ["r2", "01:30", "snapshot complete up to: index=9"],
    ["r3", "01:30", "snapshot complete up to: index=9"],
  ];

  const reader = new LogReader(2026);
  for (const name of NAMES) {
    const file = reader.open(`${name}.log`);
    for (const [writer, time, text] of lines) {
      if (writer === name) file.add(`2026/03/09 10:${time} [INFO]  raft: ${text}\n`);
    }
    file.end();
  }

  const history = historyOf(reader.result);
  const { state } = statusAt(history, [], historyEnd(history)).situation;
  expect(history.caveat).toBe(caveat);
  expect(state).toBe(caveat === undefined ? "healthy" : "unknown");
});
