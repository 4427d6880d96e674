/** A clicker alone gives a talk that has Raftglass in it. */
import type { FrameLocator, Page } from "@playwright/test";
import { deckServer } from "../support/deck.ts";
import { EmbeddingPage, pageServer } from "../support/embedding-page.ts";
import { expect, test } from "../support/fixtures.ts";
import { type Listening, SUB_FOLDER } from "../support/servers.ts";

declare const window: { answers: boolean[]; keys: string[]; ready: number };

/** Presses the key until the frame in view has no further step. Returns what each step showed. */
async function stepThrough(page: Page, key: string, shown: () => Promise<string>) {
  const steps: string[] = [];
  for (;;) {
    await page.evaluate(() => window.answers.splice(0));
    await page.keyboard.press(key);
    await page.waitForFunction(() => window.answers.length > 0);
    if (!(await page.evaluate(() => window.answers[0]))) return [...new Set(steps)];
    steps.push(await shown());
  }
}

test("Page Down alone leads through the sample deck, and Page Up back", async ({ page }) => {
  test.slow();
  const server = await deckServer();
  await page.addInitScript(() => {
    Object.assign(window, { answers: [], ready: 0 });
    addEventListener("message", ({ data }: MessageEvent<{ type: string; stepped?: boolean }>) => {
      if (data.stepped !== undefined) window.answers.push(data.stepped);
      if (data.type === "ready") window.ready++;
    });
  });
  await page.goto(`http://127.0.0.1:${server.port}/`);
  await page.waitForFunction(() => window.ready === 2);

  const slide = page.locator("section.present");
  const frame = slide.frameLocator("iframe");
  const lessonStep = async () =>
    (await frame.locator(".lesson-steps > span").last().textContent()) ?? "";
  const chapter = async () =>
    /\d of 9|$/.exec((await frame.locator(".step-progress h2").textContent()) ?? "")?.[0] ?? "";
  const chapters = Array.from({ length: 9 }, (_, index) => `${index + 1} of 9`);

  await expect(slide).toContainText("How five servers");
  await page.keyboard.press("PageDown");
  const steps = await stepThrough(page, "PageDown", lessonStep);
  expect(steps.length).toBeGreaterThan(3);
  await expect(slide).toContainText("Now a real cluster");

  await page.keyboard.press("PageDown");
  expect((await stepThrough(page, "PageDown", chapter)).filter(Boolean)).toEqual(chapters);
  await expect(slide).toContainText("Questions?");

  await page.keyboard.press("PageUp");
  expect((await stepThrough(page, "PageUp", chapter)).filter(Boolean)).toEqual(
    chapters.toReversed(),
  );
  await expect(slide).toContainText("Now a real cluster");

  await page.keyboard.press("PageUp");
  expect(await stepThrough(page, "PageUp", lessonStep)).toEqual(steps.toReversed());
  await expect(slide).toContainText("How five servers");
  await server.close();
});

test("after a click in its frame, no press of the clicker is lost", async ({ page }) => {
  const server = await deckServer();
  await page.goto(`http://127.0.0.1:${server.port}/#/1`);
  const slide = page.locator("section.present");
  const frame = slide.frameLocator("iframe");
  await frame.locator(".lesson").evaluate(() => location.replace("#lesson=election/return/end"));
  await expect(frame.getByRole("button", { name: "The end" })).toBeDisabled();

  await frame.locator(".lesson-stage").click();
  await page.keyboard.press("PageDown");
  await expect(slide).toContainText("Now a real cluster");
  await server.close();
});

test.describe("a frame of another site", () => {
  test.use({ expected: /screen-wake-lock is not allowed/ });
  let server: Listening;
  test.beforeAll(async () => {
    server = await pageServer();
  });
  test.afterAll(() => server.close());

  async function open(page: Page, site: Listening, address: string): Promise<EmbeddingPage> {
    const embedding = new EmbeddingPage(page);
    await embedding.open(
      `http://localhost:${server.port}/`,
      `http://127.0.0.1:${site.port}${SUB_FOLDER}${address}`,
    );
    await page.locator("iframe").evaluate((frame) => {
      Object.assign(frame, { width: 800, height: 450 });
      window.keys = [];
      addEventListener("keydown", ({ key }) => window.keys.push(key));
    });
    await embedding.ready();
    return embedding;
  }

  const hasKeys = (frame: FrameLocator): Promise<boolean> =>
    frame.locator("html").evaluate(() => document.hasFocus());

  async function expectKeysBack(page: Page, frame: FrameLocator): Promise<void> {
    await expect.poll(() => hasKeys(frame)).toBe(false);
    await page.waitForFunction(() => document.activeElement === document.body);
    await page.keyboard.press("x");
    expect(await page.evaluate(() => window.keys.splice(0))).toEqual(["x"]);
  }

  for (const [address, last] of [
    ["?embed#lesson=election", "Election"],
    ["?embed&lecture=election/votes,split-vote/together,split-vote/nobody", "3 of 3"],
    ["?embed&sample=partition", "step 5 of 5"],
    ["?embed&projector#lesson=introduction", "Raft"],
  ] as const) {
    test(`${address} answers quick requests, and stays within its steps`, async ({
      page,
      site,
    }) => {
      const embedding = await open(page, site, address);
      const ids = Array.from({ length: 40 }, (_, id) => id);
      await embedding.say(...ids.map((id) => ({ type: "next", id })));

      await embedding.answer(39);
      const answers = (await embedding.said("done")).map(({ stepped }) => (stepped ? "y" : "n"));
      expect(answers.join("")).toMatch(/^y{3,}n+$/);
      await expect(embedding.frame.locator(".page")).toContainText(last);

      await embedding.say({ type: "previous", id: 40 });
      expect(await embedding.answer(40)).toMatchObject({ about: "previous", stepped: true });
      expect(await hasKeys(embedding.frame)).toBe(false);
    });
  }

  test("`load` still leaves the lesson, and a picture has no steps", async ({ page, site }) => {
    const embedding = await open(page, site, "?embed#lesson=election");
    await embedding.say({ type: "previous", id: 1 });
    expect((await embedding.answer(1)).stepped).toBe(false);
    await embedding.say({ type: "load", lesson: "split-vote", id: 2 });
    await expect(embedding.frame.getByRole("heading", { level: 1 })).toContainText("Split vote");

    await embedding.say({ type: "load", sample: true, id: 3 });
    await embedding.answer(3);
    await embedding.say({ type: "next", id: 4 });
    expect((await embedding.answer(4)).stepped).toBe(false);
  });

  test("a teacher's own question doesn't hold the clicker up", async ({ page, site }) => {
    const run =
      "!2,('pace':'classroom'),!!0,'time-out-now',1**,5400000," +
      "!!5100000,'First','Who%3F',!'S1','S2'*,0,'It_timed_out.'*,!5400000,'Last'**,'student'e";
    const embedding = await open(page, site, `?embed#run=${run}`);
    await embedding.say({ type: "next", id: 1 });
    await expect(embedding.frame.getByText("It timed out.")).toBeVisible();
    await embedding.say({ type: "next", id: 2 });
    await expect(embedding.frame.getByText("Last", { exact: true })).toBeVisible();
    await embedding.say({ type: "next", id: 3 });
    expect((await embedding.answer(3)).stepped).toBe(false);
  });

  test("hands the keys back after its last step, and before its first", async ({ page, site }) => {
    const { frame } = await open(page, site, "?embed#lesson=election/return/end");
    await expect(frame.getByRole("button", { name: "The end" })).toBeDisabled();
    await frame.locator(".lesson-stage").click();
    await page.keyboard.press("PageDown");
    await expectKeysBack(page, frame);
    await expect(frame.getByRole("heading", { level: 1 })).toContainText("Election");

    await open(page, site, "?embed&sample=partition&step=2");
    await frame.locator(".step-place").click();
    await page.keyboard.press("PageUp");
    await expect(frame.locator(".step-place")).toContainText("step 1 of 5");
    expect(await hasKeys(frame)).toBe(true);
    await page.keyboard.press("PageUp");
    await expectKeysBack(page, frame);
    await expect
      .poll(() => new EmbeddingPage(page).said("beyond"))
      .toMatchObject([{ about: "previous", stepped: false }]);
  });

  test("hands them back on an Esc that has nothing else to do", async ({ page, site }) => {
    const { frame } = await open(page, site, "?embed&election=pfsd&step=1");
    await frame.locator(".step-place").click();
    await page.keyboard.press("Escape");
    await expect(frame.locator(".step-place")).toHaveCount(0);

    await frame.locator("#graph").press("Home");
    for (const key of ["Escape", "?", "Escape", "F5", "Escape"]) {
      await page.keyboard.press(key);
      await expect(frame.getByRole("dialog")).toHaveCount(key === "?" ? 1 : 0);
      expect(await hasKeys(frame), `after ${key}`).toBe(true);
    }

    await page.keyboard.press("Escape");
    await expectKeysBack(page, frame);
  });

  test("hands them back on an Esc at the lecture's question, which stays", async ({
    page,
    site,
  }) => {
    test.slow();
    const { frame } = await open(page, site, "?embed&sample=lecture&write=11-3&step=5");
    const sentence = frame.locator(".step-sentence");
    await expect(sentence).toContainText("host-4 refuses", { timeout: 120_000 });
    await sentence.click();
    await page.keyboard.press("PageDown");
    await expect(sentence).toContainText("Which stays?");

    await page.keyboard.press("Escape");
    await expectKeysBack(page, frame);
    await expect(sentence).toContainText("Which stays?");
  });

  test("a live cluster has no next step, and hands them back", async ({ page, site, exporter }) => {
    const { frame } = await open(page, site, `?embed&exporter=127.0.0.1:${exporter.port}`);
    await frame.locator(".question .primary").click();
    await frame.locator("#graph").press("PageDown");
    await expectKeysBack(page, frame);
  });
});
