/** The picture of a failed test of somebody's own Raft, and the way to the operator's view. */
import type { Locator, Page } from "@playwright/test";
import { axeFinds, expectAccessible } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { ownRaftText as text } from "#classroom/app/own-raft/own-raft.text.ts";
import { deflateRawSync } from "node:zlib";

const members = ["S0", "S1", "S2"];
const FAILURE = "<img src=x> one(101) failed";

function call(number: number, from: string, to: string, kind: string, args: object, reply: object) {
  return [
    { from, to, kind, call: number, instance: 1, ...args },
    { from: to, to: from, kind: `${kind}Reply`, call: number, instance: 1, ...reply },
  ];
}

function elect(number: number, from: string, to: string) {
  const args = { term: 1, lastLogIndex: 0, lastLogTerm: 0 };
  return call(number, from, to, "RequestVote", args, { term: 1, voteGranted: true });
}

const entry = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [{ term: 1 }], leaderCommit: 0 };
const append = call(2, "S0", "S1", "AppendEntries", entry, { term: 1, success: true });
/** 100 ms apart. In the second test, S1 votes twice. */
const LINES = [
  [{ test: "TestSound", members }, ...elect(1, "S0", "S1"), ...append, { passed: "TestSound" }],
  [{ test: "TestTwice", members }, ...elect(1, "S0", "S1"), { step: "agree on 101" }, ...append],
  [{ network: [["S0"], ["S1", "S2"]] }, { stop: "S0" }, ...elect(1, "S2", "S1")],
  [{ failed: FAILURE }],
].flat();
const FILE = LINES.map((line, index) => JSON.stringify({ ...line, ts: 1.8e12 + 100 * index }));
const LINK = `#recording=${deflateRawSync(FILE.join("\n")).toString("base64url")}`;

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name });
const sentence = (page: Page) => page.getByRole("main").getByRole("status");

async function expectBeside(left: Locator, right: Locator): Promise<void> {
  const first = await left.boundingBox();
  const second = await right.boundingBox();
  expect(second?.x).toBeGreaterThanOrEqual(first === null ? Infinity : first.x + first.width);
}

test("a file of printed lines opens at the finding of the test that failed", async ({ plain }) => {
  const { page } = plain;
  await plain.visit(LINK);
  const findings = page.getByRole("region", { name: text.verdict });
  await expect(findings.getByRole("heading")).toHaveText("Two votes in one term");
  await expect(sentence(page)).toHaveText("S1 voted for S2 in term 1.");
  await expect(findings.getByRole("listitem").last()).toContainText("S1 → S2 RequestVote reply");
  await expect(findings).toContainText(FAILURE);
  await expect(findings).toContainText(`${text.notChecked} applied commands`);
  await expect(page.getByText("crashed by the test")).toBeVisible();
  await expect(page.getByRole("img", { name: /^S1, follower.*entry 1: term 1/ })).toBeVisible();
  expect(await axeFinds(page)).toEqual([]);

  await test.step("Play is beside the timeline, and Earlier beside the sentence", async () => {
    await expectBeside(button(page, "Play"), page.getByRole("slider"));
    await expectBeside(sentence(page), button(page, "Earlier"));
  });

  await test.step("steps can be clicked, and stepped through", async () => {
    await page.getByRole("slider").getByText("agree on 101").click();
    await expect(sentence(page)).toContainText("agree on 101");
    await page.keyboard.press("ArrowRight");
    await expect(sentence(page)).toContainText("S0");
    await page.keyboard.press("ArrowRight");
    await expect(sentence(page)).toHaveText("The test cut off S0.");
    await expect(page.getByText(text.cut)).toBeVisible();
  });

  await test.step("the operator's view has the same instant, and blames the test", async () => {
    await page.keyboard.press("ArrowRight");
    await button(page, text.operatorView).click();
    await expect(plain.summary).toContainText("The test has crashed S0.");
    await expect(page.getByRole("heading", { name: "Two votes in one term" })).toBeVisible();
    await expect(page.locator(".status-bad")).toHaveCount(0);
    await button(page, "Back to the test").click();
    await expect(sentence(page)).toHaveText("The test crashed S0.");
  });

  await test.step("another test can be chosen, on a phone too", async () => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.emulateMedia({ colorScheme: "dark" });
    await page.getByRole("combobox", { name: text.chooseTest }).selectOption("✓ TestSound");
    await expect(page.getByRole("heading", { name: text.noFinding })).toBeInViewport();
    await expectAccessible(page, 100, "the picture of a test");
  });
});

test("an address that names a view, and the key of the sequence, open that view", async ({
  plain,
}) => {
  const { page } = plain;
  await plain.visit(`?view=diagram${LINK}`);
  await expect(page.locator("#sequence")).toBeVisible();
  await button(page, "Back to the test").click();
  await expect(sentence(page)).toHaveText("S1 voted for S2 in term 1.");
  await page.keyboard.press("d");
  await expect(page.locator("#sequence")).toBeVisible();
});
