/** A test prints its servers' lines later, behind a time of its own. */
import { describe, expect, it } from "vitest";
import { unwrap } from "#diagnosis/core/logs/index.ts";
import {
  type LogLines,
  changeLines,
  historyOfLines,
  sampleLogs,
} from "../support/server/log-samples.ts";

const leadersOf = (logs: LogLines) =>
  historyOfLines(logs).leaders.map(({ leader, term, from }) => [leader.name, term, from]);

describe.each(["etcd-3.5-json", "etcd-3.3-capnslog", "consul", "nats"])("%s", (folder) => {
  const logs = sampleLogs(folder);

  it.each([
    "    logger.go:42: 10:05:00 | upgrade/NAME | ",
    "    cluster_test.go:88: 2026-01-05T10:05:00.000Z: NAME: ",
    "2026/01/05 10:05:00 cluster_test.go:88: [NAME] ",
    "    logger.go:146: 2026-01-05T10:05:00.000Z\tINFO\tNAME stderr: ",
    "2026-01-05T10:05:00.000Z [INFO]  TestUpgrade.NAME: ",
    "I0105 10:05:00.000000   12 runner.go:130] NAME ! ",
  ])("keeps its own times behind %s", (prefix) => {
    const quoted = changeLines(
      logs,
      (line, file) => prefix.replace("NAME", file.slice(0, -4)) + line,
    );
    expect(leadersOf(quoted)).toEqual(leadersOf(logs));
    expect(leadersOf({ "test.log": Object.values(quoted).flat() })).toEqual(leadersOf(logs));
  });
});

it.each([
  "agent: deadline: 2026-01-05T10:00:00Z is in the past",
  "agent: check failed: 2026-01-05T10:00:00Z [ERROR] no route to host",
  'agent: check: output="2026-01-05T10:00:00Z [ERROR] no route to host"',
])("a server's own message stays whole: %s", (message) => {
  expect(unwrap(`2026-01-05T10:05:00Z [WARN]  ${message}`, 2026)).toMatchObject({
    message,
    time: { at: Date.UTC(2026, 0, 5, 10, 5) },
  });
});
