import { expect, it } from "vitest";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { Journal } from "./journal.ts";
import { StreamState } from "../stream-state/index.ts";
import { SegmentReader } from "./segment-reader.ts";

it.each([-1, 0, 5])("a journal that is cut at %s ms goes on with one stretch from there", (at) => {
  const journal = new Journal(new StreamState());
  journal.addFrame(instant(5), 10, 0, [], false);
  journal.cut(instant(at));
  expect(journal.segments.map((stretch) => stretch.at)).toContain(at);
  journal.addFrame(instant(9), 10, 0, [], false);
  const reader = new SegmentReader(requireValue(journal.segments.at(-1), "the last one"));
  expect(reader.next(instant(10))?.at).toBe(9);
});
