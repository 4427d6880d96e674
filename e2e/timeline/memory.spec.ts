/** The limit of the history, and the messages beyond it. */
import type { Locator, Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { UUIDS, event, takeover } from "../support/wire.ts";
import { listenToBrush, written } from "../support/written.ts";
import { chooseFromTime, playButton, playhead } from "../support/find.ts";
import { timelineText } from "#workbench/app/timeline/time.text.ts";
import { later } from "../support/page-clock.ts";

const [FIRST = "", SECOND = ""] = UUIDS;

const CAP = 65_536;

test.use({ hasTimeline: true, sinceStart: true });

/** The menu of how much is kept. */
async function openHistory(page: Page): Promise<Locator> {
  await chooseFromTime(page, /^History: \d+ MB/);
  return page.getByRole("menu", { name: /^History/ });
}

async function setMemory(page: Page, messages: number): Promise<void> {
  const history = await openHistory(page);
  const name = new RegExp(`: ${messages.toLocaleString("en")} messages`);
  await history.getByRole("menuitemcheckbox", { name }).click();
  await expect(history).toBeHidden();
}

test("once the oldest messages are dropped the timeline says where memory begins", async ({
  page,
  raftglass,
  exporter,
}) => {
  const BATCH = 8_192;
  const PER_FRAME = 64;
  await listenToBrush(page);
  await raftglass.show(exporter.address);
  await setMemory(page, CAP);
  const memory = async (): Promise<string | undefined> =>
    (await written(page)).findLast((text) => text.startsWith("history begins "));
  exporter.send(later(200), ...takeover());
  await expect(raftglass.health).toContainText("node-2 leads");
  expect(await memory(), "nothing is dropped yet").toBeUndefined();

  // Playwright spends more time on a frame than the page does, so there are few.
  const pulses = Array.from({ length: PER_FRAME }, () => event(SECOND, FIRST, "heartbeat"));
  const frame = `[${pulses.join()}]`;

  const sendMore = async (batches: number): Promise<void> => {
    const from = await raftglass.records();
    for (let n = 1; n <= batches; n += 1) {
      exporter.send(...Array.from({ length: BATCH / PER_FRAME }, () => frame));
      await expect.poll(() => raftglass.records()).toBe(from + n * BATCH);
    }
  };

  await sendMore(CAP / BATCH + 1);
  // The timeline is drawn only while the clock runs. Old news keeps it running, and drops no message.
  exporter.beat(500, () => takeover().slice(1, 2));

  // To the beginning, and no further: by keys, by parts, by steps.
  const now = playhead(page);
  const play = playButton(page);
  await play.press("Home");
  await expect(now).toHaveText(/^00:\d\d\.\d{3}$/);
  const begin = await now.innerText();
  expect(begin > "00:00.100", begin).toBe(true);

  // Only what is drawn from now on counts: the playhead's label must not hide it.
  await written(page);
  await page.getByRole("slider", { name: timelineText.label }).focus();
  await expect.poll(memory).toBe(`history begins ${begin.slice(0, 5)}`);

  for (const key of ["0", "ArrowLeft", "Shift+ArrowLeft", ",", "PageUp", "End", "0"]) {
    await play.press(key);
    if (key !== "End") await expect(now, key).toHaveText(begin);
  }

  // By a click on what is hatched, too.
  const timeline = page.getByRole("slider", { name: timelineText.label });
  const box = await timeline.boundingBox();
  await play.press("End");
  await expect(now).not.toHaveText(begin);
  await timeline.press("*");
  await timeline.click({ position: { x: 100, y: (box?.height ?? 0) / 2 } });
  await expect(now).toHaveText(begin);

  const [least, at] = await timeline.evaluate((slider) => [
    Number(slider.getAttribute("aria-valuemin")),
    Number(slider.getAttribute("aria-valuenow")),
  ]);

  expect(Math.abs((at ?? 0) - (least ?? 0))).toBeLessThanOrEqual(1);
  // What was dropped is known to have happened: who led then is believed, and not forgotten.
  await expect(raftglass.health).toContainText("node-2 leads");

  // The limit holds for the next visit, too.
  await page.reload();
  const history = await openHistory(page);
  await expect(history.getByRole("menuitemcheckbox", { checked: true })).toHaveText(
    /65,536 messages/,
  );
});
