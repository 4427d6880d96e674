import { expect, test } from "vitest";
import { locateInstant } from "#workbench/core/history/tell/compare/index.ts";
import {
  outOfRangeText,
  searchProgressText,
  divergenceText,
  differencesText,
} from "./side-by-side.text.ts";

const HERE = locateInstant(5, 0, 10);
const BEFORE = locateInstant(-3_200, 0, 10);
const AFTER = locateInstant(1_010, 0, 10);

test("says what differs in one sentence", () => {
  const texts = ["node-2 leads in A, node-3 in B", "n4 is inactive in A, a follower in B"];
  expect(differencesText({ type: "differ", texts }, [HERE, HERE])).toBe(
    "Different at this moment: node-2 leads in A, node-3 in B; " +
      "n4 is inactive in A, a follower in B.",
  );
  expect(differencesText({ type: "same" }, [HERE, HERE])).toBe("No difference at this moment.");
  expect(differencesText({ type: "strangers" }, [HERE, HERE])).toContain("Two different clusters");
});

test("says which recording is silent, and why", () => {
  expect(differencesText({ type: "silent", panes: ["B"] }, [HERE, BEFORE])).toBe(
    "B has not begun at this moment: there is nothing to compare.",
  );
  expect(differencesText({ type: "silent", panes: ["A", "B"] }, [AFTER, HERE])).toBe(
    "A is over, and B was not connected at this moment: there is nothing to compare.",
  );
});

test("does not compare recordings that are not aligned yet", () => {
  const located = { ...HERE, where: "unsettled" } as const;
  expect(differencesText({ type: "silent", panes: ["B"] }, [HERE, located])).toBe(
    "B is not aligned yet at this moment: there is nothing to compare.",
  );
  expect(outOfRangeText(located)).toBe("Not aligned yet. This is its first state.");
});

test("says why a pane shows another instant than the playhead's", () => {
  expect(outOfRangeText(HERE)).toBe("");
  expect(outOfRangeText(BEFORE)).toBe("Begins in 3.2 s. This is its first state.");
  expect(outOfRangeText(AFTER)).toBe("Ended 1.0 s ago. This is its last state.");
  expect(outOfRangeText(locateInstant(1_010, 0, 10, false))).toContain("Not loaded that far yet.");
});

test("describes the search for the next divergence, and its result", () => {
  expect(divergenceText({ type: "looking", percent: 45 })).toBe("Looking…");
  expect(searchProgressText({ type: "looking", percent: 45 })).toBe("45 %");

  expect([searchProgressText(undefined), searchProgressText({ type: "unready" })]).toEqual([
    "",
    "",
  ]);

  expect(divergenceText({ type: "unready" })).toContain("still loading");
  const text = "n2: the leader in A, a follower in B";
  expect(divergenceText({ type: "there", nth: 1_203, of: 2_000, text })).toBe(
    "1,203 of 2,000: n2: the leader in A, a follower in B.",
  );
  expect(divergenceText({ type: "none", by: 1, of: 12 })).toBe("None after this, of 12.");
  expect(divergenceText({ type: "none", by: -1, of: 12 })).toBe("None before this, of 12.");
  expect(divergenceText({ type: "none", by: 1, of: 0 })).toContain("never differ");
});
