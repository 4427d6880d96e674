import { describe, expect, it } from "vitest";
import { readPacket } from "#viewer/core/relay/packet.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import { TRY_AGAIN_LATER } from "../exporter/close-codes.ts";
import { RelayFeed } from "./feed.ts";
import {
  BATCH_MS,
  RelayHub,
  type RelayViewer,
  STUCK_LIMIT_MS,
  VIEWER_LIMITS,
} from "./relay-hub.ts";
import { createRelayLog } from "./relay-log.ts";
import { PACKET_FORMAT, PLAIN_FORMAT } from "./stream-format.ts";

const STATE = Buffer.from('{"type":"state","data":{"nodes":[{"uuid":"a","state":"leader"}]}}');
const event = (details: string): Buffer =>
  Buffer.from(JSON.stringify({ type: "event", data: { source: "a", target: "b", details } }));

class Played implements RelayViewer {
  readonly texts: string[] = [];
  readonly closed: number[] = [];
  bufferedAmount = 0;
  takes = true;
  #drained = (): void => {};

  send(bytes: Buffer): void {
    this.texts.push(bytes.toString("utf8"));
    if (!this.takes) this.bufferedAmount += bytes.length;
  }

  close(code: number): void {
    this.closed.push(code);
  }

  onDrain(call: () => void): void {
    this.#drained = call;
  }

  drain(takes = true): void {
    this.takes = takes;
    this.bufferedAmount = 0;
    this.#drained();
  }
}

function hubOf(frames = [STATE]) {
  const clock = createManualClock();
  const log: string[] = [];
  const feed = new RelayFeed({ name: "r", exporter: () => ({ connected: true, quietMs: 40 }) });
  const relayLog = createRelayLog("text", (line) => log.push(line));
  const hub = new RelayHub({ feed, clock, log: relayLog });
  for (const bytes of frames) hub.addFrame(bytes);
  return { clock, log, hub };
}

describe("a viewer that takes nothing", () => {
  it("is given so many bytes, then waits in the ring, then hears one state instead", () => {
    const { hub, log } = hubOf();
    const slow = new Played();
    const quick = new Played();
    slow.takes = false;
    hub.join(slow, PLAIN_FORMAT);
    hub.join(quick, PLAIN_FORMAT);
    const long = event("x".repeat(10_000));
    for (let sent = 0; sent < 200; sent += 1) hub.addFrame(long);
    expect(slow.bufferedAmount).toBeLessThan(VIEWER_LIMITS.socketBytes + 2 * long.length);
    expect(quick.texts).toHaveLength(201);
    expect(hub.counts.slow).toBe(1);
    const received = slow.texts.length - 1;
    slow.drain();
    const { relay } = JSON.parse(slow.texts.at(-1) ?? "") as { relay: { dropped: number } };
    expect(relay.dropped).toBe(200 - received);
    expect(hub.counts.dropped).toBe(relay.dropped);
    expect(slow.texts.at(-1)).toContain('"origin":{"afterGap":true}');
    expect([slow.texts[0], ...quick.texts].join()).not.toContain("afterGap");
    hub.addFrame(event("after"));
    expect(slow.texts.at(-1)).toContain("after");

    expect(log).toEqual([
      "Warning: viewer too slow (protocol plain)",
      `viewer restated (protocol plain, dropped ${relay.dropped})`,
    ]);
  });

  it("catches up without a loss as long as it is not too far behind", () => {
    const { hub } = hubOf();
    const slow = new Played();
    slow.takes = false;
    hub.join(slow, PLAIN_FORMAT);
    const long = event("x".repeat(10_000));
    for (let sent = 0; sent < 100; sent += 1) hub.addFrame(long);
    slow.drain();
    expect(slow.texts).toHaveLength(101);
    expect(hub.counts.slow).toBe(0);
  });

  it("is cut only when it goes on so, with a code that says to come back", () => {
    const { hub, clock } = hubOf();
    const slow = new Played();
    slow.takes = false;
    hub.join(slow, PLAIN_FORMAT);
    const long = event("x".repeat(100_000));
    for (let sent = 0; sent < 20; sent += 1) hub.addFrame(long);
    clock.advance(STUCK_LIMIT_MS - 1_000);
    expect(slow.closed).toEqual([]);
    expect(hub.lags()[0]?.milliseconds).toBe(STUCK_LIMIT_MS - 1_000);
    clock.advance(2_000);
    expect(slow.closed).toEqual([TRY_AGAIN_LATER]);
    const frames = slow.texts.length;
    hub.addFrame(STATE);
    slow.drain();
    expect(slow.texts).toHaveLength(frames);
    expect(hub.counts.cut).toBe(1);
  });

  it("is not cut while it takes, however little", () => {
    const { hub, clock } = hubOf();
    const slow = new Played();
    slow.takes = false;
    hub.join(slow, PLAIN_FORMAT);
    const long = event("x".repeat(100_000));
    for (let sent = 0; sent < 20; sent += 1) hub.addFrame(long);

    for (let taken = 0; taken < 10; taken += 1) {
      clock.advance(STUCK_LIMIT_MS - 1_000);
      slow.bufferedAmount -= 1;
    }

    expect(slow.closed).toEqual([]);
    clock.advance(STUCK_LIMIT_MS + 1_000);
    expect(slow.closed).toEqual([TRY_AGAIN_LATER]);
  });
});

describe("a slow viewer while nothing is known of the cluster", () => {
  const LONG = event("x".repeat(100_000));

  it("continues with the frames that it missed, and gets no state", () => {
    const { hub, clock } = hubOf([]);
    const slow = new Played();
    slow.takes = false;
    hub.join(slow, PLAIN_FORMAT);
    for (let sent = 0; sent < 20; sent += 1) hub.addFrame(LONG);
    expect([hub.counts.slow, slow.texts.length]).toEqual([1, 1]);

    for (let taken = 0; taken < 15; taken += 1) {
      clock.advance(STUCK_LIMIT_MS / 2);
      slow.drain(false);
    }

    slow.drain();
    expect(slow.texts).toEqual(Array<string>(20).fill(LONG.toString()));
    expect([slow.closed, hub.counts.dropped]).toEqual([[], 0]);
  });

  it("is disconnected when the frames that it missed are gone", () => {
    const { hub, clock } = hubOf([]);
    const slow = new Played();
    slow.takes = false;
    hub.join(slow, PLAIN_FORMAT);
    for (let sent = 0; sent < 100; sent += 1) hub.addFrame(LONG);
    slow.drain();
    expect(slow.texts).toHaveLength(1);
    clock.advance(STUCK_LIMIT_MS + 2_000);
    expect([slow.texts.length, slow.closed]).toEqual([1, [TRY_AGAIN_LATER]]);
  });
});

describe("batches", () => {
  const packets = ({ texts }: Played) =>
    texts.map((text) => {
      const read = readPacket(text);
      if (!read.ok) throw new Error(read.error);
      return read.value;
    });

  const framesIn = (viewer: Played): number[] =>
    packets(viewer).flatMap((packet) => (packet.type === "frames" ? [packet.texts.length] : []));

  it("last 16 ms, and the first frame after a pause goes at once", () => {
    const { hub, clock } = hubOf();
    const viewer = new Played();
    hub.join(viewer, PACKET_FORMAT);
    clock.advance(100);
    hub.addFrame(event("1"));
    clock.advance(0);
    expect(framesIn(viewer)).toEqual([1]);

    for (let sent = 0; sent < 3; sent += 1) {
      clock.advance(BATCH_MS / 4);
      hub.addFrame(event("more"));
    }

    expect(framesIn(viewer)).toEqual([1]);
    clock.advance(BATCH_MS / 4);
    expect(framesIn(viewer)).toEqual([1, 3]);
  });

  it("hold 64 kB, or one frame that is longer", () => {
    const { hub } = hubOf();
    const viewer = new Played();
    hub.join(viewer, PACKET_FORMAT);
    const long = event("x".repeat(30_000));
    for (let sent = 0; sent < 3; sent += 1) hub.addFrame(long);
    hub.addFrame(event("x".repeat(100_000)));
    expect(framesIn(viewer)).toEqual([2, 1, 1]);
  });

  it("are followed by a bookmark every 5 s", () => {
    const { hub, clock } = hubOf();
    const viewer = new Played();
    hub.join(viewer, PACKET_FORMAT);
    clock.advance(15_000);
    const marks = packets(viewer).filter(({ type }) => type === "bookmark");
    const exporter = { connected: true, quietMs: 40 };
    const mark = { type: "bookmark", epoch: "r.1", seq: 1, exporter };
    expect(marks).toEqual([mark, mark, mark]);
  });
});

describe("a viewer", () => {
  it("that joins after the last event learns that the exporter sends events", () => {
    const event = '{"type":"event","data":{"source":"a","target":"b","details":"heartbeat"}}';
    const { hub } = hubOf([STATE, Buffer.from(event)]);
    const viewer = new Played();
    hub.join(viewer, PACKET_FORMAT);
    expect(readPacket(viewer.texts[0] ?? "")).toMatchObject({
      value: { type: "state", exporter: { hasEvents: true } },
    });
  });

  it("learns how the relay hears its exporter, with each state and bookmark", () => {
    const { hub } = hubOf();
    const viewer = new Played();
    hub.join(viewer, PACKET_FORMAT);
    hub.onExporterConnected();
    const exporter = { connected: true, quietMs: 40 };
    const read = viewer.texts.map((text) => readPacket(text));

    expect(read).toMatchObject([
      { value: { type: "state", exporter } },
      { value: { type: "bookmark", exporter } },
    ]);
  });
});
