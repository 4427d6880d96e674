/** Several exporters of one cluster, side by side, and their differences. */
import type { Locator, Page } from "@playwright/test";
import { axeFinds } from "../support/axe.ts";
import { Exporter } from "../support/exporter.ts";
import { expect, test } from "../support/fixtures.ts";
import { FIVE, UUIDS, cluster, node, nodechange, state } from "../support/wire.ts";
import { exportersText } from "#workbench/app/compare/exporters/exporters.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

const [FIRST = "", SECOND = ""] = UUIDS;

async function compareWith(page: Page, address: string): Promise<void> {
  await page.getByLabel(exportersText.form.label).fill(address);
  await page.getByRole("button", { name: exportersText.form.add, exact: true }).click();
}

function verdictIn(page: Page): Locator {
  return page.getByRole("status").filter({ hasText: "observed" });
}

test("two that agree, then differ, then one is gone and says nothing any more", async ({
  page,
  plain,
  exporter,
  clock,
}) => {
  const other = await Exporter.open();
  exporter.beat();
  other.beat();

  // The clock of a stream begins with it, and not with the page.
  await plain.open();
  await clock.pass(60_000);
  await page.getByLabel(startText.connect.label).fill(exporter.address);
  await page.keyboard.press("Enter");
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveCount(5);
  await plain.tab(pageText.panels.titles.protocol);
  await page.getByText(exportersText.title).click();
  await compareWith(page, other.address);
  const table = page.getByRole("table", { name: exportersText.table.caption });
  await expect(verdictIn(page)).toContainText("2 exporters agree.");
  await expect(table.getByRole("columnheader")).toHaveCount(3);
  await expect(table.getByRole("row", { name: /^node-1/ })).toHaveText(/leader.*leader/);

  other.send(
    nodechange("update", { uuid: FIRST, commonName: "node-1", state: "follower" }),
    nodechange("update", { uuid: SECOND, commonName: "node-2", state: "leader" }),
  );

  await expect(verdictIn(page)).toContainText("2 exporters disagree on 3 items.");
  await expect(table.getByRole("row", { name: /^leads differs for/ })).toContainText("node-2");
  await expect(table.getByRole("row", { name: /^node-2 differs for/ })).toHaveText(
    /follower.*leader/,
  );
  await expect(table.getByRole("row", { name: /^node-3/ })).not.toContainText("differs");
  expect(await axeFinds(page)).toEqual([]);

  await other.kill();
  await expect(verdictIn(page)).toContainText(exportersText.summary.oneLive);
  await expect(table).toContainText(/last message \d[\d.]* m?s ago/);
  await expect(table).not.toContainText("differs");
});

test("one that speaks of another cluster is no witness, and is let go", async ({
  page,
  raftglass,
  exporter,
}) => {
  const strangers = cluster(3).map((one, index) => ({ ...one, uuid: node(index + 9).uuid }));
  const other = await Exporter.open({ greeting: [state(...strangers)] });
  exporter.beat();
  await raftglass.show(exporter.address);
  await raftglass.tab(pageText.panels.titles.protocol);
  await page.getByText(exportersText.title).click();
  await compareWith(page, other.address);
  await expect(page.getByText(exportersText.table.otherCluster)).toBeVisible();
  await page.getByRole("button", { name: exportersText.table.remove(other.address) }).click();
  await expect.poll(() => other.viewers).toBe(0);
  expect(new URL(page.url()).searchParams.has("compare")).toBe(false);
  await other.kill();
});

test("a link asks before it connects; what is no address is refused", async ({
  page,
  raftglass,
  exporter,
}) => {
  const other = await Exporter.open({ greeting: [state(...FIVE)] });
  exporter.beat();
  other.beat();
  await raftglass.open(exporter.address);
  const link = new URL(page.url());
  link.searchParams.set("compare", `ws://${other.address}/,ftp://x,${"y".repeat(3_000)}`);
  await page.goto(link.href);
  const asked = page.getByRole("group", { name: exportersText.link.name });
  await expect(asked).toContainText(`The link asks to compare with ${other.address}.`);
  await expect(raftglass.health).toContainText("node-1 leads");
  expect(other.attempts).toBe(0);
  await asked.getByRole("button", { name: "Connect" }).click();
  await expect(verdictIn(page)).toContainText("2 exporters agree.");
  expect(new URL(page.url()).searchParams.get("compare")).toContain(String(other.port));

  await compareWith(page, "http://x");
  await expect(page.getByText("An exporter speaks WebSocket")).toBeVisible();
  await compareWith(page, other.address);
  await expect(page.getByText("That exporter is compared with already.")).toBeVisible();
  await compareWith(page, exporter.address);
  await expect(page.getByText("That is the exporter that is shown")).toBeVisible();

  // It stands by until the source is closed.
  await raftglass.tab(pageText.panels.titles.nodes);
  await exporter.kill();
  await page.getByRole("button", { name: other.address }).click();
  await page.getByRole("menuitem", { name: "Disconnect" }).click();
  await expect.poll(() => other.viewers).toBe(0);
  await other.kill();
});
