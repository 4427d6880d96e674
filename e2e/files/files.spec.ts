/** Files as people have them, opened in the page. */
import { fileURLToPath } from "node:url";
import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { CAPTURE } from "../support/command.ts";
import { httpServer, slowServer } from "../support/servers.ts";
import { changeSource, source } from "../support/find.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { ownRaftText } from "#classroom/app/own-raft/own-raft.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { openFileText } from "#workbench/app/files/open-file.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";

// Chromium itself tells of what a server answers or keeps from us.
test.use({ expected: /^(Access to fetch at |Failed to load resource: the server responded with)/ });

const pathOf = (name: string): string => fileURLToPath(new URL(`../../${name}`, import.meta.url));
const FILES = "tests/support/core/files";
const LOGS = "tests/fixtures/logs/etcd-3.5-json";

test("a file without times opens, and the page says how it spaces the messages", async ({
  page,
  plain,
}) => {
  await plain.open();
  await page.getByLabel(startText.recording.input).setInputFiles(pathOf(`${FILES}/array.json`));
  await expect(page.getByText("they are shown 100 ms apart")).toBeVisible();
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveText(["Málaga-2", "node-3", "Zürich-1"]);

  // One with times, in UTF-16.
  await changeSource(page);
  const file = pathOf(`${FILES}/powershell.ndjson`);
  await page.getByLabel(startText.recording.input).setInputFiles(file);
  await expect(source(page)).toContainText("powershell");
  await expect(plain.names).toHaveText(["Málaga-2", "node-3", "Zürich-1"]);
  await expect(page.getByText("they are shown 100 ms apart")).toBeHidden();
});

/** As from a file manager: Playwright itself drops only what a page can make. */
async function drop(page: Page, ...files: readonly string[]): Promise<void> {
  const client = await page.context().newCDPSession(page);
  const data = { items: [], files: [...files], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const) {
    await client.send("Input.dispatchDragEvent", { type, x: 200, y: 200, data });
  }
}

test("a folder that is dropped opens as the logs of a cluster", async ({ page, plain }) => {
  await plain.open();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();
  await expect(async () => {
    await drop(page, pathOf(LOGS));
    await expect(plain.health).toContainText("etcd-b", { timeout: 2_000 });
  }).toPass();
});

test("?recording= may stand several times", async ({ page, plain }) => {
  await plain.open();
  const own = page.url();
  await page.route(/^[^?]*\/logs\/etcd-.\.log$/, (route) =>
    route.fulfill({ path: pathOf(`${LOGS}/${new URL(route.request().url()).pathname.slice(6)}`) }),
  );
  const names = ["a", "b", "c"].map((member) => `recording=/logs/etcd-${member}.log`);
  await page.goto(`${own}?${names.join("&")}`);
  await expect(plain.health).toContainText("etcd-b");
  expect(new URL(page.url()).searchParams.getAll("recording")).toHaveLength(3);
});

test("?recording= that can't be had gives the reason", async ({ page, plain }) => {
  await plain.visit("?recording=recordings/none.ndjson");
  await expect(page.getByRole("alert")).toContainText("answers with 404");
  const other = await httpServer((_request, response) => response.end("[]"));
  await plain.visit(`?recording=http://127.0.0.1:${other.port}/closed.ndjson`);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await expect(page.getByRole("alert")).toContainText("does not let other pages read it");
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();
  await other.close();
});

test("?recording= that comes slowly is shown as it comes, and can be stopped", async ({
  page,
  plain,
}) => {
  const slow = await slowServer(await readFile(CAPTURE, "utf8"));
  await plain.open();
  const address = `${page.url()}?recording=${encodeURIComponent(slow.url)}`;

  const open = async (): Promise<void> => {
    await page.goto(address);
    const agreed = page.getByRole("button", { name: "Open", exact: true });
    if (slow.answers.length === 0) await agreed.click();
    await expect(page.getByRole("status").filter({ hasText: "Opening" })).toContainText(
      "Opening slow.ndjson",
    );
  };

  const stop = page.getByRole("button", { name: "Stop", exact: true });
  const progress = page.getByRole("progressbar", { name: openFileText.progress });
  await open();
  await expect(progress).toBeVisible();
  const gone = new Promise((done) => slow.answers[0]?.once("close", done));
  await stop.click();
  await gone;
  await expect(progress).toBeHidden();
  await expect(page.getByRole("alert")).toBeHidden();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();

  // The picture is there before the rest has come, and what has come is kept.
  await open();
  slow.half();
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveCount(5);
  const strip = page.getByRole("region", { name: timeText.label, exact: true });
  await expect(strip.getByText(/^[\d.]+ \w+ of [\d.]+ \w+$/)).toBeVisible();
  await stop.click();
  await expect(progress).toBeHidden();
  await expect(page.getByRole("alert")).toBeHidden();
  await expect(plain.names).toHaveCount(5);

  await open();
  slow.half();
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveCount(5);
  slow.rest();
  await expect(progress).toBeHidden();
  await expect(page.getByRole("alert")).toBeHidden();
  await slow.close();
});

test("what is chosen on the start page keeps the focus while it opens", async ({ plain, page }) => {
  await plain.open();
  const playground = page.getByRole("button", { name: startText.simulation.start });
  await playground.focus();
  let answer = (): void => undefined;
  const answered = new Promise<void>((resolve) => {
    answer = resolve;
  });

  await page.route("**/assets/*", async (route) => {
    await answered;
    await route.continue();
  });

  await page.keyboard.press("Enter");
  await expect(playground).toHaveAttribute("aria-busy", "true");

  // What is chosen meanwhile is not opened too.
  await page.getByRole("button", { name: startText.lesson.start }).dispatchEvent("click");
  // A browser takes the focus from what can't have it when it next paints.
  await page.evaluate(async () => {
    for (let more = 3; more > 0; more -= 1) await new Promise(requestAnimationFrame);
  });
  await expect(playground).toBeFocused();
  answer();
  await expect(playground).toHaveCount(0);
  await expect(page).not.toHaveURL(/lesson=/);
});

test("a sample that fails to load keeps the focus, and one that opens hands it on", async ({
  plain,
  page,
}) => {
  await plain.open();
  await page.route("**/assets/pfsd-partition*", (route) => route.fulfill({ status: 503 }));
  const failing = page.getByRole("button", { name: slowMotionText.partition.title });
  await failing.press("Enter");
  await expect(page.getByRole("alert")).toContainText(pageText.partMissing);
  await expect(failing).toBeFocused();

  await page.getByRole("button", { name: slowMotionText.sample.title }).press("Enter");
  await expect(source(page)).toContainText(slowMotionText.sample.source);
  await expect(page.locator(".step-dock > .button.primary")).toBeFocused();
});

const ask = (from: string): object => {
  return { from, to: "S2", kind: "request-vote", term: 2, lastLogIndex: 0, lastLogTerm: 0 };
};
const vote = (to: string): object => {
  return { from: "S2", to, kind: "request-vote-reply", term: 2, granted: true };
};
const PRINTED = [{ members: ["S1", "S2", "S3"] }, ask("S1"), ask("S3"), vote("S1"), vote("S3")];

test("two votes in one term are a card, with the messages that prove it", async ({
  page,
  plain,
}) => {
  await plain.open();
  const buffer = Buffer.from(PRINTED.map((line) => JSON.stringify(line)).join("\n"));
  const file = { name: "run.txt", mimeType: "text/plain", buffer };
  await page.getByLabel(startText.recording.input).setInputFiles(file);
  const title = "Two votes in one term";
  await expect(page.getByRole("heading", { name: title })).toBeVisible();
  await page.getByRole("button", { name: ownRaftText.operatorView }).click();
  const card = page.getByRole("listitem").filter({ hasText: title });
  await expect(card).toContainText("S2 voted for S1 and for S3 in term 2.");
  await card.getByRole("button", { name: title }).click();
  await expect(card).toContainText("S2 → S3: request-vote-reply, term 2, granted true");
  await expect(card.getByRole("link")).toHaveAttribute("href", /raft\.pdf$/);
});
