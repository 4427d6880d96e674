/** Logs that are dropped on the page: the reason of an election, its line, and a Raft group. */
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { incidentsText } from "#workbench/app/incidents/incidents.text.ts";
import { logsText } from "#diagnosis/app/logs.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";

const LOGS = fileURLToPath(new URL("../../tests/fixtures/logs/", import.meta.url));

test.use({ timezoneId: "UTC" });

/** As from a folder of the desktop. */
async function drop(page: Page, paths: readonly string[]): Promise<void> {
  const files = await Promise.all(
    paths.map(async (path) => ({
      name: path.split("/").at(-1) ?? path,
      text: await readFile(`${LOGS}${path}`, "utf8"),
    })),
  );

  await page.evaluate((dropped) => {
    const dataTransfer = new DataTransfer();
    for (const { name, text } of dropped) dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }, files);
}

test("three dropped logs say why the leader changed, and show the line @smoke", async ({
  page,
  plain,
}) => {
  await plain.open();
  // What takes files in is loaded by then.
  await expect(page.getByLabel(startText.recording.input)).toBeAttached();

  await expect(async () => {
    await drop(
      page,
      ["a", "b", "c"].map((name) => `etcd-3.5-json/etcd-${name}.log`),
    );
    await expect(plain.health).toContainText("etcd-b", { timeout: 5_000 });
  }).toPass();

  const cards = page.getByRole("list", { name: incidentsText.list }).getByRole("listitem");
  await expect(cards.first()).toContainText(/etcd-a probably stopped \(.+\)\./);
  await cards.first().getByRole("button", { name: incidentsText.details }).click();
  const place = logsText.place("etcd-a.log", 12);
  await cards.first().getByRole("button", { name: place }).click();

  const around = page.getByRole("region", { name: logsText.around });
  await expect(around.locator("[aria-current=true]")).toContainText("starting an etcd server");
  await expect(page.getByRole("heading", { name: place })).toBeVisible();

  // The line took the playhead to its time, and the playhead takes the list along.
  const current = page.getByRole("list", { name: logsText.list }).locator("[aria-current=true]");
  await expect(current).toContainText("10:00:19.700");
  await page.getByRole("button", { name: timeText.previousChange }).click();
  await expect(current).toContainText("10:00:08.412");

  await page.getByRole("searchbox", { name: logsText.search }).fill("msgheartbeat");
  await expect(page.getByRole("status").filter({ hasText: /^1 line$/ })).toBeVisible();
  await page.getByRole("list", { name: logsText.list }).getByRole("button").click();
  await expect(page.getByRole("heading", { name: "etcd-a.log, line 16" })).toBeVisible();

  await test.step("a clock that is corrected by hand moves what its member logged", async () => {
    await page.getByRole("searchbox", { name: logsText.search }).fill("");
    await page.getByText(logsText.members.title).click();
    const clock = page.getByLabel(logsText.members.clock("etcd-b"));
    await clock.fill("1.5");
    await clock.press("Enter");
    await expect(page.getByText(logsText.members.byHand)).toBeVisible();
    const lines = page.getByRole("list", { name: logsText.list });
    await expect(lines).toContainText("10:00:06.907");
    await page.getByRole("button", { name: logsText.members.reset }).click();
    await expect(lines).toContainText("10:00:08.407");
  });
});
