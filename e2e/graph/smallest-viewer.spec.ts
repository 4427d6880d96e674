/** The example in src/viewer shows an election of an exporter that uses only the specification. */
import { type Page, expect, test } from "@playwright/test";
import { createServer } from "vite";
import { PALETTES } from "#viewer/core/picture/theme/index.ts";
import { Exporter } from "../support/exporter.ts";
import { UUIDS, event, nodechange } from "../support/wire.ts";

const [OLD = "", NEW = "", VOTER = ""] = UUIDS;
const { leader, candidate } = PALETTES.light.status;

/** The middle of the canvas's pixels of this colour, if there are enough of them for a disc. */
function discOf(page: Page, color: string) {
  return page
    .locator("canvas")
    .first()
    .evaluate((canvas: HTMLCanvasElement, hex) => {
      const { data, width } = canvas
        .getContext("2d")!
        .getImageData(0, 0, canvas.width, canvas.height);
      const wanted = Number.parseInt(`${hex.slice(1)}ff`, 16);
      const pixels = new DataView(data.buffer);
      const sum = { x: 0, y: 0, count: 0 };

      for (let i = 0; i < data.length / 4; i += 1) {
        if (pixels.getUint32(4 * i) !== wanted) continue;
        sum.x += i % width;
        sum.y += Math.floor(i / width);
        sum.count += 1;
      }

      return sum.count < 500 ? undefined : { x: sum.x / sum.count, y: sum.y / sum.count };
    }, color);
}

test("the smallest viewer shows an election, and reconnects", async ({ page }, { outputDir }) => {
  const exporter = await Exporter.open();
  const server = await createServer({
    root: "src/viewer/example",
    cacheDir: outputDir,
    logLevel: "error",
    server: { host: "127.0.0.1", port: 0, watch: null },
  });

  try {
    await server.listen();
    await page.goto(`${server.resolvedUrls!.local[0]}?host=${exporter.address}`);
    await expect(page.getByRole("status")).toContainText(`Connected to ${exporter.address}.`);
    await expect.poll(() => discOf(page, leader)).toBeDefined();

    exporter.send(
      nodechange("update", { uuid: OLD, state: "inactive" }),
      nodechange("update", { uuid: NEW, state: "candidate" }),
      event(NEW, VOTER, "request-vote"),
    );
    await expect.poll(() => discOf(page, leader)).toBeUndefined();
    await expect.poll(() => discOf(page, candidate)).toBeDefined();
    const stood = (await discOf(page, candidate))!;

    exporter.send(nodechange("update", { uuid: NEW, state: "leader" }));
    await expect.poll(() => discOf(page, candidate)).toBeUndefined();
    const crowned = (await discOf(page, leader))!;
    expect(Math.hypot(crowned.x - stood.x, crowned.y - stood.y)).toBeLessThan(20);

    await exporter.kill();
    await expect(page.getByRole("status")).toContainText("No connection");
    const again = await Exporter.open({ port: exporter.port });
    await expect(page.getByRole("status")).toContainText("Connected");
    await again.kill();
  } finally {
    await exporter.kill();
    await server.close();
  }
});
