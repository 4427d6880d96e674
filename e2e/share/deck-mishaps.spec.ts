/** The sample deck never strands a clicker: not in the speaker view, and not at a broken frame. */
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { FrameLocator, Page } from "@playwright/test";
import { DECK, REVEAL, deckServer } from "../support/deck.ts";
import { expect, test } from "../support/fixtures.ts";
import { type Listening, muteServer } from "../support/servers.ts";

declare const window: { answers: number };

test.use({ expected: /screen-wake-lock is not allowed|status of 404/ });

const servers: Listening[] = [];
test.afterEach(() => Promise.all(servers.splice(0).map((server) => server.close())));

async function serve(...args: Parameters<typeof deckServer>): Promise<string> {
  const server = await deckServer(...args);
  servers.push(server);
  return `http://127.0.0.1:${server.port}/`;
}

const slideOf = (deck: Page | FrameLocator) => deck.locator(".slides > section.present");
const frameOf = (deck: Page | FrameLocator) => slideOf(deck).frameLocator("iframe");
const stepOf = (deck: Page | FrameLocator) => frameOf(deck).locator(".lesson-steps > span").last();
const framesAt = (port: number): string =>
  DECK.replaceAll('src="raftglass/?', `src="http://127.0.0.1:${port}/?`);

/** Counts the frames' answers to presses. */
async function countAnswers(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.answers = 0;
    addEventListener("message", ({ data }: MessageEvent<{ stepped?: boolean; id?: string }>) => {
      if (data.stepped !== undefined && data.id === undefined) window.answers++;
    });
  });
}

/** Presses a key in one window, until the hall's frame has answered. */
async function press(from: Page, hall: Page, key: string): Promise<void> {
  const before = await hall.evaluate(() => window.answers);
  await from.keyboard.press(key);
  await hall.waitForFunction((count) => window.answers > count, before);
}

test("the hall's frame steps with the speaker's, also after a reload", async ({ page }) => {
  test.slow();
  await countAnswers(page);
  await page.goto(`${await serve()}#/1`);
  await expect(stepOf(page)).toContainText("1");
  await press(page, page, "PageDown");
  await press(page, page, "PageDown");

  // The speaker view opens in the middle of the lesson.
  const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("s")]);
  const preview = speaker.frameLocator("#current-slide iframe");
  const seen = new Set<string>();
  const expectSameStep = async (): Promise<string> => {
    const shown = (await stepOf(page).textContent()) ?? "";
    await expect(stepOf(preview)).toHaveText(shown);
    seen.add(shown);
    return shown;
  };
  await expectSameStep();

  // A click on the preview doesn't give its frame the keys.
  await speaker.locator("#current-slide iframe").click();
  for (const [from, key] of [
    [speaker, "PageDown"],
    [speaker, "PageDown"],
    [page, "PageDown"],
    [speaker, "PageUp"],
  ] as const) {
    await press(from, page, key);
    await expectSameStep();
  }
  expect(seen.size).toBeGreaterThan(1);

  const before = await expectSameStep();
  await Promise.all([speaker.waitForEvent("framenavigated"), page.reload()]);
  await expect(stepOf(page)).toHaveText(before);
  await expectSameStep();

  await speaker.locator("#upcoming-slide .overlay-element").click();
  for (;;) {
    await press(speaker, page, "PageDown");
    if ((await slideOf(page).locator("iframe").count()) === 0) break;
    await expectSameStep();
  }
  await expect(slideOf(page)).toContainText("Now a real cluster");
  await expect(slideOf(preview)).toContainText("Now a real cluster");
});

test("in the overview arrows choose slides, and the first slide's reload starts anew", async ({
  page,
}) => {
  await countAnswers(page);
  await page.goto(`${await serve()}#/1`);
  const first = (await stepOf(page).textContent()) ?? "";
  await page.keyboard.press("Escape");
  await page.keyboard.press("ArrowRight");
  await expect(slideOf(page)).toContainText("Now a real cluster");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Escape");
  expect(await page.evaluate(() => window.answers)).toBe(0);

  while ((await stepOf(page).textContent()) === first) await press(page, page, "PageDown");
  await page.keyboard.press("Home");
  await expect(page).not.toHaveURL(/#/);
  await page.reload();
  await page.keyboard.press("PageDown");
  await expect(stepOf(page)).toHaveText(first);
});

test("a reload keeps the recorded lecture's slide", async ({ page }) => {
  await countAnswers(page);
  await page.goto(`${await serve()}#/3`);
  const slide = () => page.evaluate<string>("frameInView()?.contentDocument.URL");
  // A press skips no slide that is still loading.
  const sentence = frameOf(page).locator(".step-sentence");
  await expect(sentence).toContainText("One server can crash");
  for (let presses = 0; presses < 4; presses++) await press(page, page, "PageDown");
  await expect.poll(slide).toContain("&slide=terms");

  await page.reload();
  await expect.poll(slide).toContain("&slide=terms");
  await page.waitForFunction("silent.size === 0");
  await expect(sentence).toContainText("Time is divided");
  await press(page, page, "PageUp");
  await expect.poll(slide).toContain("&slide=timers");
});

async function expectToPassFrames(page: Page): Promise<void> {
  for (const [key, text] of [
    ["PageDown", "Now a real cluster"],
    ["PageDown", "Questions?"],
    ["PageUp", "Now a real cluster"],
  ] as const) {
    await page.keyboard.press(key);
    await expect(slideOf(page).locator("iframe")).toHaveCount(1);
    // An impatient second press skips no further slide.
    const trigger = `Reveal.triggerKey(${key === "PageUp" ? 33 : 34});`;
    await page.evaluate(trigger.repeat(2));
    await expect(slideOf(page)).toContainText(text, { timeout: 15_000 });
  }
}

test("the deck moves on if its frames' server isn't running", async ({ page }) => {
  const gone = await muteServer();
  await gone.close();
  await page.goto(await serve(framesAt(gone.port)));
  await expectToPassFrames(page);
});

test("the deck moves on if it was opened by a double click", async ({ page }, info) => {
  const folder = info.outputPath("deck");
  await mkdir(folder, { recursive: true });
  await symlink(REVEAL, join(folder, "reveal"), "junction");
  await writeFile(join(folder, "index.html"), DECK);
  await page.goto(pathToFileURL(join(folder, "index.html")).href);
  await expectToPassFrames(page);
});

test("the deck moves on in the end if its frames' server hangs", async ({ page, clock }) => {
  const mute = await muteServer();
  servers.push(mute);
  await page.goto(`${await serve(framesAt(mute.port))}#/1`, { waitUntil: "domcontentloaded" });
  await expect(slideOf(page).locator("iframe")).toHaveCount(1);
  await page.keyboard.press("PageDown");
  await clock.pass(20_000);
  await expect(slideOf(page)).toContainText("Now a real cluster");
});

for (const [what, path, deck] of [
  ["its page", /\?embed/, DECK],
  ["its last script", /embed-listener/, DECK],
  ["its page, lazily", /\?embed/, DECK.replace("<iframe src=", "<iframe data-src=")],
] as const) {
  test(`a frame that is still loading ${what} isn't skipped`, async ({ page, clock }) => {
    const { promise, resolve } = Promise.withResolvers<void>();
    const address = await serve(deck, (asked) => path.test(asked) && promise);
    await countAnswers(page);
    await page.goto(`${address}#/1`, {
      waitUntil: path.test("?embed") ? "domcontentloaded" : "load",
    });
    await page.waitForFunction("Reveal.isReady() && silent.size === 0");

    await page.keyboard.press("PageDown");
    await clock.pass(5_000);
    resolve();
    await expect(stepOf(page)).toContainText(" of ");
    await page.waitForFunction("resumed.has(frameInView())");

    // The frame never got that press, so no answer will come.
    await clock.pass(20_000);
    await expect(slideOf(page).locator("iframe")).toHaveAttribute("title", "An election");
  });
}
