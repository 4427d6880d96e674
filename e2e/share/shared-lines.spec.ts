/** What is shared of logs: no secret, and no line at all if the viewer says so. */
import { inflateRawSync } from "node:zlib";
import type { Page } from "@playwright/test";
import { expectAccessible } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { saved, share } from "../support/saving.ts";
import { shareText } from "../../src/app/share/export.text.ts";
import { PRINTED_SECRETS } from "../../tests/support/core/printed-secrets.ts";
import { SEED } from "../../tests/support/core/seed.ts";
import { seededRandom } from "../../tests/support/core/seeded-random.ts";
import { startText } from "../../src/app/start/start.text.ts";

const PLANTED = seededRandom(SEED).oneOf(PRINTED_SECRETS).replaceAll("§", "x1MADEUPKEYzQzQzQzQ");
const JOURNAL = [
  ["info", "8e9e05c52164694d became leader at term 2"],
  ["fatal", "discovery failed", `https://root:MADEUPKEY@10.0.0.9:2379 is on fire: ${PLANTED} bad`],
].map(([level, msg, error], second) =>
  JSON.stringify({
    _HOSTNAME: "a",
    _CMDLINE: "etcd MADEUPKEY",
    MESSAGE: JSON.stringify({ level, ts: `2026-01-05T10:00:0${second}.123Z`, msg, error }),
  }),
);
const LOG = { name: "a.json", mimeType: "text/plain", buffer: Buffer.from(JOURNAL.join("\n")) };
const SOURCES = [
  ["a journal", LOG, "is on fire"],
  ["an older recording", "tests/fixtures/recordings/raw-evidence.ndjson", "raft.db: no space left"],
] as const;

/** A replay file holds the page's own scripts, which have samples of log lines. */
const PROGRAM = /<script [^>]*data-file="assets\/[^<]*<\/script>/g;

async function copied(page: Page, name: string): Promise<string> {
  const read = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await (await share(page)).getByRole("button", { name }).click();
  await expect.poll(read).not.toBe("");
  return read();
}

/** Decompressed. The CSV comes first. */
async function outputsOf(page: Page): Promise<readonly string[]> {
  const { csv, json, recording } = shareText.data;
  const outputs: Buffer[] = [];
  for (const format of [csv, json, recording]) {
    outputs.push((await saved(page, "data", format)).bytes);
  }

  const replay = String((await saved(page, "replay")).bytes);
  outputs.push(Buffer.from(replay.replaceAll(PROGRAM, "")));
  const [compressed = ""] = /[\w-]+$/.exec(await copied(page, shareText.link.copy)) ?? [];
  outputs.push(inflateRawSync(Buffer.from(compressed, "base64url")));

  return [...outputs.map(String), await copied(page, shareText.report.title)];
}

for (const [name, file, words] of SOURCES) {
  test(`the lines of ${name} are shown, shared without secrets, or left out`, async ({
    page,
    context,
    plain,
  }) => {
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    await plain.open();
    await page.getByLabel(startText.recording.input).setInputFiles(file);
    const panel = await share(page);
    await panel.getByRole("button", { name: shareText.timeRange.titles.all, exact: true }).click();
    await panel.getByText(shareText.lines.show).click();
    await expect(panel.getByRole("list")).toContainText(words);
    await expect(panel.getByRole("listitem").first()).toBeInViewport({ ratio: 0.9 });
    await expectAccessible(page, 100, "the shared lines");

    const outputs = await outputsOf(page);
    expect(outputs.findIndex((text) => /MADEUPKEY|_CMDLINE/.test(text))).toBe(-1);
    expect(outputs.slice(1).findIndex((text) => !text.includes(words))).toBe(-1);

    await panel.getByRole("checkbox").uncheck();
    const bare = await outputsOf(page);
    expect(bare.findIndex((text) => text.includes(words) || text.includes("MADEUPKEY"))).toBe(-1);
    expect(bare.findIndex((text) => !/crashed|disk is full/.test(text))).toBe(-1);
  });
}
