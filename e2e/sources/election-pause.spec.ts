/** Until an election, a plain exporter has nothing to send. The page doesn't blame the connection. */
import type { Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { UUIDS, event, heartbeats, nodechange } from "../support/wire.ts";

const [FIRST = "", SECOND = "", THIRD = ""] = UUIDS;

/** The texts that a screen reader speaks by itself whenever they change. */
function liveRegions(page: Page): Promise<readonly string[]> {
  const regions = "[aria-live]:not([aria-live=off]), [role=status], [role=alert], [role=log]";
  return page.locator(regions).allTextContents();
}

test("the page waits for the election, and counts the seconds only for the eye", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  await clock.stop();
  for (let second = 0; second < 15; second += 1) exporter.send(later(1_000), ...heartbeats());
  exporter.send(nodechange("update", { uuid: FIRST, state: "inactive" }), later(300));
  await expect(raftglass.health).toContainText("No leader");

  await clock.pass(3_000);
  for (let seconds = 3; seconds < 8; seconds += 1) {
    await expect(raftglass.summary).toContainText(
      `node-1 went down. No leader has been reported for ${seconds} s. Timeouts may still be running.`,
    );
    expect((await liveRegions(page)).join()).not.toMatch(/\d\ss\b|No data/);
    await clock.pass(1_000);
  }

  await expect(raftglass.pill).toContainText("Waiting");
  await expect(raftglass.badge).toHaveText("waiting");
  await expect(raftglass.health).toContainText("Last known: no leader");
  await expect(page.getByRole("button", { name: "Reconnect" })).toHaveCount(0);
  await expect(page.locator("body")).not.toContainText("No data");

  exporter.send(
    nodechange("update", { uuid: SECOND, state: "leader" }),
    event(SECOND, THIRD, "heartbeat"),
    later(1_000),
  );

  await expect(raftglass.pill).toContainText("Live");
  await expect(page.getByRole("heading", { name: /No leader for 8\.3\ss/ })).toBeVisible();
  expect(exporter.attempts).toBe(1);
});
