import { describe, expect, it } from "vitest";
import {
  reportOfLogs,
  answerJson,
  answerMarkdown,
  answerOf,
} from "#diagnosis/core/answer/index.ts";
import { safeStep } from "#workbench/core/problems/index.ts";
import { tallyAt, wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import {
  type LogLines,
  changeLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";

/** See tests/fixtures/logs/README.md. What `nats-server` itself said at these times is in the tests. */
const TWO_REPLICAS = sampleLogs("outages/nats-two-replicas");
const HEALTHY = "11:03:19";
const ONE_DOWN = "11:04:10";
const BACK = "11:04:37";

function until(time: string, logs: LogLines = TWO_REPLICAS): LogLines {
  return changeLines(logs, (line) => ((/\d\d:\d\d:\d\d/.exec(line)?.[0] ?? "") < time ? line : []));
}

function followedBy(logs: LogLines, more: LogLines): LogLines {
  return Object.fromEntries(
    Object.entries(logs).map(([file, own]) => [file, [...own, ...(more[file] ?? [])]]),
  );
}

function answerFor(lines: LogLines) {
  const logs = readLines(lines);
  return answerOf(reportOfLogs(wholeHistoryOf(logs), logs));
}

const textOf = (lines: LogLines): string => terminalTextOf(readLines(lines));
const sentencesOf = (lines: LogLines): string[] =>
  answerFor(lines).problems.map(({ sentence }) => sentence);

/** Each group's leader at the end, or its state. */
function leadersOf(lines: LogLines): Record<string, string> {
  const { allGroups } = wholeHistoryOf(readLines(lines));
  const { led, none = [], unknown = [] } = allGroups ? tallyAt(allGroups, Infinity) : {};
  const all = [...(led?.values() ?? []), none, unknown].flat();
  return Object.fromEntries(
    all.map(({ group, leader, state }) => [group.replace("$G > ", ""), leader ?? state]),
  );
}

describe("sixty streams of which one server led twenty", () => {
  const logs = sampleLogs("outages/nats-sixty-streams");

  it("are one problem, one table and one episode", () => {
    const { status, problems } = answerFor(logs);
    expect(status).toMatchObject({ state: "healthy", leaders: ["ash", "birch"] });
    expect(problems).toMatchObject([{ kind: "unreachable", members: ["cedar"] }]);
    expect(problems[0]?.sentence).toMatch(/All 20 streams it led had a new leader within 9 s\.$/);
    const text = textOf(logs);
    expect(text).toMatch(/^Healthy: all 60 streams have a leader\./);

    expect(text).toContain(
      [
        "Streams led:                before  after  last sign of life",
        "  ash    metadata follower      20     33  02:18:14",
        "  birch  metadata leader        20     27  02:18:14",
        "  cedar  metadata follower      20      0  02:18:14",
      ].join("\n"),
    );

    expect(text).toContain("20 of 60 streams elected a new leader, until 02:18:03: ash took 13");
  });

  it("have no known leader until they have elected one", () => {
    expect(answerFor(until("02:17:58", logs)).status).toMatchObject({
      state: "degraded",
      sentence: "20 of 60 streams have no known leader. The other 40 have one.",
    });
  });
});

describe("streams with two replicas, when a server is killed", () => {
  it("have no problem before", () => {
    expect(answerFor(until(HEALTHY))).toMatchObject({ status: { state: "healthy" }, problems: [] });
  });

  it("lose their majority, also where their leader lives", () => {
    expect(leadersOf(until(ONE_DOWN))).toMatchObject({
      ORDERS0: "n1",
      ORDERS1: "n2",
      ORDERS5: "n1",
      ...Object.fromEntries([0, 1, 2, 3, 4, 5].map((each) => [`AUDIT${each}`, "none"])),
      ONE0: "n1",
    });

    const { status, problems } = answerFor(until(ONE_DOWN));
    expect(status.state).toBe("no-leader");
    expect(status.sentence).toMatch(
      /^6 of 24 streams and consumers have had no leader since 11:03/,
    );

    expect(problems).toMatchObject([
      { kind: "unreachable", members: ["n3"] },
      { kind: "no-majority", count: 6, evidence: [{ file: "n1.log.gz", line: 73 }, {}] },
    ]);

    expect(problems[0]?.sentence).toContain("it led, 3 had a new leader within 8 s.");
    expect(problems[1]?.sentence).toContain('no majority without n3: "$G > AUDIT3", ');
    const { next = { check: "" } } = problems[1] ?? {};
    expect(next.command).toContain("/jsz?streams=true&config=true'");
    expect(next.check).toContain("If n3 is gone for good");
    expect(safeStep(next)).toEqual(next);
  });

  it("have a leader when it is back, but for a stream that was deleted", () => {
    const leaders = leadersOf(until(BACK));
    expect(leaders).toMatchObject({ AUDIT0: "n2", AUDIT3: "n1", AUDIT5: "n3", GONE0: "unknown" });
    const { status, problems, unexplained, notes } = answerFor(until(BACK));
    expect(status.state).toBe("unknown");
    expect(problems.map((each) => each.until !== undefined)).toEqual([true, true]);
    expect(unexplained).toBeUndefined();
    expect(notes.join(" ")).toContain("may have been deleted");
  });

  it("share one problem with the metadata group when two servers are", () => {
    const { status, problems } = answerFor(TWO_REPLICAS);
    expect(status.sentence).toMatch(/^17 of 24 .* The metadata group has no leader\.$/);
    const ongoing = problems.filter((each) => each.until === undefined);
    expect(ongoing.map(({ kind }) => kind)).toEqual(["unreachable", "unreachable", "no-majority"]);
    expect(ongoing[2]?.sentence).toMatch(/^The metadata group and 17 .* without n2 and n3: /);
  });

  it("may have a leader on the servers whose logs are missing", () => {
    const own = until(ONE_DOWN)["n1.log.gz"] ?? [];
    const { status, problems } = answerFor({ "n1.log": own.slice(-40) });
    expect(status.state).toBe("unknown");
    expect(problems.at(-1)?.sentence).toMatch(/^n1 reports no quorum for 5 streams: .* may have/);
  });

  it("are counted in the report and in JSON", () => {
    const answer = answerFor(until(ONE_DOWN));
    const report = [...answerMarkdown(answer, "a test")].join("\n");
    expect(report).toContain("| `n3` | probably down | 7 | 0 |");
    expect(report).toContain("| no leader |  | 0 | 6 |");
    const json = JSON.stringify(answerJson(answer));
    expect(json).toContain('{"name":"n3","leads":0,"ledBefore":7}');
    expect(json).toContain('{"name":"$G > AUDIT3","state":"no-leader","since":"2026-12-26T11:03:');
  });
});

describe("a rolling restart, and then a server that freezes", () => {
  const logs = sampleLogs("outages/nats-frozen");

  it("are no problem, and then one whose connections never close", () => {
    const rolled = answerFor(until("11:32:30", logs));
    expect(rolled).toMatchObject({ status: { state: "healthy" }, problems: [] });
    expect(answerFor(until("11:33:05", logs)).problems).toMatchObject([
      { kind: "unreachable", members: ["n2"], confidence: "probable" },
      { kind: "no-majority", count: 5 },
    ]);
    expect(answerFor(logs).status.state).toBe("healthy");
  });
});

describe("NATS", () => {
  const line = (time: string, text: string): string =>
    `[1] 2026/12/26 ${time}.000000 [WRN] ${text}`;
  const withLines = (more: LogLines): LogLines => followedBy(until(HEALTHY), more);
  const stalled = (name: string): string =>
    line("11:04:00", `JetStream cluster stream '${name}' has NO quorum, stalled`);

  it("keeps a leader whose log goes on, whatever a follower says", () => {
    const logs = withLines({
      "n1.log.gz": [stalled("$G > ORDERS1")],
      "n2.log.gz": [line("11:04:30", "Slow Consumer Detected")],
    });
    expect(leadersOf(logs)["ORDERS1"]).toBe("n2");
  });

  it("does not accuse a server whose streams were moved on request", () => {
    const moves = ["ORDERS1", "ORDERS2", "ORDERS3", "ORDERS7"].map((name) =>
      line("11:04:00", `JetStream cluster new stream leader for '$G > ${name}'`),
    );
    expect(sentencesOf(withLines({ "n1.log.gz": moves }))).toEqual([]);
  });

  it("puts no hostile name into an option to copy", () => {
    const text = textOf(withLines({ "n1.log.gz": [stalled("a > `reboot`;")] }));
    expect(text).toContain("add --group NAME.");
  });

  it("does not count a stream again by the id in its debug lines", () => {
    const debug = line("11:03:18", "RAFT [fjFyEjc1 - S-R3F-IcgE1bel] Switching to leader");
    expect(Object.keys(leadersOf(withLines({ "n1.log.gz": [debug] })))).toHaveLength(24);
  });
});

describe("RabbitMQ", () => {
  const single = sampleLogs("faults/rabbitmq-shut-down");
  const logs = changeLines(single, (line) =>
    line.includes("orders") ? [line, line.replaceAll("orders", "mails")] : line,
  );

  it("gives the usual answer for one queue", () => {
    expect(answerFor(single).groups).toBeUndefined();
  });

  it("tells of a node that was shut down once for all its queues", () => {
    const { status, problems } = answerFor(until("01:52:15", logs));
    expect(status.sentence).toBe("Both queues have a leader, but r3@localhost was shut down.");
    expect(problems).toHaveLength(1);
    expect(problems[0]?.sentence).toContain("Both queues it led had a new leader within 6 s.");
  });

  it("does not trust the leaders on the last of three nodes", () => {
    const line = (time: string, text: string): string =>
      `2026-12-23 ${time}.000000+00:00 [info] <0.61.0> ${text}`;

    const more: LogLines = {
      "r1@localhost.log": [line("01:52:30", "SIGTERM received - shutting down")],
      "r2@localhost.log": [line("01:53:31", "closing AMQP connection")],
    };

    const { status, problems } = answerFor(followedBy(until("01:52:15", logs), more));
    expect(problems.map(({ title }) => title)).toContain("Probably no majority");

    expect(status).toMatchObject({
      state: "no-leader",
      sentence:
        "Both queues have probably lost their majority. Nothing can be written without a majority.",
    });
  });

  it("knows a leader from its followers", () => {
    const { "r2@localhost.log": _, ...rest } = logs;
    expect(Object.values(leadersOf(rest))).toEqual(["r2@localhost", "r2@localhost"]);
  });
});

describe("TiKV, which logs no lost connections", () => {
  const REGIONS = [1, 2, 3, 4];
  const lines = (store: number, second: number, words: string, regions = REGIONS): string[] =>
    regions.map(
      (region) =>
        `[2026/01/05 10:00:${second}.000 +00:00] [INFO] [raft.rs:1] ["became ${words}"] ` +
        `[raft_id=${10 * region + store}] [region_id=${region}]`,
    );

  const logs = {
    "a.log": lines(1, 10, "leader at term 1"),
    "b.log": [
      ...lines(2, 10, "follower at term 1"),
      ...lines(2, 30, "leader at term 2", [1, 2, 3]),
    ],
    "c.log": [
      ...lines(3, 10, "follower at term 1"),
      ...[31, 41, 51].flatMap((second) => lines(3, second, "pre-candidate at term 1", [4])),
    ],
  };

  it("finds a store that loses its regions without a word, and a region that elects nobody", () => {
    expect(sentencesOf(logs)).toEqual([
      expect.stringMatching(/^a probably stopped .* Of the 4 regions it led, 3 had a new leader/),
      '"region 4" has no majority without a.',
    ]);
  });

  it("does not accuse a store that steps down", () => {
    const own = [...logs["a.log"], ...lines(1, 30, "follower at term 2", [1, 2, 3])];
    expect(sentencesOf({ ...logs, "a.log": own, "c.log": logs["c.log"].slice(0, 4) })).toEqual([]);
  });
});

it("a deposed leader that wakes up speaks only of its own reign, unless it goes on", () => {
  const line = (time: string, text: string): string => `[7] 2026/01/05 10:${time}.000000 ${text}`;
  const won = (time: string, name: string) =>
    line(time, `[INF] JetStream cluster new stream leader for '$G > ${name}'`);
  const stalled = (time: string) =>
    line(time, "[WRN] JetStream cluster stream '$G > A' has NO quorum, stalled");

  const logs = {
    "n1.log": [won("00:00", "A"), stalled("02:00")],
    "n2.log": [won("01:00", "A")],
    "n3.log": [won("00:00", "B")],
  };

  expect(leadersOf(logs)).toEqual({ A: "n2", B: "n3" });
  expect(leadersOf(followedBy(logs, { "n1.log": [stalled("02:20")] }))["A"]).not.toBe("n2");
});
