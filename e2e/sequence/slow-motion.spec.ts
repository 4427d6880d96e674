/** Elections and writes of real pfsd daemons in slow motion: live, recorded, and from a link. */
import type { Page } from "@playwright/test";
import { shareText } from "#workbench/app/share/export.text.ts";
import { slowMotionText as text } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { mergeRun } from "#tests/support/pfsd-runs.ts";
import { readRun } from "#tests/support/server/exporter-runs.ts";
import { toldStep, toldWin } from "#tests/support/core/wins.ts";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { UUIDS, event, nodechange } from "../support/wire.ts";

const sentenceOf = (page: Page) => page.locator(".step-sentence");
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

test.use({ hasPanel: false, permissions: ["clipboard-read", "clipboard-write"] });

test("a clicker steps through a live election, and a link opens at a step @smoke", async ({
  raftglass,
  exporter,
  another,
}) => {
  const { page } = raftglass;
  const [state = "", ...frames] = readRun("pfsd-killed-leader").entries.map((entry) => entry.text);
  exporter.greeting = [state];
  await page.emulateMedia({ reducedMotion: "reduce" });
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("host-1 leads");
  await expect(button(page, text.watch)).toHaveCount(0);
  exporter.send(...frames);
  await button(page, text.watch).click();
  await expect(button(page, text.play), "with reduced motion, steps wait").toBeFocused();
  await expect(sentenceOf(page)).toContainText("host-1 goes down.");
  await expect(raftglass.health).toContainText("Now: host-2 leads");
  await page.keyboard.press("PageDown");
  await expect(sentenceOf(page)).toContainText("host-2 asks for votes in term 2.");
  await page.keyboard.press("PageDown");
  await expect(sentenceOf(page)).toContainText("Nobody wins term 2.");
  await button(page, text.unfold).click();

  for (const key of ["ArrowRight", "PageDown", "PageUp", "PageDown", "PageDown"]) {
    await page.keyboard.press(key);
  }

  await expect(sentenceOf(page)).toContainText("host-2 refuses host-3.");
  await expect(page.locator("[aria-current=step]")).toContainText("+4.3 s");

  await page.goBack();
  await expect(sentenceOf(page)).toHaveCount(0);
  await page.goForward();
  await expect(sentenceOf(page)).toContainText("host-2 refuses host-3.");

  await button(page, "Share…").click();
  await button(page, shareText.link.copy).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toMatch(/&step=\d+-\w+#recording=/);
  await another.page.goto(await copied());
  await expect(sentenceOf(another.page)).toContainText("host-2 refuses host-3.");

  const hosts = another.page.getByRole("textbox", { name: "Hosts" });
  await hosts.fill(exporter.address);
  await hosts.press("Enter");
  await expect(sentenceOf(another.page), "another source ends the replay").toHaveCount(0);

  await button(page, text.backToLive).click();
  await expect(page).not.toHaveURL(/election=/);
});

test("the latest messages leave during slow motion, and return after it", async ({
  page,
  raftglass,
  exporter,
}) => {
  const pane = page.getByRole("region", { name: "Latest messages" });
  const [first = "", second = "", ...voters] = UUIDS;
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");

  exporter.send(
    nodechange("update", { uuid: first, state: "inactive" }),
    later(300),
    nodechange("update", { uuid: second, state: "candidate" }),
    ...voters.map((voter) => event(second, voter, "request-vote")),
    later(300),
    ...voters.map((voter) => event(voter, second, "vote")),
    nodechange("update", { uuid: second, state: "leader" }),
    later(1_500),
  );

  // The ballot table has their place after a win, until the viewer asks for them.
  await expect(page.getByRole("table", { name: "Who voted for whom" })).toBeVisible();
  await page.keyboard.press("v");
  await expect(pane).toContainText(toldWin("node-2", { shownBy: "change" }));

  await button(page, text.watch).click();
  await expect(sentenceOf(page)).toBeVisible();
  await expect(pane).toHaveCount(0);
  await expect(button(page, "Latest")).toHaveCount(0);

  await button(page, text.backToLive).click();
  await expect(pane).toContainText(toldWin("node-2", { shownBy: "change" }));
});

test("the start page plays a real election to its winner", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  await page.getByRole("button", { name: text.sample.title }).click();
  await page.getByRole("button", { name: "host-3 votes yes" }).click();
  await page.reload();
  await expect(sentenceOf(page)).toContainText("With its own, 2 of 3: a majority.");
  expect(await axeFinds(page)).toEqual([]);
  await page.keyboard.press("Space");
  await expect(button(page, text.again)).toBeVisible();
  await expect(sentenceOf(page)).toContainText(`${toldStep("host-2", { term: 3 })}.`);
  await page.keyboard.press("Escape");
  await expect(sentenceOf(page)).toHaveCount(0);
});

test("a lost write opens from a link, the sentence and the log, and can be shared", async ({
  plain,
  another,
}) => {
  const { page } = plain;
  const { start, frames } = mergeRun("partition-a");

  const body = [
    { format: "raftglass-recording", version: 1, source: "ws://host-1", start },
    ...frames.map(({ at, wire }, n) => [at - (frames[n - 1]?.at ?? 0), "f", wire]),
  ]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join("");

  await page.route("**/split.ndjson", (route) => route.fulfill({ body }));
  await page.emulateMedia({ reducedMotion: "reduce" });
  await plain.visit("?recording=split.ndjson&write=47-3&step=4");
  await expect(sentenceOf(page)).toContainText(`${toldStep("host-2", { term: 5 })} without it.`);
  await expect(plain.health).toContainText("Replay at ");
  await expect(plain.health).not.toContainText("tolerates");
  expect(await axeFinds(page)).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(plain.summary).toContainText("Writes were lost: entries 47 and 48 of term 3");
  await button(page, text.watch).click();
  await expect(sentenceOf(page)).toContainText("host-1 passes a write to host-5");

  await page.keyboard.press("Escape");
  await page.locator(".to-incidents").click();
  const card = page.locator(".card", { hasText: "Writes were lost" });
  await card.getByRole("button", { name: text.watch }).click();
  await expect(page).toHaveURL(/write=47-3&step=\d+-\w+/);
  await page.keyboard.press("Escape");
  await page
    .locator(".panel")
    .getByRole("button", { name: /close|hide|fold/i })
    .click();

  await page
    .getByRole("gridcell", { name: /entry 47/i })
    .first()
    .press("Enter");

  await expect(page).toHaveURL(/write=47-5&step=\d+-\w+/);
  await page.keyboard.press("End");
  await page.locator("[role=gridcell] .log-badge").first().click();
  await expect(page).toHaveURL(/write=47-3&step=\d+-\w+/);
  await page.keyboard.press("End");
  await button(page, "Share…").click();
  await button(page, shareText.link.copy).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toMatch(/write=47-3&step=\d+-\w+/);

  const phone = another.page;
  await phone.setViewportSize({ width: 390, height: 664 });
  await phone.goto(await copied());
  await expect(sentenceOf(phone)).toContainText("The write is lost: host-2’s entry 47");
  await expect(phone.getByRole("grid", { name: "Replicated log" })).toBeInViewport({ ratio: 1 });
  await expect(button(phone, text.again)).toBeInViewport({ ratio: 0.95 });
  await button(phone, text.again).press("Home");
  await expect(sentenceOf(phone)).toContainText("host-1 passes a write");
  await expect(phone.getByText(/step 1 of \d+/)).toBeInViewport({ ratio: 0.95 });
});
