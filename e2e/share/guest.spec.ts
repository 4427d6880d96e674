/** A frame in an article or a slide takes nothing that it wasn't given. */
import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { type Listening, SUB_FOLDER, httpServer, staticServer } from "../support/servers.ts";
import { CAPTURE, Command } from "../support/command.ts";

let articles: Listening;
test.beforeAll(async () => {
  // The query is the frame's attributes.
  articles = await httpServer(({ url = "" }, response) => {
    const attributes = decodeURIComponent(url.slice(url.indexOf("?") + 1));
    response.writeHead(200, { "Content-Type": "text/html" }).end(
      `<!doctype html><title>An article</title><link rel="icon" href="data:," />
      <textarea autofocus></textarea><div style="height: 3000px"></div>
      <iframe width="640" height="360" ${attributes}></iframe>`,
    );
  });
});
test.afterAll(() => articles.close());

/** Opens an article of another site, whose frame is far below the fold. */
async function openArticle(page: Page, address: string, attributes = "") {
  const query = encodeURIComponent(`src="${address}" ${attributes}`);
  await page.goto(`http://localhost:${articles.port}/?${query}`);
  return page.frameLocator("iframe");
}

const pageOf = ({ port }: Listening): string => `http://127.0.0.1:${port}${SUB_FOLDER}`;

for (const [address, text] of [
  ["?embed#lesson=election", "Election"],
  ["#lesson=introduction", "Raft"],
  ["?embed&exporter=127.0.0.1:1", "A link wants to connect"],
  ["?embed&sample=partition", "step 1 of 5"],
] as const) {
  test(`${address} leaves the keys and the scroll position alone`, async ({ page, site }) => {
    const frame = await openArticle(page, pageOf(site) + address);
    await expect(frame.locator(".page")).toContainText(text);

    await page.keyboard.type("a comment");
    await expect(page.locator("textarea")).toHaveValue("a comment");
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });
}

test.describe("without the server's token", () => {
  test.use({ expected: /status of 40[13]/ });

  test("the dialog that asks for the link waits for the reader", async ({ page }) => {
    const origin = `http://localhost:${articles.port}`;
    const server = await Command.start(
      "serve",
      "--port=0",
      "--exporter=127.0.0.1:1",
      "--embed-from",
      origin,
    );
    const frame = await openArticle(page, `${new URL(server.page).origin}/?embed`);
    await expect(frame.locator("dialog[open]")).toHaveCount(1);

    await page.keyboard.type("a comment");
    await expect(page.locator("textarea")).toHaveValue("a comment");
    expect(await page.evaluate(() => scrollY)).toBe(0);
    await frame.getByRole("textbox", { name: "Link or token" }).fill("a link");
    await server.stop();
  });
});

test("a story begins when it is first seen", async ({ page, site }) => {
  await page.clock.install();
  const frame = await openArticle(page, `${pageOf(site)}?embed&sample=partition`);
  const place = frame.locator(".step-place");
  await expect(place).toContainText("step 1 of 5");
  await page.clock.runFor(11_000);
  await expect(place).toContainText("step 1 of 5");

  await page.locator("iframe").scrollIntoViewIfNeeded();
  await expect(place).toContainText("step 5 of 5");
});

test("so does a recording", async ({ page }) => {
  const site = await staticServer({ "capture.ndjson": await readFile(CAPTURE, "utf8") });
  const frame = await openArticle(page, `${pageOf(site)}?embed&time&recording=capture.ndjson`);
  const button = frame.locator(".time .play");
  await expect(button).toHaveAccessibleName(/Play/);

  await page.locator("iframe").scrollIntoViewIfNeeded();
  await expect(button).toHaveAccessibleName(/Pause/);
  await site.close();
});

test("the graph has pixels to spare for a slide that magnifies it", async ({ page, site }) => {
  const frame = await openArticle(page, `${pageOf(site)}?embed&election=pfsd`);
  await page.locator("iframe").scrollIntoViewIfNeeded();
  await expect(frame.locator("#graph canvas").first()).toHaveAttribute("width", "1280");
});

test.describe("in a sandbox", () => {
  test.use({ expected: /CORS policy/ });

  test("the page says what to allow, and then works", async ({ page, site }) => {
    const address = `${pageOf(site)}?embed#lesson=election`;
    const frame = await openArticle(page, address, 'sandbox="allow-scripts"');
    await expect(frame.locator("main")).toContainText("add allow-scripts allow-same-origin");

    await openArticle(page, address, 'sandbox="allow-scripts allow-same-origin"');
    await expect(frame.getByRole("heading", { level: 1 })).toContainText("Election");
  });
});
