/** Real logs, written into files at their own pace, and watched with `--follow`. */
import { appendFileSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import type { Locator, Page, TestInfo } from "@playwright/test";
import { incidentsText } from "#workbench/app/incidents/incidents.text.ts";
import { logsText } from "#diagnosis/app/logs.text.ts";
import { liveLinkText } from "#workbench/app/share/export.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { factsAt, fetchWithToken } from "#tests/support/server/printed-link.ts";
import { Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { copied, sharePanel } from "../support/saving.ts";

const OUTAGES = fileURLToPath(new URL("../../tests/fixtures/logs/outages/", import.meta.url));
const TIME = /\d{4}([-/])\d\d[-/]\d\d([T ])\d\d:\d\d:\d\d/;

interface TimedLine {
  readonly file: string;
  readonly text: string;
  readonly at: number;
}

function linesOf(name: string): readonly TimedLine[] {
  const files = readdirSync(OUTAGES + name, { recursive: true, encoding: "utf8" });
  return files
    .filter((file) => file.includes(".log"))
    .flatMap((file) => {
      const bytes = readFileSync(`${OUTAGES}${name}/${file}`);
      const texts = (file.endsWith(".gz") ? gunzipSync(bytes) : bytes)
        .toString()
        .trimEnd()
        .split("\n");

      return texts.map((text) => {
        const time = TIME.exec(text);
        const fraction = /^\.\d+/.exec(text.slice((time?.index ?? 0) + 19))?.[0] ?? "0";
        return { file, text, at: parsed(time?.[0] ?? "") + 1_000 * Number(fraction) };
      });
    });
}

const parsed = (time: string): number =>
  Date.parse(`${time.replaceAll("/", "-").replace(" ", "T")}Z`);

/** Writes the lines of a real outage as if it happened now. */
class Replay {
  readonly files: readonly string[];
  readonly #info: TestInfo;
  readonly #shiftMs: number;
  #lines: readonly TimedLine[];

  /** What came before `present` is written at once. */
  constructor(name: string, present: string, info: TestInfo, day?: string) {
    this.#lines = linesOf(name);
    this.#info = info;
    this.#shiftMs = Math.floor(Date.now() / 1_000) * 1_000 - timeOf(present, day);
    this.files = [...new Set(this.#lines.map(({ file }) => this.#pathOf(file)))];
    for (const file of this.files) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, "");
    }
    this.#writeDue();
  }

  /** Goes on at the lines' own pace. */
  async until(time: string): Promise<void> {
    const isThere = (): boolean => this.#writeDue() >= timeOf(time);
    await expect.poll(isThere, { intervals: [20], timeout: 120_000 }).toBe(true);
  }

  #writeDue(): number {
    const now = Date.now() - this.#shiftMs;
    for (const { file, text } of this.#lines.filter(({ at }) => at <= now)) {
      appendFileSync(this.#pathOf(file), `${this.#moved(text)}\n`);
    }
    this.#lines = this.#lines.filter(({ at }) => at > now);
    return now;
  }

  #moved(text: string): string {
    return text.replace(TIME, (time, dash: string, gap: string) => {
      const moved = new Date(parsed(time) + this.#shiftMs).toISOString();
      return moved.slice(0, 19).replaceAll("-", dash).replace("T", gap);
    });
  }

  #pathOf(file: string): string {
    return this.#info.outputPath(file.replace(/\.gz$/, ""));
  }
}

const timeOf = (time: string, day = "2026-12-26"): number => Date.parse(`${day}T${time}Z`);
const cardsOf = (page: Page) =>
  page.getByRole("list", { name: incidentsText.list }).getByRole("listitem");

test("the card of a followed log leads to the line that says why", async ({
  page,
  context,
}, info) => {
  const replay = new Replay("pfsd-no-majority", "02:11:03", info);
  const command = await Command.start("--follow", ...replay.files, "--port=0", "--export-port=0");
  await page.goto(command.page);
  await expect(cardsOf(page).filter({ hasText: "No leader for 9.0 s" })).toHaveCount(1);
  const card = cardsOf(page).filter({ hasText: "birch was shut down" });
  await card.getByRole("button").first().click();
  const opening = context.waitForEvent("page");
  await card.getByRole("link").first().click();
  const around = (await opening).getByRole("region", { name: logsText.around });
  await expect(around.locator("[aria-current=true]")).toContainText("SIGTERM received");
  await command.stop();
});

test.describe("the live link of followed logs", () => {
  test.use({ permissions: ["clipboard-read", "clipboard-write"] });

  function follow(info: TestInfo, ...words: readonly string[]): Promise<Command> {
    const { files } = new Replay("pfsd-no-majority", "02:11:03", info);
    return Command.start("-f", ...files, "--host=0.0.0.0", "--port=0", "--export-port=0", ...words);
  }

  /** Opens a card that cites a line, and returns its links. */
  async function linksToLines(page: Page): Promise<Locator> {
    const card = cardsOf(page).filter({ hasText: "birch was shut down" });
    await card.getByRole("button").first().click();
    await expect(card).toContainText(/line \d+/);
    return card.getByRole("link");
  }

  test("shows the cluster, and opens no log", async ({ page, browser }, info) => {
    const command = await follow(info);
    await page.goto(command.page);
    const line = await (await linksToLines(page)).first().getAttribute("href");
    const log = new URL(line ?? "").searchParams.get("recording") ?? "";
    const link = await copied(page, liveLinkText.copy);
    await expect(page.getByText(liveLinkText.copied(false))).toBeVisible();
    expect((await fetchWithToken(log, command.page)).status).toBe(200);
    expect((await fetchWithToken(log, link)).status).toBe(401);

    // The student's browser has the token of an earlier start, which the new one must replace.
    const student = await browser.newPage();
    await student.goto(new URL(link).origin);
    await student.evaluate(() => localStorage.setItem("raftglass.tokens", '{"/":"outdated"}'));
    await student.goto(link);
    await expect(await linksToLines(student)).toHaveCount(0);
    await student.goto(new URL(link).origin);
    await expect(await linksToLines(student)).toHaveCount(0);

    // The student has the token only for the address of the live link.
    const [own, shared] = [new URL(command.page).host, new URL(link).host];
    await student.goto(
      (line ?? "")
        .replace(own, shared)
        .replace(encodeURIComponent(own), encodeURIComponent(shared)),
    );
    await expect(student.getByRole("alert")).toContainText(
      "a live link, which only lets you watch",
    );
    await student.close();
    await command.stop();
  });

  test("on loopback, the advice is to add --host to the same command", async ({ page }, info) => {
    const command = await follow(info, "--host=127.0.0.1");
    await page.goto(command.page);
    await copied(page, liveLinkText.copy);
    await sharePanel(page).getByRole("button", { name: liveLinkText.show }).click();
    const dialog = page.getByRole("dialog", { name: liveLinkText.title });
    await expect(dialog).toContainText("the same command, and add --host 0.0.0.0");
    await expect(dialog).not.toContainText("relay");
    await command.stop();
  });

  test("doesn't replace the owner's token, but gives way to it", async ({ page }, info) => {
    const command = await follow(info);
    const { viewerToken = "" } = await factsAt(command.page);
    const link = command.page.replace(command.token, viewerToken);
    await page.goto(link);
    await expect(await linksToLines(page)).toHaveCount(0);

    for (const address of [command.page, link, new URL(link).origin]) {
      await page.goto(address);
      await expect((await linksToLines(page)).first()).toBeVisible();
    }
    await command.stop();
  });

  test("says that the logs are open with --no-token", async ({ page }, info) => {
    const command = await follow(info, "--no-token");
    await page.goto(command.page);
    await expect((await linksToLines(page)).first()).toBeVisible();
    expect(await copied(page, liveLinkText.copy)).not.toContain("token");
    await expect(page.getByText(liveLinkText.copied(true))).toBeVisible();
    await sharePanel(page).getByRole("button", { name: liveLinkText.show }).click();
    await expect(page.getByRole("dialog", { name: liveLinkText.title })).toContainText("the logs");
    await command.stop();
  });
});

test("an outage of etcd is as long as it was", async ({ page, plain }, info) => {
  const replay = new Replay("live-outage-told-as-a-second", "02:22:58", info);
  const command = await Command.start("-f", info.outputPath(), "--port=0", "--export-port=0");
  await page.goto(command.page);
  await expect(plain.health).toContainText(/No leader for (5\d s|\d min)/);
  await replay.until("02:23:04");
  await expect(plain.health).toContainText("leads");
  const outage = cardsOf(page).filter({ hasText: /No (majority|leader) for 5[5-9]\.\d s(?! or)/ });
  await expect(outage).toHaveCount(1);
  await command.stop();
});

test("a quiet log is no warning, and after a while no proof", async ({
  page,
  plain,
  clock,
}, info) => {
  const replay = new Replay("pfsd-healthy-three", "02:10:03", info);
  const command = await Command.start("-f", ...replay.files, "--port=0", "--export-port=0");
  await page.goto(command.page);
  await expect(plain.health).toContainText("ash leads");
  await clock.pass(55_000);
  await expect(page.getByRole("banner")).toContainText(/Quiet \d.*ash leads.*3 of 3 voters up/);
  await clock.pass(600_000);
  await expect(plain.health).toContainText("Last known: ash led");
  await expect(plain.summary).toContainText("No new lines");
  await expect(page.getByText("No problems")).toHaveCount(0);

  // A paused picture grows older though no line comes.
  await page.getByRole("button", { name: "Pause" }).click();
  await expect(plain.badge).toHaveText("paused");
  await clock.pass(10_000);
  await expect(page.getByRole("banner")).toContainText(/\d\d\ss ago/);
  await command.stop();
});

test("the header cuts off neither its pill nor a warning", async ({ page, plain }, info) => {
  const replay = new Replay("pfsd-healthy-three", "02:10:03", info);
  const ssh = '#!/bin/sh\necho "ssh: connect to host: Connection timed out" >&2\nexit 255\n';
  writeFileSync(info.outputPath("ssh"), ssh, { mode: 0o755 });
  const hosts = [1, 2, 3].map((host) => `pfsd-${host}.storage.eu-west.invalid:/pfsd.log`);
  const { PATH } = process.env;
  process.env["PATH"] = `${info.outputPath()}:${PATH}`;
  const starting = Command.start("-f", ...replay.files, ...hosts, "--port=0", "--export-port=0");
  process.env["PATH"] = PATH;
  const command = await starting;
  await page.goto(command.page);
  await expect(plain.summary).toContainText("See the warning under Incidents.");
  await expect(page.locator(".source-warning")).toContainText(
    /pfsd-1.*pfsd-2.*pfsd-3.*: Connection timed out/,
  );

  for (const width of [390, 800, 1_280]) {
    await page.setViewportSize({ width, height: 664 });
    for (const part of [".summary p", ".pill"]) {
      await expect(page.locator(part)).toBeInViewport({ ratio: 1 });
    }
  }

  await command.stop();
});

test("followed logs answer for all streams, as the same files do", async ({
  page,
  plain,
}, info) => {
  const replay = new Replay("nats-two-replicas", "11:04:10", info, "2026-12-26");
  const command = await Command.start("-f", ...replay.files, "--port=0", "--export-port=0");

  const expectAnswer = async (): Promise<void> => {
    await expect(plain.health).toContainText(/\d of \d+ streams.* have no leader/);
    await expect(page.locator(".first-card.now:visible")).toContainText("metadata leader");
  };

  await page.goto(command.page);
  await expectAnswer();
  const said = await plain.summary.locator("p").innerText();
  await command.stop();
  await plain.open();
  await page.getByLabel(startText.recording.input).setInputFiles(replay.files);
  await expectAnswer();
  await expect(plain.summary).toContainText(said);
});
