import { describe, expect, it } from "vitest";
import { diagnosisOf, historyOf, wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import {
  type LogLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";

/** Those that last, and those that have ended. */
function problemsIn(logs: LogLines): readonly string[] {
  const { problems } = diagnosisOf(wholeHistoryOf(readLines(logs)));
  return [true, false].map((lasts) =>
    problems
      .filter(({ until }) => (until === undefined) === lasts)
      .map(({ kind, members }) => [kind, ...members].join(" "))
      .join(", "),
  );
}

describe("the logs of an outage that was repaired", () => {
  it("don't end a leadership because a member that was removed misses the leader", () => {
    const { leaders } = wholeHistoryOf(readLines(sampleLogs("repaired/nomad-not-a-member")));
    expect(leaders.map(({ leader, until }) => [leader.name, until])).toEqual([
      ["nomad-1", undefined],
    ]);
  });

  it("show a healthy cluster, also if none of its first members is left", () => {
    const logs = readLines(sampleLogs("repaired/vault-forced-cluster"));
    expect(terminalTextOf(logs)).toMatch(/^Healthy: vault-3 /);
  });

  it("don't call NATS healthy while a stream's first leader after the outage is untried", () => {
    const logs = sampleLogs("repaired/nats-no-majority");
    // Writes failed for 13 s after the first of these wins.
    const firstWin = { ...logs, "nats-1.log.gz": logs["nats-1.log.gz"]!.slice(0, 88) };
    const tooSoon = /it is too soon to tell if that lasts/i;
    const later = "[25290] 2026/12/27 10:26:00.000000 [INF] Reloaded server configuration";
    const lasted = { ...logs, "nats-1.log.gz": [...logs["nats-1.log.gz"]!, later] };
    expect(terminalTextOf(readLines(firstWin)).replaceAll("\n", " ")).toMatch(tooSoon);
    expect(terminalTextOf(readLines(logs)).replaceAll("\n", " ")).toMatch(tooSoon);
    expect(historyOf(readLines(firstWin), "APP > ORDERS").caveat).toMatch(tooSoon);
    expect(terminalTextOf(readLines(lasted))).toMatch(/^Healthy: /);
    expect(historyOf(readLines(lasted), "APP > ORDERS").caveat).toBeUndefined();
  });

  it("don't bring back a dead leader that a RabbitMQ follower names when asked to vote", () => {
    const { leaders } = historyOf(readLines(sampleLogs("repaired/rabbitmq-leader-killed")));
    expect(leaders.map(({ term }) => term)).toEqual([1, 2, 3, 4]);
  });

  it("don't call a member unreachable that Consul reaches at its fallback address", () => {
    expect(problemsIn(sampleLogs("repaired/consul-churn"))[0]).toBe("churn");
  });

  it("have no crash if the port was taken by the member itself, which still runs", () => {
    const logs = sampleLogs("repaired/nats-crash-at-start");
    const lines = logs["nats-2.log.gz"]!;
    const indexOf = (text: string) => lines.findLastIndex((line) => line.includes(text));
    const failure = indexOf("address already in use");
    const start = lines.findLastIndex((line, at) => at < failure && line.includes("Starting nats"));

    const own = [
      ...lines.slice(0, indexOf("Initiating Shutdown")),
      ...lines.slice(start, failure + 1),
    ];

    expect(problemsIn({ "nats-2.log": own })).toEqual(["", ""]);
  });
});
