/** An error in rendering never leaves the page blank. */
import type { Page } from "@playwright/test";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { expect, test } from "../support/fixtures.ts";

test.use({ expected: /broken on purpose|NotFoundError/ });

/** Makes React fail whenever it creates the header, until `data-mended` is set on the body. */
async function breakHeader(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Reflect.set(document, "createElement", (name: string) => {
      if (name === "header" && !document.body.hasAttribute("data-mended")) {
        throw new Error("<b>broken on purpose</b>");
      }
      return document.createElementNS("http://www.w3.org/1999/xhtml", name);
    });
  });
}

test("the page renders anew when something else has removed its elements", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  const header = await raftglass.header.elementHandle();

  // A content blocker does this. React then fails when it removes the element itself.
  await page.locator(".summary").evaluate((summary) => summary.remove());
  await page.keyboard.press("s");
  await expect.poll(() => header?.evaluate(({ isConnected }) => isConnected)).toBe(false);
  await expect(raftglass.header).toContainText("node-1 leads");
  await page.keyboard.press("Escape");
  await expect(raftglass.summary).toBeVisible();
  await expect(raftglass.names).toHaveCount(5);
});

test("an error before the first render is named", async ({ page, raftglass, exporter }) => {
  await page.addInitScript(() => {
    window.reportError = () => {};
    Object.defineProperty(document, "referrer", {
      get() {
        throw new Error("broken on purpose");
      },
    });
  });

  await raftglass.open(exporter.address);
  await expect(page.getByRole("alert")).toContainText("broken on purpose");
  await expect(page.getByRole("button")).toHaveText([pageText.failure.reload]);
});

test("an error that comes back is named, and the page can be tried again", async ({
  page,
  raftglass,
  exporter,
}) => {
  await breakHeader(page);
  await raftglass.open(exporter.address);
  await expect(page.getByRole("heading", { name: pageText.failure.title })).toBeVisible();
  await expect(page.getByRole("alert")).toContainText("<b>broken on purpose</b>");
  await page.evaluate(() => document.body.toggleAttribute("data-mended"));
  await page.getByRole("button", { name: pageText.failure.retry }).click();
  await expect(raftglass.header).toContainText("node-1 leads");
});
