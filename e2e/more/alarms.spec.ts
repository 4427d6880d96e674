/** Alarms: what the header says while something is wrong, and who is called. */
import { UUIDS, event, node, nodechange, state } from "../wire.ts";
import { expect, test } from "../fixtures.ts";
import type { Page } from "@playwright/test";
import { chooseInHeader } from "../find.ts";
import { alarmsText } from "../../src/app/incidents/alarms.text.ts";
import { headerText } from "../../src/app/header/header.text.ts";
import { timeText } from "../../src/app/time/time.text.ts";

const [FIRST = "", SECOND = ""] = UUIDS;
const follower = nodechange("update", node(1, "current|follower"));
const leads = nodechange("update", node(2, "leader"));
/** Somebody still speaks, though nobody leads. */
const votes = (): readonly string[] => [event(SECOND, FIRST, "request-vote")];

/** What the header says of now, also while the past is in view. */
const chip = (page: Page) => page.getByRole("button", { name: /^Now: / });
const jump = (page: Page) => page.getByRole("button", { name: headerText.trouble.jump });

/** Lets an alarm rise after so many seconds without a leader. */
async function setThreshold(page: Page, seconds: number): Promise<void> {
  await chooseInHeader(page, headerText.more.alarms);
  await page.getByLabel(alarmsText.settings.threshold).fill(`${seconds}`);
  await page.getByRole("button", { name: alarmsText.settings.save, exact: true }).click();
  await expect(page.getByText("You chose this")).toBeVisible();
}

test("no leader: the header says so, why, and how it began", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.beat(200, votes);
  await setThreshold(page, 3);
  await page.keyboard.press("Escape");
  exporter.send(follower);
  await expect(raftglass.health).toContainText(/No leader for [1-9] s/);
  await expect(raftglass.health).toContainText("node-1 stepped down.");
  await expect(page.getByRole("alert")).toContainText("Nothing can be committed");

  // The past is in view, and the trouble is of now.
  await jump(page).press("Enter");
  await expect(raftglass.badge).toHaveText("paused");
  // The button has gone: the keyboard goes on at the player.
  const player = page.getByRole("region", { name: timeText.label });
  await expect(player.getByRole("button", { name: timeText.play })).toBeFocused();
  await expect(raftglass.pill).toContainText(/\d+ s ago/);
  await expect(raftglass.health).toContainText("node-1 leads");
  await chip(page).click();
  await expect(raftglass.badge).toHaveText("live");
  await expect(raftglass.health).toContainText(/No leader for \d+ s/);
  exporter.send(leads);
  await expect(raftglass.health).toContainText(/node-2 leads *since/);
  await expect(jump(page)).toHaveCount(0);

  // The setting outlasts the visit.
  await page.reload();
  await raftglass.complete();
  await chooseInHeader(page, headerText.more.alarms);
  await expect(page.getByLabel(alarmsText.settings.threshold)).toHaveValue("3");
  await page.getByRole("button", { name: alarmsText.settings.resetToLearned }).click();
  await expect(page.getByText("Suggested for this cluster")).toBeVisible();
});

for (const { name, states, headline, sentence } of [
  {
    name: "two leaders",
    states: ["leader", "leader", "follower", "follower", "follower"],
    headline: "Two leaders: node-1, node-2",
    sentence: "Only a leader of the newest term can commit.",
  },
  {
    name: "no majority",
    states: ["leader", "follower", "inactive", "inactive", "inactive"],
    headline: /No majority for \d+ s/,
    sentence: "2 of 5 voters up. Nothing can be committed.",
  },
  {
    name: "at risk",
    states: ["leader", "follower", "follower", "inactive", "inactive"],
    headline: "node-1 leads",
    sentence: "3 of 5 voters up · tolerates no more failures",
  },
]) {
  test(`${name}: the header says so in one line`, async ({ page, raftglass, exporter }) => {
    const all = (roles: readonly string[]) => state(...roles.map((role, i) => node(i + 1, role)));
    exporter.greeting = [all(["leader", "follower", "follower", "follower", "follower"])];
    await raftglass.show(exporter.address);
    exporter.beat(200, votes);
    exporter.send(all(states));
    await expect(raftglass.health).toContainText(headline);
    await expect(raftglass.health).toContainText(sentence);
    await expect(jump(page)).toBeVisible();
    expect((await raftglass.header.boundingBox())?.height).toBe(48);
    await jump(page).click();
    await expect(raftglass.badge).toHaveText("paused");
    await expect(raftglass.health).toContainText("5 of 5 voters up");
  });
}

test("what nobody confirms any more is called last known", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.beat(200, votes);
  exporter.send(follower);
  await expect(raftglass.health).toContainText(/No leader for [3-5] s/, { timeout: 8_000 });
  exporter.quiet();
  await expect(raftglass.badge).toHaveText("quiet", { timeout: 10_000 });
  await expect(raftglass.health).toContainText("Last known: no leader for");
  const headline = raftglass.health.locator("bdi").first();
  const lastKnown = await headline.textContent();
  await expect(raftglass.badge).toHaveText("silent", { timeout: 20_000 });
  await expect(headline).toHaveText(lastKnown ?? "");
  await expect(jump(page)).toHaveCount(0);
  exporter.beat(200, votes);
  await expect(raftglass.badge).toHaveText("live");
  // It has lasted all the time: so says the exporter, back again.
  await expect(headline).toHaveText(/^No leader for (1[5-9]|[2-9]\d) s/);
  exporter.send(leads);
  await expect(raftglass.health).toContainText("node-2 leads");
});

test("on a phone the header grows for a long headline", async ({ page, raftglass, exporter }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const leaders = ["frankfurt-primary", "amsterdam-backup"].map((commonName, i) => ({
    ...node(i + 1, "leader"),
    commonName,
  }));
  exporter.greeting = [state(...leaders, node(3, "follower"))];
  await raftglass.open(exporter.address);
  exporter.beat(200, votes);
  await expect(raftglass.health).toContainText("Two leaders");
  exporter.quiet();
  await expect(raftglass.health).toContainText("Last known");
  const [header, text, graph] = await Promise.all(
    [raftglass.header, page.locator(".status-text"), page.locator("#graph")].map((part) =>
      part.evaluate((element) => element.getBoundingClientRect().toJSON() as DOMRect),
    ),
  );
  expect(text?.height, "it is higher than the usual header").toBeGreaterThan(48);
  expect(text?.top).toBeGreaterThanOrEqual(header?.top ?? NaN);
  expect(text?.bottom).toBeLessThanOrEqual(header?.bottom ?? NaN);
  expect(header?.bottom).toBeLessThanOrEqual(graph?.top ?? NaN);
});
