/** The main path in the system's Firefox: the live view, the past, a lesson, files. */
import { pathToFileURL } from "node:url";
import { CAPTURE } from "../support/command.ts";
import { FIREFOX } from "../support/find-firefox.ts";
import { Firefox } from "../support/firefox.ts";
import { expect, test as base } from "../support/fixtures.ts";
import { KEEP_RESULTS, watchedFilm } from "../support/saving.ts";
import { PAGE } from "../support/servers.ts";
import { classroomShareText, shareText } from "#workbench/app/share/export.text.ts";
import { lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";

const PAGE_UP = "\uE00E";

const test = base.extend<{ firefox: Firefox }>({
  // oxlint-disable-next-line eslint/no-empty-pattern -- where Playwright reads what a fixture needs
  firefox: async ({}, provide) => {
    if (FIREFOX === undefined) throw new Error("There is no Firefox to test with.");
    const firefox = await Firefox.start(FIREFOX);
    await provide(firefox);
    const { errors } = firefox;
    await firefox.close();
    expect(errors, "nothing throws").toEqual([]);
  },
});

test("in Firefox: a live cluster and its past, a lesson, a file", async ({
  firefox,
  server,
  exporter,
  site,
}) => {
  test.slow();
  exporter.beat(200);
  await firefox.open(`${server.page}?exporter=${exporter.address}`);
  await expect.poll(() => firefox.text()).toContain("node-1 leads");
  await expect.poll(() => firefox.evaluate("raftglass.frames")).toBeGreaterThan(1);
  await firefox.click(timeText.pause);
  await expect.poll(() => firefox.evaluate("raftglass.isPaused")).toBe(true);
  const before = await firefox.evaluate("raftglass.records");
  await firefox.press(PAGE_UP);
  await expect.poll(() => firefox.evaluate("raftglass.records")).toBeLessThan(Number(before));
  await firefox.click(timeText.goLive);
  await expect.poll(() => firefox.evaluate("raftglass.isPaused")).toBe(false);
  await expect.poll(() => firefox.evaluate("raftglass.records")).toBeGreaterThan(Number(before));

  await test.step("plays a lesson", async () => {
    await firefox.open(`http://127.0.0.1:${site.port}/tools/raft/#lesson=election`);
    await expect.poll(() => firefox.text()).toContain(lessonText.onward.asking);
    const before = Number(await firefox.evaluate("raftglass.records"));
    await firefox.evaluate("document.querySelector('input[type=radio]').click()");
    await firefox.click(lessonText.onward.chosen);
    await expect.poll(() => firefox.evaluate("raftglass.records")).toBeGreaterThan(before);
  });

  await test.step("opens a file", async () => {
    await firefox.open(`http://127.0.0.1:${site.port}/tools/raft/`);
    await firefox.chooseFile(CAPTURE);
    await expect.poll(() => firefox.text()).toMatch(/node-\d leads/);
    await expect.poll(() => firefox.evaluate("raftglass.records")).toBeGreaterThan(10);
  });

  await test.step("the classroom file plays and saves itself, without a network", async () => {
    await firefox.goOffline();
    await firefox.open(pathToFileURL(`${PAGE}/index.html`).href);
    expect(await firefox.text()).toContain("this page needs a web server");
    for (const error of firefox.errors.splice(0)) expect(error).toContain("CORS request not http");
    await firefox.open(pathToFileURL(`${PAGE}/../raftglass-classroom.html`).href);
    await expect.poll(() => firefox.text()).toContain("Crash S1");
    await firefox.press("c");
    await expect.poll(() => firefox.text()).toContain("Restart");
    await firefox.evaluate("location.hash = '#lesson=election'");
    await expect.poll(() => firefox.text()).toContain(lessonText.onward.asking);
    await firefox.click("Share…");
    await firefox.click(classroomShareText.file.button);
    await expect.poll(() => firefox.text()).toContain("Saved raftglass-classroom.html");
  });
});

test("in Firefox: slow motion is filmed", async ({ firefox, server, page }) => {
  await firefox.open(`${server.page}?election=pfsd&step=1`);
  await expect.poll(() => firefox.evaluate('!!document.querySelector(".step-dock")')).toBe(true);
  await firefox.evaluate(KEEP_RESULTS);
  await firefox.click("Share…");
  await firefox.click(shareText.video.title);
  const progress = 'document.querySelector(".share-progress progress")?.value ?? 0';
  await expect.poll(() => firefox.evaluate(progress), { timeout: 30_000 }).toBeGreaterThan(0.2);
  await firefox.click(shareText.video.stop);
  await expect.poll(() => firefox.evaluate('"savedFile" in window')).toBe(true);

  const file = Buffer.from(String(await firefox.evaluate("savedFile")), "base64");
  const film = await watchedFilm(page, file);
  expect(film.width).toBe(1_280);
  expect(film.length).toBeGreaterThan(1);
  expect(film.moves, "its steps differ").toBeGreaterThan(0);
});
