/** Records the packets that the browser moves: a flight is too short to be seen by polling. */
import type { Page } from "@playwright/test";

export interface Flight {
  /** How many were in flight when this one began, itself included. */
  readonly together: number;
  /** How many different places its keyframes have. */
  readonly places: number;
  readonly lastOpacity: unknown;
}

declare const window: { flights?: Flight[] };

/** Returns a function that gives all flights that began from now on, in their order. */
export async function recordFlights(page: Page): Promise<() => Promise<readonly Flight[]>> {
  await page.evaluate(() => {
    const flights: Flight[] = [];
    window.flights = flights;
    HTMLCanvasElement.prototype.animate = function recorded(keyframes, options): Animation {
      const animation = Element.prototype.animate.call(this, keyframes, options);
      const frames = (animation.effect as KeyframeEffect).getKeyframes();
      flights.push({
        together: document.getAnimations().length,
        places: new Set(frames.map(({ transform }) => transform)).size,
        lastOpacity: frames.at(-1)?.["opacity"],
      });
      return animation;
    };
  });
  return () => page.evaluate(() => window.flights ?? []);
}
