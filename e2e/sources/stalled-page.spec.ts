/** A page whose thread is blocked says that it is behind. Time passes for real here. */
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "@playwright/test";
import { DELAY_TICK_MS } from "#viewer/core/base/index.ts";
import { pattern, winSource } from "#tests/support/core/wins.ts";
import { Command } from "../support/command.ts";
import { Exporter } from "../support/exporter.ts";
import { FIVE, event, heartbeats, node, nodechange } from "../support/wire.ts";

test("a stalled page is behind, and reports a silence only once it has listened", async ({
  page,
}) => {
  const data = { nodes: FIVE, origin: { kind: "pfsd", exporters: [] } };
  const exporter = await Exporter.open({ greeting: [JSON.stringify({ type: "state", data })] });

  const command = await Command.start(
    "show",
    exporter.address,
    "--port",
    "0",
    "--export-port",
    "0",
  );
  try {
    await page.goto(command.page);
    const pill = page.locator(".pill");
    await expect(pill).toContainText("Live");

    // The page learns the exporter's pace.
    let rounds = 0;
    exporter.beat(100, () => {
      rounds += 1;
      return heartbeats();
    });

    await expect.poll(() => rounds).toBeGreaterThan(20);
    await expect(pill).toContainText("Live");
    exporter.quiet();

    const shown = await pill.evaluate(
      (element) =>
        new Promise<string>((resolve) => {
          let all = "";
          new MutationObserver(() => {
            all += element.textContent;
            if (all.includes("No data")) resolve(all);
          }).observe(element, { subtree: true, childList: true, characterData: true });
          const end = performance.now() + 3_000;
          while (performance.now() < end);
        }),
    );

    expect(shown).toMatch(/Behind.*No data/);
  } finally {
    await command.stop();
    await exporter.kill();
  }
});

test("a page whose scripts were paused gives bounds for what it missed", async ({
  page,
  context,
}) => {
  await context.addInitScript(() => localStorage.setItem("raftglass.panel.live", "true"));
  const exporter = await Exporter.open();
  const command = await Command.start("show", exporter.address, "--port=0", "--export-port=0");
  try {
    await page.goto(command.page);
    await expect(page.getByRole("banner")).toContainText("leads");

    // The page measures its delay from its first tick.
    const tickedBy = (await page.evaluate(() => performance.now())) + 2 * DELAY_TICK_MS;
    await expect.poll(() => page.evaluate(() => performance.now())).toBeGreaterThan(tickedBy);

    // No script runs while a dialog is open.
    const opened = page.waitForEvent("dialog");
    // oxlint-disable-next-line eslint/no-alert -- it is meant to block the page
    const resumed = page.evaluate(() => alert("Paused"));
    const dialog = await opened;
    exporter.send(nodechange("update", node(1, "inactive")));
    exporter.send(nodechange("update", node(2, "candidate")));
    await sleep(3_000);
    exporter.send(nodechange("update", node(2, "leader")));
    await sleep(3_000);
    await dialog.dismiss();
    await resumed;

    await expect(page.getByText(/at [\d:.]+ or earlier\./).first()).toBeVisible();
    const card = page.locator(".card", { hasText: "without data" }).first();
    await expect(card.locator("header time")).toHaveText(/^by /);
    await expect(card.getByRole("heading")).not.toContainText(" for ");
    await page.getByRole("tab", { name: "Messages" }).click();
    await expect(page.getByRole("tabpanel")).toContainText(
      pattern`${winSource(".+", { shownBy: "change" })} \(at this time or earlier\)`,
    );

    // Opening the card goes back to just before it, which is in the gap.
    await page.getByRole("tab", { name: "Incidents" }).click();
    await card.locator(".card-button").click();
    await expect(page.getByText("No data for this moment.").first()).toBeVisible();
  } finally {
    await command.stop();
    await exporter.kill();
  }
});

test("a page that reads more slowly than frames come is behind, and times nothing", async ({
  page,
  context,
}) => {
  await context.addInitScript(() => {
    localStorage.setItem("raftglass.panel.live", "true");
    const pace = { frameMs: 20 };

    class SlowSocket extends WebSocket {
      constructor(url: string, protocols?: string[]) {
        super(url, protocols);
        this.addEventListener("message", () => {
          const end = performance.now() + pace.frameMs;
          while (performance.now() < end);
        });
      }
    }

    Object.assign(globalThis, { pace, WebSocket: SlowSocket });
  });

  const exporter = await Exporter.open();
  const command = await Command.start("show", exporter.address, "--port=0", "--export-port=0");

  // Few long frames fill the socket too, and their number doesn't make a slow machine slower.
  const write = event(node(3).uuid, node(4).uuid, "write-request").padEnd(8_000);
  const writes = (count: number): readonly string[] => Array.from({ length: count }, () => write);

  try {
    await page.goto(command.page);
    await expect(page.getByRole("banner")).toContainText("leads");

    // The page reads at most 50 frames a second, so it stays behind until the test has seen that.
    exporter.send(...writes(400));
    exporter.beat(100, () => writes(6));
    await expect(page.getByText(/^This page has been behind for/).first()).toBeVisible();
    await expect(page.locator(".pill")).toContainText("Behind");

    exporter.quiet();
    exporter.send(nodechange("update", node(1, "inactive")), ...writes(50));
    exporter.send(nodechange("update", node(2, "leader")));
    await page.evaluate("pace.frameMs = 0");
    await expect(page.getByRole("banner")).toContainText("node-2 leads");
    await expect(page.locator(".pill")).toContainText("Live");
    const card = page.locator(".card", { hasText: "while the page was behind" }).first();
    await expect(card.getByRole("heading")).toHaveText("No leader");
  } finally {
    await command.stop();
    await exporter.kill();
  }
});
