/** Exercises: solved by hand, judged while the run goes on, and judged again from its link. */
import { clusterText, networkText, serverText } from "#classroom/app/simulation.text.ts";
import type { Page } from "@playwright/test";
import { exerciseText } from "#classroom/app/exercises/exercises.text.ts";
import { actionText } from "#workbench/app/ui/actions/actions.text.ts";
import { axeFinds } from "../support/axe.ts";
import { more, moreButton, openGroup, press } from "../support/classroom.ts";
import { playButton } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";

async function cutOff(page: Page, ...names: readonly string[]): Promise<void> {
  await openGroup(page, "network");
  for (const name of names) await page.getByRole("checkbox", { name }).check();
  await press(page, networkText.cut);
}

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
  await expect(exercise).toContainText("Not yet");
  await expect(playButton(page)).toHaveAccessibleName(/^Play/);
  const met = exercise.locator(".met");
  await expect(met).toHaveCount(1);

  await test.step("what would make it trivial is left out", async () => {
    await openGroup(page, "server");
    await expect(more(page)).toContainText(actionText.freeze.label);
    await expect(more(page)).not.toContainText(serverText.compact.label);
    await expect(more(page)).not.toContainText(serverText.wipe.label);
    await expect(more(page)).not.toContainText(actionText.lead.label);
    await openGroup(page, "cluster");
    await expect(more(page)).not.toContainText(clusterText.breakRule.label);
  });

  await cutOff(page, "S1", "S2");
  await cutOff(page, "S5");
  await moreButton(page).click();

  // S1 is the leader, so the first arrow key chooses S2.
  await page.keyboard.press("ArrowDown");
  await page.getByRole("button", { name: /^Time out S2/ }).click();
  await playButton(page).click();
  await expect(met).toHaveCount(2);
  await playButton(page).press(">");
  await playButton(page).press(">");
  const done = /Done at 1\d\.\d s/;
  await expect(exercise.getByRole("status").filter({ hasText: done })).toBeVisible();

  await exercise.getByRole("button", { name: "Hint" }).click();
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
  await expect(handedIn).toContainText("Not yet");
  await handedIn.getByRole("button", { name: exerciseText.leave }).click();
  await expect(handedIn).toHaveCount(0);
  await expect(another.page).toHaveURL(/#run=/);
});

test("a leader that is cut off still leads, and a wiped disk does not count", async ({
  page,
  server,
}) => {
  await page.goto(`${server.page}#exercise=two-leaders`);
  await cutOff(page, "S1", "S2");
  await expect(page.getByText(/leader, no majority/).first()).toBeVisible();
  await expect(page.getByText(/No leader/i)).toHaveCount(0);

  await expect(page).toHaveURL(/'partition'/);
  await page.goto(page.url().replace(/'partition',.*?\*\*/, "'wipe-disk',2"));
  await expect(
    page.getByText("Does not count. This exercise does not allow wiping a disk."),
  ).toBeVisible();
});

for (const [width, height] of [
  [1_280, 720],
  [390, 664],
] as const) {
  test(`at ${width}x${height} the task, all five logs and the actions are in view`, async ({
    page,
    server,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`${server.page}#exercise=lost-majority`);
    await expect(page.getByText("and lose it.")).toBeInViewport({ ratio: 1 });
    await expect(page.getByText("Not yet")).toBeInViewport({ ratio: 1 });
    const logs = page.locator(".play-logs .server-name");
    await expect(logs).toHaveCount(5);
    for (const log of await logs.all()) await expect(log).toBeInViewport({ ratio: 1 });
    await expect(moreButton(page)).toBeInViewport({ ratio: 1 });
    expect(await axeFinds(page)).toEqual([]);
  });
}

test("a projector shows a long task with its buttons, and ten entries of a log", async ({
  page,
  server,
}) => {
  await page.setViewportSize({ width: 1_280, height: 720 });
  await page.goto(`${server.page}?projector#exercise=tolerate-two`);
  await expect(page.getByRole("button", { name: "Begin again" })).toBeInViewport({ ratio: 1 });

  // The task is shown before the simulation's worker has answered, and until then no key acts.
  await expect(page.getByRole("button", { name: "Write to S1" })).toBeVisible();
  for (let writes = 0; writes < 9; writes += 1) await page.keyboard.press("w");
  await page.keyboard.press("Space");

  for (const index of [10, 1]) {
    await expect(page.locator(`[data-index="${index}"]`)).toBeInViewport({ ratio: 0.9 });
  }
});
