import { describe, expect, it } from "vitest";
import { backoffDelay } from "#viewer/core/base/index.ts";
import { brokenEnd } from "#tests/support/relay/simulated-exporter.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import type { ExporterHandlers } from "../exporter/exporter-client.ts";
import { createRelayLog } from "./relay-log.ts";
import { BUSY_FRAMES, UPSTREAM_SILENCE_MS, Upstream, Upstreams } from "./upstream.ts";

const CHANCE = 0.5;
const FIRST_RETRY_MS = Math.ceil(backoffDelay(1, CHANCE));

function upstreamOf() {
  const clock = createManualClock();
  const calls: string[] = [];
  const log: string[] = [];
  const attempts: ExporterHandlers[] = [];
  let dropped = 0;

  const upstream = new Upstream({
    url: "ws://pfsd-1:10100",
    loggedUrl: "ws://pfsd-1:10100",
    connect: (_url, handlers) => {
      attempts.push(handlers);
      return () => {
        dropped += 1;
      };
    },
    clock,
    random: () => CHANCE,
    log: createRelayLog("text", (line) => log.push(line)),
    onFrame: (wire) => calls.push(wire),
    onConnected: () => {},
    onLost: () => calls.push("lost"),
  });

  const last = (): ExporterHandlers => attempts.at(-1) as ExporterHandlers;
  return { clock, calls, log, attempts, upstream, last, dropped: () => dropped };
}

describe("the connection to the exporter", () => {
  it("passes on what comes, and knows how old it is", () => {
    const { clock, calls, upstream, last } = upstreamOf();
    expect(upstream.lastFrameAge()).toBeUndefined();
    last().onOpen(false);
    last().onText("é");
    clock.advance(1_500);
    expect(calls).toEqual(["é"]);
    expect(upstream.lastFrameAge()).toBe(1_500);
    expect(upstream.isOpen).toBe(true);
  });

  it("is tried again and again, each time a little later, and loses nothing it never had", () => {
    const { clock, calls, log, attempts, last } = upstreamOf();
    for (let failure = 1; failure <= 8; failure += 1) {
      const before = clock.now();
      last().onClose(brokenEnd("connect ECONNREFUSED"));
      const count = attempts.length;
      while (attempts.length === count) clock.advance(1);
      expect(clock.now() - before).toBe(Math.ceil(backoffDelay(failure, CHANCE)));
    }

    expect(calls).toEqual([]);
    expect(log[0]).toBe(
      "Warning: exporter not reached (url ws://pfsd-1:10100, why connect ECONNREFUSED, " +
        `next-try-ms ${FIRST_RETRY_MS})`,
    );
  });

  it("logs that the exporter needs a token", () => {
    const { log, last } = upstreamOf();
    const problem = { found: "It answered HTTP 401.", advice: "It needs a token." };
    const end = { ...brokenEnd("Unexpected server response: 401", 401), problem };
    last().onClose(end);
    last().onClose(end);
    expect(log.map((line) => line.includes("advice It needs a token"))).toEqual([true, false]);
  });

  it("tells once that it was lost, and begins its back-off anew when it had lasted", () => {
    const { clock, calls, attempts, last } = upstreamOf();
    last().onClose(brokenEnd("refused"));
    clock.advance(FIRST_RETRY_MS);
    last().onOpen(false);
    clock.advance(5_000);
    last().onClose(brokenEnd("going away (code 1001)"));
    expect(calls).toEqual(["lost"]);
    clock.advance(FIRST_RETRY_MS);
    expect(attempts).toHaveLength(3);
  });

  it("is opened anew when it was lively and falls silent", () => {
    const { clock, calls, attempts, last, dropped } = upstreamOf();
    last().onOpen(false);
    for (let sent = 0; sent < BUSY_FRAMES; sent += 1) last().onText(`${sent}`);
    clock.advance(UPSTREAM_SILENCE_MS - 1);
    expect(attempts).toHaveLength(1);
    clock.advance(1 + FIRST_RETRY_MS);
    expect(dropped()).toBe(1);
    expect(calls.at(-1)).toBe("lost");
    expect(attempts).toHaveLength(2);
  });

  it("is not sound without a connection or a frame, or after a silence beyond its pace", () => {
    const { clock, upstream, last } = upstreamOf();
    expect(upstream.isSound()).toBe(false);
    last().onOpen(false);
    expect(upstream.isSound()).toBe(false);
    const send = (details: string): void =>
      last().onText(JSON.stringify({ type: "event", data: { source: "a", target: "b", details } }));
    send("write");
    clock.advance(40_000);
    expect(upstream.isSound()).toBe(true);

    for (let sent = 0; sent < 12; sent += 1) {
      send("heartbeat");
      clock.advance(1_000);
    }

    expect(upstream.isSound()).toBe(true);
    expect(upstream.link()).toEqual({ connected: true, quietMs: 1_000, usualPauseMs: 1_000 });
    clock.advance(14_000);
    expect(upstream.isSound()).toBe(false);
    last().onClose(brokenEnd("gone"));
    expect(upstream.link()).toEqual({ connected: false, quietMs: 15_000, usualPauseMs: 1_000 });
    clock.advance(FIRST_RETRY_MS);
    last().onOpen(false);
    expect(upstream.isSound()).toBe(false);
  });

  it("is left alone where silence is its way", () => {
    const { clock, attempts, last } = upstreamOf();
    last().onOpen(false);
    last().onText("{}");
    clock.advance(100 * UPSTREAM_SILENCE_MS);
    expect(attempts).toHaveLength(1);
  });

  it("leaves nothing behind when it is closed", () => {
    const { clock, upstream, last, attempts, dropped } = upstreamOf();
    last().onOpen(false);
    upstream.close();
    expect(dropped()).toBe(1);
    expect(clock.waiting).toBe(0);
    clock.advance(100_000);
    expect(attempts).toHaveLength(1);
  });
});

it("does not take the relay's own stall for an exporter's silence", () => {
  const clock = createManualClock();
  const urls = ["ws://a", "ws://b"];
  const links: ExporterHandlers[] = [];
  const log: string[] = [];
  let stalledMs = 0;

  const upstreams = new Upstreams(urls, {
    connect(_url, handlers) {
      links.push(handlers);
      return () => {};
    },
    clock: { now: () => clock.now() + stalledMs, after: (ms, call) => clock.after(ms, call) },
    random: () => CHANCE,
    log: createRelayLog("text", (line) => log.push(line)),
    onFrame() {},
    onPast() {},
    onConnected() {},
    onLost() {},
  });

  const data = {
    nodes: [{ uuid: "a", state: "leader" }],
    origin: { kind: "pfsd", exporters: urls },
  };

  const state = JSON.stringify({ type: "state", data });
  for (const link of links) {
    link.onOpen(false);
    link.onText(state);
  }

  const hearOnlySecond = (milliseconds: number): void => {
    for (let passed = 0; passed < milliseconds; passed += 100) {
      links[1]?.onText(state);
      clock.advance(100);
    }
  };

  stalledMs = 3_000;
  hearOnlySecond(1_000);
  expect(log.join()).not.toContain("exporter switched");
  hearOnlySecond(3_000);
  expect(log.join()).toContain("exporter switched");
  upstreams.close();
});
