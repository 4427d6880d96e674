/** Keys, links and embed messages from before the playground, and what the old panel could do. */
import type { Page } from "@playwright/test";
import { exerciseText } from "#classroom/app/exercises/exercises.text.ts";
import { clusterText, moreText } from "#classroom/app/simulation.text.ts";
import { timelineText } from "#workbench/app/timeline/time.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { axeFinds } from "../support/axe.ts";
import {
  RUN,
  more,
  moreButton,
  openGroup,
  press,
  toPlayground,
  withLeader,
} from "../support/classroom.ts";
import { EmbeddingPage, pageServer } from "../support/embedding-page.ts";
import { fact } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { SUB_FOLDER } from "../support/servers.ts";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

test("the keys of graph and timeline work from the playground", async ({ page, plain }) => {
  const { keyboard } = page;
  await plain.visit(`#run=${RUN}`);
  await expect(button(page, "Crash node-1")).toBeVisible();
  await keyboard.press("Enter");
  await expect(fact(page, "Log").locator("p")).toHaveText([/^2, term 1: x=2$/, /^1, term 1/]);

  /** Where node-1 and node-2 are after this key. */
  const after = async (key: string) => {
    await keyboard.press(key);
    await expect(plain.graph).toBeFocused();
    await plain.complete();
    await plain.idle();
    const [one, two] = await plain.places(["node-1", "node-2"]);
    await toPlayground(page);
    await expect(moreButton(page)).toBeVisible();
    return { y: one?.y ?? 0, apart: Math.abs((one?.x ?? 0) - (two?.x ?? 0)) };
  };

  const fitted = await after("0");
  expect((await after("-")).apart).toBeLessThan(0.9 * fitted.apart);
  expect((await after("Alt+ArrowUp")).y).toBeGreaterThan(fitted.y + 20);

  await page.getByRole("slider").press("b");
  await expect(page.getByRole("slider", { name: timelineText.label })).toBeFocused();
  await toPlayground(page);
  await moreButton(page).press("d");
  await expect(page.locator("#sequence")).toBeVisible();
  await toPlayground(page);
  await expect(page).not.toHaveURL(/view=/);
});

test("a link opens an exercise, a run or a lecture in the view that it names", async ({
  page,
  plain,
}) => {
  await plain.visit("?view=both#exercise=two-leaders");
  await expect(page.locator("#sequence")).toBeVisible();
  await expect(plain.graph).toBeVisible();
  await expect(page.getByRole("region", { name: exerciseText.label })).toContainText("Not yet");
  await plain.visit(`?find=node-2#run=${RUN}`);
  await expect(page.locator("#sequence")).toBeVisible();
  await expect(page.locator("input[value=node-2]")).toBeVisible();
  await plain.visit(`?view=diagram&lecture=run/1,election/votes&run=${RUN}`);
  await expect(page.locator("#sequence")).toBeVisible();
  await button(page, "Next").click();
  await expect(page.locator(".lesson")).toBeVisible();
});

test("a frame has the timeline and the sequence for all that it loads", async ({ page, site }) => {
  const server = await pageServer();
  const embedding = new EmbeddingPage(page);
  const { frame } = embedding;

  await embedding.open(
    `http://127.0.0.1:${server.port}/`,
    `http://127.0.0.1:${site.port}${SUB_FOLDER}?embed&time&view=diagram#run=${RUN}`,
  );

  await embedding.ready();
  const loads = [{ simulation: { voters: 3 } }, { run: RUN }, { lesson: "election/votes" }];
  for (const [id, load] of [undefined, ...loads].entries()) {
    await embedding.say(load ? { type: "load", id, ...load } : { type: "ping", id });
    expect((await embedding.answer(id)).type).not.toBe("error");
    await expect(frame.locator("#sequence")).toBeAttached();
    await expect(frame.getByRole("region", { name: "Time", exact: true })).toBeVisible();
  }

  await server.close();
});

test("a node has its menu in the operator's view, and More has all votes", async ({
  page,
  plain,
}) => {
  const item = (name: string) => page.getByRole("menuitem", { name, exact: true });
  await withLeader(plain);
  await plain.complete();
  await plain.idle();
  const { x, y } = await plain.pointOf("node-2");
  await page.mouse.click(x, y, { button: "right" });
  await item("Crash node-2").click();
  await expect(page).toHaveURL(/'crash',2/);
  const touch = await page.context().newCDPSession(page);
  await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x, y }] });
  await expect(item("Restart node-2")).toBeVisible();
  await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await item("Restart node-2").press("Escape");
  await plain.graph.press("Shift+F10");
  await item(moreText.rest).click();
  await openGroup(page, "cluster");
  await press(page, clusterText.votes.label);
  const cells = more(page).getByRole("row", { name: "node-2 crashed" }).getByRole("cell");
  await expect(cells).toHaveText(["node-2", "crashed", "1", "node-1", /\d/, /\d/]);
  expect(await axeFinds(page)).toEqual([]);
});

test("on a phone the ring stays in view beside More and Earlier", async ({ page, plain }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await plain.visit("#exercise=another-leader");
  await expect(page.getByText(exerciseText.paused)).toBeInViewport({ ratio: 1 });
  await button(page, "Crash S1").click();
  await moreButton(page).click();
  await expect(page.locator(".playground-side .did")).toHaveCount(1);

  // A click fails on a server that is covered.
  for (const name of ["S1", "S3", "S4"]) await button(page, `Choose ${name}`).click();
  await button(page, "Earlier").click();
  const earlier = page.getByRole("region", { name: "Earlier" });
  await earlier.getByLabel("Kind of event").selectOption("Elections");
  await expect(earlier.getByRole("listitem")).toHaveText([/S1 won term 1/]);
  await earlier.getByLabel("Server").selectOption("S2");
  await expect(earlier.getByRole("listitem")).toHaveCount(0);
  expect(await axeFinds(page)).toEqual([]);
  await moreButton(page).press("+");
  await page.getByRole("banner").getByRole("button", { name: headerText.more.name }).click();
  await page.getByRole("menuitem", { name: moreText.back }).click();
  await expect(moreButton(page)).toBeVisible();
});
