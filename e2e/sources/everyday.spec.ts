/** The everyday uses, which no rule for privacy may make harder. Time passes for real here. */
import { expect, test } from "@playwright/test";
import { ExportedRaft } from "#tests/support/exporter/exported-raft.ts";
import { Command } from "../support/command.ts";
import { Exporter } from "../support/exporter.ts";
import { Raftglass } from "../support/raftglass.ts";
import { UUIDS, event } from "../support/wire.ts";

const ANY_PORTS = ["--port=0", "--export-port=0"];

let command: Command | undefined;
test.afterEach(() => command?.stop());

test("the demo has a plain address, and its buttons outlast a reload", async ({ page }) => {
  command = await Command.start("demo", ...ANY_PORTS);
  expect(command.page).toBe(command.bareAddress);
  const raftglass = new Raftglass(page, command.page);
  await raftglass.open();
  await expect(raftglass.health).toContainText("leads");
  await page.reload();
  await expect(raftglass.health).toContainText("leads");
  await expect(page.getByRole("button", { name: /^Crash/ }).first()).toBeVisible();
});

test("a daemon without a token is open to a browser and to status", async ({ page }) => {
  const cluster = new ExportedRaft();
  try {
    const { id, exporter } = await cluster.start();
    await cluster.exportersMet();
    await page.goto(`http://${exporter}/`);
    await expect(new Raftglass(page, "").health).toContainText(`${id} leads`);
    expect(await Command.run("status", `ws://${exporter}`)).toMatchObject({ code: 0 });
  } finally {
    cluster.remove();
  }
});

test("the printed link shows a plain exporter's own words, and no doubt", async ({ page }) => {
  const exporter = await Exporter.open();
  exporter.beat(500, () => [event(UUIDS[1] ?? "", UUIDS[0] ?? "", "mkdir /home/folder")]);
  command = await Command.start(exporter.address, ...ANY_PORTS);
  await page.goto(command.page);
  await expect(new Raftglass(page, "").health).toContainText("node-1 leads");
  await expect(page.getByText(/mkdir/).first()).toBeVisible();

  // `status` listens for longer than the page needs to become doubtful.
  expect([0, 3]).toContain((await Command.run("status", exporter.address)).code);
  expect(await page.locator("body").innerText()).not.toMatch(/not confirmed|not known|unknown/i);
  await exporter.kill();
});

test("the user's own terminal and page quote the user's logs", async ({ page }) => {
  const { out } = await Command.run("status", "samples/full-disk");
  expect(out).toContain("no space left on device");
  command = await Command.start("samples/full-disk", ...ANY_PORTS);
  await page.goto(command.page);
  await expect(page.getByText(/disk is full/).first()).toBeVisible();
});
