/** More: everything that can be done to a simulation beyond the playground's dock. */
import { LOOKS, expectAccessible } from "../support/axe.ts";
import {
  begin,
  more,
  moreButton,
  openGroup,
  press,
  strip,
  tabTo,
  toOperatorView,
  withActions,
} from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import { fact, playhead, speedValue } from "../support/find.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { actionText } from "#workbench/app/ui/actions/actions.text.ts";
import { brokenRulesText } from "#classroom/app/broken-rules.text.ts";
import {
  clusterText,
  moreText,
  runText,
  serverText,
  stateText,
} from "#classroom/app/simulation.text.ts";

test("keyboard alone: a server is inspected, frozen and written to, and then watched", async ({
  page,
  plain,
  context,
}) => {
  const { keyboard } = page;
  const enter = async (name: string): Promise<void> => {
    await tabTo(page, page.getByRole("button", { name, exact: true }));
    await keyboard.press("Enter");
  };

  await withActions(plain);
  await moreButton(page).press("Enter");
  await expect(more(page)).toHaveCount(0);
  await keyboard.press("Shift+F10");
  await enter(serverText.state.label);
  await expect(fact(page, stateText.votedFor)).toHaveText("node-1");
  await expect(fact(page, stateText.stored)).toHaveText("x = 2");
  await expect(fact(page, "node-2")).toHaveText("nextIndex 3, matchIndex 2");
  await enter(actionText.freeze.label);
  await expect(fact(page, stateText.role)).toHaveText("frozen");
  await expect(page.getByRole("button", { name: actionText.thaw.label })).toBeFocused();
  await keyboard.press("Enter");
  await expect(fact(page, stateText.role)).toHaveText("leader");

  await enter(serverText.write.label);
  await tabTo(page, page.getByLabel(serverText.key, { exact: true }));
  await keyboard.type("=");
  await keyboard.press("Enter");
  await expect(more(page).getByRole("alert")).toBeVisible();
  await keyboard.press("Backspace");

  // These letters are keys of the playground, too.
  await keyboard.type("cwx");
  await keyboard.press("Enter");
  await expect(page).toHaveURL(/'write',1,'cwx','new'/);
  expect(page.url()).not.toContain("crash");

  await tabTo(page, more(page).locator("summary", { hasText: moreText.groups.run }));
  await keyboard.press("Enter");
  await enter(runText.operatorView);
  await expect(plain.health).toContainText("node-1 leads");
  await expect(page.getByRole("button", { name: moreText.back, exact: true })).toBeFocused();
  await keyboard.press("Enter");
  await expect(moreButton(page)).toBeVisible();

  await test.step("the run is copied as a link", async () => {
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.getByRole("button", { name: "Share…" }).click();
    await page.getByRole("button", { name: shareText.link.copy, exact: true }).click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain("'cwx'");
  });
});

test("a rule is broken, a run is found, and the page says which properties are violated", async ({
  page,
  plain,
}) => {
  await begin(plain);
  await openGroup(page, "cluster");
  await press(page, clusterText.breakRule.label);
  const fault = page.getByRole("listitem").filter({ hasText: "Sent is stored" });
  await fault.locator("summary").click();
  await fault.getByRole("button", { name: /Search for a run/ }).click();
  const verdict = page.getByRole("region", { name: brokenRulesText.violation });
  await expect(verdict).toContainText(brokenRulesText.ahead);
  await expect(verdict).toContainText(
    /Before it, at .*, another property (is|was) violated\. Quorum Log/,
  );
  await expect(page.getByRole("banner").getByText(brokenRulesText.mark)).toBeVisible();
  await verdict.getByRole("button", { name: brokenRulesText.nextStep }).click();
  await expect(verdict).toContainText(brokenRulesText.stepsPlayed(1, 8));
  await verdict.getByRole("button", { name: brokenRulesText.playToViolation }).click();

  for (const played of [/[3-8] of 8 steps/, /[5-8] of 8 steps/, /[78] of 8 steps/]) {
    await expect(verdict).toContainText(played);
  }

  await expect(verdict).toContainText(brokenRulesText.happened);
  await expect(verdict).toContainText(/another property was violated\. Quorum Log/);

  const first = await page
    .getByRole("paragraph")
    .filter({ hasText: /^First violation: / })
    .textContent();

  expect(first).toMatch(/^First violation: S1 /);
  await expect(verdict).toContainText(first?.replace("First violation: ", "") ?? "?");
  await press(page, brokenRulesText.backToStart);
  await expect(verdict).toContainText(brokenRulesText.stepsPlayed(0, 8));
  await page.getByRole("button", { name: brokenRulesText.restore }).click();
  await expect(page.getByRole("banner").getByText(brokenRulesText.mark)).toHaveCount(0);
  await press(page, clusterText.newCluster.label);
  await press(page, runText.start);
  await expect(page.getByText("1×", { exact: true })).toBeVisible();
});

test("a second change of members and too short a timeout are refused in view", async ({
  page,
  plain,
}) => {
  const said = page.locator(".playground-said");
  await page.setViewportSize({ width: 1280, height: 720 });
  await withActions(plain);
  await openGroup(page, "cluster");
  await press(page, clusterText.addVoter.label);
  await press(page, clusterText.addVoter.label);
  await expect(said).toContainText("Another change of members is pending");
  await press(page, "Election timeout…");
  await page.getByRole("spinbutton").fill("5");
  await press(page, "Set the timeout");
  await expect(more(page).getByRole("alert")).toBeInViewport({ ratio: 0.9 });
  await page.getByRole("spinbutton").fill("500");
  await press(page, "Set the timeout");
  await expect(page).toHaveURL(/election-timeout\D*(%27,)?500000/);
});

test("the largest cluster there is: 15 voters, and learners that no majority counts", async ({
  page,
  plain,
}) => {
  await begin(plain);
  await openGroup(page, "cluster");
  await press(page, clusterText.newCluster.label);
  await page.getByRole("spinbutton", { name: runText.voters }).fill("16");
  await page.getByRole("button", { name: runText.start }).click();
  await expect(page.getByRole("alert")).toBeVisible();
  await page.getByRole("spinbutton", { name: runText.voters }).fill("15");
  await page.getByRole("spinbutton", { name: runText.learners }).fill("87");
  await page.getByRole("button", { name: runText.start }).click();
  await expect(page.getByRole("alert")).toContainText("at most 101 nodes, but 102 are wanted");
  await page.getByRole("spinbutton", { name: runText.learners }).fill("86");
  await page.getByRole("button", { name: runText.start }).click();
  await toOperatorView(page);
  await expect(plain.health).toContainText("15 of 15 voters up · tolerates 7 failures");
});

test("at a hundred times the speed the page stays usable", async ({ page, plain }) => {
  await begin(plain);
  // Until the simulator has sent its first state, there is no speed to change.
  await expect(page.locator(".playground-dock .move bdi").nth(1)).not.toBeEmpty();
  for (let n = 0; n < 6; n += 1) await page.keyboard.press(">");
  for (const name of ["server", "cluster", "network"] as const) await openGroup(page, name);
  await toOperatorView(page);
  await expect(speedValue(strip(page))).toHaveText("100×");
  const now = playhead(strip(page));
  await expect(now).not.toHaveText(/^00:/);
  await expect(plain.health).toContainText("leads");
});

for (const { viewport, colorScheme, text } of LOOKS) {
  test.describe(`${viewport.width} pixels wide, ${colorScheme}, text at ${text} %`, () => {
    test.use({ viewport, colorScheme });

    test("axe finds nothing, and nothing is wider than the window", async ({ page, plain }) => {
      await withActions(plain);
      await press(page, serverText.state.label);
      await expectAccessible(page, text, "server");
      await openGroup(page, "cluster");
      await press(page, clusterText.breakRule.label);
      await more(page).getByRole("listitem").locator("summary").first().click();
      await expectAccessible(page, text, "cluster");

      for (const name of ["network", "run"] as const) {
        await openGroup(page, name);
        await expectAccessible(page, text, name);
      }
    });
  });
}
