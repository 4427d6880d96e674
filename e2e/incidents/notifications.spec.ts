/** Who is called when nobody looks at the page. In a Chromium that has notifications. */
import { UUIDS, event, node, nodechange, KEEP_ALIVE } from "../support/wire.ts";
import { expect, test } from "../support/fixtures.ts";
import type { Page } from "@playwright/test";
import { chooseInHeader } from "../support/find.ts";
import { alarmSettingsText } from "#workbench/app/incidents/alarms/alarm-settings.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { later } from "../support/page-clock.ts";

const [FIRST = "", SECOND = ""] = UUIDS;
const follower = nodechange("update", node(1, "current|follower"));
const leads = nodechange("update", node(2, "leader"));
/** Somebody still speaks, though nobody leads. */
const votes = (): readonly string[] => [event(SECOND, FIRST, "request-vote")];

/** So many seconds in which only they are heard. */
const voting = (seconds: number): readonly string[] =>
  Array.from({ length: seconds * 5 }, () => [later(200), ...votes()]).flat();

/** Lets an alarm rise after so many seconds without a leader. */
async function setThreshold(page: Page, seconds: number): Promise<void> {
  await chooseInHeader(page, headerText.more.alarms);
  await page.getByLabel(alarmSettingsText.threshold).fill(`${seconds}`);
  await page.getByRole("button", { name: alarmSettingsText.save, exact: true }).click();
  await expect(page.getByText("You chose this")).toBeVisible();
}

interface Called {
  readonly title: string;
  readonly body: string;
}
declare const window: { called: Called[]; tones: number; isHidden: boolean };

/**
 * What Chromium would show on the desktop is written down, and the page may be hidden. Then its
 * timers run once a minute, as those of a page that has been hidden for long.
 */
async function listening(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.called = [];
    window.tones = 0;
    window.isHidden = false;
    const { Notification: Real, OscillatorNode: Tone } = globalThis;

    class Noted extends Real {
      constructor(title: string, options: NotificationOptions = {}) {
        super(title, options);
        window.called.push({ title, body: options.body ?? "" });
      }
    }

    class Counted extends Tone {
      override start(when?: number): void {
        window.tones += 1;
        super.start(when);
      }
    }

    Object.assign(globalThis, { Notification: Noted, OscillatorNode: Counted });
    const start = globalThis.setInterval;

    globalThis.setInterval = ((run: () => void, everyMs: number) => {
      let ranAt = 0;
      return start(() => {
        if (window.isHidden && performance.now() - ranAt < 60_000) return;
        ranAt = performance.now();
        run();
      }, everyMs);
    }) as typeof globalThis.setInterval;

    Object.defineProperty(document, "hidden", { get: () => window.isHidden });
  });
}

test("a hidden page calls by a notification and a sound, where they are allowed", async ({
  page,
  context,
  raftglass,
  exporter,
}) => {
  await listening(page);
  await context.grantPermissions(["notifications"]);
  await raftglass.show(exporter.address);
  exporter.beat(200, votes);
  await setThreshold(page, 3);
  const notification = page.getByRole("button", { name: alarmSettingsText.notification });
  const sound = page.getByRole("button", { name: alarmSettingsText.sound, exact: true });
  await notification.click();
  await expect(notification).toHaveAttribute("aria-pressed", "true");

  // One hears at once what it sounds like.
  await sound.click();
  await expect(sound).toHaveAttribute("aria-pressed", "true");
  await page.keyboard.press("Escape");

  exporter.send(follower, ...voting(4));
  await expect(page.getByRole("alert")).toContainText("No leader");
  await expect.poll(() => page.evaluate(() => window.tones)).toBeGreaterThanOrEqual(2);

  // Whoever looks at the page sees the header.
  expect(await page.evaluate(() => window.called)).toEqual([]);

  exporter.send(leads);
  await expect(page.getByRole("alert")).toHaveCount(0);

  const before = await page.evaluate(() => {
    window.isHidden = true;
    return window.tones;
  });

  exporter.send(...voting(2), nodechange("update", node(2, "follower")), ...voting(4));
  const called = () => page.evaluate(() => window.called);
  await expect.poll(called).toHaveLength(1);
  const [first] = await called();
  expect(first?.title).toMatch(/^Raftglass: No leader for \d+ s/);
  expect(first?.body).toContain("Check whether a majority");
  expect(await page.evaluate(() => window.tones)).toBeGreaterThan(before);
});

test("time alone raises no alarm: only messages confirm that nobody leads", async ({
  page,
  context,
  raftglass,
  exporter,
  clock,
}) => {
  await listening(page);
  await context.grantPermissions(["notifications"]);
  await raftglass.show(exporter.address);
  exporter.beat(200, votes);
  await setThreshold(page, 3);
  await page.getByRole("button", { name: alarmSettingsText.notification }).click();
  await page.keyboard.press("Escape");

  // So many pauses that it is known how often this source speaks.
  exporter.send(KEEP_ALIVE, ...voting(2));
  exporter.quiet();
  exporter.send(follower);
  await expect(raftglass.health).toContainText(/no leader/i);
  await page.evaluate(() => {
    window.isHidden = true;
  });
  const titles = () => page.evaluate(() => window.called.map(({ title }) => title));

  // How long a silence must last depends on the pace of the source.
  await expect(async () => {
    await clock.pass(15_000);
    expect(await titles()).toEqual([expect.stringContaining("No data")]);
  }).toPass({ intervals: [1_100] });

  // The next message reports a leader: that there was none for so long nobody knew in time.
  exporter.send(leads);
  await page.evaluate(() => {
    window.isHidden = false;
  });
  await expect(raftglass.health).toContainText("node-2 leads");
  expect(await titles()).toHaveLength(1);
});

test("where notifications are refused the page says so, and none is shown", async ({
  page,
  raftglass,
  exporter,
}) => {
  // Chromium without a window grants nobody anything that a test has not granted.
  await listening(page);
  await raftglass.show(exporter.address);
  exporter.beat(200, votes);
  await setThreshold(page, 3);
  const notification = page.getByRole("button", { name: alarmSettingsText.notification });
  await notification.click();
  await expect(page.getByText(alarmSettingsText.notificationsBlocked)).toBeVisible();
  await expect(notification).toHaveAttribute("aria-pressed", "false");
  await page.keyboard.press("Escape");
  await page.evaluate(() => {
    window.isHidden = true;
  });
  exporter.send(follower, ...voting(4));
  await expect(page.getByRole("alert")).toContainText("No leader");
  expect(await page.evaluate(() => [window.called.length, window.tones])).toEqual([0, 0]);
});
