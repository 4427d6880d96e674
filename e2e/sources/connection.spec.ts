/** The connection is honest: each state has words and a next step, and old is never called live. */
import type { Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { Exporter } from "../support/exporter.ts";
import { FIVE, KEEP_ALIVE, UUIDS, event, nodechange, state, node } from "../support/wire.ts";
import { changeSource, source } from "../support/find.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { statusLineText } from "#workbench/app/ui/status/status-line.text.ts";

const [LEADER = "", FOLLOWER = ""] = UUIDS;

test("live, quiet, then silent: the picture is greyed when it may be dead", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  const noProblems = page.getByText(/^No problems since /);
  await expect(raftglass.badge).toHaveText("live");
  await expect(raftglass.pill).toContainText("Live");
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect(raftglass.health).toContainText("5 of 5 voters up · tolerates 2 failures");
  await expect(noProblems).toBeVisible();
  await expect(raftglass.banner).toHaveCount(0);
  expect((await raftglass.header.boundingBox())?.height).toBe(48);
  await raftglass.complete();
  await raftglass.idle();

  // Above its eye.
  const { x, y } = await raftglass.placeOf(LEADER);
  const leader = { x, y: y - 28 };
  const colourful = await raftglass.chromaAt(leader);
  expect(colourful).toBeGreaterThan(60);

  // The Export API promises no message while nothing changes.
  await clock.pass(40_000);
  await expect(raftglass.summary).toContainText(/Connected\. Roles as of 4\d s ago/);
  await expect(raftglass.badge).toHaveText("live");
  exporter.send(KEEP_ALIVE);
  await expect(raftglass.summary).not.toContainText("Roles as of");

  await clock.pass(8_000);
  await expect(raftglass.badge).toHaveText("quiet");
  await expect(raftglass.pill).toContainText("No data");
  await expect(raftglass.health).toContainText(/\d+ s ago/);
  await expect(raftglass.health).toContainText("Last known: node-1 led");
  await expect(noProblems).toBeHidden();
  expect(await raftglass.chromaAt(leader)).toBe(colourful);
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(page.getByRole("cell", { name: "leader, last known" })).toBeVisible();

  await clock.pass(25_000);
  await expect(raftglass.badge).toHaveText("silent");
  await expect(raftglass.health).toContainText("Last known: node-1 led");
  await expect(raftglass.summary).toContainText(/Nothing has arrived for \d+ s/);
  await raftglass.tab(pageText.panels.titles.incidents);
  await expect(raftglass.banner).toContainText("another viewer took the stream");
  await expect(raftglass.banner).toContainText("If it serves only one viewer");
  await expect.poll(() => raftglass.chromaAt(leader)).toBeLessThan(colourful / 2);

  // A new socket takes the stream back, and the old one is closed.
  await raftglass.reconnect.click();
  await expect(raftglass.badge).toHaveText("live");
  await expect.poll(() => raftglass.chromaAt(leader)).toBe(colourful);
  await expect.poll(() => [exporter.attempts, exporter.viewers]).toEqual([2, 1]);
});

test("connected: no word yet, then nonsense, then messages without a `state`", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [];
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("waiting");
  await expect(raftglass.summary).toContainText("waiting for the first message");
  await expect(raftglass.pill).toContainText(statusLineText.pill.waiting);
  await clock.pass(7_000);
  await expect(raftglass.summary).toContainText(/but nothing has come for \d+ s/);
  await clock.pass(25_000);
  await expect(raftglass.badge).toHaveText("silent");
  await expect(raftglass.banner).toContainText("Is this the port of its exporter?");

  exporter.send("hello", `{"type":"welcome"}`, `[1,2]`);
  await expect(raftglass.badge).toHaveText("not an exporter");
  await expect(raftglass.banner).toContainText("nothing that it sends can be understood");
  await expect(raftglass.banner).toContainText("Protocol panel");

  // Nodes that are only mentioned are ghosts.
  exporter.send(event(LEADER, FOLLOWER, "heartbeat"));
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.health).toContainText("No node known yet");
  await expect(raftglass.row(LEADER.slice(0, 8) + "…")).toContainText("not described");
  await raftglass.idle();
  const ghosts = await raftglass.places([LEADER, FOLLOWER]);

  // They keep their places when they are described.
  const [leader, follower, ...others] = FIVE.map((node) => nodechange("update", node));
  exporter.send(leader ?? "", follower ?? "");
  await expect(raftglass.names).toHaveText(["node-1", "node-2"]);
  await raftglass.idle();
  expect(await raftglass.places([LEADER, FOLLOWER])).toEqual(ghosts);
  exporter.send(...others);
  await expect(raftglass.names).toHaveText(FIVE.map(({ commonName }) => commonName));
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect(raftglass.badge).toHaveText("live");
  await expect(page.getByRole("cell", { name: "not described" })).toHaveCount(0);
});

test("an exporter that says goodbye is left alone, one that restarts is found again", async ({
  clock,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.dismiss(1000, "maintenance");
  await expect(raftglass.badge).toHaveText("ended");
  await expect(raftglass.summary).toContainText("ended the stream: “maintenance”");
  await expect(raftglass.health).toContainText(/Last known: node-1 led/);
  await clock.pass(60_000);
  await expect(raftglass.pill).toContainText(statusLineText.pill.ended);
  await expect(raftglass.badge).toHaveText("ended");
  expect(exporter.attempts).toBe(1);
  await raftglass.reconnect.click();
  await expect(raftglass.badge).toHaveText("live");

  await test.step("closed for a while, it comes back", async () => {
    await raftglass.tab(pageText.panels.titles.events);
    exporter.dismiss(1012, "restarting <b>now</b>");
    await expect(raftglass.sentences.filter({ hasText: "Connection lost" })).toHaveCount(1);
    await expect.poll(() => exporter.attempts).toBeGreaterThan(2);
    await expect(raftglass.badge).toHaveText("live");
  });
});

/** As when another tab is in front: a headless browser has no such thing. */
function setHidden(page: Page, hidden: boolean): Promise<void> {
  return page.evaluate((value) => {
    Object.defineProperty(document, "visibilityState", {
      configurable: true,
      get: () => (value ? "hidden" : "visible"),
    });
    Object.defineProperty(document, "hidden", { configurable: true, get: () => value });
    document.dispatchEvent(new Event("visibilitychange"));
  }, hidden);
}

test("an exporter is killed and started again: the picture greys, then heals, and stays @smoke", async ({
  raftglass,
  clock,
}) => {
  const first = await Exporter.open();
  await raftglass.show(first.address);
  await expect(raftglass.badge).toHaveText("live");
  await raftglass.complete();
  await raftglass.idle();
  const [leader = { x: 0, y: 0 }, ...others] = await raftglass.places(UUIDS);

  // Above its eye.
  const disc = { x: leader.x, y: leader.y - 28 };
  const colourful = await raftglass.chromaAt(disc);

  await first.kill();
  await expect(raftglass.badge).toHaveText(/offline|unreachable|connecting/);
  await expect(raftglass.health).toContainText(/Last known: node-1 led/);
  await expect.poll(() => raftglass.chromaAt(disc)).toBeLessThan(colourful / 2);
  expect(await raftglass.places(UUIDS)).toEqual([leader, ...others]);
  await expect(raftglass.badge).toHaveText("unreachable");
  await raftglass.tab(pageText.panels.titles.incidents);
  await expect(raftglass.banner).toContainText(/Next try in \d+ s/);
  await expect(raftglass.banner.getByRole("button", { name: "Reconnect" })).toBeVisible();
  await expect(raftglass.summary).toContainText(/no longer answers.*Try node-2 at 10\.0\.0\.2/);

  // While nobody looked, another one was elected.
  const greeting = [state(...FIVE.map((_, i) => node(i + 1, i === 2 ? "leader" : "follower")))];
  const second = await Exporter.open({ port: first.port, greeting });
  await clock.pass(15_000);
  await expect(raftglass.badge).toHaveText("live");
  await expect(raftglass.health).toContainText("node-3 leads");
  await raftglass.idle();
  expect(await raftglass.places(UUIDS)).toEqual([leader, ...others]);
  await raftglass.tab(pageText.panels.titles.events);
  await expect(raftglass.sentences.first()).toContainText(
    "node-3 is the leader now: it changed while there was no connection",
  );
  expect(second.mostAtOnce).toBe(1);
  await second.kill();
});

test("no attempt while the page is hidden, and never two sockets", async ({
  page,
  clock,
  context,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await setHidden(page, true);
  await exporter.kill();
  await expect.poll(() => raftglass.state()).toBe("offline");
  const again = await Exporter.open({ port: exporter.port });
  await clock.pass(60_000);
  expect(await raftglass.state()).toBe("offline");
  await setHidden(page, false);
  await expect(raftglass.badge).toHaveText("live");
  expect(again.attempts).toBe(1);

  again.beat();
  for (let times = 0; times < 5; times += 1) {
    await context.setOffline(true);
    await context.setOffline(false);
  }

  await expect(raftglass.badge).toHaveText("live");
  expect(again.mostAtOnce).toBe(1);
  await page.reload();
  await expect(raftglass.badge).toHaveText("live");
  await expect.poll(() => again.viewers).toBe(1);

  // Another source lets go of the first socket.
  const other = await Exporter.open();
  await changeSource(page);
  await page.getByLabel(startText.connect.label).fill(other.address);
  await page.keyboard.press("Enter");
  await expect(source(page)).toContainText(other.address);
  await expect.poll(() => [again.viewers, other.viewers]).toEqual([0, 1]);
  await Promise.all([again.kill(), other.kill()]);
});
