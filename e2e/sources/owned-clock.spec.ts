/** The test's clock hides from the page how slow the machine is. Most browser tests rely on that. */
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { heartbeats, takeover } from "../support/wire.ts";

test("a page on the test's clock is never behind, even if minutes of frames wait for it", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  await raftglass.show(exporter.address);
  await clock.stop();

  // As on a busy machine, the page reads nothing until all frames have been sent.
  const began = page.waitForEvent("console");
  const stalled = page.evaluate(() => {
    // oxlint-disable-next-line eslint/no-console -- it reaches the test while the page is busy
    console.info("stalled");
    // An event has the real time.
    const { timeStamp } = new Event("began");
    while (new Event("now").timeStamp - timeStamp < 1_000);
  });
  await began;
  exporter.send(...Array.from({ length: 240 }, () => [later(500), ...heartbeats()]).flat());
  exporter.send(...takeover(), later(1_000));
  await stalled;

  await raftglass.tab("Incidents");
  await expect(page.getByRole("tabpanel")).toContainText("node-2 was elected");
  await expect(page.getByRole("tabpanel")).not.toContainText("behind");
});
