import { expect, it } from "vitest";
import type { TimelineMarker } from "#workbench/core/picture/timeline/index.ts";
import { MARKER_LIMIT, newMarker } from "./markers.ts";

it("bounds the markers, and gives one instant only one", () => {
  const markers: TimelineMarker[] = [{ at: 5, name: "a" }];
  expect(newMarker(markers, 5)).toBeUndefined();
  for (let at = 0; at < 1_000; at += 1) {
    const marker = newMarker(markers, at);
    if (marker !== undefined) markers.push(marker);
  }
  expect(markers).toHaveLength(MARKER_LIMIT);
});

it.each([
  [[], "1"],
  [["the crash"], "2"],
  [["2", "3"], "4"],
])("after the markers %j comes %s", (names, name) => {
  const markers = names.map((each, at) => ({ at, name: each }));
  expect(newMarker(markers, 9)).toEqual({ at: 9, name });
});

it("sets one beside the marker of a compared recording, under another name", () => {
  expect(newMarker([{ at: 5, name: "1", recording: "A" }], 5)).toEqual({ at: 5, name: "2" });
});
