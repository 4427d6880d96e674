/** Every step of every lesson on small phones and on projectors, and a lesson in a small frame. */
import type { Page } from "@playwright/test";
import { LESSONS } from "#classroom/core/lessons/index.ts";
import { expect, test } from "../support/fixtures.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const PLACES = LESSONS.flatMap(({ id, steps }) =>
  steps.flatMap((step) =>
    (step.prediction ? ["question", "end"] : ["end"]).map((part) => ({
      hash: `#lesson=${id}/${step.id}/${part}`,
      title: step.title,
      ready: part === "question" ? "fieldset:enabled" : ".lesson-read:not(:has(:enabled))",
    })),
  ),
);

/** Names the parts that are cut off or scroll. Only a phone's longer texts may. */
function misfits(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const scrolling = [...document.querySelectorAll("html, .projected .lesson-read")].filter(
      (box) => box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth,
    );
    const parts =
      ":enabled .step-answer, legend, .lesson-onward, .on-phone .show-answer, .ring-server, .log-row";

    const cut = [...document.querySelectorAll(parts)].filter((part) => {
      const { top, right, bottom } = part.getBoundingClientRect();
      const room = part.closest(".lesson-read, .lesson-stage, .lesson")?.getBoundingClientRect();
      return !room || top < room.top || right > room.right + 1 || bottom > room.bottom + 1;
    });

    return [...scrolling, ...cut].map((part) => part.className || part.tagName);
  });
}

for (const [width, height, query] of [
  [844, 390, ""],
  [360, 640, ""],
  [1_024, 768, "?projector"],
  [1_280, 720, "?projector"],
] as const) {
  test(`every step fits ${width}x${height}${query}`, async ({ page, server }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    await page.goto(`${server.page}${query}#lesson=election`);
    const found: string[] = [];
    for (const place of PLACES) {
      await page.evaluate(({ hash }) => location.assign(hash), place);
      await page.waitForFunction(
        ({ title, ready }) =>
          document.querySelector(".lesson-read h2")?.textContent === title &&
          document.querySelector(".lesson-onward[aria-busy=false]") !== null &&
          document.querySelector(ready) !== null,
        place,
      );

      // The ring follows its box one frame later.
      await page.evaluate(() => new Promise(requestAnimationFrame));
      found.push(...(await misfits(page)).map((part) => `${place.hash}: ${part}`));
    }

    expect(found).toEqual([]);
  });
}

test("a small phone keeps a step's text below its question", async ({ page, server }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(`${server.page}#lesson=reads/modified/question`);
  const text = page.getByText("A client is about to ask");
  await text.scrollIntoViewIfNeeded();
  await expect(text).toBeInViewport({ ratio: 0.9 });
  await page.locator(".show-answer").click();
  await expect(page.locator(":disabled > legend")).toBeInViewport({ ratio: 1 });
});

test("no phone cuts off “Show the answer”", async ({ page, server }) => {
  await page.goto(`${server.page}#lesson=election/votes/question`);
  for (const height of [664, 732, 844]) {
    await page.setViewportSize({ width: 390, height });
    await expect(page.locator(".lesson-go .show-answer")).toBeInViewport({ ratio: 1 });
  }
});

test("a frame of 390x400 shows the picture, the text and the button", async ({ page, server }) => {
  await page.setViewportSize({ width: 390, height: 400 });
  await page.goto(`${server.page}?embed#lesson=replication/two-down`);
  await expect(page.locator(".lesson-text p").first()).toBeInViewport({ ratio: 1 });
  await expect(page.locator(".ring-server")).toHaveCount(5);
  expect(await misfits(page)).toEqual([]);
});

test("a frame keeps the projector view's large type", async ({ page, server }) => {
  await page.setViewportSize({ width: 960, height: 540 });
  await page.goto(`${server.page}?embed&projector#lesson=partition/cut/question`);
  await expect(page.locator(".step-answer").first()).toHaveCSS("font-size", "25.5px");
  expect(await misfits(page)).toEqual([]);
});

test("in a frame, “Show the answer” is in line with the answers", async ({ page, server }) => {
  await page.setViewportSize({ width: 900, height: 500 });
  await page.goto(`${server.page}?embed#lesson=partition/cut/question`);
  const answer = await page.locator(".step-answer").first().boundingBox();
  const button = await page.locator(".show-answer").boundingBox();
  expect(button?.x).toBe(answer?.x);
  expect(button?.height).toBeLessThan(answer?.height ?? 0);
});

test("the cards above the lessons have single line spacing", async ({ page, plain }) => {
  await page.setViewportSize({ width: 1_280, height: 720 });
  await plain.open();
  await page.getByRole("button", { name: "Contents", exact: true }).click();
  const texts = page.locator(".lesson-starts .choice small");
  await expect(texts).toHaveCount(4);
  // Each takes at most two lines of 16 px.
  for (const text of await texts.all()) {
    expect((await text.boundingBox())?.height).toBeLessThanOrEqual(32);
  }
});
