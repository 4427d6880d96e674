/**
 * A page first asks its server what to show, so it starts a moment after the `load` event. Tests
 * must not press keys or read the probe before that.
 */
import type { BrowserContext, Page, Response } from "@playwright/test";

/** Only a test that keeps the page from starting waits this long. */
const LONGEST_START_MS = 10_000;

/** Makes `goto` and `reload` wait for the start, in every page of the context. */
export function awaitPageStarts(context: BrowserContext): void {
  context.on("page", (page) => {
    const goto = page.goto.bind(page);
    const reload = page.reload.bind(page);
    page.goto = (url, options) => untilStarted(page, goto(url, options), options);
    page.reload = (options) => untilStarted(page, reload(options), options);
  });
}

async function untilStarted(
  page: Page,
  loading: Promise<Response | null>,
  options: Parameters<Page["reload"]>[0],
): Promise<Response | null> {
  const response = await loading;
  if (options?.waitUntil !== undefined) return response;

  const isStarting = page.locator(":root:has(meta[name=raftglass-server]) .needs-server");
  await isStarting.waitFor({ state: "detached", timeout: LONGEST_START_MS }).catch(() => {});
  return response;
}
