/** Files as people have them, opened in the page. */
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { expect, test } from "../fixtures.ts";
import { pageText } from "../../src/app/parts/page.text.ts";
import { startText } from "../../src/app/start/start.text.ts";

const pathOf = (name: string): string => fileURLToPath(new URL(`../../${name}`, import.meta.url));
const FILES = "testing/core/files";
const LOGS = "testing/logs/etcd-3.5-json";

for (const name of ["powershell.ndjson", "plain.ndjson", "array.json", "devtools.har"]) {
  test(`${name} opens`, async ({ page, plain }) => {
    await plain.open();
    await page.getByLabel(startText.recording.input).setInputFiles(pathOf(`${FILES}/${name}`));
    await plain.tab(pageText.panels.titles.nodes);
    await expect(plain.names).toHaveText(["Málaga-2", "node-3", "Zürich-1"]);
    const hasTimes = !/plain|array/.test(name);
    const note = page.getByText("they are shown 100 ms apart");
    await (hasTimes ? expect(note).toBeHidden() : expect(note).toBeVisible());
  });
}

/** As from a file manager: Playwright itself drops only what a page can make. */
async function drop(page: Page, ...files: readonly string[]): Promise<void> {
  const client = await page.context().newCDPSession(page);
  const data = { items: [], files: [...files], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await client.send("Input.dispatchDragEvent", { type, x: 200, y: 200, data });
}

test("a folder that is dropped opens as the logs of a cluster", async ({ page, plain }) => {
  await plain.open();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();
  await expect(async () => {
    await drop(page, pathOf(LOGS));
    await expect(plain.health).toContainText("etcd-b", { timeout: 2_000 });
  }).toPass();
});

test("?recording= may stand several times", async ({ page, plain }) => {
  await plain.open();
  const own = page.url();
  await page.route(/^[^?]*\/logs\/etcd-.\.log$/, (route) =>
    route.fulfill({ path: pathOf(`${LOGS}/${new URL(route.request().url()).pathname.slice(6)}`) }),
  );
  const names = ["a", "b", "c"].map((member) => `recording=/logs/etcd-${member}.log`);
  await page.goto(`${own}?${names.join("&")}`);
  await expect(plain.health).toContainText("etcd-b");
  expect(new URL(page.url()).searchParams.getAll("recording")).toHaveLength(3);
});
