/** A lesson on a projector, led by a clicker. */
import { lessonText } from "../../src/app/teach/lessons.text.ts";
import { lessonButton } from "../find.ts";
import { expect, test } from "../fixtures.ts";

test("on a projector the clicker stops at each paragraph, and L shows the logs", async ({
  page,
  server,
}) => {
  await page.goto(`${server.page}?projector#lesson=replication/two-down`);
  const lesson = page.getByRole("region", { name: lessonText.label, exact: true });
  const text = lesson.getByRole("status");
  for (const words of [/^All five .* red\.$/, /^S4 and S5 have crashed\.$/, /^A client asked/]) {
    await expect(text).toHaveText(words);
    await expect(lessonButton(lesson)).toContainText(lessonText.onward.next);
    await page.keyboard.press("PageDown");
  }
  await expect(lesson.getByRole("group")).toBeVisible();
  const visited = await page.evaluate(() => history.length);
  await page.keyboard.press("PageUp");
  await expect(text).toHaveText(/^A client asked/);
  await expect(lesson.getByRole("img", { name: /^S1: leader/ })).toBeVisible();
  expect(await page.evaluate(() => history.length)).toBe(visited);
  await page.keyboard.press("l");
  await expect(lesson.getByRole("img", { name: /^S1, leader/ })).toBeVisible();
  await expect(lesson.getByText(lessonText.clientAt("S1"))).toBeInViewport();
  // Without the projector it plays on by itself; the list of steps leaves the clicker's keys alone.
  await page.keyboard.press("Escape");
  await expect(lesson.getByRole("group")).toBeVisible();
  await lesson.getByRole("combobox").press("PageDown");
  await expect(page).toHaveURL(/two-down\/end$/);
});
