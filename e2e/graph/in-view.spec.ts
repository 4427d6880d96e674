/** Gestures and long numbers push nothing out of its place. */
import { expect, test } from "../support/fixtures.ts";
import { middle } from "../support/raftglass.ts";
import { FIVE, UUIDS, state } from "../support/wire.ts";

test.use({ viewport: { width: 1_280, height: 720 } });

test("dragging keeps all nodes whole, and panning keeps some in view", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.showAtRest(exporter.address);
  const { x, y, width, height } = (await raftglass.graph.boundingBox())!;

  const countWhole = async (): Promise<number> => {
    const radius = await page.evaluate(() => window.raftglass.discs[0]?.radius ?? Infinity);
    const places = await raftglass.places(UUIDS);
    return places.filter((at) => Math.min(at.x, at.y, width - at.x, height - at.y) >= 1.3 * radius)
      .length;
  };

  const dragged = UUIDS[3]!;
  const from = await raftglass.placeOf(dragged);
  const to = middle(await raftglass.places(UUIDS));
  await raftglass.drag(dragged, to.x - from.x, to.y - from.y);
  expect(await countWhole()).toBe(5);
  await raftglass.drag(dragged, 700, 0);
  expect(await countWhole()).toBe(5);

  for (let n = 0; n < 3; n++) {
    await page.mouse.move(x + 4, y + 4);
    await page.mouse.down();
    await page.mouse.move(x + width, y + height, { steps: 3 });
    await page.mouse.up();
  }

  await raftglass.idle();
  expect(await countWhole()).toBeGreaterThan(0);
  expect(await countWhole()).toBeLessThan(5);
});

test.describe(() => {
  test.use({ hasPanel: false });

  test("a serial number of 16 digits stays on its cell", async ({ page, raftglass, exporter }) => {
    const entry = { index: 1, term: 1 };
    const raft = { term: 1, lastLogIndex: 1, lastLogTerm: 1, commitIndex: 1, lastEntries: [entry] };

    const write = {
      kind: "write",
      key: "x",
      value: "7",
      serial: Number.MAX_SAFE_INTEGER,
      ...entry,
    };

    const requests = [
      { ...write, id: 1, answer: "none" },
      { ...write, id: 2, answer: "ok" },
    ];

    exporter.greeting = [
      state(...FIVE.map((node, i) => ({ ...node, raft, ...(i === 0 && { requests }) }))),
    ];
    await raftglass.open(exporter.address);
    const cell = page.locator(".with-serial").first();
    await expect(cell).toHaveAccessibleName(/9007199254740991/);
    const box = (await cell.boundingBox())!;
    const tag = (await cell.locator(".log-serial").boundingBox())!;
    expect(tag.x + tag.width).toBeLessThanOrEqual(box.x + box.width);
  });
});
