/** After a sleep the page doubts a connection that brings nothing, and no sound one for long. */
import { describe, expect, it } from "vitest";
import { type ExporterHabits, watchExporter } from "#tests/support/app/watched-exporter.ts";
import { AlarmMonitor } from "#workbench/app/incidents/alarms/alarm-monitor.ts";
import { appStateAt } from "#workbench/app/playback/app-state-at.ts";
import { confirmedTime } from "#workbench/app/store/index.ts";
import { instant } from "#viewer/core/base/index.ts";

const HALF_AN_HOUR = 1_800_000;
const LIVE = { pill: "Live", headline: "a leads", offersReconnect: false };
const IDLE = { ...LIVE, pill: "Connected" };
const IN_DOUBT = {
  pill: "No data",
  headline: "Last known: a led",
  sentence:
    "This device or tab seems to have slept, and nothing has arrived since. The connection may be dead.",
  offersReconnect: true,
};

/** The exporter has listed its nodes, and said nothing for a minute. */
function watchQuiet(habits?: ExporterHabits) {
  const watched = watchExporter(habits);
  watched.environment.pass(60_000);
  return watched;
}

function watchAfterSleep(habits?: ExporterHabits) {
  const watched = watchQuiet(habits);
  watched.environment.sleep(HALF_AN_HOUR);
  watched.environment.pass(5_000);
  return watched;
}

describe("sound inputs cast no doubt:", () => {
  it("an exporter that is quiet for half an hour", () => {
    const { environment, seen } = watchQuiet();
    environment.pass(HALF_AN_HOUR);

    expect(seen()).toMatchObject(IDLE);
  });

  it("a stall of less than 30 s", () => {
    const { environment, seen } = watchQuiet();
    environment.time += 29_000;
    environment.pass(10_000);

    expect(seen()).toMatchObject(IDLE);
  });

  it("a long stall after which a frame is read before any timer fires", () => {
    const { environment, change, seen } = watchQuiet();
    environment.time += HALF_AN_HOUR;
    change("b", "follower");
    environment.pass(10_000);

    expect(seen()).toMatchObject(LIVE);
  });

  it("a clock that NTP sets forward by 20 s, again and again", () => {
    const { environment, seen } = watchQuiet();
    for (let step = 0; step < 3; step += 1) {
      environment.sleep(20_000);
      environment.pass(10_000);
    }

    expect(seen()).toMatchObject(IDLE);
  });

  it("a sleep after which the heartbeats go on", () => {
    const { environment, beat, seen } = watchExporter();
    beat(20);
    environment.sleep(HALF_AN_HOUR);

    for (let second = 0; second < 10; second += 1) {
      beat(1);
      environment.pass(300);
      expect(seen()).toMatchObject(LIVE);
    }
  });

  it("a sleep after which one frame comes, and then nothing", () => {
    const { environment, change, seen } = watchQuiet();
    environment.sleep(HALF_AN_HOUR);
    environment.pass(2_000);
    expect(seen()).toMatchObject(IDLE);

    change("b", "follower");
    environment.pass(60_000);
    expect(seen()).toMatchObject(IDLE);
  });

  it("a stall just after waking, while frames may be waiting", () => {
    const { environment, seen } = watchQuiet();
    environment.sleep(HALF_AN_HOUR);
    environment.pass(500);
    environment.time += 10_000;

    expect(seen()).toMatchObject(IDLE);
  });

  it("a sleep before the connection was opened", () => {
    const { app, environment, greet, seen } = watchAfterSleep();
    app.actions.connect("other.example");
    environment.pass(0);
    greet();
    environment.pass(10_000);

    expect(seen()).toMatchObject(LIVE);
  });

  it("a sleep of a relay's viewer, whose connection is checked anyway", () => {
    const { environment, seen } = watchQuiet();
    environment.socket.reportLink({ connected: true, quietMs: 60_000 });
    environment.sleep(HALF_AN_HOUR);
    environment.pass(10_000);

    expect(seen()).toMatchObject(IDLE);
  });
});

describe("if nothing arrives after a sleep", () => {
  it("the state is last known as of the sleep, in the header and on the timeline", () => {
    const { state, session, seen } = watchAfterSleep();

    expect(seen()).toMatchObject({ ...IN_DOUBT, line: { age: "30 min ago", retry: "Reconnect" } });
    expect(state().isLastKnown).toBe(true);
    expect(confirmedTime(session())).toBe(60_000);
    expect(appStateAt(state(), instant(50_000)).isLastKnown).toBe(false);
  });

  it.each([31_000, HALF_AN_HOUR])("so it is if the page's clock ran on for %i ms", (ms) => {
    const { environment, change, seen } = watchQuiet();
    environment.time += ms;
    environment.pass(2_000);
    expect(seen()).toMatchObject(IDLE);

    environment.pass(3_000);
    expect(seen()).toMatchObject(IN_DOUBT);

    change("b", "follower");
    environment.pass(300);
    expect(seen()).toMatchObject(LIVE);
  });

  it("the page gives the same reason for an exporter with heartbeats", () => {
    const { environment, beat, cards, seen } = watchExporter();
    beat(20);
    environment.sleep(HALF_AN_HOUR);
    environment.pass(5_000);
    expect(seen()).toMatchObject(IN_DOUBT);

    beat(2);
    expect(seen()).toMatchObject(LIVE);
    expect(cards()).toEqual([]);
  });

  it("a second sleep doesn't bring “Live” back", () => {
    const { environment, seen } = watchAfterSleep();
    environment.sleep(HALF_AN_HOUR);

    expect(seen()).toMatchObject({ ...IN_DOUBT, line: { age: "1 h ago" } });
  });

  it("a quiet exporter raises no alarm", () => {
    const { app, environment } = watchAfterSleep();
    const monitor = new AlarmMonitor(app.store);
    monitor.check();
    environment.pass(60_000);
    monitor.check();

    expect(monitor.get().active).toEqual([]);
  });

  it("the page reconnects only when asked", () => {
    const { app, environment, greet, seen } = watchAfterSleep();
    const { socket } = environment;
    environment.show(false);
    environment.show(true);
    environment.pass(600_000);
    expect(environment.alive).toEqual([socket]);
    expect(seen()).toMatchObject(IN_DOUBT);

    app.actions.retry();
    environment.pass(0);
    greet();
    environment.pass(10_000);
    expect(socket.state).toBe("closed");
    expect(seen()).toMatchObject(LIVE);
  });

  it.each([false, true])("the next frame ends that without a card (ts: %s)", (hasTimestamps) => {
    const { environment, change, cards, seen } = watchAfterSleep({ hasTimestamps });
    change("b", "follower");
    environment.pass(300);

    expect(seen()).toMatchObject(LIVE);
    expect(cards()).toEqual([]);
  });

  it("so does a frame that was sent before the machine woke", () => {
    const { environment, seen } = watchAfterSleep({ hasTimestamps: true });
    const data = { source: "id-a", target: "id-b", details: "write" };
    const ts = environment.unixTime() - HALF_AN_HOUR;
    environment.socket.send(JSON.stringify({ type: "event", data, ts }));
    environment.pass(300);

    expect(seen()).toMatchObject(LIVE);
  });
});
