/** The buttons lose a write on the `etcd` of the PATH, and the page replays it. */
import { demoText } from "../../src/app/demo/demo.text.ts";
import { Command } from "../support/command.ts";
import { sourceMenu } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";

/** A round of votes takes up to 10 s, and several in a row may be split. */
const ELECTION = { timeout: 120_000 };

// The side panel would take the place of the log.
test.use({ hasPanel: false });

let command: Command | undefined;
test.afterEach(() => command?.stop());

test("a real etcd loses a write by the buttons, and the page replays it", async ({ page }) => {
  test.setTimeout(3 * ELECTION.timeout);
  command = await Command.start("demo", "--etcd", "--no-chaos", "--port=0", "--export-port=0");
  const raftglass = new Raftglass(page, command.page);
  const group = page.getByRole("group", { name: demoText.group });
  const button = (name: string) => group.getByRole("button", { name });
  const results = page.locator(".demo-results");
  await raftglass.open();
  await expect(sourceMenu(page)).toHaveAccessibleName(/real etcd/i);
  await expect(results).toHaveText(demoText.real);

  // This also ends the script, so that none of its writes is under way at the split.
  await button("Write").click();
  await expect(results).toHaveText(/^x = \d+ is committed\. $/);
  const green = await results.locator("span").evaluate((span) => getComputedStyle(span).color);

  // A cut-off leader steps down after about 5 s, so both presses are one step in the page.
  await group.evaluate((buttons) => {
    for (const verb of ["Split", "Write"])
      [...buttons.querySelectorAll("button")]
        .find((each) => each.innerText.includes(verb))
        ?.click();
  });
  const timedOut =
    /x = \d+ timed out on (etcd-\d)\. The client can't tell whether it will commit\./;
  await expect(results).toHaveText(timedOut);
  await expect(results.locator("span")).not.toHaveCSS("color", green);
  const cutOff = timedOut.exec(await results.innerText())?.[1];
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(results).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 1_280, height: 800 });

  // Once the majority has committed an entry of a newer term, the cut-off side can never win.
  await expect(raftglass.health).toContainText(new RegExp(`(?!${cutOff})etcd-\\d leads`), ELECTION);
  await button("Write").click();
  await expect(results).toContainText("is committed.");
  // The past shows no result of the present. Any of the demo's buttons returns to it.
  await page.getByRole("button", { name: "Pause" }).click();
  await expect(results).toHaveText(demoText.real);
  await button("Heal").click();

  // On 3.4 an election may follow and take over the summary, but the log keeps its badge.
  await page.locator("[role=gridcell] .log-badge").first().click(ELECTION);
  await expect(page).toHaveURL(/write=\d+-\d+&step=\d+-\w+/);
  const sentence = page.locator(".step-sentence");
  await expect(sentence).toContainText(`${cutOff}`);
  await page.keyboard.press("End");
  await expect(sentence).toContainText("The write is lost");
});
