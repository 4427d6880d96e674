import { expect, it } from "vitest";
import { instant } from "../../../core/base/index.ts";
import { createTimeline } from "../../../core/stream/timeline/index.ts";
import { recentKinds } from "./recent-kinds.ts";

it("lists elections first, and each reply after its request, whichever came first", () => {
  const timeline = createTimeline();
  for (const details of ["heartbeat-reply", "heartbeat", "request-vote"]) {
    timeline.appendEvent(instant(1), { type: "event", source: "a", target: "b", details });
  }
  const { kinds } = recentKinds(timeline, instant(2));
  expect(kinds).toEqual(["request-vote", "heartbeat", "heartbeat-reply"]);
});

it("lists the kinds seen last, if there are too many", () => {
  const timeline = createTimeline();
  for (const details of "abcdefgha") {
    timeline.appendEvent(instant(1), { type: "event", source: "a", target: "b", details });
  }
  expect(recentKinds(timeline, instant(2)).kinds.join("")).toBe("adefgh");
});
