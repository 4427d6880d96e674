/** Keeps the screen from dimming. Browsers allow that only on HTTPS and localhost, and may refuse. */

/** Holds a wake lock while the page is visible, until the returned function is called. */
export function keepScreenAwake(): () => void {
  let held: Promise<WakeLockSentinel | undefined> | undefined;
  const release = (): void => {
    void held?.then((lock) => lock?.release());
    held = undefined;
  };
  const take = (): void => {
    release();
    if (document.hidden || !("wakeLock" in navigator)) return;
    held = navigator.wakeLock.request("screen").catch(() => undefined);
  };
  take();
  // The browser takes the lock away whenever the page is hidden.
  document.addEventListener("visibilitychange", take);
  return () => {
    document.removeEventListener("visibilitychange", take);
    release();
  };
}
