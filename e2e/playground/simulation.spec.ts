/** The main path of a simulation: it needs no server, and survives the loss of its leader. */
import { begin, speedUp, toOperatorView } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";

test("the leader is crashed, and another one wins @smoke", async ({ page, plain }) => {
  await begin(plain);
  await page.getByRole("button", { name: /^Crash S1/ }).click();
  await toOperatorView(page);
  await expect(plain.badge).toHaveText(/^simulation$/i);
  await speedUp(plain);
  await expect(plain.health).toContainText(/S[2-5] leads.*4 of 5/);
});
