/** A reload is a reconnection, with an exporter that uses no extension. Time passes for real here. */
import { readFileSync } from "node:fs";
import { type Page, test as base, expect } from "@playwright/test";
import { captureText } from "#workbench/app/capture/capture.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { parseRecording } from "#tests/support/core/parse-recording.ts";
import { Command } from "../support/command.ts";
import { EmbeddingPage, PAGE } from "../support/embedding-page.ts";
import { Exporter } from "../support/exporter.ts";
import { changeSource, health, source } from "../support/find.ts";
import { countSaved, storeSaved } from "../support/saved-sessions.ts";
import { SUB_FOLDER, staticServer } from "../support/servers.ts";
import { node, nodechange, state } from "../support/wire.ts";

/** Three members, whose hosts all report the same. */
class Cluster {
  hosts: Exporter[] = [];
  nodes = [node(1, "leader"), node(2), node(3)];
  page = "";

  async start(ports = this.hosts.map(({ port }) => port)): Promise<void> {
    const greeting = [state(...this.nodes)];
    this.hosts = await Promise.all(ports.map((port) => Exporter.open({ port, greeting })));
  }

  async stop(): Promise<void> {
    await Promise.all(this.hosts.map((host) => host.kill()));
  }

  /** The same uuids behind the same port, but other names and addresses. */
  async replace(): Promise<void> {
    await this.stop();
    this.nodes = this.nodes.map(({ uuid }, index) => ({
      uuid,
      commonName: `prod-${index + 1}`,
      addr: `10.9.9.${index}:1`,
      state: index === 0 ? "leader" : "follower",
    }));
    await this.start();
  }

  change(number: number, role: string): void {
    this.nodes[number - 1] = node(number, role);
    for (const host of this.hosts) {
      host.greeting = [state(...this.nodes)];
      host.send(nodechange("update", node(number, role)));
    }
  }

  async open(page: Page): Promise<void> {
    await page.addInitScript(() => localStorage.setItem("raftglass.panel.live", "true"));
    await page.goto(this.page);
    await expect(health(page)).toContainText("node-1 leads");
  }

  async loseLeader(page: Page): Promise<void> {
    this.change(1, "inactive");
    this.change(2, "candidate");
    await expect(health(page)).toContainText("No leader");
  }

  async elect(page: Page): Promise<void> {
    await this.loseLeader(page);
    this.change(2, "leader");
    await expectElection(page);
  }
}

const test = base.extend<{ cluster: Cluster; hosts: number }>({
  hosts: [1, { option: true }],
  cluster: async ({ hosts }, provide) => {
    const cluster = new Cluster();
    await cluster.start(Array.from({ length: hosts }, () => 0));
    const addresses = cluster.hosts.map(({ address }) => address).join();
    const command = await Command.start("serve", "--port=0", `--exporter=${addresses}`);
    cluster.page = command.page;
    await provide(cluster);
    await command.stop();
    await cluster.stop();
  },
});

const cards = (page: Page) => page.locator(".cards");
const elections = (page: Page) => cards(page).getByRole("button", { name: slowMotionText.watch });
const gaps = (page: Page) => cards(page).getByText(/^No connection for/);
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** The page is connected, and knows the one election. */
async function expectElection(page: Page): Promise<void> {
  await expect(health(page)).toContainText("node-2 leads");
  await expect(health(page)).not.toContainText(/last known/i);
  await expect(elections(page)).toHaveCount(1);
}

async function connectElsewhere(page: Page): Promise<void> {
  const other = await Exporter.open({ port: 0, greeting: [state(node(7, "leader"))] });
  await changeSource(page);
  await page.getByLabel(startText.connect.label).fill(other.address);
  await page.getByLabel(startText.connect.label).press("Enter");
  await expect(health(page)).toContainText("node-7");
  await other.kill();
}

async function expectRecordedElection(page: Page): Promise<void> {
  await expect(source(page)).toContainText("recording");
  await expect(elections(page)).toHaveCount(1);
}

test("a dead exporter's past is shown, and goes on when it restarts", async ({ page, cluster }) => {
  await cluster.open(page);
  await cluster.elect(page);
  await cluster.stop();
  await page.reload();
  await expect(health(page)).toContainText(/last known/i);
  await expect(elections(page)).toHaveCount(1);
  await expect(gaps(page)).toHaveCount(1);
  cluster.change(4, "follower");
  await cluster.start();
  await expectElection(page);
  await expect(page.getByText(pageText.otherCluster)).toBeHidden();
});

test("a page whose first connection failed keeps its past", async ({ page, cluster }) => {
  await cluster.stop();
  await page.addInitScript(() => localStorage.setItem("raftglass.panel.live", "true"));
  await page.goto(cluster.page);
  await expect(source(page)).toContainText("unreachable");
  await cluster.start();
  await expect(health(page)).toContainText("node-1 leads");
  await cluster.elect(page);
  await expect.poll(() => countSaved(page, "chunks")).toBeGreaterThan(0);
  await cluster.stop();
  await page.reload();
  await expect(health(page)).toContainText(/last known/i);
  await expect(elections(page)).toHaveCount(1);
  await cluster.start();
  await expectElection(page);
});

test("a reload in mid-outage leaves one card, which mentions it", async ({ page, cluster }) => {
  await cluster.open(page);
  await cluster.loseLeader(page);
  await page.reload();
  await expect(cards(page)).toContainText("This includes a gap");
  cluster.change(2, "leader");
  await expectElection(page);
  await expect(cards(page)).toContainText(/node-1 went down.*node-2.*This includes a gap/);
  await expect(gaps(page)).toHaveCount(0);
});

test("two tabs keep their own pasts", async ({ page, context, cluster }) => {
  const other = await context.newPage();
  await cluster.open(page);
  await cluster.open(other);
  await cluster.elect(page);
  await expect.poll(() => countSaved(page, "sessions")).toBe(2);
  await page.goto("about:blank");
  await other.reload();
  await expectElection(other);
  await page.goBack();
  await expectElection(page);
  await expect(page.getByText(captureText.past.damaged)).toBeHidden();
  expect(await countSaved(page, "sessions")).toBe(2);
});

for (const when of ["in view", "while the tab is away", "with saving turned off"]) {
  test(`another cluster ${when} begins a session, and offers the earlier`, async ({
    page,
    cluster,
  }) => {
    const isSaving = when !== "with saving turned off";
    if (!isSaving) await page.addInitScript(() => localStorage.setItem("raftglass.keep", "off"));
    await cluster.open(page);
    await cluster.elect(page);
    if (when === "while the tab is away") await page.goto("about:blank");
    await cluster.replace();
    if (when === "while the tab is away") await page.goBack();
    await expect(health(page)).toContainText("prod-1 leads");
    await expect(page.getByText(pageText.otherCluster)).toBeVisible();
    await expect(elections(page)).toHaveCount(0);
    await button(page, pageText.openEarlier).click();
    await expectRecordedElection(page);
    if (!isSaving) expect(await countSaved(page, "chunks")).toBe(0);
  });
}

test("a projector says only for a moment that another cluster answers", async ({
  page,
  cluster,
}) => {
  await cluster.open(page);
  await cluster.elect(page);
  await page.keyboard.press("Shift+P");
  await expect(page.locator(".on-projector")).toBeVisible();
  await cluster.replace();

  const notice = page.getByText(pageText.otherCluster).filter({ visible: true });
  await expect(notice).toHaveCount(1);
  await expect(notice).toHaveCount(0, { timeout: 20_000 });
});

test("a recording goes on with another cluster, and ends with the source", async ({
  page,
  cluster,
}) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, "showSaveFilePicker"));
  await cluster.open(page);
  await button(page, "Timeline").click();
  await button(page, captureText.record).click();
  await cluster.elect(page);
  await cluster.replace();
  await expect(page.getByText(pageText.otherCluster)).toBeVisible();
  await expect(health(page)).toContainText("prod-1 leads");
  const sentAt = Date.now();
  cluster.change(1, "follower");
  await expect(health(page)).not.toContainText("leads");
  const shownAt = Date.now();
  const download = page.waitForEvent("download");
  await connectElsewhere(page);
  const recording = parseRecording(readFileSync(await (await download).path(), "utf8"));
  if (!recording.ok) throw new Error(recording.error);

  const { header, frames, gaps: changes } = recording.value;
  expect(frames.map(({ wire }) => /nodechange|prod-1/.exec(wire)?.[0]).slice(1)).toEqual([
    ...Array.from({ length: 3 }, () => "nodechange"),
    "prod-1",
    "nodechange",
  ]);

  expect(changes.map(({ text }) => text)).toEqual(["lost", "open"]);
  // The header and the lines are dated by two clocks, which may drift apart a little.
  const recordedAt = (header.start ?? 0) + (frames.at(-1)?.at ?? 0);
  expect(recordedAt).toBeGreaterThan(sentAt - 500);
  expect(recordedAt).toBeLessThan(shownAt + 500);
});

test("turning saving off in one tab stops the others", async ({ page, context, cluster }) => {
  const other = await context.newPage();
  await cluster.open(page);
  await cluster.open(other);
  await expect.poll(() => countSaved(page, "sessions")).toBe(2);
  await changeSource(page);
  await page.getByLabel(captureText.lastSession.save).uncheck();
  await cluster.elect(other);

  // A session that ends would save its last lines.
  await connectElsewhere(other);
  await changeSource(other);
  await expect(other.getByLabel(captureText.lastSession.save)).not.toBeChecked();
  await expect.poll(() => countSaved(page, "chunks")).toBe(0);
  expect(await countSaved(page, "sessions")).toBe(0);
});

test("an embedded page goes on reporting and obeying with another cluster", async ({
  page,
  cluster,
}) => {
  const embedding = new EmbeddingPage(page);
  const last = async (type: string) => (await embedding.said(type)).at(-1);
  const site = await staticServer({ "embedding.html": PAGE });
  const folder = `http://127.0.0.1:${site.port}${SUB_FOLDER}`;
  const framed = `${folder}?embed&exporter=${cluster.hosts[0]?.address}`;
  await embedding.open(`${folder}embedding.html`, framed);
  await embedding.ready();
  await embedding.say({ type: "ping" });
  await expect.poll(async () => (await last("state"))?.sentence).toContain("node-1 leads");
  await cluster.replace();
  await expect.poll(async () => (await last("state"))?.sentence).toContain("prod-1 leads");
  cluster.change(4, "follower");
  await expect.poll(async () => (await last("change"))?.sentence).toContain("node-4");
  await embedding.say({ type: "pause", id: 1 });
  expect((await embedding.answer(1)).type).toBe("done");
  await expect.poll(async () => (await last("time"))?.playing).toBe(false);
  await site.close();
});

test("an offered session stays for days, whichever tab tidies up", async ({
  page,
  context,
  cluster,
}) => {
  await page.clock.setSystemTime(Date.now() - 3 * 86_400_000);
  await cluster.open(page);
  await cluster.elect(page);
  await cluster.replace();
  await expect(page.getByText(pageText.otherCluster)).toBeVisible();
  await page.clock.setSystemTime(Date.now());
  const other = await context.newPage();
  await other.goto(cluster.page);
  await expect.poll(() => countSaved(page, "sessions")).toBe(3);
  await other.reload();
  await changeSource(other);
  await expect(other.getByText(captureText.lastSession.older(1))).toBeVisible();
  await button(page, pageText.openEarlier).click();
  await expectRecordedElection(page);
});

test("every saved session can be opened, and all are deleted", async ({ page, cluster }) => {
  const { open, older, forgetAll, confirm } = captureText.lastSession;
  await cluster.open(page);
  await cluster.elect(page);
  await button(page, "Start afresh").click();
  await cluster.replace();
  await expect(health(page)).toContainText("prod-1 leads");
  await changeSource(page);
  await page.getByText(older(1)).click();
  await page.locator(".older-sessions").getByRole("button", { name: open }).click();
  await expectRecordedElection(page);
  await changeSource(page);
  // Esc closes only the question.
  await button(page, forgetAll).click();
  await page.keyboard.press("Escape");
  await button(page, forgetAll).click();
  await button(page, confirm).click();
  await expect.poll(() => countSaved(page, "chunks")).toBe(0);
});

test("saving goes on after the site's data was cleared", async ({ page, context, cluster }) => {
  await cluster.open(page);
  await expect.poll(() => countSaved(page, "chunks")).toBeGreaterThan(0);
  const browser = await context.newCDPSession(page);
  const { origin } = new URL(cluster.page);
  await browser.send("Storage.clearDataForOrigin", { origin, storageTypes: "indexeddb" });
  await cluster.elect(page);
  await expect.poll(() => countSaved(page, "chunks")).toBeGreaterThan(0);
  await page.reload();
  await expectElection(page);
  await expect(page.getByText(captureText.past.damaged)).toBeVisible();
});

test("a page that returns from the back/forward cache is reloaded", async ({ page, cluster }) => {
  await cluster.open(page);
  await cluster.elect(page);
  const loaded = page.waitForEvent("load");

  // Playwright turns that cache off, so the test sends its events.
  await page.evaluate(() => {
    for (const type of ["pagehide", "pageshow"]) {
      dispatchEvent(new PageTransitionEvent(type, { persisted: true }));
    }
  });

  await loaded;
  await expectElection(page);
  await expect(gaps(page)).toHaveCount(0);
});

test("Back keeps the past even if nothing can be stored at pagehide", async ({ page, cluster }) => {
  await page.addInitScript(() =>
    addEventListener("pagehide", (event) => event.stopImmediatePropagation()),
  );
  await cluster.open(page);
  await cluster.elect(page);
  await page.goto("about:blank");
  await page.goBack();
  await expectElection(page);
});

test.describe("several hosts", () => {
  test.use({ hosts: 2 });

  test("the second goes on with the past of a dead first", async ({ page, cluster }) => {
    await cluster.open(page);
    await cluster.elect(page);
    await page.goto("about:blank");
    await cluster.hosts[0]?.kill();
    await page.goBack();
    await expectElection(page);
    await expect(gaps(page)).toHaveCount(0);
  });
});

test("a session and a resume point of 0.6.0 open whole", async ({ page, cluster }) => {
  const file = new URL("../../tests/fixtures/released/0.6.0/saved-session.json", import.meta.url);
  const sample = readFileSync(file, "utf8").replaceAll(
    "127.0.0.1:21604",
    cluster.hosts[0]?.address ?? "",
  );

  const { bookmark } = JSON.parse(sample) as { bookmark: { state: string } };
  for (const host of cluster.hosts) host.greeting = [bookmark.state];
  await storeSaved(page, cluster.page, sample);
  await page.addInitScript(() => localStorage.setItem("raftglass.panel.live", "true"));
  await page.goto(cluster.page);
  await expectElection(page);
  await expect(page.getByText(captureText.past.damaged)).toBeHidden();
  await changeSource(page);
  await button(page, captureText.lastSession.open).click();
  await expectRecordedElection(page);
  await expect(page.getByText(captureText.past.damaged)).toBeHidden();
});

for (const release of ["0.8.0", "0.9.0"]) {
  test(`a session and a resume point of ${release} open whole`, async ({ page, cluster }) => {
    const file = `../../tests/fixtures/released/${release}/saved-session.json`;
    const [host] = cluster.hosts;
    const text = readFileSync(new URL(file, import.meta.url), "utf8");
    const sample = text.replaceAll(/127\.0\.0\.1:\d+/g, host!.address);
    const nodes = ["inactive", "leader", "follower"].map((role, index) => ({
      uuid: "abc"[index]!,
      commonName: `node-${index + 1}`,
      addr: `10.0.0.${index + 1}:4000`,
      state: role,
    }));
    host!.greeting = [state(...nodes)];

    await storeSaved(page, cluster.page, sample);
    await page.addInitScript(() => localStorage.setItem("raftglass.panel.live", "true"));
    await page.goto(cluster.page);
    await expectElection(page);
    await expect(page.getByText(captureText.past.damaged)).toBeHidden();
  });
}

test("a session and a resume point of 0.7.0 open whole", async ({ page, cluster }) => {
  const file = new URL("../../tests/fixtures/released/0.7.0/saved-session.json", import.meta.url);
  const [host] = cluster.hosts;
  const sample = readFileSync(file, "utf8").replaceAll("127.0.0.1:26031", host?.address ?? "");
  const { bookmark } = JSON.parse(sample) as { bookmark: { end: { unsaved: string } } };
  const [, , keyframe = ""] = JSON.parse(bookmark.end.unsaved.split("\n")[0] ?? "") as string[];
  if (host !== undefined) host.greeting = [keyframe];
  await storeSaved(page, cluster.page, sample);
  await page.addInitScript(() => localStorage.setItem("raftglass.panel.live", "true"));
  await page.goto(cluster.page);
  await expectElection(page);
  await expect(gaps(page)).toHaveCount(0);
  await expect(page.getByText(captureText.past.damaged)).toBeHidden();
});
