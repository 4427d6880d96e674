import { expect, it } from "vitest";
import { withPast } from "../../src/core/stream/relay/index.ts";
import { brokenEnd } from "../../tests/support/relay/simulated-exporter.ts";
import { createManualClock } from "../../tests/support/server/manual-clock.ts";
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
