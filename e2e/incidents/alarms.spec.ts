/** Alarms: what the header says while something is wrong, and who is called. */
import type { Page } from "@playwright/test";
import { UUIDS, event, node, nodechange, state, KEEP_ALIVE } from "../support/wire.ts";
import { expect, test } from "../support/fixtures.ts";
import { chooseInHeader } from "../support/find.ts";
import { alarmSettingsText } from "#workbench/app/incidents/alarms/alarm-settings.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { incidentsText } from "#workbench/app/incidents/incidents.text.ts";
import { pattern, winSource } from "#tests/support/core/wins.ts";
import { later } from "../support/page-clock.ts";

const [FIRST = "", SECOND = ""] = UUIDS;
const follower = nodechange("update", node(1, "current|follower"));
const leads = nodechange("update", node(2, "leader"));
/** Somebody still speaks, though nobody leads. */
const votes = (): readonly string[] => [event(SECOND, FIRST, "request-vote")];

/** What the header says of now, also while the past is in view. */
const chip = (page: Page) => page.getByRole("button", { name: /^Now: / });
const jump = (page: Page) => page.getByRole("button", { name: incidentsText.jump });

/** Lets an alarm rise after so many seconds without a leader. */
async function setThreshold(page: Page, seconds: number): Promise<void> {
  await chooseInHeader(page, headerText.more.alarms);
  await page.getByLabel(alarmSettingsText.threshold).fill(`${seconds}`);
  await page.getByRole("button", { name: alarmSettingsText.save, exact: true }).click();
  await expect(page.getByText("You chose this")).toBeVisible();
}

test("no leader: the header says so, why, and how it began", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await raftglass.complete();
  exporter.beat(200, votes);
  await setThreshold(page, 3);
  await page.keyboard.press("Escape");
  exporter.send(follower, later(2_000), ...votes(), later(2_000), ...votes());
  await expect(raftglass.health).toContainText(/No leader for \d+ s/);
  await expect(raftglass.summary).toContainText("node-1 stepped down.");
  await expect(page.getByRole("alert")).toContainText(
    /No leader, as .*The others may have a leader/,
  );

  // The past is in view, and the trouble is of now.
  await page.getByRole("button", { name: incidentsText.details }).click();
  await jump(page).press("Enter");
  await expect(raftglass.badge).toHaveText("paused");
  await expect(jump(page)).toBeFocused();
  await expect(raftglass.pill).toContainText(/\d+ s ago/);
  await expect(raftglass.health).toContainText("node-1 leads");
  await chip(page).click();
  await expect(raftglass.badge).toHaveText("live");
  await expect(raftglass.health).toContainText(/No leader for \d+ s/);
  exporter.send(leads);
  await expect(raftglass.summary).toContainText(
    pattern`${winSource("node-2")} .*, after node-1 stepped down`,
  );
  expect(await raftglass.health.textContent()).not.toContain("No leader");
  await expect(jump(page)).toHaveCount(0);

  // The setting outlasts the visit.
  await page.reload();
  await raftglass.complete();
  await chooseInHeader(page, headerText.more.alarms);
  await expect(page.getByLabel(alarmSettingsText.threshold)).toHaveValue("3");
  await page.getByRole("button", { name: alarmSettingsText.resetToLearned }).click();
  await expect(page.getByText("Suggested for this cluster")).toBeVisible();
});

const TROUBLES = [
  {
    states: ["leader", "leader", "follower", "follower", "follower"],
    headline: "Two leaders: node-1, node-2",
    sentence: "node-2 is the newer, and a replaced leader can't commit.",
  },
  {
    states: ["leader", "follower", "inactive", "inactive", "inactive"],
    headline: /No majority for \d+ s/,
    sentence: "Nothing can be committed.",
  },
  {
    states: ["leader", "follower", "follower", "inactive", "inactive"],
    headline: "node-1 leads",
    sentence: "node-4 and node-5 are down. The cluster tolerates no more failures.",
  },
];

test("two leaders, no majority, at risk: the header says each in one line", async ({
  page,
  raftglass,
  exporter,
}) => {
  const all = (roles: readonly string[]) => state(...roles.map((role, i) => node(i + 1, role)));
  const calm = all(["leader", "follower", "follower", "follower", "follower"]);
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("live");
  exporter.beat(200, votes);

  for (const { states, headline, sentence } of TROUBLES) {
    exporter.send(calm, later(2_000), ...votes(), later(2_000), ...votes(), later(2_000));
    exporter.send(all(states), later(2_000), ...votes());
    await expect(raftglass.health).toContainText(headline);
    await expect(raftglass.summary).toContainText(sentence);
    const card = page.locator(".card", { hasText: "since" }).locator(".card-button");
    if ((await card.getAttribute("aria-expanded")) === "false") await card.click();
    expect((await raftglass.header.boundingBox())?.height).toBe(48);
    await jump(page).click();
    await expect(raftglass.badge).toHaveText("paused");
    await expect(raftglass.health).toContainText("5 of 5 voters up");
    await page.getByRole("button", { name: timeText.goLive }).first().click();
  }
});

test("what nobody confirms any more is called last known", async ({
  clock,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await clock.stop();
  exporter.send(KEEP_ALIVE);
  exporter.send(follower, ...Array.from({ length: 16 }, () => [later(200), ...votes()]).flat());
  await expect(raftglass.health).toContainText("No leader for 3 s");
  await clock.pass(3_000);
  await expect(raftglass.badge).toHaveText("quiet");
  await expect(raftglass.health).toContainText("Last known: no leader for");
  const headline = raftglass.health.locator("bdi").first();
  const lastKnown = await headline.textContent();
  await clock.pass(13_000);
  await expect(raftglass.badge).toHaveText("silent");
  await expect(headline).toHaveText(lastKnown ?? "");
  await expect(raftglass.summary).not.toContainText("No leader");
  exporter.send(...votes());
  await expect(raftglass.badge).toHaveText("live");

  // Whether it lasted through the silence is not known, so it is counted anew.
  exporter.send(later(2_100), ...votes());
  await expect(headline).toHaveText("No leader for 2 s or longer");
  exporter.send(leads, later(2_000), KEEP_ALIVE);
  await expect(raftglass.health).toContainText("node-2 leads");
});

test("on a phone a long headline does not make the header grow", async ({
  page,
  raftglass,
  exporter,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const leaders = ["frankfurt-primary", "amsterdam-backup"].map((commonName, i) => ({
    ...node(i + 1, "leader"),
    commonName,
  }));

  exporter.greeting = [state(...leaders, node(3, "follower"))];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText(/Leader not confirmed|Two leaders/);
  exporter.send(later(5_000));
  await expect(raftglass.health).toContainText("Two leaders");
  exporter.send(KEEP_ALIVE, later(7_000));
  await expect(raftglass.health).toContainText("Last known");

  const [header, text, graph] = await Promise.all(
    [raftglass.header, page.locator(".status-text"), page.locator("#graph")].map((part) =>
      part.evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect),
    ),
  );

  expect(header?.height).toBe(76);
  expect(text?.top).toBeGreaterThanOrEqual(header?.top ?? NaN);
  expect(text?.bottom).toBeLessThanOrEqual(header?.bottom ?? NaN);
  expect(header?.bottom).toBeLessThanOrEqual(graph?.top ?? NaN);
});

declare const window: { seconds: Set<string> };

test("the open card counts the same seconds as the header", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  await raftglass.open(exporter.address);
  exporter.beat(200, () => [event(node(2).uuid, node(3).uuid, "request-vote")]);
  await expect(page.getByText(/^No problems since /)).toBeVisible();
  await clock.stop();
  exporter.send(nodechange("update", node(1, "inactive")), later(300));
  await expect(
    page.getByRole("list", { name: incidentsText.list }).getByRole("heading"),
  ).toHaveText([/^No leader/]);

  // In every frame: both are drawn at once.
  await page.evaluate(() => {
    window.seconds = new Set();
    const read = (): void => {
      const texts = ["header .status-headline", ".card h3"].map(
        (selector) => document.querySelector(selector)?.textContent ?? "",
      );
      if (texts[0]?.startsWith("No leader") === true) window.seconds.add(texts.join(", "));
      requestAnimationFrame(read);
    };
    read();
  });

  for (let step = 0; step < 7; step++) {
    exporter.send(...votes(), later(300));
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }

  await expect(
    page.getByRole("list", { name: incidentsText.list }).getByRole("heading"),
  ).toHaveText([/^No leader for ([2-9]|\d\d) s or longer$/]);
  const seconds = await page.evaluate(() => [...window.seconds]);
  expect(seconds.filter((pair) => new Set(pair.split(", ")).size !== 1)).toEqual([]);
});
