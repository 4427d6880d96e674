import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { laneOrder } from "./sequence-lines.ts";

/** Thirty nodes, of which n-03 leads; n-20 goes down and comes back. */
function thirty() {
  const eventLog = createEventLog();
  const history = new EventLogHistory(eventLog);
  let cluster = EMPTY_CLUSTER;

  const become = (at: number, uuid: string, state: string): void => {
    const before = cluster.nodes.get(uuid);
    const message = { type: "nodechange", action: "update", node: { uuid, state } } as const;
    cluster = reduce(cluster, message, instant(at));
    const after = cluster.nodes.get(uuid);
    const change = { at: instant(at), ...(before && { before }), ...(after && { after }) };
    eventLog.appendNote(instant(at), { type: "change", change, sentence: "" });
  };
  for (let n = 1; n <= 30; n++) {
    become(0, `n-${String(n).padStart(2, "0")}`, n === 3 ? "leader" : "follower");
  }

  become(5_000, "n-20", "inactive");
  become(6_000, "n-20", "follower");
  history.read({ cluster, until: eventLog.next });
  return history;
}

test("lanes are in order of name where all fit; else those with most changes come first", () => {
  const history = thirty();
  const byName = history.tracks.byName.map(({ uuid }) => uuid);
  const window = { from: instant(4_000), to: instant(10_000) };
  expect(laneOrder(byName, history.tracks, window, 30)).toBe(byName);
  const order = laneOrder(byName, history.tracks, window, 4);
  expect(order.slice(0, 4)).toEqual(["n-01", "n-02", "n-03", "n-20"]);
  expect(order.toSorted()).toEqual(byName);
});
