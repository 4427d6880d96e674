import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { EMPTY_CLUSTER, reduce } from "#viewer/core/cluster/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { type NodeOrder, nodeCountText, nextOrder, sortedLines } from "./node-order.ts";
import { rowsMatching, nodeRates, nodeRows, nodesByName } from "./node-rows.ts";

const cluster = reduce(
  EMPTY_CLUSTER,
  {
    type: "state",
    nodes: [
      { uuid: "a", commonName: "node-10", addr: "h:3", state: "follower" },
      { uuid: "b", commonName: "node-2", addr: "h:20", state: "leader" },
      { uuid: "c", commonName: "node-1", addr: "h:1", state: "inactive" },
    ],
  },
  instant(0),
);

/** The names in the table, and the titles of its groups. */
function names(order?: NodeOrder, eventLog = createEventLog()): string[] {
  const rows = nodeRows(cluster, nodesByName(cluster), eventLog);
  return sortedLines(rows, order).map((line) => ("node" in line ? line.name : line.title));
}

test("who is down comes first, then the leader, then the others by name", () => {
  expect(names()).toEqual(["Inactive (1)", "node-1", "Voters (2)", "node-2", "node-10"]);
});

test("a node that only events name is not listed or counted with the voters", () => {
  const event = { type: "event", source: "b", target: "x", details: "heartbeat" } as const;
  const named = reduce(cluster, event, instant(1));
  const rows = nodeRows(named, nodesByName(named), undefined);
  expect(
    sortedLines(rows, undefined).map((line) => ("node" in line ? line.node.uuid : line.title)),
  ).toEqual(["Inactive (1)", "c", "Voters (2)", "b", "a", "Not described (1)", "x"]);
  expect(nodeCountText(rows)).toBe("3 nodes, and 1 not described");
});

test("a search finds names, addresses and uuids", () => {
  const rows = nodeRows(cluster, nodesByName(cluster), undefined);
  const found = (text: string) => rowsMatching(rows, text).map((row) => row.name);
  expect([found(" NODE-1 "), found("h:20"), found(""), found("z")]).toEqual([
    ["node-1", "node-10"],
    ["node-2"],
    ["node-1", "node-2", "node-10"],
    [],
  ]);
});

test("rates are those of the last five seconds", () => {
  const eventLog = createEventLog();
  const event = { type: "event", source: "b", target: "a", details: "x" } as const;
  for (let at = 0; at < 20_000; at += 100) eventLog.appendEvent(instant(at), event);
  const { sent, received } = nodeRates(eventLog, instant(19_999));
  const numberOf = (uuid: string): number => eventLog.uuids.find(uuid) ?? -1;
  expect([sent[numberOf("b")], received[numberOf("a")]]).toEqual([
    expect.closeTo(10, 0),
    expect.closeTo(10, 0),
  ]);
});

test("names and addresses sort by number: node-2 before node-10", () => {
  expect(names({ column: "name", descending: false })).toEqual(["node-1", "node-2", "node-10"]);
  expect(names({ column: "address", descending: false })).toEqual(["node-1", "node-10", "node-2"]);
});

test("roles sort as in the legend: the leader first, inactive nodes after followers", () => {
  expect(names({ column: "role", descending: false })).toEqual(["node-2", "node-10", "node-1"]);
});

test("messages are counted by node, and rows with the same count sort by name", () => {
  const eventLog = createEventLog();
  const event = { type: "event", source: "b", target: "a", details: "x" } as const;
  eventLog.appendEvent(instant(0), event);
  expect(names({ column: "sent", descending: true }, eventLog)[0]).toBe("node-2");

  expect(names({ column: "received", descending: true }, eventLog)).toEqual([
    "node-10",
    // Descending order keeps names ascending among equals.
    "node-1",
    "node-2",
  ]);
});

test("reading a node's traffic does not add it to the timeline", () => {
  const eventLog = createEventLog();
  nodeRows(cluster, nodesByName(cluster), eventLog);
  expect(eventLog.uuids.size).toBe(0);
});

test("a second click on a column reverses it, a third one brings the groups back", () => {
  const bySent = nextOrder(undefined, "sent");
  expect(bySent).toEqual({ column: "sent", descending: true });
  const reversed = nextOrder(bySent, "sent");
  expect(reversed).toEqual({ column: "sent", descending: false });
  expect(nextOrder(reversed, "sent")).toBeUndefined();
  expect(nextOrder(bySent, "role")).toEqual({ column: "role", descending: false });
});
