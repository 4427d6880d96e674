/** Measures the time per frame of the timeline while it is zoomed, from an hour to milliseconds. */
import { openChromium } from "./chromium.ts";
import { median, percentile, table, whole } from "./table.ts";
import { judgeRatio } from "./targets.ts";
import { sized } from "./form.ts";

/** Drawing every change takes about three frames; the timeline may take a quarter of one. */
const MOST_RATIO = 1 / 12;
const SPANS: readonly (readonly [words: string, ms: number])[] = [
  ["an hour", 3_600_000],
  ["ten minutes", 600_000],
  ["a minute", 60_000],
  ["a second", 1_000],
  ["5 ms", 5],
];

export async function benchTimeline(pages: string): Promise<void> {
  const chromium = await openChromium({ uncapped: true });
  const page = await chromium.newPage();
  await page.goto(`${pages}/timeline.html`);
  await page.until(() => Reflect.has(window, "timeline"));

  const { records, changes, readMs } = await page.evaluate(() => {
    const { records, changes, readMs } = window.timeline;
    return { records, changes, readMs };
  });

  const measure = (span: number, frames: number, isOurs: boolean): Promise<readonly number[]> =>
    page.evaluate((asked) => window.timeline.zoomed(asked.span, asked.frames, asked.isOurs), {
      span,
      frames,
      isOurs,
    });

  // As everywhere: what is measured is what the engine has compiled.
  for (const [, span] of SPANS) await measure(span, sized({ tiny: 1, full: 100 }), true);
  await measure(60_000, 5, false);
  const rows: string[][] = [];
  for (const [words, span] of SPANS) {
    const ours = await measure(span, sized({ tiny: 5, short: 200, full: 1_000 }), true);
    const plain = await measure(span, sized({ tiny: 1, short: 5, full: 20 }), false);
    const a = median(ours);
    const b = median(plain);

    judgeRatio(
      `a frame that spans ${words}`,
      [a, "ms"],
      [b, "drawing every change"],
      ["≤", MOST_RATIO],
    );

    rows.push([words, a.toFixed(2), percentile(ours, 0.99).toFixed(2), b.toFixed(1)]);
  }

  await page.close();
  await chromium.close();
  const head = ["window", "ours ms", "p99 ms", "each change ms"];
  const title =
    `Timeline: composed and painted, 50 nodes, ${whole(records)} records over an hour, ` +
    `${whole(changes)} changes of state; first read in ${readMs.toFixed(0)} ms`;
  console.log(table(title, head, rows));
}
