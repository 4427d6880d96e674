/** Measures this process's stalls, so that the merger doesn't take them for an exporter's silence. */
import { DELAY_TICK_MS, OwnDelay } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../shared/clock.ts";

export function measureDelay(clock: ProcessClock): { delay: OwnDelay; stop: () => void } {
  const delay = new OwnDelay(() => clock.now());
  let cancel: () => void;
  const tick = (): void => {
    delay.tick();
    cancel = clock.after(DELAY_TICK_MS, tick);
  };
  tick();
  return { delay, stop: () => cancel() };
}
