/** Long keys, long terms and many members stay legible. */
import { Command } from "../support/command.ts";
import { DemoStage } from "../support/demo-stage.ts";
import { expect, test } from "../support/fixtures.ts";
import { overflowOf } from "../support/overflow.ts";
import { FIVE, state } from "../support/wire.ts";

test.use({ hasPanel: false, viewport: { width: 1_280, height: 720 } });

test("long keys and values are shortened in the table and the discs", async ({
  page,
  raftglass,
  exporter,
}) => {
  const write = { kind: "write", key: "/services/web/endpoint", value: "web-2.internal:8443" };
  const requests = [1, 2, 3, 4].map((id) => ({
    ...write,
    id,
    answer: "none",
    outcome: "lost",
  }));

  const raft = { term: 1, lastLogIndex: 1, lastLogTerm: 1, commitIndex: 1, stored: write.value };
  exporter.greeting = [
    state(...FIVE.map((node, at) => ({ ...node, raft, requests: at === 0 ? requests : [] }))),
  ];
  await raftglass.open(exporter.address);
  const asked = page.locator(".request-table td:first-child");
  await expect(asked).toHaveCount(4);
  await expect(asked.last()).toContainText("…/endpoint = web-2.inte…");
  await expect(asked.last()).toHaveAttribute("title", /services.*8443/);
  expect(await overflowOf(page, ".log-requests")).toEqual([0, 0]);
  await expect
    .poll(() => page.evaluate(() => Object.values(window.raftglass.values)))
    .toEqual(FIVE.map((): unknown => expect.stringMatching(/^web-2.*…$/)));
});

function logsEndingIn(index: number, term: number, commitIndex: number): string {
  const lastEntries = [{ index, term, kind: "write", label: `x = ${term}` }];
  const raft = { term, lastLogIndex: index, lastLogTerm: term, commitIndex, lastEntries };
  return state(...FIVE.map((node) => ({ ...node, raft })));
}

test("a badge leaves a long term in view", async ({ page, raftglass, exporter }) => {
  await page.setViewportSize({ width: 1_100, height: 640 });
  exporter.greeting = [logsEndingIn(1, 234, 1), logsEndingIn(2, 234, 2), logsEndingIn(3, 235, 2)];
  await raftglass.open(exporter.address);
  const cells = page.locator(".log-row .entry-cell");
  await expect(cells.nth(2)).toContainText("235");
  exporter.send(logsEndingIn(3, 258, 3));
  await expect(cells.nth(2)).toContainText("258");
  const badge = await cells.nth(2).locator(".log-badge").boundingBox();
  const term = await cells.nth(2).locator("b").boundingBox();
  expect((badge?.y ?? Infinity) + (badge?.height ?? 0)).toBeLessThanOrEqual(term?.y ?? 0);
});

test("in a split of nine at 844x390, each name is nearest to its own disc", async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  const command = await Command.start(
    "demo",
    "--nodes=9",
    "--no-chaos",
    "--port=0",
    "--export-port=0",
  );
  try {
    const stage = new DemoStage(page, command.page);
    await stage.open();
    await stage.endScript();
    await stage.press("Split");
    await expect(stage.raftglass.health).toContainText("Two leaders");

    const nearestDiscs = () =>
      page.evaluate(() => {
        const { names, discs } = window.raftglass;
        return names.map(({ left, top, right, bottom }) => {
          const gaps = discs.map(({ x, y }) =>
            Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom)),
          );
          return gaps.indexOf(Math.min(...gaps));
        });
      });

    await expect.poll(nearestDiscs).toEqual([...Array(9).keys()]);
    // The winner shows its votes for a few seconds, and then its value.
    await expect
      .poll(() => page.evaluate(() => Object.values(window.raftglass.values)))
      .toEqual(Array.from({ length: 9 }, (): unknown => expect.stringContaining("=")));
  } finally {
    await command.stop();
  }
});
