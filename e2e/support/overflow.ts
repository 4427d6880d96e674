/** Measures what doesn't fit. */
import type { Page } from "@playwright/test";

/** How far the page or an element can be scrolled, across and down. */
export function overflowOf(page: Page, selector = "html"): Promise<readonly number[]> {
  return page
    .locator(selector)
    .evaluate((box) => [box.scrollWidth - box.clientWidth, box.scrollHeight - box.clientHeight]);
}
