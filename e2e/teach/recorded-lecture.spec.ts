/** The recorded lecture: a clicker alone gives it, wherever the page comes from. */
import { readFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { ballotText } from "#workbench/app/ballots/ballots.text.ts";
import { createExporterPage } from "#workbench/app/share/page-file.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { axeFinds } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";

test.use({ viewport: { width: 1_280, height: 720 } });

const CLASSROOM = pathToFileURL("dist/raftglass-classroom.html").href;
const FIRST = "One server can crash, so we keep our files on five";
/** A chapter waits until its part of the recording has been read. */
const READING = { timeout: 120_000 };

const sentence = (page: Page) => page.locator(".step-sentence");
const title = (page: Page) => page.locator(".step-dock").getByRole("heading");
const offer = (page: Page) => page.getByRole("button", { name: slowMotionText.lecture.title });

async function click(page: Page, key = "PageDown"): Promise<string> {
  const before = await sentence(page).innerText();
  await page.keyboard.press(key);
  await expect(sentence(page)).not.toHaveText(before);
  return sentence(page).innerText();
}

/** A slide has a line for its headline, and one for its explanation. */
function countLines(page: Page): Promise<number> {
  return sentence(page).evaluate((element) => {
    const lineHeight = Number.parseFloat(getComputedStyle(element).lineHeight);
    return Math.round(element.scrollHeight / lineHeight);
  });
}

async function clickUntil(page: Page, words: string): Promise<void> {
  while (!(await sentence(page).innerText()).includes(words)) await click(page);
}

test("a clicker alone leads from the start page through all chapters", async ({ page, plain }) => {
  test.slow();
  const requested: string[] = [];
  page.on("request", (request) => requested.push(request.url()));
  await plain.visit("");
  await expect(offer(page)).toBeVisible();
  expect(requested.filter((url) => /lecture|quiz/.test(url))).toEqual([]);

  await offer(page).click();
  await expect(sentence(page)).toContainText(FIRST, READING);
  await expect(page).toHaveURL(/sample=lecture/);
  await expect(page.locator(".on-projector")).toBeVisible();
  expect(await axeFinds(page)).toEqual([]);

  const titles = new Set<string>();
  const answers: string[] = [];
  for (let said = ""; !said.includes("the end of the recorded lecture");) {
    const isQuestion = (await title(page).innerText()) === "A question for the class";
    if (!isQuestion) titles.add(await title(page).innerText());
    expect(await countLines(page), said).toBeLessThanOrEqual(2);
    said = await click(page);
    if (isQuestion) answers.push(said.split(":")[0] ?? "");
  }

  expect([...titles]).toEqual(
    [
      "The cluster",
      "A write",
      "A crash",
      "A cut",
      "A restart",
      "An old leader",
      "No majority",
      "Looking back",
      "Three rules",
    ].map((name, index, all) => `Recording, ${index + 1} of ${all.length}: ${name}`),
  );
  expect(answers).toEqual(["Yes", "Yes", "G stays", "Yes", "No", "No", "No"]);

  await page.keyboard.press("PageDown");
  await expect(page.getByRole("status").getByText("The lecture ends here.").first()).toBeVisible();
});

test("a link opens a chapter's step, and neither closing nor going back loses the place", async ({
  page,
  plain,
}) => {
  test.slow();
  await plain.visit("?sample=lecture&write=11-3&step=1");
  await expect(sentence(page)).toContainText("adds write W", READING);
  await expect(title(page)).toContainText("A cut");

  await page.keyboard.press("Escape");
  await expect(sentence(page)).toContainText("adds write W");
  await page.getByRole("button", { name: slowMotionText.close }).click();
  await expect(page.locator(".step-dock")).toHaveCount(0);
  await expect(page).toHaveURL(/sample=lecture/);
  await page.keyboard.press("PageDown");
  await expect(sentence(page)).toContainText("adds write W");

  expect(await click(page, "PageUp")).toContain("to cut the leader off");
  expect(await click(page, "PageUp")).toContain("host-2 is elected leader");
});

test("a link or a reload opens any slide, and Home and End go to the lecture's ends", async ({
  page,
  plain,
}) => {
  test.slow();
  const log = page.getByRole("grid");
  const widthOfGraph = async () => (await page.locator("#graph").boundingBox())?.width;
  await plain.visit("?sample=lecture");
  await expect(sentence(page)).toContainText(FIRST, READING);
  await expect(log).toBeHidden();
  const width = await widthOfGraph();

  await clickUntil(page, "keeps a log");
  await expect(log).toBeVisible();
  expect(await widthOfGraph()).toBeCloseTo(width ?? 0);
  await expect(page).toHaveURL(/\?sample=lecture(&projector=wait)?&slide=log$/);

  // The next chapter lies only a second further on, and its write must not wait as a stop.
  await clickUntil(page, "three of five have K");
  await expect(page.getByText(/^Next: /)).toHaveCount(0);

  expect(await click(page, "PageUp")).toContain("Is that a majority?");
  await page.reload();
  await expect(sentence(page)).toContainText("Is that a majority?", READING);
  expect(await click(page)).toContain("three of five have K");

  await page.keyboard.press("End");
  await expect(sentence(page)).toContainText("the end of the recorded lecture", READING);
  await click(page, "PageUp");
  const link = page.url();
  await page.goto("about:blank");
  await page.goto(link);
  await expect(sentence(page)).toContainText("Rule 3", READING);
  await page.keyboard.press("Home");
  await expect(sentence(page)).toContainText(FIRST);

  await clickUntil(page, "Is that a majority?");
  await clickUntil(page, "What if the leader fails?");
  expect(await widthOfGraph()).toBeCloseTo(width ?? 0);
  await page.reload();
  await expect(sentence(page)).toContainText("What if the leader fails?", READING);
});

test("the crash fills the ballot table slide by slide, and the graph stands still", async ({
  page,
  plain,
}) => {
  test.slow();
  const table = page.getByRole("table", { name: ballotText.title });
  const verdicts = page.locator(".ballot-verdicts");
  const count = (name: string) => table.getByRole("cell", { name, exact: true }).count();
  await plain.visit("?sample=lecture&election=1799172465350&step=1799172460760-vpj66r");
  await expect(sentence(page)).toContainText("timer runs out first", READING);
  await click(page, "PageUp");
  await click(page, "PageUp");
  const graph = await page.locator("#graph").boundingBox();

  const slides: readonly [says: string, verdict: string, stood: number, voted: number][] = [
    ["What if the leader fails?", "host-1 leads", 0, 0],
    ["host-1 is down", "until it went down", 0, 0],
    ["timer runs out first", "until it went down", 0, 0],
    ["becomes a candidate", "Voting", 1, 0],
    ["An election can fail", "A tie", 4, 0],
    ["It starts term 3", "Voting", 5, 0],
    ["May they vote again?", "A tie", 5, 0],
    ["All three move to term 3", "Voting", 5, 3],
    ["is elected leader", "host-2 wins: 4 votes", 5, 3],
  ];
  for (const [n, [says, verdict, stood, voted]] of slides.entries()) {
    if (n > 0) await click(page);
    await expect(sentence(page)).toContainText(says);
    await expect(verdicts.getByRole("definition").first()).toContainText(verdict);
    expect([await count("for itself"), await count("for host-2")], says).toEqual([stood, voted]);
    expect(await page.locator("#graph").boundingBox(), says).toEqual(graph);
    const isWon = says === "is elected leader";
    await expect(page.locator(".spoken-votes")).toHaveText(isWon ? /voted for host-2\.$/ : "");
    const spoken = await page.locator("body").ariaSnapshot();
    expect(/host-2 (leads|became|is elected)/.test(spoken), spoken).toBe(isWon);
    if (says.endsWith("again?")) expect(await axeFinds(page)).toEqual([]);
  }

  await page.keyboard.press("v");
  await expect(table).toHaveCount(0);
  expect(await page.locator("#graph").boundingBox()).toEqual(graph);

  await page.keyboard.press("v");
  expect(await click(page)).toContain("What if the network fails?");
  await expect(table).toHaveCount(0);
  await expect(page.getByRole("grid")).toBeVisible();
});

test("on a phone nothing answers a question, and a button leads back after Close", async ({
  page,
  plain,
}) => {
  test.slow();
  await page.setViewportSize({ width: 390, height: 664 });
  await plain.visit("?sample=lecture&election=1799172465350&step=1799172465293-ks8qbj");
  await expect(sentence(page)).toContainText("It starts term 3", READING);
  await expect(page.getByRole("button", { name: slowMotionText.unfold })).toBeHidden();

  expect(await click(page)).toContain("May they vote again?");
  await page.keyboard.press("Escape");
  await expect(sentence(page)).toContainText("May they vote again?");

  await page.getByRole("button", { name: slowMotionText.close }).click();
  await expect(page.locator(".step-dock")).toHaveCount(0);
  await expect(page.getByText("host-2 leads")).toHaveCount(0);
  await page.getByRole("button", { name: "Resume" }).click();
  await expect(sentence(page)).toContainText("It starts term 3");
  expect(await click(page)).toContain("May they vote again?");
});

test("a small frame shows the graph or the log, whichever the words point at", async ({
  page,
  plain,
}) => {
  test.slow();
  await page.setViewportSize({ width: 900, height: 500 });
  await plain.visit("?embed&sample=lecture&slide=majority");
  await expect(sentence(page)).toContainText("the wedge marks the third", READING);
  await expect(plain.graph).toBeVisible();

  await click(page);
  expect(await click(page)).toContain("drawn filled in");
  await expect(page.locator(".log-grid")).toBeVisible();

  expect(await click(page)).toContain("The dashed arrows");
  await expect(plain.graph).toBeVisible();
});

test("the classroom file offers it, and plays it without a server", async ({ page }) => {
  test.slow();
  await page.goto(CLASSROOM);
  await page.getByRole("button", { name: "Close the playground" }).click();
  await offer(page).click();
  await expect(sentence(page)).toContainText(FIRST, READING);
  expect(await click(page)).toContain("One server is the leader");
});

test("a daemon's page doesn't offer it, and says so to a link", async ({ page, plain }) => {
  const html = await createExporterPage((path) => readFile(`dist/page/${path}`, "utf8"));
  const body = await html.text();
  await page.route(/sample=lecture/, (route) => route.fulfill({ contentType: "text/html", body }));

  await plain.visit("?sample=lecture");
  await expect(page.getByText(slowMotionText.noLecture)).toBeVisible();
  await expect(page.getByRole("button", { name: slowMotionText.sample.title })).toBeVisible();
  await expect(offer(page)).toHaveCount(0);
});
