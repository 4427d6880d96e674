/** The main path of a simulation: it needs no server, elects a leader, and survives its loss. */
import { begin, node, speedUp } from "./classroom.ts";
import { expect, test } from "./fixtures.ts";

test("a leader is elected and stopped, and another one wins", async ({ page, plain }) => {
  await begin(plain);
  await expect(plain.badge).toHaveText(/^simulation$/i);
  await speedUp(plain);
  await expect(plain.health).toContainText(/node-\d leads/);
  const leader = /node-\d/.exec(await plain.health.innerText())?.[0] ?? "";
  await node(page).selectOption(leader);
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  await expect(plain.health).toContainText(new RegExp(`(?!${leader})node-\\d leads.*4 of 5`));
});
