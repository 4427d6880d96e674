/** A follower that catches up: its sentence, its replay, its link and its stop. */
import type { Page } from "@playwright/test";
import { shareText } from "#workbench/app/share/export.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { share } from "../support/saving.ts";
import { node, state } from "../support/wire.ts";

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

const TOLD = "node-3 is back, and lacked entry 5. It got it from node-1.";
const STEPS = [
  ["node-3 is back, and lacks entry 5.", []],
  ["node-1 checks for entry 5 of term 1.", [5, 5]],
  ["node-3 refuses. Its log ends at 4.", [5, 5]],
  ["node-1 steps back: it sends entry 5, to follow entry 4.", [4, 4]],
  ["Entry 4 matches, so node-3 stores entry 5.", [4, 4]],
] as const;

function member(n: number, role: string, end: number) {
  const raft = { term: 1, lastLogIndex: end, lastLogTerm: 1, commitIndex: end };
  return { ...node(n, role), raft };
}

const report = (...facts: Parameters<typeof member>): string =>
  JSON.stringify({ type: "nodechange", data: { action: "update", node: member(...facts) } });

function call(to: number, prevLogIndex: number, entryCount: number, success: boolean): string[] {
  const details = entryCount > 0 ? "append-entries" : "heartbeat";
  const [source, target] = [node(1).uuid, node(to).uuid];
  const payload = { term: 1, prevLogIndex, prevLogTerm: 1, entryCount, leaderCommit: 5 };
  const answer = { term: 1, success, ...(success && { matchIndex: prevLogIndex + entryCount }) };
  const reply = { source: target, target: source, details: `${details}-reply`, payload: answer };

  return [{ source, target, details, payload }, reply].flatMap((data) => [
    later(1),
    JSON.stringify({ type: "event", data }),
  ]);
}

const beats = (...followers: number[]): string[] =>
  Array.from({ length: 5 }, () => [
    later(1_000),
    ...followers.flatMap((each) => call(each, 5, 0, true)),
  ]).flat();

const RETURN = [
  ...beats(2),
  report(3, "follower", 4),
  ...call(3, 5, 0, false),
  ...call(3, 4, 1, true),
  report(3, "follower", 5),
  ...beats(2, 3),
];

async function expectStep(page: Page, step: number): Promise<void> {
  const [sentence, indexes] = STEPS[step]!;
  await expect(page.locator(".step-sentence")).toHaveText(sentence);
  const framed = page.locator(".log-row > .compared");
  await expect(framed).toHaveCount(indexes.length);
  for (const [n, index] of indexes.entries()) {
    await expect(framed.nth(n)).toHaveAccessibleName(new RegExp(`^entry ${index}\\b`, "i"));
  }
}

test.beforeEach(({ exporter }) => {
  exporter.greeting = [
    state(member(1, "current|leader", 5), member(2, "follower", 5), member(3, "inactive", 4)),
  ];
});

test("a catch-up is told and replayed, and its step is shared", async ({
  page,
  raftglass,
  exporter,
  another,
}) => {
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("node-1 leads");
  exporter.send(...RETURN);
  await expect(raftglass.summary.getByRole("paragraph")).toHaveText(TOLD);

  await raftglass.summary.getByRole("button", { name: slowMotionText.watch }).click();
  await page.keyboard.press("End");
  await page.keyboard.press("ArrowLeft");
  await expectStep(page, 3);
  await expect(page).toHaveURL(/[?&]return=\d+&step=\d+-\w+/);

  await page.evaluate(() => navigator.clipboard.writeText(""));
  await (await share(page)).getByRole("button", { name: shareText.link.copy }).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain("#recording=");
  await another.page.goto(await copied());
  await expectStep(another.page, 3);
});

test("the clicker stops at a catch-up", async ({ page, raftglass, exporter }) => {
  await raftglass.visit(`?projector=wait&exporter=${encodeURIComponent(exporter.address)}`);
  const sentence = raftglass.summary.getByRole("paragraph");
  await expect(sentence).toContainText("node-3 is down");

  exporter.send(...RETURN);
  await expectStep(page, 0);
  await page.keyboard.press("PageDown");
  await expectStep(page, 1);
  await page.keyboard.press("End");
  await expectStep(page, 4);
  await page.keyboard.press("PageDown");
  await expect(sentence).toHaveText(TOLD);
});

test("a link to a return that this page never received says so", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.visit(`?return=1700000000000&exporter=${encodeURIComponent(exporter.address)}`);
  await expect(page.getByText(slowMotionText.returnGone).first()).toBeVisible();
  await expect(page).not.toHaveURL(/return=/);
});
