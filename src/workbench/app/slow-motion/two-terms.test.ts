/** Real pfsd daemons store one write under two terms. */
import { expect, it } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { writeReplayOf } from "./writes.ts";

it("explains the habit once, right after it shows, and only there", { tags: "long" }, () => {
  const { live } = watchRun("pfsd-relabelled-entry");
  const headlinesOf = (index: number, term: number) =>
    writeReplayOf(live, { index, term })?.steps.map(({ headline }) => headline) ?? [];

  const aside = "pfsd gives a copy its holder's term.";
  const headlines = headlinesOf(10, 3);
  expect(headlines.filter((each) => each === aside)).toHaveLength(1);
  expect(headlines[headlines.indexOf(aside) - 1]).toContain("host-1 and host-2");
  expect(headlinesOf(14, 8)).not.toEqual([]);
  expect(headlinesOf(14, 8)).not.toContain(aside);
});
