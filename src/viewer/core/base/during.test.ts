import { expect, test } from "vitest";
import { during } from "./during.ts";

test.each([0, 16, 17, 1_000])("finds among %i spans what a filter finds", (length) => {
  const spans = Array.from({ length }, (_, index) => {
    const from = 10 * index + ((index * 37) % 90);
    return { from, until: index % 301 === 7 ? undefined : from + ((index * 13) % 50) };
  });
  for (let at = -20; at < 10 * length + 200; at += 7) {
    const to = at + Math.abs(at % 30);
    const touching = spans.filter(({ from, until = Infinity }) => from <= to && at <= until);
    expect(during(spans, at, to)).toEqual(touching);
  }
});
