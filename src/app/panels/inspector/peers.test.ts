import { expect, test } from "vitest";
import { instant } from "../../../core/base/index.ts";
import { createTimeline } from "../../../core/stream/timeline/index.ts";
import { peersOf } from "./Peers.tsx";

function seen(...pairs: readonly (readonly [string, string])[]) {
  const timeline = createTimeline();
  for (const [source, target] of pairs) {
    timeline.appendEvent(instant(0), { type: "event", source, target, details: "x" });
  }
  return timeline;
}

test("messages are counted in both directions, and the busiest peer is first", () => {
  const timeline = seen(["a", "b"], ["a", "c"], ["c", "a"], ["b", "c"]);
  expect(peersOf(timeline, "a")).toEqual([
    { uuid: "c", sent: 1, received: 1 },
    { uuid: "b", sent: 1, received: 0 },
  ]);
});

test("a message to itself counts once as sent and once as received", () => {
  expect(peersOf(seen(["a", "a"]), "a")).toEqual([{ uuid: "a", sent: 1, received: 1 }]);
});

test("an unknown node has no peers, and does not become known", () => {
  const timeline = seen(["a", "b"]);
  expect(peersOf(timeline, "z")).toEqual([]);
  expect(timeline.uuids.find("z")).toBeUndefined();
});
