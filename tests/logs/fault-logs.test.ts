/** Excerpts from the logs of real clusters that went through a known fault. */
import { expect, it } from "vitest";
import { type LogHistory, historyOf } from "#diagnosis/core/logs/index.ts";
import { readLines, sampleLogs } from "../support/server/log-samples.ts";

function historyIn(folder: string): LogHistory {
  const logs = readLines(sampleLogs(`faults/${folder}`));
  expect(logs.unread).toEqual([]);
  return historyOf(logs);
}

it.each<readonly [string, ...string[]]>([
  ["etcd-leader-cut-off", "3: etcd-b lost contact with the majority and stepped down."],
  [
    "etcd-follower-cut-off",
    "11: etcd-a had no contact with etcd-c, which stayed leader.",
    "12: etcd-a had no contact with etcd-c, which stayed leader.",
    "13: etcd-a had no contact with etcd-c, which stayed leader.",
    "14: etcd-a had no contact with etcd-c, which stayed leader.",
    "15: etcd-a rejoined with term 14, forcing etcd-c to step down.",
  ],
  ["etcd-slow-disk", "6: etcd-c was blocked on its disk for 7.0 s."],
  ["etcd-stands-still", "5: etcd-a sent no heartbeats for 7.9 s."],
  ["etcd-leader-removed", "8: etcd-e was removed from the cluster."],
  [
    "raft-stands-still",
    "7: The others lost contact with server-c.",
    "8: The others lost contact with server-c.",
  ],
  ["ovsdb-killed", "2: ovn-a stopped (it started again at 01:54:13 UTC)."],
  ["rabbitmq-shut-down", "3: r3@localhost was shut down."],
])("%s", (folder, ...reasons) => {
  const { elections } = historyIn(folder);
  const last = elections.slice(-reasons.length);
  expect(last.map(({ term, reason }) => `${term}: ${reason}`)).toEqual(reasons);
  expect(last.map(({ confidence }) => confidence)).toEqual(reasons.map(() => "proven"));
});

it("say who was removed, and who had no contact", { tags: "long" }, () => {
  const eventsIn = (folder: string): readonly string[] =>
    historyIn(folder)
      .events.filter(({ type }) => type !== "started")
      .map(({ type, member }) => `${member.name} ${type}`);
  expect(eventsIn("etcd-leader-removed")).toEqual(["etcd-e removed"]);
  expect(eventsIn("etcd-follower-cut-off")).toEqual(["etcd-a lost-contact"]);
  expect(eventsIn("etcd-slow-disk")).toEqual([]);
  expect(eventsIn("rabbitmq-shut-down")).toEqual(["r3@localhost restarted"]);
});
