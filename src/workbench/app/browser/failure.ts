/** Describes why loading a part of the page failed: a failed download, or a bug in our code. */

/**
 * Matches the error with which `import()` rejects when a download fails. Chromium and Firefox word
 * it in one way, WebKit in another.
 */
const FAILED_DOWNLOAD = /dynamically imported module|Importing a module script failed/;
/** Vite's error for a feature's style sheet, which it loads before the script. */
const FAILED_STYLES = "Unable to preload CSS";

const isFailedDownload = (error: unknown): boolean =>
  (error instanceof TypeError && FAILED_DOWNLOAD.test(error.message)) ||
  (error instanceof Error && error.message.startsWith(FAILED_STYLES));

/** Returns the cause of a failure as a phrase that can follow a colon in an error message. */
export function describeFailure(error: unknown): string {
  return isFailedDownload(error)
    ? "the page's server gives no answer"
    : `Raftglass failed with “${String(error)}”`;
}

/**
 * Like `describeFailure`, but also logs an exception with its stack to the console. Failed
 * downloads are not logged, because the browser does that itself.
 */
export function reportFailure(error: unknown): string {
  if (!isFailedDownload(error)) reportError(error);
  return describeFailure(error);
}
