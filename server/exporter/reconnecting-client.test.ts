import { expect, it } from "vitest";
import { withPast } from "#viewer/core/relay/index.ts";
import { brokenEnd } from "#tests/support/relay/simulated-exporter.ts";
import { createManualClock } from "#tests/support/server/manual-clock.ts";
import type { ExporterHandlers } from "./exporter-client.ts";
import { ReconnectingClient } from "./reconnecting-client.ts";

it("drops a refused query at once, waits after any other end, and stops when closed", () => {
  const url = "ws://a/";
  const clock = createManualClock();
  const asked: string[] = [];
  const waits: number[] = [];
  let attempt: ExporterHandlers | undefined;

  const connect = (address: string, handlers: ExporterHandlers) => {
    asked.push(address);
    attempt = handlers;
    return () => {};
  };

  const client = new ReconnectingClient(
    { url, asksPast: true, minRetryMs: 2_000, connect, clock, random: () => 0 },
    {
      onOpen() {},
      onText() {},
      onBinary() {},
      onTooLong() {},
      onClose: (_end, waitMs) => waits.push(waitMs),
    },
  );

  attempt?.onClose(brokenEnd("not found", 404));
  expect(waits).toEqual([]);
  attempt?.onClose(brokenEnd("not found", 404));
  clock.advance(1_999);
  expect(asked).toEqual([withPast(url), url]);
  clock.advance(1);
  attempt?.onClose(brokenEnd("busy", 503));
  client.close();
  clock.advance(60_000);
  expect(asked).toEqual([withPast(url), url, withPast(url)]);
  expect(waits).toEqual([2_000, 2_000]);
});

it.each([
  ["a state", '{"type":"state","data":{"nodes":[]}}', 1_000],
  ["no message", "{}", 15_000],
])("backs off from an exporter that sends %s and closes", (_, wire, longestMs) => {
  const clock = createManualClock();
  const waits: number[] = [];
  let attempt: ExporterHandlers | undefined;

  const connect = (_address: string, handlers: ExporterHandlers) => {
    attempt = handlers;
    return () => {};
  };

  const client = new ReconnectingClient(
    { url: "ws://a/", connect, clock, random: () => 0.999_999 },
    {
      onOpen() {},
      onText() {},
      onBinary() {},
      onTooLong() {},
      onClose: (_end, waitMs) => waits.push(Math.ceil(waitMs)),
    },
  );

  for (let flap = 0; flap < 10; flap += 1) {
    attempt?.onOpen(false);
    attempt?.onText(wire);
    clock.advance(1_200);
    attempt?.onClose(brokenEnd("reset"));
    clock.advance(waits.at(-1) ?? 0);
  }

  client.close();
  expect(waits.at(-1)).toBe(longestMs);
});
