/** Which nodes have a lane of the tape where there are many; and the tape under a finger. */
import { expect, test } from "./fixtures.ts";
import { listenToBrush, written } from "./written.ts";
import { tapeText, timeText } from "../src/app/time/time.text.ts";

test("of many nodes four have a lane, and all others share one", async ({
  page,
  raftglass,
  exporter,
}) => {
  await listenToBrush(page);
  exporter.greeting = [manyState(50)];
  await raftglass.show(exporter.address, 50);
  const tape = page.getByRole("slider", { name: tapeText.label });
  await expect(tape.locator("canvas")).toBeVisible();
  let widest = 0;
  for (const width of [390, 768, 1_280, 1_920]) {
    await page.setViewportSize({ width, height: 844 });
    await expect
      .poll(async () => (await tape.locator("canvas").boundingBox())?.width ?? 0)
      .not.toBe(widest);
    const box = await tape.boundingBox();
    widest = box?.width ?? 0;
    expect(box?.x).toBeGreaterThanOrEqual(0);
    expect((box?.x ?? 0) + widest).toBeLessThanOrEqual(width);
    // What was written before it was as wide does not count.
    await written(page);
    const texts: string[] = [];
    await expect
      .poll(async () => {
        texts.push(...(await written(page)));
        return [texts.includes("node-1"), texts.includes("46 more")];
      }, `${width} pixels`)
      .toEqual([true, true]);
    expect(new Set(texts.filter((text) => text.startsWith("node-"))).size).toBe(4);
  }
});

function manyState(count: number): string {
  const nodes = Array.from({ length: count }, (_, n) => ({
    uuid: `uuid-${n + 1}`,
    commonName: `node-${n + 1}`,
    addr: "",
    state: n === 0 ? "leader" : "follower",
  }));
  return JSON.stringify({ type: "state", data: { nodes } });
}

test.describe("with a finger", () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });

  test("the line above the strip says what a tap does", async ({ page, raftglass, exporter }) => {
    exporter.beat(500);
    await raftglass.open(exporter.address);
    await expect(page.getByText(tapeText.fingerHint)).toBeVisible();
    await page.getByRole("slider", { name: tapeText.label }).tap();
    await expect(page.getByRole("button", { name: timeText.goLive })).toBeVisible();
  });
});
