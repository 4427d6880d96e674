import { expect, it } from "vitest";
import { startApp } from "#tests/support/app/app-fixture.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { connectionOf, buildStatusLine } from "#workbench/app/ui/status/index.ts";

const STATE = encode({
  type: "state",
  nodes: ["leader", "follower", "follower"].map((state, i) => ({ uuid: `n${i}`, state })),
  origin: { kind: "pfsd", exporters: [] },
});

function connect(hosts: string) {
  const { app, environment, state } = startApp();
  environment.measuresDelay = true;
  app.actions.connect(hosts);
  const stall = (ms: number): void => {
    environment.time += ms;
    environment.pass(0);
  };
  return { environment, state, stall };
}

/** Exporters 0 and 1 have sent heartbeats for 5 s. */
function watch(hasTimestamps = true) {
  const { environment, state, stall } = connect("a, b");
  for (const index of [0, 1]) {
    environment.alive[index]?.accept();
    environment.alive[index]?.send(STATE);
  }

  const sockets = environment.alive;
  const attempts = environment.sockets.length;

  const send = (exporters: readonly number[], lateMs = 0): void => {
    const ts = hasTimestamps && { ts: environment.unixTime() - lateMs };
    const wire = encode({ type: "event", source: "n0", target: "n1", details: "heartbeat", ...ts });
    for (const each of exporters) sockets[each]?.send(wire);
  };

  const run = (ms: number, exporters: readonly number[]): void => {
    for (let gone = 0; gone < ms; gone += 500) {
      send(exporters);
      environment.pass(500);
    }
  };

  const connection = () =>
    connectionOf(state(), requireValue(state().session, "a session").liveTime());

  const seen = (sampled = connection()) => {
    const session = requireValue(state().session, "a session");

    return {
      ...buildStatusLine(state(), session.liveTime(), sampled),
      silences: Array.from({ length: session.eventLog.next }, (_, seq) =>
        session.eventLog.noteAt(seq),
      ).flatMap((note) =>
        note?.type === "connection" && note.silentSince !== undefined ? note.sentence : [],
      ),
      hasMoved: session.exporters?.watched() !== sockets[0]?.url,
      reconnects: environment.sockets.length - attempts,
      gaps: sessionHistory(session).incidents.filter(({ type }) => type === "gap").length,
    };
  };

  run(5_000, [0, 1]);
  return { environment, stall, send, run, connection, seen };
}

const UNDISTURBED = { hasMoved: false, reconnects: 0, gaps: 0, retry: "" };
const BEHIND = { pill: "Behind", sentence: "This page is behind." };

it.each([true, false])("is behind after a stall, and blames nobody (timestamps: %s)", (has) => {
  const { stall, send, run, seen } = watch(has);
  stall(20_000);
  run(1_000, []);
  expect(seen()).toMatchObject({ ...UNDISTURBED, ...BEHIND, isUnconfirmed: true });

  for (const exporter of [1, 0]) {
    for (let late = 21_000; late > 0; late -= 500) send([exporter], late);
    run(500, [1]);
  }

  run(2_000, [0, 1]);
  expect(seen()).toMatchObject({ ...UNDISTURBED, pill: "Live" });
  expect(seen().silences).toEqual(has ? [] : ["This page was behind for 21 s"]);
});

it("is behind while it reads old messages, even if its timers are on time", () => {
  const { environment, send, seen } = watch();
  for (let late = 0; late < 20_000; late += 400) {
    send([0, 1], late);
    environment.pass(500);
  }
  expect(seen()).toMatchObject({ ...UNDISTURBED, pill: "Behind" });
});

it("is behind if only a short stall makes a pause longer than usual", () => {
  const { stall, run, seen } = watch();
  run(1_000, []);
  stall(1_100);
  expect(seen()).toMatchObject(BEHIND);
  run(1_000, []);
  expect(seen().pill).not.toBe("Behind");
});

it("is behind while it has read messages that it doesn't show yet", () => {
  const { environment, send, run, seen } = watch();
  run(1_500, []);
  environment.time += 200;
  send([0, 1]);
  environment.time += 400;
  expect(seen()).toMatchObject(BEHIND);
  environment.pass(0);
  expect(seen().pill).toBe("Live");
});

it("suspects no election if it stalls between reading the connection and the cluster", () => {
  const { stall, connection, seen } = watch();
  const sampled = connection();
  stall(3_000);
  expect(seen(sampled).sentence).toBe(BEHIND.sentence);
});

it("reports a silence that outlasts the stall", () => {
  const { stall, run, seen } = watch();
  stall(20_000);
  run(3_000, []);
  expect(seen().pill).toBe("No data");
  run(1_000, [0, 1]);
  expect(seen().silences).toEqual(["Nothing came for 23 s"]);
});

it("leaves a frozen exporter even if it never stops stalling", () => {
  const { stall, send, seen } = watch();
  for (let second = 0; second < 60; second++) {
    stall(1_000);
    send([1]);
  }
  expect(seen().hasMoved).toBe(true);
});

it("gives the watched exporter time to resume after all were silent", () => {
  const { run, seen } = watch();
  run(4_000, []);
  run(2_000, [1]);
  expect(seen().hasMoved).toBe(false);
  run(2_000, [1]);
  expect(seen().hasMoved).toBe(true);
});

it("does not count a stall towards the timeout of a connection attempt", () => {
  const { environment, stall } = connect("localhost");
  const { socket } = environment;
  stall(30_000);
  environment.pass(9_000);
  expect(socket.state).toBe("connecting");
  environment.pass(1_000);
  expect(socket.state).toBe("closed");
});
