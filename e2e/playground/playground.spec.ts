/** The playground: a write is made and lost, by keys and by pointer, at every size. */
import type { Page } from "@playwright/test";
import { axeFinds } from "../support/axe.ts";
import { begin } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";

const sentence = (page: Page) => page.getByRole("main").getByRole("status").first();
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const log = (page: Page, name: RegExp) =>
  page.getByRole("region", { name: "Logs" }).getByRole("img", { name });

/** The size of the smallest text in view, and whether any reaches beyond the window. */
function measureText(): { smallest: number; isCutOff: boolean } {
  const shown = [...document.querySelectorAll(".playground *")].filter(
    (element) =>
      element.checkVisibility() &&
      [...element.childNodes].some((child) => child instanceof Text && child.data.trim() !== ""),
  );

  const sizes = shown.map((element) => Number.parseFloat(getComputedStyle(element).fontSize));
  const boxes = shown
    .filter((each) => !each.closest(".log-row"))
    .map((each) => each.getBoundingClientRect());
  const isCutOff = boxes.some(
    (box) => box.left < 0 || box.right > innerWidth || box.bottom > innerHeight,
  );

  return { smallest: Math.min(...sizes), isCutOff };
}

test("a stale leader's write is made and lost with keys alone", async ({ plain }) => {
  const { page } = plain;
  const { keyboard } = page;
  await page.setViewportSize({ width: 1_280, height: 720 });
  await begin(plain);
  await expect(sentence(page)).toHaveText("S1 leads term 1. Crash it and see who takes over.");
  await keyboard.press("Space");
  await keyboard.press("x");
  await expect(sentence(page)).toHaveText(
    "S1 was cut off: S1 leads term 1, but reaches no majority.",
  );
  await keyboard.press("w");
  for (const key of [">", ">", "Space"]) await keyboard.press(key);
  await expect(log(page, /, leader, term [2-9]/)).toBeVisible();
  await keyboard.press("Space");
  await expect(log(page, /^S1, leader, term 1: 1, 1, 1, 1$/)).toContainText("x = C≠");
  await keyboard.press("Home");
  await expect(button(page, "Reconnect S1")).toBeVisible();

  expect(await axeFinds(page)).toEqual([]);
  await keyboard.press("p");
  await expect.poll(() => page.evaluate(measureText)).toEqual({ smallest: 28, isCutOff: false });
  await keyboard.press("p");
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ colorScheme: "dark" });
  await expect.poll(() => page.evaluate(measureText)).toEqual({ smallest: 13, isCutOff: false });
  expect(await axeFinds(page)).toEqual([]);
  await page.setViewportSize({ width: 1_280, height: 720 });

  for (const key of ["h", "Space"]) await keyboard.press(key);
  await expect(log(page, /^S1, follower, term \d: 1, 1, 1, [2-9]/)).not.toContainText("x = C");
  await button(page, "Earlier").press("Enter");
  await page.getByRole("button", { name: /S1 lost entry 4/ }).press("Enter");
  await expect(sentence(page)).toHaveText(/^This was at .+ Acting here starts a new run\.$/);
});

test("a crashed leader leaves a red stretch in the band, and a cross in the ring", async ({
  plain,
}) => {
  const { page } = plain;
  const crosses = page.locator(".ring-picture .lost-cross");
  await page.setViewportSize({ width: 1_280, height: 720 });
  await begin(plain);
  await expect(sentence(page)).toContainText("S1 leads term 1.");
  await expect(crosses).toHaveCount(0);
  for (const key of ["c", ">", ">"]) await page.keyboard.press(key);
  await expect(page.locator(".play-strip .led")).toHaveCount(2);
  await page.keyboard.press("Space");
  await expect(page.locator(".play-strip .trouble")).toHaveCount(1);
  await expect(crosses).not.toHaveCount(0);
  await page.keyboard.press("u");
  await expect(crosses).toHaveCount(0);

  // As in the demo, the actions follow Pause in its row.
  const pause = await button(page, "Play").boundingBox();
  const write = await page.getByRole("button", { name: /^Write to/ }).boundingBox();
  expect(write?.y).toBe(pause?.y);
  expect(write?.x).toBeGreaterThan(pause?.x ?? Infinity);
});

test("one key each crashes, restarts, times out and drops", async ({ plain }) => {
  const { page } = plain;
  await begin(plain);
  await button(page, "Pause").click();

  for (const [key, words] of [
    ["c", /^S1 crashed/],
    ["u", /^S1 restarted/],
    ["t", /^S. started an election for term 2/],
  ] as const) {
    await page.keyboard.press(key);
    await expect(sentence(page)).toHaveText(words);
  }

  // Step by step: its requests leave once its vote is on the disk.
  await expect(async () => {
    await page.keyboard.press(".");
    expect(await page.locator(".message").count()).toBeGreaterThan(3);
  }).toPass({ intervals: [20] });

  await page.keyboard.press("Delete");
  await expect(sentence(page)).toHaveText(/^S.'s [\w ]+ S. was dropped\.\s*$/);
});

test("the pointer chooses, crashes, restarts, cuts and drops", async ({ plain }) => {
  const { page } = plain;
  await begin(plain);
  await button(page, "Pause").click();
  await button(page, "Crash S1").click();
  await button(page, "Write").click();
  await expect(sentence(page)).toHaveText("Nothing was written: no server leads.");
  await button(page, "Restart S1").click();
  await button(page, "Choose S3").click();
  await button(page, "Time out S3").click();
  await expect(sentence(page)).toContainText("S3 started an election for term 2");

  const top = await button(page, "Choose S1").boundingBox();
  const x = top?.x ?? 0;
  const y = (top?.y ?? 0) + (top?.height ?? 0) + 10;
  await page.mouse.move(x - 100, y);
  await page.mouse.down();
  await page.mouse.move(x + 200, y, { steps: 2 });
  await page.mouse.up();
  await expect(page).toHaveURL(/'partition',!!1\*,!2,3,4,5/);
  await button(page, "Heal").click();
  await expect(sentence(page)).toContainText("The network was healed");

  // Step by step: its requests leave once its vote is on the disk.
  await expect(async () => {
    await page.keyboard.press(".");
    expect(await page.locator(".message").count()).toBeGreaterThan(3);
  }).toPass({ intervals: [20] });

  await page.locator(".message").last().click();
  await button(page, "Drop it").click();
  await expect(sentence(page)).toHaveText(/^S.'s [\w ]+ S. was dropped\.\s*$/);
});

test("on a phone, the actions show names such as node-1 whole", async ({ page, plain }) => {
  const cutOff = () =>
    page
      .locator(".move :is(span, bdi)")
      .evaluateAll((all) =>
        all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent),
      );

  await page.setViewportSize({ width: 390, height: 664 });
  await plain.visit("#run=!2,('pace':'classroom'),!!500000,'time-out-now',1**,6000000e");
  await expect(button(page, "Write to node-1")).toBeVisible();
  expect(await cutOff()).toEqual([]);

  for (const name of ["Cut off node-1", "Reconnect node-1", "Choose node-1", "Crash node-1"]) {
    await button(page, name).click();
    if (name !== "Choose node-1") await expect(button(page, name)).toBeHidden();
    expect(await cutOff()).toEqual([]);
  }
});
