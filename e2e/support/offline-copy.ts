import { type Page, expect } from "@playwright/test";

/** Resolves when the browser has kept the whole offline copy. */
export async function isStored(page: Page): Promise<void> {
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state), { timeout: 90_000 })
    .toBe("activated");
}
