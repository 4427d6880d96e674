/** The latest messages beside the graph, the Messages button, and a row's JSON. */
import { axeFinds } from "../support/axe.ts";
import { Exporter } from "../support/exporter.ts";
import { chooseInHeader } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { findIntersections, findLayoutFaults } from "../support/on-top.ts";
import {
  FIVE,
  KEEP_ALIVE,
  UUIDS,
  event,
  heartbeats,
  node,
  nodechange,
  state,
} from "../support/wire.ts";

const [FIRST = "", SECOND = ""] = UUIDS;
const GREETING = [state(...FIVE), event(SECOND, FIRST, "<b>write</b>"), ...heartbeats()];

test.use({ hasPanel: false });

test("the keyboard opens a row, folds the pane and reaches all messages", async ({
  page,
  raftglass,
  exporter,
}) => {
  const pane = page.getByRole("region", { name: "Latest messages" });
  const messages = page.getByRole("button", { name: "Messages", exact: true });
  exporter.greeting = GREETING;
  await raftglass.open(exporter.address);

  await expect(pane.getByRole("list").first().getByRole("listitem")).toHaveText([
    /write/,
    /heartbeat×4/,
    /heartbeat-reply×4/,
  ]);

  expect(await axeFinds(page)).toEqual([]);
  await pane.focus();
  for (const key of ["ArrowDown", "ArrowDown", "ArrowUp", "Enter"]) await page.keyboard.press(key);
  await expect(page.getByRole("dialog")).toContainText('"details": "<b>write</b>"');
  expect(await axeFinds(page)).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(pane.getByRole("button", { name: "Show JSON" }).first()).toBeFocused();

  const box = await raftglass.graph.boundingBox();
  await messages.press("Enter");
  await expect(page.getByRole("tab", { name: "Messages" })).toBeFocused();
  expect(await raftglass.graph.boundingBox(), "the graph stays put").toEqual(box);
  expect(await axeFinds(page)).toEqual([]);
  await page.getByRole("button", { name: "Fold the panel" }).press("Enter");
  await expect(messages).toBeFocused();

  const unfold = page.getByRole("button", { name: "Latest", exact: true });
  await pane.getByRole("button", { name: "Fold" }).press("Enter");
  await expect(unfold).toBeFocused();
  await page.reload();
  await unfold.press("Enter");
  await expect(pane).toBeFocused();
});

test("nothing is covered at any size, and a phone has them in its menu", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = GREETING;
  await raftglass.open(exporter.address);
  await expect(page.getByRole("region", { name: "Latest messages" })).toBeVisible();
  const wrongs = async () => [
    ...(await findIntersections(page)),
    ...(await findLayoutFaults(page, FIVE)),
  ];
  for (const [width, height] of [
    [1_280, 720],
    [768, 1_024],
    [390, 664],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect.poll(wrongs).toEqual([]);
  }

  await chooseInHeader(page, "Messages");
  await expect(raftglass.feed.first()).toBeInViewport();
  await raftglass.feed.first().click();
  await expect(page.getByRole("dialog")).toBeInViewport({ ratio: 1 });
});

test("a message that the merge wrote is not passed off as the exporter's", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [state(node(1), node(2, "unreachable"))];
  const other = await Exporter.open({
    greeting: [state(node(1, "leader"), node(2, "current|follower"))],
  });
  await raftglass.open(`${exporter.address},${other.address}`);
  await expect.poll(() => other.viewers).toBe(1);
  other.beat(200, () => [event(SECOND, FIRST, "from-afar")]);
  await page.getByRole("region", { name: "Latest messages" }).getByText("from-afar").click();
  await expect(page.getByRole("dialog")).toContainText("may have written or changed");
  await other.kill();
});

test("the list counts only its rows, and offers a node that has left", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [...GREETING, KEEP_ALIVE, nodechange("delete", { uuid: SECOND })];
  await raftglass.open(exporter.address);
  await page.getByRole("button", { name: "Messages", exact: true }).click();
  await expect(raftglass.feed.first()).toContainText("node-2");
  const count = page.locator(".feed-state p");
  await expect(count).toHaveText(/^\d+ rows$/);

  const all = await count.textContent();
  await page.getByRole("combobox", { name: "Node" }).selectOption("node-2");
  await expect(count).toHaveText(new RegExp(`^[1-9]\\d* of ${all}$`));
});
