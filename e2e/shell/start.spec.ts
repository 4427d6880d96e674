/** The started program, the page that it serves, and the page on another server. */
import { Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";
import { changeSource } from "../support/find.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { openFileText } from "#workbench/app/files/open-file.text.ts";

test("shows five named nodes, who leads, and packets @smoke", async ({ page }) => {
  const command = await Command.start("serve", "--port", "0", "--export-port", "0");
  const raftglass = new Raftglass(page, command.page);
  await raftglass.open();
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveText(["node-1", "node-2", "node-3", "node-4", "node-5"]);

  // Leaders fail again and again here, and a slow machine misses the first one.
  await expect(raftglass.health).toContainText(/node-\d leads/);
  await expect(raftglass.badge).toHaveText("live");
  await expect.poll(() => raftglass.frames()).toBeGreaterThan(10);
  await expect(page.getByRole("main")).toContainText(/heartbeat|append-entries/);
  await raftglass.complete();

  // It has printed one line, and the first Ctrl-C ends it.
  const { code, out } = await command.stop("SIGINT");
  // On Windows, one process can only kill another: it can't send it Ctrl-C.
  if (process.platform !== "win32") expect(code).toBe(0);
  expect(out).toMatch(/^Raftglass shows ws:\/\/127\.0\.0\.1:\d+ at http:\/\/127\.0\.0\.1:\d+\/\n$/);
  await expect(raftglass.badge).not.toHaveText("live");
});

test("on a static server, in a folder, the page offers what there is to do", async ({
  plain,
  page,
  server,
}) => {
  await plain.open();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();

  await expect(page.getByRole("button", { name: /^Watch a/ })).toHaveText([
    /election/,
    /partition/,
  ]);

  await expect(page.getByRole("button", { name: startText.recording.choose })).toBeVisible();
  await page.getByText(startText.exporter.question).click();
  await expect(page.getByText("-enable-export")).toBeVisible();

  await test.step("it has the same strict policy as our own server sends", async () => {
    const policy = (await fetch(server.page)).headers.get("content-security-policy") ?? "";
    const own = await page.locator("meta[http-equiv]").first().getAttribute("content");
    for (const text of [policy, own]) {
      expect(text).toContain("default-src 'none'");
      expect(text).toContain("script-src 'self'");
      expect(text).toContain("style-src 'self'");
      expect(text).toContain("require-trusted-types-for 'script'");
      expect(text).not.toMatch(/unsafe|\*/);
    }
  });

  await test.step("there a recording plays, and is never called live", async () => {
    await plain.openRecording();
    await expect(plain.badge).toHaveText("recording");
    await expect(plain.health).toContainText(/node-\d leads/);
    await plain.tab(pageText.panels.titles.nodes);
    await expect(plain.names).toHaveCount(5);
    const before = await plain.records();
    await expect.poll(() => plain.records()).toBeGreaterThan(before);
    await changeSource(page);
    await page.getByRole("button", { name: startText.change.leave }).click();
    await expect(page.getByRole("heading", { name: pageText.name })).toBeVisible();
    await expect(page.getByLabel(startText.connect.label)).toBeVisible();
  });
});

test("there it connects to what is typed, and remembers it @smoke", async ({
  plain,
  exporter,
  page,
}) => {
  await plain.open();
  const field = page.getByLabel(startText.connect.label);
  await field.fill(`http://${exporter.address}`);
  await page.keyboard.press("Tab");
  await expect(page.getByRole("button", { name: "Connect", exact: true })).toBeFocused();
  await page.keyboard.press("Space");
  await expect(page.getByText("An exporter speaks WebSocket")).toBeVisible();
  expect(exporter.attempts).toBe(0);
  await field.fill(exporter.address);
  await field.press("Enter");
  await expect(plain.badge).toHaveText("live");
  await expect(page).toHaveURL(new RegExp(`exporter=ws.*${exporter.port}`));

  await plain.open();
  await page
    .getByRole("list", { name: startText.connect.recent })
    .getByText(exporter.address)
    .click();

  await expect(plain.badge).toHaveText("live");
  await plain.open();
  await page.getByRole("button", { name: /^Forget / }).click();
  await expect(page.getByRole("list", { name: startText.connect.recent })).toHaveCount(0);
});

test("a file that is dropped on the page is opened", async ({ plain, page }) => {
  await plain.open();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();

  const drag = (...types: readonly string[]) =>
    page.evaluate((dispatched) => {
      const dataTransfer = new DataTransfer();
      const text = `[0,{"type":"state","data":{"nodes":[{"uuid":"a","commonName":"alpha"}]}}]`;
      dataTransfer.items.add(new File([text], "dropped.ndjson"));
      for (const type of dispatched) {
        document
          .querySelector("main")
          ?.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true }));
      }
    }, types);

  await drag("dragenter", "dragover");
  await expect(page.getByText(openFileText.drop)).toBeVisible();
  await drag("drop");
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveText(["alpha"]);
  await expect(page).toHaveTitle("dropped.ndjson · Raftglass");
});

test("a recording of one's own plays to its end, and plays again", async ({
  plain,
  page,
  clock,
}) => {
  await plain.open();
  const lines = [
    `[0,{"type":"state","data":{"nodes":[{"uuid":"a","commonName":"alpha","state":"leader"}]}}]`,
    `[4000,{"type":"event","data":{"source":"a","target":"a","details":"write"}}]`,
  ];

  const file = (name: string, text: string) => ({
    name,
    mimeType: "application/x-ndjson",
    buffer: Buffer.from(text),
  });

  await page.getByLabel("Recording").setInputFiles(file("holiday.ndjson", "no recording\n"));
  await expect(page.getByRole("alert")).toContainText("holiday.ndjson can't be opened.");
  await page.getByRole("button", { name: "Dismiss" }).click();
  await page.getByLabel("Recording").setInputFiles(file("mine.ndjson", lines.join("\n")));
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveText(["alpha"]);
  await clock.stop();

  const playToEnd = (): Promise<void> =>
    expect(async () => {
      await clock.pass(4_000);
      await expect(plain.badge).toHaveText("recording over", { timeout: 500 });
    }).toPass({ intervals: [0] });

  await playToEnd();
  await plain.tab(pageText.panels.titles.incidents);
  await expect(plain.banner).toContainText("The recording is over.");
  await plain.tab(pageText.panels.titles.protocol);
  await expect(plain.fact("event")).toHaveText("1");
  await plain.tab(pageText.panels.titles.incidents);
  await page.getByRole("button", { name: "Play again" }).click();
  await plain.tab(pageText.panels.titles.protocol);
  await expect(plain.fact("event")).toHaveText("0");
  await playToEnd();
  await expect(plain.fact("event")).toHaveText("1");
});
