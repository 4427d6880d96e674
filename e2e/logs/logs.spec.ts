/** Logs of a cluster's members, opened in the page. */
import { summary } from "../support/find.ts";
import { cp, readFile, symlink } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import type { Page, Locator } from "@playwright/test";
import { Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { share } from "../support/saving.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { sequenceText } from "#workbench/app/sequence/sequence.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { incidentsText } from "#workbench/app/incidents/incidents.text.ts";
import { groupsText } from "#diagnosis/app/groups/groups.text.ts";
import { timelineText } from "#workbench/app/timeline/time.text.ts";
import { logsText } from "#diagnosis/app/logs.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { toldStep } from "#tests/support/core/wins.ts";

const LOGS = fileURLToPath(new URL("../../tests/fixtures/logs/", import.meta.url));

test("an arrow of the sequence and a step of an incident open their log lines", async ({
  page,
  plain,
}) => {
  await plain.open();
  const input = page.getByLabel(startText.recording.input);
  await input.setInputFiles(["a", "b", "c"].map((name) => `${LOGS}etcd-3.5-json/etcd-${name}.log`));
  const cards = page.getByRole("list", { name: incidentsText.list }).getByRole("listitem");
  await cards.first().getByRole("button").first().click();
  const steps = page.getByRole("list", { name: incidentsText.steps }).getByRole("listitem");
  const elected = steps.filter({ hasText: toldStep("etcd-b", { shownBy: "change" }) });
  await elected.getByRole("button", { name: "+", exact: false }).click();
  const line = page.getByRole("region", { name: logsText.around }).locator("[aria-current=true]");
  await expect(line).toContainText("became leader at term 3");

  await page.keyboard.press("d");
  const canvas = page.getByRole("application", { name: sequenceText.canvas });
  await canvas.press("ArrowRight");
  const selected = page.getByRole("region", { name: sequenceText.selected });
  await expect(selected).toContainText("request-vote");
  await selected.getByRole("button", { name: pageText.showLogLine }).click();
  await expect(line).toContainText(/MsgVote/);
});

test("a log that ends at the very first instant is told with that time", async ({
  page,
  plain,
}) => {
  await plain.open();
  const file = (name: string, time: string) => ({
    name: `${name}.log`,
    mimeType: "text/plain",
    buffer: Buffer.from(
      `2026-01-05 ${time}.000000 I | raft: ${name}100000000a1 became follower at term 2\n`,
    ),
  });

  const files = [file("a", "10:00:00"), file("b", "10:01:00")];
  await page.getByLabel(startText.recording.input).setInputFiles(files);
  await expect(page.getByText(/^The log of a\w* ends at \d\d:\d\d:00;/)).toBeVisible();
});

test("a link to logs keeps the reasons, and the names of the lines", async ({
  page,
  context,
  plain,
  another,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await plain.open();
  const input = page.getByLabel(startText.recording.input);
  await input.setInputFiles(["a", "b", "c"].map((name) => `${LOGS}etcd-3.5-json/etcd-${name}.log`));
  await expect(plain.health).toContainText("etcd-b");
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveText(["etcd-b", "etcd-a", "etcd-c"]);
  await (await share(page)).getByRole("button", { name: shareText.link.copy }).click();
  await expect(page.getByRole("status").filter({ hasText: shareText.link.copied })).toBeVisible();
  await another.page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expectReason(another.page);
  await expect(another.page.getByText(logsText.place("etcd-a.log", 12))).toBeVisible();
});

/** That of the newest election, in its open card. */
async function expectReason(page: Page): Promise<Locator> {
  const card = page
    .getByRole("list", { name: incidentsText.list })
    .getByRole("listitem")
    .filter({ hasText: /etcd-a probably stopped \(.+\)\./ });
  await card.getByRole("button").first().click();
  await expect(card.getByText(logsText.evidence.hints(2))).toBeVisible();
  return card;
}

test("a log without Raft is refused by name", async ({ page, plain }) => {
  await plain.open();
  const line = "2026-01-05 10:00:00 all is well\n";
  const file = { name: "notes.log", mimeType: "text/plain", buffer: Buffer.from(line) };
  await page.getByLabel(startText.recording.input).setInputFiles(file);
  await expect(page.getByText("notes.log gives no answer. Raftglass recognises no")).toBeVisible();

  await test.step("of several Raft groups one is chosen", async () => {
    const files = ["n-a.log", "n-b.log", "n-c-debug-colours.log"].map(
      (name) => `${LOGS}nats/${name}`,
    );
    await page.getByLabel(startText.recording.input).setInputFiles(files);
    const groups = page.getByRole("list", { name: logsText.groups.list });
    await page.getByText(logsText.groups.all).first().click();
    const listed = [logsText.groups.all, /^_meta_2/, /^\$G > ORDERS1/, /AUDIT0/];
    await expect(groups.getByRole("listitem")).toHaveText(listed);
    await groups.getByRole("button", { name: "ORDERS" }).click();
    const cards = page.getByRole("list", { name: incidentsText.list }).getByRole("listitem");
    await expect(cards).toHaveText([/n-a restarted/, /n-b elected/]);
    await plain.tab(pageText.panels.titles.logs);
    await page.getByText(logsText.members.title).click();
    await expect(page.getByText("the reference")).toBeVisible();
  });
});

test("many Raft groups are shown all at once, and one on request", async ({ page, plain }) => {
  await plain.open();
  const files = ["n1", "n2", "n3"].map((name) => `${LOGS}outages/nats-two-replicas/${name}.log.gz`);
  await page.getByLabel(startText.recording.input).setInputFiles(files);
  const all = page.getByRole("region", { name: "Who leads the 24 streams and consumers" });
  const counts = (row: string) => all.getByRole("row", { name: row }).getByRole("cell");
  await expect(plain.health).toContainText("17 of 24 streams and consumers have no leader");
  await expect(counts("n2 probably down")).toHaveText(["6", "0"]);
  await expect(counts(groupsText.none)).toHaveText(["0", "17"]);

  await test.step("they follow the playhead", async () => {
    const timeline = page.getByRole("slider", { name: timelineText.label });
    const { width = 0 } = (await timeline.boundingBox()) ?? {};
    // About 11:03:50: one server is down.
    await timeline.click({ position: { x: 80 + 0.4 * (width - 80), y: 33 } });
    await expect(plain.health).toContainText("6 of 24 streams and consumers have no leader");
    // The leader of a seventh has failed too, and no server has said yet what became of it.
    await expect(timeline).toHaveAttribute("aria-valuetext", /7 without a known leader/);
    await expect(counts("n3 probably down")).toHaveText(["7", "0"]);
    await expect(counts("n1 metadata follower")).toHaveText(["12", "12, 2 of them taken over"]);
  });

  await all.getByRole("button", { name: "$G > AUDIT3" }).click();
  await expect(all).toBeHidden();
  await expect(page.locator("#graph")).toBeVisible();
  await page.getByText(logsText.groups.title, { exact: false }).first().click();
  await page.getByRole("button", { name: logsText.groups.all }).click();
  await expect(all).toBeVisible();
});

test("in a live view of logs, a click shows the line that says why", async ({ page, context }) => {
  const lines: string[] = [];
  for (const name of ["a", "b", "c"]) {
    const log = await readFile(`${LOGS}etcd-3.5-json/etcd-${name}.log`, "utf8");
    const own = log.split("\n").filter((line) => line.startsWith("{"));
    lines.push(...own.map((line) => `[pod/etcd-${name}/etcd] ${line}`));
  }

  const timeOf = (line: string): string => /"ts":"([^"]+)/.exec(line)?.[1] ?? "";
  const text = lines.toSorted((a, b) => timeOf(a).localeCompare(timeOf(b))).join("\n");
  const command = await Command.reading(`${text}\n`, "-", "--port", "0", "--export-port", "0");
  await page.goto(command.page);
  const card = await expectReason(page);
  const link = card.getByRole("link", { name: "stdin, line", exact: false }).first();
  const number = Number(/line (\d+)/.exec((await link.textContent()) ?? "")?.[1]);
  const opening = context.waitForEvent("page");
  await link.click();
  const log = await opening;
  const line = log.getByRole("region", { name: logsText.around }).locator("[aria-current=true]");

  // The log as it came, with the lines of all members.
  const expected = text.split("\n")[number - 1] ?? "";
  await expect(line).toContainText(expected.slice(0, 150));
  await log.reload();
  await expect(line).toContainText(expected.slice(0, 150));
  await command.stop();
});

test("an election without a known cause shows the warnings, and the report has their places", async ({
  page,
  context,
  plain,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await plain.open();
  const line = (second: number, level: string, msg: string): string =>
    `${JSON.stringify({ level, ts: `2026-01-05T10:00:${second}.000Z`, msg })}\n`;

  const log = [
    line(10, "info", `a1000000000000a1 became leader at term 2`),
    line(20, "warn", "accept4: too many open files"),
    line(21, "info", "a1000000000000a1 became follower at term 3"),
    line(22, "info", `a1000000000000a1 became leader at term 4`),
  ];

  const file = { name: "a.log", mimeType: "text/plain", buffer: Buffer.from(log.join("")) };
  await page.getByLabel(startText.recording.input).setInputFiles(file);
  const cards = page.getByRole("list", { name: incidentsText.list }).getByRole("listitem");
  await cards.first().getByRole("button").first().click();
  await page.getByRole("button", { name: "too many open files", exact: false }).click();
  const shown = page.getByRole("region", { name: logsText.around }).locator("[aria-current=true]");
  await expect(shown).toContainText("accept4");

  await (
    await share(page)
  )
    .getByRole("button", { name: new RegExp(shareText.report.title) })
    .click();

  await expect(page.getByRole("status").filter({ hasText: shareText.report.copied })).toBeVisible();
  const report = await page.evaluate(() => navigator.clipboard.readText());
  expect(report).toMatch(
    /^### a leads.*a\.log:2, once.*\(warning, text left out\).*from 1 log\.\n$/s,
  );
  expect(report).not.toContain("too many open files");
});

test.describe(() => {
  // The broken link.
  test.use({ expected: /status of 404/ });

  test("xz and zstd are decompressed on demand, and skipped files are named", async ({ page }) => {
    const folder = test.info().outputPath("logs");
    await cp(`${LOGS}etcd-3.5-json`, folder, { recursive: true });
    await cp(`${LOGS}../../support/core/files/support.tar.xz`, `${folder}/support.tar.xz`);
    await symlink("nowhere", `${folder}/gone.log`);
    const ports = ["--port", "0", "--export-port", "0"];
    const command = await Command.start(folder, ...ports);
    await page.goto(command.page);

    // A decompressor that did not load would be a third file that could not be read.
    const skipped =
      /gone\.log was skipped[^]*old\.log\.bz2 was skipped[^.]*\.[^.]*\.[^.]*\. 2 archived/;
    await expect(page.getByText(skipped).first()).toBeVisible();
    await expect(page.getByText(/can't be loaded/)).toHaveCount(0);

    // The page may still be loading its other parts from this command.
    await page.close();
    await command.stop();
  });
});

test.describe("a pasted log", () => {
  test.use({ timezoneId: "Asia/Tokyo" });
  const open = (page: Page, ...lines: string[]) =>
    page.getByLabel(startText.recording.input).setInputFiles({
      name: "a.log",
      mimeType: "text/plain",
      buffer: Buffer.from(lines.join("\n")),
    });

  test("without a zone keeps its times", async ({ page, plain }) => {
    await plain.open();
    await open(page, "2026/01/05 10:00:07 [WARN] raft: no known peers, aborting election");
    await expect(page.locator(".first-card:visible header time")).toHaveText(
      "since 10:00:07 or earlier",
    );
    await expect(page.locator(".clock-zone")).toHaveText("log time");
  });

  test("with a zone says which of its times are not the viewer's", async ({ page, plain }) => {
    await plain.open();
    await open(page, "2026-01-05T10:00:07.000Z [WARN]  raft: no known peers, aborting election");
    const card = page.locator(".first-card:visible");
    await expect(card.locator("header time")).toHaveText("since 19:00:07 or earlier");
    await expect(card).toContainText("since 10:00:07 UTC or earlier");
  });

  test("without a known problem gets the terminal's answer", async ({ page, plain }) => {
    await plain.open();
    await open(
      page,
      "2026/01/05 10:00:06 [WARN] serf: <b>something odd</b>",
      '2026/01/05 10:00:07 [WARN] raft: Heartbeat timeout from "" reached, starting election',
    );

    await expect(page.getByRole("banner")).toContainText("Leader not known");
    const card = page.locator(".first-card:visible");
    await expect(card).toContainText(
      /had no leader at 10:00:07.*add their logs.*Members.*Check next/,
    );
    await expect(card).toContainText("<b>something odd</b>");
    await card.getByRole("button", { name: "a.log:1" }).click();
    await expect(page.getByRole("tab", { name: "Log lines", selected: true })).toBeVisible();
    await expect(page.getByRole("tabpanel")).toContainText("something odd");
  });

  test("of one candidate speaks only for that member", async ({ page, plain }) => {
    await plain.open();
    const stands = (term: number) =>
      `2026-01-05 10:00:0${term}.000000 I | raft: a100000000a1 became candidate at term ${term}`;
    await open(page, ...[2, 4, 6].map(stands));
    await expect(summary(page)).toContainText("has no leader");
    await expect(page.locator(".first-card:visible")).toContainText("may have one; add their logs");
  });

  test("of an unknown system is refused with its errors", async ({ page, plain }) => {
    await plain.open();
    await open(page, "2026/01/05 10:00:06 [ERROR] store: too many open files");
    await expect(page.getByText(/gives no answer.*“store: too many open files”/)).toBeVisible();
    await expect(page.getByText(/Read a\.log from line 1\./)).toBeVisible();
  });

  test("without any time shows that its member is down", async ({ page, plain }) => {
    await plain.open();
    await open(page, "==> Starting Nomad agent...", "panic: log not found");
    await expect(summary(page)).toContainText("data is unusable");
    await expect(page.locator("body")).not.toContainText(/NaN|follower|last sign of life/);
  });
});

test("of warnings alone the page claims as little as the terminal", async ({ page, plain }) => {
  await plain.open();
  const file = `${LOGS}outages/etcd-warnings-of-restarts/warnings.log`;
  await page.getByLabel(startText.recording.input).setInputFiles(file);
  await expect(summary(page)).toContainText(/Leader not known\. If only warnings/);
  const card = page.locator(".first-card:visible");
  await expect(card).toContainText("last seen running");
  await expect(card).not.toContainText(/no majority|no leader/i);
});

test("later lines are offered until the log's end", async ({ page, plain }) => {
  const lines = [
    `I | raft: a100000000a1 became leader at term 2`,
    ...Array<string>(60).fill("I | x"),
  ];
  const buffer = Buffer.from(lines.map((line) => `2026-01-05 10:00:00.000000 ${line}\n`).join(""));
  await plain.open();
  const input = page.getByLabel(startText.recording.input);
  await input.setInputFiles({ name: "a.log", mimeType: "text/plain", buffer });
  await plain.tab(pageText.panels.titles.logs);
  await page.getByRole("list", { name: logsText.list }).getByRole("button").first().click();

  const later = page.getByRole("button", { name: logsText.later });
  await later.click();
  await expect(
    page.getByRole("region", { name: logsText.around }).getByRole("listitem"),
  ).toHaveCount(61);
  await expect(later).toHaveCount(0);
});
