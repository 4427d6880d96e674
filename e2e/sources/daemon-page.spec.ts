/** A lecture on the page that a real member serves over plain http: start afresh, share, alarm. */
import { readFile } from "node:fs/promises";
import { type Page, expect, test } from "@playwright/test";
import { shareText } from "#workbench/app/share/export.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { ExportedRaft, type RaftMember } from "#tests/support/exporter/exported-raft.ts";
import { Raftglass } from "../support/raftglass.ts";
import { closeShare, saved, share } from "../support/saving.ts";

const token = "0123456789abcdef";

// One worker runs them all, so that the members' program is built once.
test.describe.configure({ mode: "default" });
let cluster: ExportedRaft;
test.beforeAll(() => {
  cluster = new ExportedRaft();
});
test.beforeEach(async ({ context }) => {
  await context.addInitScript(() => {
    localStorage.setItem("raftglass.panel.live", "true");
    localStorage.setItem("raftglass.timeline", "unfolded");
  });
});
test.afterEach(() => cluster.stop());
test.afterAll(() => cluster.remove());

/** The members are on loopback, which browsers trust. This takes away what a remote page lacks. */
function asPlainHttp(): void {
  Object.defineProperty(window, "isSecureContext", { value: false });
  Object.defineProperty(window, "showSaveFilePicker", { value: undefined });
  Object.defineProperty(navigator, "locks", { value: undefined });
  Object.defineProperty(navigator, "clipboard", { value: undefined });
}

async function watch(page: Page, member: RaftMember, query = ""): Promise<Raftglass> {
  const raftglass = new Raftglass(page, `http://${member.exporter}/`);
  await page.goto(`http://${member.exporter}/${query}`);
  await expect(raftglass.health).toContainText("leads");
  return raftglass;
}

const replays = (page: Page) =>
  page.locator(".cards").getByRole("button", { name: slowMotionText.watch });

test("starting afresh outlasts a reload, and hides no dead member", async ({ page, context }) => {
  const first = await cluster.start();
  await cluster.exportersMet();
  const [follower = first] = cluster.others(first);
  await page.addInitScript(asPlainHttp);
  const { health } = await watch(page, follower);
  await page.getByRole("button", { name: "Record", exact: true }).click();
  await cluster.kill(first);
  await expect(health).toContainText(`${(await cluster.leader()).id} leads`);
  await replays(page).first().click();
  await expect(page).toHaveURL(/election=/);
  const olderElection = page.url();

  await page.getByRole("banner").getByRole("button", { name: "Page menu", exact: true }).click();
  await page.getByRole("menuitem", { name: "Start afresh" }).click();

  const expectAfresh = async (): Promise<void> => {
    await expect(health).toContainText("2 of 3");
    await expect(page.locator(".cards")).toContainText(first.id);
    await expect(replays(page)).toHaveCount(0);
  };

  await expectAfresh();
  // The recording has gone on, and still has the election.
  const coming = page.waitForEvent("download");
  await page.getByRole("button", { name: /^Stop ·/ }).click();
  expect(await readFile(await (await coming).path(), "utf8")).toContain("request-vote");
  await page.getByRole("button", { name: "Delete the page’s copy" }).click();
  await page.reload();
  await expectAfresh();

  await page.goto(olderElection);
  await expect(page.getByText(slowMotionText.cleared)).toBeVisible();
  await page.close();
  const other = await context.newPage();
  await other.goto(olderElection);
  await expect(other.getByRole("navigation", { name: slowMotionText.steps })).toBeVisible();
});

test("a link names a living member, and opens without the token", async ({ page, browser }) => {
  await page.addInitScript(() => {
    const writeText = async (text: string) => void Reflect.set(window, "copied", text);
    Object.defineProperty(navigator, "clipboard", { value: { writeText } });
  });

  const first = await cluster.start({ token });
  const { health } = await watch(page, first, `?token=${token}`);
  await cluster.kill(first);
  await expect(health).toContainText(`${(await cluster.leader()).id} leads`);
  const panel = await share(page);
  const copied = (): Promise<string> =>
    page.evaluate(() => String(Reflect.get(window, "copied") ?? ""));

  await expect(async () => {
    await panel.getByRole("button", { name: shareText.link.copy }).click();
    expect(await copied()).toContain("#recording=");
  }).toPass();

  const link = await copied();
  const { host } = new URL(link);
  expect(cluster.others(first).map(({ exporter }) => exporter)).toContain(host);
  expect(link + (await panel.innerHTML())).not.toContain(token);

  const reader = await browser.newPage();
  await reader.goto(link);
  await expect(reader.getByRole("banner")).toContainText("recording");
  await reader.close();
});

test("files are not called saved, and the recorder keeps its copy", async ({ page }) => {
  await page.addInitScript(asPlainHttp);
  await watch(page, await cluster.start());
  await expect(await share(page)).toContainText(shareText.mayAsk);
  await saved(page, "data", shareText.data.recording);
  await expect(page.getByText("If your browser asks, choose Keep")).toBeVisible();
  await closeShare(page);

  const record = page.getByRole("button", { name: "Record", exact: true });
  const fileOf = async (button: string | RegExp): Promise<string> => {
    const coming = page.waitForEvent("download");
    await page.getByRole("button", { name: button }).click();
    return readFile(await (await coming).path(), "utf8");
  };

  await record.click();
  const file = await fileOf(/^Stop ·/);
  await expect(page.getByRole("dialog")).toContainText("It may hold the file back");
  await expect(page.getByText(/^Saved /)).toHaveCount(0);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Recording…" }).click();
  expect(await fileOf("Save again")).toBe(file);
  await page.getByRole("button", { name: "Delete the page’s copy" }).click();
  await expect(record).toBeVisible();
});

test("alarms come without the page's own intervals, which a hidden tab slows", async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, "setInterval", { value: () => 0 });
    localStorage.setItem("raftglass.alarms", JSON.stringify({ notify: true }));
    Object.defineProperty(document, "hasFocus", { value: () => false });
    const shown: string[] = [];

    class Notification extends EventTarget {
      static permission = "granted";
      constructor(title: string) {
        super();
        shown.push(title);
      }
    }

    Object.assign(window, { Notification, shown });
  });

  const first = await cluster.start();
  await watch(page, first);
  for (const member of cluster.others(first)) await cluster.kill(member);
  await expect
    .poll(() => page.evaluate((): unknown => Reflect.get(window, "shown")))
    .not.toEqual([]);
});

test("without locks, a new tab leaves the sessions of open tabs alone", async ({ context }) => {
  await context.addInitScript(asPlainHttp);
  // A lone member sends no messages, which three tabs would have to draw.
  const first = await cluster.start({ size: 1 });

  const sessionsIn = (page: Page): Promise<number> =>
    page.evaluate(async () => {
      const done = <T>(request: IDBRequest<T>): Promise<T> =>
        new Promise((resolve) => {
          request.addEventListener("success", () => resolve(request.result));
        });
      const [{ name = "" } = {}] = await indexedDB.databases();
      if (name === "") return 0;
      const database = await done(indexedDB.open(name));
      return done(database.transaction("sessions").objectStore("sessions").count());
    });
  for (const count of [1, 2, 3]) {
    const page = await context.newPage();
    await page.addInitScript(() => {
      IDBObjectStore.prototype.delete = new Proxy(Reflect.get(IDBObjectStore.prototype, "delete"), {
        apply(remove, store: IDBObjectStore, keys) {
          if (store.name === "sessions") Reflect.set(window, "hasDeleted", true);
          return Reflect.apply(remove, store, keys) as IDBRequest<undefined>;
        },
      });
    });

    await page.goto(`http://${first.exporter}/`);
    await expect.poll(() => sessionsIn(page)).toBe(count);
    expect(await page.evaluate(() => "hasDeleted" in window)).toBe(false);
  }
});
