/** A partition made by a list and the keyboard, and how the playground draws it. */
import { moreButton, openGroup, tabTo, withActions } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import { networkText } from "#classroom/app/simulation.text.ts";

test("on a phone the network is cut by a list and the keyboard, and the cut is drawn", async ({
  page,
  plain,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await withActions(plain);
  const cut = page.locator(".network-cut");
  await openGroup(page, "network");
  await expect(cut).toHaveAttribute("d", "");

  for (const name of ["node-1", "node-2"]) {
    await tabTo(page, page.getByRole("checkbox", { name }));
    await page.keyboard.press("Space");
  }

  await tabTo(page, page.getByRole("button", { name: networkText.cut }));
  await page.keyboard.press("Enter");
  await moreButton(page).click();
  await expect(cut).toBeVisible();
  await expect(page.locator(".playground-said")).toContainText("reaches no majority");
});
