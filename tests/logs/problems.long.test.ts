import { describe, expect, it } from "vitest";
import { LiveHistory, diagnosisOf, historyEnd } from "#diagnosis/core/logs/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import {
  type LogLines,
  changeLines,
  historyOfLines,
  readLines,
  sampleLogs,
} from "../support/server/log-samples.ts";

const problemsOf = (logs: LogLines) => diagnosisOf(historyOfLines(logs)).problems;
const outage = (name: string) => sampleLogs(`outages/${name}`);
const nameOf = ({ kind, members }: Problem) => [kind, ...members].join(" ");

describe("the problems in the logs of an outage", () => {
  it.each([
    ["ovsdb-misrouted", /^Messages from b2b2 for c3c3 arrive at d4d4, .* b2b2's member list/],
    ["consul-snapshot-loop", /^The learner server-c .* snapshot failed 3 times/],
    ["full-disk-a", /crashed at 02:06:48, and once after that, because its disk is full/],
    ["consul-peers-gone-no-term", /unreachable from 192\.0\.2\.21:8300 /],
  ])("%s leaves out nothing that the lines say", (name, sentence) => {
    expect(problemsOf(outage(name))[0]?.sentence).toMatch(sentence);
  });

  it("date a silent link from when the follower lost its leader", () => {
    expect(problemsOf(outage("partial-cut-a"))[1]?.sentence).toContain(
      "from 01:56:23 or earlier to",
    );
  });

  it("tell a replaced member from one that only restarts", () => {
    const { events } = historyOfLines(outage("force-new-cluster-not-named"));
    expect(events.filter(({ type }) => type === "added")).toMatchObject([
      { member: { name: "m2" } },
    ]);
  });

  it("quote each line as its file has it", () => {
    const logs = outage("peer-certificate-a");
    for (const { file = "", line = 0, text } of problemsOf(logs)[0]!.evidence) {
      expect(logs[file]?.[line - 1]).toBe(text);
    }
  });

  it("don't say that a member which reaches another had no contact with a majority", () => {
    const { events } = historyOfLines(outage("partial-cut-a"));
    expect(events.filter(({ type }) => type === "lost-contact")).toEqual([]);
  });

  it("explain the elections that they cause", () => {
    const reasonOf = (name: string) => historyOfLines(outage(name)).elections.at(-1)?.reason;
    expect(reasonOf("consul-disk-full")).toContain("because its disk is full");
    expect(reasonOf("peer-certificate-a")).toContain("rejected m1's peer certificate");
  });

  it("don't end because followed logs have all fallen silent", () => {
    const history = historyOfLines(outage("cluster-token-a"));
    const logs = readLines(outage("cluster-token-a"));
    const now = historyEnd(history) + 3_600_000;
    const live = new LiveHistory(() => ({ kind: "logs" }));
    live.update(logs, now);
    const { problems } = live;
    expect(problems.map(({ kind, until }) => [kind, until])).toEqual([
      ["other-cluster", undefined],
    ]);
  });

  it("blame a lone writer that meets several strangers", () => {
    const lines = outage("cluster-token-a")["m3.log.gz"]!.filter((line) =>
      line.includes("mismatch"),
    );
    expect(problemsOf({ "m3.log": lines.slice(0, 5) }).map(nameOf)).toEqual(["other-cluster m3"]);
  });

  it("blame frozen members, not the one that can't reach them", () => {
    expect(problemsOf(outage("etcd-followers-thawed")).map(nameOf)).toEqual([
      "unreachable e2",
      "unreachable e3",
      "no-majority",
    ]);
  });

  it("date a panic without a time by the members that lost it", () => {
    const logs = outage("quorum-lost-leader-dead-etcd-a");
    const panicked = { "m3.log.gz": [...logs["m3.log.gz"]!, "panic: oh no"] };
    expect(problemsOf({ ...logs, ...panicked })[0]?.sentence).toContain("crashed at 02:12:32:");
    expect(problemsOf(panicked)[0]?.sentence).toMatch(/crashed at 02:12:\d\d or later:/);
  });

  it("ask for the log of a member that has none", () => {
    const { next } = problemsOf(outage("etcd-pre-vote-no-majority"))[0]!;
    expect(next.check).toContain("Add the log of 2b3c4d5e6f708192");
    expect(next.command).toBe("nc -vz -w 3 192.0.2.12 2380");
  });
});

describe("a path from a log, in a command", () => {
  const commandWith = (folder: string) => {
    const logs = changeLines(outage("full-disk-a"), (line) =>
      line.replace('"data-dir":"/var/lib/data"', () => `"data-dir":${JSON.stringify(folder)}`),
    );
    return problemsOf(logs)[0]?.next.command;
  };

  it("is quoted if it has to be", () => {
    expect(commandWith("/var/lib/etcd")).toBe("df -h /var/lib/etcd");
    expect(commandWith("/mnt/my disk")).toBe("df -h '/mnt/my disk'");
  });

  it.each([
    "/a; reboot",
    "/a'$(reboot)'",
    "/a`reboot`",
    "/a\nreboot",
    "--output",
    "/a!!",
    "/a\u{1b}[2K",
    "~root",
  ])("is left out if it is %j", (folder) => expect(commandWith(folder)).toBe("df -h DATA"));
});
