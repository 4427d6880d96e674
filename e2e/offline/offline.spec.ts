/** The page without a network: which parts open, and how to remove the offline copy. */
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { BrowserContext, Page } from "@playwright/test";
import { CAPTURE, Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { isStored } from "../support/offline-copy.ts";
import { Raftglass } from "../support/raftglass.ts";
import { PAGE, SUB_FOLDER, staticServer } from "../support/servers.ts";
import { source } from "../support/find.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { speedUp, toOperatorView } from "../support/classroom.ts";

test.use({ serviceWorkers: "allow", hasTimeline: true });

interface Launch {
  readonly files: readonly { getFile(): Promise<File> }[];
}
declare const window: {
  /** What the other build says of itself. */
  build?: string;
  launch?: (launch: Launch) => void;
};

const cacheNames = (page: Page): Promise<readonly string[]> => page.evaluate(() => caches.keys());

async function leaveTheNetwork(context: BrowserContext, command: Command): Promise<void> {
  await command.stop();
  await context.setOffline(true);
}

test("with the network and the server gone it opens simulator, lesson and recording", async ({
  page: first,
  context,
  exporter,
}) => {
  const address = ["--exporter", `127.0.0.1:${exporter.port}`];
  const command = await Command.start("serve", "--port", "0", ...address);
  const watching = new Raftglass(first, command.page);
  await watching.open();
  await expect(watching.badge).toHaveText("live");
  await isStored(first);
  await leaveTheNetwork(context, command);

  // A new tab has no session to go on with.
  const page = await context.newPage();
  const raftglass = new Raftglass(page, command.bareAddress);
  await page.goto(command.bareAddress);
  await expect(page.getByRole("heading", { name: pageText.name })).toBeVisible();
  await expect(page.getByRole("alert")).toHaveCount(0);
  await raftglass.openRecording();
  await expect(raftglass.badge).toContainText("recording");
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveCount(5);
  await page.goto(`${command.bareAddress}#lesson=election/votes`);
  await page.reload();
  await expect(page.getByRole("region", { name: lessonText.label, exact: true })).toBeVisible();
  await expect(page.getByRole("img", { name: /S2: candidate, term 1/ })).toBeVisible();
  await page.goto(`${command.bareAddress}?x`);
  await page.getByRole("button", { name: /Open the playground/ }).click();
  await toOperatorView(page);
  await expect(raftglass.badge).toBeVisible();
  await speedUp(raftglass);
  await expect(raftglass.health).toContainText("leads");
});

test("files of another build are not kept; the kept ones open when a proxy fails", async ({
  page,
}) => {
  const more: Record<string, string> = {};
  let isUp = true;
  const site = await staticServer(more, () => isUp);
  await page.goto(`http://127.0.0.1:${site.port}${SUB_FOLDER}`);
  await isStored(page);
  const before = await cacheNames(page);
  expect(before).toHaveLength(1);
  const script = await readFile(join(PAGE, "sw.js"), "utf8");

  // Another version, whose index.html is not the one that is served.
  more["sw.js"] = script
    .replace(/VERSION="[^"]+"/, 'VERSION="another"')
    .replace(/"index.html":"[^"]+"/, '"index.html":"another"');

  const settled = await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    const update = await registration.update();
    const worker = update.installing;
    await new Promise<void>((resolve) => {
      if (worker === null) resolve();
      worker?.addEventListener("statechange", () => resolve());
    });
    return worker?.state;
  });

  expect(settled).toBe("redundant");
  isUp = false;
  await page.reload();
  await expect(page.getByRole("heading", { name: pageText.name })).toBeVisible();
  expect(await page.locator("meta[name^=raftglass]").count(), "no command is pretended").toBe(0);
  expect(await cacheNames(page)).toEqual(expect.arrayContaining([...before]));
  await page.getByRole("button", { name: slowMotionText.sample.title }).click();
  await expect(source(page)).toContainText(slowMotionText.sample.source);
  await site.close();
});

test("the offline copy has the recorded lecture", async ({ page, context }) => {
  test.slow();
  const command = await Command.start("serve", "--port", "0");
  await page.goto(`${command.page}?exporter=0`);
  await isStored(page);
  await leaveTheNetwork(context, command);

  await page.goto(`${command.page}?sample=lecture`);
  await expect(page.locator(".step-sentence")).toContainText("We recorded real ones");
});

const NEW_SCRIPT = "assets/build-another.js";

/** Another build: its page has a script more, which says which build it is. */
async function anotherBuild(): Promise<Record<string, string>> {
  const worker = await readFile(join(PAGE, "sw.js"), "utf8");
  const index = await readFile(join(PAGE, "index.html"), "utf8");
  const script = `<script type="module" src="./${NEW_SCRIPT}"></script></head>`;

  const files: Record<string, string> = {
    "index.html": index.replace("</head>", script),
    [NEW_SCRIPT]: 'window.build = "another";',
  };

  const [, found = "{}"] = /FILES=(\{[^}]*\})/.exec(worker) ?? [];
  const list = JSON.parse(found) as Record<string, string>;
  for (const [path, text] of Object.entries(files)) {
    list[path] = createHash("sha256").update(text).digest("base64");
  }

  files["sw.js"] = worker
    .replace(/VERSION="[^"]+"/, 'VERSION="another"')
    .replace(found, JSON.stringify(list));
  return files;
}

test("a new build is taken whole, once the old one has no page open", async ({ page, context }) => {
  const more: Record<string, string> = {};
  const site = await staticServer(more);
  const address = `http://127.0.0.1:${site.port}${SUB_FOLDER}`;
  await page.goto(address);
  await isStored(page);
  const [old = ""] = await cacheNames(page);
  Object.assign(more, await anotherBuild());
  await page.evaluate(async () => (await navigator.serviceWorker.ready).update());
  const waiting = (): Promise<boolean> =>
    page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null);
  await expect.poll(waiting).toBe(true);

  // The page that is open goes on with the files of its own build: both are kept, each by itself.
  expect(await cacheNames(page)).toHaveLength(2);
  const paths = (name: string): Promise<readonly string[]> =>
    page.evaluate(
      async (cache) => (await (await caches.open(cache)).keys()).map(({ url }) => url),
      name,
    );

  expect((await paths(old)).some((url) => url.endsWith(NEW_SCRIPT))).toBe(false);
  await page.getByRole("button", { name: slowMotionText.sample.title }).click();
  await expect(source(page)).toContainText(slowMotionText.sample.source);

  // With it the old build goes, and the next visit has the new one, without a network too.
  await page.goto("about:blank");
  await page.goto(address);
  await expect.poll(() => page.evaluate(() => window.build)).toBe("another");
  await expect.poll(() => cacheNames(page)).toEqual([old.replace(/[^ ]+$/, "another")]);
  await site.close();
  await context.setOffline(true);
  await page.reload();
  await expect.poll(() => page.evaluate(() => window.build)).toBe("another");
  await page.getByRole("button", { name: slowMotionText.sample.title }).click();
  await expect(source(page)).toContainText(slowMotionText.sample.source);
});

test("?offline=off has it all forgotten, until ?offline=on", async ({ page, site }) => {
  const address = `http://127.0.0.1:${site.port}${SUB_FOLDER}`;
  const workers = (): Promise<number> =>
    page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);
  await page.goto(address);
  await isStored(page);
  await page.goto(`${address}?offline=off`);
  await expect.poll(() => cacheNames(page)).toEqual([]);
  await expect.poll(workers).toBe(0);

  // Long after the page is there, by its own clock.
  await page.clock.install();
  await page.goto(address, { waitUntil: "networkidle" });
  await page.clock.runFor(20_000);
  expect(await workers()).toBe(0);
  await page.goto(`${address}?offline=on`);
  await isStored(page);
});

test("a file that a browser hands over is opened, and one that is gone is named", async ({
  page,
  plain,
}) => {
  await page.addInitScript(() => {
    const setConsumer = (take: (launch: Launch) => void): void => {
      window.launch = take;
    };
    Object.defineProperty(window, "launchQueue", { value: { setConsumer } });
  });

  await plain.open();
  const text = await readFile(CAPTURE, "utf8");
  await page.waitForFunction(() => window.launch !== undefined);
  await page.evaluate(() => {
    window.launch?.({ files: [{ getFile: () => Promise.reject(new Error("NotFoundError")) }] });
  });
  await expect(page.getByRole("alert")).toContainText("That file can't be read any more.");

  await page.evaluate((content) => {
    window.launch?.({
      files: [{ getFile: () => Promise.resolve(new File([content], "mine.ndjson")) }],
    });
  }, text);

  await expect(source(page)).toContainText("mine.ndjson");
  const manifest = JSON.parse(await readFile(join(PAGE, "manifest.webmanifest"), "utf8")) as {
    readonly icons: readonly { readonly src: string }[];
    readonly file_handlers: readonly { readonly accept: object }[];
  };

  expect(manifest.file_handlers[0]?.accept).toEqual({ "application/x-ndjson": [".ndjson"] });
  for (const { src } of manifest.icons) {
    expect((await readFile(join(PAGE, src))).length, src).toBeGreaterThan(100);
  }
});
