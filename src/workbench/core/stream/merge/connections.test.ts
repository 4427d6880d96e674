import { expect, it } from "vitest";
import { reportsOf, streamOf } from "#tests/support/exporter-stream.ts";
import { OwnDelay, START, instant } from "#viewer/core/base/index.ts";
import { Connections } from "./connections.ts";

const STANDBY = "ws://b/";

/** A standby that lists its peers has sent its list, and then nothing for `silentMs`. */
function afterSilence(silentMs: number, stalledMs = 0): Connections {
  let now = START;
  const delay = new OwnDelay(() => now);

  const connections = new Connections(
    { now: () => now, delay, connect: () => () => {} },
    { onFrame() {}, onLost() {} },
  );

  connections.urls = [STANDBY];
  connections.pinned = [STANDBY];
  connections.open(STANDBY);
  const nodes = reportsOf("a:leader b:current|follower");
  const origin = { kind: "pfsd", exporters: ["a:1", "b:1"] };
  connections.streamOf(STANDBY)?.read({ type: "state", nodes, origin }, START);
  now = instant(silentMs - stalledMs);
  delay.tick();
  now = instant(silentMs);
  connections.findSilent(false);

  return connections;
}

it("allows for frames that are still queued after a stall of our own", () => {
  expect(afterSilence(2_000).streamOf(STANDBY)?.isSilent).toBe(true);
  expect(afterSilence(5_000, 3_000).streamOf(STANDBY)?.isSilent).toBe(false);
});

it.each([
  [10_000, 0],
  [13_000, 13_000],
])(
  "a stream that has been silent for %i ms was last dialled at %i",
  (silentMs, connectingSince) => {
    const connections = afterSilence(silentMs);
    connections.arrange(streamOf("a:current|leader b:follower"));
    expect(connections.streamOf(STANDBY)?.connectingSince).toBe(connectingSince);
  },
);

it.each([
  [4_000, true],
  [6_000, false],
])("a stream that has not been needed for %i ms stays open: %s", (unneededMs, staysOpen) => {
  const connections = afterSilence(unneededMs);
  const watched = streamOf("a:current|leader:1 b:follower:1", { exporters: ["a:1", "b:1"] });
  watched.hasPast = true;
  connections.pinned = [];
  connections.arrange(watched);
  expect(connections.streamOf(STANDBY) !== undefined).toBe(staysOpen);
});
