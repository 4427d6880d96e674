/** The classroom: everything that can be done to a simulation, and what only it can show. */
import { readFile } from "node:fs/promises";
import { LOOKS, expectAccessible } from "../axe.ts";
import { SECTIONS, begin, node, section, strip, tabTo, withLeader } from "../classroom.ts";
import { expect, test } from "../fixtures.ts";
import { chooseFromTime, playhead, speedValue } from "../find.ts";
import { timeText } from "../../src/app/time/time.text.ts";
import { explanationsText, nodeActionText, runText } from "../../src/app/teach/simulation.text.ts";
import { brokenRulesText } from "../../src/app/teach/broken-rules.text.ts";
import { pageText } from "../../src/app/parts/page.text.ts";

test("keyboard alone: from the start page to a leader", async ({ page, plain }) => {
  await plain.open();
  await tabTo(page, page.getByRole("button", { name: /Start a simulation/ }));
  await page.keyboard.press("Enter");
  await expect(page.getByRole("tabpanel", { name: "Simulation" })).toBeVisible();
  await expect(page.getByRole("button", { name: timeText.pauseSimulation })).toBeVisible();
  await tabTo(page, plain.graph);
  await page.keyboard.press("Space");
  await expect(page.getByRole("button", { name: timeText.playSimulation })).toBeVisible();
  await page.keyboard.press("Home");
  await expect(node(page)).toHaveValue(/./);
  await page.keyboard.press("Shift+F10");
  const menu = page.getByRole("menu", { name: "Actions for node-1" });
  await expect(menu.getByRole("menuitem", { name: "Stop" })).toBeFocused();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await expect(
    menu.getByRole("menuitem", { name: nodeActionText["time-out"].label }),
  ).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(menu).toHaveCount(0);
  await expect(plain.graph).toBeFocused();
  await page.keyboard.press(".");
  for (let n = 0; n < 5; n += 1) await page.keyboard.press(">");
  await expect(speedValue(strip(page))).toHaveText("50×");
  await page.keyboard.press("Space");
  // Who it is depends on how far the simulation had come before it was paused.
  await expect(plain.health).toContainText(/node-\d leads/);
  await page.keyboard.press("Space");
  await expect(page.getByRole("button", { name: timeText.playSimulation })).toBeVisible();
  await page.keyboard.press("<");
  await expect(speedValue(strip(page))).toHaveText("20×");
  await page.keyboard.press("Shift+F10");
  await page.keyboard.press("Escape");
  await expect(menu).toHaveCount(0);
  await expect(plain.graph).toBeFocused();
});

test("the page says why it happened, and a click goes back there", async ({
  page,
  plain,
  context,
}) => {
  await withLeader(plain);
  await section(page, "Why");
  const explanations = page.getByRole("list", { name: /Explanations/ }).getByRole("button");
  await expect(explanations.first()).toContainText("committed entry");
  await page
    .getByLabel("Kind", { exact: true })
    .selectOption(explanationsText.kinds["election-won"]);
  await expect(explanations).toHaveCount(1);
  await expect(explanations).toContainText("node-1 won term 1");
  const at = await explanations.locator("time").innerText();
  await explanations.click();
  await expect(playhead(strip(page))).toHaveText(at);

  await test.step("a run is copied as a link and saved as a recording", async () => {
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    await section(page, "Run");
    await page.getByRole("button", { name: "Copy link" }).click();
    await expect(page.getByText(pageText.copied)).toBeVisible();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toContain("#run=");
    const downloading = page.waitForEvent("download");
    await page.getByRole("button", { name: runText.save }).click();
    const text = await readFile(await (await downloading).path(), "utf8");
    expect(text).toMatch(/^\{"format":"raftglass-recording".*\n\[0,"f","\{\\"type\\":\\"state\\"/);
    expect(text.trimEnd().split("\n").length).toBeGreaterThan(20);
  });
});

test("a rule is broken, a run is found, and the page says which properties fall", async ({
  page,
  plain,
}) => {
  await begin(plain);
  await section(page, "Break a rule");
  const fault = page.getByRole("listitem").filter({ hasText: "Sent is stored" });
  await fault.locator("summary").click();
  await fault.getByRole("button", { name: /Search for a run/ }).click();
  const verdict = page.getByRole("region", { name: brokenRulesText.violation });
  await expect(verdict).toContainText("It is about to fall");
  await expect(verdict).toContainText(
    /Before it, at .*, another property (falls|fell)\. Quorum Log/,
  );
  await expect(page.getByRole("banner").getByText(brokenRulesText.mark)).toBeVisible();
  await verdict.getByRole("button", { name: brokenRulesText.playToViolation }).click();
  await expect(verdict).toContainText("It has fallen");
  await expect(verdict).toContainText(/another property fell\. Quorum Log/);
  const first = await page
    .getByRole("paragraph")
    .filter({ hasText: /^First to fall: / })
    .textContent();
  expect(first).toMatch(/^First to fall: node-/);
  await expect(verdict).toContainText(first?.replace("First to fall: ", "") ?? "?");
  // Begun anew it is another run, in which nothing has fallen yet.
  await chooseFromTime(page, timeText.restart);
  await expect(verdict).toHaveCount(0);
  await page.getByRole("button", { name: brokenRulesText.restore }).click();
  await expect(page.getByRole("banner").getByText(brokenRulesText.mark)).toHaveCount(0);
});

test("the largest cluster there is: 15 voters, and learners that no majority counts", async ({
  page,
  plain,
}) => {
  await begin(plain);
  await section(page, "Run");
  await page.getByRole("spinbutton", { name: runText.voters }).fill("16");
  await page.getByRole("button", { name: runText.start }).click();
  await expect(page.getByRole("alert")).toBeVisible();
  await page.getByRole("spinbutton", { name: runText.voters }).fill("15");
  await page.getByRole("spinbutton", { name: runText.learners }).fill("87");
  await page.getByRole("button", { name: runText.start }).click();
  await expect(page.getByRole("alert")).toContainText("at most 101 nodes, but 102 are wanted");
  await page.getByRole("spinbutton", { name: runText.learners }).fill("86");
  await page.getByRole("button", { name: runText.start }).click();
  await expect(plain.health).toContainText("15 of 15 voters up · tolerates 7 failures");
});

test("at a hundred times the speed the page stays usable", async ({ page, plain }) => {
  await begin(plain);
  await expect(speedValue(strip(page))).toHaveText("1×");
  for (const speed of [2, 5, 10, 20, 50, 100]) {
    await plain.graph.press(">");
    await expect(speedValue(strip(page))).toHaveText(`${speed}×`);
  }
  for (const name of SECTIONS) {
    await section(page, name);
    await expect(page.getByRole("tab", { name, exact: true })).toHaveAttribute(
      "aria-selected",
      "true",
    );
  }
  const now = playhead(strip(page));
  await expect(now).not.toHaveText(/^00:/);
  await expect(plain.health).toContainText("leads");
});

for (const { viewport, colorScheme, text } of LOOKS) {
  test.describe(`${viewport.width} pixels wide, ${colorScheme}, text at ${text} %`, () => {
    test.use({ viewport, colorScheme });

    test("axe finds nothing, and nothing is wider than the window", async ({ page, plain }) => {
      await withLeader(plain);
      for (const name of SECTIONS) {
        await section(page, name);
        if (name === "Break a rule") await page.locator("summary").first().click();
        await expectAccessible(page, text, name);
      }
      await plain.graph.focus();
      await page.keyboard.press("Shift+F10");
      await expect(page.getByRole("menu")).toBeVisible();
      await expectAccessible(page, text, "menu");
    });
  });
}
