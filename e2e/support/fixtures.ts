/**
 * The fixtures of all browser tests: the built server, an exporter, and a page that fails on any
 * error.
 */
// oxlint-disable eslint/no-empty-pattern -- where Playwright reads what a fixture needs
import { type BrowserContext, test as base, expect } from "@playwright/test";
import { Command } from "./command.ts";
import { Exporter } from "./exporter.ts";
import { Raftglass } from "./raftglass.ts";
import { type Listening, SUB_FOLDER, staticServer, muteServer } from "./servers.ts";
import { PageClock, ownClock } from "./page-clock.ts";
import { awaitPageStarts } from "./page-start.ts";

export { expect } from "@playwright/test";

interface Fixtures {
  /** The page, served by the real server. */
  readonly raftglass: Raftglass;
  /** The same files on a plain static server, in a folder: no exporter is known to it. */
  readonly plain: Raftglass;
  /** Five nodes, of which the first leads; says nothing more by itself. */
  readonly exporter: Exporter;
  /** Lets time pass in the page, or stops it. */
  readonly clock: PageClock;
  /** The page writes times since the source began: they don't depend on when the test runs. */
  readonly sinceStart: boolean;
  /** The viewer has unfolded the side panel on an earlier visit: most tests read it. */
  readonly hasPanel: boolean;
  /** The viewer has unfolded the timeline, with its lanes and all its controls. */
  readonly hasTimeline: boolean;
  /** What else Chromium itself writes in this test, on purpose. */
  readonly expected: RegExp;
  /** Another viewer: another browser profile, watched like the first. */
  readonly another: Raftglass;
}

interface WorkerFixtures {
  readonly server: Command;
  readonly site: Listening;
}

/** What Chromium itself writes when it can't connect, or will not. */
const NOT_CONNECTED =
  /^(WebSocket connection to |Failed to load resource: net::ERR_|Mixed Content: )/;

/** After a failed socket the page asks the port over HTTP, and the exporter may be back by then. */
const IS_BACK = /^Failed to load resource: .* status of 426 /;

/** Matches nothing. */
const NEVER = /(?!)/;

declare const window: { policyViolated(what: string): void };

/** Whatever goes wrong in any page of the context, for as long as it lives. */
export async function wrongsOf(
  context: BrowserContext,
  expected = NEVER,
): Promise<readonly string[]> {
  const wrongs: string[] = [];
  context.on("weberror", (thrown) => {
    const { stack, message } = thrown.error();
    wrongs.push(`thrown: ${stack || message}`);
  });

  context.on("console", (message) => {
    const text = message.text();
    if (
      message.type() !== "error" ||
      [NOT_CONNECTED, IS_BACK, expected].some((each) => each.test(text))
    ) {
      return;
    }
    wrongs.push(`console: ${text}`);
  });

  context.on("dialog", (dialog) => {
    wrongs.push(`dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });

  await context.exposeFunction("policyViolated", (what: string) => {
    wrongs.push(`policy: ${what}`);
  });

  await context.addInitScript(() => {
    document.addEventListener("securitypolicyviolation", ({ effectiveDirective, blockedURI }) => {
      window.policyViolated(`${effectiveDirective} ${blockedURI}`);
    });
  });

  return wrongs;
}

async function unfoldPanel(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    try {
      localStorage["raftglass.panel.live"] ??= "true";
    } catch {
      // A page without an address, or in a sandbox, has no storage.
    }
  });
}

export const test = base.extend<Fixtures, WorkerFixtures>({
  server: [
    async ({}, provide) => {
      // Whoever forgets to name an exporter gets one that never answers.
      const mute = await muteServer();
      const address = `127.0.0.1:${mute.port}`;
      // Without a token, tests can append to its address. token.spec.ts has the default.
      const command = await Command.start("serve", "--port=0", "--no-token", "--exporter", address);
      await provide(command);
      await command.stop();
      await mute.close();
    },
    { scope: "worker" },
  ],
  site: [
    async ({}, provide) => {
      const site = await staticServer();
      await provide(site);
      await site.close();
    },
    { scope: "worker" },
  ],
  expected: [NEVER, { option: true }],
  sinceStart: [false, { option: true }],
  hasPanel: [true, { option: true }],
  hasTimeline: [false, { option: true }],
  context: async ({ context, hasPanel, hasTimeline, expected, sinceStart }, provide) => {
    if (hasPanel) await unfoldPanel(context);
    if (hasTimeline) {
      await context.addInitScript(() => {
        if (location.origin !== "null") localStorage.setItem("raftglass.timeline", "unfolded");
      });
    }

    if (sinceStart) {
      await context.addInitScript(() => {
        // A page without an address has no storage.
        if (location.origin !== "null") localStorage.setItem("raftglass.clock", '"elapsed"');
      });
    }

    awaitPageStarts(context);
    await ownClock(context);
    const wrongs = await wrongsOf(context, expected);
    await provide(context);
    expect(wrongs, "nothing throws, nothing breaks the policy").toEqual([]);
  },
  clock: async ({ page }, provide) => {
    await provide(new PageClock(page));
  },
  raftglass: async ({ page, server }, provide) => {
    await provide(new Raftglass(page, server.page));
  },
  plain: async ({ page, site }, provide) => {
    await provide(new Raftglass(page, `http://127.0.0.1:${site.port}${SUB_FOLDER}`));
  },
  another: async ({ browser, server }, provide) => {
    const context = await browser.newContext();
    await unfoldPanel(context);
    awaitPageStarts(context);
    await ownClock(context);
    const wrongs = await wrongsOf(context);
    await provide(new Raftglass(await context.newPage(), server.page));
    expect(wrongs, "nothing throws, nothing breaks the policy").toEqual([]);
    await context.close();
  },
  exporter: async ({}, provide) => {
    const exporter = await Exporter.open();
    await provide(exporter);
    await exporter.kill();
  },
});
