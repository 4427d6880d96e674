import { expect, it } from "vitest";
import { toldWin } from "#tests/support/core/wins.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { createAppStore } from "./index.ts";
import { Inbox } from "./inbox.ts";

function opened() {
  const eventLog = createEventLog();
  const store = createAppStore();
  const inbox = new Inbox({ eventLog, store, onArrival: () => undefined });

  return {
    eventLog,
    store,
    inbox,
    say: (at: number, message: Message): void =>
      inbox.onFrame({ at: instant(at), wire: encode(message) }),
    notes: (): readonly string[] =>
      Array.from({ length: eventLog.next }, (_, seq) => eventLog.noteAt(seq)?.sentence ?? "event"),
  };
}

function state(...uuids: readonly string[]): Message {
  const nodes = uuids.map((uuid) => ({ uuid, commonName: uuid, state: "follower" }));
  return { type: "state", nodes };
}

function leads(uuid: string): Message {
  return { type: "nodechange", action: "update", node: { uuid, state: "leader" } };
}

const BEAT: Message = { type: "event", source: "a", target: "b", details: "heartbeat" };

it("a cut rebuilds the cluster from the next state, without events", () => {
  const { inbox, say, store, notes, eventLog } = opened();
  say(0, state("a", "b"));
  say(10, leads("a"));
  const before = notes();
  say(20, BEAT);
  say(30, leads("b"));
  inbox.publish(instant(40));
  inbox.onCut(instant(15));
  say(15, state("a", "c"));
  inbox.publish(instant(50));
  const { nodes } = store.getState().cluster;
  expect([...nodes.keys()]).toEqual(["a", "c"]);
  expect(nodes.get("a")?.role).toBe("follower");
  expect(notes()).toEqual(before);
  expect(eventLog.traffic.byKind).toEqual([0]);
  say(20, leads("c"));
  expect(notes().at(-1)).toBe(toldWin("c", { shownBy: "change" }));
});

it("a paused source needs no further update for its rate", () => {
  const { inbox, say } = opened();
  say(0, state("a", "b"));
  for (let n = 0; n < 500; n++) say(n, BEAT);
  inbox.publish(instant(600), 600);
  expect(inbox.publish(instant(600), 900)).toBeLessThan(1_000);
  expect(inbox.publish(instant(600), 1_200, true)).toBe(Infinity);
});
