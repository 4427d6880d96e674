/** Exercises: solved by hand, judged while the run goes on, and judged again from its link. */
import { actionsText, nodeActionText } from "../../src/app/teach/simulation.text.ts";
import { exerciseText } from "../../src/app/teach/exercises.text.ts";
import { axeFinds } from "../axe.ts";
import { node, strip } from "../classroom.ts";
import { partition, playButton } from "../find.ts";
import { expect, test } from "../fixtures.ts";

test("five servers run without a leader once the network is cut into three groups", async ({
  page,
  context,
  server,
  another,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto(`${server.page}#exercise=nobody-wins`);
  const exercise = page.getByRole("region", { name: exerciseText.label, exact: true });
  await expect(exercise).toContainText("Let all five servers run for 10 s without a leader.");
  await expect(exercise).toContainText("Not yet. S1 leads.");

  const cut = page.getByRole("button", { name: actionsText.cut, exact: true });
  for (const name of ["S1", "S2"]) await page.getByRole("checkbox", { name }).check();
  await cut.click();
  await expect(partition(page)).toHaveText("Cut: S1, S2 | S3, S4, S5. ");
  await page.getByRole("checkbox", { name: "S5" }).check();
  await cut.click();
  await expect(partition(page)).toHaveText("Cut: S1, S2 | S5 | S3, S4. ");
  await node(page).selectOption("S2");
  await page.getByRole("button", { name: nodeActionText["time-out"].label }).click();
  await playButton(strip(page)).click();
  await expect(exercise).toContainText(/No leader for \d\.\d of 10/);
  await playButton(strip(page)).press(">");
  await playButton(strip(page)).press(">");
  const done = /✓ Done at 00:1\d\.\d/;
  await expect(exercise.getByRole("status").filter({ hasText: done })).toBeVisible();

  await exercise.getByRole("button", { name: exerciseText.hint }).click();
  expect(await axeFinds(page)).toEqual([]);
  await exercise.getByRole("button", { name: exerciseText.handIn }).click();
  await expect(exercise).toContainText("Copied");
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await another.page.goto(link);
  const handedIn = another.page.getByRole("region", { name: exerciseText.label, exact: true });
  await expect(handedIn).toContainText("Let all five servers run for 10 s without a leader.");
  await expect(handedIn).toContainText(done);

  // Whatever a link says, its run is replayed: without its last action it has solved nothing.
  await handedIn.getByRole("button", { name: exerciseText.beginAgain }).click();
  await expect(handedIn).toContainText("Not yet. S1 leads.");
  await handedIn.getByRole("button", { name: exerciseText.leave }).click();
  await expect(handedIn).toHaveCount(0);
  await expect(another.page).toHaveURL(/#run=/);
});

test("on a phone the header, the task and the picture are on the first screen", async ({
  page,
  server,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${server.page}#exercise=another-leader`);
  await expect(page.getByText("Make S3 the leader.").last()).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("banner")).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("main")).toBeInViewport({ ratio: 1 });
});
