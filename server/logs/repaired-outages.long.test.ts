import { describe, expect, it } from "vitest";
import { diagnosisOf, historyOf, wholeHistoryOf } from "../../src/core/logs/index.ts";
import {
  type LogLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../../testing/server/log-samples.ts";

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

function firstLines(logs: LogLines, counts: readonly number[]): LogLines {
  return Object.fromEntries(
    Object.entries(logs).map(([name, lines], index) => [name, lines.slice(0, counts[index])]),
  );
}

describe("the logs of an outage that was repaired", () => {
  // How many lines each log had during the outage; what lasted then; what has ended afterwards.
  it.each([
    ["etcd-crash", [86, 2012, 71], "crash etcd-2", "crash etcd-2"],
    ["etcd-crash-at-start", [119, 89, 71], "crash etcd-1", "crash etcd-1"],
    ["etcd-not-joined", [83, 97, 84, 0], "not-joined e046f6592c054684", "not-joined etcd-4"],
    ["etcd-other-cluster", [634, 1211, 568], "other-cluster etcd-2", "other-cluster etcd-2"],
    [
      "etcd-split-brain",
      [94, 173, 76],
      "split-brain etcd-1 etcd-2, unreachable etcd-2",
      "forced-cluster etcd-2, unreachable etcd-2",
    ],
    [
      "etcd-split-brain-alone",
      [399, 715, 341],
      "other-cluster etcd-2, split-brain etcd-1 etcd-2",
      "other-cluster etcd-2, split-brain etcd-1 etcd-2",
    ],
    ["etcd-behind", [224, 4133, 236], "behind etcd-1", "unreachable etcd-1, behind etcd-1"],
    ["etcd-corrupt-alarm", [232, 141, 162], "corrupt", "corrupt"],
    ["nats-other-cluster", [171, 347, 173], "other-cluster nats-2", "other-cluster nats-2"],
    ["nats-quota", [44, 48, 43], "quota nats-2", "quota nats-2"],
    ["nats-crash-at-start", [65, 59, 63], "crash nats-2", "crash nats-2"],
    ["vault-sealed", [169, 115, 93], "sealed vault-2", "sealed vault-2"],
    ["vault-not-joined", [153, 107, 115, 47], "not-joined vault-4", "not-joined vault-4"],
    ["vault-removed", [142, 128, 101], "removed vault-2", "removed vault-2"],
    ["nomad-unreachable-frozen", [48, 39, 64], "unreachable nomad-1", "unreachable nomad-1"],
    ["nomad-certificate", [98, 103, 39], "certificate nomad-2", "certificate nomad-2"],
    ["nomad-not-a-member", [53, 47, 34], "removed nomad-2", "removed nomad-2"],
    ["nomad-certificate-reset", [98, 103, 36], "certificate nomad-2", "certificate nomad-2"],
    ["nomad-unreachable-leader", [47, 97, 50], "unreachable nomad-1", "unreachable nomad-1"],
    [
      "vault-forced-cluster",
      [139, 117, 156],
      "unreachable vault-1, unreachable vault-2, no-majority",
      "unreachable vault-1, unreachable vault-2, no-majority, forced-cluster vault-3",
    ],
  ])("%s", (name, counts, during, after) => {
    const logs = sampleLogs(`repaired/${name}`);
    expect(problemsIn(firstLines(logs, counts))[0]).toBe(during);
    expect(problemsIn(logs)).toEqual(["", after]);
  });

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
