import { expect, it } from "vitest";
import { instant } from "../../src/core/base/index.ts";
import { connectToBridge } from "../bridge/bridge-source.ts";
import type { Bridge } from "../bridge/bridge.ts";
import { StreamRecorder } from "./stream-recorder.ts";
import { createManualClock } from "../../tests/support/server/manual-clock.ts";

it("hangs up on a bridge whose first word can't be written", async () => {
  let isWatched = false;
  const bridge: Bridge = {
    origin: { kind: "etcd" },
    title: "etcd, 1 member",
    facts: { at: instant(0), members: [] },
    complaints: [],
    watch: () => (isWatched = true),
    close: () => (isWatched = false),
  };
  const recorder = new StreamRecorder({
    connect: (handlers) => connectToBridge(bridge, handlers),
    sink: {
      bytes: 0,
      files: [],
      startNextFile: () => undefined,
      write() {
        throw new Error("no space left on device");
      },
      close() {},
    },
    header: () => ({ source: "etcd", start: 0 }),
    clock: createManualClock(),
    say: () => {},
  });
  expect(await recorder.done).toMatchObject({
    how: "failed",
    sentence: "The recording can't be written any further: no space left on device.",
    // What could not be written is not in the recording.
    frames: 0,
  });
  expect(isWatched).toBe(false);
});
