/** Looking back in a simulation: the usual controls of time, and those of simulations alone. */
import type { Locator, Page } from "@playwright/test";
import { EmbeddingPage, pageServer } from "../support/embedding-page.ts";
import {
  openGroup,
  press,
  speedUp,
  strip,
  toOperatorView,
  toPlayground,
  withLeader,
} from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import { SUB_FOLDER } from "../support/servers.ts";
import { playhead, speedValue } from "../support/find.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { incidentsText } from "#workbench/app/incidents/incidents.text.ts";
import { runText } from "#classroom/app/simulation.text.ts";

test.use({ hasTimeline: true });

const PAST = /^simulation paused$/i;
const PRESENT = /^simulation$/i;

const button = (page: Page, name: string): Locator =>
  strip(page).getByRole("button", { name, exact: true });
const now = (page: Page): Locator => playhead(strip(page));
const toBeginning = (page: Page): Promise<void> =>
  strip(page)
    .getByRole("button", { name: /^(Pause|Play)/ })
    .press("Home");

test("back to the beginning and forth by what changed: all is as it was then", async ({
  page,
  plain,
}) => {
  await withLeader(plain);
  await plain.idle();
  const present = await now(page).innerText();
  await plain.tab("Nodes");
  const first = plain.rows.filter({ has: page.getByRole("rowheader", { name: "node-1" }) });

  await button(page, timeText.previousChange).click();
  await expect(plain.badge).toHaveText(PAST);
  await expect(plain.health).toContainText("node-1 leads");
  await button(page, timeText.previousChange).click();
  await expect(plain.health).toContainText(incidentsText.figures.leaderless);
  await expect(first).toContainText("candidate");
  await toBeginning(page);
  await expect(now(page)).toHaveText("00:00.000");
  await expect(first).toContainText("node-1");
  await expect(first).not.toContainText("candidate");

  await button(page, timeText.nextChange).click();
  await expect(first).toContainText("candidate");
  await button(page, timeText.nextChange).click();
  await expect(plain.health).toContainText("node-1 leads");
  await plain.idle();
  await button(page, timeText.toPresent).click();
  await expect(plain.badge).toHaveText(PRESENT);
  await expect(now(page)).toHaveText(present);

  await test.step("after the last message comes the present, and then the next event", async () => {
    const next = button(page, timeText.stepSimulation);
    const on = button(page, timeText.nextMessage);
    await button(page, timeText.previousMessage).click();
    await expect(plain.badge).toHaveText(PAST);
    await expect(now(page)).not.toHaveText(present);

    await expect(async () => {
      if (await on.isVisible()) await on.click();
      await expect(next).toBeVisible({ timeout: 500 });
    }).toPass();

    await expect(now(page)).toHaveText(present);
    // The first events may come within the same millisecond.
    await expect(async () => {
      await next.click();
      await expect(now(page)).not.toHaveText(present, { timeout: 500 });
    }).toPass();

    await expect(plain.badge).toHaveText(PRESENT);
  });

  await test.step("a time range is repeated", async () => {
    await button(page, timeText.loop).click();
    await expect(button(page, timeText.loop)).toHaveAttribute("aria-pressed", "true");
    for (let n = 0; n < 3; n += 1) await plain.graph.press(">");
    const instants: string[] = [];

    // It came back to an earlier instant.
    await expect
      .poll(
        async () => {
          instants.push(await now(page).innerText());
          return instants.some((at, i) => at < (instants[i - 1] ?? ""));
        },
        { intervals: [50] },
      )
      .toBe(true);

    await button(page, timeText.loop).click();
    await expect(button(page, timeText.loop)).toHaveAttribute("aria-pressed", "false");
  });
});

test("a key that is pressed in the instant of the first look back waits for it", async ({
  page,
  plain,
}) => {
  await withLeader(plain);
  await speedUp(plain);
  const speed = speedValue(strip(page));

  // In one task: nothing can have come in between.
  await plain.graph.evaluate((graph) => {
    for (const key of ["PageUp", "<", "<"]) {
      graph.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
    }
  });

  // Slower is what the past plays, not the simulation.
  await expect(plain.badge).toHaveText(/^simulation replay$/i);
  await expect(speed).toHaveText("0.2×");
  await button(page, timeText.toPresent).click();
  await expect(speed).toHaveText("50×");

  await test.step("a speed of the past never leaks into the present", async () => {
    await button(page, timeText.playSimulation).click();
    await expect(button(page, timeText.pauseSimulation)).toBeVisible();
    await plain.graph.press("PageUp");
    await expect(plain.badge).toHaveText(PAST);
    await expect(speed).toHaveText("1×");
    await plain.graph.press("<");
    await expect(plain.badge).toHaveText(/^simulation replay$/i);
    await expect(speed).toHaveText("0.5×");
    await plain.graph.press("r");
    await expect(plain.badge).toHaveText(/^simulation rewinding$/i);
    await expect(speed).toHaveText("−0.5×");
    await button(page, timeText.toPresent).click();
    await expect(speed).toHaveText("50×");
    await expect(button(page, timeText.pauseSimulation)).toBeVisible();
    const since = await now(page).innerText();
    await expect(now(page)).not.toHaveText(since);
  });
});

test("an act in the past forks: what came after is kept, and comes back", async ({
  page,
  plain,
}) => {
  await withLeader(plain);
  await plain.idle();
  const present = await now(page).innerText();
  await button(page, timeText.previousChange).click();
  await expect(plain.badge).toHaveText(PAST);
  await button(page, timeText.previousChange).click();
  await expect(plain.health).toContainText(incidentsText.figures.leaderless);
  const then = await now(page).innerText();
  await toPlayground(page);
  await page.getByRole("button", { name: /^Crash node-1/ }).click();
  await toOperatorView(page);
  await expect(plain.badge).toHaveText(PRESENT);
  await expect(now(page)).toHaveText(then);
  await expect(strip(page).getByRole("status").filter({ hasText: "dropped" })).toHaveText(
    / s, 1 action dropped at 00:0/,
  );
  await expect(plain.health).toContainText(incidentsText.figures.leaderless);

  // Nothing of what came after is there to be gone to.
  await expect(button(page, timeText.toPresent)).toHaveCount(0);

  await button(page, timeText.reopenRun).click();
  await expect(now(page)).toHaveText(present);
  await expect(plain.health).toContainText("node-1 leads");
  await toPlayground(page);
  await openGroup(page, "run");
  const left = page.getByRole("list", { name: "Earlier runs" }).getByRole("listitem");
  await expect(left).toHaveCount(1);
  await press(page, runText.open);
  await toOperatorView(page);
  await expect(now(page)).toHaveText(then);
  await expect(plain.health).toContainText(incidentsText.figures.leaderless);
});

test("a way that is gone once it is taken leaves the focus where the keys of time work", async ({
  page,
  plain,
}) => {
  await withLeader(plain);
  const { keyboard } = page;
  const pause = button(page, timeText.pauseSimulation);
  const play = button(page, timeText.playSimulation);
  await toBeginning(page);
  await button(page, timeText.toPresent).press("Enter");
  await expect(plain.badge).toHaveText(PRESENT);
  await expect(play).toBeFocused();
  await keyboard.press("Space");
  await expect(pause).toBeFocused();

  await keyboard.press("Home");
  await expect(plain.badge).toHaveText(PAST);
  await button(page, "Continue from here").press("Enter");
  await expect(plain.badge).toHaveText(PRESENT);
  await expect(pause).toBeFocused();
  await expect(now(page)).not.toHaveText("00:00.000");
  await keyboard.press("Space");
  await expect(play).toBeFocused();

  const left = await now(page).innerText();
  await button(page, "Reopen the old run").press("Enter");
  await expect(now(page)).not.toHaveText(left);

  // It may stay, for the run that was open: then the focus stays with it.
  await keyboard.press("Home");
  await expect(plain.badge).toHaveText(PAST);
  await expect(button(page, "Play")).toBeFocused();
  await keyboard.press("End");
  await expect(plain.badge).toHaveText(PRESENT);

  // Whatever else takes it away.
  await button(page, "Reopen the old run").press("Home");
  await expect(plain.badge).toHaveText(PAST);
  await expect(button(page, "Play")).toBeFocused();
  await keyboard.press("End");
  await expect(plain.badge).toHaveText(PRESENT);

  // Whoever is elsewhere stays there.
  await plain.graph.press("PageUp");
  await expect(plain.badge).toHaveText(PAST);
  await expect(plain.graph).toBeFocused();
});

test("in a frame a simulation is looked back at by messages", async ({ page, site }) => {
  const server = await pageServer();
  const embedding = new EmbeddingPage(page);

  await embedding.open(
    `http://127.0.0.1:${server.port}/`,
    `http://127.0.0.1:${site.port}${SUB_FOLDER}?embed`,
  );

  await embedding.ready();
  const time = async (): Promise<object | undefined> => (await embedding.said("time")).at(-1);
  await embedding.say({ type: "load", simulation: { voters: 3, seed: 4 }, id: 1 });
  expect((await embedding.answer(1)).type).toBe("done");
  await embedding.say({ type: "seek", at: 20_000, id: 2 });
  expect((await embedding.answer(2)).type).toBe("done");
  await expect.poll(time).toMatchObject({ at: 20_000, end: 20_000, playing: false });
  const sentence = async () => (await embedding.said("state")).at(-1)?.sentence;
  await expect.poll(sentence).toContain("leads");
  await embedding.say({ type: "seek", at: 100, id: 3 });
  expect((await embedding.answer(3)).type).toBe("done");
  await expect.poll(time).toMatchObject({ at: 100, end: 20_000, playing: false });
  await expect.poll(sentence).toContain(incidentsText.figures.leaderless);
  await embedding.say({ type: "seek", at: 5_000 });
  await expect.poll(time).toMatchObject({ at: 5_000 });
  await embedding.say({ type: "speed", speed: -100, id: 4 });
  expect((await embedding.answer(4)).type).toBe("done");
  await embedding.say({ type: "play" });
  await expect.poll(time).toMatchObject({ at: 0, end: 20_000 });
  await server.close();
});
