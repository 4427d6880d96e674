/** Frames go through the inbox, and each row leads back to the text that made it. */
import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { KEPT_LIMIT } from "#viewer/core/event-log/kept-frames.ts";
import { Inbox } from "../../store/inbox.ts";
import { createAppStore } from "../../store/index.ts";
import { eventsText } from "./events.text.ts";
import { indented } from "./json-text.ts";
import { createLatestIndex } from "./latest-index.ts";
import { sentMessage } from "./sent-message.ts";

const text = eventsText.json;
const event = (details: string, more = {}): string =>
  JSON.stringify({ type: "event", data: { source: "a", target: "b", details, ...more } });
const state = (...nodes: readonly object[]): string =>
  JSON.stringify({ type: "state", data: { nodes } });
const A = { uuid: "a", state: "leader", raft: { term: 1 } };
const STATE = state(A, { uuid: "b", state: "follower" });

function watch(first = STATE) {
  const eventLog = createEventLog();
  const inbox = new Inbox({ eventLog, store: createAppStore(), onArrival: () => undefined });
  const name = { type: "live", url: "ws://a" } as const;
  const send = (wire: string, at = 1): void =>
    inbox.onFrame({ at: instant(at), wire }, undefined, true);
  const read = (seq = eventLog.next - 1) =>
    sentMessage({ name, frames: inbox.frames, fullEventLog: eventLog }, seq);
  send(first);
  return { inbox, eventLog, send, read, latest: createLatestIndex(eventLog) };
}

it("gives the state for each change that it made, also a removal", () => {
  const { send, read } = watch();
  for (const seq of [0, 1]) expect(read(seq)).toEqual({ json: STATE, remarks: [text.verbatim] });
  send(state(A));
  expect(read()).toEqual({ json: state(A), remarks: [text.verbatim] });
});

it("finds a message in a batch, among items that were refused", () => {
  const { send, read } = watch();
  const odd = event('],"{\\');
  send(` [7, [${event("nested")}], ${event("one")}, {}, ${odd} ]`);
  expect(read(2).json).toBe(event("one"));
  expect(read(3)).toEqual({ json: odd, remarks: [text.verbatim, text.inBatch(2)] });
});

it("says that a change was inferred", () => {
  const { send, read, latest } = watch(state(A, { uuid: "b", state: "unknown" }));
  const reply = event("heartbeat-reply", {
    source: "b",
    target: "a",
    payload: { term: 1, success: true },
  });

  send(event("heartbeat", { payload: { term: 1 } }));
  send(reply);

  expect(read(latest().changes[0])).toEqual({
    json: reply,
    remarks: [text.inferred, text.verbatim],
  });

  expect(read().remarks).toEqual([text.verbatim]);
});

it("masks secrets, and says so", () => {
  const { send, read } = watch();
  send(event("write", { payload: { password: "hunter2hunter2" } }));
  expect(read().json).not.toContain("hunter2");
  expect(read().remarks).toContain(text.masked);
});

it("forgets old heartbeats, but neither a rare message nor a change", () => {
  const { send, read, latest, eventLog } = watch();
  const heartbeat = event("heartbeat");
  send(event("write"));
  for (let count = 0; count < 20_000; count += 1) send(heartbeat);
  expect([read(0).json, read(2).json, read().json]).toEqual([STATE, event("write"), heartbeat]);
  const beyond = eventLog.next - Math.ceil(KEPT_LIMIT / heartbeat.length);
  expect(read(beyond)).toEqual({ remarks: [text.notKept] });
  expect(latest().events.map(([, seq]) => seq)).toEqual([2, eventLog.next - 1]);
  expect(latest().changes).toEqual([1, 0]);
});

it("keeps no huge frame, and loses nothing to it", () => {
  const { send, read } = watch();
  send(event("write"));
  send(event("write", { id: "x".repeat(KEPT_LIMIT) }));
  expect([read(2).json, read(3).json]).toEqual([event("write"), undefined]);
});

it("forgets what a rewound source has discarded", () => {
  const { inbox, send, read, latest } = watch();
  send(event("old"), 10);
  expect(latest().events).toEqual([[0, 2]]);
  inbox.onCut(instant(5));
  send(STATE, 5);
  send(event("new"), 6);
  expect(read(2).json).toBe(event("new"));
  expect(latest().events).toEqual([[1, 2]]);
});

it("indents without changing a value, and shows invisible characters", () => {
  expect(indented('{"n":18446744073709551615, "n":[],"1":"a, \u202e{"}')).toBe(
    '{\n  "n": 18446744073709551615,\n  "n": [],\n  "1": "a, \\u202e{"\n}',
  );
  expect(indented("[".repeat(10_000) + "]".repeat(10_000)).length).toBeLessThan(500_000);
});
