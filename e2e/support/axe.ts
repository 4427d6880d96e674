/** axe-core in the page: evaluated, not as a script tag, which the page's policy forbids. */
import { type Page, expect } from "@playwright/test";
import axe from "axe-core";

/** What axe finds, one line each; empty is good. `extra`: rules that are off by default. */
export async function axeFinds(
  page: Page,
  ...extra: readonly string[]
): Promise<readonly string[]> {
  // It stands in for the page until that is rendered.
  await expect(page.locator(".needs-server")).toHaveCount(0);
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(axe.source);

  return page.evaluate(async (ids) => {
    const { violations } = await (globalThis as unknown as { axe: typeof axe }).axe.run(document, {
      resultTypes: ["violations"],
      rules: Object.fromEntries(ids.map((id) => [id, { enabled: true }])),
    });
    return violations.flatMap(({ id, nodes }) =>
      nodes.map(({ html, any }) => `${id}: ${html.slice(0, 160)} ${any[0]?.message ?? ""}`),
    );
  }, extra);
}

/** Both themes, both layouts and both sizes of text, in as few looks as will do: axe is slow. */
export const LOOKS = [
  { viewport: { width: 1_280, height: 800 }, colorScheme: "light", text: 100 },
  { viewport: { width: 390, height: 844 }, colorScheme: "dark", text: 200 },
] as const;

/** At neither size of text is anything wider than the window; at that size axe finds nothing. */
export async function expectAccessible(page: Page, text: 100 | 200, view: string): Promise<void> {
  for (const size of [text === 100 ? 200 : 100, text]) {
    await page.evaluate((percent) => {
      document.documentElement.style.fontSize = `${percent}%`;
    }, size);
    await expect
      .poll(() => page.evaluate(() => document.documentElement.scrollWidth), {
        message: `${view} needs no scrolling sideways at ${size} %`,
      })
      .toBeLessThanOrEqual(page.viewportSize()?.width ?? 0);
  }

  expect(await axeFinds(page), view).toEqual([]);
}
