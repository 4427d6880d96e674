/** The sequence diagram: shown, and walked by keys. */
import { expect, test } from "../support/fixtures.ts";
import { UUIDS, event, heartbeats, node, nodechange } from "../support/wire.ts";
import { sequenceOf, sequenceWith } from "../support/sequence.ts";
import { later } from "../support/page-clock.ts";
import { sequenceText } from "#workbench/app/sequence/sequence.text.ts";
import { viewSwitchText } from "#workbench/app/sequence/view-switch.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";

const [LEADER = "", SECOND = "", THIRD = ""] = UUIDS;

test("the sequence stands instead of the graph or beside it, and a link keeps which @smoke", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  const sequence = sequenceOf(page);
  await expect(sequence.part).toBeHidden();
  await sequence.choose(viewSwitchText.viewModes.diagram);
  await expect(sequence.canvas).toBeVisible();
  await expect(raftglass.graph).toBeHidden();
  await expect(page).toHaveURL(/view=diagram/);
  const skip = page.getByRole("link", { name: pageText.skipToPicture });
  await skip.press("Enter");
  await expect(sequence.canvas).toBeFocused();
  await page.keyboard.press("d");
  await expect(raftglass.graph).toBeVisible();
  await expect(sequence.canvas).toBeVisible();
  await expect(page).toHaveURL(/view=both/);

  // Beside each other, the graph is still the first of them.
  await skip.press("Enter");
  await expect(raftglass.graph).toBeFocused();
  await page.reload();
  await expect(raftglass.graph).toBeVisible();
  await expect(sequence.canvas).toBeVisible();
  await page.keyboard.press("D");
  await expect(sequence.part).toBeHidden();
  await expect(page).not.toHaveURL(/view=/);
});

test("in slow motion each step has a row, and a click goes to it", async ({ page, plain }) => {
  await plain.visit("?view=diagram&election=pfsd&step=3");
  const { canvas, fold } = sequenceOf(page);
  await expect(fold).toBeChecked();
  await expect(page.getByText("step 4 of 8")).toBeVisible();

  await expect(async () => {
    await canvas.click({ position: { x: 40, y: 60 } });
    expect(await page.getByText("step 1 of 8").isVisible()).toBe(true);
  }).toPass();

  await canvas.press("ArrowRight");
  await expect(page.getByText("step 2 of 8")).toBeVisible();
  await canvas.press("Escape");
  await expect(page).not.toHaveURL(/step=/);
});

test("arrow keys walk the messages and the nodes, and each is said", async ({
  page,
  raftglass,
  exporter,
}) => {
  const sequence = await sequenceWith(
    raftglass,
    exporter,
    event(LEADER, SECOND, "heartbeat"),
    event(SECOND, LEADER, "heartbeat-reply"),
    event(THIRD, THIRD, "write"),
  );

  await sequence.expectCaption("3 messages in");
  await sequence.canvas.focus();
  await page.keyboard.press("ArrowRight");
  await expect(sequence.said).toHaveText(
    /^heartbeat from node-1 to node-2, at [\d:.]+, latency unknown$/,
  );
  await page.keyboard.press("ArrowRight");
  await expect(sequence.said).toHaveText(/^heartbeat-reply from node-2 to node-1/);
  await page.keyboard.press("ArrowRight");
  await expect(sequence.said).toHaveText(/^write from node-3 to itself/);
  await page.keyboard.press("Escape");
  await expect(sequence.said).toHaveText("");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await expect(raftglass.selected).toContainText("node-2 selected");
  await raftglass.inspect();
  await expect(page.getByRole("heading", { name: "node-2" })).toBeVisible();

  // Now the messages of that node alone: node-3 wrote last.
  await page.keyboard.press("ArrowLeft");
  await expect(sequence.said).toHaveText("");
  await sequence.canvas.focus();
  await page.keyboard.press("ArrowLeft");
  await expect(sequence.said).toHaveText(/^heartbeat-reply from node-2 to node-1/);

  await test.step("the cluster is shown as it was at a message", async () => {
    exporter.send(
      later(100),
      ...heartbeats(),
      nodechange("update", node(1, "inactive")),
      later(200),
    );

    await raftglass.tab(pageText.panels.titles.nodes);
    await expect(raftglass.row("node-1")).toContainText("inactive");
    await sequence.card.getByRole("button", { name: sequenceText.seek }).click();
    await expect(raftglass.row("node-1")).toContainText("leader");
    await expect(sequence.card).toContainText("heartbeat-reply from node-2 to node-1");
    await page.getByRole("button", { name: timeText.goLive }).click();
    await expect(raftglass.row("node-1")).toContainText("inactive");
  });
});
