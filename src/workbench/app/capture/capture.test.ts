import { describe, expect, it, vi } from "vitest";
import { decode, encode } from "#viewer/core/protocol/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { Journal } from "#workbench/core/stream/journal/index.ts";
import { StreamState } from "#workbench/core/stream/stream-state/index.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { fakeSession } from "#tests/support/app/fake-session.ts";
import { type Session, type SourceName, createAppStore, Attachments } from "../store/index.ts";
import type { Tap } from "../sources/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import { FakeOutput } from "#tests/support/app/fake-output.ts";
import { MemoryStorage } from "./memory-storage.ts";
import { Capture } from "./capture.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";

const FIVE = encode({
  type: "state",
  nodes: [
    { uuid: "a", commonName: "alpha", addr: "h:1", state: "current|leader" },
    { uuid: "b", commonName: "", addr: "", state: "inactive|follower" },
  ],
  origin: { kind: "demo" },
});

/** A source that the test plays, in a page that listens. */
function watched(
  name: SourceName = { type: "live", url: "ws://host:10100/" },
  shelf = new MemoryStorage(),
) {
  const environment = new FakeEnvironment();
  const store = createAppStore();
  const belief = new StreamState<SourceStatus>();
  let tap: Tap | undefined;

  const session: Session = {
    ...fakeSession(() => instant(environment.now()), name),
    journal: new Journal(belief),
    attachments: new Attachments(),
    setTap: (listener) => {
      tap = listener;
    },
  };

  const say = (wire: string): void => {
    const at = instant(environment.now());
    belief.onFrame(at, wire.length);
    for (const decoded of decode(wire)) belief.apply(decoded, at);
    tap?.onFrame({ at, wire });
  };

  const stand = (type: "open" | "offline" | "ended"): void => {
    const at = instant(environment.now());
    const status: SourceStatus =
      type === "offline" ? { type, at, reason: "lost", attempt: 1 } : { type, at };
    belief.setStatus(status);
    tap?.onStatus(status);
  };

  store.getState().showSession(session);
  const clock = {
    now: () => environment.now(),
    timer: (milliseconds: number, fire: () => void) => environment.timer(milliseconds, fire),
    wall: () => 1_764_060_000_000 + environment.now(),
  };

  const capture = new Capture(store, clock, shelf);
  const output = new FakeOutput();
  const record = (): Promise<void> => capture.record(() => Promise.resolve(output));

  const read = () => {
    const recording = parseRecording(output.text);
    if (!recording.ok) throw new Error(recording.error);
    return recording.value;
  };

  return {
    environment,
    store,
    capture,
    output,
    record,
    read,
    say,
    stand,
    close: () => tap?.onClose?.(),
  };
}

describe("a recording of a live stream", () => {
  it("begins with the cluster's state, and continues with the frames", async () => {
    const { environment, capture, record, read, say, stand } = watched();
    stand("open");
    say(FIVE);
    environment.pass(7_000);
    await record();
    environment.pass(250);
    say('{"type":"event"');
    stand("offline");
    stand("offline");
    environment.pass(1_000);
    stand("open");
    say(FIVE);
    await capture.stop();
    const { header, frames, gaps } = read();
    expect(header).toEqual({ source: "ws://host:10100/", start: 1_764_060_008_000 });

    expect(frames.map(({ at, wire }) => [at, wire])).toEqual([
      [0, FIVE],
      [250, '{"type":"event"'],
      [1_250, FIVE],
    ]);

    expect(gaps).toEqual([
      { at: 250, text: "lost" },
      { at: 1_250, text: "open" },
    ]);

    expect(capture.state.getState().lastRecording).toMatchObject({ frames: 2, endedBy: undefined });
  });

  it("that begins without a connection says so", async () => {
    const { capture, record, read, say, stand } = watched();
    stand("open");
    say(FIVE);
    stand("offline");
    await record();
    await capture.stop();
    expect(read().gaps).toEqual([{ at: 0, text: "lost" }]);
  });

  it("holds the markers that are set while it is written", async () => {
    const { environment, store, capture, record, read, say } = watched();
    store.getState().setMarkers([{ at: instant(0), name: "before" }]);
    say(FIVE);
    await record();
    environment.pass(400);
    store.getState().addMarker({ at: instant(400), name: "here" });
    await capture.stop();
    expect(read().markers).toEqual([{ at: 400, text: "here" }]);
  });

  it.each(["the source is closed", "the stream ends"])("is finished when %s", async (how) => {
    const { output, capture, record, say, stand, close } = watched();
    say(FIVE);
    await record();

    if (how === "the stream ends") {
      stand("ended");
    } else {
      close();
    }

    await expect.poll(() => output.isClosed).toBe(true);
    expect(capture.state.getState()).toMatchObject({
      recorder: undefined,
      lastRecording: { frames: 0, endedBy: expect.stringMatching(/source|stream/) as string },
    });
  });

  it("is none where the viewer names no file", async () => {
    const { capture } = watched();
    await capture.record(() => Promise.resolve(undefined));
    expect(capture.state.getState().recorder).toBeUndefined();
  });
});

it("of what is no live stream nothing is recorded", async () => {
  const { capture, record } = watched({ type: "recording", title: "a" });
  await record();
  expect(capture.state.getState().recorder).toBeUndefined();
});

describe("a session that can't be saved for the next visit", () => {
  it("is reported to the viewer, once", async () => {
    vi.stubGlobal("window", {
      localStorage: { getItem: () => null, setItem: () => undefined },
    });
    vi.stubGlobal("navigator", {});
    const shelf = new MemoryStorage();
    let asked = 0;

    shelf.add = () => {
      asked += 1;
      return Promise.reject(new Error("QuotaExceededError"));
    };

    const { environment, store, say } = watched(undefined, shelf);
    const round = (): void => {
      say(FIVE);
      environment.pass(2_000);
    };

    // Compression is the browser's own, and takes its time.
    await vi.waitFor(() => {
      round();
      expect(store.getState().errorMessage).toMatch(/storage is full or blocked, .*Record/);
    }, 60_000);

    store.getState().dismissError();
    for (let n = 0; n < 12; n += 1) round();
    expect([asked, store.getState().errorMessage]).toEqual([3, undefined]);
    vi.unstubAllGlobals();
  });
});
