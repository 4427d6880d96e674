/** What the page counts and offers around the picture, on an exporter without extensions. */
import { sequenceKeyText } from "#workbench/app/sequence/sequence-key.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { sequenceOf } from "../support/sequence.ts";
import { event, node, nodechange } from "../support/wire.ts";

test.use({ viewport: { width: 1_280, height: 800 } });

/** The heartbeats of these seconds, and the answers of these followers. */
function beats(seconds: number, leader: number, followers: readonly number[]): readonly string[] {
  const { uuid } = node(leader);
  const round = followers.flatMap((each) => [
    event(uuid, node(each).uuid, "heartbeat"),
    event(node(each).uuid, uuid, "heartbeat-reply"),
  ]);
  return Array.from({ length: 2 * seconds }, () => [later(500), ...round]).flat();
}

test("Incidents counts as many as there are cards", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  const panel = page.getByRole("tabpanel");
  const cards = panel.getByRole("heading", { level: 3 });
  const expectCount = async (count: number, newest: string): Promise<void> => {
    await raftglass.tab("Incidents");
    await expect(panel).toContainText(newest);
    await clock.pass(1_000);
    await expect(cards).toHaveCount(count);
    await page.locator(".panel").getByRole("button", { name: pageText.panels.hide }).click();
    await expect(page.locator(".incident-count")).toHaveText(`${count}`);
  };

  await raftglass.show(exporter.address);
  await clock.stop();
  exporter.send(...beats(30, 1, [2, 3, 4, 5]), later(3_000));
  exporter.send(nodechange("update", node(3, "leader")), ...beats(20, 3, [2, 4, 5]));
  await expectCount(1, "node-3 was elected");
  exporter.send(...beats(15, 3, [2, 4]));
  await expectCount(2, "not answering the leader");
  exporter.send(...beats(15, 3, [2, 4, 5]));
  await expectCount(2, "node-5 didn't answer");
});

test("beside the graph, the sequence cuts off no count and adds no legend button", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  await raftglass.visit(`?exporter=${exporter.address}&view=both`);
  await expect(raftglass.badge).toHaveText("live");
  await clock.stop();
  exporter.send(...beats(30, 1, [2, 3, 4, 5]));
  const { part, fold } = sequenceOf(page);
  const caption = part.getByText(/messages in /);
  const legends = page.getByRole("button", { name: sequenceKeyText.open });
  await expect(legends).toHaveCount(1);
  await page.getByRole("button", { name: pageText.panels.hide }).click();
  await expect(page.locator(".incident-count")).toBeVisible();
  await clock.pass(1_000);
  await expect(legends).toHaveCount(1);

  // The count has a line of its own while the time axis shows.
  await fold.uncheck();
  await expect(caption).toBeInViewport({ ratio: 1 });
  expect(await caption.evaluate((each) => each.scrollWidth <= each.clientWidth)).toBe(true);
});
