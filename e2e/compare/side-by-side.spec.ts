/** Two recordings side by side under one clock: from files, before and after, and left again. */
import type { Page } from "@playwright/test";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import {
  A,
  B,
  button,
  dialogOf,
  drop,
  marked,
  open,
  pane,
  picturesDiffer,
  timeOf,
  verdict,
  end,
} from "../support/side-by-side.ts";
import { changeSource, playhead, source } from "../support/find.ts";
import { sideBySideText } from "#workbench/app/compare/side-by-side/side-by-side.text.ts";
import { timelineText, timeText } from "#workbench/app/timeline/time.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
test.use({ sinceStart: true });

test("two files under one clock: aligned, stepped through, where they differ, and left", async ({
  page,
  plain,
}) => {
  await plain.open();
  await open(page, A, marked(B, [[3_000, "killed"]]));
  const alignment = page.getByRole("group", { name: sideBySideText.alignment });
  await expect(alignment).toContainText("Aligned by time of day: B begins 2.0 s after A.");
  await expect(button(page, "Play")).toBeFocused();

  await expect(end(page)).toBeVisible();
  await page.keyboard.press("Home");
  await expect(pane(page, "B")).toContainText("Begins in 2.0 s.");
  await expect(verdict(page)).toContainText(
    "B has not begun at this moment: there is nothing to compare.",
  );
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await expect(timeOf(page, "A")).toHaveText("00:04.000");
  await expect(timeOf(page, "B")).toHaveText("00:02.000");
  await expect(verdict(page)).toContainText(
    "Different at this moment: node-2 leads in A, node-1 in B.",
  );
  await expect(pane(page, "A")).toContainText("node-2 leads");
  await expect(pane(page, "B")).toContainText("node-1 leads");
  await button(page, timeText.nextChange).click();
  await expect(timeOf(page, "B")).toHaveText("00:06.000");
  await expect(verdict(page)).toContainText(
    "Different at this moment: node-2 leads in A, node-3 in B.",
  );
  expect(await axeFinds(page)).toEqual([]);

  await page.keyboard.press("End");
  await expect(pane(page, "A")).toContainText("Ended 2.0 s ago.");
  await expect(verdict(page)).toContainText(
    "A is over at this moment: there is nothing to compare.",
  );
  await expect(timeOf(page, "B")).toHaveText("00:10.000");

  const shift = page.getByLabel(sideBySideText.shift);
  await shift.fill("-2.5");
  await expect(alignment).toContainText("Shifted by hand: B begins 2.5 s before A.");
  await button(page, sideBySideText.later).click();
  await expect(alignment).toContainText("Shifted by hand: B begins 2.4 s before A.");

  // The earlier beginning is that of both.
  await page.keyboard.press("Tab");
  await page.keyboard.press("Home");
  await expect(pane(page, "A")).toContainText("Begins in 2.4 s.");

  // The transport's clock is the page's, and tells the time of A.
  const both = playhead(dialogOf(page));
  await expect(both).toHaveText("−00:02.400");

  await expect(dialogOf(page).getByRole("slider")).toHaveAttribute(
    "aria-valuetext",
    "−00:02.400 · before the beginning",
  );

  await both.getByRole("button").click();
  await expect(both).toHaveText(/^\d\d:\d\d:57\.600$/);
  await both.getByRole("button").click();
  await button(page, sideBySideText.alignAgain).click();
  await expect(alignment).toContainText("Aligned by time of day");

  // A click on the timeline moves both. Esc drops a selection first, and then leaves.
  await end(page).click();
  await expect(timeOf(page, "B")).toHaveText(/^00:03\.[1-9]/);
  for (const key of ["b", "[", "b"]) await page.keyboard.press(key);
  await expect(button(page, timelineText.zoomToSelection)).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(button(page, timelineText.zoomToSelection)).toBeHidden();
  await expect(timeOf(page, "A")).toHaveText("00:05.000");
  await expect(both).toHaveText("00:05.000");
  await page.keyboard.press("Escape");
  await expect(dialogOf(page)).toBeHidden();
  await expect(source(page)).toContainText("a.ndjson");
  await expect(playhead(page)).toHaveText("00:05.000");
  await expect(plain.health).toContainText("node-2 leads");
});

test("what is no recording is refused; a third one has no place; the same twice is fine", async ({
  page,
  plain,
}) => {
  // Two panes and the line between them: each has 640 pixels.
  await page.setViewportSize({ width: 1_281, height: 800 });
  await plain.open();
  await open(page, marked(A, [[3_951, "in flight"]]));
  const picker = dialogOf(page).getByLabel("Recording", { exact: true });
  const text = Buffer.from("hello\n");
  await picker.setInputFiles({ name: "no.txt", mimeType: "text/plain", buffer: text });
  await expect(dialogOf(page).getByRole("alert")).toContainText("no.txt can't be opened.");
  await button(page, "Dismiss").click();
  await drop(page, A);
  await expect(verdict(page)).toContainText("No difference at this moment.");

  // The same instant is painted the same, to the pixel.
  await expect(end(page, 10_000)).toBeVisible();
  await page.keyboard.press("Home");
  await page.keyboard.press("]");
  await expect(timeOf(page, "A")).toHaveText("00:03.951");
  expect(await picturesDiffer(page)).toBe(false);
  await button(page, sideBySideText.later).click();
  expect(await picturesDiffer(page)).toBe(true);
  await drop(page, B);
  await expect(dialogOf(page).getByRole("alert")).toContainText("no more than two can be");
  await expect(pane(page, "B").getByRole("heading")).toContainText("a.ndjson");

  // Another one for B is chosen in its place.
  await button(page, sideBySideText.chooseAnother).click();
  await dialogOf(page).getByRole("button", { name: sideBySideText.sample.title }).click();
  await expect(verdict(page)).toContainText("Two different clusters: no node is in both.");
  await button(page, pageText.close).click();
  await expect(source(page)).toContainText("a.ndjson");
});

/** Elements, listeners, and maps, of which each cluster that is believed in is one. */
async function counterOf(page: Page) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");

  return async () => {
    const maps = await devtools.send("Runtime.evaluate", {
      expression: "Map.prototype",
    });

    const { objects } = await devtools.send("Runtime.queryObjects", {
      prototypeObjectId: maps.result.objectId ?? "",
      objectGroup: "held",
    });

    const { result } = await devtools.send("Runtime.callFunctionOn", {
      objectId: objects.objectId ?? "",
      functionDeclaration: "function () { return this.length; }",
      objectGroup: "held",
    });

    await devtools.send("Runtime.releaseObjectGroup", { objectGroup: "held" });
    const { metrics } = await devtools.send("Performance.getMetrics");
    const of = (name: string) => metrics.find((metric) => metric.name === name)?.value ?? NaN;

    return {
      nodes: of(pageText.panels.titles.nodes),
      listeners: of("JSEventListeners"),
      maps: Number(result.value),
    };
  };
}

test("nothing is left of it when it closes", async ({ page, plain, clock }) => {
  await plain.open();
  // A slow machine would play on to the election, which adds elements to the page below.
  await clock.stop();
  await page.getByLabel("Recording").setInputFiles(A);
  const held = await counterOf(page);

  const round = async (): Promise<void> => {
    await changeSource(page);
    await page.getByRole("button", { name: /^Compare with another recording…/ }).click();
    await dialogOf(page).getByRole("button", { name: sideBySideText.sample.title }).click();
    await button(page, "Play").click();
    await expect(button(page, "Pause")).toBeVisible();
    await clock.pass(200);
    await page.keyboard.press("Escape");
    await expect(dialogOf(page)).toBeHidden();
    await plain.idle();
  };

  await round();
  await round();
  const before = await held();
  for (let again = 0; again < 4; again += 1) await round();

  // What one comparison needs is more than what differs by chance. Chromium may keep the last
  // dialog until another replaces it, whereas a leak grows with every round.
  const grownAfterRound = async (): Promise<number> => {
    await round();
    return (await held()).nodes - before.nodes;
  };

  await expect.poll(grownAfterRound).toBeLessThan(50);
  const after = await held();
  expect(after.listeners - before.listeners).toBeLessThan(10);
  expect(before.maps).toBeGreaterThan(0);
  expect(after.maps - before.maps).toBeLessThan(10);

  // Nor does anything go on.
  const frames = await plain.frames();
  await page.evaluate(async () => {
    for (let more = 30; more > 0; more -= 1) await new Promise(requestAnimationFrame);
  });
  expect(await plain.frames()).toBe(frames);

  await test.step("nor when it closes while the second is on its way", async () => {
    const leaveEarly = async (): Promise<void> => {
      let close = (): void => undefined;
      const closed = new Promise<void>((resolve) => {
        close = resolve;
      });

      await page.route("**/recordings/*", async (route) => {
        await closed;
        await route.continue();
      });

      await changeSource(page);
      await page.getByRole("button", { name: /^Compare with another recording…/ }).click();
      const asked = page.waitForRequest("**/recordings/*");
      await dialogOf(page).getByRole("button", { name: sideBySideText.sample.title }).click();
      const answer = (await asked).response();
      await page.keyboard.press("Escape");
      await expect(dialogOf(page)).toBeHidden();
      close();
      await (await answer)?.finished();
      await page.unroute("**/recordings/*");
      await plain.idle();
    };

    await leaveEarly();
    const first = await held();
    for (let again = 0; again < 4; again += 1) await leaveEarly();
    await expect.poll(async () => (await held()).maps - first.maps).toBeLessThan(10);
  });
});
