/** Logs that were rotated in the middle of the trouble. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import type { LogHistory } from "#diagnosis/core/logs/index.ts";
import { changesWhere } from "#diagnosis/core/logs/history/log-history.ts";
import { historyOfLines } from "../support/server/log-samples.ts";
import { byFile, trueOutages } from "../support/server/true-outages.ts";
import { visibleNamesIn } from "../support/server/visible-names.ts";

describe("five etcd members", () => {
  const folder = new URL("../fixtures/logs/outages/etcd-rotated/", import.meta.url);
  const historyUntil = (time: string): LogHistory => {
    const isEarly = (line: string): boolean => (/\d\d:\d\d:\d\d/.exec(line)?.[0] ?? "") <= time;
    const logs = visibleNamesIn(folder).map((name) => {
      const lines = gunzipSync(readFileSync(new URL(name, folder)))
        .toString()
        .split("\n");
      return [name, lines.filter(isEarly)] as const;
    });
    return historyOfLines(Object.fromEntries(logs));
  };

  it("a second start that finds its port taken is no restart", () => {
    const { members, leaders, events } = historyUntil("08:36:00");
    expect(members.map(({ name }) => name)).toEqual(["e1", "e2", "e3", "e4", "e5"]);
    expect(leaders.map(({ leader, until }) => [leader.name, until])).toEqual([["e3", undefined]]);
    expect(events.filter(({ type }) => type === "restarted")).toEqual([]);
  });

  it("a member that wakes up is up, though its stale streams are closed afterwards", () => {
    const { statuses } = historyUntil("08:36:40");
    const own = changesWhere(statuses, ({ member }) => member.name === "e3");
    expect(own.map(({ status }) => status.life)).not.toContain("down");
    expect(own.at(-1)?.status).toMatchObject({ life: "up", role: "follower" });
  });

  it("a handover explains an election that a voter dates to the whole second before it", () => {
    const { elections } = historyUntil("08:39:25");
    expect(elections.at(-1)?.reason).toBe("e1 was shut down and handed the lead to e5.");
  });
});

it("a pfsd whose log is rotated at each start stays one member, whatever its port", () => {
  const { lines } = trueOutages().find(({ name }) => name === "pfsd-master")!;
  const starts = new Map<string, number>();

  const rotated = lines.map((line) => {
    const count = (starts.get(line.file) ?? 0) + Number(line.text.includes("Peer address"));
    starts.set(line.file, count);
    return { ...line, file: `${line.file}.${9 - count}` };
  });

  expect(Math.max(...starts.values())).toBeGreaterThan(1);
  const leaderships = ({ leaders }: LogHistory) =>
    leaders.map(({ leader, term }) => [leader.name, term]);
  const history = historyOfLines(byFile(rotated));
  expect(history.members.map(({ name }) => name)).toEqual(["ash", "birch", "cedar"]);
  expect(leaderships(history)).toEqual(leaderships(historyOfLines(byFile(lines))));
});
