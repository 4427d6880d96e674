/** Times a visit in a browser that has nothing cached. */
import { openChromium } from "./chromium.ts";

/** `meter` runs in the page, and puts the time since the navigation into `window.delays`. */
export async function firstVisitMs<A = undefined>(
  address: string,
  meter: (argument: A) => void,
  argument?: A,
): Promise<number> {
  const chromium = await openChromium({ uncapped: false });
  const page = await chromium.newPage();
  await page.prepare(meter, argument);
  await page.goto(address);
  await page.until(() => window.delays.length > 0);
  const [time = NaN] = await page.evaluate(() => window.delays);
  await page.close();
  await chromium.close();
  return time;
}
