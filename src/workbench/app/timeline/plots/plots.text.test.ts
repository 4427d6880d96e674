import { expect, it } from "vitest";
import { plotsText } from "./plots.text.ts";

it("shows the value at the pointer, else the last one, or that it is not known", () => {
  expect(plotsText.rate([3, 12.4, null], 1)).toBe("12");
  expect(plotsText.rate([3, 12.4])).toBe("12");
  expect(plotsText.rate([3, null])).toBe("not known");
  expect(plotsText.rate([])).toBe("not known");
  expect(plotsText.active([5, 4])).toBe("at least 4");
  expect(plotsText.active([null], 0)).toBe("not known");
});

it("tells screen readers the highest and the last rate", () => {
  expect(plotsText.ratesSummary([3, 21, 21])).toBe("Messages a second: at most 21, last 21.");
  expect(plotsText.ratesSummary([null])).toBe("Messages a second: none so far.");
});
