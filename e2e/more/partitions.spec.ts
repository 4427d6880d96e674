/** Partitions of the network: by a list, by a line, by keyboard; and how they are drawn. */
import { tabTo, withLeader, node } from "../classroom.ts";
import { expect, test } from "../fixtures.ts";
import type { Raftglass } from "../raftglass.ts";
import { nodeState, partition } from "../find.ts";
import { actionsText, nodeActionText } from "../../src/app/teach/simulation.text.ts";

/** Pixels around a node, on all layers: in the colour of alarms, and in that of a side's letter. */
async function marksAround(
  raftglass: Raftglass,
  uuid: string,
): Promise<{ ring: number; letter: number }> {
  const { x, y } = await raftglass.placeOf(uuid);
  return raftglass.graph.locator("canvas").evaluateAll(
    (elements, at) => {
      const marks = { ring: 0, letter: 0 };
      for (const canvas of elements as HTMLCanvasElement[]) {
        const ratio = canvas.width / canvas.clientWidth;
        const box = [at.x - 40, at.y - 40, 80, 80].map((side) => Math.round(side * ratio));
        const [left = 0, top = 0, width = 1, height = 1] = box;
        const data = canvas.getContext("2d")?.getImageData(left, top, width, height).data ?? [];
        for (let place = 0; place < data.length; place += 4) {
          const [red = 0, green = 0, blue = 0, alpha = 0] = data.slice(place, place + 4);
          if (alpha > 200 && red > 150 && green < 90 && blue < 60) marks.ring += 1;
          if (alpha > 200 && red + green + blue < 120) marks.letter += 1;
        }
      }
      return marks;
    },
    { x, y },
  );
}

test("on a phone the network is cut by a list or by a line, and the sides are drawn", async ({
  page,
  plain,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await withLeader(plain);
  await plain.idle();
  const place = await plain.placeOf("node-2");
  const marks = () => Promise.all([marksAround(plain, "node-2"), marksAround(plain, "node-3")]);
  const before = await marks();
  expect(before.map(({ ring }) => ring)).toEqual([0, 0]);
  await page.getByRole("checkbox", { name: "node-1" }).check();
  await page.getByRole("checkbox", { name: "node-2" }).check();
  await page.getByRole("button", { name: "Cut", exact: true }).click();
  await expect(partition(page)).toContainText("Cut: node-1, node-2 |");
  await plain.idle();
  expect(await plain.placeOf("node-2"), "nobody moves for it").toEqual(place);
  // Both sides have a letter, and only the one without a majority has a ring.
  const [minority, majority] = await marks();
  expect(minority.letter).toBeGreaterThan(before[0].letter + 40);
  expect(majority.letter).toBeGreaterThan(before[1].letter + 40);
  expect(minority.ring).toBeGreaterThan(majority.ring + 40);
  await page.getByRole("button", { name: actionsText.heal }).click();
  await expect(partition(page)).toHaveCount(0);
  await plain.idle();

  await page.getByRole("button", { name: actionsText.drawLine }).click();
  const hint = page.getByText(actionsText.drawLineHint);
  await expect(hint).toBeVisible();
  const { x, y } = await plain.pointOf("node-1");
  const box = await hint.boundingBox();
  const isUnder =
    box !== null && y > box.y && y < box.y + box.height && x > box.x && x < box.x + box.width;
  expect(isUnder, "no node is under the hint").toBe(false);
  // Between node-1 and node-2 above, and the others.
  const [two, three, five] = [
    await plain.pointOf("node-2"),
    await plain.pointOf("node-3"),
    await plain.pointOf("node-5"),
  ];
  await page.mouse.move((x + five.x) / 2, (y + five.y) / 2);
  await page.mouse.down();
  await page.mouse.move((two.x + three.x) / 2, (two.y + three.y) / 2, { steps: 4 });
  await page.mouse.up();
  await expect(partition(page)).toHaveText(
    /^Cut: (node-1, node-2 \| node-3, node-4, node-5|node-3, node-4, node-5 \| node-1, node-2)/,
  );
});

test("keyboard alone: a node is stopped and started again, and the network is cut", async ({
  page,
  plain,
}) => {
  await withLeader(plain);
  const { keyboard } = page;
  await page.getByRole("tab", { name: "Act", exact: true }).focus();
  await tabTo(page, page.getByRole("button", { name: "Stop", exact: true }));
  await keyboard.press("Enter");
  await expect(nodeState(page)).toHaveText("stopped");
  await page.getByRole("tab", { name: "Act", exact: true }).focus();
  await tabTo(page, page.getByRole("button", { name: nodeActionText.restart.label, exact: true }));
  await keyboard.press("Enter");
  await expect(nodeState(page)).toContainText("follower");
  for (const name of ["node-1", "node-4"]) {
    await tabTo(page, page.getByRole("checkbox", { name }));
    await keyboard.press("Space");
  }
  await tabTo(page, page.getByRole("button", { name: "Cut", exact: true }));
  await keyboard.press("Enter");
  await expect(partition(page)).toContainText("Cut: node-1, node-4 |");
  await tabTo(page, page.getByRole("button", { name: actionsText.heal }));
  await keyboard.press("Enter");
  await expect(partition(page)).toHaveCount(0);

  await test.step("a right click on a node opens its menu", async () => {
    await plain.idle();
    const uuid = await node(page).inputValue();
    const { x, y } = await plain.pointOf(uuid);
    await page.mouse.click(x, y, { button: "right" });
    await page.getByRole("menuitem", { name: "Stop" }).click();
    await expect(nodeState(page)).toHaveText("stopped");
    await page.getByRole("button", { name: actionsText.writeHere }).click();
    await expect(
      page.getByRole("tabpanel", { name: "Act" }).getByText("node-1 does not run."),
    ).toBeVisible();
    await page.getByRole("button", { name: nodeActionText.restart.label, exact: true }).click();
    await expect(nodeState(page)).toContainText("follower");
    await expect(
      page.getByRole("tabpanel", { name: "Act" }).getByText("node-1 does not run."),
    ).toHaveCount(0);
  });
});
