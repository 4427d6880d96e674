/** Rules of who leads that real logs have taught, each with the right value. */
import { describe, expect, it } from "vitest";
import { type LogHistory, historyEnd } from "#diagnosis/core/logs/index.ts";
import { changesWhere } from "#diagnosis/core/logs/history/log-history.ts";
import { assess } from "#viewer/core/cluster/index.ts";
import {
  type LogLines,
  historyOfLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";
import { byFile, clusterAt, trueOutages } from "../support/server/true-outages.ts";

const outages = trueOutages();
const linesOf = (name: string) => outages.find((outage) => outage.name === name)!.lines;
const historyIn = (name: string) => historyOfLines(byFile(linesOf(name)));
const clock = (at?: number) => (at === undefined ? "" : new Date(at).toISOString().slice(11, 19));
const leadershipsIn = ({ leaders }: LogHistory) =>
  leaders.map(({ leader, term, until }) => `${term}:${leader.name} ${clock(until)}`.trim());
const textOf = (logs: LogLines) => terminalTextOf(readLines(logs));

describe("pfsd", () => {
  const three = linesOf("pfsd-three-real");
  const LEADERSHIPS = ["1:ash 02:06:21", "3:cedar 02:06:45", "5:birch 02:07:19", "7:ash"];

  it("a leader leads until it is shut down, or until the others stand for election", () => {
    const history = historyIn("pfsd-three-real");
    expect(leadershipsIn(history)).toEqual(LEADERSHIPS);
    const elections = history.elections.slice(1, 4);

    expect(elections.map(({ at, candidates }) => [clock(at), candidates.length])).toEqual([
      ["02:06:21", 2],
      ["02:06:49", 2],
      ["02:07:19", 2],
    ]);

    const restarts = history.events.filter(({ type }) => type === "restarted");
    expect(restarts.map(({ member, until }) => `${member.name} ${clock(until)}`)).toEqual([
      "ash 02:06:33",
      "cedar 02:07:02",
    ]);
  });

  it("one follower's log tells of three members, and of no leader", () => {
    const text = textOf({
      "birch/pfsd.log": byFile(linesOf("pfsd-healthy-three"))["birch/pfsd.log"]!,
    });
    expect(text).toMatch(/^Leader not known. Add the logs of 127.0.0.1:22081 and 127.0.0.1:22083./);
  });

  it("a member that has a new port at each start stays one member", () => {
    expect(historyIn("pfsd-master").members.map(({ name }) => name)).toEqual([
      "ash",
      "birch",
      "cedar",
    ]);
  });

  it.each<[string, (name: string) => string]>([
    ["its host", (name) => `me@${name}:~/.pfs/filesystems/shared/meta/logs/pfsd.log`],
    ["its folder", (name) => `host:/home/${name}/.pfs/filesystems/shared/meta/logs/pfsd.log`],
    ["its pod", (name) => `${name}/daemon`],
  ])("a member is named by %s, if that is what differs", (_, path) => {
    const logs = Object.entries(byFile(three)).map(
      ([file, own]) => [path(file.split("/")[0]!), own] as const,
    );
    expect(leadershipsIn(historyOfLines(Object.fromEntries(logs)))).toEqual(LEADERSHIPS);
  });

  it("tail's headers say whose lines follow, however often they change", () => {
    const lines = three.flatMap(({ file, text }, index) =>
      file === three[index - 1]?.file ? text : ["", `==> ${file} <==`, text],
    );
    const history = historyOfLines({ stdin: lines });
    expect(leadershipsIn(history)).toEqual(LEADERSHIPS);
    const { line } = history.elections[2]!.evidence[0]!;
    expect(lines[line - 1]).toContain("SIGTERM received");
  });

  it.each([0, 60])("lines that don't say whose they are are nobody's (from line %i)", (first) => {
    const logs = {
      stdin: linesOf("pfsd-no-majority")
        .slice(first)
        .map(({ text }) => text),
    };
    expect(historyOfLines(logs)).toMatchObject({ members: [], leaders: [] });
    expect(textOf(logs)).toContain("In stdin, ");
  });

  it("the ends of three logs, one after another, are not one member's", () => {
    const logs = Object.values(sampleLogs("outages/pfsd-majority-returns"));
    const ends = logs.map((own) => own.filter((line) => /^\S+ 05:0[6-8]:.*ping from/i.test(line)));
    expect(textOf({ stdin: ends.flat() })).toContain("In stdin, ");
    const [ash = []] = ends;
    expect(textOf({ stdin: [...ash, ...ash] })).not.toContain("mixes lines");
  });

  it("members whose logs break off until they start again have not led meanwhile", () => {
    const { statuses } = historyOfLines(sampleLogs("outages/pfsd-majority-returns"));
    const cedar = changesWhere(statuses, ({ member }) => member.name === "cedar").filter(
      ({ at }) => clock(at) > "05:09",
    );
    expect(cedar.map(({ at, status }) => [clock(at), status.role, status.isLeaderless])).toEqual([
      ["05:09:13", "candidate", true],
      ["05:11:24", "leader", undefined],
    ]);
  });
});

it.each(["consul", "etcd-a", "nats-a", "nomad"])("%s: a dead leader does not lead on", (system) => {
  const text = textOf(byFile(linesOf(`quorum-lost-leader-dead-${system}`)));
  expect(text).toMatch(/^No leader since .*\n {2}nobody: \S+ to the end of the logs/s);
  expect(text).not.toMatch(/(?<!nobody): \S+ to the end of the logs/);
});

it("one member that has lost its leader can't say that the others have none", () => {
  const { "m2.log.gz": own = [] } = byFile(linesOf("quorum-lost-leader-dead-etcd-a"));
  expect(textOf({ "m2.log": own }).replace(/\s+/g, " ")).toContain(
    "to 02:12:32.882; these logs don't show whether it stayed leader",
  );
});

it("a closed connection that is replaced at once ends no leadership", () => {
  const leader = "b5138de9d7c79f5d";
  const follower = "3bd27afc2bad6e94";

  const { leaders } = historyOfLines({
    "e2.log": [
      `raft2026/12/26 05:17:53 INFO: raft.node: ${follower} elected leader ${leader} at term 22`,
      `2026-12-26 05:18:06.492605 E | rafthttp: failed to write ${leader} on stream Message ` +
        "(write tcp 127.0.0.1:22422->127.0.0.1:48710: write: broken pipe)",
      `2026-12-26 05:18:06.537729 I | rafthttp: peer ${leader} became active`,
    ],
    "e3.log": [
      `raft2026/12/26 05:17:53 INFO: ${leader} became leader at term 22`,
      `2026-12-26 05:18:06.500661 I | rafthttp: peer ${follower} became active`,
    ],
  });

  expect(leaders.map(({ term, until }) => [term, until])).toEqual([[22, undefined]]);
});

it("logs that don't say their writers' ids don't tell how many members there are", () => {
  const lines = linesOf("late-vote-counted-a");
  expect(historyOfLines(byFile(lines)).areAllMembersKnown).toBe(true);
  const late = lines.filter(
    ({ text }) => /02:08:3[23]/.test(text) && !text.includes("established"),
  );
  expect(historyOfLines(byFile(late)).areAllMembersKnown).toBe(false);
});

it("after a restore terms start again", () => {
  const history = historyIn("restore-terms-begin-again-a");
  expect(
    history.elections.flatMap(({ term, winner }) => (winner ? `${term}:${winner.name}` : [])),
  ).toEqual(["2:m2", "3:m1", "4:m2", "2:m2", "3:m3"]);
  expect(history.elections[1]?.reason).toBe("m2 handed the lead to m1.");
});

it("a restored member is the one whose log it continues, though no name says so", () => {
  const from = Date.parse("2026-12-26T02:18:02.279Z");
  const late = linesOf("restore-terms-begin-again-a").filter(({ at }) => at >= from);
  const { members, leaders } = historyOfLines(byFile(late));
  expect(members.map(({ name }) => name)).toEqual(["m1", "m2", "m3"]);
  const told = leaders.map(({ term, leader }) => `${term}:${leader.name}`);
  expect(told).toEqual(["3:m1", "4:m2", "2:m2", "3:m3"]);
});

it("a forced cluster leads beside the old one, in the same term", () => {
  expect(leadershipsIn(historyIn("force-new-cluster-two-leaders-a")).slice(1)).toEqual([
    "3:m1",
    "3:m3",
  ]);
});

it("a vote counts only if it came before the win", () => {
  const { votes } = historyIn("late-vote-counted-a").elections.find(
    ({ term, winner }) => term === 3 && winner,
  )!;
  const voters = votes.filter((vote) => vote.granted && vote.for.name === "m3");
  expect(voters.map(({ from }) => from.name).toSorted()).toEqual(["m3", "m4", "m5"]);
});

it("Vault's unseal starts its Raft, and is no restart", () => {
  const { events, elections } = historyIn("vault-init-real");
  expect(
    events.filter(({ type, until }) => type === "restarted" && clock(until) < "02:15"),
  ).toEqual([]);
  expect(elections[1]?.reason).toBe("ash was sealed.");
});

it("a learner is no voter", () => {
  const { counts } = clusterAt(
    historyIn("live-event-dated-in-future"),
    Date.parse("2026-12-26T02:20:43Z"),
  );
  expect([counts.members, counts.voters]).toEqual([4, 3]);
});

it("a new RabbitMQ node that leads a store of its own replaces no leader", () => {
  const history = historyOfLines(sampleLogs("outages/rabbitmq4-metadata-store"));
  const joined = { ...history, leaders: history.leaders.filter(({ isAlone }) => !isAlone) };
  expect(leadershipsIn(joined)).toEqual(["1:mq-0@localhost 02:11:07", "3:mq-1@localhost"]);
  expect(history.leaders).toHaveLength(8);
  expect(history.elections.at(-1)).toMatchObject({ cause: "shutdown", culprit: "mq-0@localhost" });
  const restarts = history.events.filter(({ type }) => type === "restarted");
  expect(restarts.map(({ until }) => clock(until))).toEqual(["02:10:24", "02:12:30"]);
});

it.each([
  ["kafka4-no-quorum", "1:node 1 10:02:00"],
  ["ovsdb-pre-vote", "5:1a2b 10:02:01"],
])("%s: a refused connection or a pre-vote gives the leader up", (name, leadership) => {
  const logs = sampleLogs(`outages/${name}`);
  expect(readLines(logs).unread).toEqual([]);
  expect(leadershipsIn(historyOfLines(logs))).toEqual([leadership]);
});

it("a shutdown ends a leadership, though no line of Raft says so", () => {
  const { leaders } = historyOfLines(sampleLogs("outages/nomad-shut-down"));
  expect(clock(leaders[0]?.until)).toBe("09:55:00");
});

describe("where some logs end", () => {
  it.each([
    ["etcd 3.4's first lines after a crash", "etcd-3.4.23", 1798257618244.4, "m3", "unknown"],
    ["those of etcd 3.5", "force-new-cluster-two-leaders-a", 1798250985948, "m3", "unknown"],
    ["a majority that was down", "nats-2.9.10-five", 1798257678624, "n1 n3 n5", "unknown"],
    ["a learner that may vote by now", "vault-init-real", 1798251318959, "birch cedar", "unknown"],
    ["half of the requests", "faults-etcd-slow-disk", 1797990129284.046, "etcd-b", "unknown"],
    ["a candidate that has just woken up", "pfsd-three-real", 1798250849000, "a b c", "one"],
  ])("%s", (_, name, cut, kept, leadership) => {
    const isKept = (file: string) => kept.split(" ").some((start) => file.startsWith(start));
    const lines = linesOf(name).filter(({ file, at }) => at <= cut && isKept(file));
    const history = historyOfLines(byFile(lines));
    expect(assess(clusterAt(history, historyEnd(history))).leadership).toBe(leadership);
  });
});

it("a leader that has lost its majority is not said to have led as usual", () => {
  expect(textOf(byFile(linesOf("quorum-lost-leader-lives-etcd")))).toMatch(
    /to 02:01:10\.\d+; no majority from 02:01:0\d/,
  );
  // Here all members were shut down together.
  expect(textOf(byFile(linesOf("etcd-3.5.30-cuts")))).toContain("to 04:11:37.203\n");
});

it("a node that won term 1 alone is not the leader whose cluster it then joins", () => {
  const name = "mq-1@localhost";
  const lines = sampleLogs("outages/rabbitmq4-metadata-store")[`${name}.log`]!;
  expect(historyOfLines({ [`${name}.log`]: lines }).leaders.at(-1)?.leader.name).toBe(name);
});
