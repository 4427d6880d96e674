/** The started program, the page that it serves, and the page on another server. */
import { Command } from "./command.ts";
import { expect, test } from "./fixtures.ts";
import { Raftglass } from "./raftglass.ts";
import { changeSource, playButton, source } from "./find.ts";
import { startText } from "../src/app/start/start.text.ts";
import { pageText } from "../src/app/parts/page.text.ts";
import { openFileText } from "../src/app/files/open-file.text.ts";

test("shows five named nodes, who leads, and packets", async ({ page }) => {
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
  await command.stop();
});

test("prints one line with the address, and the first Ctrl-C ends it with code 0", async ({
  page,
}) => {
  const command = await Command.start("serve", "--port", "0", "--export-port", "0");
  const raftglass = new Raftglass(page, command.page);
  await raftglass.open();
  await expect(raftglass.badge).toHaveText("live");
  await raftglass.complete();
  const { code, out, tookMs } = await command.stop("SIGINT");
  expect(code).toBe(0);
  expect(out).toMatch(/^Raftglass shows ws:\/\/127\.0\.0\.1:\d+ at http:\/\/127\.0\.0\.1:\d+\/\n$/);
  expect(tookMs).toBeLessThan(2_000);
  await expect(raftglass.badge).not.toHaveText("live");
});

test("every viewer sees the stream from where it is", async ({ page, another }) => {
  const command = await Command.start("serve", "--port", "0", "--export-port", "0");
  const first = new Raftglass(page, command.page);
  await first.open();
  await expect(first.health).toContainText("leads");
  await another.page.goto(command.page);
  for (const viewer of [another, first]) {
    await expect(viewer.badge).toHaveText("live");
    await expect(viewer.health).toContainText("5 of 5 voters up");
    await viewer.complete();
  }
  await command.stop();
});

test("--exporter shows that host instead", async ({ page, exporter }) => {
  const command = await Command.start("serve", "--port", "0", "--exporter", exporter.address);
  expect(command.line).toContain(exporter.address);
  const raftglass = new Raftglass(page, command.page);
  await raftglass.show("");
  await expect(source(page)).toContainText(exporter.address);
  await expect(page).toHaveTitle(`${exporter.address} · Raftglass`);
  expect(exporter.viewers).toBe(1);
  await raftglass.complete();
  await command.stop();
});

test("the server sends a strict policy, and the page keeps it by itself elsewhere", async ({
  page,
  server,
  plain,
}) => {
  const answer = await page.goto(server.page);
  const policy = answer?.headers()["content-security-policy"] ?? "";
  await plain.open();
  const own = await page.locator("meta[http-equiv]").first().getAttribute("content");
  for (const text of [policy, own]) {
    expect(text).toContain("default-src 'none'");
    expect(text).toContain("script-src 'self'");
    expect(text).toContain("style-src 'self'");
    expect(text).toContain("require-trusted-types-for 'script'");
    expect(text).not.toMatch(/unsafe|\*/);
  }
});

test("on a static server, in a folder, the page offers what there is to do", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();
  await expect(page.getByRole("button", { name: startText.recording.sample })).toBeVisible();
  await expect(page.getByRole("button", { name: startText.recording.choose })).toBeVisible();
  await page.getByText(startText.exporter.question).click();
  await expect(page.getByText("-enable-export")).toBeVisible();
});

test("there the sample plays, and is never called live", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  await page.getByRole("button", { name: startText.recording.sample }).click();
  await expect(plain.badge).toHaveText("recording");
  await expect(plain.health).toContainText("node-1 leads");
  await plain.tab(pageText.panels.titles.nodes);
  await expect(plain.names).toHaveCount(5);
  const before = await plain.records();
  await expect.poll(() => plain.records()).toBeGreaterThan(before);
  await changeSource(page);
  await page.getByRole("button", { name: startText.change.leave }).click();
  await expect(page.getByRole("heading", { name: pageText.name })).toBeVisible();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();
});

test("what is chosen there keeps the focus while it opens, and hands it on", async ({ plain }) => {
  const { page } = plain;
  await plain.open();
  const sample = page.getByRole("button", { name: startText.recording.sample });
  let answer = (_how: "abort" | "continue"): void => undefined;
  let asked = 0;
  await page.route("**/recordings/*", async (route) => {
    asked += 1;
    const how = await new Promise<"abort" | "continue">((resolve) => (answer = resolve));
    await route[how]();
  });
  const choose = async (times: number): Promise<void> => {
    await sample.press("Enter");
    await expect(sample).toHaveAttribute("aria-busy", "true");
    await expect.poll(() => asked).toBe(times);
    // What is chosen meanwhile is not opened too.
    await page.keyboard.press("Enter");
    // A browser takes the focus from what can't have it when it next paints.
    await page.evaluate(async () => {
      for (let more = 3; more > 0; more -= 1) await new Promise(requestAnimationFrame);
    });
    await expect(sample).toBeFocused();
  };
  await choose(1);
  answer("abort");
  await expect(page.getByRole("alert")).toBeVisible();
  await expect(sample).toHaveAttribute("aria-busy", "false");
  await expect(sample).toBeFocused();
  await choose(2);
  answer("continue");
  await expect(plain.badge).toHaveText("recording");
  await expect(playButton(page)).toBeFocused();
  expect(asked).toBe(2);
});

test("there it connects to what is typed, and remembers it", async ({ plain, exporter }) => {
  const { page } = plain;
  await plain.open();
  const field = page.getByLabel(startText.connect.label);
  await field.fill("http://127.0.0.1:10100");
  await page.getByRole("button", { name: "Connect", exact: true }).click();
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

test("a file that is dropped on the page is opened", async ({ plain }) => {
  const { page } = plain;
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

test("a recording of one's own plays to its end, and plays again", async ({ plain }) => {
  const { page } = plain;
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
  await expect(plain.badge).toHaveText("recording over");
  await plain.tab(pageText.panels.titles.incidents);
  await expect(plain.banner).toContainText("The recording is over.");
  await plain.tab(pageText.panels.titles.protocol);
  await expect(plain.fact("event")).toHaveText("1");
  await plain.tab(pageText.panels.titles.incidents);
  await page.getByRole("button", { name: "Play again" }).click();
  await plain.tab(pageText.panels.titles.protocol);
  await expect(plain.fact("event")).toHaveText("0");
  await expect(plain.badge).toHaveText("recording over");
  await expect(plain.fact("event")).toHaveText("1");
});
