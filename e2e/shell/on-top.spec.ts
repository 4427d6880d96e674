/** Nothing covers a node, a name, a lane or a control, in any state or under a finger. */
import { expect, test } from "../support/fixtures.ts";
import { findIntersections, testOnTop, findLayoutFaults } from "../support/on-top.ts";
import { STATES, nodesOf } from "../support/page-states.ts";
import { event } from "../support/wire.ts";
import { timelineText, timeText } from "#workbench/app/timeline/time.text.ts";

test.describe("the fullest states", () => {
  testOnTop("past", 5);
  testOnTop("no leader", 5, "different");
});

for (const state of ["pointed", "silent", "recording", "simulation", "sharing"] as const) {
  testOnTop(state, 5);
}
testOnTop("no leader", 3);
testOnTop("past", 25);
testOnTop("two leaders", 5, "different");

test.describe("on a touch screen", () => {
  test.use({
    hasTimeline: true,
    hasTouch: true,
    isMobile: true,
    viewport: { width: 390, height: 844 },
  });

  test("a full row of the legend leaves room for the buttons, and a tap goes to the past", async ({
    page,
    raftglass,
    exporter,
  }) => {
    const nodes = nodesOf(5);
    await STATES.calm({ page, raftglass, exporter, nodes });
    const kinds = ["append-entries", "read-index", "install-snapshot"];
    exporter.beat(500, () => kinds.map((kind) => event("node-1", "node-2", kind)));
    await expect(page.locator(".legend-row")).toContainText("install-snapshot");
    expect(await findIntersections(page)).toEqual([]);
    await expect.poll(() => findLayoutFaults(page, nodes)).toEqual([]);

    await expect(page.getByText(timelineText.fingerHint)).toBeVisible();
    await page.getByRole("slider", { name: timelineText.label }).tap();
    await expect(page.getByRole("button", { name: timeText.goLive })).toBeVisible();
  });
});
