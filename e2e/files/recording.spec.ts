/** A live stream, recorded in the page: to memory and to a disk, and as the program does. */
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Download, Page } from "@playwright/test";
import { changeSource } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { FIVE, UUIDS, event, nodechange, state, takeover } from "../support/wire.ts";
import { countSaved } from "../support/saved-sessions.ts";
import { closeShare, share } from "../support/saving.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { captureText } from "#workbench/app/capture/capture.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { later } from "../support/page-clock.ts";

test.use({ hasTimeline: true });

const CLI = fileURLToPath(new URL("../../dist/server/cli.js", import.meta.url));
const run = promisify(execFile);
/** The button while it records. */
const STOP = /^Stop · 0:\d\d$/;

interface Lines {
  readonly header: Readonly<Record<string, unknown>>;
  readonly lines: readonly (readonly [number, string, string])[];
}

function linesOf(text: string): Lines {
  const [header = "", ...lines] = text.trimEnd().split("\n");
  return {
    header: JSON.parse(header) as Lines["header"],
    lines: lines.map((line) => JSON.parse(line) as [number, string, string]),
  };
}

const framesOf = ({ lines }: Lines): readonly string[] =>
  lines.filter(([, kind]) => kind === "f").map(([, , text]) => text);

/** Where the browser has no way to a file, it is downloaded. */
async function withoutPicker(page: Page): Promise<void> {
  await page.addInitScript(() => Reflect.deleteProperty(window, "showSaveFilePicker"));
}

async function stopped(page: Page): Promise<Download> {
  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name: STOP }).click();
  return saved;
}

test("what was recorded opens again and shows the same", async ({
  page,
  raftglass,
  exporter,
}, info) => {
  await withoutPicker(page);
  await raftglass.show(exporter.address);
  await page.getByRole("button", { name: captureText.record, exact: true }).click();
  await expect(page.getByRole("button", { name: STOP })).toBeVisible();
  exporter.send(...UUIDS.slice(1).map((uuid) => event(UUIDS[0] ?? "", uuid, "heartbeat")));
  exporter.send(nodechange("update", { uuid: UUIDS[0] ?? "", state: "current|follower" }));
  exporter.send(nodechange("update", { uuid: UUIDS[1] ?? "", state: "leader" }));
  await expect(raftglass.health).toContainText("node-2 leads");
  const download = await stopped(page);
  expect(download.suggestedFilename()).toMatch(/^raftglass-127\.0\.0\.1-\d+-[\d-]+\.ndjson$/);
  const path = info.outputPath("mine.ndjson");
  await download.saveAs(path);
  await expect(page.getByText("Saved 6 frames")).toBeVisible();

  const { header, lines } = linesOf(await readFile(path, "utf8"));
  expect(header).toMatchObject({
    format: "raftglass-recording",
    source: `ws://${exporter.address}/`,
  });

  expect(lines.map(([, kind]) => kind)).toEqual(["k", ...Array.from({ length: 6 }, () => "f")]);
  const names = await raftglass.names.allTextContents();

  await changeSource(page);
  await page.getByLabel("Recording").setInputFiles(path);
  await expect(raftglass.badge).toContainText("recording");
  await expect(raftglass.names).toHaveText(names);
  await expect(raftglass.health).toContainText("node-2 leads");

  // And in the program.
  const checked = await run(process.execPath, [CLI, "check", path]);
  expect(checked.stdout).toContain("7 frames");
});

test("the program and the page record the same frames of a stream", async ({
  page,
  raftglass,
  exporter,
}, info) => {
  await withoutPicker(page);
  const path = info.outputPath("program.ndjson");

  // It ends when the exporter says goodbye; the limit is for a test that fails before that.
  const words = ["record", exporter.address, "-o", path, "--for", "120"];
  const program = run(process.execPath, [CLI, ...words]);
  await expect.poll(() => exporter.viewers).toBe(1);
  await raftglass.show(exporter.address);
  await page.getByRole("button", { name: captureText.record, exact: true }).click();
  await expect(page.getByRole("button", { name: STOP })).toBeVisible();

  const texts = [
    ...Array.from({ length: 300 }, (_, n) => event(UUIDS[n % 5] ?? "", UUIDS[0] ?? "", `k${n}`)),
    state(...FIVE),
    '{"type":"nonsense"}',
    "no JSON at all \u2028 \ud83d\ude80",
  ];

  exporter.send(...texts, Buffer.from([1, 2, 3]));
  await raftglass.tab(pageText.panels.titles.protocol);
  await expect(raftglass.fact("not-text")).toHaveText("1");
  const download = await stopped(page);
  const mine = info.outputPath("page.ndjson");
  await download.saveAs(mine);
  exporter.dismiss(1000, "done");
  await program;
  const [ofPage, ofProgram] = [mine, path].map(async (file) =>
    linesOf(await readFile(file, "utf8")),
  );
  const pageLines = await ofPage;
  const programLines = await ofProgram;
  if (pageLines === undefined || programLines === undefined) throw new Error("a file is missing");

  // The program was there from the greeting on, and stays until its end.
  expect(framesOf(pageLines)).toEqual(texts);
  expect(framesOf(programLines)).toEqual([state(...FIVE), ...texts]);

  for (const { lines } of [pageLines, programLines]) {
    expect(lines.filter(([, kind]) => kind === "b").map(([, , text]) => text)).toEqual(["AQID"]);
  }
});

declare const window: { showSaveFilePicker(): Promise<FileSystemFileHandle> };

test("to a file of the viewer's it is written as it comes, and a crash loses little", async ({
  page,
  raftglass,
  exporter,
}) => {
  // The browser's own dialog can't be driven: the file that it would give is one of the origin's.
  await page.addInitScript(() => {
    window.showSaveFilePicker = async () => {
      const folder = await navigator.storage.getDirectory();
      return folder.getFileHandle("mine.ndjson", { create: true });
    };
  });

  const read = (): Promise<string> =>
    page.evaluate(async () => {
      const folder = await navigator.storage.getDirectory();
      const handle = await folder.getFileHandle("mine.ndjson");
      return (await handle.getFile()).text();
    });

  await raftglass.show(exporter.address);
  await page.getByRole("button", { name: captureText.record, exact: true }).click();
  await expect(page.getByRole("button", { name: STOP })).toBeVisible();
  exporter.send(event(UUIDS[0] ?? "", UUIDS[1] ?? "", "early"), later(5_000));

  // It is in the file while the recording goes on.
  await expect.poll(read).toContain("early");
  const records = await raftglass.records();
  exporter.send(event(UUIDS[0] ?? "", UUIDS[1] ?? "", "late"));
  await expect.poll(() => raftglass.records()).toBeGreaterThan(records);
  await page.getByRole("button", { name: STOP }).click();
  await expect(page.getByText("Saved 2 frames")).toBeVisible();
  const { lines } = linesOf(await read());
  expect(lines.map(([, kind]) => kind)).toEqual(["k", "f", "f"]);
});

test.describe("a recording that is started in Share…", () => {
  const { end } = captureText;
  const dialogOf = (page: Page) => page.getByRole("dialog", { name: end.title });

  async function savedText(page: Page, press: () => Promise<void>): Promise<string> {
    const coming = page.waitForEvent("download");
    await press();
    return readFile(await (await coming).path(), "utf8");
  }

  const savedBy = (page: Page, name: string): Promise<string> =>
    savedText(page, () => dialogOf(page).getByRole("button", { name }).click());

  test.beforeEach(async ({ page, raftglass, exporter }) => {
    await withoutPicker(page);
    await raftglass.show(exporter.address);
    const panel = await share(page);
    await panel.getByRole("button", { name: captureText.record, exact: true }).click();
    await expect(panel.getByRole("button", { name: STOP })).toBeVisible();
    await closeShare(page);
    exporter.send(...takeover());
    await expect(raftglass.health).toContainText("node-2 leads");
  });

  test("goes on behind the playground", async ({ page, raftglass, exporter }) => {
    await changeSource(page);
    await page.getByRole("button", { name: startText.change.playground }).click();
    await expect(page.locator(".playground-dock")).toBeVisible();
    await expect(page.getByRole("button", { name: STOP })).toBeVisible();
    exporter.send(nodechange("update", { uuid: UUIDS[4] ?? "", commonName: "meanwhile" }));
    await page.goBack();
    await raftglass.tab(pageText.panels.titles.nodes);
    await expect(raftglass.row("meanwhile")).toBeVisible();

    const text = await readFile(await (await stopped(page)).path(), "utf8");
    expect(framesOf(linesOf(text))).toHaveLength(4);
    await expect(dialogOf(page)).toBeHidden();
  });

  test("can be stopped in a lesson", async ({ page }) => {
    await page.getByRole("button", { name: "Learn Raft", exact: true }).click();
    await page.getByRole("button", { name: /^1\. Election/ }).click();
    await expect(page.getByRole("heading", { name: "Lesson 1" })).toBeVisible();
    const text = await savedText(page, () => page.getByRole("button", { name: STOP }).click());
    expect(framesOf(linesOf(text))).toEqual(takeover());
    await expect(page.getByRole("button", { name: STOP })).toBeHidden();
  });

  test("ends with a word when the source is closed", async ({ page }) => {
    await changeSource(page);
    const text = await savedText(page, () =>
      page.getByRole("button", { name: "Disconnect" }).click(),
    );
    await expect(dialogOf(page)).toContainText(end.sourceClosed);
    expect(framesOf(linesOf(text))).toEqual(takeover());
    expect(await savedBy(page, end.again)).toBe(text);
  });

  test("ends with a word when the exporter ends its stream", async ({ page, exporter }) => {
    const text = await savedText(page, async () => exporter.dismiss(1000, "done"));
    await expect(dialogOf(page)).toContainText(end.streamEnded);
    expect(await savedBy(page, end.again)).toBe(text);
  });

  test("asks before a reload, and can be got back after it", async ({
    page,
    context,
    exporter,
  }) => {
    exporter.send(later(3_000));
    await expect.poll(() => countSaved(page, "chunks")).toBeGreaterThan(0);

    const asked: string[] = [];
    context.removeAllListeners("dialog");
    page.on("dialog", (dialog) => {
      asked.push(dialog.type());
      void dialog.accept();
    });

    await page.reload();
    expect(asked).toEqual(["beforeunload"]);
    await expect(dialogOf(page)).toContainText(end.pageLeft);
    const frames = framesOf(linesOf(await savedBy(page, end.saveSession)));
    expect(frames).toEqual(expect.arrayContaining([...takeover()]));
    await expect(dialogOf(page).getByRole("status")).toContainText("Saved as");

    await page.reload();
    await expect(page.getByRole("button", { name: captureText.record, exact: true })).toBeVisible();
    await expect(dialogOf(page)).toBeHidden();
  });
});
