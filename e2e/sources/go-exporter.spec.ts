/** The page that a member of a real hashicorp/raft cluster serves. Time passes for real here. */
import { expect, test } from "@playwright/test";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { ExportedRaft } from "#tests/support/exporter/exported-raft.ts";
import { wrongsOf } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";

for (const signal of ["SIGKILL", "SIGSTOP"] as const) {
  test(`the leader's page shows the election after its ${signal}`, async ({ page, context }) => {
    const wrongs = await wrongsOf(context);
    const cluster = new ExportedRaft();
    try {
      const first = await cluster.start();
      await cluster.exportersMet();
      const heard = new Set<string>();
      page.on("websocket", (socket) => socket.once("framereceived", () => heard.add(socket.url())));
      const raftglass = new Raftglass(page, `http://${first.exporter}/`);
      await raftglass.open();
      await expect(raftglass.health).toContainText(`${first.id} leads`);
      await expect.poll(() => heard.size).toBe(1);

      first.process.kill(signal);
      const next = await cluster.leader(first);
      await expect(raftglass.health).toContainText(`${next.id} leads`);
      await expect(raftglass.banner).toHaveCount(0);
      await page.getByRole("button", { name: slowMotionText.watch }).first().click();
      const steps = page.getByRole("navigation", { name: slowMotionText.steps });
      await expect(steps).toContainText(`${next.id} leads`);
      await expect(steps).toContainText("votes yes");

      // This part of the page is first needed after its server has gone.
      await page.getByRole("button", { name: "Share…" }).first().click();
      await expect(page.locator(".share-part").first()).toBeVisible();
      expect(wrongs).toEqual([]);
    } finally {
      cluster.remove();
    }
  });
}

test("the page of a leader that is cut off shows both sides", async ({ page }) => {
  const cluster = new ExportedRaft();
  try {
    const first = await cluster.start();
    await cluster.exportersMet();
    const raftglass = new Raftglass(page, `http://${first.exporter}/`);
    await raftglass.open();
    await expect(raftglass.health).toContainText(`${first.id} leads`);
    await cluster.cut([first]);
    const next = await cluster.leader(first);
    for (const step of [async () => {}, () => page.reload()]) {
      await step();
      await expect(raftglass.summary).toContainText(
        `The cluster has split: ${first.id} is cut off`,
      );
      await expect(raftglass.health).toContainText(`${next.id} leads`);
    }

    await cluster.heal();
    await expect(raftglass.summary).not.toContainText("has split");
  } finally {
    cluster.remove();
  }
});

test("a page that is opened after an election replays it", async ({ page }) => {
  const cluster = new ExportedRaft();
  try {
    const first = await cluster.start();
    await cluster.exportersMet();
    await expect.poll(async () => (await cluster.write()).length).toBe(3);
    await cluster.kill(first);
    const next = await cluster.leader();
    await cluster.write();
    const raftglass = new Raftglass(page, `http://${next.exporter}/`);
    await raftglass.open();
    await expect(raftglass.health).toContainText(`${next.id} leads`);
    await page.getByRole("button", { name: slowMotionText.watch }).first().click();
    const steps = page.getByRole("navigation", { name: slowMotionText.steps });
    await expect(steps).toContainText(`${next.id} leads`);
    await expect(steps).toContainText("votes yes");
    await page.reload();
    await expect(steps).toContainText("votes yes");
  } finally {
    cluster.remove();
  }
});
