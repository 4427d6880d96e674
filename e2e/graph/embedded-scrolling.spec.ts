/** A frame in a long page leaves the wheel and the finger to that page. */
import type { Page } from "@playwright/test";
import { EmbeddingPage, pageServer } from "../support/embedding-page.ts";
import { expect, test } from "../support/fixtures.ts";
import { type Listening, SUB_FOLDER } from "../support/servers.ts";

test.use({ hasTouch: true, viewport: { width: 430, height: 664 } });

let server: Listening;
test.beforeEach(async () => {
  server = await pageServer();
});
test.afterEach(() => server.close());

async function embed(page: Page, port: number, rest: string): Promise<EmbeddingPage> {
  const embedding = new EmbeddingPage(page);
  await embedding.open(
    `http://127.0.0.1:${server.port}/`,
    `http://127.0.0.1:${port}${SUB_FOLDER}?embed${rest}`,
  );

  await page.addStyleTag({
    content: "iframe { width: 390px; height: 400px; margin-bottom: 300vh }",
  });
  await embedding.ready();

  return embedding;
}

test("the page scrolls over an embedded graph, and a button undoes zooming", async ({
  page,
  site,
}) => {
  const embedding = await embed(page, site.port, "");
  await embedding.say({ type: "load", sample: true, id: 1 });
  await expect(embedding.frame.locator("#graph canvas[width]").first()).toBeVisible();
  const reset = embedding.frame.getByRole("button", { name: "Reset layout" });
  const scrolled = () => page.evaluate(() => window.scrollY);
  await page.mouse.move(200, 300);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, 100);
  await page.keyboard.up("Control");
  await reset.click();

  await page.mouse.move(200, 300);
  await page.mouse.wheel(0, 40);
  await expect.poll(scrolled).toBe(40);
  const browser = await page.context().newCDPSession(page);
  for (const y of [300, 270, 240, 210, 180]) {
    const type = y === 300 ? "touchStart" : "touchMove";
    await browser.send("Input.dispatchTouchEvent", { type, touchPoints: [{ x: 200, y }] });
  }

  await browser.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await expect.poll(scrolled).toBeGreaterThan(100);
  await expect(reset).toBeHidden();
});

test("a lesson in a small frame shows its text without scrolling", async ({ page, site }) => {
  const { frame } = await embed(page, site.port, "#lesson=election/votes");
  await expect(frame.locator(".lesson-text")).toBeInViewport({ ratio: 1 });
  await expect(frame.locator(".ring-picture")).toBeInViewport({ ratio: 1 });
});
