/** A source that reports problems: the header, the first card, and what is read aloud. */
import type { Page } from "@playwright/test";
import { expectAccessible } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { UUIDS, cluster, node, state } from "../support/wire.ts";
import { problemsText } from "#workbench/app/incidents/problems/problems.text.ts";
import { logsText } from "#diagnosis/app/logs.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";

const [FIRST = "", , THIRD = ""] = UUIDS;
const TS = Date.UTC(2026, 0, 1, 12);

function report(...problems: readonly object[]): string {
  const data = { action: "update", node: { uuid: FIRST } };
  return JSON.stringify({ type: "nodechange", data, ts: TS, problems });
}

const DISK = {
  id: "disk",
  kind: "disk-full",
  effect: "no-vote",
  members: [THIRD],
  from: TS,
  title: "node-3's disk is full",
  label: "disk full",
  sentence: "node-3 can't write.",
  next: { check: "See how much is left.", command: "df -h /data", url: "https://etcd.io/docs/" },
  evidence: [{ text: "errors: no space left on device", note: "status of node-3" }],
};
const QUOTA = {
  id: "quota",
  kind: "quota",
  effect: "no-writes",
  from: TS,
  title: "Over <b>quota</b>",
  sentence: "Writes are refused.",
  next: { check: "Run this.", command: "df -h /data; rm -r /data", url: "javascript:alert(1)" },
};

const firstCard = (page: Page) => page.getByRole("article");

test("problems begin and end: the header and one card follow, and text stays text", async ({
  page,
  context,
  raftglass,
  exporter,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  exporter.greeting = [state(...cluster(3))];
  await raftglass.open(exporter.address);
  await raftglass.complete();
  const card = firstCard(page);
  const spoken = raftglass.health.locator("[aria-live]");

  exporter.send(report(DISK));
  await expect(raftglass.summary).toContainText("node-3's disk is full.");
  await expect(raftglass.health).toContainText("2 of 3 voters · tolerates no more failures");
  await expect(spoken).toHaveText("node-1 leads. node-3's disk is full");
  await expect(card).toContainText(/node-3 disk full.*From the exporter.*no space left on device/);
  await expect(page.getByText(/^No problems/)).toHaveCount(0);
  await card.getByRole("button", { name: problemsText.copy }).click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe("df -h /data");

  // The cluster's state stays the same, but what is wrong with it doesn't.
  exporter.send(report({ ...DISK, title: "node-3's disk is still full" }));
  await expect(spoken).toHaveText("node-1 leads. node-3's disk is still full");

  exporter.send(report(QUOTA));
  await expect(spoken).toHaveText("node-1 leads, but writes fail. Over <b>quota</b>.");
  await expect(card.getByRole("heading", { level: 3 })).toHaveText("Over <b>quota</b>");
  await card.getByRole("button", { name: problemsText.moreSteps(1) }).click();
  await expect(card).toContainText("Run this.");
  await expect(card.getByRole("code")).toHaveText(["df -h /data"]);
  await expect(card.getByRole("link")).toHaveAttribute("href", DISK.next.url);
  await expectAccessible(page, 100, "the first card");

  exporter.send(report({ ...DISK, until: TS }, { id: QUOTA.id }));
  await expect(spoken).toHaveText("node-1 leads. No problems.");
  await expect(card).toHaveCount(0);
  await expect(page.getByRole("heading", { name: "node-3 · disk full" })).toBeVisible();

  exporter.send(state(node(1, "follower"), node(2, "current|leader"), node(3)));
  await expect(raftglass.health).toContainText("node-2 leads");
  await expect(spoken).toHaveText("");
});

test("a problem that is over keeps its evidence, and has no next step", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [state(...cluster(3))];
  await raftglass.open(exporter.address);
  await raftglass.complete();
  exporter.send(report(DISK));
  await expect(firstCard(page)).toContainText(DISK.next.check);

  exporter.send(report({ ...DISK, until: TS }));
  const title = page.getByRole("heading", { name: "node-3 · disk full" });
  await title.getByRole("button").click();
  const card = page.getByRole("listitem").filter({ has: title });
  await expect(card).toContainText(/node-3 can't write.*no space left on device/);
  await expect(card).not.toContainText(problemsText.check);
  await expect(card).not.toContainText(DISK.next.check);
});

test("on a phone a live problem leaves the graph its room, and its card is in the sheet", async ({
  page,
  raftglass,
  exporter,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  exporter.greeting = [state(...cluster(7)), report(DISK)];
  await raftglass.open(exporter.address);
  const card = firstCard(page);
  await expect(raftglass.summary).toContainText("node-3");
  await expect(card).toHaveCount(0);
  await raftglass.tab("Incidents");
  await expect(card).toContainText(problemsText.othersUp(6));
  await expect(card.getByRole("heading", { level: 3 }).first()).toBeInViewport({ ratio: 1 });
  await expect(card).toContainText("no space left");
  await expectAccessible(page, 200, "the first card on a phone");
});

test("opened logs end in the problem, and its quoted line opens in the log", async ({
  page,
  plain,
}) => {
  await plain.open();
  const line = (second: number, level: string, msg: string, more = {}): string =>
    `${JSON.stringify({ level, ts: `2026-01-05T10:00:${second}.000Z`, msg, ...more })}\n`;

  const log = [
    line(10, "info", "a1000000000000a1 became leader at term 2"),
    line(20, "warn", "alarm raised", { alarm: "NOSPACE", from: "a1000000000000a1" }),
  ];

  const file = { name: "a.log", mimeType: "text/plain", buffer: Buffer.from(log.join("")) };
  await page.getByLabel(startText.recording.input).setInputFiles(file);
  await expect(plain.health).toContainText("a leads, but writes fail");
  await firstCard(page).getByRole("button", { name: "a.log:2" }).click();
  const shown = page.getByRole("region", { name: logsText.around }).locator("[aria-current=true]");
  await expect(shown).toContainText("NOSPACE");

  await test.step("on a phone the card comes before the graph", async () => {
    await page.setViewportSize({ width: 390, height: 664 });
    const card = page.locator(".answer");
    await expect(card).toBeInViewport({ ratio: 1 });
    const above = await card.boundingBox();
    const below = await plain.graph.boundingBox();
    expect(below?.y).toBeGreaterThan((above?.y ?? 0) + (above?.height ?? Infinity));
    await plain.tab("Nodes");
    const panel = page.getByRole("complementary", { name: "Panels" });
    await page.evaluate(() => document.documentElement.scrollTo(0, 0));
    await expect(panel).toBeInViewport({ ratio: 0.99 });
  });
});

test("a card's title doesn't break inside a name", async ({ page, raftglass, exporter }) => {
  exporter.greeting = [state(...cluster(3))];
  await raftglass.open(exporter.address);
  await raftglass.complete();
  exporter.send(report({ ...DISK, title: "node-3 is cut off from node-1 and node-2" }));
  const title = firstCard(page).getByRole("heading", { level: 3 });
  await expect(title).toContainText("cut off");

  // Where a line ends depends on the font, so try many widths.
  const brokenAt = await title.evaluate((heading: HTMLElement) => {
    const hasBrokenName = (width: number): boolean => {
      heading.style.flex = `0 0 ${width}px`;
      const texts = document.createTreeWalker(heading, NodeFilter.SHOW_TEXT);
      while (texts.nextNode()) {
        for (const { 0: name, index } of (texts.currentNode.nodeValue ?? "").matchAll(/node-\d/g)) {
          const range = new Range();
          range.setStart(texts.currentNode, index);
          range.setEnd(texts.currentNode, index + name.length);
          if (range.getClientRects().length > 1) return true;
        }
      }

      return false;
    };

    return Array.from({ length: 40 }, (_, step) => 100 + 4 * step).filter(hasBrokenName);
  });

  expect(brokenAt).toEqual([]);
});
