/**
 * Opening a recording: pasted, gzipped, from an address or a link; and the messages when it fails.
 */
import { readFile } from "node:fs/promises";
import { deflateRawSync, gzipSync } from "node:zlib";
import type { Page } from "@playwright/test";
import { CAPTURE } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { httpServer } from "../support/servers.ts";
import { event, node, state } from "../support/wire.ts";
import { changeSource, source } from "../support/find.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { openFileText } from "#workbench/app/files/open-file.text.ts";

const A = node(1);
const B = node(2);

function recording(...wires: readonly string[]): string {
  const header = JSON.stringify({ format: "raftglass-recording", version: 1, title: "two nodes" });
  const lines = wires.map((wire) => JSON.stringify([100, "f", wire]));
  return `${[header, ...lines].join("\n")}\n`;
}

const TWO = recording(state(A, B), event(A.uuid, B.uuid, "heartbeat"));

/** As Ctrl-V does. */
async function paste(page: Page, text: string, selector = "body"): Promise<void> {
  await page.evaluate(
    ([pasted, at]) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", pasted);
      const paste = new ClipboardEvent("paste", { clipboardData, bubbles: true });
      document.querySelector(at)?.dispatchEvent(paste);
    },
    [text, selector] as const,
  );
}

test("a recording that is pasted opens, unless it goes into a field", async ({
  page,
  plain,
  context,
}) => {
  await plain.open();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();
  await paste(page, TWO, "input");

  await expect(async () => {
    await paste(page, "no recording");
    await expect(page.getByRole("alert")).toContainText("What was pasted can't be opened.", {
      timeout: 1_000,
    });
  }).toPass();

  await page.getByRole("button", { name: "Dismiss" }).click();
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), TWO);
  await page.locator("h1").click();
  await page.keyboard.press("ControlOrMeta+V");
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveText(["node-1", "node-2"]);
  await expect(source(page)).toContainText(openFileText.pastedTitle);

  await test.step("a gzipped file opens, and one that is cut plays up to the cut", async () => {
    await changeSource(page);
    const capture = await readFile(CAPTURE);

    const file = (name: string, buffer: Buffer) => ({
      name,
      mimeType: "application/gzip",
      buffer,
    });

    const compressed = gzipSync(capture);
    await page.getByLabel("Recording").setInputFiles(file("run.ndjson.gz", compressed));
    await plain.tab(pageText.panels.titles.nodes);
    await expect(plain.names).toHaveCount(5);
    await changeSource(page);
    const half = compressed.subarray(0, compressed.length / 2);
    await page.getByLabel("Recording").setInputFiles(file("half.ndjson.gz", half));
    await expect(source(page)).toContainText(/half/);
    await expect(page.getByRole("alert")).toContainText("half.ndjson.gz: It ");
    await expect(page.getByRole("alert")).toContainText("plays up to there.");
  });
});

test("?recording= from another server is asked about, then shown", async ({ page, server }) => {
  const asked: string[] = [];
  const other = await httpServer(({ url = "", headers }, response) => {
    asked.push(`${url} ${headers.cookie ?? "-"} ${headers.referer ?? "-"}`);
    response.writeHead(200, { "Access-Control-Allow-Origin": "*" }).end(TWO);
  });

  const url = `http://127.0.0.1:${other.port}/open.ndjson`;
  await page.goto(`${server.page}?recording=${encodeURIComponent(url)}`);
  const question = page.getByRole("heading", { name: "A link wants to open the recording at" });
  await expect(question).toContainText(url);
  await page.getByRole("button", { name: "Not now" }).click();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();
  expect(new URL(page.url()).search).toBe("");
  await page.goto(`${server.page}?recording=${encodeURIComponent(url)}`);
  await expect(question).toBeVisible();
  expect(asked).toEqual([]);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await expect(source(page)).toContainText(/open\.ndjson/);
  await expect(source(page)).toContainText("recording");
  expect(asked).toEqual(["/open.ndjson - -"]);

  // Agreed to in this tab: a reload is no new question, and the address still says what is shown.
  await page.reload();
  await expect(source(page)).toContainText(/open\.ndjson/);
  await changeSource(page);
  await page.getByRole("button", { name: startText.change.leave }).click();
  expect(new URL(page.url()).search).toBe("");
  await other.close();
});

test("a link that holds a recording shows it, and connects to nothing @smoke", async ({
  page,
  raftglass,
  exporter,
}) => {
  const compressed = deflateRawSync(TWO).toString("base64url");
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("live");
  const { attempts } = exporter;

  // Into a page that is open, and into a new one.
  const goToHash = (to: string): Promise<void> =>
    page.evaluate((hash) => {
      window.location.hash = hash;
    }, to);

  await goToHash(`#recording=${compressed}`);
  await expect(source(page)).toContainText("two nodes");
  await page.reload();
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveText(["node-1", "node-2"]);
  await expect(raftglass.badge).toContainText("recording");
  expect(exporter.attempts).toBe(attempts);
  await goToHash(`#recording=${compressed.slice(9)}`);
  await expect(page.getByRole("alert")).toContainText("The recording in the link is not whole");
});
