/** The connection is honest: each state has words and a next step, and old is never called live. */
import { join } from "node:path";
import { expect, test } from "./fixtures.ts";
import { Exporter } from "./exporter.ts";
import { Raftglass } from "./raftglass.ts";
import { PAGE, deadPort, httpServer, muteServer } from "./servers.ts";
import { FIVE, UUIDS, event, heartbeats, nodechange, state } from "./wire.ts";
import { headerText } from "../src/app/header/header.text.ts";
import { pageText } from "../src/app/parts/page.text.ts";

const [LEADER = "", FOLLOWER = ""] = UUIDS;

test("live: who leads, and how much the cluster tolerates", async ({ raftglass, exporter }) => {
  exporter.beat();
  await raftglass.show(exporter.address);
  await expect(raftglass.badge).toHaveText("live");
  await expect(raftglass.pill).toContainText("Live");
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect(raftglass.health).toContainText("5 of 5 voters up · tolerates 2 failures");
  await expect(raftglass.banner).toHaveCount(0);
  expect((await raftglass.header.boundingBox())?.height).toBe(48);
});

test("connected, but not a word yet: waiting, and after a while it says so", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [];
  await page.clock.install();
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("waiting");
  await expect(raftglass.health).toContainText("waiting for the first message");
  await expect(raftglass.pill).toContainText(headerText.pill.waiting);
  await page.clock.fastForward(7_000);
  await expect(raftglass.health).toContainText(/but nothing has come for \d+ s/);
  await page.clock.fastForward(25_000);
  await expect(raftglass.badge).toHaveText("silent");
  await expect(raftglass.banner).toContainText("Is this the port of its exporter?");
});

test("quiet, then silent: the picture is greyed when it may be dead", async ({
  page,
  raftglass,
  exporter,
}) => {
  await page.clock.install();
  await raftglass.show(exporter.address);
  await raftglass.idle();
  // Below its middle, where the mark of the data source is.
  const { x, y } = await raftglass.placeOf(LEADER);
  const leader = { x, y: y + 14 };
  const colourful = await raftglass.chromaAt(leader);
  expect(colourful).toBeGreaterThan(60);

  await page.clock.fastForward(8_000);
  await expect(raftglass.badge).toHaveText("quiet");
  await expect(raftglass.pill).toContainText(/No data \d+ s/);
  await expect(raftglass.health).toContainText("Last known: node-1 led");
  expect(await raftglass.chromaAt(leader)).toBe(colourful);
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(page.getByRole("cell", { name: "leader, last known" })).toBeVisible();

  await page.clock.fastForward(25_000);
  await expect(raftglass.badge).toHaveText("silent");
  await expect(raftglass.health).toContainText("Last known: node-1 led");
  await expect(raftglass.health).toContainText("has stopped sending");
  await raftglass.tab(pageText.panels.titles.incidents);
  await expect(raftglass.banner).toContainText("another viewer took the stream");
  await expect.poll(() => raftglass.chromaAt(leader)).toBeLessThan(colourful / 2);

  exporter.send(...heartbeats());
  await expect(raftglass.badge).toHaveText("live");
  await expect.poll(() => raftglass.chromaAt(leader)).toBe(colourful);
});

test("a second viewer takes the stream: the first grows silent and can take it back", async ({
  page,
  raftglass,
  another,
}) => {
  const exporter = await Exporter.open({ oneClient: true });
  exporter.beat();
  await page.clock.install();
  await raftglass.show(exporter.address);
  await expect(raftglass.badge).toHaveText("live");

  await another.show(exporter.address);
  await expect(another.badge).toHaveText("live");
  // The exporter has let go of the first without a word: the socket is still open.
  expect(exporter.viewers).toBe(2);
  await page.clock.fastForward(40_000);
  await expect(raftglass.badge).toHaveText("silent");
  await raftglass.tab(pageText.panels.titles.incidents);
  await expect(raftglass.banner).toContainText("pfsd serves one client");

  await raftglass.reconnect.click();
  await expect(raftglass.badge).toHaveText("live");
  await expect(raftglass.health).toContainText("node-1 leads");
  // The one who was silent let go of the old socket, the other one still has its own.
  await expect.poll(() => exporter.viewers).toBe(2);
  await exporter.kill();
});

test("unreachable: nobody there, with a countdown and a way to try at once", async ({
  raftglass,
}) => {
  await raftglass.open(`127.0.0.1:${await deadPort()}`);
  await expect(raftglass.badge).toHaveText("unreachable");
  await expect(raftglass.banner).toContainText("is pfsd running with -enable-export?");
  await expect(raftglass.banner).toContainText(/Next try in \d+ s/);
  await expect(raftglass.reconnect).toBeVisible();
});

test("not an exporter: a plain web server answers", async ({ raftglass }) => {
  const web = await httpServer((_request, response) => response.writeHead(200).end("hi"));
  await raftglass.open(`127.0.0.1:${web.port}`);
  await expect(raftglass.badge).toHaveText("not an exporter");
  await expect(raftglass.banner).toContainText("opens no WebSocket for this page");
  await expect(raftglass.reconnect).toBeVisible();
  await web.close();
});

test("not an exporter: a WebSocket that says something else", async ({ raftglass, exporter }) => {
  exporter.greeting = ["hello", `{"type":"welcome"}`, `[1,2]`];
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("not an exporter");
  await expect(raftglass.banner).toContainText("nothing that it sends can be understood");
  await expect(raftglass.banner).toContainText("Protocol panel");
  // One sentence that is understood, and all is well.
  exporter.send(state(...FIVE));
  await expect(raftglass.badge).toHaveText("live");
});

test("no answer in time: the attempt is given up", async ({ page, raftglass }) => {
  const mute = await muteServer();
  await page.clock.install();
  await raftglass.open(`127.0.0.1:${mute.port}`);
  await expect(raftglass.badge).toHaveText("connecting");
  // The badge says so a little before the attempt begins, and with it its time.
  await mute.called;
  await page.clock.fastForward(11_000);
  await expect(raftglass.banner).toContainText("did not answer in time");
  // The next attempt takes as long: meanwhile the reason stays.
  await page.clock.fastForward(5_000);
  await expect(raftglass.badge).toHaveText("connecting");
  await expect(raftglass.banner).toContainText("did not answer in time");
  await expect(raftglass.banner).toContainText("Trying again");
  await mute.close();
});

test("blocked by the browser: an https page may not open ws://", async ({ page, context }) => {
  // Any site with a certificate, without one: the browser gets our files in its name.
  const site = "https://raftglass.example/";
  await context.route(`${site}**`, (route) => {
    const name = new URL(route.request().url()).pathname.slice(1);
    return route.fulfill({ path: join(PAGE, name === "" ? "index.html" : name) });
  });
  const raftglass = new Raftglass(page, site);
  await raftglass.open("ws://192.0.2.1:10100");
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(raftglass.badge).toHaveText("blocked");
  await expect(raftglass.banner).toContainText("a page from https:// may not open ws://");
  await expect(raftglass.banner).toContainText("use wss://");
});

test("ended: the exporter said goodbye, and is left alone", async ({
  page,
  raftglass,
  exporter,
}) => {
  await page.clock.install();
  await raftglass.show(exporter.address);
  exporter.dismiss(1000, "maintenance");
  await expect(raftglass.badge).toHaveText("ended");
  await expect(raftglass.health).toContainText("ended the stream: “maintenance”");
  await expect(raftglass.health).toContainText(/Last known: node-1 led/);
  await page.clock.fastForward(60_000);
  await expect(raftglass.pill).toContainText(headerText.pill.ended);
  await expect(raftglass.badge).toHaveText("ended");
  expect(exporter.attempts).toBe(1);
  await raftglass.reconnect.click();
  await expect(raftglass.badge).toHaveText("live");
});

test("closed for a while: it says what the exporter said, and comes back", async ({
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await raftglass.tab(pageText.panels.titles.events);
  exporter.dismiss(1012, "restarting <b>now</b>");
  await expect(raftglass.sentences.filter({ hasText: "Connection lost" })).toHaveCount(1);
  await expect.poll(() => exporter.attempts).toBeGreaterThan(1);
  await expect(raftglass.badge).toHaveText("live");
});

test("an exporter that never sends `state`: ghosts first, then nodes", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [event(LEADER, FOLLOWER, "heartbeat")];
  await raftglass.show(exporter.address, 2);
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
