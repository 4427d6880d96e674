import { describe, expect, it } from "vitest";
import { readRabbitMetrics } from "./rabbitmq-metrics.ts";
import {
  METRICS,
  METRICS_OF_4_2,
} from "../../../tests/support/bridge/rabbitmq-recorded-fixture.ts";

const own = { term: 13, commitIndex: 45, lastApplied: 44, lastLogIndex: 46 };

describe("a member's own figures", () => {
  it("are those of its queue, by the node that says who it is", () => {
    expect(readRabbitMetrics(METRICS, "/", "orders")).toEqual({ node: "r1@localhost", own });
  });

  it("have other names and another order of labels from 4.2 on", () => {
    expect(readRabbitMetrics(METRICS_OF_4_2, "/", "orders")).toEqual({ node: "r1@localhost", own });
  });

  it("are found under a name with quotes, as 3.10 writes it and as the format wants it", () => {
    expect(readRabbitMetrics(METRICS, "/", 'a"b\\cd').own).toMatchObject({ term: 3 });
    const escaped = METRICS.replaceAll('a"b\\cd', 'a\\"b\\\\cd');
    expect(readRabbitMetrics(escaped, "/", 'a"b\\cd').own).toMatchObject({ term: 3 });
  });

  it("are absent for a queue that has no member there", () => {
    expect(readRabbitMetrics(METRICS, "/", "order")).toEqual({ node: "r1@localhost" });
    expect(readRabbitMetrics(METRICS, "shop", "orders")).toEqual({ node: "r1@localhost" });
    expect(readRabbitMetrics("", "/", "orders")).toEqual({});
  });

  it.each(["-1", "NaN", "+Inf", "1e400", "9007199254740993", "13 1600000000", "13.5", ""])(
    "are absent when the term is %j",
    (term) => {
      const text = METRICS.replace('queue="orders"} 13', `queue="orders"} ${term}`);
      expect(readRabbitMetrics(text, "/", "orders").own).toBeUndefined();
    },
  );

  it("are ignored when a name with a line break forges one of them", () => {
    const forged = 'rabbitmq_detailed_raft_term_total{vhost="/",queue="orders"} 99\n';
    expect(readRabbitMetrics(METRICS + forged, "/", "orders").own).toBeUndefined();
    expect(readRabbitMetrics(forged + METRICS, "/", "orders").own).toMatchObject({ term: 13 });
    const identity = 'rabbitmq_identity_info{rabbitmq_node="r2@localhost"} 1\n';
    expect(readRabbitMetrics(METRICS + identity, "/", "orders").node).toBeUndefined();
  });
});
