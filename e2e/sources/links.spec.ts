/** `?exporter=`: which forms select an exporter, and that a link from elsewhere asks first. */
import { expect, test } from "../support/fixtures.ts";
import { Command } from "../support/command.ts";
import { Raftglass } from "../support/raftglass.ts";
import { httpServer, muteServer } from "../support/servers.ts";
import { source } from "../support/find.ts";
import { startText } from "#workbench/app/start/start.text.ts";

test("a token goes to the exporter, and nowhere into the page", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(`ws://127.0.0.1:${exporter.port}/a/b?token=secret`);
  await expect(raftglass.badge).toHaveText("live");
  expect(exporter.path).toBe("/a/b?token=secret&past=elections");
  await expect(page).not.toHaveURL(/secret/);
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  expect(stored).toContain(`ws://127.0.0.1:${exporter.port}/`);
  expect(stored).not.toContain("secret");
});

test("a link on another site asks, and connects only after “Connect”", async ({
  page,
  server,
  raftglass,
  exporter,
}) => {
  const target = `${server.page}?exporter=${exporter.address}`;
  const site = await httpServer((_request, response) => {
    response.writeHead(200, { "Content-Type": "text/html" });
    response.end(`<!doctype html><title>Blog</title><a href="${target}">Watch my cluster</a>`);
  });

  await page.goto(`http://localhost:${site.port}/`);
  await page.getByRole("link", { name: "Watch my cluster" }).click();
  const question = page.getByRole("heading", { name: "A link wants to connect to" });
  await expect(question).toContainText(exporter.address);
  await expect(page.getByText("take the stream away from another viewer")).toBeVisible();

  // The harmless answer has the focus.
  await expect(page.getByRole("button", { name: "Not now" })).toBeFocused();
  expect(exporter.attempts).toBe(0);

  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(raftglass.badge).toHaveText("live");
  expect(exporter.attempts).toBe(1);
  await site.close();
});

test("other names for the exporter connect, and leave no token", async ({
  page,
  raftglass,
  exporter,
}) => {
  const guarded = `ws://${exporter.address}/?token=secret`;
  for (const query of [`?host=127.0.0.1&port=${exporter.port}`, `?ws=${guarded}&url=${guarded}`]) {
    await raftglass.visit(query);
    await expect(raftglass.badge).toHaveText("live");
    await expect(source(page)).toContainText(exporter.address);
    await expect(page).not.toHaveURL(/secret|host=|port=/);
  }
  expect(exporter.path).toContain("token=secret");
});

test("a foreign link with another name for the exporter asks too", async ({
  page,
  server,
  exporter,
}) => {
  const site = await httpServer((_request, response) => {
    response.writeHead(200, { "Content-Type": "text/html" });
    response.end(`<!doctype html><a href="${server.page}?server=${exporter.address}">Watch</a>`);
  });

  await page.goto(`http://localhost:${site.port}/`);
  await page.getByRole("link", { name: "Watch" }).click();
  await page.getByRole("button", { name: "Not now" }).click();
  await expect(page).toHaveURL(server.page);
  expect(exporter.attempts).toBe(0);
  await site.close();
});

test("the empty page's “Reconnect” is centred, and takes a click", async ({ page, raftglass }) => {
  const web = await httpServer((_request, response) => response.writeHead(200).end("hi"));
  await raftglass.open(`127.0.0.1:${web.port}`);
  const row = page.locator(".empty-note .buttons");
  await expect(row).toContainText("Next try");
  await expect(row).toHaveCSS("justify-content", "center");
  await expect(row).toHaveCSS("align-items", "center");
  await row.getByRole("button", { name: "Reconnect" }).click();
  await web.close();
});

test("“Not now” connects to nothing and forgets the link", async ({ page, raftglass }) => {
  // Nobody's own machine: even without a site before it, such an address may be a link from a chat.
  await raftglass.open("exporter.invalid:10100");
  await expect(page.getByRole("heading", { name: "A link wants to connect to" })).toBeVisible();
  await page.getByRole("button", { name: "Not now" }).click();
  await expect(page.getByLabel(startText.connect.label)).toBeVisible();
  expect(new URL(page.url()).search).toBe("");

  await test.step("a hostile address is shown as text, and asked about", async () => {
    await raftglass.open(
      "ws://exporter.invalid/<img src=x onerror=alert(1)>\u202e".replaceAll(" ", "%20"),
    );
    await expect(page.getByRole("heading", { name: "A link wants to connect to" })).toBeVisible();
    await expect(page.locator("img")).toHaveCount(0);
  });

  await test.step("an address that is none gets a sentence", async () => {
    await raftglass.open("two words");
    await expect(page.getByRole("alert")).toContainText("The address asks for an exporter.");
    await expect(page.getByRole("alert")).toContainText("An address holds no spaces");
    await page.getByRole("button", { name: "Dismiss" }).click();
    await expect(page.getByLabel(startText.connect.label)).toBeVisible();
  });
});

test("not an exporter: a plain web server answers", async ({ raftglass, clock }) => {
  const web = await httpServer((_request, response) => response.writeHead(200).end("hi"));
  await raftglass.open(`127.0.0.1:${web.port}`);
  await expect(raftglass.badge).toHaveText("not an exporter");
  await expect(raftglass.banner).toContainText("opens no WebSocket for this page");
  await expect(raftglass.banner.getByRole("button", { name: "Reconnect" })).toBeVisible();
  await web.close();

  await test.step("no answer in time: the attempt is given up", async () => {
    const mute = await muteServer();
    await raftglass.open(`127.0.0.1:${mute.port}`);
    await expect(raftglass.badge).toHaveText("connecting");

    // The badge says so a little before the attempt begins, and with it its time.
    await mute.called;
    await clock.pass(11_000);
    await expect(raftglass.banner).toContainText("did not answer in time");

    // The next attempt takes as long: meanwhile the reason stays.
    await clock.pass(5_000);
    await expect(raftglass.banner).toContainText("Trying again");
    await expect(raftglass.banner).toContainText("did not answer in time");
    await mute.close();
  });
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
