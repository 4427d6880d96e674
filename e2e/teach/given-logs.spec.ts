/** A teacher pastes a table of logs into the classroom file, asks, and plays it out. */
import { pathToFileURL } from "node:url";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { PAGE } from "../support/servers.ts";

const FIGURE_7 = `log index 1 2 3 4 5 6 7 8 9 10 11 12
leader for term 8  1 1 1 4 4 5 5 6 6 6
(a) 1 1 1 4 4 5 5 6 6
(b) 1 1 1 4
(c) 1 1 1 4 4 5 5 6 6 6 6
(d) 1 1 1 4 4 5 5 6 6 6 7 7
(e) 1 1 1 4 4 4 4
(f) 1 1 1 2 2 2 3 3 3 3 3`;

test("Figure 7 is pasted, answered, opened from its link and played", async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true });
  const said = page.locator(".playground-said");
  await page.goto(pathToFileURL(`${PAGE}/../raftglass-classroom.html`).href);
  await button("More").click();
  await page.locator("summary", { hasText: "given logs" }).click();
  await button("Given logs…").click();
  await page.getByRole("textbox").fill("1 1 2 2\n1 1 1 2");
  await expect(page.getByRole("form")).toContainText("differ at entry 3");
  await expect(button("Start, paused")).toBeDisabled();
  await page.getByRole("textbox").fill(`Figure 7\n${FIGURE_7}`);
  await expect(page.getByRole("form")).toContainText('Line 1 is skipped, with "Figure 7".');
  await button("Start, paused").click();
  await expect(said).toContainText("Who can win the next election?");
  await expect(page.getByRole("cell", { name: "can win" })).toHaveCount(0);
  await expect(page).toHaveURL(/hold-timers/);

  await page.reload();
  await button("Show the answers").click();
  await expect(said).toContainText("“leader”, “a”, “c” or “d” can win the next election.");
  await expect(said).toContainText("Entries 1 to 9, as “leader” has them, are safe.");
  const row = (name: string) => page.getByRole("row").filter({ has: button(name) });
  await expect(row("f").getByTitle("lost whoever wins")).toHaveCount(8);
  await expect(row("d").getByTitle("may survive")).toHaveCount(3);
  await expect(page.locator(".of-logs")).toContainText("lost whoever wins");
  await expect(row("a").getByRole("cell", { name: "would grant" })).toHaveCount(4);
  await expect(page.getByRole("checkbox", { name: "Hold election timers" })).toBeChecked();
  expect(await axeFinds(page)).toEqual([]);

  await button("b").click();
  await button(/^Crash b/).click();
  await expect(said).toContainText("“leader”, “c” or “d” can win");
  await button("Edit the entries").click();
  await expect(page.getByRole("textbox")).toHaveValue(/^b: 1 1 1 4 \(crashed\)$/m);
  await button("Start, paused").click();
  await button("Show the answers").click();
  await expect(said).toContainText("“leader”, “c” or “d” can win");
  await button("c").click();
  await button(/^Time out c/).click();
  await button("Play").click();
  await expect(page.getByRole("img", { name: /^c, leader, term 8/ })).toBeVisible();
  await expect(page.locator(".of-logs")).toContainText("no commit seen");
});

test("long names stay apart, and leave the verdicts in view", async ({ page }) => {
  const logs = FIGURE_7.split("\n").map((line) => line.replace(/^leader for term 8|^\(.\)/, ""));
  await page.setViewportSize({ width: 1_280, height: 800 });
  await page.goto(pathToFileURL(`${PAGE}/../raftglass-classroom.html`).href);
  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.locator("summary", { hasText: "given logs" }).click();
  await page.getByRole("button", { name: "Given logs…" }).click();
  const lines = logs.slice(1).map((log, at) => `Server ${at + 1}: ${log}`);
  await page.getByRole("textbox").fill(lines.join("\n"));
  await page.getByRole("button", { name: "Start, paused" }).click();
  await page.getByRole("button", { name: "Show the answers" }).click();

  await expect(page.locator(".given-verdict").last()).toBeInViewport({ ratio: 1 });
  const names = page.locator(".ring-label .server-name");
  await expect(names).toHaveText(lines.map((line) => line.slice(0, 8)));
  expect(
    await names.evaluateAll((all) => all.filter((name) => name.scrollWidth > name.clientWidth)),
  ).toEqual([]);
});
