/**
 * Simulated runs that are too long for a link, and runs that are opened far from their beginning.
 */
import { openGroup, press, toOperatorView, toPlayground } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { changeSource, playhead, source } from "../support/find.ts";
import { classroomShareText } from "#workbench/app/share/export.text.ts";
import { runText } from "#classroom/app/simulation.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

const JSON_SIGNS = `"{}[]`;
const SAFE_SIGNS = "'()!*";
const SECONDS = 60;

/** The text of a run, as the address of a page has it. */
function textOf(setup: object, actions: readonly unknown[], seconds: number): string {
  const json = JSON.stringify([1, setup, actions, seconds * 1e6]);
  const swapped = json.replace(/["{}[\]]/g, (sign) => SAFE_SIGNS.charAt(JSON_SIGNS.indexOf(sign)));
  return encodeURIComponent(swapped);
}

/** Leaders fail in it, and more is done than an address holds. */
const SETUP = { pace: "paper", seed: 4, autopilot: { every: 2e6, longestOutage: 2e6 } };
const LONG = textOf(
  SETUP,
  Array.from({ length: 450 }, () => [1_000, "heal"]),
  SECONDS,
);

async function openRun(raftglass: Raftglass, text: string): Promise<void> {
  await raftglass.visit(`#run=${text}`);
  await toOperatorView(raftglass.page);
}

test("a run too long for a link is saved, and opens again in the page", async ({
  plain,
  clock,
}, testInfo) => {
  const { page, health } = plain;
  await openRun(plain, LONG);
  await expect(playhead(page)).toHaveText("01:00.000");
  await expect(health).toContainText(/node-\d leads/);
  const leads = /node-\d leads/.exec(await health.innerText())?.[0] ?? "nobody";
  await toPlayground(page);
  await page.getByRole("button", { name: "Share…" }).click();
  await expect(page.getByText(classroomShareText.link.tooLong)).toBeVisible();
  await expect(page.getByRole("button", { name: "Copy link" })).toHaveCount(0);
  const downloading = page.waitForEvent("download");
  await page.getByRole("button", { name: classroomShareText.recording.button }).click();
  const file = testInfo.outputPath("raftglass-run.ndjson");
  await (await downloading).saveAs(file);
  await page.keyboard.press("Escape");

  await toOperatorView(page);
  await changeSource(page);
  await page.getByLabel("Recording").setInputFiles(file);
  await expect(plain.badge).toHaveText(/^recording$/i);

  // It plays as far as it has been read: how long that takes is a matter of the machine.
  await expect(async () => {
    await clock.pass(SECONDS * 1_000);
    await expect(plain.badge).toHaveText(/ended|over/i, { timeout: 500 });
  }).toPass();

  await expect(health).toContainText(leads);
});

test("a link far from the beginning says what is missing, and shows what was set", async ({
  page,
  plain,
}) => {
  await openRun(plain, textOf({ pace: "paper", voters: 3 }, [[1_000, "loss", 100]], SECONDS));
  await expect(source(page)).toContainText("3 nodes");
  await plain.tab(pageText.panels.titles.events);
  const passedOver = page.getByText("Not all messages before");
  await expect(passedOver).toBeVisible();

  // There is no past to look at before it, but the run is known from its beginning.
  await toPlayground(page);
  await openGroup(page, "network");

  await expect(page.getByRole("slider", { name: "Loss" })).toHaveAttribute(
    "aria-valuetext",
    "10 %",
  );

  await openGroup(page, "run");
  await press(page, runText.replay);
  await toOperatorView(page);
  await expect(playhead(page)).toHaveText(/^00:0\d\./);
  await plain.tab(pageText.panels.titles.events);
  await expect(passedOver).toHaveCount(0);
});
