/** Problems in the graph and on the timeline. */
import { expect, test } from "../support/fixtures.ts";
import { middle } from "../support/raftglass.ts";
import { node } from "../support/wire.ts";
import { pictureText } from "#workbench/app/graph/picture.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { timelineText } from "#workbench/app/timeline/time.text.ts";

test.use({ hasTimeline: true });

const START = Date.UTC(2026, 0, 1, 12);
const LEADER = node(1, "leader");
const FOLLOWER = node(2);
const FULL = node(3);
const DISK_FULL = {
  id: "1",
  kind: "disk-full",
  effect: "no-vote",
  members: [FULL.uuid],
  from: START + 60_000,
  label: "crashed: disk full",
  sentence: "node-3 crashed because its disk is full.",
  links: [{ from: FOLLOWER.uuid, to: FULL.uuid, fault: "refused" }],
};

/** Two minutes of three nodes. In the second, the problems last. */
function recording(...problems: readonly object[]): string {
  const frames = [0, 60_000, 120_000].map((at) => {
    const state = { type: "state", data: { nodes: [LEADER, FOLLOWER, FULL] }, ts: START + at };
    return [Math.min(at, 60_000), "f", JSON.stringify(at === 0 ? state : { ...state, problems })];
  });
  const header = { format: "raftglass-recording", version: 1, start: START };
  return [header, ...frames].map((line) => `${JSON.stringify(line)}\n`).join("");
}

test("a problem and its failing link follow the playhead", async ({ page, plain }) => {
  const timeline = page.getByRole("slider", { name: timelineText.label });
  const openAtEnd = async (body: string): Promise<void> => {
    await page.route("**/outage.ndjson", (route) => route.fulfill({ body }));
    await plain.visit("?recording=outage.ndjson");
    await plain.complete();
    await timeline.press("End");
    await expect(timeline).toHaveAttribute("aria-valuenow", "120000");
    await plain.idle();
  };

  await openAtEnd(recording(DISK_FULL));
  const legend = page.getByText(pictureText.legend.failing);
  await expect(legend).toBeVisible();
  await plain.idle();

  // The plate of “refused”, just above its letters.
  const { x, y } = middle(await plain.places([FOLLOWER.uuid, FULL.uuid]));
  const onPlate = () => plain.chromaAt({ x, y: y - 8 });
  expect(await onPlate()).toBeGreaterThan(20);

  await timeline.press("Home");
  await expect(legend).toBeHidden();
  await expect.poll(onPlate).toBeLessThan(10);
  await timeline.press("PageDown");
  await expect(timeline).toHaveAttribute("aria-valuenow", "60000");
  await expect(timeline).toHaveAttribute("aria-valuetext", / · node-3 crashed: disk full$/);
  await expect(legend).toBeVisible();

  await test.step("a click on its band opens its card", async () => {
    await plain.tab(pageText.panels.titles.nodes);
    const { width = 0 } = (await timeline.boundingBox()) ?? {};
    // In the third lane.
    await timeline.click({ position: { x: width * 0.8, y: 84 } });
    await expect(page.getByRole("tabpanel").getByText(DISK_FULL.sentence)).toBeVisible();
  });
});
