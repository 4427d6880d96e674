import { expect, it } from "vitest";
import { instant } from "../../../core/base/index.ts";
import { createEventLog } from "../../../core/stream/event-log/index.ts";
import { FIRST_CHOICE } from "./feed-choice.ts";
import { feedViewOf } from "./feed-view.ts";

it("the filter, a pause and a time range outlast the panel, and belong to one event log", () => {
  const [one, other] = [createEventLog(), createEventLog()];
  const choice = { show: "notes", node: undefined } as const;
  feedViewOf(one).change({ pausedAt: 7 });
  feedViewOf(one).change({ choice });
  expect(feedViewOf(one).state).toEqual({ choice, pausedAt: 7, timeRange: undefined });
  const first = { choice: FIRST_CHOICE, pausedAt: undefined, timeRange: undefined };
  expect(feedViewOf(other).state).toEqual(first);
  const timeRange = { from: instant(1), to: instant(2) };
  feedViewOf(one).showTimeRange(timeRange);
  expect(feedViewOf(one).state).toEqual({ ...first, timeRange });
});
