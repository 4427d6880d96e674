/** What is shared shows its election or outage: in its image, its link and its replay file. */
import { spawnSync } from "node:child_process";
import type { Page } from "@playwright/test";
import { shareText } from "#workbench/app/share/export.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { summaryText } from "#workbench/app/summary/summary.text.ts";
import { pattern, toldWin, winSource } from "#tests/support/core/wins.ts";
import { Elections, uuidOf } from "../support/elections.ts";
import type { Exporter } from "../support/exporter.ts";
import { playButton } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { closeShare, replayed, saved, share } from "../support/saving.ts";
import { event, nodechange } from "../support/wire.ts";

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

const TOLD = pattern`^${winSource("node-2")} at [\d:]+ with 3 of 5 votes, after node-1 went down\.$`;
const sentenceOf = (page: Page) => page.locator(".summary-text");
const watchButton = (page: Page) =>
  page.locator(".summary").getByRole("button", { name: slowMotionText.watch, exact: true });

function beats(leader: number, seconds: number): readonly string[] {
  const followers = [2, 3, 4, 5].filter((member) => member !== leader);
  const round = followers.map((member) => event(uuidOf(leader), uuidOf(member), "heartbeat"));
  return Array.from({ length: 2 * seconds }, () => [later(500), ...round]).flat();
}

/** node-1 goes down, node-2 is elected by node-3 and node-4, and 20 s pass. */
async function watchElection(raftglass: Raftglass, exporter: Exporter, hasExtensions: boolean) {
  const elections = new Elections(5, hasExtensions);
  exporter.greeting = [elections.calm()];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");

  exporter.send(...beats(1, 4), elections.become(1, "inactive"), ...elections.wait());
  exporter.send(...elections.stand(2), elections.refuse(5, 2));
  exporter.send(...elections.grant(3, 2), ...elections.grant(4, 2));
  exporter.send(elections.become(2, "leader"), ...beats(2, 20));
  await expect(sentenceOf(raftglass.page)).toContainText(`${toldWin("node-2")} under a minute ago`);
}

async function copiedLink(page: Page): Promise<string> {
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await (await share(page)).getByRole("button", { name: shareText.link.copy }).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain("#recording=");
  return copied();
}

async function expectElectionImage(page: Page): Promise<void> {
  const svg = (await saved(page, "image", shareText.image.graphSvg)).bytes.toString();
  const texts = [...svg.matchAll(/>([^<]+)<\/text>/g)].map(([, text = ""]) => text).join("\n");
  expect(svg).toContain("<desc>node-2 leads");
  expect(texts).toContain("node-1 went down: no leader for");
  expect(texts).toContain("node-3 and node-4 voted for it.");
  expect(texts).toContain("3/5");
  // One of the arrows has the label, and the legend explains it.
  expect(texts.match(/granted/g)).toHaveLength(2);
  expect(texts).toMatch(/refused/);
}

for (const hasExtensions of [false, true]) {
  const source = hasExtensions ? "with extensions" : "without extensions";

  test(`the election that the sentence tells of is shared, ${source}`, async ({
    page,
    context,
    raftglass,
    exporter,
    another,
  }) => {
    await watchElection(raftglass, exporter, hasExtensions);
    const panel = await share(page);
    const chosen = panel.getByRole("button", { pressed: true });
    await expect(chosen).toHaveText(shareText.timeRange.titles.election);
    await expectElectionImage(page);
    const link = await copiedLink(page);
    const { download } = await saved(page, "replay");

    await test.step("its card gives the same image", async () => {
      await closeShare(page);
      await page.getByRole("button", { name: /^No leader for/ }).click();
      await share(page);
      await expect(chosen).toHaveText(shareText.timeRange.titles.incident);
      await expectElectionImage(page);
    });

    await another.page.goto(link);
    for (const opened of [another, await replayed(context, download)]) {
      await expect(sentenceOf(opened.page)).toHaveText(TOLD, { useInnerText: true });
      await expect(watchButton(opened.page)).toBeVisible();
      expect(await opened.isPaused()).toBe(true);

      // Before the outage, the sentence says only what is true then.
      await playButton(opened.page).press("Home");
      await expect(sentenceOf(opened.page)).toHaveText("node-1 leads.", { useInnerText: true });
      await opened.summary.getByRole("button", { name: summaryText.watchShared.full }).click();
      await expect(opened.page.locator(".step-sentence")).toContainText("node-1 goes down");
    }
  });
}

test("an election opens on itself, although it ended a longer outage right after another", async ({
  page,
  context,
  raftglass,
  exporter,
  another,
}) => {
  const elections = new Elections(5, false);
  const elect = (winner: number, voters: readonly number[]) => [
    ...elections.stand(winner),
    ...voters.flatMap((voter) => [later(300), ...elections.grant(voter, winner)]),
    elections.become(winner, "leader"),
  ];

  exporter.greeting = [elections.calm()];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  exporter.send(...beats(1, 4), elections.become(1, "inactive"), ...elections.wait());
  exporter.send(...elect(2, [3, 4]), ...beats(2, 4), elections.become(2, "inactive"));

  // node-3 goes down within 2 s of its win, and leaves no majority until node-1 is back.
  exporter.send(...elections.wait(), ...elect(3, [4, 5]), ...beats(3, 1.5));
  exporter.send(
    elections.become(3, "inactive"),
    ...Array.from({ length: 20 }, () => elections.wait()).flat(),
  );
  exporter.send(elections.become(1, "follower"), ...elect(4, [1, 5]), ...beats(4, 4));
  await expect(sentenceOf(page)).toContainText(toldWin("node-4"));

  const { titles } = shareText.timeRange;
  await (await share(page)).getByRole("button", { name: titles.election }).click();
  await another.page.goto(await copiedLink(page));
  const { download } = await saved(page, "replay");

  for (const opened of [another, await replayed(context, download)]) {
    await expect(sentenceOf(opened.page)).toContainText(toldWin("node-4"));
    expect(await opened.isPaused()).toBe(true);
    await playButton(opened.page).press("Home");
    await expect(opened.health).toContainText("node-3 leads");
    await opened.summary.getByRole("button", { name: summaryText.watchShared.full }).click();
    await expect(opened.page.locator(".step-strip")).toContainText("node-4 leads");
  }
});

test("a replay file that was saved in slow motion opens at that step", async ({
  page,
  context,
  raftglass,
  exporter,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await watchElection(raftglass, exporter, false);
  await watchButton(page).click();
  await expect(page.locator(".step-sentence")).toContainText("node-1 goes down");
  await page.keyboard.press("ArrowRight");
  await expect(page.locator(".step-sentence")).toContainText("node-2");
  const step = await page.locator(".step-sentence").innerText();

  const replay = await replayed(context, (await saved(page, "replay")).download);
  await expect(replay.page.locator(".step-sentence")).toHaveText(step, { useInnerText: true });
});

test("an election can be shared after its messages have left the recent ones", async ({
  page,
  raftglass,
  exporter,
  another,
}) => {
  await watchElection(raftglass, exporter, false);
  const large = nodechange("update", { uuid: uuidOf(5) }) + " ".repeat(100_000);
  exporter.send(...Array.from({ length: 50 }, () => large), ...beats(2, 60));
  await expect(sentenceOf(page)).toContainText(`${toldWin("node-2")} 1 min ago`);

  await another.page.goto(await copiedLink(page));
  await expect(sentenceOf(another.page)).toHaveText(TOLD, { useInnerText: true });
});

test("a shared outage that no election ended opens during it", async ({
  page,
  raftglass,
  exporter,
  another,
}) => {
  const elections = new Elections(5, false);
  exporter.greeting = [elections.calm()];
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");

  const all = (role: string) => [2, 3, 4].map((member) => elections.become(member, role));
  exporter.send(...beats(1, 4), ...all("inactive"), ...elections.wait(), ...elections.wait());
  exporter.send(...all("follower"), ...beats(1, 20));
  await page.getByRole("button", { name: /^No majority for/ }).click();

  await another.page.goto(await copiedLink(page));
  await expect(sentenceOf(another.page)).toContainText("node-5 reaches no majority");
  expect(await another.isPaused()).toBe(true);
});

test("an outage from logs opens on its problem, as a file and as a link", async ({
  page,
  plain,
  another,
}, info) => {
  const path = info.outputPath("outage.ndjson");
  spawnSync(process.execPath, ["dist/server/cli.js", "history", "samples/full-disk", "-o", path]);
  await plain.open();
  await page.getByLabel("Recording").setInputFiles(path);
  await expect(sentenceOf(page)).toContainText("disk is full");
  expect(await plain.isPaused()).toBe(true);

  const { titles } = shareText.timeRange;
  await (await share(page)).getByRole("button", { name: titles.recent }).click();
  await another.page.goto(await copiedLink(page));
  await expect.poll(() => another.isPaused()).toBe(true);
  await expect(sentenceOf(another.page)).toContainText("disk is full");
});
