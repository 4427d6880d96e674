/** Saved files: each is opened and checked. */
import type { Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { closeShare, replayed, saved, seenImage, share, watchedFilm } from "../support/saving.ts";
import { FIVE, state, takeover } from "../support/wire.ts";
import { playButton, playhead, speedValue } from "../support/find.ts";
import { later } from "../support/page-clock.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { captureText } from "#workbench/app/capture/capture.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

test.use({ hasTimeline: true });

const { image, data, timeRange } = shareText;

async function sample(page: Page, raftglass: Raftglass): Promise<void> {
  await raftglass.openRecording();
  // Otherwise a slow machine would be somewhere else in it.
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await playButton(page).press("0");
  await expect(playhead(page)).toHaveText("00:00.000");
  for (let n = 0; n < 2; n += 1) await playButton(page).press("ArrowRight");
  await expect(raftglass.health).toContainText("node-1 leads");
}

/** Chooses what is shared. */
async function choose(page: Page, name: string): Promise<void> {
  const panel = await share(page);
  const button = panel.getByRole("button", { name, exact: true });
  await button.click();
  await expect(button).toHaveAttribute("aria-pressed", "true");
}

test("the preview keeps up with a title that changes without a pause", async ({ page, plain }) => {
  await sample(page, plain);
  const panel = await share(page);
  const preview = panel.getByRole("img", { name: shareText.preview }).locator("canvas");
  const picture = () => preview.evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());

  await panel.getByRole("textbox", { name: shareText.name }).evaluate((input: HTMLInputElement) => {
    let count = 0;
    setInterval(() => {
      count += 1;
      input.setRangeText(`Title ${count}`, 0, input.value.length);
      input.dispatchEvent(new Event("input", { bubbles: true }));
    }, 20);
  });

  for (let change = 0; change < 2; change += 1) {
    const before = await picture();
    await expect.poll(picture).not.toBe(before);
  }
});

test("an image shows the cluster with title, time of day and source below", async ({
  page,
  plain,
  context,
}) => {
  await sample(page, plain);
  const panel = await share(page);
  await panel.getByRole("textbox", { name: shareText.name }).fill('A title with <b> & "signs"');
  const png = (await saved(page, "image", image.graphPng)).bytes;

  // The page itself lets no text become a document.
  const blank = await context.newPage();
  const seen = await seenImage(blank, png);
  expect(seen.width).toBeGreaterThan(1_500);
  expect(seen.colors).toBeGreaterThan(20);
  expect(seen.filled, "the cluster fills its room").toBeGreaterThan(0.6);
  expect(seen.written).toBeGreaterThan(0.01);

  const svg = (await saved(page, "image", image.graphSvg)).bytes.toString();
  const parsed = await blank.evaluate((text) => {
    const read = new DOMParser().parseFromString(text, "image/svg+xml");
    const caption = [...read.querySelectorAll(".caption text")].map(
      ({ textContent }) => textContent,
    );
    const count = (selector: string): number => read.querySelectorAll(selector).length;
    return { errors: count("parsererror"), nodes: count(".node"), caption };
  }, svg);

  expect(parsed).toMatchObject({ errors: 0, nodes: 5 });
  expect(parsed.caption[0]).toBe('A title with <b> & "signs"');
  expect(parsed.caption[1]).toMatch(/^node-\d leads$|^No leader/);
  expect(parsed.caption[2]).toMatch(/^\d+:\d\d.* · five-nodes-three-crashes\.ndjson$/);

  await test.step("that of an outage shows the election that ended it, not the time before it", async () => {
    await closeShare(page);
    await plain.tab("Incidents");
    await page.getByRole("button", { name: /^No leader for 8\.2 s/ }).click();
    await expect(plain.health).toContainText("node-1 leads");
    const svg = (await saved(page, "image", image.graphSvg)).bytes.toString();
    expect(svg).toContain("node-1 went down: no leader for 8.2 s");
    expect(svg).toContain("<desc>node-3 leads");
    expect(svg.match(/class="edge"/g), "three answers to its request").toHaveLength(3);
  });
});

test("the incidents and figures as CSV and JSON, of all or of a time range", async ({
  page,
  plain,
}) => {
  await sample(page, plain);
  await choose(page, timeRange.titles.all);
  const csv = (await saved(page, "data", data.csv)).bytes.toString();
  const rows = csv.trimEnd().split("\r\n");
  expect(rows[0]).toMatch(/^type,begin_ms,end_ms,lasted_ms,title,sentence/);
  expect(rows.filter((row) => row.startsWith("leaderless,")).length).toBeGreaterThan(2);

  const json = JSON.parse((await saved(page, "data", data.json)).bytes.toString()) as {
    readonly figures: { readonly elections: number };
    readonly episodes: readonly unknown[];
  };

  expect(json.figures.elections).toBeGreaterThan(2);
  const leaderships = rows.filter((row) => row.startsWith("tenure,")).length;
  expect(rows.length - 1).toBe(json.episodes.length + leaderships);

  await choose(page, timeRange.titles.recent);
  const part = (await saved(page, "data", data.csv)).bytes.toString().trimEnd().split("\r\n");
  expect(part.length).toBeLessThan(rows.length);

  await test.step("a time range as a recording opens again", async () => {
    const { download } = await saved(page, "data", data.recording);
    await plain.open();
    await page.getByLabel("Recording").setInputFiles(await download.path());
    await plain.tab(pageText.panels.titles.nodes);
    await expect(plain.names).toHaveCount(5);
  });
});

test("the sequence diagram as PNG and SVG, while it is shown", async ({ page, plain, context }) => {
  await sample(page, plain);
  const panel = await share(page);
  await panel.getByRole("button", { name: image.title }).click();
  await expect(page.getByRole("menuitem")).toHaveText([image.graphPng, image.graphSvg]);
  await page.keyboard.press("Escape");
  await expect(panel, "Esc closes the menu alone").toBeVisible();

  await page.getByRole("group", { name: "View", exact: true }).getByRole("button").nth(1).click();
  await panel.getByRole("button", { name: image.title }).click();
  await expect(page.getByRole("menuitem")).toHaveCount(4);
  await page.keyboard.press("Escape");

  await expect(async () => {
    const svg = (await saved(page, "image", image.sequenceSvg)).bytes.toString();
    expect(svg.match(/<title>/g)?.length).toBeGreaterThan(5);
    expect(svg).toContain('class="caption"');
  }).toPass();

  const png = (await saved(page, "image", image.sequencePng)).bytes;
  const seen = await seenImage(await context.newPage(), png);
  expect(seen.colors).toBeGreaterThan(8);
  expect(seen.written).toBeGreaterThan(0.01);
});

test("a file replays a time range from the disk, without a server, again and again", async ({
  page,
  plain,
  context,
}) => {
  await sample(page, plain);
  const panel = await share(page);
  await panel.getByRole("textbox", { name: shareText.name }).fill("The <first> crash");
  const { download } = await saved(page, "replay");
  expect(download.suggestedFilename()).toBe("raftglass-replay.html");
  const replay = await replayed(context, download);
  await expect(replay.page).toHaveTitle(/The <first> crash/);
  await replay.tab(pageText.panels.titles.nodes);
  await expect(replay.names).toHaveCount(5);
  const clock = playhead(replay.page);
  const before = await clock.textContent();
  await replay.page.getByRole("button", { name: timeText.play, exact: true }).click();
  await expect(clock).not.toHaveText(before ?? "");
  await expect(replay.health).toContainText("leads");
});

test("of a live cluster the file replays what is kept of the stream", async ({
  page,
  raftglass,
  exporter,
  context,
}) => {
  await raftglass.open(exporter.address);
  await expect(page.getByRole("button", { name: captureText.record, exact: true })).toBeVisible();
  exporter.send(...takeover());
  await expect(raftglass.health).toContainText("node-2 leads");
  const records = await raftglass.records();
  exporter.send(later(2_000), ...takeover().slice(-1));
  await expect.poll(() => raftglass.records()).toBe(records + 1);
  await choose(page, timeRange.titles.all);
  const { download } = await saved(page, "replay");
  await exporter.kill();
  const replay = await replayed(context, download);
  await replay.tab(pageText.panels.titles.nodes);
  await expect(replay.names).toHaveCount(5);
  await playButton(replay.page).press("End");
  await expect(replay.health).toContainText("node-2 leads");
});

/** Opens a recording of that length, and waits at its beginning. */
async function openShortRecording(page: Page, plain: Raftglass, ms: number): Promise<void> {
  await plain.open();
  const wires = [0, ms].map((at) => `[${at},${state(...FIVE)}]`);

  await page.getByLabel("Recording").setInputFiles({
    name: "short.ndjson",
    mimeType: "application/x-ndjson",
    buffer: Buffer.from(wires.join("\n")),
  });

  await expect(plain.badge).toHaveText("recording over");
  await plain.graph.press("r");
  await expect(playhead(page)).toHaveText(/^00:00/);
}

/** Of a recording of 1.5 s all is filmed, in that time. */
async function filmedWhole(page: Page, blank: Page): Promise<void> {
  await choose(page, timeRange.titles.all);
  const { bytes } = await saved(page, "video");
  const film = await watchedFilm(blank, bytes);
  expect(film.length).toBeGreaterThan(1.2);
  expect(film.duration, "players can seek in it").toBeCloseTo(film.length, 1);
  expect(film.width).toBeGreaterThanOrEqual(1_280);
  expect(film.height).toBeGreaterThan(film.width / 3);
  await closeShare(page);
  await expect(playhead(page)).toHaveText(/^00:01/);
  await expect(playButton(page)).toHaveAccessibleName("Play");
}

test("a film has its own pace, and leaves the viewer's speed and loop as they were", async ({
  page,
  plain,
  context,
}) => {
  await openShortRecording(page, plain, 1_500);
  const blank = await context.newPage();
  await page.bringToFront();

  // Backwards, a hundred times as fast, again and again.
  await plain.graph.press("l");
  await expect(speedValue(page)).toHaveText("−1×");
  for (let faster = 0; faster < 6; faster += 1) await plain.graph.press(">");
  await expect(speedValue(page)).toHaveText("−100×");
  await filmedWhole(page, blank);
  await expect(speedValue(page)).toHaveText("−100×");
  await plain.graph.press("Space");
  await expect(page.getByRole("button", { name: timeText.loop, pressed: true })).toBeVisible();
});

/**
 * Runs in the page. A browser under automation never hides a tab, so this holds back its animation
 * frames as a browser does. The tab hides once a video has got under way.
 */
function hideDuringVideo(): void {
  const request = requestAnimationFrame;
  const held: FrameRequestCallback[] = [];
  let isHidden = false;
  let wasHidden = false;
  Object.defineProperty(document, "hidden", { get: () => isHidden });

  const setHidden = (hidden: boolean): void => {
    isHidden = hidden;
    wasHidden = true;
    document.dispatchEvent(new Event("visibilitychange"));
    for (const work of held.splice(0)) request(work);
  };

  globalThis.requestAnimationFrame = (work) =>
    request((at) => {
      const part = document.querySelector<HTMLProgressElement>(".share progress")?.position ?? 0;
      if (part > 0 && !wasHidden) setHidden(true);
      if (isHidden) {
        held.push(work);
      } else {
        work(at);
      }
    });
  addEventListener("show-tab", () => setHidden(false));
}

test("a video pauses while its tab is hidden, and loses nothing", async ({
  page,
  plain,
  context,
  clock,
}) => {
  await page.addInitScript(hideDuringVideo);
  await openShortRecording(page, plain, 3_000);
  const blank = await context.newPage();
  await page.bringToFront();
  await choose(page, timeRange.titles.all);

  const saving = saved(page, "video");
  await expect.poll(() => page.evaluate(() => document.hidden)).toBe(true);
  // That is longer than the time range, and than any video may be.
  await clock.pass(200_000);
  await page.evaluate(() => dispatchEvent(new Event("show-tab")));

  expect((await watchedFilm(blank, (await saving).bytes)).length).toBeGreaterThan(2.5);
});

test("the report of a recording covers all of it", async ({ page, plain, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await sample(page, plain);
  await choose(page, timeRange.titles.recent);

  await (
    await share(page)
  )
    .getByRole("button", { name: new RegExp(shareText.report.title) })
    .click();

  await expect(page.getByRole("status").filter({ hasText: shareText.report.copied })).toBeVisible();
  const report = await page.evaluate(() => navigator.clipboard.readText());
  expect(report).toMatch(/^### .*\n- `node-1`.*to the last message.*from a recording\.\n$/s);
});

test("while one file is written, the other buttons show that they wait", async ({
  page,
  plain,
}) => {
  await sample(page, plain);
  const panel = await share(page);
  const buttons = panel.locator(".share-file");
  const replay = buttons.filter({ hasText: shareText.replay.title });

  // The replay file needs the page's own files, so it waits for as long as they don't arrive.
  await page.route("**/files.json", () => undefined);
  await replay.press("Enter");
  await expect(buttons).toHaveCount(5);
  for (const button of await buttons.all()) await expect(button).toBeDisabled();
  await expect(replay).toBeFocused();
  await buttons.first().click({ force: true });
  await expect(page.getByRole("menu")).toHaveCount(0);

  await panel.getByRole("button", { name: shareText.stop, exact: true }).click();
  for (const button of await buttons.all()) await expect(button).toBeEnabled();
});

test("a video that the browser leaves empty gets a message", async ({ page, plain }) => {
  await page.addInitScript(() => {
    Object.defineProperty(BlobEvent.prototype, "data", { get: () => new Blob([]) });
  });
  await sample(page, plain);
  const panel = await share(page);
  await panel.getByRole("button", { name: shareText.video.title }).click();
  await page.getByRole("button", { name: shareText.video.stop }).click();
  await expect(page.getByText(/This browser recorded an empty video/)).toBeVisible();
});
