import { afterEach, expect, it, vi } from "vitest";
import { watchDemo } from "#tests/support/app/demo-fixture.ts";
import { pattern, winSource } from "#tests/support/core/wins.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { cardSentence, incidentCards } from "../cards/incident-cards.ts";
import { AlarmMonitor } from "./alarm-monitor.ts";
import { connectionOf, buildStatusLine } from "../../ui/status/index.ts";

afterEach(() => vi.unstubAllGlobals());

function watchFor(seconds: number, nodes: number, seed: number) {
  vi.stubGlobal("window", {});
  const { app, environment, state, frames } = watchDemo(nodes, seed);
  const monitor = new AlarmMonitor(app.store);
  const session = requireValue(state().session, "the demo is open");
  const troubles = new Set<string | undefined>();

  const pass = (count: number): void => {
    for (let second = 0; second < count; second += 1) {
      environment.pass(1_000);
      monitor.check();
      const now = session.liveTime();
      troubles.add(buildStatusLine(state(), now, connectionOf(state(), now)).trouble);
    }
  };

  pass(seconds);
  const cards = incidentCards(session, String).map(
    (card) => `${card.title}: ${cardSentence(session, card, String)}`,
  );
  const alarms = () => [...monitor.get().ended, ...monitor.get().active].map(({ type }) => type);

  return { cards, troubles, frames, alarms, pass, environment };
}

it("tells ten minutes of `npm start` as they are, without an alarm", { tags: "long" }, () => {
  const { cards, troubles, frames, alarms } = watchFor(600, 5, 1);
  expect(alarms()).toEqual([]);

  for (const trouble of ["leaderless", "two-leaders", "quorum-lost"]) {
    expect(troubles).toContain(trouble);
  }

  expect(cards.join("\n")).not.toMatch(/\b0 ms|keeps going down|cause is unknown|led again/);
  expect(cards.join("\n")).toMatch(
    pattern`${winSource(String.raw`node-\d`, { isAgain: true, rounds: 2 })}\.`,
  );
  const partitions = cards.filter((card) => /cut off from .* for \d\d\.\d s/.test(card));
  expect(partitions.length).toBeGreaterThanOrEqual(6);
  const votes = frames.filter((frame) => /"term":\d+/.test(frame)).join("\n");
  expect(votes).toContain('"granted":true');
  expect(votes).toContain('"granted":false');
});

it.each([1, 2, 3, 17])("raises none with --nodes %i", { tags: "long" }, (nodes) => {
  const { cards, alarms } = watchFor(200, nodes, 7);
  expect(cards.length).toBeGreaterThan(2);
  expect(alarms()).toEqual([]);
});

it("has elected a new leader after 15 s, and alarms when the simulation itself is gone", () => {
  const { cards, alarms, pass, environment } = watchFor(15, 5, 1);
  expect(cards).toEqual([
    expect.stringMatching(pattern`^No leader for ${winSource(".*", { hasAsked: true })}`),
  ]);
  environment.socket.send = () => undefined;
  pass(60);
  expect(alarms()).toEqual(["gap"]);
});
