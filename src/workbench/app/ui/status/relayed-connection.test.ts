import { STATUS_BY_PRIORITY } from "#workbench/core/history/detect/tracks/index.ts";
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { expect, test } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { Timeline } from "#workbench/core/picture/timeline/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { liveSource } from "#viewer/app/socket/index.ts";
import { describeConnection } from "./connection.ts";
import { LIVE } from "#tests/support/app/fake-session.ts";
import { createAppStore, type Connection } from "../../store/index.ts";
import { Inbox } from "../../store/inbox.ts";

const statusesOf = (history: EventLogHistory, uuid: string) => {
  const { track } = history.tracks.nodes.get(uuid)!;
  return Array.from(
    { length: track.length },
    (_, index) => STATUS_BY_PRIORITY[track.codeOf(index)],
  );
};

const STATE = '{"type":"state","data":{"nodes":[{"uuid":"a","state":"leader"}]}}';
const HEARTBEAT = '{"type":"event","data":{"source":"a","target":"b","details":"heartbeat"}}';

/** A page that has just been opened at a relay, and got its state. */
function openAtRelay() {
  const store = createAppStore();
  const eventLog = createEventLog();
  const inbox = new Inbox({ eventLog, store, onArrival: () => {} });
  const environment = new FakeEnvironment();
  const source = liveSource("ws://relay.example:10100/", environment).open(inbox);
  environment.pass(0);
  const { socket } = environment;
  socket.accept();
  socket.send(STATE);

  const connection = (): Connection => {
    const now = source.now();
    inbox.publish(now);
    return describeConnection({ ...store.getState(), session: { name: LIVE } }, now);
  };

  return { environment, socket, connection, store, eventLog };
}

test("behind a relay, the stream is as old as the exporter's last frame", () => {
  const { environment, socket, connection } = openAtRelay();
  socket.reportLink({ connected: true, quietMs: 40_000, usualPauseMs: 1_000 });

  expect(connection()).toMatchObject({
    state: "silent",
    sentence: "The relay at host:10100 answers, but its exporter has sent nothing for 40 s.",
    canRetry: false,
  });

  // The relay itself is well.
  expect(connection().advice).not.toMatch(/viewer|Reconnecting/);
  environment.pass(2_000);
  expect(connection().sentence).toContain("sent nothing for 42 s.");
  socket.send(HEARTBEAT);
  expect(connection().state).toBe("live");
});

test.each([
  [{ quietMs: 16_000, usualPauseMs: 1_000 }, "silent"],
  [{ quietMs: 3_000, usualPauseMs: 1_000 }, "quiet"],
  [{ quietMs: 40_000, usualPauseMs: 20_000 }, "live"],
  [{ quietMs: 16_000 }, "live"],
])("a late page judges a pause by the relay's pace: %j is %s", (link, state) => {
  const { socket, connection } = openAtRelay();
  socket.reportLink({ connected: true, ...link });
  expect(connection().state).toBe(state);
});

test.each([
  [{ hasEvents: true }, undefined, ["unknown", "leader"], 0],
  [{}, "a", ["leader"], 30_000],
] as const)(
  "a late page keeps a silence as not known if there were events: %j",
  (events, leader, statuses, atRiskMs) => {
    const { environment, socket, connection, store, eventLog } = openAtRelay();
    const link = { connected: true, quietMs: 30_000, usualPauseMs: 1_000, ...events };

    const nodes = ["leader", "follower", "inactive"].map((state, at) => ({
      uuid: "abc"[at],
      state,
    }));

    socket.reportLink(link);
    socket.send(JSON.stringify({ type: "state", data: { nodes } }));
    socket.reportLink(link);
    environment.pass(30_000);
    socket.send(HEARTBEAT);
    expect(connection().state).toBe("live");
    const snapshot = { cluster: store.getState().cluster, until: eventLog.next };
    const timeline = new Timeline(new EventLogHistory(eventLog));
    timeline.catchUp(snapshot, undefined, instant(30_001));
    expect(timeline.leadership.factOf(timeline.leadership.indexAt(15_000))).toBe(leader);
    expect(statusesOf(timeline.history, "a")).toEqual(statuses);
    const lengths = timeline.history.incidents.map(({ begin, end = 30_000 }) => end - begin);
    expect(Math.max(...lengths)).toBe(atRiskMs);
  },
);

test("the page's own pace replaces that of the relay", () => {
  const { environment, socket, connection } = openAtRelay();
  socket.reportLink({ connected: true, quietMs: 0, usualPauseMs: 20_000 });
  for (let sent = 0; sent < 3; sent += 1) {
    environment.pass(1_000);
    socket.send(HEARTBEAT);
  }
  environment.pass(15_000);
  expect(connection().state).toBe("silent");
});

test("behind a relay, an exporter that never sent anything is not live", () => {
  const { environment, socket, connection } = openAtRelay();
  socket.reportLink({ connected: true });
  expect(connection()).toMatchObject({ badge: "waiting", isStale: true });
  environment.pass(31_000);

  expect(connection()).toMatchObject({
    badge: "silent",
    sentence: "The relay at host:10100 answers, but its exporter has sent nothing for 31 s.",
    canRetry: false,
  });

  expect(connection().advice).not.toMatch(/viewer|this the port/);
});

test("a relay without its exporter is no live connection, until the exporter is back", () => {
  const { environment, socket, connection, store } = openAtRelay();
  socket.reportLink({ connected: false, quietMs: 3_000 });
  const lost = { state: "offline", isStale: true };
  expect(connection()).toMatchObject(lost);
  expect(connection().sentence).toMatch(/^The relay at .+ is not connected to its exporter\.$/);

  // What happens to the page's own network does not bring the exporter back.
  environment.connectNetwork(false);
  expect(connection()).toMatchObject(lost);
  socket.reportLink({ connected: true, quietMs: 9_000 });
  expect(connection()).toMatchObject({ badge: "waiting", isStale: true });
  expect([...store.getState().cluster.nodes.values()].every(({ isStale }) => isStale)).toBe(true);
  socket.send(STATE);
  expect(connection()).toMatchObject({ state: "live", isStale: false });
});

test("the relay's own state is no message of an exporter that is back and silent", () => {
  const { environment, socket, connection } = openAtRelay();
  socket.reportLink({ connected: false, quietMs: 0 });
  environment.pass(9_000);
  socket.reportLink({ connected: true, quietMs: 9_000 });
  socket.send(STATE.replace("leader", "unknown"));
  socket.reportLink({ connected: true, quietMs: 9_000 });

  expect(connection()).toMatchObject({
    sentence: "The relay at host:10100 answers, but its exporter has sent nothing for 9 s.",
    isStale: true,
  });
});

test("an outage lasts while the page finds the relay again without its exporter", () => {
  const { environment, socket, connection, eventLog } = openAtRelay();
  socket.close(1_013);
  environment.pass(1_000);
  environment.socket.accept({ connected: false });
  environment.socket.reportLink({ connected: false });
  expect(connection().sentence).toMatch(/is not connected to its exporter/);
  environment.pass(4_000);
  environment.socket.reportLink({ connected: true });
  const notes = Array.from({ length: eventLog.next }, (_, seq) => eventLog.noteAt(seq));
  expect(
    notes.flatMap((note) => (note?.type === "connection" ? `${note.state} at ${note.at}` : [])),
  ).toEqual(["open at 0", "lost at 0", "open at 5000"]);
});
