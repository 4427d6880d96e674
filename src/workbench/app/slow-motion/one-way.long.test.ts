/** The election that follows when a real pfsd leader can no longer call its followers. */
import { expect, it } from "vitest";
import { replaysIn, watchRun } from "#tests/support/app/exporter-runs.ts";

it("begins with the leader's lost majority, and explains its refusal as a leader's", () => {
  const { folded = [], steps = [] } = replaysIn(watchRun("pfsd-one-way").live)[0]?.replay ?? {};
  expect(folded[0]?.headline).toBe("host-1, the leader, lost contact with the majority.");
  const refusal = steps.find(({ headline }) => headline.startsWith("host-1 refuses"));
  expect(refusal?.explanation).toContain("pfsd’s leaders refuse");
});
