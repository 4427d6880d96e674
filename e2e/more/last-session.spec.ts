/** The offer to reopen the last session after a reload or a crash. */
import type { Page } from "@playwright/test";
import { expect, test } from "../fixtures.ts";
import { UUIDS, event, takeover } from "../wire.ts";
import { playButton, playhead } from "../find.ts";
import { captureText } from "../../src/app/capture/capture.text.ts";

test.use({ sinceStart: true });

/** So many chunks are in the browser's storage. */
function chunks(page: Page): Promise<number> {
  return page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const open = indexedDB.open("raftglass");
        open.addEventListener("success", () => {
          const stores = open.result.objectStoreNames;
          if (!stores.contains("chunks")) resolve(0);
          else {
            const count = open.result.transaction("chunks").objectStore("chunks").count();
            count.addEventListener("success", () => resolve(count.result));
          }
        });
      }),
  );
}

const { lastSession } = captureText;
const offer = (page: Page) => page.getByText(lastSession.title);
const choice = (page: Page) => page.getByRole("checkbox", { name: lastSession.save });

/** The button of the strip that plays has the focus, and the strip's keys work. */
async function expectToPlayByKeys(page: Page): Promise<void> {
  await expect(playButton(page)).toBeFocused();
  await page.keyboard.press("Home");
  await expect(playhead(page)).toHaveText("00:00.000");
}

test("the start page offers the last session, which shows what was seen", async ({
  page,
  plain,
  exporter,
}) => {
  await plain.open(exporter.address);
  await page.getByRole("button", { name: "Connect", exact: true }).press("Enter");
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeFocused();
  exporter.send(...takeover());
  await expect(plain.health).toContainText("node-2 leads");
  await expect.poll(() => chunks(page)).toBeGreaterThan(0);
  await page.goto(page.url().split("?")[0] ?? "");
  await expect(offer(page)).toBeVisible();
  await page.getByRole("button", { name: lastSession.open, exact: true }).press("Enter");
  await expect(plain.health).toContainText("node-2 leads");
  // The offer is gone, and what plays has the focus: its keys work at once.
  await expectToPlayByKeys(page);
});

test("the last session can be deleted, and saving it switched off", async ({
  page,
  plain,
  exporter,
}) => {
  await plain.open(exporter.address);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(page.getByRole("button", { name: captureText.record, exact: true })).toBeVisible();
  exporter.send(event(UUIDS[0] ?? "", UUIDS[1] ?? "", "heartbeat"));
  await expect.poll(() => chunks(page)).toBeGreaterThan(0);
  const start = page.url().split("?")[0] ?? "";
  await page.goto(start);
  await expect(offer(page)).toBeVisible();
  await page.getByRole("button", { name: lastSession.forget, exact: true }).press("Enter");
  await expect(offer(page)).toBeHidden();
  await expect(choice(page)).toBeFocused();
  await expect.poll(() => chunks(page)).toBe(0);

  await choice(page).uncheck();
  await plain.open(exporter.address);
  await expect(page.getByRole("button", { name: captureText.record, exact: true })).toBeVisible();
  exporter.send(event(UUIDS[0] ?? "", UUIDS[1] ?? "", "heartbeat"));
  await page.goto(start);
  await expect(choice(page)).not.toBeChecked();
  expect(await chunks(page)).toBe(0);
});
