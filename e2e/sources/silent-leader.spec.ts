/** A plain exporter reports the winner, and goes on listing the dead leader as leader. */
import type { Page } from "@playwright/test";
import type { Exporter } from "../support/exporter.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { UUIDS, event, node, nodechange, state } from "../support/wire.ts";

const [FIRST = "", SECOND = ""] = UUIDS;
const FOLLOWERS = [node(3, "current|follower"), node(4), node(5)];

function lead(exporter: Exporter, leader: string, rounds: number): void {
  const calls = UUIDS.filter((uuid) => uuid !== leader).map((uuid) =>
    event(leader, uuid, "heartbeat"),
  );
  for (let round = 0; round < rounds; round += 1) exporter.send(later(500), ...calls);
}

async function expectSilentLeader(page: Page, raftglass: Raftglass): Promise<void> {
  await expect(raftglass.health).toContainText("node-2 leads");
  await expect(page.getByRole("heading", { name: /No leader for 4\.0\ss/ })).toHaveCount(1);
  await expect(page.locator(".cards")).toContainText("node-1 is still silent");
  await expect(page.locator("body")).not.toContainText("Two leaders");
}

test("a silent leader stays silent through the past, a reconnection and a reload", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [state(node(1, "leader"), node(2), ...FOLLOWERS)];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  await clock.stop();
  lead(exporter, FIRST, 30);
  exporter.send(later(4_000));
  await expect(raftglass.summary).toContainText("No heartbeat from node-1 has been reported for");
  await expect(raftglass.reconnect).toHaveCount(0);

  exporter.greeting = [state(node(1, "leader"), node(2, "leader"), ...FOLLOWERS)];
  exporter.send(nodechange("update", node(2, "leader")));
  lead(exporter, SECOND, 2);
  await expect(raftglass.summary).toContainText("after node-1 fell silent");
  await expectSilentLeader(page, raftglass);

  await page.getByRole("button", { name: "Pause" }).press("Home");
  await expect(raftglass.health).toContainText("node-1");
  await page.getByRole("button", { name: "Back to live" }).click();
  await expectSilentLeader(page, raftglass);

  exporter.dismiss(1_001, "");
  await expect(raftglass.health).toContainText("Last known");
  await clock.pass(2_000);
  await expect.poll(() => exporter.attempts).toBe(2);
  await expectSilentLeader(page, raftglass);

  await page.reload();
  await expect.poll(() => exporter.attempts).toBe(3);
  await expectSilentLeader(page, raftglass);
});
