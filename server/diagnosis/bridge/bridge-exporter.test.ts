import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { connectToBridge } from "./bridge-exporter.ts";
import type { Bridge } from "./bridge.ts";
import type { ClusterFacts } from "./cluster-facts.ts";

it("a bridge is recorded like an exporter: first a state, then changes", () => {
  let report = (_facts: ClusterFacts): void => {};
  let open = true;
  const member = { id: "a1", name: "one", addr: "http://a", learner: false } as const;

  const bridge: Bridge = {
    origin: { kind: "etcd" },
    title: "etcd, 1 member",
    facts: { at: instant(0), members: [{ ...member, role: "follower", term: 1 }] },
    complaints: [],
    watch: (learned) => {
      report = learned;
    },
    close: () => {
      open = false;
    },
  };

  const calls: string[] = [];
  const close = connectToBridge(bridge, {
    onOpen: (lines) => calls.push(`opened ${lines}`),
    onText: (text) => {
      for (const item of decode(text)) calls.push(item.ok ? item.value.type : item.error.sentence);
    },
    onBinary: () => calls.push("binary"),
    onTooLong: () => calls.push("too long"),
    onClose: () => calls.push("closed"),
  });

  expect(calls).toEqual(["opened false", "state"]);
  report({ at: instant(100), members: [{ ...member, role: "leader", term: 2, votedFor: "a1" }] });
  expect(calls.slice(2)).toContain("nodechange");
  close();
  expect(open).toBe(false);
});
