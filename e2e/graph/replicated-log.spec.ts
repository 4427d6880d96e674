/** The replicated log beside the graph: its cells and bars, its room on the page, and its keys. */
import type { Page } from "@playwright/test";
import { shareText } from "#workbench/app/share/export.text.ts";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { nodesOf } from "../support/page-states.ts";
import { saved } from "../support/saving.ts";
import { FIVE, nodechange, state } from "../support/wire.ts";

test.use({ hasPanel: false });

const logOf = (page: Page) => page.getByRole("region", { name: "Replicated log" });
const raft = (lastLogIndex: number, commitIndex: number) => ({
  term: 1,
  lastLogIndex,
  lastLogTerm: 1,
  commitIndex,
  logTerms: "1:1",
});
const GREETING = [
  state(...FIVE.map((node) => ({ ...node, raft: raft(3, 3) }))),
  ...FIVE.slice(0, 2).map(({ uuid }) => nodechange("update", { uuid, raft: raft(4, 3) })),
];

test("cells follow the playhead, and Enter replays a write @smoke", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = GREETING;
  await raftglass.open(exporter.address);
  const log = logOf(page);
  await expect(log).toContainText("Entry 4 is on two of five. It takes three to commit.");
  expect(await axeFinds(page)).toEqual([]);
  await page.getByRole("button", { name: "Pause" }).click();
  await expect(page.getByRole("button", { name: "Back to live" })).toBeVisible();
  exporter.send(
    ...FIVE.toReversed().map(({ uuid }) => nodechange("update", { uuid, raft: raft(4, 4) })),
  );
  await log.locator('[tabindex="0"]').focus();
  for (const key of ["Right", "Down"]) await page.keyboard.press(`Arrow${key}`);
  await expect(log.locator(":focus")).toHaveAccessibleName("entry 4, term 1, not committed");
  await page.getByRole("button", { name: "Back to live" }).click();
  await expect(log).toContainText("Committed up to 4.");
  await log.locator('[tabindex="0"]').press("Enter");
  await expect(log.locator(".followed")).toHaveText("4");
  await page.keyboard.press("End");
  await page.emulateMedia({ colorScheme: "dark" });
  expect(await axeFinds(page)).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(log.locator(":focus")).toHaveAccessibleName(/^entry 4, term 1, committed/);
  const { bytes } = await saved(page, "image", shareText.image.graphSvg);
  expect(bytes.toString()).toMatch(/class="replicated-log".*Committed up to 4/s);
});

test("entries keep their colour when a term comes that has the same", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = GREETING;
  await raftglass.open(exporter.address);
  const cell = (name: RegExp) => logOf(page).getByRole("gridcell", { name }).first();
  await expect(cell(/^entries 1 to 3, term 1/)).toContainClass("t1");

  const written = { ...raft(5, 5), term: 9, lastLogTerm: 9, logTerms: "1:1 5:9" };
  exporter.send(...FIVE.map(({ uuid }) => nodechange("update", { uuid, raft: written })));
  await expect(cell(/^entry 5, term 9/)).toContainClass("t2");
  await expect(cell(/^entries 1 to 3, term 1/)).toContainClass("t1");
});

test("a committed entry is filled, an open one hollow, and both show that they can be played", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = GREETING;
  await raftglass.open(exporter.address);
  const log = logOf(page);
  const committed = log.getByRole("gridcell", { name: /^entries 1 to 3,/ }).first();
  const open = log.getByRole("gridcell", { name: /^entry 4,/ }).first();
  const WHITE = "rgb(255, 255, 255)";
  await page.emulateMedia({ colorScheme: "light" });

  for (const hollow of [open, log.locator(".log-legend .open")]) {
    await expect(hollow).toHaveCSS("background-color", WHITE);
    await expect(hollow).toHaveCSS("border-style", "dashed");
  }

  const fill = await committed.evaluate((cell) => getComputedStyle(cell).backgroundColor);
  expect(fill).not.toBe(WHITE);
  await expect(log.locator(".log-legend .committed")).toHaveCSS("background-color", fill);

  const hasSign = (cell: typeof open) =>
    cell.evaluate((each) => getComputedStyle(each, "::before").content !== "none");
  expect([await hasSign(committed), await hasSign(open)]).toEqual([false, false]);
  await committed.hover();
  await committed.press("ArrowRight");
  expect([await hasSign(committed), await hasSign(open)]).toEqual([true, true]);

  const svg = (await saved(page, "image", shareText.image.graphSvg)).bytes.toString();
  // Two open entries, and the legend's.
  expect(
    svg.match(/<path d="([^"]+)" fill="#ffffff"\/>\s*<path d="\1"[^>]*dasharray/g),
  ).toHaveLength(3);
});

test("cells name their entries, and their labels contain what they show", async ({
  page,
  raftglass,
  exporter,
}) => {
  const hostile = `<b>${"long ".repeat(8)}</b>`;
  const written = ["x = 1", hostile, "x = 3"].map((label, at) => ({
    index: at + 1,
    term: 1,
    label,
  }));

  exporter.greeting = [
    state(...FIVE.map((node) => ({ ...node, raft: { ...raft(3, 2), lastEntries: written } }))),
  ];
  await raftglass.open(exporter.address);
  const cells = logOf(page).getByRole("row").first().getByRole("gridcell");
  await expect(cells.nth(1)).toHaveAttribute("title", hostile);
  const name = cells.nth(1).locator("[translate=no]");
  await expect(name).toHaveText(hostile);
  const cellBox = await cells.nth(1).boundingBox();
  expect((await name.boundingBox())?.width).toBeLessThan(cellBox?.width ?? 0);

  const lastEntries = [{ index: 3, term: 2, kind: "no-op" }];
  const elected = { ...raft(3, 3), term: 2, lastLogTerm: 2, logTerms: "1:1 3:2", lastEntries };
  exporter.send(...FIVE.map(({ uuid }) => nodechange("update", { uuid, raft: elected })));
  await expect(logOf(page)).toContainText("Entry 3 is node-1’s no-op. A new leader adds one.");
  await expect(cells.nth(2)).toHaveAccessibleName(/^entry 3, term 2, no-op, .*overwritten/);
  expect(await axeFinds(page, "label-content-name-mismatch")).toEqual([]);
});

test("a name that doesn't fit its cell can be read whole without a mouse", async ({
  page,
  raftglass,
  exporter,
}) => {
  const labels = [
    "/app/config/colour = a rather long value, in more than one line",
    "W".repeat(64),
  ];

  const lastEntries = labels.map((label, at) => ({ index: 3 + at, term: 1, label }));
  exporter.greeting = [
    state(...FIVE.map((node) => ({ ...node, raft: { ...raft(4, 3), lastEntries } }))),
  ];
  await raftglass.open(exporter.address);
  const log = logOf(page);
  await log.locator('[tabindex="0"]').press("ArrowRight");
  await page.keyboard.press("Enter");
  await expect(log.getByText(`Entry 3: ${labels[0]}`)).toBeInViewport({ ratio: 1 });

  await page.setViewportSize({ width: 390, height: 664 });
  await log
    .getByRole("row")
    .first()
    .getByRole("gridcell", { name: /^entry 4,/ })
    .click();

  const whole = log.getByText(`Entry 4: ${labels[1]}`);
  await expect(whole).toBeInViewport({ ratio: 1 });
  expect(await whole.evaluate((line) => line.scrollWidth - line.clientWidth)).toBe(0);
});

test("it shares its room with the panel, folds away, and stays out of embeds", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = GREETING;
  await raftglass.open(exporter.address);
  const toggle = page.getByRole("button", { name: "Replicated log" });
  await expect(logOf(page)).toBeVisible();
  await page.getByRole("button", { name: /^Incidents/ }).click();
  await expect(logOf(page)).toBeHidden();
  await toggle.click();
  await expect(logOf(page)).toBeVisible();
  await expect(page.getByRole("tablist")).toBeHidden();
  await raftglass.visit(`?exporter=${exporter.address}&embed`);
  await expect(raftglass.header).toContainText("leads");
  await expect(logOf(page)).toBeHidden();
  await raftglass.visit(`?exporter=${exporter.address}&view=both`);
  await expect(page.locator("#sequence")).toBeVisible();
  await expect(raftglass.graph).toBeVisible();
  await toggle.click();
  await toggle.click();
  await page.reload();
  await expect(toggle).toHaveAttribute("aria-expanded", "false");
});

test("of sixty members, bars show the leader and those furthest behind", async ({
  page,
  raftglass,
  exporter,
}) => {
  const nodes = nodesOf(60).map((node, at) => ({
    ...node,
    raft: at === 41 ? raft(1_350, 1_350) : at === 50 ? raft(4_999, 4_999) : raft(5_000, 5_000),
  }));

  exporter.greeting = [state(...nodes)];
  await raftglass.open(exporter.address);
  const bars = logOf(page).getByRole("img");
  await expect(bars).toHaveCount(9);
  await expect(bars.filter({ hasText: "up to date" })).toHaveCount(7);
  await expect(bars.filter({ hasText: "1 behind" })).toHaveAccessibleName(/^node-51,/);
  await expect(logOf(page).getByRole("img", { name: /leader.*index 5,000/ })).toBeVisible();
  await expect(bars.filter({ hasText: "3,650 behind" })).toHaveAccessibleName(/^node-42,/);
  expect(await axeFinds(page)).toEqual([]);
});
