import { expect, it } from "vitest";
import { createPictureFixture } from "#tests/support/core/picture-fixture.ts";
import { instant } from "../../base/index.ts";
import { RecentTraffic } from "./recent-traffic.ts";
import { decideEdgeLooks } from "./traffic-arrows.ts";

/** Running nodes that have never changed their roles. */
function cluster(capacity?: number) {
  const { eventLog, send } = createPictureFixture(["a", "b", "c"], capacity);
  const traffic = new RecentTraffic(eventLog);
  const nothingHidden = new Set<string>();

  const looksAt = (at: number, isVisible = true) => {
    traffic.update(instant(at), nothingHidden, "all");
    return decideEdgeLooks(traffic, instant(at), {
      isVisible: () => isVisible,
      downSince: () => -Infinity,
      changedAt: () => -Infinity,
      waitMs: () => 0,
      flightMs: () => 600,
      isLossOver: () => false,
    }).looks;
  };

  return { send, looksAt };
}

it("draws at most 225 arrows", () => {
  const { send, looksAt } = cluster();
  for (let n = 0; n < 230; n++) send(0, "a", `n${n}`);
  expect(looksAt(10)).toHaveLength(225);
});

it("highlights no rare event on an edge that is not visible", () => {
  const { send, looksAt } = cluster();
  send(0, "a", "b", { details: "write" });
  expect(looksAt(10)).toMatchObject([{ events: [{ kind: "write" }] }]);
  expect(looksAt(10, false)).toEqual([]);
});

it("keeps an arrow whose message has left the event log, but without label or highlight", () => {
  const { send, looksAt } = cluster(1_024);
  send(0, "a", "b", { details: "write", sentDetails: "write 7" });
  expect(looksAt(0)).toMatchObject([{ label: "write 7", events: [{ kind: "write" }] }]);

  for (let at = 1; at <= 1_100; at++) {
    send(at, "b", "c");
    looksAt(at);
  }

  expect(looksAt(1_100)[0]).toMatchObject({ kind: "write", label: undefined, events: [] });
});
