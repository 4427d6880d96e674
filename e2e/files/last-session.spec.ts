/** The offer to reopen the last session after a reload or a crash. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { Page } from "@playwright/test";
import { expect, test, wrongsOf } from "../support/fixtures.ts";
import { UUIDS, event, takeover, nodechange } from "../support/wire.ts";
import { playButton, playhead, changeSource } from "../support/find.ts";
import { Raftglass } from "../support/raftglass.ts";
import { countSaved } from "../support/saved-sessions.ts";
import { captureText } from "#workbench/app/capture/capture.text.ts";
import { timelineText } from "#workbench/app/timeline/time.text.ts";

test.use({ hasTimeline: true, sinceStart: true });

const chunks = (page: Page): Promise<number> => countSaved(page, "chunks");

const { lastSession } = captureText;
const offer = (page: Page) => page.getByText(lastSession.title);
const choice = (page: Page) => page.getByRole("checkbox", { name: lastSession.save });

/** The button of the strip that plays has the focus, and the strip's keys work. */
async function expectToPlayByKeys(page: Page): Promise<void> {
  await expect(playButton(page)).toBeFocused();
  await page.keyboard.press("Home");
  await expect(playhead(page)).toHaveText("00:00.000");
}

test("the start page offers the last session, which shows what was seen", async ({
  page,
  plain,
  exporter,
}) => {
  await plain.open(exporter.address);
  await page.getByRole("button", { name: "Connect", exact: true }).press("Enter");
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeFocused();
  exporter.send(...takeover());
  await expect(plain.health).toContainText("node-2 leads");
  await expect.poll(() => chunks(page)).toBeGreaterThan(0);
  await page.goto(page.url().split("?")[0] ?? "");
  await expect(offer(page)).toBeVisible();
  await page.getByRole("button", { name: lastSession.open, exact: true }).press("Enter");
  await expect(plain.health).toContainText("node-2 leads");

  // The offer is gone, and what plays has the focus: its keys work at once.
  await expectToPlayByKeys(page);
});

test("the last session can be deleted, and saving it switched off", async ({
  page,
  plain,
  exporter,
}) => {
  await plain.open(exporter.address);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(page.getByRole("button", { name: captureText.record, exact: true })).toBeVisible();
  exporter.send(event(UUIDS[0] ?? "", UUIDS[1] ?? "", "heartbeat"));
  await expect.poll(() => chunks(page)).toBeGreaterThan(0);
  const start = page.url().split("?")[0] ?? "";
  await page.goto(start);
  await expect(offer(page)).toBeVisible();
  await page.getByRole("button", { name: lastSession.forget, exact: true }).press("Enter");
  await page.getByRole("button", { name: lastSession.confirm }).press("Enter");
  await expect(offer(page)).toBeHidden();
  await expect(choice(page)).toBeFocused();
  await expect.poll(() => chunks(page)).toBe(0);

  await choice(page).uncheck();
  await plain.open(exporter.address);
  await expect(page.getByRole("button", { name: captureText.record, exact: true })).toBeVisible();
  exporter.send(event(UUIDS[0] ?? "", UUIDS[1] ?? "", "heartbeat"));
  await page.goto(start);
  await expect(choice(page)).not.toBeChecked();
  expect(await chunks(page)).toBe(0);
});

const [, , THIRD = ""] = UUIDS;
const EVERY_MS = 100;

/** Ends every process of the browser of that profile at once, as no browser ends by itself. */
async function kill(profile: string): Promise<void> {
  const { stdout } = await promisify(execFile)("ps", ["-A", "-ww", "-o", "pid=,pgid=,args="]);
  const own = stdout.split("\n").filter((line) => line.includes(`--user-data-dir=${profile}`));
  const [group] = own.flatMap((line) => {
    const [, pid, pgid] = /^\s*(\d+)\s+(\d+)\s/.exec(line) ?? [];
    return pid !== undefined && pid === pgid ? [Number(pid)] : [];
  });
  if (group === undefined) throw new Error(`no process leads a browser of ${profile}`);
  process.kill(-group, "SIGKILL");
}

/** What node-3 said last of itself: in its address it counts. */
async function counted(raftglass: Raftglass): Promise<number> {
  const text = await raftglass.row("node-3").innerText();
  return Number(/10\.0\.9\.9:(\d+)/.exec(text)?.[1] ?? 0);
}

test("a killed browser offers the last session, which shows what was seen up to then", async ({
  playwright,
  launchOptions,
  server,
  exporter,
}, testInfo) => {
  const profile = testInfo.outputPath("profile");
  const launched = async () => {
    const context = await playwright.chromium.launchPersistentContext(profile, launchOptions);
    const wrongs = await wrongsOf(context);
    return { context, wrongs, raftglass: new Raftglass(await context.newPage(), server.page) };
  };

  const first = await launched();
  await first.raftglass.show(exporter.address);
  await first.raftglass.page.getByRole("button", { name: timelineText.label }).click();

  const record = first.raftglass.page.getByRole("button", {
    name: captureText.record,
    exact: true,
  });

  await expect(record).toBeVisible();
  exporter.send(...takeover());
  let said = 0;

  exporter.beat(EVERY_MS, () => {
    said += 1;
    return [nodechange("update", { uuid: THIRD, addr: `10.0.9.9:${said}` })];
  });

  await expect(first.raftglass.health).toContainText("node-2 leads");
  await expect.poll(() => counted(first.raftglass)).toBeGreaterThan(0);
  const before = await counted(first.raftglass);

  // However slowly this machine writes: the second chunk from now on holds all that was seen.
  const written = await chunks(first.raftglass.page);
  await expect.poll(() => chunks(first.raftglass.page)).toBeGreaterThan(written + 1);
  const gone = first.context.waitForEvent("close");
  await kill(profile);
  const after = said;
  await gone;
  exporter.quiet();

  // The next one connects again, to what there is now; and offers what the killed one showed.
  const second = await launched();
  const { page } = second.raftglass;
  await second.raftglass.show(exporter.address);
  await expect(second.raftglass.health).toContainText("node-1 leads");
  await changeSource(page);
  await expect(offer(page)).toContainText(/127\.0\.0\.1:\d+, .+, until /);
  await page.getByRole("button", { name: lastSession.open, exact: true }).press("Enter");
  await expect(second.raftglass.badge).toContainText("recording");
  await playButton(page).press("End");
  await expect(second.raftglass.names).toHaveCount(5);
  await expect(second.raftglass.health).toContainText("node-2 leads");
  const restored = await counted(second.raftglass);
  expect(restored).toBeGreaterThanOrEqual(before);
  expect(restored).toBeLessThanOrEqual(after);

  // And all before that, from its beginning on.
  await playButton(page).press("Home");
  await expect(second.raftglass.health).toContainText("node-1 leads");
  await second.context.close();
  expect([...first.wrongs, ...second.wrongs]).toEqual([]);
});
