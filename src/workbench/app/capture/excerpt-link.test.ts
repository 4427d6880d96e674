import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { CAPTURE, captureFrames } from "#tests/support/core/index.ts";
import { startLiveApp, startApp } from "#tests/support/app/app-fixture.ts";
import { Capture } from "./capture.ts";
import { MemoryStorage } from "./memory-storage.ts";
import type { CaptureClock } from "./saved-sessions.ts";
import { createExcerptLink } from "./excerpt-link.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";
import { inflateLink } from "../files/open/recording-in-link.ts";

const EVENT = encode({ type: "event", source: "a", target: "b", details: "heartbeat" });
const LEADS = encode({
  type: "nodechange",
  action: "update",
  node: { uuid: "b", state: "leader" },
});

function read(text: string | undefined) {
  const recording = parseRecording(text ?? "");
  if (!recording.ok) throw new Error(recording.error);
  return recording.value;
}

function listening(app: ReturnType<typeof startApp>) {
  const { environment } = app;
  const clock: CaptureClock = {
    now: () => environment.now(),
    timer: (milliseconds, fire) => environment.timer(milliseconds, fire),
    wall: () => 1_000_000 + environment.now(),
  };
  return new Capture(app.app.store, clock, new MemoryStorage());
}

describe("a time range of a live stream", () => {
  it("has the frames in it, after the state where it begins", async () => {
    const page = startLiveApp();
    const capture = listening(page);
    const { environment } = page;
    environment.socket.send(EVENT);
    environment.pass(1_000);
    environment.socket.send(LEADS);
    environment.pass(9_500);
    environment.socket.send(EVENT);
    environment.pass(500);
    const to = page.state().session?.liveTime() ?? instant(0);
    const timeRange = await capture.excerpt({ from: instant(to - 10_000), to });
    const { header, frames } = read(timeRange?.text);
    expect(header.title).toBe("10.0 s of 127.0.0.1:10100");
    expect(header.source).toBe("ws://127.0.0.1:10100/");

    // B leads, though the source said so before it begins.
    const [first, ...rest] = frames;
    expect(first?.wire).toContain('{"uuid":"b","commonName":"","addr":"","state":"leader"}');
    expect(rest).toEqual([{ at: 9_500, wire: EVENT }]);
  });

  it("has a title, the time of day, and says that it plays again and again", async () => {
    const page = startLiveApp();
    const capture = listening(page);
    const { environment } = page;
    for (let n = 0; n < 20; n += 1) {
      environment.socket.send(EVENT);
      environment.pass(100);
    }

    const { session } = page.state();
    const now = session?.playheadTime() ?? 0;
    const from = instant(now - 1_000);
    const to = instant(now - 500);
    const timeRange = await capture.excerpt({ from, to, title: "node-4 went down", loops: true });
    const { header, frames } = read(timeRange?.text);
    expect(frames.map(({ at }) => Math.round(at))).toEqual([0, 100, 200, 300, 400, 500]);
    expect(header).toMatchObject({ title: "node-4 went down", loop: true });
    expect(header.start).toBe(Math.round(session?.unixTimeAt?.(from) ?? 0));
  });

  it("begins where the page began to listen, if that was later", async () => {
    const page = startLiveApp();
    page.environment.socket.send(EVENT);
    page.environment.pass(3_000);
    const capture = listening(page);
    page.environment.socket.send(LEADS);
    page.environment.pass(500);
    const to = page.state().session?.liveTime() ?? instant(0);
    const timeRange = await capture.excerpt({ from: instant(0), to });
    expect((timeRange?.to ?? 0) - (timeRange?.from ?? 0)).toBe(500);

    // The frame at the very beginning is in what is believed there.
    expect(read(timeRange?.text).frames).toHaveLength(1);
  });
});

describe("a time range of a recording", () => {
  it("is a part of its text, and fits into a link that brings it back", async () => {
    const page = startApp({ visit: { servedExporter: undefined } });
    await page.app.actions.openRecording("crashes.ndjson", CAPTURE);
    page.environment.pass(5_000);
    const capture = listening(page);
    const timeRange = await capture.excerpt({ from: instant(7_000), to: instant(9_000) });
    if (timeRange === undefined) throw new Error("nothing is open");

    const { header, frames } = read(timeRange.text);
    expect(header.title).toBe("2.0 s of crashes.ndjson");
    const all = captureFrames();
    const first = all[0]?.at ?? 0;
    const within = all.filter(({ at }) => at - first > 7_000 && at - first <= 9_000);
    expect(frames.slice(1).map(({ wire }) => wire)).toEqual(within.map(({ wire }) => wire));

    const linked = await createExcerptLink(timeRange, "http://h/tools/?exporter=10.0.0.1#run=x");
    if (!linked.fits) throw new Error(`${linked.bytes} bytes`);

    expect(linked.href).toMatch(/^http:\/\/h\/tools\/#recording=[\w-]+$/);
    const back = await inflateLink(new URL(linked.href).hash.slice("#recording=".length));
    expect(back).toEqual({ ok: true, value: timeRange.text });

    // What does not repeat itself does not compress.
    const noise = Array.from({ length: 2_000 }, (_, n) => Math.sin(n)).join("");
    const tooLong = await createExcerptLink({ ...timeRange, text: noise }, "http://h/");
    expect(tooLong).toMatchObject({ fits: false, limit: 8_000 });
    expect(tooLong.bytes).toBeGreaterThan(8_000);
  });
});
