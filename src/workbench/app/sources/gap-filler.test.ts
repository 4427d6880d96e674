import { expect, it } from "vitest";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { createFakeSink } from "#tests/support/app/fake-sink.ts";
import { instant } from "#viewer/core/base/index.ts";
import { GapFiller } from "./gap-filler.ts";

const LAST_FRAME = instant(100);
const LOST = { type: "offline", at: instant(500), reason: "lost", attempt: 1 } as const;
const OPEN = { type: "open", at: instant(900) } as const;

/** The connection was lost and is open again, but the exporter's past has not come. */
function reconnected() {
  const sink = createFakeSink();
  const environment = new FakeEnvironment();
  const filler = new GapFiller(sink, environment);
  filler.onStatus(LOST, LAST_FRAME);
  filler.onStatus(OPEN, LAST_FRAME);
  return { sink, environment, filler };
}

it("stops waiting for a past that never comes", () => {
  const { sink, environment } = reconnected();
  expect(sink.statuses).toEqual([{ ...LOST, at: LAST_FRAME }]);
  environment.pass(5_000);
  expect(sink.lastStatus).toEqual(OPEN);
});

it("keeps one gap if the new connection breaks before its first frame", () => {
  const { sink, environment, filler } = reconnected();
  filler.onStatus({ ...LOST, at: instant(950) }, LAST_FRAME);
  environment.pass(5_000);
  expect(sink.lastStatus?.type).toBe("offline");
  expect(sink.instants).toEqual([LAST_FRAME, LAST_FRAME]);
});

it("does not wait for a relay, which resends what was missed", () => {
  const { sink, environment, filler } = reconnected();
  filler.onStatus({ ...OPEN, relayed: {} }, LAST_FRAME);
  expect(sink.statuses.slice(1)).toEqual([OPEN, { ...OPEN, relayed: {} }]);
  expect(environment.timers.size).toBe(0);
});

it.each([
  [950, 950, 900],
  [800, 800, 800],
  [50, 100, 100],
])("dates a first frame sent at %i at %i, and ends the gap at %i", (sentAt, frameAt, openAt) => {
  const { sink, filler } = reconnected();
  expect(filler.resume(instant(sentAt), instant(1_000))).toBe(frameAt);
  expect(sink.lastStatus).toEqual({ type: "open", at: openAt });
});
