/** The faults that a student's test causes on purpose raise no alarm. */
import { afterEach, expect, it, vi } from "vitest";
import { startLiveApp } from "#tests/support/app/app-fixture.ts";
import { PrintedLineReader } from "#classroom/core/printed/index.ts";
import { ORIGIN_FRAME } from "#viewer/core/protocol/index.ts";
import { cardSentence, incidentCards } from "#workbench/app/incidents/cards/incident-cards.ts";
import { AlarmMonitor } from "#workbench/app/incidents/alarms/alarm-monitor.ts";
import { connectionOf, buildStatusLine } from "#workbench/app/ui/status/index.ts";

afterEach(() => vi.unstubAllGlobals());

it("raises no alarm while a live test has crashed a majority, but does afterwards", async () => {
  vi.stubGlobal("window", {});
  const { app, environment, state } = startLiveApp();
  const monitor = new AlarmMonitor(app.store);
  const reader = new PrintedLineReader();

  const print = (...lines: readonly object[]): void => {
    for (const line of lines) {
      for (const frame of reader.read(JSON.stringify(line)) ?? []) environment.socket.send(frame);
    }
  };

  const afterElections = (firstTerm: number) => {
    for (let term = firstTerm; term < firstTerm + 20; term += 1) {
      print({ from: "c", to: "a", kind: "request-vote", term });
      environment.pass(1_000);
      monitor.check();
    }

    print({ step: "wait" });
    environment.pass(300);
    const now = state().session?.liveTime();
    const line = now && buildStatusLine(state(), now, connectionOf(state(), now));

    return { ...line, alarms: monitor.get().active.map(({ type }) => type) };
  };

  environment.socket.send(ORIGIN_FRAME);
  print(
    { test: "T", members: ["a", "b", "c"] },
    { from: "a", to: "b", kind: "heartbeat", term: 1 },
  );

  await vi.dynamicImportSettled();

  print({ stop: "a" }, { stop: "b" });
  const cause = "The test has crashed a and b.";
  expect(afterElections(2)).toMatchObject({ isBad: false, isAlarm: false, cause, alarms: [] });

  print({ start: "a" }, { start: "b" });
  expect(afterElections(22)).toMatchObject({ isBad: true, alarms: ["leaderless"] });

  for (let crashes = 0; crashes < 3; crashes += 1) {
    print({ stop: "a" });
    environment.pass(100);
    print({ start: "a" });
    environment.pass(100);
  }

  expect(afterElections(42).alarms).toEqual(["leaderless"]);
  const { session } = state();
  const sentences =
    session && incidentCards(session, String).map((card) => cardSentence(session, card, String));
  expect(sentences).toContainEqual(
    expect.stringMatching(/^The test has crashed a.* It went down 4 times, .* of the last\.$/),
  );
});
