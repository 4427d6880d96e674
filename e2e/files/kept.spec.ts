/** What the browser keeps of sessions, hosts and files: over time, in two tabs, after a reload. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { captureText } from "#workbench/app/capture/capture.text.ts";
import { openFileText } from "#workbench/app/files/open-file.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { axeFinds } from "../support/axe.ts";
import { changeSource, health, sourceMenu } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { countSaved, storeSaved } from "../support/saved-sessions.ts";
import { A, B, open as compare } from "../support/side-by-side.ts";
import { takeover } from "../support/wire.ts";

const { lastSession } = captureText;
const button = (page: Page, name: string): Locator =>
  page.getByRole("button", { name, exact: true });

async function connect(page: Page, address: string): Promise<void> {
  await page.getByRole("textbox", { name: startText.connect.label }).fill(address);
  await button(page, startText.connect.submit).click();
}

test.describe("saved sessions", () => {
  test.use({ locale: "en-GB", timezoneId: "UTC" });

  test("stay however old they are, show their dates, and go only after a question", async ({
    page,
    plain,
    site,
  }) => {
    const sessions = ["2024-03-01T09:30Z", "2020-12-24T18:00Z"].map((date) => {
      const until = Date.parse(date);
      return { id: date, source: "ws://host:10100/", from: until - 60_000, until, bytes: 1_000 };
    });
    const sample = JSON.stringify({ bookmark: null, sessions, chunks: [] });
    await storeSaved(page, `http://127.0.0.1:${site.port}/`, sample);
    await plain.open();
    await page.getByText(lastSession.older(1)).click();
    await expect(page.locator("time")).toHaveText([/^1 Mar 2024.*09:30/, /^24 Dec 2020.*18:00/]);
    await expect(page.getByText(lastSession.room(64e6))).toBeVisible();
    expect(await countSaved(page, "sessions")).toBe(2);
    expect(await axeFinds(page)).toEqual([]);

    const question = page.getByRole("dialog", { name: lastSession.ask(2) });
    for (const control of [
      button(page, lastSession.forgetAll),
      page.getByLabel(lastSession.save),
    ]) {
      await control.click();
      await expect(question).toBeVisible();
      await page.keyboard.press("Enter");
      await expect(question).toBeHidden();
    }
    await expect(page.getByLabel(lastSession.save)).toBeChecked();
    expect(await countSaved(page, "sessions")).toBe(2);

    await button(page, lastSession.forgetAll).dblclick();
    expect(await axeFinds(page)).toEqual([]);
    await button(page, lastSession.confirm).click();
    await expect.poll(() => countSaved(page, "sessions")).toBe(0);
  });
});

test("other tabs follow the lists of sessions and hosts", async ({
  page,
  plain,
  context,
  exporter,
}) => {
  await plain.open();
  const other = await context.newPage();
  await other.goto(page.url());
  await connect(page, exporter.address);
  await expect(plain.health).toContainText("node-1 leads");
  await expect(other.locator(".recent-open")).toHaveCount(1);
  await expect.poll(() => countSaved(page, "chunks")).toBeGreaterThan(0);

  await sourceMenu(page).click();
  await page.getByRole("menuitem", { name: headerText.source.disconnect }).click();
  await expect(page.getByText(lastSession.title)).toBeVisible();
  await button(other, lastSession.forget).click();
  await button(other, lastSession.confirm).click();
  await expect(page.getByText(lastSession.title)).toBeHidden();

  await other.getByRole("button", { name: /^Forget / }).click();
  await expect(page.locator(".recent-open")).toHaveCount(0);
  await connect(page, `ws://${exporter.address}/second`);
  await expect(other.locator(".recent-open")).toHaveText([/second$/]);
});

test("a session that another tab has deleted doesn't return with its own tab", async ({
  page,
  plain,
  context,
  exporter,
}) => {
  await plain.open();
  const start = page.url();
  await connect(page, exporter.address);
  await expect(plain.health).toContainText("node-1 leads");
  exporter.send(...takeover());
  await expect(plain.health).toContainText("node-2 leads");
  await expect.poll(() => countSaved(page, "chunks")).toBeGreaterThan(0);
  const watched = page.url();
  await page.goto("about:blank");

  const other = await context.newPage();
  await other.goto(start);
  await button(other, lastSession.forget).click();
  await button(other, lastSession.confirm).click();
  await expect
    .poll(() => other.evaluate(() => localStorage["raftglass.sessions.deleted"] as unknown))
    .toBeDefined();

  await page.goto(watched);
  await expect(health(page)).toContainText("node-1 leads");
  await expect(page.getByRole("alert")).toHaveCount(0);
  await expect(plain.summary).not.toContainText("node-2");
});

test.describe("blocked storage", () => {
  test.use({ hasPanel: false });

  test("gets the notice of full storage", async ({ page, plain, exporter }) => {
    await page.addInitScript(() => {
      for (const name of ["localStorage", "sessionStorage", "indexedDB"]) {
        Object.defineProperty(window, name, {
          get() {
            throw new DOMException("denied", "SecurityError");
          },
        });
      }
    });
    await plain.open();
    await expect(page.getByText(lastSession.blocked)).toBeVisible();
    await connect(page, exporter.address);
    await expect(plain.health).toContainText("node-1 leads");
    await expect(page.getByRole("alert")).toHaveText(captureText.notSaved);
  });
});

test("after a reload the page names the files that were open, and stores only that", async ({
  page,
  raftglass,
  exporter,
}) => {
  const names = ["etcd-a.log", "etcd-b.log", "etcd-c.log"];
  const files = names.map((name) => `samples/election/${name}`);
  const dialog = page.getByRole("dialog", { name: startText.closedFiles.title(names.length) });
  await raftglass.show(exporter.address);
  await changeSource(page);
  await page.getByLabel(startText.recording.input).setInputFiles(files);
  await expect(page).toHaveTitle(/and 2 more/);

  // A second reload doesn't forget them either.
  for (let reloads = 0; reloads < 2; reloads += 1) {
    await page.reload();
    await expect(dialog.getByRole("listitem")).toHaveText(names);
  }
  expect(await axeFinds(page)).toEqual([]);
  const stored = await page.evaluate(() =>
    JSON.stringify([history.state, localStorage, sessionStorage]),
  );
  expect(stored).not.toContain(readFileSync(files[0] ?? "", "utf8").slice(0, 19));

  const choose = dialog.getByRole("button", { name: startText.recording.choose });
  const chooser = page.waitForEvent("filechooser");
  await expect(choose).toBeFocused();
  await choose.click();
  await (await chooser).setFiles(files);
  await expect(page).toHaveTitle(/and 2 more/);
  await expect(dialog).toBeHidden();

  await page.reload();
  await dialog.getByRole("button", { name: startText.link.decline }).click();
  await page.reload();
  await expect(raftglass.header).toBeVisible();
  await expect(dialog).toBeHidden();
});

test("after a reload the page names both recordings of a comparison", async ({ page, plain }) => {
  await plain.open();
  await compare(page, A, B);
  await page.reload();
  await expect(page.getByRole("dialog").getByRole("listitem")).toHaveText([A.name, B.name]);
  await expect(page.getByText(startText.closedFiles.beside(B.name))).toBeVisible();
});

test("after a reload the page says that pasted logs are closed", async ({ page, plain }) => {
  await plain.open();
  await page.evaluate(
    (text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
    },
    readFileSync("samples/election/etcd-a.log", "utf8"),
  );
  await expect(page).toHaveTitle(new RegExp(openFileText.pastedTitle));
  await page.reload();
  await expect(page.getByRole("dialog").getByRole("listitem")).toHaveText(openFileText.pastedTitle);
});
