import { expect, it } from "vitest";
import { reportsOf } from "#tests/support/exporter-stream.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { LogTape } from "./log-tape.ts";

it("keeps one part of a snapshot a second, and the last one", () => {
  const tape = new LogTape();
  const nodes = reportsOf("a:leader:1:90 b:follower:1:10");
  for (const after of reduce(EMPTY_CLUSTER, { type: "state", nodes }, START).nodes.values()) {
    tape.onChange({ at: START, after }, undefined);
  }

  const call = { type: "event", source: "a", target: "b", details: "install-snapshot" } as const;
  for (let at = 0; at <= 1_500; at += 100) {
    const payload = { lastIncludedIndex: 90, done: at === 1_500 };
    tape.onEvent({ ...call, payload }, instant(at), undefined);
  }

  const kept = tape.chunks.flatMap(({ facts }) => facts).filter(({ type }) => type === "snapshot");
  expect(kept.map(({ at }) => at)).toEqual([0, 1_000, 1_500]);
});
