import { expect, it } from "vitest";
import { plainHistory, wholeHistoryOf } from "#diagnosis/core/logs/index.ts";
import { readLines, sampleLogs } from "../support/server/log-samples.ts";

it.each(["etcd-3.5-json", "consul", "rabbitmq", "outages/nats-two-replicas"])(
  "the history of %s loses nothing on its way from the worker to the page",
  (name) => {
    const history = wholeHistoryOf(readLines(sampleLogs(name)));
    const sent = plainHistory(history);
    expect(sent.facts.length).toBeGreaterThan(0);
    expect(structuredClone(sent)).toStrictEqual(sent);
  },
);
