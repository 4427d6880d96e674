/** With “Wait for clicker”, a live cluster's replay asks the class before it tells. */
import { pathToFileURL } from "node:url";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";

// The header and the strip of steps show only in a window that is this narrow.
test.use({ viewport: { width: 860, height: 720 } });

const RECORDING = pathToFileURL("src/workbench/app/slow-motion/pfsd-lecture.ndjson.gz");

test("nothing gives a question's answer away, but an alarm shows", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  test.slow();
  const { entries } = readRun(RECORDING, "18:07:50");
  let sent = 1;
  const sendUntil = (time: string): void => {
    for (const end = readRun(RECORDING, time).entries.length; sent < end; sent += 1) {
      const { at, text } = entries[sent]!;
      exporter.send(later(at - entries[sent - 1]!.at), text);
    }
  };

  const sentence = page.locator(".step-sentence");
  const header = page.locator(".status-headline");
  const dock = page.locator("#dock");
  const dots = dock.locator(".pips > *");

  exporter.greeting = [entries[0]!.text];
  await raftglass.visit(`?projector=wait&exporter=${encodeURIComponent(exporter.address)}`);
  await expect(header).toContainText("host-1 leads");
  await clock.stop();
  sendUntil("18:07:10");
  await expect(dock).toContainText(/applied|apply/);
  await expect(header).toContainText("Now: host-1 leads");

  const count = await dots.count();
  let link = "";
  while (!(await sentence.innerText()).endsWith("?")) {
    const before = await sentence.innerText();
    link = page.url();
    await page.keyboard.press("PageDown");
    await expect(sentence).not.toHaveText(before);
  }

  await expect(sentence).toHaveText(/three have K, of term 1\. Does host-1 commit it\?/i);
  await expect(header).toHaveText(/^Replay at [\d:.]+$/);
  expect(await dock.innerText()).not.toMatch(/commit|applied|apply/);
  await expect(dots).toHaveCount(count);
  expect(page.url()).toBe(link);
  expect(await axeFinds(page)).toEqual([]);

  // The leader is killed while the class thinks.
  sendUntil("18:07:45");
  await expect(header).toContainText(/^Now: /);
  await page.setViewportSize({ width: 1_280, height: 720 });
  await expect(dock.locator(".next-stop")).toContainText(/^Now: /);

  sendUntil("18:07:50");
  await expect(dock.locator(".next-stop")).toBeEmpty();
  await expect(sentence).toContainText("commit it?");
  await page.keyboard.press("PageDown");
  await expect(sentence).toContainText("Yes.");
  await expect(dock.locator(".next-stop")).toContainText("Next:");

  // The parts of the election's step would answer its question.
  await page.setViewportSize({ width: 390, height: 664 });
  while (!(await sentence.innerText()).endsWith("vote again?")) {
    const before = await sentence.innerText();
    await page.keyboard.press("PageDown");
    await expect(sentence).not.toHaveText(before);
  }
  await expect(dock.getByRole("button", { name: "Unfold" })).toBeDisabled();

  // The ballot table has the new term, but neither its votes nor a verdict on it.
  const table = page.getByRole("table", { name: "Who voted for whom" });
  const votes = table.getByRole("cell", { name: "for host-2" });
  await page.setViewportSize({ width: 1_280, height: 720 });
  await expect(table.getByRole("columnheader").last()).toHaveText("3");
  await expect(votes).toHaveCount(0);
  await expect(page.getByRole("definition").first()).toContainText("A tie");

  await page.keyboard.press("PageDown");
  await expect(sentence).toContainText("Yes.");
  await expect(votes).toHaveCount(3);
});
