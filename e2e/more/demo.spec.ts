/** A simulated cluster in the page: seen at once, labelled as one, and its leader fails. */
import { readFileSync } from "node:fs";
import { Command } from "../command.ts";
import { expect, test } from "../fixtures.ts";
import { Raftglass } from "../raftglass.ts";
import { source, sourceMenu } from "../find.ts";
import { pictureText } from "../../src/app/graph/picture.text.ts";
import { pageText } from "../../src/app/parts/page.text.ts";
import { eventsText } from "../../src/app/panels/events/events.text.ts";

/** A second takes an eighth of one: the first leader fails after one. */
const QUICKLY = ["--speed", "8"];

test("shows named nodes, who leads, packets, and SIMULATION", async ({ page }) => {
  const command = await Command.start("demo", "--port", "0", "--export-port", "0");
  const raftglass = new Raftglass(page, command.page);
  await raftglass.open();
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveText(["node-1", "node-2", "node-3", "node-4", "node-5"]);
  await expect(raftglass.health).toContainText(/node-\d leads/);
  await expect(sourceMenu(page)).toContainText(/simulation/i);
  await page.getByRole("button", { name: pictureText.legend.open }).click();
  await expect(page.getByRole("list", { name: "Kinds of message" })).toContainText(
    /heartbeat|append-entries/,
  );
  await raftglass.complete();
  const ended = await command.stop("SIGINT");
  expect(ended.code).toBe(0);
  expect(ended.out.trimEnd().split("\n")).toHaveLength(1);
});

test("it is what `npm start` runs, which also shows another exporter", async ({
  page,
  exporter,
}) => {
  const manifest: unknown = JSON.parse(readFileSync("package.json", "utf8"));
  expect(manifest).toMatchObject({
    scripts: { start: expect.stringMatching(/&& node dist\/server\/cli\.js demo$/) },
  });
  const command = await Command.start("demo", "--port", "0", "--exporter", exporter.address);
  const raftglass = new Raftglass(page, command.page);
  await raftglass.show("");
  await expect(source(page)).toContainText(exporter.address);
  await raftglass.complete();
  await command.stop();
});

test("the leader fails, another is elected, and the page says both", async ({ page }) => {
  const command = await Command.start("demo", "--port", "0", "--export-port", "0", ...QUICKLY);
  const raftglass = new Raftglass(page, command.page);
  await raftglass.open();
  await raftglass.tab(pageText.panels.titles.events);
  await page
    .getByRole("combobox", { name: "Kind" })
    .selectOption({ label: eventsText.filters.changesOnly });
  await expect(raftglass.sentences.filter({ hasText: "went down, it was leader" })).not.toHaveCount(
    0,
  );
  await expect(
    raftglass.sentences.filter({ hasText: /became leader, .* after node-\d went down/ }),
  ).not.toHaveCount(0);
  await command.stop();
});

test("--no-chaos leaves the cluster alone, and --nodes says how many there are", async ({
  page,
}) => {
  const words = ["--nodes", "7", "--no-chaos", ...QUICKLY];
  const command = await Command.start("demo", "--port", "0", "--export-port", "0", ...words);
  const raftglass = new Raftglass(page, command.page);
  await raftglass.show("", 7);
  await expect(raftglass.health).toContainText("7 of 7 voters up");
  const before = await raftglass.records();
  // Ten simulated seconds of heartbeats, in which a leader would have failed.
  await expect.poll(() => raftglass.records()).toBeGreaterThan(before + 120);
  await expect(raftglass.health).toContainText("7 of 7 voters up");
  await command.stop();
});

test("pfsd is shown like any host, to several viewers", async ({ raftglass, another }) => {
  const command = await Command.start("pfsd", "-enable-export", "-export-port", "0");
  await raftglass.show(command.exporter);
  await another.show(command.exporter);
  for (const viewer of [raftglass, another]) {
    await expect(viewer.badge).toHaveText("live");
    await expect(viewer.health).toContainText(/node-\d leads/, { timeout: 20_000 });
    await expect(sourceMenu(viewer.page)).not.toContainText(/simulation/i);
  }
  await command.stop();
});
