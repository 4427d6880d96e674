/** A write on an exporter that uses only the specification: its sentence, replay, link and stop. */
import type { Page } from "@playwright/test";
import { shareText } from "#workbench/app/share/export.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { replayed, saved, share } from "../support/saving.ts";
import { event, node, state } from "../support/wire.ts";

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

const FOLLOWERS = [2, 3, 4, 5];
const TOLD =
  "node-3 passed a write to node-1, the leader. It sent entries to four followers, and they answered.";
const STEPS = [
  "node-3 passes a write to node-1, the leader.",
  "node-1 sends entries to four followers.",
  "Four followers answer. With node-1, that is a majority.",
  "Raft commits if they accepted the write. This source doesn't say.",
] as const;

const say = (from: number, to: number, details: string): string =>
  event(node(from).uuid, node(to).uuid, details);

const round = (kind: string): readonly string[] => [
  ...FOLLOWERS.map((follower) => say(1, follower, kind)),
  later(1),
  ...FOLLOWERS.map((follower) => say(follower, 1, `${kind}-reply`)),
];

const beats = (seconds: number): readonly string[] =>
  Array.from({ length: seconds }, () => [later(1_000), ...round("heartbeat")]).flat();

const request = (from: number): readonly string[] => [later(1), say(from, 1, "write-request")];
const WRITE = [...request(3), later(1), ...round("append-entries")];

const stepOf = (page: Page) => page.locator(".step-sentence");

test.beforeEach(({ exporter }) => {
  exporter.greeting = [state(node(1, "current|leader"), ...FOLLOWERS.map((each) => node(each)))];
});

test("a write is told and replayed, and its step is shared", async ({
  page,
  context,
  raftglass,
  exporter,
  another,
}) => {
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  const sentence = raftglass.summary.getByRole("paragraph");
  const watch = raftglass.summary.getByRole("button", { name: slowMotionText.watch });

  exporter.send(...beats(4), ...request(2), ...beats(4));
  await expect(sentence).toHaveText("node-2 passed a write to node-1, the leader.");
  await expect(watch).toHaveCount(0);

  exporter.send(...WRITE, ...beats(4));
  await expect(sentence).toHaveText(TOLD);
  await watch.click();
  await page.keyboard.press("End");
  for (const step of STEPS.toReversed()) {
    await expect(stepOf(page)).toHaveText(step);
    await page.keyboard.press("ArrowLeft");
  }

  await page.keyboard.press("ArrowRight");
  await expect(page).toHaveURL(/[?&]request=\d+&step=\d+-\w+/);
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await (await share(page)).getByRole("button", { name: shareText.link.copy }).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain("#recording=");
  const link = await copied();
  const { download } = await saved(page, "replay");

  await another.page.goto(link);
  for (const opened of [another, await replayed(context, download)]) {
    await expect(stepOf(opened.page)).toHaveText(STEPS[1]);
    await opened.page.keyboard.press("End");
    await expect(stepOf(opened.page)).toHaveText(STEPS[3]);
  }
});

test("a write's row opens its replay, also after a reload", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  exporter.send(...beats(4), ...WRITE, ...beats(4));
  await expect(raftglass.summary.getByRole("paragraph")).toHaveText(TOLD);

  await page.reload();
  await page.getByRole("tab", { name: "Messages" }).click();
  await page.getByRole("combobox", { name: "Kind" }).selectOption({ label: "write-request" });
  await page.locator(".feed-row").filter({ hasText: "write-request" }).click();
  await page.getByRole("dialog").getByRole("button", { name: slowMotionText.watch }).click();
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.keyboard.press("End");
  await expect(stepOf(page)).toHaveText(STEPS[3]);
});

test("the clicker stops at a write, but not at requests that overlap", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.visit(`?projector=wait&exporter=${encodeURIComponent(exporter.address)}`);
  const sentence = raftglass.summary.getByRole("paragraph");
  await expect(sentence).toContainText("node-1 leads.");

  exporter.send(...beats(4), ...request(2), ...WRITE, ...beats(4));
  await expect(sentence).toHaveText("2 write requests were sent.");

  exporter.send(...WRITE, ...beats(4));
  for (const step of STEPS) {
    await expect(stepOf(page)).toHaveText(step);
    await page.keyboard.press("PageDown");
  }
  await expect(sentence).toHaveText(TOLD);
  await expect(page).not.toHaveURL(/request=/);
});

test("a link to a write that this page never received says so", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.visit(`?request=1700000000000&exporter=${encodeURIComponent(exporter.address)}`);
  await expect(page.getByText(slowMotionText.requestGone).first()).toBeVisible();
  await expect(page).not.toHaveURL(/request=/);
});
