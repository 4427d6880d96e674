/** The classroom: everything that can be done to a simulation, and what only it can show. */
import { readFile } from "node:fs/promises";
import { axeFinds } from "../axe.ts";
import { FASTER, SECTIONS, begin, node, section, strip, tabTo, withLeader } from "../classroom.ts";
import { expect, test } from "../fixtures.ts";
import { chooseFromTime, inFlight, nodeState, partition, playhead, speedValue } from "../find.ts";
import { timeText } from "../../src/app/time/time.text.ts";
import {
  actionsText,
  explanationsText,
  messageText,
  nodeActionText,
  runText,
} from "../../src/app/teach/simulation.text.ts";
import { brokenRulesText } from "../../src/app/teach/broken-rules.text.ts";
import { pageText } from "../../src/app/parts/page.text.ts";

test("keyboard alone: from the start page to a leader of one's choice", async ({ page, plain }) => {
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
  for (let n = 0; n < FASTER; n += 1) await page.keyboard.press(">");
  await expect(speedValue(strip(page))).toHaveText("50×");
  await page.keyboard.press("Space");
  await expect(plain.health).toContainText("node-1 leads");
  await page.keyboard.press("Space");
  await expect(page.getByRole("button", { name: timeText.playSimulation })).toBeVisible();
  await page.keyboard.press("<");
  await expect(speedValue(strip(page))).toHaveText("20×");
  await page.keyboard.press("Shift+F10");
  await page.keyboard.press("Escape");
  await expect(menu).toHaveCount(0);
  await expect(plain.graph).toBeFocused();
});

test("a right click on a node opens its menu, and what is chosen happens", async ({
  page,
  plain,
}) => {
  await withLeader(plain);
  await plain.idle();
  const uuid = await node(page).inputValue();
  const { x, y } = await plain.pointOf(uuid);
  await page.mouse.click(x, y, { button: "right" });
  await page.getByRole("menuitem", { name: "Stop" }).click();
  await expect(nodeState(page)).toHaveText("stopped");
  await page.getByRole("button", { name: actionsText.writeHere }).click();
  await expect(
    page.getByRole("tabpanel", { name: "Act" }).getByText("node-1 does not run."),
  ).toBeVisible();
  await page.getByRole("button", { name: nodeActionText.restart.label, exact: true }).click();
  await expect(nodeState(page)).toContainText("follower");
  await expect(
    page.getByRole("tabpanel", { name: "Act" }).getByText("node-1 does not run."),
  ).toHaveCount(0);
});

test("the network is cut by a list and by a line, and healed", async ({ page, plain }) => {
  await withLeader(plain);
  await page.getByRole("checkbox", { name: "node-1" }).check();
  await page.getByRole("checkbox", { name: "node-2" }).check();
  await page.getByRole("button", { name: "Cut", exact: true }).click();
  await expect(partition(page)).toContainText("Cut: node-1, node-2 |");
  await page.getByRole("button", { name: actionsText.heal }).click();
  await expect(partition(page)).toHaveCount(0);

  await page.getByRole("button", { name: actionsText.drawLine }).click();
  await plain.idle();
  const box = await plain.graph.boundingBox();
  const { x = 0, y = 0, width = 0, height = 0 } = box ?? {};
  await page.mouse.move(x + width * 0.3, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.6, y + height / 2, { steps: 4 });
  await page.mouse.up();
  await expect(partition(page)).toContainText(/Cut: node-\d.* \| node-\d/);
  await expect(page.getByRole("button", { name: actionsText.cancel })).toHaveCount(0);
});

test("a message on its way is opened, and dropped", async ({ page, plain }) => {
  await withLeader(plain);
  await page.locator("summary", { hasText: "in flight" }).click();
  const step = strip(page).getByRole("button", { name: timeText.stepSimulation });
  const listed = inFlight(page).getByRole("button");
  await expect(async () => {
    await step.click();
    await expect(listed.first()).toBeVisible({ timeout: 200 });
  }).toPass();
  await listed.last().click();
  const message = page.getByRole("region", { name: messageText.label });
  await expect(message).toContainText(messageText.arrives);
  await message.getByRole("button", { name: messageText.delay }).click();
  await expect(message).toContainText(messageText.arrives);
  await message.getByRole("button", { name: messageText.drop }).click();
  await expect(message).toContainText("no longer in flight");
  await message.getByRole("button", { name: messageText.close }).click();
  await expect(message).toHaveCount(0);
});

test("the page says why it happened, and a click goes back there", async ({ page, plain }) => {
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
});

test("a broken rule is labelled, and a run is found in which it goes wrong", async ({
  page,
  plain,
}) => {
  await begin(plain);
  await section(page, "Break a rule");
  const fault = page.getByRole("listitem").filter({ hasText: "Half is enough" });
  await fault.locator("summary").click();
  await fault.getByRole("button", { name: /Search for a run/ }).click();
  const verdict = page.getByRole("region", { name: brokenRulesText.violation });
  await expect(verdict).toContainText("It is about to fall");
  await expect(page.getByRole("banner").getByText(brokenRulesText.mark)).toHaveText(
    brokenRulesText.mark,
  );
  await verdict.getByRole("button", { name: brokenRulesText.playToViolation }).click();
  await expect(verdict).toContainText("It has fallen", { timeout: 25_000 });
  await expect(verdict).toContainText("Election Safety");
  // Begun anew it is another run, in which nothing has fallen yet.
  await chooseFromTime(page, timeText.restart);
  await expect(verdict).toHaveCount(0);
  await page.getByRole("button", { name: brokenRulesText.restore }).click();
  await expect(page.getByRole("banner").getByText(brokenRulesText.mark)).toHaveCount(0);
});

test("where another property falls first, the page says so before and after", async ({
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
  await verdict.getByRole("button", { name: brokenRulesText.playToViolation }).click();
  await expect(verdict).toContainText("It has fallen", { timeout: 25_000 });
  await expect(verdict).toContainText(/another property fell\. Quorum Log/);
  const first = await page
    .getByRole("paragraph")
    .filter({ hasText: /^First to fall: / })
    .textContent();
  expect(first).toMatch(/^First to fall: node-/);
  await expect(verdict).toContainText(first?.replace("First to fall: ", "") ?? "?");
});

test("a run is copied as a link and saved as a recording", async ({ page, context, plain }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await withLeader(plain);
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

test("another cluster begins as it is asked for", async ({ page, plain }) => {
  await begin(plain);
  await section(page, "Run");
  await page.getByRole("spinbutton", { name: runText.voters }).fill("16");
  await page.getByRole("button", { name: runText.start }).click();
  await expect(page.getByRole("alert")).toBeVisible();
  await page.getByRole("spinbutton", { name: runText.voters }).fill("7");
  await page.getByRole("button", { name: runText.start }).click();
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveCount(7);
});

test("the largest cluster there is: 15 voters, and learners that no majority counts", async ({
  page,
  plain,
}) => {
  await begin(plain);
  await section(page, "Run");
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
  // Two minutes of the cluster: a page that lags behind its clock would not come so far.
  await expect(now).toHaveText(/0[2-9]:/, { timeout: 15_000 });
  await expect(plain.health).toContainText("leads");
});

const SHAPES = [
  { title: "1280x800", width: 1_280, height: 800, text: 100 },
  { title: "390x844", width: 390, height: 844, text: 100 },
  { title: "390x844 at 200 % text", width: 390, height: 844, text: 200 },
] as const;

for (const { title, width, height, text } of SHAPES) {
  for (const theme of ["light", "dark"] as const) {
    test.describe(`${title}, ${theme}`, () => {
      test.use({ viewport: { width, height }, colorScheme: theme });

      test("axe finds nothing, and nothing is wider than the window", async ({ page, plain }) => {
        await withLeader(plain);
        await page.evaluate((size) => {
          document.documentElement.style.fontSize = `${size}%`;
        }, text);
        const look = async (view: string): Promise<void> => {
          expect(await axeFinds(page), view).toEqual([]);
          const wide = await page.evaluate(() => document.documentElement.scrollWidth);
          expect(wide, `${view} needs no scrolling sideways`).toBeLessThanOrEqual(width);
        };
        for (const name of SECTIONS) {
          await section(page, name);
          if (name === "Break a rule") await page.locator("summary").first().click();
          await look(name);
        }
        await plain.graph.focus();
        await page.keyboard.press("Shift+F10");
        await expect(page.getByRole("menu")).toBeVisible();
        await look("menu");
      });
    });
  }
}
