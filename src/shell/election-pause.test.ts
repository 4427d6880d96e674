/** While its cluster has no leader, a plain exporter has nothing to send. The connection is fine. */
import { describe, expect, it } from "vitest";
import { watchExporter } from "#tests/support/app/watched-exporter.ts";
import { AlarmMonitor } from "#workbench/app/incidents/alarms/alarm-monitor.ts";

const WAITING = { pill: "Waiting", offersReconnect: false };
const NO_DATA = { pill: "No data", offersReconnect: true };

function watchCalm(states?: readonly string[]) {
  const watched = watchExporter({ ...(states && { states }) });
  watched.beat(20);
  return watched;
}

describe("after the leader's death was reported", () => {
  it.each(["inactive", "leader|inactive"])("as “%s”, the page waits for an election", (words) => {
    const { environment, state, change, seen } = watchCalm();
    change("a", words);
    environment.pass(7_000);

    expect(seen()).toMatchObject({
      ...WAITING,
      sentence: "a went down. No leader has been reported for 7 s. Timeouts may still be running.",
    });
    expect(seen().headline).toMatch(/^Last known: no leader/);
    expect(state()).toMatchObject({ isLastKnown: true, greyed: false });
  });

  it("a round of voting without a winner doesn't restart the count", () => {
    const { environment, change, seen } = watchCalm();
    change("a", "inactive");
    environment.pass(2_000);
    change("b", "candidate");
    environment.pass(6_000);

    expect(seen()).toMatchObject(WAITING);
    expect(seen().sentence).toContain("No leader has been reported for 8 s.");
  });

  it("the page doubts the exporter once it counts as silent", () => {
    const { environment, change, seen } = watchCalm();
    change("a", "inactive");
    environment.pass(14_900);
    expect(seen()).toMatchObject(WAITING);

    environment.pass(100);
    expect(seen()).toMatchObject(NO_DATA);
    expect(seen().sentence).toMatch(/^Nothing has arrived for 15 s\./);
  });

  it("a lost connection is told at once", () => {
    const { environment, change, seen } = watchCalm();
    change("a", "inactive");
    environment.pass(4_000);
    environment.socket.close();
    environment.pass(300);

    expect(seen().pill).not.toBe("Waiting");
    expect(seen().sentence).not.toContain("Timeouts");
  });

  it("a relay's viewer waits too", () => {
    const { environment, change, seen } = watchExporter();
    environment.socket.reportLink({ connected: true, quietMs: 0, usualPauseMs: 1_000 });
    change("a", "inactive");
    environment.pass(5_000);

    expect(seen()).toMatchObject(WAITING);
  });
});

it("waits after the leader has stepped down", () => {
  const { environment, change, seen } = watchCalm();
  change("a", "follower");
  environment.pass(4_000);

  expect(seen()).toMatchObject(WAITING);
  expect(seen().sentence).toContain("No leader has been reported for 4 s.");
});

describe("when only the heartbeats have stopped", () => {
  it("the page says so, and offers to reconnect only from the second limit on", () => {
    const { environment, state, seen } = watchCalm(["leader", "current|follower", "follower"]);
    environment.pass(4_000);
    expect(seen()).toMatchObject({
      ...WAITING,
      headline: "Last known: a led",
      sentence: "No heartbeat from a has been reported for 4 s. It may be down or frozen.",
    });
    expect(state()).toMatchObject({ isLastKnown: true, greyed: false });

    environment.pass(11_000);
    expect(seen()).toMatchObject(NO_DATA);
    expect(seen().sentence).toMatch(/^No heartbeat from a has been reported for 15 s\./);
  });

  it("a lost majority stays the news, and its alarm stays", () => {
    const { app, environment, change, seen } = watchCalm();
    const monitor = new AlarmMonitor(app.store);
    for (const name of "bc") change(name, "inactive");
    environment.pass(4_000);
    monitor.check();

    expect(seen()).toMatchObject({ ...WAITING, line: { isAlarm: true } });
    expect(seen().sentence).toMatch(/^No majority\. Nothing can be committed\./);
    expect(monitor.get().active.map(({ type, isUnconfirmed }) => [type, isUnconfirmed])).toEqual([
      ["quorum-lost", undefined],
    ]);

    environment.pass(11_000);
    expect(seen()).toMatchObject(NO_DATA);
    expect(seen().sentence).toMatch(/^No majority\./);
  });

  it("a stream with keep-alives has stopped as a whole", () => {
    const { environment, send, seen } = watchCalm();
    send("nodechange", { action: "update", node: { uuid: "id-a" } });
    environment.pass(3_000);

    expect(seen()).toMatchObject(NO_DATA);
    expect(seen().sentence).toMatch(/^Nothing has arrived for 3 s\./);
  });
});

describe("the cluster doesn't explain the silence", () => {
  it("if the exporter runs in the leader", () => {
    const { environment, seen } = watchCalm(["current|leader", "follower", "follower"]);
    environment.pass(3_000);

    expect(seen()).toMatchObject(NO_DATA);
  });

  it("while a node of unknown role may lead", () => {
    const { environment, change, seen } = watchCalm(["leader", "follower", "unknown"]);
    change("a", "inactive");
    environment.pass(3_000);

    expect(seen()).toMatchObject(NO_DATA);
  });

  it("if all nodes are down", () => {
    const { environment, change, seen } = watchCalm();
    for (const name of "abc") change(name, "inactive");
    environment.pass(3_000);

    expect(seen()).toMatchObject(NO_DATA);
  });

  it("if the exporter has sent a keep-alive", () => {
    const { environment, send, change, seen } = watchCalm();
    send("nodechange", { action: "update", node: { uuid: "id-a" } });
    change("a", "inactive");
    environment.pass(3_000);

    expect(seen()).toMatchObject(NO_DATA);
  });

  it("if the last frame could not be read", () => {
    const { environment, change, seen } = watchCalm();
    change("a", "inactive");
    environment.pass(500);
    environment.socket.send("b leads");
    environment.pass(4_000);

    expect(seen()).toMatchObject(NO_DATA);
  });
});
