/** The token in a real browser: where the page keeps and sends it, and how it asks for one. */
import type { IncomingMessage } from "node:http";
import type { Page } from "@playwright/test";
import { accessText } from "#workbench/app/access/access.text.ts";
import { lessonText } from "#classroom/app/lessons/lessons.text.ts";
import { startStrictExporter } from "#tests/support/server/strict-exporter.ts";
import { expectAccessible } from "../support/axe.ts";
import { CAPTURE, Command } from "../support/command.ts";
import { EmbeddingPage, pageServer } from "../support/embedding-page.ts";
import { source, summary } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { httpServer } from "../support/servers.ts";
import { firstMessage } from "../support/first-message.ts";
import { UUIDS, event } from "../support/wire.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

test.use({ expected: /status of 401/ });

const commands: Command[] = [];
test.afterEach(() => Promise.all(commands.splice(0).map((command) => command.stop())));

async function startOn(ports: readonly string[], words: readonly string[]): Promise<Command> {
  const command = await Command.start(...words, ...ports);
  commands.push(command);
  return command;
}

const start = (...words: readonly string[]): Promise<Command> =>
  startOn(["--port=0", "--export-port=0"], words);

/** Stops the command, and starts it on the same ports. It then has another token. */
async function restart(command: Command, ...words: readonly string[]): Promise<Command> {
  await command.stop();
  const page = `--port=${new URL(command.page).port}`;
  return startOn([page, `--export-port=${command.exporter.split(":")[1]}`], words);
}

const request = (page: Page, asks: "first" | "again") =>
  page.getByRole("dialog", { name: accessText[asks].title });

async function enter(page: Page, link: string): Promise<void> {
  await page.getByRole("textbox", { name: accessText.field }).fill(link);
  await page.keyboard.press("Enter");
}

test("the link opens files, which outlast a reload and a bookmark @smoke", async ({ page }) => {
  const command = await start("samples/full-disk");
  const diagnosis = page.getByText(/disk is full/).first();
  await page.goto(command.page);
  await expect(diagnosis).toBeVisible();
  expect(page.url()).not.toContain("token");
  await page.reload();
  await expect(diagnosis).toBeVisible();
  await page.goto(command.bareAddress);
  await expect(diagnosis).toBeVisible();

  // A link with a wrong token doesn't make the browser forget the right one.
  await page.goto(`${command.bareAddress}?token=0123456789abcdef`);
  await expect(diagnosis).toBeVisible();
});

test("another port of the host gets no cookie, and its page no stream", async ({
  page,
  context,
  raftglass,
}) => {
  const command = await start("--follow", "samples/election");
  await page.goto(command.page);
  await expect(raftglass.health).toContainText(/leads|led/);
  expect(await context.cookies()).toEqual([]);

  const visits: IncomingMessage[] = [];
  const other = await httpServer((visit, response) => {
    visits.push(visit);
    response.writeHead(200, { "Content-Type": "text/html" }).end("<p>Another site");
  });
  await page.goto(`http://127.0.0.1:${other.port}/`);
  expect(JSON.stringify(visits.map(({ headers }) => headers))).not.toContain(command.token);
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain(command.token);
  expect(await firstMessage(page, `ws://${command.exporter}/`)).toBe("refused");
  expect(await firstMessage(page, command.stream)).toContain('"type":"state"');
  await other.close();
});

test("the token goes to no other exporter, and to no other recording", async ({
  page,
  raftglass,
  exporter,
}) => {
  const command = await start(exporter.address);
  const sent: string[] = [];
  page.on("websocket", (socket) => sent.push(socket.url()));
  await page.goto(command.page);
  await expect(raftglass.health).toContainText("node-1 leads");

  const relay = await start("relay", exporter.address);
  const other = await startStrictExporter({ admits: () => true });
  await page.goto(`${relay.page}&exporter=${other.address}`);
  await expect(raftglass.health).toContainText("node-a leads");
  other.stop();

  const site = await httpServer(({ url, rawHeaders }, response) => {
    sent.push(`${url} ${rawHeaders.join()}`);
    const headers = { "Access-Control-Allow-Origin": "*", "Access-Control-Allow-Headers": "*" };
    response.writeHead(200, headers).end('[0,{"type":"state","data":{"nodes":[{"uuid":"a"}]}}]\n');
  });
  await page.goto(`${relay.page}&recording=http://127.0.0.1:${site.port}/opened/1/a.ndjson`);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await expect(source(page)).toContainText("a.ndjson");
  await site.close();

  expect(sent.join()).toMatch(new RegExp(`${exporter.address}.*${other.address}.*a\\.ndjson`));
  expect(sent.join()).not.toMatch(new RegExp(`${command.token}|${relay.token}|authorization`, "i"));
});

test("an exporter's token stays in the command, also across its restart", async ({
  page,
  raftglass,
}) => {
  const secret = "the-exporters-token";
  const admits = ({ url = "" }: IncomingMessage): boolean => url.includes(secret);
  const first = await startStrictExporter({ admits, refusal: "401" });
  const command = await start(`${first.address}?token=${secret}`);
  const dialled: string[] = [];
  page.on("websocket", (socket) => dialled.push(socket.url()));
  await page.goto(command.page);
  await expect(raftglass.health).toContainText("node-a leads");
  await expect(source(page)).toContainText(first.address);

  first.stop();
  await expect(raftglass.badge).toHaveText("unreachable");
  const second = await startStrictExporter({ admits, port: first.port, leader: "b" });
  await expect(raftglass.health).toContainText("node-b leads");
  expect(dialled.filter((url) => !url.includes("/through/"))).toEqual([]);
  expect(dialled.join() + (await page.content())).not.toContain(secret);
  second.stop();
});

test("a token on the command line is masked in the list of processes", async ({ exporter }) => {
  const first = await start("relay", exporter.address);
  for (const words of [
    ["relay", first.stream, "--export-port=0"],
    ["serve", `--exporter=${first.stream}`],
    [`${first.exporter}?token=${first.token}`, exporter.address],
  ]) {
    const { processListing } = await startOn(["--port=0"], words);
    expect(processListing).toContain(first.exporter);
    expect(processListing).not.toContain(first.token);
  }
});

test("without the token the page asks for the link, readably on a phone", async ({
  page,
  raftglass,
  exporter,
}) => {
  const command = await start("relay", exporter.address);
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(command.bareAddress);
  const why = request(page, "first").getByText(accessText.first.why);
  await expect(why).toHaveCSS("font-size", "16px");
  await expect(request(page, "first")).toBeInViewport({ ratio: 1 });
  await expectAccessible(page, 100, "the request for the link");

  for (const [link, problem] of [
    [command.bareAddress, "no-token"],
    [`${command.bareAddress}?token=0123456789abcdef`, "refused"],
    [`${command.bareAddress}?token=é`, "refused"],
  ] as const) {
    await enter(page, link);
    await expect(request(page, "first")).toContainText(accessText.problems[problem]);
  }

  await enter(page, ` ${command.page} `);
  await expect(raftglass.badge).toHaveText("live");
  await expect(page).toHaveURL(command.bareAddress);
});

test("a link to a file asks too, and opens even if the browser stores nothing", async ({
  page,
}) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("blocked", "SecurityError");
    };
  });
  const command = await start(CAPTURE);
  await page.goto(command.page.replace(/&token=\w+/, ""));
  await expect(request(page, "first")).toBeVisible();
  await enter(page, command.token);
  await expect(source(page)).toContainText("five-nodes-three-crashes.ndjson");
});

test("what isn't the server's opens without its token", async ({ page, raftglass, exporter }) => {
  const { bareAddress } = await start(CAPTURE);
  await page.goto(`${bareAddress}?exporter=${exporter.address}`);
  await expect(raftglass.health).toContainText("node-1 leads");
  await expect(page.getByRole("dialog")).toHaveCount(0);

  await page.goto(`${bareAddress}#lesson=election`);
  await expect(page.getByRole("region", { name: lessonText.label, exact: true })).toBeVisible();
  await expect(page.getByRole("dialog")).toHaveCount(0);
});

for (const way of ["pasted", "opened in another tab", "pasted after a reload"] as const) {
  test(`after a restart the tab keeps its session: the new link is ${way}`, async ({
    page,
    context,
    raftglass,
    exporter,
  }) => {
    const words = ["relay", exporter.address];
    const first = await start(...words);
    await page.goto(first.page);
    await expect(raftglass.badge).toHaveText("live");
    exporter.send(event(UUIDS[0] ?? "", UUIDS[1] ?? "", "before the restart"));
    await raftglass.tab(pageText.panels.titles.events);
    const earlier = raftglass.feed.filter({ hasText: "before the restart" });
    await expect(earlier).toHaveCount(1);
    await raftglass.complete();

    const second = await restart(first, ...words);
    await expect(request(page, "again")).toBeVisible();
    await expect(summary(page)).toContainText("has restarted with another token");
    await expect(page.getByText(/^Try |opens no WebSocket/)).toHaveCount(0);
    if (way === "opened in another tab") {
      await (await context.newPage()).goto(second.page);
    } else if (way === "pasted") {
      // The session can be read meanwhile.
      await page.keyboard.press("Escape");
      await expect(earlier).toBeVisible();
      await page.getByRole("button", { name: accessText.offer.label }).click();
      await enter(page, second.page);
    } else {
      await page.reload();
      await expect(request(page, "first")).toBeVisible();
      await enter(page, second.page);
    }

    await expect(raftglass.badge).toHaveText("live");
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await raftglass.tab(pageText.panels.titles.events);
    await expect(earlier).toHaveCount(1);
  });
}

test("a stream that the command passes on is said to need the new link", async ({ page }) => {
  const guarded = await startStrictExporter({ admits: ({ url = "" }) => url.includes("secret") });
  const address = `${guarded.address}?token=secret`;
  const first = await start(address);
  await page.goto(first.page);
  await expect(summary(page)).toContainText("Connected");

  await first.stop();
  await startOn([`--port=${new URL(first.page).port}`], [address]);
  await expect(request(page, "again")).toBeVisible();
  await expect(summary(page)).toContainText("has restarted with another token");
  guarded.stop();
});

test("a tab asks for the link of whatever has taken its server's place", async ({
  page,
  raftglass,
}) => {
  const secret = "the-exporters-token";
  const guarded = await startStrictExporter({ admits: ({ url = "" }) => url.includes(secret) });
  const address = `${guarded.address}?token=${secret}`;
  const demo = await start("demo", "--no-chaos");
  await page.goto(demo.page);
  await expect(raftglass.health).toContainText("node-1 leads");
  await raftglass.complete();

  const first = await restart(demo, address);
  await enter(page, first.page);
  await expect(raftglass.health).toContainText("node-a leads");
  await raftglass.complete();

  // A stream that the command passes on needs the new token too.
  const second = await restart(first, address);
  await expect(request(page, "again")).toBeVisible();
  await enter(page, second.page);
  await expect(raftglass.badge).toHaveText("live");
  guarded.stop();
});

test("a static page keeps a relay's token across a reload, and says when it is outdated", async ({
  page,
  plain,
  exporter,
}) => {
  const words = ["relay", exporter.address];
  const relay = await start(...words);
  await plain.visit(`?exporter=${encodeURIComponent(relay.stream)}`);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(plain.badge).toHaveText("live");

  await page.reload();
  await expect(plain.badge).toHaveText("live");
  expect(page.url() + (await page.evaluate(() => JSON.stringify(localStorage)))).not.toContain(
    relay.token,
  );

  await restart(relay, ...words);
  await expect(page.getByText(/its token may have changed/).first()).toBeVisible();
});

test("a frame takes the token from its src, and not from the viewer's other tabs", async ({
  page,
  raftglass,
  exporter,
}) => {
  const site = await pageServer();
  const sameSite = `http://127.0.0.1:${site.port}`;
  const otherSite = `http://localhost:${site.port}`;
  const command = await start("relay", exporter.address, `--embed-from=${sameSite},${otherSite}`);
  await page.goto(command.page);
  await expect(raftglass.badge).toHaveText("live");

  const embedding = new EmbeddingPage(page);
  const { frame } = embedding;
  await embedding.open(sameSite, `${command.bareAddress}?embed`);
  await expect(frame.getByRole("dialog", { name: accessText.first.title })).toBeVisible();
  await embedding.ready();
  await embedding.say({ type: "load", sample: true, id: 1 });
  await expect(frame.getByRole("dialog")).toHaveCount(0);

  await embedding.open(otherSite, `${command.bareAddress}?embed#lesson=election`);
  await expect(frame.locator(".ring-server").first()).toBeVisible();
  await expect(frame.getByRole("dialog")).toHaveCount(0);

  await embedding.open(otherSite, `${command.page}&embed`);
  await frame.getByRole("button", { name: "Connect" }).click();
  await expect(source(frame).getByRole("strong")).toHaveText("live");

  // It keeps that token across its own reload, but the next frame doesn't get it.
  const [, inner] = page.frames();
  await Promise.all([
    page.waitForEvent("framenavigated"),
    inner?.evaluate(() => location.reload()),
  ]);
  await frame.getByRole("button", { name: "Connect" }).click();
  await expect(source(frame).getByRole("strong")).toHaveText("live");
  await embedding.open(otherSite, `${command.bareAddress}?embed`);
  await expect(frame.getByRole("dialog", { name: accessText.first.title })).toBeVisible();
  await site.close();
});

test("the demo's buttons work with a token", async ({ page, raftglass }) => {
  const command = await start("demo", "--no-chaos", "--host=0.0.0.0");
  await page.goto(command.page);
  await expect(raftglass.health).toContainText("5 of 5");
  await page
    .getByRole("button", { name: /^Crash/ })
    .first()
    .click();
  await expect(raftglass.health).toContainText("4 of 5");
});
