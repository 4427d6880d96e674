import { expect, it } from "vitest";
import { keepAlive } from "#tests/support/core/messages.ts";
import { START } from "#viewer/core/base/index.ts";
import { HeartbeatPace } from "./heartbeats.ts";

it("expects a message every second after the first keep-alive", () => {
  const pace = new HeartbeatPace();
  pace.note(keepAlive("a"), START);
  expect(pace.usualInterval).toBe(1_000);
});
