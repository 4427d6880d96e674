/** Strangers in a real browser: a rebound name, another site's page, a link without its token. */
// oxlint-disable eslint/no-empty-pattern -- where Playwright reads what a fixture needs
import { networkInterfaces } from "node:os";
import { join } from "node:path";
import { type Browser, type BrowserContext, type Page, test as base } from "@playwright/test";
import { Command } from "../support/command.ts";
import { firstMessage } from "../support/first-message.ts";
import { expect } from "../support/fixtures.ts";
import { Raftglass } from "../support/raftglass.ts";
import { type Listening, httpServer, PAGE } from "../support/servers.ts";
import { accessText } from "#workbench/app/access/access.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

interface Fixtures {
  /** In it `evil.test` and all names below it lead to this machine, as an attacker's DNS would. */
  readonly rebound: BrowserContext;
  /** The page and its exporter, started without an option. */
  readonly local: Command;
  /** The attacker's own web site. */
  readonly evil: Listening;
}

const test = base.extend<Fixtures, { readonly misled: Browser }>({
  misled: [
    async ({ playwright, launchOptions }, provide) => {
      const args = [...(launchOptions.args ?? []), "--host-resolver-rules=MAP *.test 127.0.0.1"];
      const browser = await playwright.chromium.launch({ ...launchOptions, args });
      await provide(browser);
      await browser.close();
    },
    { scope: "worker" },
  ],
  rebound: async ({ misled }, provide) => {
    const context = await misled.newContext();
    await provide(context);
    await context.close();
  },
  local: async ({}, provide) => {
    const command = await Command.start("demo", "--port", "0", "--export-port", "0");
    await provide(command);
    await command.stop();
  },
  evil: async ({}, provide) => {
    const site = await httpServer((_request, response) => {
      response.writeHead(200, { "Content-Type": "text/html" }).end("<!doctype html><h1>Evil</h1>");
    });
    await provide(site);
    await site.close();
  },
});

/** What the page's script reads there: status and text, or "blocked". */
function read(page: Page, url: string, mode: RequestMode = "cors"): Promise<string> {
  return page.evaluate(
    async ([address, mode]) => {
      try {
        const answer = await fetch(address, { mode, credentials: "include" });
        return `${answer.status} ${await answer.text()}`;
      } catch {
        return "blocked";
      }
    },
    [url, mode] as const,
  );
}

const portOf = (address: string): string => /:([0-9]+)/.exec(address)?.[1] ?? "";

test("strangers get nothing", async ({ rebound, local, evil }) => {
  const pagePort = new URL(local.page).port;
  const page = await rebound.newPage();
  const answer = await page.goto(`http://evil.test:${pagePort}/`);
  expect(answer?.status()).toBe(403);
  await expect(page.locator("body")).toContainText("does not answer to that host name");

  // A script of the attacker's, which was loaded in this very origin before its name led to us.
  expect(await page.evaluate(() => location.origin)).toBe(`http://evil.test:${pagePort}`);
  for (const path of ["/", "/index.html", "/icon.svg", "/assets/"]) {
    expect(await read(page, path)).toMatch(/^403 Raftglass does not answer to that host name/);
  }

  const exporterPort = portOf(local.exporter);
  expect(await firstMessage(page, `ws://evil.test:${exporterPort}`)).toBe("refused");
  expect(await firstMessage(page, `ws://127.0.0.1:${exporterPort}`)).toBe("refused");

  await test.step("another site's page hears nothing, and our own does", async () => {
    const url = `ws://${local.exporter}`;
    for (const site of ["evil.test", "127.0.0.1.evil.test", "localhost.evil.test"]) {
      await page.goto(`http://${site}:${evil.port}/`);
      expect(await firstMessage(page, url)).toBe("refused");
      expect(await firstMessage(page, url.replace("127.0.0.1", "localhost"))).toBe("refused");
    }

    // A sandboxed frame and a data: page have no origin to be known by.
    await page.goto("data:text/html,<h1>Evil</h1>");
    expect(await firstMessage(page, url)).toBe("refused");

    // A page of this machine may open the same sockets: it was the origin that was refused.
    await page.goto(`http://localhost:${evil.port}/`);
    expect(await firstMessage(page, url)).toContain('"type":"state"');
  });

  await test.step("another site's page reads, shows and runs nothing of ours", async () => {
    await page.goto(`http://evil.test:${evil.port}/`);
    const script = /src="\.\/(assets\/[^"]+\.js)"/.exec(
      await (await fetch(local.page)).text(),
    )?.[1];
    for (const path of ["", "icon.svg", script ?? ""]) {
      expect(await read(page, `${local.page}${path}`), path).toBe("blocked");
      expect(await read(page, `${local.page}${path}`, "no-cors"), path).toBe("blocked");
    }

    const loads = (tag: string, address: string): Promise<string> =>
      page.evaluate(
        ([name, src]) =>
          new Promise<string>((resolve) => {
            const element = document.createElement(name);
            element.addEventListener("load", () => resolve("loaded"));
            element.addEventListener("error", () => resolve("blocked"));
            element.setAttribute("src", src);
            document.body.append(element);
          }),
        [tag, address] as const,
      );

    expect(await loads("img", `${local.page}icon.svg`)).toBe("blocked");
    expect(await loads("script", `${local.page}${script}`)).toBe("blocked");

    // A frame fires its event for the browser's own page of refusal, too.
    await loads("iframe", local.page);
    const frame = page.frames().find((one) => one !== page.mainFrame());
    await expect.poll(() => frame?.url()).toMatch(/^chrome-error:/);

    // The exporter's answer to a plain request tells that something is there, and no more.
    expect(await read(page, `http://${local.exporter}/`)).toBe("blocked");
  });
});

/** An address of this machine that others reach, or all of its addresses. */
function outerAddress(): string {
  const all = Object.values(networkInterfaces()).flatMap((found) => found ?? []);
  return all.find(({ internal, family }) => !internal && family === "IPv4")?.address ?? "0.0.0.0";
}

const OPEN = ["--port", "0", "--export-port", "0"];

test("from another address the link opens the page, and keeps its token out of sight", async ({
  rebound,
  evil,
}) => {
  const command = await Command.start("demo", "--host", outerAddress(), ...OPEN);
  const link = new URL(command.page);
  const token = link.searchParams.get("token") ?? "";

  const stranger = await rebound.newPage();
  await stranger.goto(link.origin);
  await expect(stranger.getByRole("dialog", { name: accessText.first.title })).toBeVisible();
  const url = `ws://${command.exporter}/`;
  expect(await firstMessage(stranger, url)).toBe("refused");

  const page = await rebound.newPage();
  const raftglass = new Raftglass(page, link.href);
  await raftglass.open();
  await expect(raftglass.badge).toHaveText("live");
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveCount(5);
  await expect(page).toHaveURL(`${link.origin}/`);

  expect(await page.content()).not.toContain(token);
  await page.reload();
  await expect(raftglass.badge).toHaveText("live");

  // The browser knows the token now, and tells it to no other site's page.
  await stranger.goto(`http://evil.test:${evil.port}/`);
  expect(await firstMessage(stranger, url)).toBe("refused");
  expect(await read(stranger, `${link.origin}/`)).toBe("blocked");

  // Another browser that got the exporter's address needs the token in it.
  await stranger.goto(`http://localhost:${evil.port}/`);
  expect(await firstMessage(stranger, url)).toBe("refused");
  expect(await firstMessage(stranger, `${url}?token=${token}`)).toContain('"type":"state"');
  const { out } = await command.stop();
  expect(out.split("\n").filter((line) => line.includes(token))).toEqual([command.line]);
});

test("a link in another site's page opens it, too", async ({ rebound, evil }) => {
  const command = await Command.start("demo", "--host", "0.0.0.0", ...OPEN);
  const page = await rebound.newPage();
  await page.goto(`http://evil.test:${evil.port}/`);

  await page.evaluate((href) => {
    const link = document.createElement("a");
    link.href = href;
    link.textContent = "our cluster";
    document.body.append(link);
  }, command.page);

  await page.getByText("our cluster").click();
  await expect(new Raftglass(page, "").badge).toHaveText("live");
  await command.stop();
});

test("--no-token lets everyone in, and says so", async ({ rebound }) => {
  const command = await Command.start("demo", "--host", "0.0.0.0", "--no-token", ...OPEN);
  expect(command.page).not.toContain("token");
  const raftglass = new Raftglass(await rebound.newPage(), command.page);
  await raftglass.open();
  await expect(raftglass.badge).toHaveText("live");
  await command.stop();
});

test("an https page may not open ws://, and says so", async ({ rebound, evil }) => {
  // Any site with a certificate, without one: the browser gets our files in its name.
  const site = "https://raftglass.test/";
  await rebound.route(`${site}**`, (route) => {
    const name = new URL(route.request().url()).pathname.slice(1);
    return route.fulfill({ path: join(PAGE, name === "" ? "index.html" : name) });
  });

  const raftglass = new Raftglass(await rebound.newPage(), site);
  await raftglass.open(`ws://exporter.test:${evil.port}`);
  await raftglass.page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(raftglass.badge).toHaveText("blocked");
  await expect(raftglass.banner).toContainText("a page from https:// may not open ws://");
  await expect(raftglass.banner).toContainText("use wss://");
});
