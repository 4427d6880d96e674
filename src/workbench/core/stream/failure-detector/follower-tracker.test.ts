import { expect, it } from "vitest";
import { FollowerTracker } from "./follower-tracker.ts";

it("lets no reply to an old write confirm a follower that misses the heartbeats", () => {
  const tracker = new FollowerTracker(["b", "c", "d"]);
  // As with pfsd, a call is reported only where it arrives.
  const exchange = (followers: readonly string[], call: string, at: number): void => {
    for (const follower of followers) {
      tracker.noteCall({ type: "event", source: "a", target: follower, details: call }, true, at);
      const details = `${call}-reply`;
      tracker.noteMessage({ type: "event", source: follower, target: "a", details }, at);
    }
  };
  for (let at = 1_000; at <= 10_000; at += 1_000) exchange(["b", "c", "d"], "heartbeat", at);
  exchange(["b", "c", "d"], "append-entries", 10_500);
  expect(tracker.statusOf("d").kind).toBe("responding");

  for (let at = 11_000; at <= 14_000; at += 1_000) exchange(["b", "c"], "heartbeat", at);
  expect(tracker.statusOf("d").kind).toBe("unknown");
  expect(tracker.statusOf("c").kind).toBe("responding");

  exchange(["b", "c", "d"], "heartbeat", 15_000);
  expect(tracker.statusOf("d").kind).toBe("responding");
});
