/** The page against servers that refuse its Origin or its query, or that restart politely. */
import type { Request } from "@playwright/test";
import {
  hasNoQuery,
  hasOwnOrigin,
  startStrictExporter,
} from "#tests/support/server/strict-exporter.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { Command } from "../support/command.ts";
import { source } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";

/** The page also aborts the probes that are answered. */
const isRefused = (request: Request) => request.failure()?.errorText !== "net::ERR_ABORTED";

test("an exporter that refuses the Origin is shown: started late, restarted and killed", async ({
  page,
  raftglass,
}) => {
  const { port, address, stop } = await startStrictExporter({ admits: hasOwnOrigin });
  stop();
  const command = await Command.start(address, "--port", "0");
  await page.goto(command.page);
  await expect(raftglass.badge).toHaveText("unreachable");

  for (const [leader, goodbye] of [["a", "shutting down"], ["b"], ["c"]] as const) {
    const exporter = await startStrictExporter({ admits: hasOwnOrigin, port, leader });
    await expect(raftglass.health).toContainText(`node-${leader} leads`, { timeout: 30_000 });
    await expect(source(page)).toContainText(address);
    const missed = page.waitForEvent("requestfailed", isRefused);
    exporter.stop(goodbye);
    await missed;
    await expect(raftglass.badge).toHaveText(goodbye ? "ended" : "unreachable");
  }

  expect((await command.stop()).code).toBe(0);
});

test("each host of the command line is relayed, and no other", async ({ page, raftglass }) => {
  const first = await startStrictExporter({ admits: hasOwnOrigin });
  const second = await startStrictExporter({ admits: hasOwnOrigin, refusal: "1008" });
  const other = await startStrictExporter({ admits: hasOwnOrigin });
  const command = await Command.start(first.address, second.address, "--port", "0");
  await page.goto(command.page);
  await expect(raftglass.health).toContainText("node-a leads");
  first.stop();
  await expect(source(page)).toContainText(second.address);
  await expect(raftglass.badge).toHaveText("live");

  await page.goto(`${command.page}&exporter=${other.address}`);
  await expect(raftglass.banner).toContainText(`raftglass doctor ${other.address}`);
  expect(other.requests.filter(hasOwnOrigin)).toEqual([]);
  await command.stop();
  second.stop();
  other.stop();
});

test("a refused query is dropped without an outage, and a polite restart is followed", async ({
  page,
  raftglass,
}) => {
  const strict = { admits: hasNoQuery, refusal: "1008" } as const;
  const { address, port, stop } = await startStrictExporter(strict);
  await raftglass.open(address);
  await expect(page.getByText(/^No problems since /)).toBeVisible();
  const missed = page.waitForEvent("requestfailed", isRefused);
  stop("server shutting down");
  await missed;
  await expect(raftglass.badge).toHaveText("ended");
  const again = await startStrictExporter({ ...strict, port, leader: "b" });
  await expect(raftglass.health).toContainText("node-b leads");
  again.stop();
});

test("a refusal is told once, and the menu leads back to the demo", async ({ page, raftglass }) => {
  const { address, requests, stop } = await startStrictExporter({
    admits: () => false,
    refusal: "1008",
  });

  const demo = await Command.start("demo", "--port", "0", "--export-port", "0");
  await page.goto(`${demo.page}?exporter=${address}`);
  await expect.poll(() => requests.length).toBeGreaterThan(6);
  await expect(raftglass.banner).toContainText(/“token expired”.*Check the token/);
  await expect(raftglass.summary).not.toContainText("token expired");
  await expect(page.getByRole("button", { name: "Reconnect" })).toHaveCount(1);
  await page.getByRole("button", { name: headerText.source.menu(address) }).click();
  await page.getByText(headerText.source.backToDemo).click();
  await expect(source(page)).toContainText(demo.exporter);
  await expect(raftglass.badge).toHaveText("live");
  // The page may still be loading a part from the demo.
  await page.close();
  await demo.stop();
  stop();
});
