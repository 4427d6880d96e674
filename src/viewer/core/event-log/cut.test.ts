import { expect, it } from "vitest";
import { instant } from "../base/index.ts";
import { EMPTY_CLUSTER, reduce } from "../cluster/index.ts";
import { EventLogCursor } from "./event-log-cursor.ts";
import { createEventLog } from "./event-log.ts";

it("a cut leaves each edge as it was last used by then", () => {
  const eventLog = createEventLog();
  const send = (at: number, source: string, target: string, outcome?: "dropped"): void => {
    const event = { type: "event", source, target, details: "heartbeat" } as const;
    eventLog.appendEvent(instant(at), { ...event, ...(outcome && { outcome }) });
  };

  send(10, "a", "b");
  send(20, "b", "a");
  send(22, "b", "a", "dropped");
  send(30, "a", "b");
  send(40, "b", "c");
  eventLog.cut(instant(25));
  expect(eventLog.traffic.edges.lastAt).toEqual([10, 20, -Infinity]);
});

it("after a cut, a newer cluster is read anew only if it began with other members", () => {
  const eventLog = createEventLog();
  const starts: string[] = [];

  const cursor = new EventLogCursor(eventLog, {
    onRestart: ({ nodes }) => starts.push([...nodes.keys()].join()),
    onNote: () => {},
  });

  const read = (...uuids: string[]): void => {
    const nodes = uuids.map((uuid) => ({ uuid, commonName: uuid, addr: "", state: "follower" }));
    const cluster = reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0));
    cursor.catchUp({ cluster, until: eventLog.next });
  };

  read("a");
  eventLog.cut(instant(1));
  read("a");
  read("a");
  expect(starts).toEqual(["a", "a"]);
  eventLog.cut(instant(1));
  read();
  read("a", "b");
  expect(starts).toEqual(["a", "a", "", "a,b"]);
});
