import { expect, it } from "vitest";
import { composed } from "#tests/support/core/composed-fixture.ts";
import { createTimelineFixture } from "#tests/support/core/timeline-fixture.ts";

const MEMBERS = ["a", "b", "c", "d", "e"];

function nodeOf(uuid: string) {
  return { uuid, commonName: uuid, state: uuid === "a" ? "leader" : "follower" };
}

/** Five members, and guests that are added and then deleted. */
function visitedBy(guests: readonly string[]) {
  const fixture = createTimelineFixture();
  fixture.receive({ at: 0, message: { type: "state", nodes: MEMBERS.map(nodeOf) } });
  for (const action of ["add", "delete"] as const) {
    const at = action === "add" ? 10_000 : 20_000;
    for (const node of guests.map(nodeOf)) {
      fixture.receive({ at, message: { type: "nodechange", action, node } });
    }
  }
  return fixture;
}

it.each([
  [["f"], "f"],
  [["f", "g", "h"], "3 more"],
])("gives deleted nodes no row that a member needs: %j", (guests, last) => {
  const { rows } = composed(visitedBy(guests), 30_000);
  expect(rows.map(({ label }) => label)).toEqual([...MEMBERS, last]);
});

it("is only the leaders' band, at full width, in the folded dock", () => {
  const scene = composed(visitedBy([]), 30_000, { size: { width: 700, height: 32 } });
  expect(scene).toMatchObject({ rows: [], ticks: [], left: 0, columns: 700, band: { height: 28 } });
  expect(scene.bars).toMatchObject([{ type: "leader", texts: ["a"] }]);
});
