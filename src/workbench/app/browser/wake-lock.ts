/** Keeps the screen from dimming. Browsers allow that only on HTTPS and localhost, and may refuse. */

/** Safari grants the first lock only just after one of these. */
const GESTURES = ["click", "keydown"];

/** Holds a wake lock while the page is visible, until the returned function is called. */
export function keepScreenAwake(): () => void {
  let held: Promise<WakeLockSentinel | undefined> | undefined;
  let wasRefused = false;

  const release = (): void => {
    void held?.then((lock) => lock?.release());
    held = undefined;
  };

  const take = (): void => {
    release();
    if (document.hidden || !("wakeLock" in navigator)) return;
    wasRefused = false;
    held = navigator.wakeLock.request("screen").catch((): undefined => {
      wasRefused = true;
    });
  };

  const askAgain = (): void => {
    if (wasRefused) take();
  };
  take();

  // The browser takes the lock away whenever the page is hidden.
  document.addEventListener("visibilitychange", take);
  for (const gesture of GESTURES) window.addEventListener(gesture, askAgain, true);

  return () => {
    for (const gesture of GESTURES) window.removeEventListener(gesture, askAgain, true);
    document.removeEventListener("visibilitychange", take);
    release();
  };
}
