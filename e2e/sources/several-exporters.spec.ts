/** Several exporters of one cluster: page and relay go on when the watched one fails. */
import { Command } from "../support/command.ts";
import { Exporter } from "../support/exporter.ts";
import { expect, test as base } from "../support/fixtures.ts";
import { FIVE, UUIDS, node, nodechange, state } from "../support/wire.ts";

const test = base.extend<{ standby: Exporter }>({
  // oxlint-disable-next-line eslint/no-empty-pattern -- Playwright reads what a fixture needs here
  standby: async ({}, provide) => {
    const greeting = [state(node(1, "leader"), node(2, "current|follower"), ...FIVE.slice(2))];
    const standby = await Exporter.open({ greeting });
    await provide(standby);
    await standby.kill();
  },
});

const ELECTION = [node(1, "inactive"), node(3, "candidate"), node(3, "leader")].map((changed) =>
  nodechange("update", changed),
);

for (const [name, failure] of [
  ["show", "dies"],
  ["relay", "freezes"],
] as const) {
  test(`${name} A B goes on when A ${failure}`, async ({ page, raftglass, exporter, standby }) => {
    const ports = ["--port", "0", "--export-port", "0"];
    const command = await Command.start(name, exporter.address, standby.address, ...ports);
    try {
      await page.goto(command.page);
      await expect(raftglass.health).toContainText("node-1 leads");
      await expect.poll(() => standby.viewers).toBe(1);
      if (failure === "dies") await exporter.kill();
      standby.send(...ELECTION);
      await expect(raftglass.health).toContainText("node-3 leads");
      await expect(raftglass.banner).toHaveCount(0);
      expect(page.url()).toBe(command.bareAddress);
    } finally {
      await command.stop();
    }
  });
}

test("a compared exporter takes over", async ({ page, raftglass, exporter, standby }) => {
  await raftglass.visit(`?exporter=${exporter.address}&compare=${standby.address}`);
  await page.locator(".compare-asked button").first().click();
  await expect.poll(() => standby.viewers).toBe(1);
  await exporter.kill();
  await expect(raftglass.header).toContainText(standby.address);
  await expect(raftglass.banner).toHaveCount(0);
  expect(standby.attempts).toBe(1);
});

test("a listed exporter needs a click", async ({ raftglass, exporter, standby }) => {
  const origin = { kind: "pfsd", exporters: [`ws://${standby.address}/`] };
  exporter.greeting = [JSON.stringify({ type: "state", data: { nodes: FIVE, origin } })];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  await raftglass.complete();
  await raftglass.idle();
  const place = await raftglass.placeOf(UUIDS[3] ?? "");
  await exporter.kill();
  const offer = raftglass.summary.getByRole("button", { name: `Try ${standby.address}` });
  await expect(offer).toBeVisible();
  expect(standby.attempts).toBe(0);
  await offer.click();
  await expect(raftglass.header).toContainText(standby.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect.poll(() => raftglass.placeOf(UUIDS[3] ?? "")).toEqual(place);
});
