/** After a sleep, a socket that is still open may be dead. */
import { expect, test } from "../support/fixtures.ts";
import { FIVE, KEEP_ALIVE, node, state, takeover } from "../support/wire.ts";

const HALF_AN_HOUR = 1_800_000;
const SLEPT = "This device or tab seems to have slept, and nothing has arrived since.";

test.beforeEach(async ({ raftglass, exporter }) => {
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
});

test("a socket that died in a sleep leaves the state last known, until Reconnect", async ({
  clock,
  raftglass,
  exporter,
}) => {
  exporter.muteViewers();
  exporter.send(...takeover());
  exporter.greeting = [state(node(1, "inactive"), node(2, "leader"), ...FIVE.slice(2))];
  await clock.shiftDate(HALF_AN_HOUR);
  await clock.pass(4_000);

  await expect(raftglass.summary).toContainText(SLEPT);
  await expect(raftglass.pill).toContainText("No data");
  await expect(raftglass.health).toContainText("Last known: node-1 led");
  await expect(raftglass.health).toContainText("30 min ago");

  await clock.pass(120_000);
  await expect(raftglass.health).toContainText("32 min ago");
  expect(exporter.attempts).toBe(1);

  await raftglass.reconnect.click();
  await expect(raftglass.health).toContainText("node-2 leads");
  await expect(raftglass.pill).toContainText("Live");
  await expect.poll(() => [exporter.attempts, exporter.viewers]).toEqual([2, 1]);
});

test("the next frame ends the doubt, and leaves no card", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  await clock.shiftDate(HALF_AN_HOUR);
  await clock.pass(4_000);
  await expect(raftglass.summary).toContainText(SLEPT);

  exporter.send(KEEP_ALIVE);
  await expect(raftglass.pill).toContainText("Live");
  await expect(raftglass.reconnect).toHaveCount(0);
  await expect(page.getByText(/^No problems since /)).toBeVisible();
  await expect(page.locator(".card")).toHaveCount(0);
  expect(exporter.attempts).toBe(1);
});

for (const stepMs of [2_000, 20_000, -HALF_AN_HOUR]) {
  test(`a clock that is corrected by ${stepMs} ms is no sleep`, async ({ clock, raftglass }) => {
    await clock.shiftDate(stepMs);
    await clock.pass(120_000);

    await expect(raftglass.summary).toContainText("Connected. Roles as of 2 min ago.");
    await expect(raftglass.pill).toContainText("Connected");
  });
}
